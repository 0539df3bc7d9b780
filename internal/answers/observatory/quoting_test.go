package observatory

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// followMapped follows a table that has the columns Name and Body, and further ones.
func followMapped(t *testing.T, rows mapping.Rows, more ...mapping.Column) *register {
	columns := append([]mapping.Column{{Head: "Name", To: mapping.Name}, {Head: "Body", To: mapping.Accountable}}, more...)
	return follow(t, Source{Format: importer.Table, Country: "US", Mapping: &mapping.Mapping{Rows: rows, Columns: columns}})
}

// tells checks the effects and fields of the last reading's changes.
func (r *register) tells(want ...string) {
	r.t.Helper()
	var got []string
	for _, e := range r.events {
		for _, c := range e.Changes {
			got = append(got, fmt.Sprint(c.Effect, " ", c.Label(words.English())))
		}
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("the changes are %q, want %q", got, want)
	}
}

// downgrade makes the last reading's records as a program from before schema 5 published them.
func (r *register) downgrade() {
	for _, d := range r.drafts {
		r.remember(r.published, RowID(d.Body), Record{Subject: "dep/1", Body: declaration.WithoutWords(d.Body)})
	}
}

var reviews = mapping.Column{Head: "Review", To: mapping.Assessment, Values: map[string]string{"Signed off": "completed", "Done": ""}}

func review(text string) []byte {
	return csvOf("Name,Body,Review", [][]string{{"Sorter", "Port", text}})
}

func TestTheMappingSaysWhatIsAssessed(t *testing.T) {
	const yes, no, doubtful = changes.AssessedYes, changes.AssessedNo, changes.AssessedDoubtful
	for text, want := range map[string]changes.Assessed{
		"Signed off": yes, "Yes": yes, "2024-03-01": yes, "https://a.example/1 ; https://a.example/2": yes,
		"No": no, "planned": no, "": changes.AssessedUnsaid,
		"Done": doubtful, "Not public": doubtful, "2031-01-01": doubtful, "Soon at https://a.example/": doubtful, "DPIA waived": doubtful,
	} {
		for _, licence := range []string{"", "CC0"} {
			r := followMapped(t, mapping.Systems, reviews)
			r.source.Licence = licence
			r.reads(review(text), "1 new. 0 changed.", 1)
			if got := changes.AssessedIn(r.drafts[0].Body); got != want {
				t.Errorf("%q with the licence %q gives %d, want %d", text, licence, got, want)
			}
		}
	}
}

func TestAnUpgradeMakesNoNews(t *testing.T) {
	for text, revisions := range map[string]int{"Yes": 0, "No": 0, "Not public": 0, "": 0, "Signed off": 1, "Done": 1} {
		r := followMapped(t, mapping.Systems, reviews)
		r.read(review(text))
		r.downgrade()
		r.reads(review(text), quiet, revisions)
		r.tells()
		r.reads(review(text), quiet, 0)
	}
}

func TestTheDutchExcuseIsNoAssessment(t *testing.T) {
	file := func(version, remark, list string) []byte {
		return csvOf("name,organization,description_short,goal,algorithm_id,standard_version,impacttoetsen,impacttoetsen_grouping",
			[][]string{{"Teller", "Dorp", "Telt.", "Weten.", "1", version, remark, list}})
	}
	for _, isOld := range []bool{false, true} {
		r := follow(t, Source{Format: dutch})
		r.read(file("1.0", "Een DPIA is overbodig.", ""))
		if isOld {
			r.downgrade()
		}
		r.read(file("1.0", "", "1: Privacy Quickscan"))
		r.tells("STRENGTHENS impact assessment", "NEUTRAL remark on assessments")
		r.read(file("1.0", "", "1: DPIA volgt nog"))
		r.tells("NOT_COMPARED impact assessment")
	}
	r := follow(t, Source{Format: dutch})
	r.read(file("0.4", "DPIA", ""))
	r.read(file("1.0", "", "1: DPIA"))
	r.tells("NEUTRAL remark on assessments", "NEUTRAL impact assessment")
}

