package membership

import "testing"

func FuzzParseInvitation(f *testing.F) {
	f.Add("https://town.example/#abcd2345efgh6723")
	f.Fuzz(func(t *testing.T, s string) {
		if i, err := ParseInvitation(s); err == nil && i.String() != s {
			t.Errorf("ParseInvitation(%q) = %q", s, i)
		}
	})
}
