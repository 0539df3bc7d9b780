package pebbledb_test

import (
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// countingFS counts the tables that are open for reading.
type countingFS struct {
	vfs.FS
	tables *atomic.Int64
}

func (c countingFS) Open(name string, opts ...vfs.OpenOption) (vfs.File, error) {
	f, err := c.FS.Open(name, opts...)
	if err != nil || !strings.HasSuffix(name, ".sst") {
		return f, err
	}
	c.tables.Add(1)
	return countedFile{f, c.tables}, nil
}

type countedFile struct {
	vfs.File
	tables *atomic.Int64
}

func (f countedFile) Close() error {
	f.tables.Add(-1)
	return f.File.Close()
}

// manyStores opens stores on a machine with 64 processors, and reads each of their tables.
func manyStores(t *testing.T, stores, tablesEach int, cache *pebbledb.Cache) (goroutines int, openTables *atomic.Int64) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(64))
	before, openTables := runtime.NumGoroutine(), new(atomic.Int64)
	for store := range stores {
		db := open(t, "/data", pebbledb.Options{FS: countingFS{vfs.NewMem(), openTables}, MemTableSize: 64 << 10, CacheSize: 1 << 20, Cache: cache})
		t.Cleanup(func() { closeDB(t, db) })
		for table := range tablesEach {
			if err := put(db, fmt.Sprintf("k%03d", table), fmt.Sprint(store)); err != nil {
				t.Fatal(err)
			}
			if err := db.CompactAll(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		for table := range tablesEach {
			if got, err := db.Get(fmt.Appendf(nil, "k%03d", table)); string(got) != fmt.Sprint(store) {
				t.Fatalf("store %d has %q, %v", store, got, err)
			}
		}
	}
	return runtime.NumGoroutine() - before, openTables
}

func TestStoresShareTheirOpenTables(t *testing.T) {
	testenv.Long(t)
	const stores, tablesEach, limit = 196, 8, 1024
	alone, tablesAlone := manyStores(t, stores, tablesEach, nil)
	cache := pebbledb.NewCache(96 << 20)
	t.Cleanup(cache.Unref)
	shared, tablesShared := manyStores(t, stores, tablesEach, cache)
	for end := time.Now().Add(time.Minute); tablesShared.Load() > limit && time.Now().Before(end); { // Pebble closes them in the background.
		time.Sleep(time.Millisecond)
	}
	t.Logf("%d stores: %d goroutines and %d open tables with caches of their own, %d and %d with one", stores, alone, tablesAlone.Load(), shared, tablesShared.Load())
	if shared > alone-60*stores || tablesShared.Load() > limit || tablesAlone.Load() <= limit {
		t.Errorf("want no goroutine for each store and processor, and at most %d tables where there were more", limit)
	}
}
