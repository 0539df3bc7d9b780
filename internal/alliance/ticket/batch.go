package ticket

import (
	"crypto/sha256"
	"encoding/hex"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Limits of the batches that wait in a tray for a second signature.
const (
	MaxBatches    = 100
	MaxBatchBytes = 4 << 20 // as JSON
)

// ReasonWaiting is the reason in the google.rpc.ErrorInfo by which a node says that it has put a batch into its tray.
const ReasonWaiting = "WAITS_FOR_SECOND_SIGNATURE"

// Batch is a list of declarations that one officer has signed.
type Batch []Declaration

// Declaration is a signed statement with its body.
type Declaration struct {
	Envelope []byte `json:"envelope"`
	Body     []byte `json:"body"`
}

// ID returns a hash of the statements, whoever has signed them. Each statement holds the hash of its body.
func (b Batch) ID() (string, error) {
	sum := sha256.New()
	for _, d := range b {
		e, err := declaration.ParseEnvelope(d.Envelope)
		if err != nil {
			return "", err
		}
		id := e.Identity()
		sum.Write(id[:])
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}
