package signingkey_test

import (
	"crypto/mldsa"
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

// TestDerivedKeysNeverChange pins both derivations, because other people's policies name their
// results. The hashes were computed from FORMAT.md with @noble/curves and @noble/post-quantum.
func TestDerivedKeysNeverChange(t *testing.T) {
	k, err := signingkey.Parse([]byte("cityproof-key 1\nrole witness\nlabel a\nalgorithm ed25519\n" +
		"seed AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n"))
	if err != nil {
		t.Fatal(err)
	}
	classical, err := k.Derive("outside")
	if err != nil {
		t.Fatal(err)
	}
	quantum, err := k.DeriveMLDSA44("outside")
	if err != nil {
		t.Fatal(err)
	}
	for want, public := range map[string][]byte{
		"77644274fb98faab326c9fb5aae93148a025f9d400f48235be934a004a63b888": classical.Public(),
		"5802a64c90401e9fb460f62633f57b398f72571619fa835c497029bc243b805d": quantum.Public().(*mldsa.PublicKey).Bytes(),
	} {
		if got := fmt.Sprintf("%x", sha256.Sum256(public)); got != want {
			t.Errorf("the public key of %d bytes has the hash %s, want %s", len(public), got, want)
		}
	}
}
