package observatory

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func follow(t *testing.T, s Source) *register {
	s.Name, s.Licence = "x", "CC0"
	return &register{t: t, source: s, now: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC), published: Published{}}
}

// followTable reads a table once, with the mapping that observe add would save.
func followTable(t *testing.T, rows mapping.Rows, data []byte) *register {
	t.Helper()
	r := follow(t, Source{Format: importer.Table, Country: "NL", Organisation: "Dorp", Mapping: &mapping.Mapping{Rows: rows}})
	in, err := r.source.Open(data)
	if err != nil {
		t.Fatal(err)
	}
	r.source.Mapping = in.Mapping
	r.read(data)
	return r
}

func csvOf(head string, rows [][]string) []byte {
	var b strings.Builder
	b.WriteString(head + "\n")
	_ = csv.NewWriter(&b).WriteAll(rows) // into memory
	return []byte(b.String())
}

func (r *register) reads(data []byte, summary string, drafts int) {
	r.t.Helper()
	if got := r.read(data); got != summary || len(r.drafts) != drafts {
		r.t.Fatalf("got %q and %d drafts, want %q and %d", got, len(r.drafts), summary, drafts)
	}
}

const systemsHead = "name,organisation,status,description,vendor,retention"

// systems have no id, and each name stands three times at one organisation.
func systems() (rows [][]string) {
	for i := range 30 {
		rows = append(rows, []string{fmt.Sprint("Chatbot ", i/3), fmt.Sprint("Dorp ", i/15), "Pilot",
			fmt.Sprintf("Answers letters of kind %d.", i), fmt.Sprint("Maker ", i), "30 days"})
	}
	return rows
}

func TestRowsWithoutAnIDKeepTheirRecords(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	random := rand.New(rand.NewPCG(1, 2))
	rows := systems()
	r := followTable(t, mapping.Systems, csvOf(systemsHead, rows))
	for step := range 12 {
		random.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		r.reads(csvOf(systemsHead, rows), quiet, 0)
		// Two rows are edited, each in one cell, and a namesake of the first is added.
		for _, row := range rows[:2] {
			row[[]int{0, 3, 4}[random.IntN(3)]] += fmt.Sprint(" v", step)
		}
		rows = append(rows, []string{rows[0][0], rows[0][1], "Retired", fmt.Sprint("Sorts mail ", step), fmt.Sprint("Other ", step), "2 days"})
		if got := r.read(csvOf(systemsHead, rows)); got != "1 new. 2 changed." {
			t.Fatalf("step %d: %s, after editing %q", step, got, rows[:2])
		}
		for _, e := range r.events {
			if e.Kind == Changed && len(e.Changes) != 1 {
				t.Fatalf("step %d: a row has another's record: %v", step, e.Changes)
			}
		}
	}
}

func TestAnOrganisationWithoutIDsIsRenamed(t *testing.T) {
	rows := [][]string{systems()[0], systems()[3], systems()[20]}
	r := followTable(t, mapping.Systems, csvOf(systemsHead, rows))
	rows[0][1], rows[1][1] = "Stad", "Stad"
	r.reads(csvOf(systemsHead, rows), quiet+" Dorp 0 is now called Stad.", 2)
}

func TestATablesCellsHaveTheirMeaning(t *testing.T) {
	rows := systems()
	r := followTable(t, mapping.Systems, csvOf(systemsHead, rows))
	rows[0][5] = "1 year"
	r.reads(csvOf(systemsHead, rows), "0 new. 1 changed.", 1)
	if c := r.events[0].Changes[0]; c.Field != "source.retention" || c.Effect != changes.Weakens {
		t.Errorf("a longer retention gives %+v", c)
	}
}

func TestAMappedColumnThatDisappearsHoldsTheReading(t *testing.T) {
	rows := systems()
	r := followTable(t, mapping.Systems, csvOf(systemsHead, rows))
	rows[0][3] = "Answers nothing."
	renamed := csvOf(strings.Replace(systemsHead, "vendor", "supplier", 1), rows)
	r.reads(renamed, quiet+" Held: the whole reading, because the file has no column vendor any more.", 0)
	r.source.Mapping.Column("vendor").Head = "supplier"
	if got := r.read(renamed); got != "0 new. 1 changed." {
		t.Errorf("with the mended mapping: %s", got)
	}
}

func TestAListThatLosesItsPointsIsHeld(t *testing.T) {
	r := follow(t, Source{Format: "camera-csv", Organisation: "Dorp"})
	r.read([]byte("name,geometry\nMarkt,POINT (4.9 52.3)\n"))
	r.reads([]byte("name,height\nMarkt,4\n"), quiet+" Held: the whole reading, because the file has no column geometry any more.", 0)
}

