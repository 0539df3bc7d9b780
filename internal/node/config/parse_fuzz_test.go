package config

import "testing"

func FuzzParse(f *testing.F) {
	f.Add([]byte("members:\n  - city: nl-town\n    url: https://town.example\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		c, err := Parse(b, "node")
		if err != nil {
			return
		}
		for _, m := range c.Members {
			if _, err := m.Origin(); err != nil || m.KeepLogKeys {
				t.Errorf("Parse(%q) accepts the member %+v: %v", b, m, err)
			}
		}
	})
}
