package app

import (
	"bytes"
	"testing"
)

// T-43: bytes asked for exactly are not sent to a terminal if they could drive it.
func TestT43ExactBytes(t *testing.T) {
	for _, tc := range []struct {
		text    string
		columns int
		refused bool
	}{{"{\"a\":\"\u009b\"}", 80, true}, {"{\"a\":\"\u009b\"}", 0, false}, {"{\"a\":1}\n", 80, false}} {
		var out bytes.Buffer
		a := &App{Out: &out, Columns: tc.columns}
		err := a.Exact([]byte(tc.text))
		if (err != nil) != tc.refused || !tc.refused && out.String() != tc.text || tc.refused && out.Len() > 0 {
			t.Errorf("exact(%q) with %d columns: %v, prints %q", tc.text, tc.columns, err, out.String())
		}
	}
}