func TestAChosenColumnIsOnlyText(t *testing.T) {
	for _, head := range []string{"Testing", "dpia", "agency", "published by", "(sites)"} {
		for _, licence := range []string{"", "CC0"} {
			file := func(text string) []byte { return csvOf("Name,Body,"+head, [][]string{{"Sorter", "Port", text}}) }
			r := followMapped(t, mapping.Systems, mapping.Column{Head: head, To: mapping.Unused})
			r.source.Licence = licence
			r.read(file("Yes"))
			r.source.Mapping.Column(head).To = mapping.Text
			r.reads(file("Yes"), quiet, 1)
			if changes.AssessedIn(declaration.WithoutWords(r.drafts[0].Body)) != changes.AssessedUnsaid {
				t.Errorf("an older reader takes %q for an assessment", head)
			}
			r.reads(file("Only on Mondays"), "0 new. 1 changed.", 1)
			r.tells("NEUTRAL " + importer.QuotedHead(head))
			if body := r.drafts[0].Body.String(); strings.Contains(body, "Mondays") != (licence != "") {
				t.Errorf("with the licence %q, the body is %s", licence, body)
			}
		}
	}
}

func TestNamesakesComeWithoutChangingEachOther(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(5) {
		var rows [][]string
		for i := range 12 {
			rows = append(rows, []string{fmt.Sprint("Drone ", i%2), fmt.Sprint("Police ", i/2%2), []string{"Ohio", "Utah", "Iowa"}[i/4]})
		}
		rand.New(rand.NewPCG(seed, 1)).Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		rows = append(rows, []string{"Radar", "Port", "Ohio"})
		r := followMapped(t, mapping.Systems, mapping.Column{Head: "State", To: mapping.Text})
		r.source.Region, r.source.Licence = "State", ""
		for n := range rows {
			if got := r.read(csvOf("Name,Body,State", rows[:n+1])); got != "1 new. 0 changed." {
				t.Fatalf("seed %d, row %d: %s", seed, n, got)
			}
			r.tells()
		}
		bodies := map[string]int{}
		for _, record := range r.published {
			bodies[changes.Organisation(record.unpack().Body)]++
		}
		if len(bodies) != 7 || bodies["Police 1 (Utah)"] != 2 || bodies["Port"] != 1 {
			t.Errorf("seed %d: the bodies are %v", seed, bodies)
		}
	}
}

func TestAStateMayBeAStatus(t *testing.T) {
	for value, want := range map[string]bool{"Texas": true, "ON": true, "Retired": false} {
		in, err := Source{Format: importer.Table}.Open(csvOf("Name,Organisation,State", [][]string{{"Drones", "Police", value}}))
		if err != nil || (RegionColumn(in) != nil) != want {
			t.Errorf("%q: error %v; want it to be a region: %v", value, err, want)
		}
	}
}

func TestRowsThatAreDataUses(t *testing.T) {
	file := func(kept, abroad string) []byte {
		return csvOf("Name,Body,Why,Kept,Abroad", [][]string{{"Payroll", "Port", "Paying dockers", kept, abroad}})
	}
	for _, licence := range []string{"", "CC0"} {
		r := followMapped(t, mapping.DataUses, mapping.Column{Head: "Why", To: mapping.Purpose},
			mapping.Column{Head: "Kept", To: mapping.Retention}, mapping.Column{Head: "Abroad", To: mapping.Transfers})
		r.source.Licence = licence
		r.reads(file("2 years", "None"), "1 new. 0 changed.", 1)
		if b := r.drafts[0].Body; b.GetDataUse() == nil || Title(b) != "Port: Payroll" || strings.Contains(b.String(), "dockers") != (licence != "") {
			t.Fatalf("with the licence %q, the body is %s", licence, b)
		}
		r.reads(file("2 years", "None"), quiet, 0)
		r.read(file("7 years", "To our bank in Peru"))
		r.tells("WEAKENS time kept", "NOT_COMPARED Abroad")
		r.read(file("Until the audit", "To our bank in Peru"))
		r.tells("NOT_COMPARED time kept")
		r.source.Mapping.Rows = mapping.Systems
		if got := r.read(file("1 year", "None")); !strings.Contains(got, "must stay one") {
			t.Errorf("as systems: %s", got)
		}
	}
}
