package checkpoint

import (
	"testing"

	"filippo.io/edwards25519"
)

// The curve has eight such points, so eight different ones are all.
func TestT07AllPointsOfSmallOrderAreListed(t *testing.T) {
	different := map[[32]byte]bool{}
	for _, raw := range smallOrderPoints() {
		p, err := new(edwards25519.Point).SetBytes(raw[:])
		if err != nil || !hasSmallOrder(p) || [32]byte(p.Bytes()) != raw {
			t.Fatalf("%x is no canonical point of small order: %v", raw, err)
		}
		different[raw] = true
	}
	if len(different) != 8 {
		t.Errorf("there are %d different points, want 8", len(different))
	}
}
