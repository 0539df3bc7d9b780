package index

import (
	"context"
	"os"
	"time"
)

// Resume reports whether an index that has stayed open may be used as if Open had just returned it
// for dir. It then takes Now and Worked from opts, whose other fields must be as they were.
//
// It may not if another program has changed or deleted the file, because what the index holds in
// memory follows only its own writes. No other call may be under way.
func (x *Index) Resume(ctx context.Context, dir string, opts Options) bool {
	if dir != x.dir || x.w == nil {
		return false
	}
	file, err := os.Stat(x.path())
	if err != nil || !os.SameFile(file, x.file) {
		return false
	}
	if dataVersion(ctx, x.w) != x.openedAt || x.w.err != nil {
		return false
	}
	opts = opts.withDefaults()
	x.opts.Now = opts.Now
	x.opts.Worked = opts.Worked
	x.purgeAt = time.Time{} // Allow a purge now, because this may be the last update.
	return true
}

// dataVersion changes whenever another connection has committed.
func dataVersion(ctx context.Context, c *conn) int64 {
	return value[int64](ctx, c, "PRAGMA data_version")
}
