package filing

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/korean"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

func drafts(t *testing.T, text string) []*draft.Draft {
	t.Helper()
	all, err := shorthand.Parse("a.yaml", []byte(text), shorthand.Workspace{Language: "en"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// published returns a city that has published the records of a file.
func published(t *testing.T, text string) City {
	t.Helper()
	var city City
	for i, d := range drafts(t, text) {
		subject := declaration.Subject{Kind: d.Kind(), Number: uint32(i + 1)}
		city.Add(&declaration.Statement{Subject: subject, Operation: declaration.Publish}, withholding.Preview(d.Body))
	}
	return city
}

const kindHead = "kind: test\ntitle: Test\nsource: By-law 1\nread_on: 2026-12-30\noutputs: [csv]\n"

// fill fills in a shipped kind, or one whose text follows kindHead.
func fill(t *testing.T, kind string, city City) *Filing {
	t.Helper()
	k, err := Shipped(kind)
	if err != nil {
		k, err = Parse("test.yaml", []byte(kindHead+kind))
	}
	if err != nil {
		t.Fatal(err)
	}
	f, err := k.Fill(city, "en")
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// written returns an output as text; for a workbook, that of all its parts.
func written(t *testing.T, f *Filing, output string) string {
	t.Helper()
	var b, parts bytes.Buffer
	if err := f.Write(&b, output); err != nil {
		t.Fatal(err)
	}
	if output != XLSX {
		return strings.TrimPrefix(b.String(), "\uFEFF")
	}
	z, err := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range z.File {
		r, err := part.Open()
		if err == nil {
			_, err = io.CopyN(&parts, r, part.FileInfo().Size())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return parts.String()
}

// answer returns an item of the first row, and then its gaps with their fields.
func answer(f *Filing, key string) string {
	cells := f.Rows[0].Cells
	text := f.Text(cells[slices.IndexFunc(cells, func(c Cell) bool { return c.Item.Key == key })])
	for _, g := range f.Gaps {
		if g.Item != nil && g.Item.Key == key {
			text += " | " + string(g.Reason)
			for _, field := range g.Fields {
				text += " " + field.Path
			}
		}
	}
	return text
}

func TestNoneIsToldFromNotSaid(t *testing.T) {
	const (
		home   = "stored: {where: local, country: NL}\n"
		nobody = "no_recipients: yes\n"
		asked  = " data_use.no_recipients data_use.recipients[0] data_use.recipients[0].country"
	)
	recipient := func(more string) string { return "recipients: [{party: {name: Acme, role: vendor" + more + "}}]\n" }
	for _, c := range []struct{ name, fields, key, want string }{
		{"silence", "", "recipients", "[not said] | missing" + asked},
		{"nobody", nobody, "recipients", "None"},
		{"somebody unnamed", "no_recipients: no\n", "recipients", "[not said] | missing data_use.recipients[0] data_use.recipients[0].country"},
		{"a recipient", recipient(""), "recipients", "Acme, vendor"},
		{"a cloud without a name", recipient("") + "stored: {where: third_party_cloud}\n", "recipients", "Acme, vendor\nProvider of the cloud storage, not named"},
		{"a cloud", nobody + "stored: {where: third_party_cloud, operator: Sky}\n", "recipients", "Provider of the cloud storage, Sky"},
		{"an optional item", "", "controllers", "[not said]"},
		{"no storage", nobody, "transfers", "[not said] | missing data_use.storage[0]"},
		{"recipients not said", home, "transfers", "[not said] | missing"},
		{"all at home", home + nobody, "transfers", "None"},
		{"in the EEA", home + recipient(", country: NO"), "transfers", "None"},
		{"somewhere", home + recipient(""), "transfers", "[not said] | missing data_use.recipients[0].country"},
		{"abroad", home + recipient(", country: US"), "transfers", "United States, Acme"},
		{"abroad and somewhere", "stored: {where: local, country: US}\n" + recipient(""), "transfers", "United States | partial data_use.recipients[0].country"},
		{"in Réunion", home + recipient(", country: RE"), "transfers", "None"},
		{"stored somewhere", nobody + "stored: {where: local}\n", "transfers", "[not said] | missing data_use.storage[0].country"},
		{"withheld", home + nobody + "withheld: {field_path: data_use.storage, reason: security}\n", "transfers", "[withheld] | withheld"},
	} {
		f := fill(t, "gdpr-30", published(t, "use: a\nname: A\n"+c.fields))
		if got := answer(f, c.key); got != c.want {
			t.Errorf("%s: %s = %q, want %q", c.name, c.key, got, c.want)
		}
	}
}

func TestItems(t *testing.T) {
	city := published(t, `
deployment: cameras
name: Cameras
status: in use
starts_on: 2024-02
sectors: [health, environment]
parties: [{name: Acme, role: vendor}]
data:
  - use: video
    name: Video
    keeps:
      - {what: raw, identifiability: identifiable, mode: fixed, duration: 2 weeks}
      - {what: counts, identifiability: none, mode: fixed, duration: 1 month}
`)
	for item, want := range map[string]string{
		`from: [appeal, name]`:                                     "Cameras",
		`all: [name, data_uses, name], join: "+"`:                  "Cameras+Video",
		`from: starts_on`:                                          "February 2024",
		`from: starts_on, as: year`:                                "2024",
		`from: starts_on, as: date`:                                "[not said] | unfit deployment.starts_on",
		`from: status, map: {in_use: live}`:                        "live",
		`from: sectors, map: {health: care}`:                       "care | unfit deployment.sectors[1]",
		`from: sectors, map: {health: care, "*": ""}`:              "care",
		`from: sectors, one: true`:                                 "[not said] | several",
		`from: name, max: 3`:                                       "Cameras | too_long deployment.name",
		`from: appeal, optional: true`:                             "[not said]",
		`value: "", optional: true`:                                "",
		`value: "1.0", when: [status=in_use]`:                      "1.0",
		`from: data_uses.subjects`:                                 "[not said] | missing data_use.subjects",
		`from: assessments.public_summary`:                         "[not said] | missing deployment.assessments",
		`from: "parties[role=accountable].contact"`:                "[not said] | missing deployment.parties[role=accountable].contact",
		`from: "parties[role!=vendor].contact"`:                    "[not said] | missing",
		`from: data_uses.retention.duration, as: days`:             "14 | unfit data_use.retention[1].duration",
		`from: "data_uses.retention[1]", show: [what, duration]`:   "counts, 1 month",
		`from: "data_uses.retention[!until,what=raw or of].what"`:  "raw",
		`all: [row.number, row.id, body.nickname], join: " "`:      "1 dep/1 cameras",
		`from: [{from: sectors, map: {digital_twin: x}}, name]`:    "Cameras",
		`from: name, whole: [appeal], ask: [appeal, purpose_text]`: "Cameras | partial deployment.appeal deployment.purpose_text",
	} {
		if got := answer(fill(t, "rows: deployment\nitems: [{key: a, "+item+"}]", city), "a"); got != want {
			t.Errorf("%s gives %q, want %q", item, got, want)
		}
	}
}

func TestParseNamesTheMistake(t *testing.T) {
	for text, want := range map[string]string{
		"rows: system\nitems: [{key: a, from: name}]":                          `"system" is no kind of record`,
		"rows: deployment\nitems: [{key: a, from: nmae}]":                      `item a: "nmae": there is no field`,
		"rows: deployment\nitems: [{key: a, form: name}]":                      `unknown field "form"`,
		"rows: deployment\nitems: [{key: a, from: [{form: name}]}]":            `unknown field "form"`,
		"rows: deployment\nitems: [{key: a}]":                                  "exactly one of",
		"rows: deployment\nitems: [{key: a, from: [null]}]":                    "exactly one of",
		"rows: deployment\nitems: [null]":                                      "needs a key",
		"rows: deployment\nitems: [{key: a, value: 1.0}]":                      "put it in quotes",
		"rows: deployment\nitems: [{key: a, from: name, as: weeks}]":           `"weeks" is none of`,
		"rows: deployment\nitems: [{key: a, from: 'sites[0'}]":                 "not closed",
		"rows: deployment\nitems: [{key: a, from: name}, {key: a, from: id}]":  "key of its own",
		"rows: deployment\nwhen: [status=used]\nitems: [{key: a, from: name}]": `"used" is none of planned`,
		"rows: deployment\nwhen: [status=$a]\nitems: [{key: a, from: name}]":   "sets has no a",
		"rows: deployment\nitems: [{key: a, from: name, owed_in: [Spain]}]":    "no code of a country",
		"rows: deployment\nitems: [{key: a, from: words.goal}]":                `"goal" is no meaning`,
		"rows: deployment": "needs items",
	} {
		if _, err := Parse("test.yaml", []byte(kindHead+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q) = %v, want an error with %q", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	guide, err := os.ReadFile("../../../docs/reference/filing-format.md")
	if err != nil {
		f.Fatal(err)
	}
	example := strings.TrimPrefix(strings.Split(string(guide), "```")[1], "yaml")
	if _, err := Parse("filing-format.md", []byte(example)); err != nil {
		f.Fatal(err)
	}
	f.Add(example)
	f.Fuzz(func(t *testing.T, text string) {
		if k, err := Parse("a.yaml", []byte(text)); err == nil {
			filled, _ := k.Fill(published(t, threeSites), "en")
			written(t, filled, JSON)
		}
	})
}

func TestShippedKinds(t *testing.T) {
	kinds, err := All("JP")
	if err != nil || kinds[0].Name != "jp-file-register" {
		t.Fatalf("All(JP) = %v, %v, want Japan's first", kinds, err)
	}
	var texts []Text
	for _, name := range []string{"gdpr-30", "eu-ai-act", "kr-file-register"} {
		k := kinds[slices.IndexFunc(kinds, func(k *Kind) bool { return k.Name == name })]
		texts = append(texts, k.Title, k.Source, k.Note)
		for _, it := range slices.Concat(k.Head, k.Items) {
			texts = append(texts, it.Label)
		}
	}
	for _, text := range texts {
		for _, tag := range words.Tags() {
			if text[tag] == "" {
				t.Errorf("%q has no words in %s", text.In("en"), tag)
			}
		}
	}
}

func TestOnlyTheCitysStandingRecordsAreFiled(t *testing.T) {
	var city City
	for i, s := range []declaration.Statement{
		{Operation: declaration.Amend, Provenance: declaration.CityOwn},
		{Operation: declaration.Publish, Provenance: declaration.ImportedByCity},
		{Operation: declaration.Withdraw, Provenance: declaration.CityOwn},
		{Operation: declaration.Publish, Provenance: declaration.ImportedByOthers},
	} {
		s.Subject = declaration.Subject{Kind: declaration.DataUse, Number: uint32(10 - i)}
		city.Add(&s, drafts(t, fmt.Sprintf("use: u%d\nname: U%[1]d", i))[0].Body)
		city.Add(&s, nil) // erased
	}
	city.AddDrafts("a.yaml", drafts(t, "use: u0\nname: Published since\n---\nuse: pay\nname: Payroll\n---\namend: u1\nreason: X\nset: {name: Y}"))
	got := written(t, fill(t, "rows: data_use\nitems: [{key: name, from: name}]", city), CSV)
	if want := "name\nU1\nU0\n[Draft] Payroll\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEveryOutputMarksDraftsAndKeepsTextAsText(t *testing.T) {
	city := published(t, "use: a\nname: '=1+1<script>'")
	city.AddDrafts("a.yaml", drafts(t, "use: pay\nname: Payroll\nstored: {where: local, country: US, operator: SECRET}\n"+
		"withheld: {field_path: data_use.storage, reason: security}"))
	f := fill(t, "rows: data_use\nitems: [{key: n, from: row.number}, {key: name, from: name}, {key: by, from: storage.operator}]", city)
	for output, want := range map[string]string{
		CSV: "'=1+1<script>", JSON: `"name": "=1+1<script>"`, HTML: "=1+1&lt;script&gt;", XLSX: ">=1+1&lt;script&gt;</t>",
	} {
		got := written(t, f, output)
		for _, want := range []string{want, "[Draft] Payroll", "[withheld]"} {
			if !strings.Contains(got, want) {
				t.Errorf("%s lacks %q:\n%s", output, want, got)
			}
		}
		if strings.Contains(got, "SECRET") || strings.Contains(got, "<f>") {
			t.Errorf("%s has a withheld value or a formula:\n%s", output, got)
		}
		if isForPeople := output == HTML || output == XLSX; isForPeople != strings.Contains(got, "By-law 1, as read on 30 December 2026. This is not legal advice.") {
			t.Errorf("%s is wrong about the source:\n%s", output, got)
		}
	}
}

const threeSites = `
deployment: cameras
name: 카메라 ☃ 🙂
sites:
  - {label: A, point: {latitude: -33.8688197, longitude: 151.2}, pixels: 2000000}
  - {label: B}
  - {label: C}
`

func TestRowsOfSitesInCP949(t *testing.T) {
	f := fill(t, `rows: deployment.sites
encoding: cp949
items:
  - {key: 이름, from: record.name}
  - {key: lat, from: point.latitude_e7, as: degrees}
  - {key: px, from: pixels, as: ten_thousands, optional: true}
`, published(t, threeSites))
	got, err := korean.EUCKR.NewDecoder().String(written(t, f, CSV))
	if want := "이름,lat,px\n카메라 ? ?,-33.8688197,200\n카메라 ? ?,,\n카메라 ? ?,,\n"; err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
	want := []string{
		"카메라 ☃ 🙂 · 이름: the file can’t hold the character “☃”, and has a question mark in its place (rows: 3)",
		"카메라 ☃ 🙂 · lat: not said (rows: 2)",
	}
	if diff := cmp.Diff(want, f.gapLines()); diff != "" {
		t.Error(diff)
	}
}

func TestJSONHasListsAndObjects(t *testing.T) {
	f := fill(t, `rows: deployment
items:
  - {key: tags, from: sectors, list: true}
  - {key: appeal, from: appeal}
  - {key: sites, from: "sites[point]", list: true, items: [{key: name, from: label}, {key: px, from: pixels, as: number}]}
`, published(t, threeSites))
	var got bytes.Buffer
	err := json.Compact(&got, []byte(written(t, f, JSON)))
	if want := `[{"tags":[],"appeal":null,"sites":[{"name":"A","px":2000000}]}]`; err != nil || got.String() != want {
		t.Errorf("got %s, %v, want %s", &got, err, want)
	}
}

func TestNamesRoundTrip(t *testing.T) {
	names := Names{"officer": "\"A\": #b \\ 山田\u200f\x7f", "phone": "0123", "no": "null"}
	got, err := ParseNames(names.Format())
	if diff := cmp.Diff(names, got); err != nil || diff != "" {
		t.Error(err, diff)
	}
	if got, err := ParseNames([]byte("phone: 0123")); err == nil {
		t.Errorf("a number was read as %q", got)
	}
	if got, err := ParseNames(Names{}.Format()); err != nil || got == nil {
		t.Errorf("an empty file gives %v, %v", got, err)
	}
}

// An imported system often has no type. A filing that left it out in silence would look complete.
func TestARecordThatMayBelongIsAGap(t *testing.T) {
	const systems = "deployment: a\nname: Unsaid\n---\ndeployment: b\nname: Other\ntype: sensor_network\n" +
		"---\ndeployment: c\nname: Retired\nstatus: retired\n"
	f := fill(t, "kr-cctv", published(t, systems))
	if len(f.Rows) != 0 || len(f.Gaps) != 1 || f.Gaps[0].Reason != Undecided || f.Gaps[0].Fields[0].Path != "deployment.type" {
		t.Fatalf("%d rows, and the gaps %+v", len(f.Rows), f.Gaps)
	}
	if line := f.Gaps[0].Line(words.English()); !strings.HasPrefix(line, "Unsaid") {
		t.Errorf("the gap is %q", line)
	}
}

func TestTheLegalBasisIsOwedInSpain(t *testing.T) {
	city := published(t, "use: a\nname: A\n")
	for country, want := range map[string]string{"": "[not said]", "NL": "[not said]", "ES": "[not said] | missing data_use.legal_basis[0]"} {
		city.Country = country
		if got := answer(fill(t, "gdpr-30", city), "legal_basis"); got != want {
			t.Errorf("in %q the legal basis is %q, want %q", country, got, want)
		}
	}
}

func TestTheTableOfAWorkbookHasTheTitle(t *testing.T) {
	s := fill(t, "gdpr-30", published(t, "use: a\nname: A\n")).rowsSheet()
	if title, label := s.Rows[0][0].Text, s.Rows[s.HeadRow-1][0].Text; title != "Record of processing activities" || label != "Processing activity" {
		t.Errorf("the title is %q, and the first label %q", title, label)
	}
}
