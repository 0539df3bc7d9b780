package interview

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func importedCity(t *testing.T, pick func(...string) string) *City {
	t.Helper()
	table := pick("Processing activity", "System name") + ",Purpose,Categories of personal data,Lawful basis,Recipients,Transfers to third countries,Retention period\n"
	for i, kept := range []string{"28 days", pick("Current year + 6", "7 years after leaving", "")} {
		table += fmt.Sprintf("Row %d,Paying staff,%s,%s,%s,%s,%s\n", i, pick("Name", "Health data", "Shoe sizes"), pick("Contract", "Public task", "Act 12", "Ask us", ""),
			pick("None", "Tax office; Bank", ""), pick("None", "India", "Not as a rule"), kept)
	}
	return cityOfTable(t, table, "NL")
}

func cityOfTable(t *testing.T, table, country string) *City {
	t.Helper()
	ws := shorthand.Workspace{City: strings.ToLower(country) + "-town", Language: "en", Country: country, Accountable: "Town", Contact: "info@town.example"}
	city := &City{Workspace: ws, Now: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)}
	opt := importer.Options{City: ws.City, Language: "en", Country: country, Accountable: "Town", Contact: ws.Contact, Now: city.Now, Mapping: &mapping.Mapping{Type: "algorithm_or_ai"}}
	in, err := importer.Open(importer.Table, []byte(table), opt)
	if err != nil {
		t.Fatal(err)
	}
	drafts, _, err := in.Apply(opt)
	if err = cmp.Or(err, draft.Number(drafts, city)); err != nil {
		t.Fatal(err)
	}
	for _, d := range drafts {
		city.Records = append(city.Records, Record{Record: draft.Preview(d, ws.City, city.Now)})
	}
	return city
}

func TestCompletingWeakensNothingAndHidesNothing(t *testing.T) {
	testenv.Variant(t)
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	kind, err := filing.Shipped("gdpr-30")
	if err != nil {
		t.Fatal(err)
	}
	for range 30 {
		city := importedCity(t, pick)
		rows, answers := Completion(city, words.English()), map[string][]string{
			"data_use.identifiability": {"identifiable"}, "deployment.space": {"none"}, "deployment.senses_people": {"no"},
		}
		for round := 0; ; round++ {
			open, err := rows.Answer(func(question, _ string) []string { return answers[question] })
			if err != nil || round > 10 {
				t.Fatalf("the answers %v leave %d questions: %v", answers, len(open), err)
			}
			if open == nil {
				break
			}
			for _, c := range open {
				answers[c.Name] = []string{anyAnswer(c.Question, random)}
			}
		}
		b, err := Open(city, words.English(), "a.yaml", rows.Batch().Format(), nil, "")
		if err != nil || len(b.Table()) != 2 {
			t.Fatalf("the file is no table: %v\n%s", err, rows.Batch().Format())
		}
		for _, line := range b.Effects() {
			if line[0].Effect != changes.Neutral {
				t.Errorf("%s: %s", line[0].Effect, line.Sentence(words.English(), words.Plain("Town")))
			}
		}
		var filed [2]strings.Builder
		for i := range filed {
			c := filing.City{Today: "2027-01-01", Country: "NL"}
			for _, r := range city.Records {
				c.Add(r.Statement, []*declarationv1.Body{r.Body, b.change(r.Statement.Subject.String()).Body}[i])
			}
			f, err := kind.Fill(c, "en")
			if err = cmp.Or(err, f.Write(&filed[i], "html")); err != nil {
				t.Fatal(err)
			}
		}
		for said := range strings.SplitSeq("Paying staff,Health data,Shoe sizes,Public task,Act 12,Ask us,Tax office,None,India,Not as a rule,Current year,after leaving", ",") {
			if strings.Count(filed[1].String(), said) < strings.Count(filed[0].String(), said) {
				t.Errorf("the filing has lost %q:\n%s", said, b.Format())
			}
		}
		path, value, _ := strings.Cut(pick("retention[0].duration=P90D", "recipients[party.role=funder].party.name=Advertisers",
			"government_access.mode=routine", "purposes[0].text=Paying staff and marketing"), "=")
		if first := b.Table()[0]; first.Drafts[0].Kind() == declaration.DataUse || !strings.HasPrefix(path, "purposes") {
			first.set("data_use."+path, value)
			isTold := func(l changes.Line) bool { // The first word on recipients or access is not compared.
				return l[0].Effect == changes.Weakens || l[0].Effect == changes.NotCompared && l[0].Stated && l[0].Topic == "access"
			}
			if !slices.ContainsFunc(b.Effects(), isTold) {
				t.Errorf("the completion hides that %s becomes %s", path, value)
			}
		}
	}
}

