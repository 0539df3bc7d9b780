package mapping_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

func TestWhichValuesStandOut(t *testing.T) {
	for _, c := range []struct {
		name, cells, value string
		isRare, isOdd      bool
	}{
		{"two rows that agree make a value rare, and not odd", "aa", "b", true, false},
		{"three make it odd", "aaa", "b", true, true},
		{"one row says nothing", "a", "b", false, false},
		{"empty cells agree too", "   ", "x", true, true},
		{"an empty cell is never odd", "aaa", "", true, false},
		{"a tenth of the rows is not rare", "aaaaaaaaab", "b", false, false},
		{"less than a tenth is", "aaaaaaaaaab", "b", true, false},
		{"three values need six rows", "aabbc", "d", false, false},
		{"six rows are enough", "aabbcc", "d", true, false},
		{"four values are too many", "aaaabbbbccccdddd", "e", false, false},
	} {
		file := "Name,Mark\n"
		for i, cell := range c.cells {
			file += strings.Repeat("x", i+1) + "," + string(cell) + "\n"
		}
		read, err := table.Read([]byte(file), table.Options{HeaderRow: 1})
		if err != nil {
			t.Fatal(err)
		}
		usual := mapping.UsualIn(read, read.Rows)
		if usual.IsRare(1, c.value) != c.isRare || usual.IsOdd(1, c.value) != c.isOdd {
			t.Errorf("%s: rare and odd are %t and %t", c.name, usual.IsRare(1, c.value), usual.IsOdd(1, c.value))
		}
	}
}
