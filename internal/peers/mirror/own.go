package mirror

import (
	"context"
	"crypto/sha256"
	"errors"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// FollowOwn is Follow for a node that copies a log of its own. That node has judged the notices already, so a body
// may be missing exactly if erased has it, with the index of its notice. It deletes no body: EraseOwn does.
func FollowOwn(ctx context.Context, log *mirrorstore.Log, head checkpoint.Checkpoint, from Source, erased map[[sha256.Size]byte]uint64) error {
	known := Log{Sources: []Source{from}}
	err := Follow(ctx, log, head, known)
	if !errors.Is(err, ErrIncomplete) {
		return err
	}

	absent, _, err := log.Missing(head.Size, func(mirrorstore.Notice) bool { return false })
	if err != nil {
		return err
	}
	excused := map[[sha256.Size]byte]uint64{}
	for _, body := range absent {
		if notice, isErased := erased[body.Sum]; isErased {
			excused[body.Sum] = notice
		}
	}

	if err := EraseOwn(ctx, log, excused); err != nil {
		return err
	}
	return Follow(ctx, log, head, known)
}

// EraseOwn takes the bodies that a node has erased out of its copy of its own log, and off the disk.
func EraseOwn(ctx context.Context, log *mirrorstore.Log, erased map[[sha256.Size]byte]uint64) error {
	return log.EraseLike(ctx, erased, attachmentsOf)
}
