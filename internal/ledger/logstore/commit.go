package logstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/ledger/entrystore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// write is the writer goroutine. It prepares a commit while the one before is being synced.
func (l *Log) write() {
	defer close(l.applied)
	for {
		select {
		case <-l.stop:
			l.queue.shut(ErrClosed)
			return
		case <-l.db.Halted():
			l.queue.shut(l.db.Err())
			return
		case <-l.queue.wake:
		}
		for !l.stopped() {
			l.gather()
			requests := l.queue.take()
			if len(requests) == 0 {
				break
			}
			l.commit(requests)
		}
	}
}

// gather yields to runnable callers as long as that grows the queue. Callers that were answered together come back one
// by one, and each commit costs a sync regardless of its size. With 16 callers this gains a third.
func (l *Log) gather() {
	for before, now := -1, 0; now != before; {
		before = now
		runtime.Gosched()
		now = l.queue.requests()
	}
}

func (l *Log) stopped() bool {
	select {
	case <-l.stop:
		return true
	case <-l.db.Halted():
		return true
	default:
		return false
	}
}

// commit applies what it can of the requests, and refuses the others. finish answers the applied ones.
func (l *Log) commit(requests []*request) {
	leaves := countLeaves(requests)
	c := &commit{
		log:        l,
		batch:      l.db.NewIndexedBatch(),
		waiting:    requests,
		leaves:     make([]newLeaf, 0, leaves),
		identities: make(map[[32]byte]uint64, leaves),
	}
	defer func() {
		if r := recover(); r != nil { // a broken invariant of ours: the edge in memory cannot be trusted any more
			l.db.Halt(fmt.Errorf("writer panicked: %v\n%s", r, debug.Stack()))
			c.refuseAll(l.db.Err())
		}
	}()
	defer c.batch.Close()
	if err := c.assemble(); err != nil {
		l.db.Halt(err)
		c.refuseAll(l.db.Err())
		return
	}
	done := applied{waiting: c.waiting}
	if !c.batch.Empty() || len(c.leaves) > 0 {
		done.batch = l.db.NewBatch()
		h, err := c.grow(done.batch)
		if err != nil {
			l.db.Halt(err)
		} else if err = l.db.Apply(done.batch); err == nil {
			done.head = h
		}
		if err != nil {
			c.refuseAll(l.db.Err())
			_ = done.batch.Close()
			return
		}
	}
	l.applied <- done
}

// applied is a commit that may not be durable yet.
type applied struct {
	waiting []*request
	batch   *pebble.Batch // nil if there was nothing to write: only repeats, or nothing that passed
	head    *head         // after it; nil with batch
}

// finish publishes commits in order as they become durable, and answers their requests. A commit that wrote nothing
// waits too, because its duplicates may refer to leaves in earlier commits.
func (l *Log) finish() {
	defer close(l.done)
	for a := range l.applied {
		err := l.db.Err()
		if a.batch != nil {
			err = l.db.SyncWait(a.batch)
			_ = a.batch.Close()
		}
		if err == nil && a.head != nil {
			l.head.Store(a.head)
		}
		for _, r := range a.waiting {
			if err != nil {
				r.refuse(fmt.Errorf("appending: %w", err))
			} else {
				r.accept(l.head.Load())
			}
		}
	}
}

// commit is a batch being assembled.
type commit struct {
	log     *Log
	batch   *pebble.Batch // what the callers staged; indexed, so that later groups see it
	waiting []*request    // those not answered yet

	next       uint64              // index of the next new leaf
	leaves     []newLeaf           // in the order of their indices
	identities map[[32]byte]uint64 // of the new leaves
}

// newLeaf is a leaf that gets an index.
type newLeaf struct {
	*Leaf
	hash  proof.Hash
	known bool // an earlier leaf has the same hash
}

func (c *commit) refuseAll(err error) {
	for _, r := range c.waiting {
		r.refuse(fmt.Errorf("appending: %w", err))
	}
	c.waiting = nil
}

