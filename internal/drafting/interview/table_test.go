package interview

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// tableOf returns imported systems that have only their names. Row i is of the case cases[i].
func tableOf(t *testing.T, city *City, cases ...string) Table {
	t.Helper()
	var table Table
	for i, name := range cases {
		b, err := Start(city, words.English(), name, fmt.Sprint("row-", i), "", "")
		if err != nil {
			t.Fatal(err)
		}
		b.set("deployment.name", fmt.Sprint("Row ", i))
		for _, d := range b.Drafts {
			d.Provenance, d.Body.SourceId = declaration.ImportedByCity, new(fmt.Sprint(i))
		}
		table = append(table, b)
	}
	return table.Batch().Table()
}

// reread returns a table as its file gives it.
func reread(t *testing.T, table Table) Table {
	t.Helper()
	b, err := Open(table[0].city, words.English(), "table.yaml", table.Batch().Format(), fstest.MapFS{}, "")
	if err != nil {
		t.Fatal(err)
	}
	return b.Table()
}

// A table shares one interview between the rows of a shape, and stays in memory between pages.
// Neither may change what a row is asked, or what its answers make of it.
func TestRowsThatShareQuestionsAreAskedTheirOwn(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(4) {
		cases := slices.Repeat([]string{"camera", "sensor", "algorithm", "platform", "app"}, 4)
		table := tableOf(t, cityWithCameras(t), cases...)
		o := &officer{T: t, random: rand.New(rand.NewPCG(seed, 1))}
		for round := range 20 {
			alone := reread(t, table)
			table.Settle()
			all := table.Columns()
			for i, row := range alone {
				row.settle(row.derive())
				var got, want []string
				for _, c := range all {
					if c.Rows[i] != nil {
						got = append(got, c.Name)
					}
				}
				for _, p := range row.Pages() {
					for _, q := range row.Open(p) {
						want = append(want, q.Name)
					}
				}
				slices.Sort(got)
				slices.Sort(want)
				if !slices.Equal(got, want) || string(row.Format()) != string(table[i].Format()) {
					t.Fatalf("seed %d, round %d: the table asks %q of\n%s\nwant %q of\n%s", seed, round, got, table[i].Format(), want, row.Format())
				}
			}
			columns := FirstColumns(all, 4)
			table.Take(columns, func(at Cell) []string {
				o.Batch = table[at.Row]
				if o.random.IntN(4) == 0 {
					return nil
				}
				return o.invent(columns[at.Column].Rows[at.Row])
			})
		}
	}
}

func TestATableIsCompletedColumnByColumn(t *testing.T) {
	table := tableOf(t, cityWithCameras(t), "algorithm", "algorithm")
	table.Settle()
	o := &officer{T: t}
	for round := 0; len(table.Columns()) > 0 && round < 8; round++ {
		columns := table.Columns()
		wrong := table.Take(columns, func(at Cell) []string {
			q := columns[at.Column].Rows[at.Row]
			// No listed capability, no high impact, and nobody's data in the second row.
			o.Batch, o.last = table[at.Row], q.id == "can" || q.id == "impact" || q.id == "personal" && at.Row == 1
			return o.invent(q)
		})
		if len(wrong) > 0 {
			t.Fatal(wrong)
		}
	}
	if !slices.ContainsFunc(table.Tallies(), func(a Tally) bool {
		return a.From != nil && a.Name == "rights" && len(a.Values) == 2 && len(a.Rows) == 1
	}) {
		t.Errorf("the law's two rights are not among %v", table.Tallies())
	}
	for i, state := range table.States(table.Columns()) {
		row := table[i]
		if !state.IsComplete() {
			t.Errorf("no column asks for %v in\n%s", state.Lacks, row.Format())
		}
		asked := len(row.derive())
		if row.Adopt(); len(row.derive()) != asked {
			t.Errorf("after Adopt the desk claims %d assumptions, want %d", len(row.derive()), asked)
		}
	}
}

func TestAProblemOfATableNamesItsOwnRow(t *testing.T) {
	table := tableOf(t, newCity(), "app", "app", "app")
	table[2].Drafts[0].Body.Nickname = new("row-1")
	table = reread(t, table)
	problems := table.Batch().Check()
	if len(problems) != 1 || table.RowOf()[problems[0].Record] != 2 {
		t.Errorf("the problems are %v, want one in the last row", problems)
	}
}

func TestATableAsksForTheLawOfEveryBasis(t *testing.T) {
	for _, level := range []string{"none", "identifiable"} {
		table := tableOf(t, newCity(), "algorithm")
		row := table[0]
		row.useData(true)
		row.set("data_use.identifiability", level)
		for i, code := range []string{"OfficialAuthorityOfController", "LegalObligation"} {
			law := fmt.Sprintf("data_use.legal_basis[%d]", i)
			row.set(law+".term", "DPV_LEGAL_BASIS:"+code)
			if !slices.ContainsFunc(table.Columns(), func(c Column) bool { return c.Name == law+".citation" }) {
				t.Errorf("%s: no column asks for the law of %s", level, code)
			}
			problems := row.Check()
			at := slices.IndexFunc(problems, func(p Problem) bool { return p.Field == law+".citation" })
			if at < 0 || strings.Contains(problems[at].Text.String(), code) {
				t.Errorf("%s: want the label of %s in %v", level, code, problems)
			}
		}
	}
}
