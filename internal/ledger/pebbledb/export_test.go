package pebbledb

import (
	"context"
	"errors"
	"fmt"
)

// CompactAll rewrites the whole database into its lowest level.
func (d *DB) CompactAll(ctx context.Context) error {
	ctx, stop := d.untilHalt(ctx)
	defer stop()
	if err := d.pebble.Compact(ctx, []byte{0}, []byte{0xff}, true); err != nil {
		return fmt.Errorf("compacting: %w", errors.Join(err, d.fence.err()))
	}
	return nil
}