// assemble fills the batch with every waiting group that passes its Check, and answers the others. Its own error is a
// failure of the storage.
func (c *commit) assemble() error {
	impure := !c.log.opts.PureIdentity || slices.ContainsFunc(c.waiting, func(r *request) bool { return r.group.HasVoid })
	if err := lookUpAll(c.log.db.Reader(), &c.log.filter, c.waiting, impure); err != nil {
		return err
	}
	for {
		c.next = c.log.edge.Size()
		c.leaves = c.leaves[:0]
		clear(c.identities)
		again := false
		kept := c.waiting[:0:0]
		for _, r := range c.waiting {
			refused := c.add(r)
			var staging *stageError
			switch {
			case refused == nil:
				kept = append(kept, r)
			case errors.As(refused, &staging):
				// The batch holds part of the group now, and nothing can be taken out of a batch.
				again = true
				r.refuse(staging.err)
			default:
				r.refuse(refused)
			}
		}
		c.waiting = kept
		if !again {
			return nil
		}
		c.batch.Reset()
	}
}

// stageError is a failure of a group's Stage.
type stageError struct{ err error }

func (e *stageError) Error() string { return e.err.Error() }

// add puts one group into the batch, or says why not.
func (c *commit) add(r *request) error {
	first, index, fresh := c.next, r.result.Index, r.result.Fresh
	for i := range r.group.Leaves {
		identity := r.group.Leaves[i].Identity
		at, repeat := r.known[i].index, r.known[i].repeat
		if !repeat {
			at, repeat = c.identities[identity]
		}
		if !repeat {
			at = c.next
			c.identities[identity] = at
			c.next++
		}
		index[i], fresh[i] = at, !repeat
	}
	if err := c.call("checking a group", func() error {
		if r.group.Check == nil {
			return nil
		}
		return r.group.Check(c.batch, index, fresh)
	}); err != nil {
		for i := range fresh {
			if fresh[i] {
				delete(c.identities, r.group.Leaves[i].Identity)
			}
		}
		c.next = first
		return err
	}
	if err := c.call("staging a group", func() error {
		if r.group.Stage == nil {
			return nil
		}
		return r.group.Stage(c.batch, index, fresh)
	}); err != nil {
		return &stageError{err}
	}
	for i := range fresh {
		if fresh[i] {
			c.leaves = append(c.leaves, newLeaf{&r.group.Leaves[i], r.hashes[i], r.known[i].leafHash})
		}
	}
	return nil
}

// call runs a caller's function and turns a panic into that caller's error, so the writer survives.
func (c *commit) call(what string, f func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			c.log.opts.Logger.Error("panic in the writer", slog.String("doing", what), slog.Any("err", r),
				slog.String("stack", string(debug.Stack())))
			err = fmt.Errorf("%s: panic: %v", what, r)
		}
	}()
	return f()
}

// grow writes the new entries and returns the new head. It adds the staged keys, the indexes, the full tiles and the
// head to b, but does not commit b.
func (c *commit) grow(b *pebble.Batch) (*head, error) {
	if err := b.Apply(c.batch, nil); err != nil {
		return nil, fmt.Errorf("collecting a commit: %w", err)
	}
	if len(c.leaves) == 0 {
		return c.log.tip, nil
	}
	view, err := c.putLeaves(b)
	if err != nil {
		return nil, err
	}
	h := newHead(c.log.edge, view)
	c.log.tip = h
	if h.size != c.next || view.Size() != c.next {
		panic(fmt.Sprintf("logstore: %d leaves and %d entries after index %d", h.size, view.Size(), c.next))
	}
	stored := storedHead{size: h.size, root: h.root, end: view.End()}
	if err := b.Set(headKey(), stored.format(), nil); err != nil {
		return nil, fmt.Errorf("storing the head: %w", err)
	}
	return h, nil
}

// manyLeaves is the size from which a commit's keys take longer to make than a goroutine to start.
const manyLeaves = 64

