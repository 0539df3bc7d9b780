package publish

import (
	"strings"
	"testing"
)

// T-43.
func TestT43FolderNames(t *testing.T) {
	taken := map[string]bool{}
	for _, tc := range []struct{ in, want string }{
		{"Gemeente 's-Hertogenbosch", "gemeente-s-hertogenbosch"},
		{"Gemeente Súdwest-Fryslân", "gemeente-sudwest-fryslan"},
		{"../../etc/passwd", "etc-passwd"},
		{"CON", "organisation-con"},
		{"LPT1", "organisation-lpt1"},
		{"..", "organisation"},
		{"つくば市", "organisation-2"},
		{"Con", "organisation-con-2"},
		{"a\x00b", "a-b"},
		{strings.Repeat("x", 300), strings.Repeat("x", 80)},
		{strings.Repeat("x", 300), strings.Repeat("x", 80) + "-2"},
	} {
		if got := folderName(tc.in, taken); got != tc.want {
			t.Errorf("folderName(%q) = %q, want %q", tc.in, got, tc.want)
		}
	}
}
