package declaration

import (
	"crypto/sha256"
	"fmt"
)

// UploadStatement returns the bytes that a publisher signs, with plain Ed25519, to store an
// attachment at a node. Their prefix differs from every DSSE encoding and note.
func UploadStatement(origin string, sum [sha256.Size]byte, size uint32, signedAt int64) []byte {
	return fmt.Appendf(nil, "cityproof-attachment/v1\n%s\n%x\n%d\n%d\n", origin, sum, size, signedAt)
}
