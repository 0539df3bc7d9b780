package importer_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var cameraOptions = importer.Options{As: "plaza", Language: "nl", Accountable: "Gemeente Kanaalstad"}

// Package table has the tests of files that are no table at all.
func TestFilesThatGiveNoDraft(t *testing.T) {
	const nl = "nl-algorithm-register"
	english := importer.Options{Language: "en", Country: "GB"}
	for _, c := range []struct {
		name, format, in string
		opt              importer.Options
		want             string // in the error
	}{
		{"an empty file", nl, "", english, "empty"},
		{"only a header", nl, "id,title", english, "no rows"},
		{"an empty list", nl, `{"algoritmes":[]}`, english, "no rows"},
		{"a cut file", nl, `{"algoritmes":[{"id":"1"},{"id":`, english, "middle"},
		{"a key twice", nl, `[{"id":"1","id":"2"}]`, english, `"id"`},
		{"an open quote", "uk-atrs", "tool_name,url\n\"a,b\n", english, "line 2"},
		{"a column missing", "nyc-local-law-35", "year,agency\n2022,DEX\n", english, "tool_name"},
		{"the sharing edges instead of the portals", "flock-portal", "src_agency,external_agency\nA,B\n", english, "no known column"},
		{"an error reply", "uk-atrs", `{"error":{"code":500,"message":"Try later"}}`, english, "Try later"},
		{"an error reply with a key for a name", importer.Table, `{"title":"Not found","status":404,"detail":"gone"}`, english, "error reply"},
		{"a problem as RFC 9457 has it", nl, `{"id":"7f3a","type":"about:blank","title":"Not Found","status":404}`, english, "error reply"},
		{"an error page", importer.Table, "<!DOCTYPE html><title>Name</title>", english, "HTML"},
		{"a first page", "uk-atrs", `{"results":[{"title":"A: B","link":"/b"}],"total":130}`, english, "1 of 130 rows"},
		{"a first page of three", importer.Table, `{"data":[{"name":"A"}],"meta":{"current_page":1,"last_page":3}}`, english, "cut short"},
		{"a page with a cursor", importer.Table, `{"records":[{"name":"A"}],"offset":"itrX/rec1"}`, english, "cut short"},
		{"a file that ends inside a row", importer.Table, "name,summary,vendor\nA,Counts,Oog\nB,Coun", english, "ends in line 3"},
		{"a list without a header", importer.Table, "Markt,52.373,4.892\nHaven,52.374,4.893\n", cameraOptions, "no header"},
		{"the heads again in another order", importer.Table, "name,vendor\nA,Oog\nvendor,name\nOor,B\n", english, "line 3 has the headers again"},
		{"a key", importer.Table, "# Keep it secret\r\ncityproof-key ed25519 invented\r\n", english, "keep it secret"},
		{"no column for a name", importer.Table, "colour,size\nred,3\n", english, `"colour"`},
		{"no latitude", "camera-csv", "location,longitude\na,1\n", cameraOptions, "other coordinate"},
		{"two latitudes", "camera-csv", "lat,lon,latitude,longitude\n1,2,3,4\n", cameraOptions, `"lat" (1) or "latitude" (3)`},
		{"no language", "camera-geojson", `[{"lat":1,"lng":2}]`, importer.Options{As: "plaza"}, "language"},
		{"no nickname", "camera-geojson", `[{"lat":1,"lng":2}]`, english, "--as"},
		{"a bad nickname", "camera-csv", "lat,lng\n", importer.Options{As: "Plaza 1", Language: "nl"}, "not a nickname"},
		{"a nickname for a register", nl, "[]", importer.Options{As: "plaza"}, "camera lists"},
		{"an organisation where none is named", importer.Table, "name\nA\n", importer.Options{Language: "en", Only: "B"}, "none can be chosen"},
		{"an unknown provenance", nl, "[]", importer.Options{Provenance: "HEARSAY"}, "HEARSAY"},
		{"an unknown format", "xlsx", "", english, "unknown format"},
	} {
		drafts, rep, err := importer.Import(c.format, strings.NewReader(c.in), c.opt)
		if err == nil || !strings.Contains(err.Error(), c.want) || drafts != nil || rep != nil {
			t.Errorf("%s: error %v, want %q and no drafts", c.name, err, c.want)
		}
	}
}

