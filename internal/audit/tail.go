package audit

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// tails lists how many bundles each attempt searches for anchors. A log that writes more than the largest number
// between two anchors looks silent, except to a full audit.
var tails = []uint64{2, 16, 128}

// Heard is what Tail found in a log up to a size; the zero value: nothing yet.
type Heard struct {
	Size  uint64
	Clock logtime.Clock
}

// maxHeard is the number of anchors kept between calls of Tail. Computing the lag needs the last anchor that is not in
// the future.
const maxHeard = 64

// Tail reads only the anchors at the end of a log, to find its heartbeat. It verifies every leaf that it reads against
// the head, whose signatures the caller must have checked. It does not check anchors from an earlier call again. The
// clock is empty if it finds no anchor.
func Tail(ctx context.Context, src tile.Log, head client.Head, before Heard, judge func(index uint64, note []byte) (logtime.Anchor, error)) (Heard, error) {
	last := (head.Size + tile.FullWidth - 1) / tile.FullWidth
	if before.Size > head.Size || before.Clock.Len() == 0 {
		before = Heard{}
	}
	tree := tile.NewTree(src, head.Size, head.Root)
	for _, n := range tails {
		from := (last - min(last, n)) * tile.FullWidth
		if before.Size > 0 {
			from = before.Size
		}
		clock := before.Clock.Newest(maxHeard)
		if err := readAnchors(ctx, tree, from, &clock, judge); err != nil {
			return Heard{}, fmt.Errorf("reading the end of %s: %w", head.Origin, err)
		}
		if clock.Len() > 0 || from == 0 {
			return Heard{head.Size, clock}, nil
		}
	}
	return Heard{Size: head.Size}, nil
}

// readAnchors adds the valid anchors from an index on to a clock.
func readAnchors(ctx context.Context, tree *tile.Tree, from uint64, clock *logtime.Clock, verify func(uint64, []byte) (logtime.Anchor, error)) error {
	for e, err := range tree.Entries(ctx, from) {
		if err != nil {
			return err
		}
		if !entry.IsAnchor(e.Bytes) {
			continue
		}
		at, err := verify(e.Index, e.Bytes)
		if err != nil {
			continue
		}
		if c, err := checkpoint.Unverified(e.Bytes); err == nil && tree.VerifyPrefix(ctx, c.Size, c.Root) == nil {
			_ = clock.Add(at) // An anchor that the clock refuses is no heartbeat.
		}
	}
	return nil
}
