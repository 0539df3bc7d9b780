package listing

import (
	"fmt"
	"testing"
)

func TestLeadingColumnsTakeTheirCellsAlong(t *testing.T) {
	columns, rows := []string{"a", "b", "c", "d"}, [][]any{{1, 2, 3, 4}}
	(&List{Leading: []string{"d", "b"}}).lead(columns)(rows[0])
	if got := fmt.Sprint(columns, rows); got != "[d b a c] [[4 2 1 3]]" {
		t.Error(got)
	}
}

func TestAnAddressInAFileCanBeFollowedFromAnywhere(t *testing.T) {
	x := Export{Absolute: func(address string) string { return "https://site.example" + address }}
	got := x.cells(Item{Cells: []any{Address("/log/a"), Address("https://town.example/a"), Address(""), "/text"}})
	if want := "[https://site.example/log/a https://town.example/a <nil> /text]"; fmt.Sprint(got) != want {
		t.Errorf("cells() = %v, want %s", got, want)
	}
}