func anyAnswer(q *Question, random *rand.Rand) string {
	switch {
	case q.id == "can":
		return none
	case q.id == "personal": // Other data belong in no such filing.
		return "named"
	case strings.HasSuffix(q.Name, ".where"): // Another's cloud would be a new recipient.
		return []string{"local", "city_cloud"}[random.IntN(2)]
	case q.id == "collector": // A company would need a first word on the police.
		return "government"
	case q.id == "architecture": // Further operators would be new recipients.
		return "government_central"
	case q.Options != nil:
		return q.Options[random.IntN(len(q.Options))].Code()
	case q.Widget == Duration:
		return "6 years"
	case strings.HasSuffix(q.Name, "_on"):
		return "2027-02-01"
	case strings.HasSuffix(q.Name, "country"):
		return "NL"
	}
	return "Our own words"
}

func TestCompletingAssumesNothing(t *testing.T) {
	const uses = "Processing activity,Purpose,Categories of personal data,Lawful basis,Retention period,Processor\nTax,Collecting tax,Name,Contract,6 years,"
	const systems = "System name,Purpose,Categories of personal data,Start date,End date\nTax,Collecting tax,Name,2020-01-01,"
	for _, c := range []struct{ name, table, country, given, asks string }{
		{"all follows", uses, "NL", "", ""},
		{"no known law gives rights", uses, "US", "", "rights"},
		{"a processor may collect", uses + "Oak", "NL", "", "data_use.collected_by"},
		{"the data come from others", uses, "NL", "data_use.source=third_party", "data_use.collected_by"},
		{"another holds them", uses, "NL", "data_use.storage[0].where=third_party_cloud", "data_use.architecture"},
		{"a running system", systems, "NL", "deployment.purpose=mobility", ""},
		{"the end has passed", systems + "2021-01-01", "NL", "deployment.purpose=mobility", "deployment.status"},
		{"the purpose has no sector", systems, "NL", "deployment.purpose=planning_decision_making", "deployment.sectors"},
	} {
		city := cityOfTable(t, c.table+"\n", c.country)
		rows, random := Completion(city, words.English()), rand.New(rand.NewPCG(1, 2))
		question, value, _ := strings.Cut(c.given, "=")
		answers := map[string][]string{"data_use.identifiability": {"identifiable"}, "data_use.source": {"data_subject"}, "data_use.storage[0].where": {"local"}}
		answers[question] = []string{value}
		var asked []string
		for range 10 {
			open, err := rows.Answer(func(question, _ string) []string { return answers[question] })
			if err != nil {
				t.Fatalf("%s: %v", c.name, err)
			}
			for _, column := range open {
				answers[column.Name] = []string{anyAnswer(column.Question, random)}
				if slices.Contains([]string{"rights", "data_use.collected_by", "data_use.architecture", "deployment.status", "deployment.sectors"}, column.Name) {
					asked = append(asked, column.Name)
				}
			}
		}
		if got := strings.Join(asked, " "); got != c.asks || rows.Columns() != nil {
			t.Errorf("%s: it asks %q and leaves %d open, want %q", c.name, got, len(rows.Columns()), c.asks)
		}
		row := rows[0]
		for _, d := range row.derive() {
			if d.from.String() == words.English().Text("desk.from.usual") {
				t.Errorf("%s: %s is assumed", c.name, d.path)
			}
		}
		if row.has("deployment.review_on") || c.country == "NL" && row.count("data_use.rights") != 2 {
			t.Errorf("%s: it promises more than the law:\n%s", c.name, row.Format())
		}
	}
}
