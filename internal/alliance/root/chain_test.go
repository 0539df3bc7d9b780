package root_test

import (
	"bytes"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestChainTakesOnlyWholeCopies(t *testing.T) {
	all := []*root.Root{first(t)}
	for i := range 3 {
		all = append(all, alliancetest.SignRoot(t, all[i], alliancetest.NextDraft(all[i]), "root 1", "root 2", "root 3"))
	}
	spoil := func(v *root.Root, signatures func(old []byte) string) *root.Root {
		b, _ := v.Format()
		old, rest, _ := bytes.Cut(bytes.TrimPrefix(b, []byte(`{"signatures":[`)), []byte(`],"signed":`))
		spoilt, err := root.Parse(append([]byte(`{"signatures":[`+signatures(old)+`],"signed":`), rest...))
		if err != nil || !spoilt.Same(v) {
			t.Fatalf("the spoilt copy is another version: %v", err)
		}
		return spoilt
	}
	stripped := func([]byte) string { return "" }
	padded := func(old []byte) string { return `{"keyid":"00","sig":"00"},` + string(old) }
	for name, c := range map[string]struct {
		trusted, served *root.Root // served replaces the source's copy of that version
		ok              bool
	}{
		"all are whole":             {all[3], all[0], true},
		"version 1 is stripped":     {all[3], spoil(all[0], stripped), false},
		"version 2 is stripped":     {all[3], spoil(all[1], stripped), false},
		"version 3 is padded":       {all[3], spoil(all[2], padded), false},
		"the trusted one is padded": {spoil(all[3], padded), all[0], true},
		"so is the source's":        {spoil(all[3], padded), spoil(all[3], padded), false},
	} {
		chain, err := root.Chain(c.trusted, func(version int64) (*root.Root, error) {
			if version == c.served.Version {
				return c.served, nil
			}
			return all[version-1], nil
		})
		if (err == nil) != c.ok || c.ok && (len(chain) != 4 || chain[3] != all[3]) {
			t.Errorf("%s: %d versions, %v", name, len(chain), err)
		}
	}
}
