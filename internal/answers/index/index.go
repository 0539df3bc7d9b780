package index

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	sqlite3 "modernc.org/sqlite/lib"
)

// The errors of queries.
var (
	ErrNotFound    = errors.New("not in the register")
	ErrBadQuery    = errors.New("invalid query")
	ErrUnavailable = errors.New("the index is not available now")
)

// Options configure an Index.
type Options struct {
	// Now is the clock; default time.Now.
	Now func() time.Time
	// Replace lets a head replace an indexed one that it contradicts. A node sets it, because its own disk decides. Without
	// it such a head is an error that wraps proof.ErrMismatch.
	Replace bool
	// NoSearch leaves the text search empty and makes lists slow, which saves a third of the work. It
	// is for an index that only the rules will read.
	NoSearch bool
	// NoFacets leaves out facets and mentions, which the shipped rule books do not read. Lists are
	// then wrong. It has no effect in an alliance that has a book of its own.
	NoFacets bool
	// Directory is what the operator knows of organisations. With other merges the index is built anew.
	Directory Directory
	// Room returns how many more bytes the index may put on its disk. If that is negative, the index deletes itself.
	Room func() int64
	// Worked is called after each transaction that read a log, with its duration and the entries read. It may wait.
	Worked func(ctx context.Context, took time.Duration, entries uint64)
}

func (opts Options) withDefaults() Options {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	if opts.Room == nil {
		opts.Room = func() int64 { return math.MaxInt64 }
	}
	if opts.Worked == nil {
		opts.Worked = func(context.Context, time.Duration, uint64) {}
	}
	return opts
}

// Index is the database in one directory. Its methods are safe for concurrent use, except that Step, Update and Close
// must be called one at a time.
type Index struct {
	dir  string
	opts Options

	version  atomic.Uint64 // odd during a commit
	erased   atomic.Uint64 // goes up whenever copies of the index must no longer be served
	logs     atomic.Int64  // how many the last Step was given
	damaged  atomic.Bool
	memo     memo
	segments atomic.Pointer[segmentList] // the last that a reader has made
	perLog   sync.Map                    // of perLogKey to perLogResult, and of joinedKey to joinedResults
	offer    offer
	spare    spare

	timelines timelines
	trees     heldTrees
	readers   readerPool

	mu   sync.RWMutex // guards the following; held for reading while the file is in use
	w    *conn        // nil while there is no file
	file fs.FileInfo

	settled  map[string]settled // by city
	purgeAt  time.Time          // the earliest time of the next purge
	openedAt int64              // the dataVersion of w when it was opened
}

// Open returns the index in dir, which belongs to it. If the file can't be opened, queries return ErrUnavailable, and Step
// tries again and returns the cause.
func Open(dir string, opts Options) *Index {
	x := &Index{dir: dir, opts: opts.withDefaults(), settled: map[string]settled{}}
	x.offer.turn = make(chan struct{}, 1)
	x.readers.lent = make(chan struct{}, readers)
	_ = x.withdrawCopies()
	x.removeSpools()
	_ = x.open(context.Background())
	return x
}

func (x *Index) path() string { return filepath.Join(x.dir, "index.sqlite") }

func (x *Index) today() string { return dayOf(x.opts.Now().Unix()) }

func dayOf(unix int64) string { return time.Unix(unix, 0).UTC().Format(time.DateOnly) }

// Available reports whether the index is open. It is not after a failed write, or while the disk is nearly full.
func (x *Index) Available() bool { return x.use(func() error { return nil }) == nil }

// Version changes whenever an answer may change, apart from the passing of a day. It starts anew in each process.
func (x *Index) Version() uint64 { return x.version.Load() }

var errNoRoom = errors.New("the disk is nearly full")

// open makes sure that there is a usable file. It replaces one that is deleted, damaged or of another format.
func (x *Index) open(ctx context.Context) error {
	if err := os.MkdirAll(x.dir, 0o700); err != nil {
		return errors.Join(err, x.discard())
	}
	if x.opts.Room() < 0 {
		return errors.Join(errNoRoom, x.discard())
	}
	if x.w == nil {
		if err := x.openFile(ctx); !IsDamage(err) {
			return err
		}
	} else if now, err := os.Stat(x.path()); err == nil && os.SameFile(now, x.file) && !x.damaged.Load() {
		return nil
	}
	if err := x.discard(); err != nil {
		return err
	}
	return x.openFile(ctx)
}

