package node

import (
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
)

// Adopted says what an adoption found.
type Adopted struct {
	Was    error  // why the state belonged to another machine; nil if it did not, and nothing was changed
	Signed uint64 // size of the last signed checkpoint
}

// Adopt binds a copied or moved state directory to this machine. By calling it the operator promises that no other copy
// has signed since, or ever will. Nothing on this disk can check that.
func Adopt(m config.Member) (*Adopted, error) {
	was, note, err := signingkey.Adopt(m.State)
	if err != nil {
		if errors.Is(err, signingkey.ErrLocked) {
			err = fmt.Errorf("%w: stop the node first", err)
		}
		return nil, err
	}
	size, err := lastSize(note)
	if err != nil {
		return nil, err
	}
	return &Adopted{Was: was, Signed: size}, nil
}
