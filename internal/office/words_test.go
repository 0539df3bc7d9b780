package office_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	allotments = `use: plots
provenance: imported_by_city
source_id: A1
name: Allotments
keeps: {what: leases, mode: fixed, duration: 2 years}
stored: {country: IN}
words:
  - {head: Kept, meaning: retention, value: 2 years as Ann Smit advised}
  - {head: Abroad, meaning: transfers, value: India under clauses}
`
	amendPlots   = "amend: use/1\nreason: A review.\n"
	hiddenAbroad = "withheld: {field_path: data_use.storage, reason: security}\n"
)

// wantWords fails unless use/1 is still an import, and has cells under just these heads.
func (c *clerk) wantWords(heads ...string) *client.Record {
	c.t.Helper()
	rec, err := c.Node.Newest(c.t.Context(), "use/1", "")
	must(c.t, err)
	got := declaration.Words(rec.Body)
	if !rec.Statement.Provenance.Imported() || !slices.EqualFunc(got, heads, func(cell declaration.Cell, head string) bool { return cell.Head == head }) {
		c.t.Fatalf("use/1 is %s with %v, want an import with %v", rec.Statement.Provenance, got, heads)
	}
	return rec
}

func (c *clerk) wantRefusal(text, why string) {
	c.t.Helper()
	_, err := c.send(c.plan(c.write(why+".yaml", text)))
	if broken, ok := errors.AsType[*office.RulesError](err); !ok || !strings.Contains(fmt.Sprint(broken.Problems), why) {
		c.t.Errorf("publishing %q: %#v, want %q", text, err, why)
	}
}

func TestWordsFollowTheirFields(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("plots.yaml", allotments)
	first := c.wantWords("Kept", "Abroad")
	c.wantRefusal(amendPlots+"effective: 2099-01-01\nset:\n  words[Kept].value: For ever\n", "changes the words")
	c.wantRefusal(amendPlots+"provenance: city_own\nset: {name: Plots}\n", "V-01")
	withdrawal := &draft.Draft{Operation: declaration.Withdraw, Target: "use/1", Body: declaration.WithoutWords(first.Body)}
	withdrawal.Body.Nonce, withdrawal.Body.Reason = nil, declaration.Name(first.Body)
	c.wantRefusal(string(draft.Format([]*draft.Draft{withdrawal})), "repeats the last record")

	c.publish("longer.yaml", amendPlots+"set:\n  keeps[leases]: 3 years\n")
	c.wantWords("Abroad")
	if n := c.plan(c.path("plots.yaml"), c.path("longer.yaml")).Count(); n != 0 {
		t.Errorf("the same files would publish %d records again", n)
	}
	found, err := erasure.Find(t.Context(), c.Node, erasure.Query{Subject: "use/1", Revision: 1, Chooses: func(r *erasure.Revision) bool { return r.IsNamed }})
	must(t, err)
	if q := found.Quotes; found.Warnings != nil || len(q) != 1 || !q[0].IsTaken || !strings.Contains(q[0].Words, "Ann Smit") {
		t.Errorf("Find() = %v, %v, want the notice that quotes the cell", q, found.Warnings)
	}

	c.publish("hide.yaml", amendPlots+"add:\n  "+hiddenAbroad)
	c.wantWords()
	notice, err := c.Node.Newest(t.Context(), "not/2", "")
	if must(t, err); bytes.Contains(notice.Raw, []byte("India")) {
		t.Errorf("the notice gives the withheld cell away: %s", notice.Raw)
	}
	c.wantRefusal(amendPlots+"add:\n  words: {head: Where, meaning: storage, value: India}\n", "field that is withheld")
}

func TestAFirstRevisionLosesCorrectedAndWithheldCells(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	drafts, err := shorthand.Parse("", []byte(allotments), shorthand.Workspace{Language: "en"}, nil)
	must(t, err)
	lines, err := draft.FormatLines(drafts)
	must(t, err)
	saved := string(shorthand.Format(drafts, "en"))
	for text, heads := range map[string][]string{
		saved:                                   {"Kept", "Abroad"},
		strings.ReplaceAll(saved, "P2Y", "P3Y"): {"Abroad"},
		strings.ReplaceAll(string(lines), "P2Y", "P3Y"):                        {"Abroad"},
		strings.NewReplacer("P2Y", "P3Y", "2 years", "3 years").Replace(saved): {"Kept", "Abroad"},
		allotments + hiddenAbroad:                                              {"Kept"},
	} {
		c := newClerk(t)
		c.publish("plots.yaml", text)
		c.wantWords(heads...)
	}
}

func TestAnAmendmentThatLeavesNoGapCompletesAnImport(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("a.yaml", strings.Replace(pledge("trees"), "consequence: none", "provenance: imported_by_city\nsource_id: A1", 1))
	for set, want := range map[string]declaration.Provenance{"due_on: 2098-01-01": declaration.ImportedByCity, "consequence: none": declaration.CityOwn} {
		plan := c.plan(c.write("b.yaml", "amend: com/1\nreason: A review.\nset:\n  "+set))
		if got := plan.Parts[0].Unsigned[0].Provenance; got != want || plan.Problems() != nil {
			t.Errorf("with %s it is %s with %v, want %s", set, got, plan.Problems(), want)
		}
	}
}
