package client

import "testing"

func FuzzParseEvidenceList(f *testing.F) {
	f.Add([]byte(`{"evidence":[{},{"evidence":"e30="}]}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		list, _ := ParseEvidenceList(b)
		for i, k := range list {
			if k.Evidence == nil {
				t.Errorf("ParseEvidenceList(%q) has no proof at %d", b, i)
			}
		}
	})
}
