package index

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// ahead is how many entries may be verified while the writer is busy with an earlier one.
const ahead = 256

// checkedEntry is an entry with the results of the work that needs no database.
type checkedEntry struct {
	tile.Entry
	audit.Checked
	content *content // of a statement
	weight  int64    // of content, in reading.room
	// An anchor is old if an earlier one names a larger size. Else it is valid if the log had its root.
	old, valid bool
	anchor     *logtime.Anchor // set if it is valid, and enough witnesses have signed it
	skipped    bool            // see anchorSieve
}

// content is a statement's body as the source gave it.
type content struct {
	state BodyState
	body  *declarationv1.Body // nil unless Held
	rows  *ownRows            // nil unless Held
}

// fetch reads and verifies the body of the revision with an id. It does not use the database.
func (w *writer) fetch(ctx context.Context, id int64, s *declaration.Statement) *content {
	raw, err := w.log.Source.File(ctx, s.BodySHA256)
	if err != nil {
		return &content{state: Missing}
	}
	switch body, _, err := s.ReadBody(raw); { // It checks the hash too.
	case err == nil:
		return &content{Held, body, w.rowsOf(&revision{Statement: s, stamp: stamp{id: id}, body: body}, raw)}
	case sha256.Sum256(raw) != s.BodySHA256:
		return &content{state: Missing}
	}
	return &content{state: Invalid}
}

// contain turns a panic into an error. No record and no request may end the node through the index.
func contain(f func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("internal error: %v", p)
		}
	}()
	return f()
}

// reading is a goroutine that fetches and verifies a log's entries ahead of the writer. It lasts
// for all turns that the log has in a row, so they fetch nothing twice. The zero value is stopped.
type reading struct {
	entries chan *checkedEntry  // closed at the end of the log, and after an error
	room    *semaphore.Weighted // limits the bytes of the bodies that wait
	group   *errgroup.Group
	cancel  func()
	at      string // the writer's position after the last entry that it took
}

// position differs if another program has indexed the log between two turns.
func (w *writer) position() string { return digest(w.Lineage, w.Keys, w.Root, w.Next, w.Clearing) }

func (r *reading) stop() {
	if r.cancel != nil {
		r.cancel()
		_ = r.group.Wait() // The next reading will meet the same error.
	}
	*r = reading{}
}

// start reads a tree from w.Next on. The goroutine uses no field of w that changes.
func (r *reading) start(ctx context.Context, w *writer, tree *tile.Tree) {
	waiting, cancel := context.WithCancel(ctx) // A source would take a cancelled request for its server's fault.
	*r = reading{make(chan *checkedEntry, ahead), semaphore.NewWeighted(w.pace.bodies), new(errgroup.Group), cancel, ""}
	from, size, anchored := w.Next, w.Size, w.Anchored
	anchors := anchorSieve{log: w.log, said: w.Said}
	anchors.count(w.Anchor)
	read := func() error {
		defer close(r.entries)
		roots := pastRoots{tree: tree, source: w.log.Source}
		for e, err := range tree.Entries(ctx, from) {
			if err = cmp.Or(err, waiting.Err()); err != nil {
				return err
			}
			c := &checkedEntry{Entry: e, Checked: w.log.Verified.Check(w.trust, w.log.Roster, e)}
			switch {
			case c.Signed != nil:
				c.weight = min(int64(c.Signed.Statement.BodySize), w.pace.bodies)
				if err = r.room.Acquire(waiting, c.weight); err == nil {
					c.content = w.fetch(ctx, w.id(e.Index), c.Signed.Statement)
				}
			case c.Head == nil || c.Head.Size > e.Index:
			case c.Head.Size < anchored:
				c.old = true
			default:
				anchored = c.Head.Size
				c.valid, err = roots.had(ctx, c.Head.Size, c.Head.Root)
			}
			if err != nil {
				return err
			}
			roots.pass(e)
			for _, ready := range anchors.add(c, e.Index+1 == size) {
				select {
				case r.entries <- ready:
				case <-waiting.Done():
					return waiting.Err()
				}
			}
		}
		return waiting.Err()
	}
	r.group.Go(func() error { return contain(read) })
}

// pastRoots tells the earlier roots of a tree whose entries are being read in order.
type pastRoots struct {
	tree   *tile.Tree
	source tile.Source
	read   proof.Range // of all entries before the next, or empty while their subtrees are not known
	next   uint64
}

// pass moves on behind an entry.
func (p *pastRoots) pass(e tile.Entry) {
	if p.read.Size() == e.Index {
		p.read.Append(e.Leaf)
	}
	p.next = e.Index + 1
}

// had reports whether the log had a root at a size.
func (p *pastRoots) had(ctx context.Context, size uint64, want proof.Hash) (ok bool, err error) {
	if size == 0 {
		return want == proof.EmptyRoot(), nil
	}
	if size == p.next { // Most anchors cover all entries before them, and that needs no proof.
		if p.read.Size() != size {
			p.read, err = p.tree.Prefix(ctx, size)
		}
		return p.read.Root() == want, err
	}

	if p.tree.VerifyPrefix(ctx, size, want) == nil {
		return true, nil
	}
	// Blame the anchor only if the source proves another root. Else wrong tiles could move a record to a later day.
	root, err := tile.Root(ctx, p.source, size)
	return root == want, cmp.Or(err, p.tree.VerifyPrefix(ctx, size, root))
}