// putLeaves writes the new entries, and adds their keys to b. For many leaves it makes the keys while
// the entries are being synced. It returns only when both are done, so b is never applied before that.
func (c *commit) putLeaves(b *pebble.Batch) (*entrystore.View, error) {
	entries := make([][]byte, 0, len(c.leaves))
	for i := range c.leaves {
		entries = append(entries, c.leaves[i].Entry)
	}
	putKeys := func() error { return errors.Join(c.putIndexes(b), c.putTiles(b)) }
	if len(c.leaves) < manyLeaves {
		view, err := c.log.entries.Append(b, entries)
		if err != nil {
			return nil, err
		}
		return view, putKeys()
	}

	var keys errgroup.Group
	keys.Go(func() error { return c.call("making keys", putKeys) })
	defer keys.Wait() //nolint:errcheck // It is for a panic, after which b is given up.
	places := c.log.db.NewBatch()
	defer places.Close()
	view, err := c.log.entries.Append(places, entries)
	if err := errors.Join(err, keys.Wait()); err != nil {
		return nil, err
	}
	return view, b.Apply(places, nil)
}

// putIndexes adds the leaf hashes and identities of the new leaves. It adds them in the order of
// their keys, because Pebble's memtable then finds the place of each from that of the one before.
func (c *commit) putIndexes(b *pebble.Batch) error {
	first := c.next - uint64(len(c.leaves))
	var key [1 + len(proof.Hash{})]byte
	var value [8]byte
	put := func(prefix byte, hash *[32]byte, leaf int) error {
		key[0] = prefix
		copy(key[1:], hash[:])
		binary.BigEndian.PutUint64(value[:], first+uint64(leaf))
		return b.Set(key[:], value[:], nil)
	}

	var previous *newLeaf
	for _, i := range c.sortedBy(func(leaf *newLeaf) *[32]byte { return (*[32]byte)(&leaf.hash) }) {
		leaf := &c.leaves[i]
		isFirst := !leaf.known && (previous == nil || previous.hash != leaf.hash)
		previous = leaf
		if !isFirst {
			continue
		}
		if err := put(pebbledb.PrefixLeafHash, (*[32]byte)(&leaf.hash), i); err != nil {
			return fmt.Errorf("storing a leaf hash: %w", err)
		}
	}

	for _, i := range c.sortedBy(func(leaf *newLeaf) *[32]byte { return &leaf.Identity }) {
		identity := &c.leaves[i].Identity
		c.log.filter.add(identity)
		if err := put(pebbledb.PrefixIdentity, identity, i); err != nil {
			return fmt.Errorf("storing an identity: %w", err)
		}
	}
	return nil
}

// sortedBy returns the places in c.leaves in the order of a hash. Equal ones keep their order.
func (c *commit) sortedBy(hashOf func(*newLeaf) *[32]byte) []int {
	// Numbers sort several times as fast as hashes. Each has the start of a hash above its place.
	const placeBits = 32
	numbers := make([]uint64, len(c.leaves))
	for i := range c.leaves {
		numbers[i] = uint64(binary.BigEndian.Uint32(hashOf(&c.leaves[i])[:]))<<placeBits | uint64(i)
	}
	slices.Sort(numbers)

	places := make([]int, len(numbers))
	start := 0 // of the hashes that begin alike
	for i, number := range numbers {
		places[i] = int(number % (1 << placeBits))
		if i+1 < len(numbers) && numbers[i+1]>>placeBits == number>>placeBits {
			continue
		}
		if i > start {
			slices.SortStableFunc(places[start:i+1], func(a, b int) int {
				return bytes.Compare(hashOf(&c.leaves[a])[:], hashOf(&c.leaves[b])[:])
			})
		}
		start = i + 1
	}
	return places
}

// putTiles appends the new leaves to the edge and adds the tiles that became full.
func (c *commit) putTiles(b *pebble.Batch) error {
	data := make([]byte, 0, tileSize)
	for i := range c.leaves {
		for _, full := range c.log.edge.Append(c.leaves[i].hash) {
			data = tile.AppendTile(data[:0], full.Hashes)
			if err := b.Set(pebbledb.TileKey(uint8(full.ID.Level), full.ID.Index), data, nil); err != nil {
				return fmt.Errorf("storing %v: %w", full.ID, err)
			}
		}
	}
	return nil
}