func TestWhatIsNoRegisterGivesNoReading(t *testing.T) {
	sources := []Source{followTable(t, mapping.Systems, csvOf(systemsHead, systems()[:1])).source}
	for _, f := range importer.Formats() {
		sources = append(sources, Source{Name: "x", Format: f.Name, Organisation: "Dorp"})
	}
	row := `{"id": "1", "title": "A", "name": "A", "url": "https://a.example/a", "organisation": "B", "organisatie": "B", "lat": 52.1, "lon": 4.9}`
	for _, s := range sources {
		for _, reply := range []string{
			"", "[]", "{}", `{"results": []}`, systemsHead + "\n", "Service unavailable",
			"<!DOCTYPE html><title>Sign in</title>",
			`{"error": "rate limit"}`,
			`{"error": {"code": 500, "message": "busy"}}`,
			`{"name": "NotFound", "message": "no such file", "status": 404}`,
			`{"id": "7f3a", "type": "about:blank", "title": "Not Found", "status": 404}`,
			`{"errors": [{"id": "1", "title": "Busy", "name": "Busy"}]}`,
			`{"results": [` + row + `], "total": 2}`,
			`{"results": [` + row + `], "next": "?page=2"}`,
		} {
			if _, err := s.Read([]byte(reply), time.Now(), time.Now()); err == nil {
				t.Errorf("%s reads %s", s.Format, reply)
			}
		}
	}
}

func TestNewYorksNewColumnsAreCompared(t *testing.T) {
	const row = "\n2025,Parks,Leaf counter,false,%s,Plans sweeping.,2021/10\n"
	r := follow(t, Source{Format: "nyc-local-law-35"})
	r.read(fmt.Appendf(nil, "year,agency,tool_name,identifying_info,tool_desc_brief,tool_desc_detail,date_use"+row, "Counts leaves."))
	const renamed = "year,agency,tool_name,identifying_info,tool_desc,purpose_desc,date_first_use" + row
	r.reads(fmt.Appendf(nil, renamed, "Counts leaves."), quiet, 0)
	r.reads(fmt.Appendf(nil, renamed, "Counts people."), "0 new. 1 changed.", 1)
}

func TestMovingToTheOfficialExportIsNoChange(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	const head = "algorithm_id,name,organization,status,goal,description_short,provider,publication_dt"
	r := newRegister(t, "CC0")
	r.set(3, "impactassessment", "Nee")
	r.want(quiet+" Held: 3 assessments from Ja to Nee at 3 organisations, while the register's dates stood still.", 0)
	var rows [][]string
	for _, row := range r.rows {
		rows = append(rows, []string{row["id"], row["title"], row["organisatie"], "In ontwikkeling", "<p>Telt fietsen.</p>", "Telt.", "Bezem BV",
			"2026-01-15 10:00:00.000000+00:00"})
	}
	r.reads(csvOf(head, rows), quiet+" 200 copied again from a file of another shape.", 200)
	if i := slices.IndexFunc(r.events, func(e Event) bool { return len(e.Changes) > 0 }); i >= 0 {
		t.Errorf("the pages would show %v", r.events[i].Changes)
	}
	r.reads(csvOf(head, rows), quiet, 0)
	rows[0][6] = "Schoffel BV"
	r.reads(csvOf(head, rows), "0 new. 1 changed.", 1)
}

func TestAChangeIsSeenAfterAMoveThatPublishedNothing(t *testing.T) {
	const row = ",name,organization,goal\n1,Teller,Dorp,Telt %s.\n"
	r := follow(t, Source{Format: dutch})
	r.read(fmt.Appendf(nil, "lars"+row, "fietsen"))
	r.reads(fmt.Appendf(nil, "algorithm_id"+row, "fietsen"), quiet, 0)
	for _, what := range []string{"mensen", "bussen"} {
		r.reads(fmt.Appendf(nil, "algorithm_id"+row, what), "0 new. 1 changed.", 1)
		if len(r.events[0].Changes) != 1 {
			t.Errorf("the pages would show %v", r.events[0].Changes)
		}
	}
}

func TestTheAccountHasTheRowsThatAreNotObserved(t *testing.T) {
	s := Source{Name: "x", Format: "nyc-local-law-35", Only: []string{"Parks"}}
	r, err := s.Read([]byte("year,agency,tool_name\n2024,Parks,Counter\n2025,Parks,Counter\n2025,Roads,Planner\n"), time.Now(), time.Now())
	if err != nil {
		t.Fatal(err)
	}
	if a := r.Account; a.Rows != 3 || a.Used != 1 || len(a.Left) != 2 || a.Left[0].Line != 2 || a.Left[1].Reason != importer.OtherOrganisation {
		t.Errorf("%d rows, %d used, left out: %v", a.Rows, a.Used, a.Left)
	}
}

func TestALongListOfPlacesIsComparedByItsPlaces(t *testing.T) {
	const head = "address,latitude,longitude"
	var rows [][]string
	for i := range 2100 {
		rows = append(rows, []string{fmt.Sprint("Kade ", i), fmt.Sprintf("52.%04d", i+1), "4.9"})
	}
	r := followTable(t, mapping.Places, csvOf(head, rows))
	if len(r.drafts) != 1 || len(r.drafts[0].Files) != 1 {
		t.Fatalf("got %d drafts, want one with an attachment", len(r.drafts))
	}
	slices.Reverse(rows)
	r.reads(csvOf(head, rows), quiet, 0)
	rows[7][2] = "4.95"
	r.reads(csvOf(head, rows), "0 new. 1 changed.", 1)
	if len(r.events[0].Changes) == 0 {
		t.Error("the moved place is not told")
	}
	r.reads(csvOf(head, rows[:1500]), quiet+" 1 changed but held. Held: many cameras of 1 organisation missing at once.", 0)
}
