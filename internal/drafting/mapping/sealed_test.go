package mapping

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/register/table"
)

const (
	ownedHead  = "Name,Owner,Stage,Class,Remark\n"
	permitsRow = "Permits,Roads Office,Humming,Ordinary,Old\n"
	shelterRow = "Shelter door,Harbour Police,Dormant,Covert,New\n"
)

func tableOfText(t *testing.T, text string) *table.Table {
	t.Helper()
	read, err := table.Read([]byte(text), table.Options{HeaderRow: 1})
	if err != nil {
		t.Fatal(err)
	}
	return read
}

// quoting returns a mapping that quotes cells in each way that a mapping can.
func quoting() *Mapping {
	return &Mapping{
		Table: "register", Version: 3, Rows: DataUses, Name: "Typed name", Purpose: "Typed purpose",
		Own: []string{"Roads Office"}, Systems: []string{"Shelter door"},
		Columns: []Column{
			{Head: "Name", To: Name}, {Head: "Owner", To: Accountable},
			{Head: "Stage", To: Status, Values: map[string]string{"Humming": "in_use", "Dormant": "planned"}},
			{Head: "Class", To: Unused}, {Head: "Remark", To: Unused},
		},
		RowAnswers: map[RowQuestion]RowAnswer{Public: {Column: "Class", Values: map[string]bool{ValueKey("Ordinary"): true, ValueKey("Covert"): false}}},
		Uses:       map[Use]bool{{"face recognition", "Shelter door"}: false},
	}
}

// asStored returns a mapping as it is read from a card.
func asStored(t *testing.T, m *Mapping) *Mapping {
	t.Helper()
	stored, err := Parse("card", m.Sealed().Format(nil))
	if err != nil {
		t.Fatal(err)
	}
	return stored
}

func wantQuotes(t *testing.T, got, want *Mapping) {
	t.Helper()
	quotes := func(m *Mapping) []any { return []any{m.Own, m.Systems, m.Column("Stage").Values, m.RowAnswers, m.Uses} }
	if diff := cmp.Diff(quotes(want), quotes(got)); diff != "" {
		t.Errorf("the quoted cells differ (-want +got):\n%s", diff)
	}
}

func TestASealedMappingQuotesNoCell(t *testing.T) {
	m := quoting()
	file := strings.ToLower(string(m.Sealed().Format(nil)))
	for _, cell := range []string{"roads", "shelter", "humming", "dormant", "ordinary", "covert", "typed name", "typed purpose"} {
		if strings.Contains(file, cell) {
			t.Errorf("the sealed mapping has %q:\n%s", cell, file)
		}
	}
	wantQuotes(t, m, quoting())
}

func TestAFileFindsItsCellsInASealedMapping(t *testing.T) {
	whole := tableOfText(t, ownedHead+permitsRow+shelterRow)
	wantQuotes(t, asStored(t, quoting()).Unsealed(whole), quoting())
}

func TestAnAnswerOutlastsAYearWithoutItsCell(t *testing.T) {
	earlier, shorter := asStored(t, quoting()), tableOfText(t, ownedHead+permitsRow)
	m := earlier.Unsealed(shorter)
	if got := m.RowAnswers[Public].Values; len(got) != 1 {
		t.Errorf("a file with one value gives the rule %v", got)
	}

	next := m.Sealed()
	next.Carry(earlier, shorter)
	wantQuotes(t, next.Unsealed(tableOfText(t, ownedHead+permitsRow+shelterRow)), quoting())
}

func TestSealedMappingsDisagreeWhereADecisionWouldBeUndone(t *testing.T) {
	for name, test := range map[string]struct {
		edit func(*Mapping)
		want []Disagreement
	}{
		"the same":       {func(*Mapping) {}, nil},
		"an empty one":   {func(m *Mapping) { *m = Mapping{} }, nil},
		"a wider column": {func(m *Mapping) { m.Column("Remark").To = Text }, []Disagreement{{About: "Remark", IsColumn: true, Widens: true}}},
		"a held column":  {func(m *Mapping) { m.Column("Owner").To = Unused }, []Disagreement{{About: "Owner", IsColumn: true, HoldsBack: true}}},
		"a yes to all":   {func(m *Mapping) { m.AnswerRows(Public, RowAnswer{All: true}) }, []Disagreement{{About: "public"}}},
	} {
		m := quoting()
		test.edit(m)
		if got := m.Sealed().Disagreements(asStored(t, quoting())); !slices.Equal(got, test.want) {
			t.Errorf("%s gives %+v, want %+v", name, got, test.want)
		}
	}
}

func TestWithinKeepsNewNoesAndNoNewYes(t *testing.T) {
	m := quoting()
	m.Column("Remark").To = Text
	m.Column("Owner").To = Unused
	m.AnswerRows(Public, RowAnswer{Column: "Class", Values: map[string]bool{ValueKey("Ordinary"): false, ValueKey("Covert"): true}})

	within := asStored(t, m).Within(asStored(t, quoting())).Unsealed(tableOfText(t, ownedHead+permitsRow+shelterRow))
	if within.Column("Remark").IsUsed() || within.Column("Owner").IsUsed() || !within.Column("Name").IsUsed() {
		t.Errorf("the columns are %+v, want Name and neither Remark nor Owner", within.Columns)
	}
	want := map[string]bool{ValueKey("Ordinary"): false, ValueKey("Covert"): false}
	if diff := cmp.Diff(want, within.RowAnswers[Public].Values); diff != "" {
		t.Errorf("the rule differs (-want +got):\n%s", diff)
	}
}
