package pairing

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/changes"
)

// rowsFrom reads rows such as "7,Harbour,Berths,Reserves": an id, an office, a name and a description.
// The last stands in the given column.
func rowsFrom(text string, described changes.Column) (rows []Row) {
	for line := range strings.FieldsSeq(text) {
		cells := strings.Split(line, ",")
		rows = append(rows, Row{
			ID:           cells[0],
			MadeUp:       cells[0] == "",
			Organisation: cells[1],
			Title:        cells[1] + ": " + cells[2],
			Content:      strings.Join(cells[1:], ","),
			Cells:        map[changes.Column]string{"name": cells[2], described: cells[3]},
		})
	}
	return rows
}

func TestRowsThatAloneShareANameOrADescriptionAreOne(t *testing.T) {
	const none = -1
	for name, tc := range map[string]struct {
		old, new string
		want     []int // the index of each new row's partner
	}{
		"a name under another id":            {"1,H,A,x", "2,H,A,y", []int{0}},
		"a description under another id":     {"1,H,A,x", "2,H,B,x", []int{0}},
		"a description without ids":          {",H,A,x", ",H,B,x", []int{0}},
		"a description in capitals":          {"1,H,A,x", "2,H,B,X", []int{0}},
		"the name goes first":                {"1,H,A,x 2,H,B,y", "3,H,A,y", []int{0}},
		"descriptions tell namesakes apart":  {"1,H,A,x 2,H,A,y", "3,H,B,y 4,H,C,x", []int{1, 0}},
		"another office may have it too":     {"1,H,A,x 2,P,C,x", "3,H,B,x 2,P,C,x", []int{0, 1}},
		"a name of another office":           {"1,H,A,x", "2,P,A,y", []int{none}},
		"a description of another office":    {"1,H,A,x", "2,P,B,x", []int{none}},
		"no description":                     {"1,H,A,", "2,H,B,", []int{none}},
		"two missing rows have it":           {"1,H,A,x 2,H,B,x", "3,H,C,x", []int{none}},
		"two new rows have it":               {"1,H,A,x", "2,H,B,x 3,H,C,x", []int{none, none}},
		"a row that stays has it":            {"1,H,A,x 2,H,B,x", "1,H,A,x 3,H,C,x", []int{0, none}},
		"the same without ids":               {",H,A,x ,H,B,x", ",H,A,x ,H,C,x", []int{0, none}},
		"a row that stays has the name":      {"1,H,A,x 2,H,A,y", "1,H,A,x 3,H,A,z", []int{0, none}},
		"a namesake without an id is edited": {",H,A,x ,H,A,y", ",H,A,x ,H,A,z", []int{0, 1}},
	} {
		for _, column := range []changes.Column{"summary", "description_short"} { // A known register has its own names.
			old := rowsFrom(tc.old, column)
			new := rowsFrom(tc.new, column)
			table := NewCensus()
			for _, r := range new {
				table.Add(r)
			}

			p := New(old, new)
			p.ByID(nil)
			p.ByContent(table)
			if !slices.Equal(p.Partner, tc.want) {
				t.Errorf("%s, in %s: the partners of %s in %s are %v, want %v", name, column, tc.new, tc.old, p.Partner, tc.want)
			}
		}
	}
}
