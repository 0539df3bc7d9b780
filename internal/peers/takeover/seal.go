package takeover

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// CheckSealed holds a head of a pilot's seal against a follower's own copy of that log, and against the
// last final head that it has kept. Either may be nil.
func CheckSealed(ctx context.Context, sealed checkpoint.Checkpoint, copied tile.Source, kept *client.Final) error {
	if kept != nil {
		final, err := checkpoint.Unverified(kept.Checkpoint)
		if err != nil {
			return err
		}
		if final.Size > sealed.Size {
			return fmt.Errorf("the seal drops entries of %s: it has %d, and the pilot has made %d final", sealed.Origin, sealed.Size, final.Size)
		}
	}
	if sealed.Size == 0 {
		return nil
	}
	if copied == nil {
		return fmt.Errorf("there is no copy of %s", sealed.Origin)
	}
	hash, err := tile.Root(ctx, copied, sealed.Size)
	if err != nil {
		return fmt.Errorf("reading the %d sealed entries in the copy of %s: %w", sealed.Size, sealed.Origin, err)
	}
	if hash != sealed.Root {
		return fmt.Errorf("the seal contradicts the copy of %s, whose first %d entries are others", sealed.Origin, sealed.Size)
	}
	return nil
}
