package signingkey

import (
	"bytes"
	"strings"
	"testing"
)

func FuzzParseKey(f *testing.F) {
	f.Add([]byte("cityproof-key 1\nrole publisher\nlabel officer-1\nalgorithm ed25519\nseed " + strings.Repeat("A", 43) + "=\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		k, err := Parse(b)
		if err != nil {
			return
		}
		if again, err := Parse(k.Format()); err != nil || !bytes.Equal(again.Format(), k.Format()) {
			t.Errorf("Parse(%q) gives a key that can't be read again: %v", b, err)
		}
	})
}
