package words

import (
	"testing"
)

// T-38.
func TestT38CellsAreInert(t *testing.T) {
	for in, want := range map[string]string{"": "", "x": "x", "=1": "'=1", "+1": "'+1", "-1": "'-1", "@x": "'@x", "\tx": "'\tx", "\rx": "'\rx",
		"'x": "'x", "a=1": "a=1", "a;=1": "a;'=1", " =1": "' =1", "\u202e=1": "\u202e=1"} {
		if got := Cell(in); got != want {
			t.Errorf("Cell(%q) = %q, want %q", in, got, want)
		}
	}
}
