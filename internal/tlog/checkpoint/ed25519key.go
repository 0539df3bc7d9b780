package checkpoint

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"slices"
	"sync"

	"filippo.io/edwards25519"
)

// CheckEd25519Key refuses public keys with which a signature proves nothing or that have a second encoding: points of
// small order (one signature may fit many messages, and implementations differ on which), y not below p (the same
// point has two keys, so "no key twice" could be passed by), and bytes that are no point at all. crypto/ed25519 checks
// none of this up front. Every error wraps ErrMalformed.
func CheckEd25519Key(raw []byte) error {
	if len(raw) != ed25519.PublicKeySize {
		return fmt.Errorf("%w: Ed25519 key has %d bytes, want %d", ErrMalformed, len(raw), ed25519.PublicKeySize)
	}
	p, err := new(edwards25519.Point).SetBytes(raw)
	if err != nil {
		return fmt.Errorf("%w: Ed25519 key is not a point of the curve", ErrMalformed)
	}
	if !bytes.Equal(p.Bytes(), raw) {
		return fmt.Errorf("%w: Ed25519 key is not in its canonical encoding", ErrMalformed)
	}
	if hasSmallOrder(p) {
		return fmt.Errorf("%w: Ed25519 key is a point of small order", ErrMalformed)
	}
	return nil
}

// VerifyEd25519 is like ed25519.Verify, but also refuses a signature whose point R has small order. Some implementations of
// WebCrypto refuse those, so a signer could otherwise make a receipt true here and false in a browser.
func VerifyEd25519(key ed25519.PublicKey, message, sig []byte) bool {
	if len(key) != ed25519.PublicKeySize || !ed25519.Verify(key, message, sig) {
		return false
	}
	// ed25519.Verify takes only the canonical encoding of R, so R need not be decoded.
	return !slices.Contains(smallOrderPoints(), [32]byte(sig))
}

// smallOrderPoints returns the canonical encodings of the eight points of small order.
var smallOrderPoints = sync.OnceValue(func() (all [][32]byte) {
	raw, _ := hex.DecodeString("c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a")
	ofOrderEight, err := new(edwards25519.Point).SetBytes(raw)
	if err != nil {
		panic(err)
	}

	multiple := edwards25519.NewIdentityPoint()
	for range 8 {
		all = append(all, [32]byte(multiple.Bytes()))
		multiple.Add(multiple, ofOrderEight)
	}
	return all
})

func hasSmallOrder(p *edwards25519.Point) bool {
	return new(edwards25519.Point).MultByCofactor(p).Equal(edwards25519.NewIdentityPoint()) == 1
}
