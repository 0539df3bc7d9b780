package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// BundleFrom is like Bundle, but leaves out the first skip entries.
func (r *LogReader) BundleFrom(ctx context.Context, index uint64, skip, width int) ([][]byte, error) {
	id := tile.ID{Entries: true, Index: index, Width: width}
	return r.tail(ctx, id, skip, id.Path(), maxBundle/tile.FullWidth*(width-skip), tile.ParseBundle, r.Bundle)
}

// FilesFrom is like Files, but leaves out the files of the first skip entries.
func (r *LogReader) FilesFrom(ctx context.Context, index uint64, skip, width int) ([][]byte, error) {
	id := tile.ID{Entries: true, Index: index, Width: width}
	return r.tail(ctx, id, skip, filesPath(id), maxFiles, entry.ParseFiles, r.Files)
}

// withoutTailsFor is how long a server that lacks the tails of bundles is not asked for them. Each
// vain request would delay a head by a round trip.
const withoutTailsFor = 10 * time.Minute

// tail asks for the end of a bundle. Released nodes and static copies serve only whole bundles.
func (r *LogReader) tail(ctx context.Context, id tile.ID, skip int, path string, limit int,
	parse func([]byte, int) ([][]byte, error), whole func(context.Context, uint64, int) ([][]byte, error),
) ([][]byte, error) {
	web, _ := r.get.(*Web)
	asks := skip > 0 && web != nil && time.Since(time.Unix(web.lackedTails.Load(), 0)).Abs() > withoutTailsFor
	if asks {
		data, err := web.Get(ctx, fmt.Sprintf("%s/from/%d", path, skip), limit)
		if _, passing := errors.AsType[*troubleError](err); passing {
			return nil, err
		}
		if items, malformed := parse(data, id.Width-skip); err == nil && malformed == nil {
			return items, nil
		}
	}
	items, err := whole(ctx, id.Index, id.Width)
	if asks && err == nil {
		web.lackedTails.Store(time.Now().Unix())
	}
	return items[min(skip, len(items)):], err
}
