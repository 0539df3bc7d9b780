package pebbledb_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
)

// stuckFS removes no table until it is mended.
type stuckFS struct {
	vfs.FS
	mended atomic.Bool
}

func (s *stuckFS) Remove(name string) error {
	if strings.HasSuffix(name, ".sst") && !s.mended.Load() {
		return syscall.EIO
	}
	return s.FS.Remove(name)
}

func TestPurgeReportsATableThatCannotBeRemoved(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	disk := &stuckFS{FS: vfs.NewMem()}
	db := open(t, "data", pebbledb.Options{FS: disk})
	defer closeDB(t, db)
	for _, value := range []string{"a name", "no name"} {
		if err := put(db, "key", value); err != nil {
			t.Fatal(err)
		}
		if err := db.Flush(ctx); err != nil {
			t.Fatal(err)
		}
	}
	all := pebbledb.Span{Start: []byte("a"), End: []byte("z")}
	if err := db.Purge(ctx, all); !errors.Is(err, syscall.EIO) {
		t.Errorf("Purge() = %v, want the disk's error", err)
	}
	disk.mended.Store(true)
	if err := db.Purge(ctx, all); err != nil {
		t.Errorf("Purge() = %v on the mended disk", err)
	}
}
