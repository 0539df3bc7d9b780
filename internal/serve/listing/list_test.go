package listing

import (
	"fmt"
	"testing"
)

func TestLeadingColumnsTakeTheirCellsAlong(t *testing.T) {
	columns, rows := []string{"a", "b", "c", "d"}, [][]any{{1, 2, 3, 4}}
	(&List{Leading: []string{"d", "b"}}).lead(columns, rows)
	if got := fmt.Sprint(columns, rows); got != "[d b a c] [[4 2 1 3]]" {
		t.Error(got)
	}
}
