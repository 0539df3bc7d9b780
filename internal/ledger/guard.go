package ledger

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// staleState tells the operator if the data holds a newer signed note than the state does, and otherwise returns "". A
// crash can't cause that, because the state is synced first. An old copy was restored, and newer signatures may exist
// elsewhere.
func staleState(last checkpoint.Checkpoint, stored []byte) (string, error) {
	if stored == nil {
		return "", nil
	}
	c, err := parseStoredNote(stored)
	if err != nil || c.Size <= last.Size {
		return "", err
	}
	return fmt.Sprintf("state/lastsigned ends at size %d, but the data hold a signed checkpoint of size %d: an old copy of the state directory was put back. "+
		"Put back the newest one; if it is lost, a node in an alliance recovers by itself, and a lone city goes on with cityproof-node restore", last.Size, c.Size), nil
}

// parseStoredNote reads the checkpoint of the newest signed note in the data.
func parseStoredNote(note []byte) (c checkpoint.Checkpoint, err error) {
	if c, err = checkpoint.Unverified(note); err != nil {
		return c, fmt.Errorf("reading stored checkpoint: %w", err)
	}
	return c, nil
}