func (x *Index) openFile(ctx context.Context) error {
	c, err := connect(ctx, x.path(), "rwc", "secure_delete(1)", "synchronous(1)", "temp_store(2)", "cache_size(-4096)", "journal_size_limit(16777216)")
	if err != nil {
		return err
	}
	c.exec(ctx, "PRAGMA page_size = 8192; PRAGMA journal_mode = WAL")
	if x.opts.NoFacets { // Such an index lives for one command, which may spend 128 MiB to end sooner.
		c.exec(ctx, "PRAGMA cache_size = -131072; PRAGMA synchronous = OFF; PRAGMA wal_autocheckpoint = 32768")
	} else if !x.opts.Replace { // Any other command may spend 32 MiB.
		c.exec(ctx, "PRAGMA cache_size = -32768; PRAGMA wal_autocheckpoint = 16384")
	}
	err = c.transact(ctx, "BEGIN IMMEDIATE", func() error {
		x.openedAt = dataVersion(ctx, c)
		if value[int](ctx, c, "SELECT count(*) FROM sqlite_schema") == 0 {
			c.exec(ctx, fmt.Sprintf("%sPRAGMA user_version = %d", createTables(), formatNumber(x.opts.Directory)))
		} else if value[int64](ctx, c, "PRAGMA user_version") != formatNumber(x.opts.Directory) {
			return errDamaged
		}
		return nil
	})
	file, statErr := os.Stat(x.path())
	if err = cmp.Or(err, statErr); err != nil {
		c.close()
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.w, x.file = c, file
	return nil
}

// Close waits for the queries under way and closes the file. It deletes a file in which they found damage.
func (x *Index) Close() error {
	err := x.withdrawCopies()
	x.mu.Lock()
	defer x.mu.Unlock()
	x.readers.close()
	x.spare.put(nil)
	x.w.close()
	x.w = nil
	x.timelines.clear()
	x.version.Add(2)
	x.segments.Store(nil)
	x.perLog.Clear()
	x.trees.clear()
	if x.memo.clear(); x.damaged.Swap(false) {
		clear(x.settled)
		err = errors.Join(err, remove(x.path()+"-wal"), remove(x.path()+"-shm"), remove(x.path()))
	}
	return err
}

// discard closes and deletes the index.
func (x *Index) discard() error {
	x.damaged.Store(true)
	return x.Close()
}

func remove(file string) error {
	if err := os.Remove(file); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// use runs f while the file stays open, and notes damage for the next Step.
func (x *Index) use(f func() error) error {
	if !x.mu.TryRLock() {
		return ErrUnavailable
	}
	defer x.mu.RUnlock()
	if x.w == nil {
		return ErrUnavailable
	}
	err := f()
	if IsDamage(err) {
		x.damaged.Store(true)
	}
	if IsDamage(err) || hasCode(err, sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_FULL, sqlite3.SQLITE_BUSY) {
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return err
}

// purge removes what an erasure left in the text search, in the write-ahead log and in unused parts of pages. That means
// rewriting the file, so it takes at most a tenth of the time.
func (x *Index) purge(ctx context.Context, isBehind bool) error {
	c, start := x.w, time.Now()
	defer func() { c.err = nil }()
	isRationed := isBehind || x.size() > smallFile
	if isRationed && start.Before(x.purgeAt) || !value[bool](ctx, c, "SELECT due FROM purge") {
		return c.err
	}
	if x.opts.Room() < 2*x.size() {
		return errNoRoom
	}
	for _, t := range textTables {
		if err := c.rewrite(ctx, t); err != nil {
			return err
		}
	}
	c.exec(ctx, "PRAGMA temp_store = FILE; VACUUM; PRAGMA temp_store = MEMORY") // The copy may be larger than the memory.
	busy := true
	for scan := range c.rows(ctx, "PRAGMA wal_checkpoint(TRUNCATE)") {
		scan(&busy, new(int), new(int))
	}
	if !busy {
		c.exec(ctx, "DELETE FROM purge")
	}
	x.purgeAt = start.Add(10 * time.Since(start))
	return c.err
}

// smallFile is the size in bytes up to which copying the index is too cheap to ration, once it has caught up.
const smallFile = 2 << 20

func (x *Index) size() int64 {
	info, err := os.Stat(x.path())
	if err != nil {
		return 0
	}
	return info.Size()
}
