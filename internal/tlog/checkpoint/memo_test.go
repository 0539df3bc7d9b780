package checkpoint

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestI8MemoIsBoundedAndKeepsWhatIsInUse(t *testing.T) {
	const size = 1000
	var m memo[int, int]
	computed := map[int]int{}
	for i := range 5 * maxMemo / size {
		for _, key := range []int{0, i} {
			if got, err := m.get(key, size, func() (int, error) { computed[key]++; return -key, nil }); got != -key || err != nil {
				t.Fatalf("get(%d) = %d, %v", key, got, err)
			}
		}
		if held := (len(m.young) + len(m.old)) * size; held > maxMemo || computed[0] != 1 {
			t.Fatalf("%d bytes are held, and the key in use was computed %d times", held, computed[0])
		}
	}
}

// A signature that has verified helps no other key, text or signature, however often that is tried.
func TestI10RememberedSignatureVouchesForNothingElse(t *testing.T) {
	signer := func(seed byte, typ KeyType) *Signer {
		s, err := NewSigner("a.example", typ, ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize)))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	own, text := signer(1, TypeEd25519Cosignature), "a.example\n7\n"+proof.LeafHash(nil).String()+"\n"
	line, err := own.Sign(text, time.Unix(1e9, 0)) // It verifies what it has signed.
	if err != nil {
		t.Fatal(err)
	}
	refuses := func(what string, v *Verifier, text string) {
		t.Helper()
		for range 2 {
			if _, err := v.Verify(text, Signature{line.Name, v.id, line.Sig}); !errors.Is(err, ErrSignature) {
				t.Errorf("Verify() with %s = %v, want ErrSignature", what, err)
			}
		}
	}
	twin := *signer(2, TypeEd25519Cosignature).verifier
	twin.id = line.KeyID
	refuses("another key of the same name and ID", &twin, text)
	refuses("another type", signer(1, TypeEd25519).verifier, text)
	refuses("another size", own.verifier, strings.Replace(text, "7", "8", 1))
	for i := range line.Sig {
		line.Sig[i] ^= 1
		refuses("a changed bit", own.verifier, text)
		line.Sig[i] ^= 1
	}
	if at, err := own.verifier.Verify(text, line); at != 1e9 || err != nil {
		t.Errorf("Verify() = %d, %v for the true line", at, err)
	}
}