func TestI8InputIsBounded(t *testing.T) {
	_, err := importer.Open("nl-algorithm-register", make([]byte, importer.MaxInput+1), importer.Options{})
	if err == nil || !strings.Contains(err.Error(), "256 MiB") {
		t.Errorf("Open of too large a file: %v", err)
	}
}

func TestReportIsBounded(t *testing.T) {
	var b strings.Builder
	b.WriteString("lat,lng\n")
	for i := range 12_000 {
		fmt.Fprintf(&b, "pole%d,1\n", i)
	}
	_, rep := importTwice(t, "camera-csv", []byte(b.String()), cameraOptions)
	compare(t, []counted{
		{"problems", len(rep.Problems), 10_000},
		{"more problems", rep.MoreProblems, 2_000},
		{"different values", len(rep.Unknown[0].Values), 200},
		{"cells that are listed", len(rep.NotUnderstood), 12_000},
		{"rows with them", rep.Unknown[0].Rows, 12_000},
	})
}

func TestHostileCells(t *testing.T) {
	in := "\ufefftool_name,url,publishing_body,description\r\n" +
		"\"a\x00b\u202ec\",\"https://www.gov.example/records/x\ny\",\"=cmd|' /C calc'!A0\",\"+1\r\n-2\"\r\n" +
		"\"<script>alert(1)</script>\",javascript:alert(1),\"<img src=x onerror=y>\",\"''; DROP TABLE x; --\"\r\n" +
		"\"" + strings.Repeat("n", 5000) + "\",https://www.gov.example/records/long," + strings.Repeat("o", 500) + "," + strings.Repeat("d", 9000) + "\r\n"
	drafts, rep := importTwice(t, "uk-atrs", []byte(in), importer.Options{})
	name := func(i int) string { return drafts[i].Body.GetDeployment().GetName().GetTexts()[0].GetValue() }
	party := drafts[0].Body.GetDeployment().GetParties()[0].GetName()
	summary := drafts[0].Body.GetDeployment().GetSummary().GetTexts()[0].GetValue()
	switch {
	case len(drafts) != 3 || rep.Skipped != 0:
		t.Fatalf("%d drafts, %d skipped; want 3, 0", len(drafts), rep.Skipped)
	case name(0) != "abc" || party != "=cmd|' /C calc'!A0" || summary != "+1\n-2":
		t.Errorf("name %q, party %q, summary %q", name(0), party, summary)
	case name(1) != "alert(1)" || len(drafts[1].Body.GetImportedFrom()) != 0:
		t.Errorf("name %q, imported from %q", name(1), drafts[1].Body.GetImportedFrom())
	case len([]rune(name(2))) != 100 || drafts[2].Body.GetDeployment().GetSummary() != nil:
		t.Errorf("name of %d characters, summary %v", len([]rune(name(2))), drafts[2].Body.GetDeployment().GetSummary())
	}
	for head, want := range map[string]int{"tool_name": 5000, "publishing_body": 500, "description": 9000} {
		if got := len(readBack(drafts[2].Body, head)); got != want {
			t.Errorf("%s keeps %d characters, want %d", head, got, want)
		}
	}
}

func TestNoPersonalAddressAnywhere(t *testing.T) {
	const person = "jan.voorbeeld@stad.example"
	in := fmt.Sprintf(`[{"id":"1 %[1]s","title":"T %[1]s","organisatie":"O %[1]s","status":"%[1]s","impactassessment":"%[1]s",
		"juridische_basis":"%[1]s","doel":"<b>%[1]s</b>","url":"https://a.example/?q=%[1]s"}]
		[{"organization":"O","name":"N","contact_email":"%[1]s","provider":"%[1]s","website":"%[1]s","risks":"%[1]s","lars":"2","impacttoetsen_grouping":[{"title":"%[1]s"}]}]`, person)
	extract, standard, _ := strings.Cut(in, "\n\t\t[")
	holdsNoAddress(t, "nl-algorithm-register", extract, importer.Options{})
	holdsNoAddress(t, "nl-algorithm-register", "["+standard, importer.Options{})
	heads := "name,id,owner,vendor,status,recipients,legal basis,personal data,dpia,location,contact"
	table := heads + "\n" + strings.Repeat("A "+person+",", strings.Count(heads, ",")) + person + "\n"
	holdsNoAddress(t, importer.Table, table, importer.Options{Language: "en"})
	holdsNoAddress(t, importer.Table, table, importer.Options{Language: "en", Quote: true})
	holdsNoAddress(t, importer.Table, table, cameraOptions)
}

