package vectors

import (
	"crypto/ed25519"
	"crypto/sha512"
	"slices"

	"filippo.io/edwards25519"
)

// SignWithNeutralPoint makes a signature that crypto/ed25519 accepts and some browsers refuse.
func SignWithNeutralPoint(key ed25519.PrivateKey, message []byte) []byte {
	seed, r := sha512.Sum512(key.Seed()), edwards25519.NewIdentityPoint().Bytes()
	sum := sha512.Sum512(slices.Concat(r, key.Public().(ed25519.PublicKey), message))
	secret, _ := edwards25519.NewScalar().SetBytesWithClamping(seed[:32]) // Only a wrong length fails.
	k, _ := edwards25519.NewScalar().SetUniformBytes(sum[:])
	return append(r, k.Multiply(k, secret).Bytes()...)
}