func holdsNoAddress(t *testing.T, format, in string, opt importer.Options) {
	t.Helper()
	opt.Mapping = &mapping.Mapping{Own: []string{}}
	drafts, rep, err := importer.Import(format, strings.NewReader(in), opt)
	if err != nil || len(drafts) == 0 {
		t.Fatalf("Import(%s) gives %d drafts, %v", format, len(drafts), err)
	}
	for _, d := range drafts {
		if bytes.Contains(formatted(t, d), []byte("voorbeeld@")) {
			t.Errorf("%s: the body holds the address", d.Nickname())
		}
		for _, u := range d.Unknown {
			if strings.Contains(u.Value, "voorbeeld@") {
				t.Errorf("%s: the note on %s holds the address", d.Nickname(), u.Column)
			}
		}
	}
	if text := fmt.Sprintf("%+v", rep); strings.Contains(text, "voorbeeld@") {
		t.Errorf("the report holds the address: %s", text)
	}
}

func TestManySitesBecomeAnAttachment(t *testing.T) {
	testenv.Variant(t)
	list := func(rows, label int) []byte {
		var b strings.Builder
		b.WriteString("camera_id,location,latitude,longitude\n")
		for i := range rows {
			fmt.Fprintf(&b, "%d,%s,52.%07d,4.9\n", i, strings.Repeat("é", label), i)
		}
		return []byte(b.String())
	}
	for _, c := range []struct {
		name         string
		rows, label  int
		sites, files int
	}{
		{"as many as a body holds", 2000, 0, 2000, 0},
		{"one more", 2001, 0, 0, 1},
		{"fewer, but longer than a body may be", 1000, 200, 0, 1},
	} {
		drafts, rep := importTwice(t, "camera-csv", list(c.rows, c.label), cameraOptions)
		dep := drafts[0].Body.GetDeployment()
		if len(drafts) != 1 || len(dep.GetSites()) != c.sites || len(rep.Files) != c.files || int(dep.GetUnits()) != c.rows {
			t.Errorf("%s: %d sites and %d files of %d units, want %d and %d", c.name, len(dep.GetSites()), len(rep.Files), dep.GetUnits(), c.sites, c.files)
		}
		if c.files == 0 {
			continue
		}
		a, f := drafts[0].Body.GetAttachments()[0], drafts[0].Files[0]
		sum := sha256.Sum256(rep.Files[0].Content)
		if !bytes.Equal(a.GetSha256(), sum[:]) || f.SHA256 != sum || f.Name != rep.Files[0].Name || bytes.Count(rep.Files[0].Content, []byte(`"Point"`)) != c.rows {
			t.Errorf("%s: the attachment does not hold all %d sites under its hash", c.name, c.rows)
		}
		// What was written reads back: it is a camera list.
		again, _ := importTwice(t, "camera-geojson", slices.Clone(rep.Files[0].Content), cameraOptions)
		if n := int(again[0].Body.GetDeployment().GetUnits()); n != c.rows {
			t.Errorf("%s: the attachment reads back as %d cameras", c.name, n)
		}
	}
}

func TestOptions(t *testing.T) {
	data, err := os.ReadFile("testdata/nl-extract.json")
	if err != nil {
		t.Fatal(err)
	}
	day := declaration.Date{Year: 2026, Month: 7, Day: 1}
	drafts, rep := importTwice(t, "nl-algorithm-register", data,
		importer.Options{Only: "Gemeente Duinwijk", Provenance: declaration.ImportedByOthers, Retrieved: day})
	if len(drafts) != 1 || rep.Skipped != 3 || drafts[0].Provenance != declaration.ImportedByOthers || drafts[0].EffectiveOn != day {
		t.Errorf("%d drafts, %d skipped, provenance %s, effective %v", len(drafts), rep.Skipped, drafts[0].Provenance, drafts[0].EffectiveOn)
	}
	organisations := organisationsOf(t, "nl-algorithm-register", data, importer.Options{})
	want := []importer.Organisation{{Name: "", Rows: 1}, {Name: "Gemeente Duinwijk", Rows: 1}, {Name: "Gemeente Kanaalstad", Rows: 2}}
	if !slices.EqualFunc(organisations, want, func(a, b importer.Organisation) bool { return a.Name == b.Name && a.Rows == b.Rows }) {
		t.Errorf("Organisations = %v, want %v", organisations, want)
	}
}
