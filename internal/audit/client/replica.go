package client

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Limits of a Replica.
const (
	maxReplicaEntries = 1 << 24
	maxReplicaBytes   = 2 << 30 // of statements and bodies
	// roundBundles is how many bundles are read before they are proven and kept.
	roundBundles = 32
)

// Replica holds the verified declarations of one log in memory, with the head that they lead to. It
// reads the log's bundles as an audit does, so it knows that no entry is missing, and each later
// reading fetches only what is new. A notice of erasure takes the text out of it. It writes no file.
//
// The zero value is empty. It is safe for concurrent use.
type Replica struct {
	drops atomic.Uint64

	mu    longlock.Mutex // held while the log is read; guards state
	state *replicaState  // nil until the first reading
}

// Drops returns a number that grows whenever the replica gives up a text. Whoever has kept some of
// its records must let them go then.
func (r *Replica) Drops() uint64 { return r.drops.Load() }

// Head returns the head up to which the log is read. It is zero before the first reading.
func (r *Replica) Head() Head {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state == nil {
		return Head{}
	}
	return Head{Origin: r.state.origin, Size: r.state.tree.Size(), Root: r.state.tree.Root()}
}

// replicaState is a prefix of one log, as one set of keys judges it.
type replicaState struct {
	origin string
	keys   string // see Client.keysID

	// Replica.mu guards these.
	leaves  map[proof.Hash]bool // of the revisions
	tree    proof.Range
	bytes   int64
	lacking []*revision // whose bodies must be asked for alone

	mu       sync.RWMutex // guards the following, and the fields of each revision
	subjects map[declaration.Subject][]*revision
	byBody   map[[sha256.Size]byte][]*revision // A node erases a body for all that commit to it.
}

// revision is a statement in its subject's chain. Its Record is shared with callers, so a change replaces it.
type revision struct {
	*Record
	// fault is set if the statement does not count (it then holds a *lateError) or does not verify.
	fault error
	// unserved says why the node has not shown the body.
	unserved error
}

// KeepIn has ReadAll use a replica that outlives the client. Call it before the client is shared.
func (c *Client) KeepIn(r *Replica) { c.replica = r }

// ReadAll brings the client's replica up to the log's newest head, and returns its records. progress,
// unless nil, is told how many of the new entries are read. After an error the replica keeps what it
// has proven. A client that has only gRPC can't read bundles, and returns itself.
func (c *Client) ReadAll(ctx context.Context, progress func(done, total uint64)) (Records, error) {
	log, _ := c.Files()
	if log == nil {
		return c, nil
	}

	r := c.replica
	r.mu.Lock()
	defer r.mu.Unlock()
	head, note, err := c.HeadNow(ctx)
	if err == nil && c.check != nil {
		err = c.check(head, note)
	}
	if err != nil {
		return nil, err
	}
	if head.Size > maxReplicaEntries {
		return nil, &UnverifiedError{"the log", fmt.Errorf("it has more than %d entries", maxReplicaEntries)}
	}

	reading := &reading{Replica: r, node: c, log: log, head: head, progress: progress}
	if err := reading.catchUp(ctx); err != nil {
		return nil, err
	}
	return &replicated{node: c, state: r.state}, nil
}

// Records is ReadAll if the log has been read before. Otherwise, and if that fails, it returns the client
// itself: asking for a few records costs less than reading all.
func (c *Client) Records(ctx context.Context) Records {
	if c.IsRead() {
		if all, err := c.ReadAll(ctx, nil); err == nil {
			return all
		}
	}
	return c
}

// IsRead reports whether the log has been read before, so that Records has only to catch up. It asks nothing.
func (c *Client) IsRead() bool {
	c.replica.mu.Lock()
	defer c.replica.mu.Unlock()
	return c.replica.state != nil && c.replica.state.keys == c.keysID()
}

// HasRead reports whether a statement's entry was in the log at its last reading. It asks nothing.
func (c *Client) HasRead(statement []byte) bool {
	c.replica.mu.Lock()
	defer c.replica.mu.Unlock()
	s := c.replica.state
	return s != nil && s.origin == c.info.Origin && s.leaves[proof.LeafHash(statement)]
}

// keysID differs whenever an entry could be judged differently.
func (c *Client) keysID() string {
	if t := c.opts.Trust; t != nil {
		id := fmt.Sprintln(t.Origin, c.keys.city, t.Earlier)
		for _, p := range t.Publishers {
			id += fmt.Sprintf("\n%x %d", p.Key, p.FromSize)
			if p.ToSize != nil {
				id += fmt.Sprint(" ", *p.ToSize)
			}
		}
		return id
	}
	return fmt.Sprintln("unchecked", c.info.Origin, c.info.City, c.info.Earlier)
}

// reading is one call of ReadAll.
type reading struct {
	*Replica
	node     *Client
	log      *LogReader
	head     Head
	progress func(done, total uint64)
}

// catchUp begins anew if the head does not continue the replica, as after a restore. Whether a log may
// do that is for package memory to say.
func (r *reading) catchUp(ctx context.Context) error {
	if s := r.state; s == nil || s.keys != r.node.keysID() || s.tree.Size() > r.head.Size {
		r.reset()
	}

	wasEmpty := r.state.tree.Size() == 0
	err := r.readRounds(ctx)
	if errors.Is(err, proof.ErrMismatch) && !wasEmpty {
		r.reset()
		err = r.readRounds(ctx)
	}
	if errors.Is(err, proof.ErrMismatch) {
		return &UnverifiedError{"the log", err}
	}
	if err != nil {
		return err
	}
	return r.fetchLacking(ctx)
}

func (r *reading) reset() {
	if r.state != nil {
		r.drops.Add(1)
	}
	r.state = &replicaState{
		origin:   r.head.Origin,
		keys:     r.node.keysID(),
		leaves:   map[proof.Hash]bool{},
		subjects: map[declaration.Subject][]*revision{},
		byBody:   map[[sha256.Size]byte][]*revision{},
	}
}

// readRounds appends the entries up to the head. Nothing is kept before it is proven.
func (r *reading) readRounds(ctx context.Context) error {
	s := r.state
	first := s.tree.Size()
	for {
		from := s.tree.Size()
		to := min(r.head.Size, (from/tile.FullWidth+roundBundles)*tile.FullWidth)
		bundles, err := r.readBundles(ctx, from, to, first)
		if err != nil {
			return err
		}

		tree := s.tree.Clone()
		for _, b := range bundles {
			for _, leaf := range b.leaves {
				tree.Append(leaf)
			}
		}
		if err := r.prove(ctx, &tree); err != nil {
			return err
		}

		s.tree = tree
		for _, b := range bundles {
			r.keep(b)
		}
		if to == r.head.Size {
			return nil
		}
	}
}

// prove verifies that the head's tree begins with tree.
func (r *reading) prove(ctx context.Context, tree *proof.Range) error {
	switch {
	case tree.Size() < r.head.Size:
		return tile.NewTree(r.log, r.head.Size, r.head.Root).VerifyPrefix(ctx, tree.Size(), tree.Root())
	case tree.Root() != r.head.Root:
		return fmt.Errorf("%w: its entries do not lead to its head", proof.ErrMismatch)
	}
	return nil
}

// readBundle is the new part of an entry bundle. It is not yet proven.
type readBundle struct {
	leaves    []proof.Hash
	revisions []*revision
	bytes     int64
}

// readBundles reads the entries in [from, to) side by side. first is where the whole reading began.
func (r *reading) readBundles(ctx context.Context, from, to, first uint64) ([]*readBundle, error) {
	var mu sync.Mutex // guards done and bytes, and the calls of progress
	done := from - first
	bytes := r.state.bytes

	var bundles []*readBundle
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listAhead)
	for next := from; next < to; next = (next/tile.FullWidth + 1) * tile.FullWidth {
		b := &readBundle{}
		bundles = append(bundles, b)
		group.Go(func() error {
			if err := r.readBundle(ctx, b, next); err != nil {
				return err
			}

			mu.Lock()
			defer mu.Unlock()
			done += uint64(len(b.leaves))
			bytes += b.bytes
			if bytes > maxReplicaBytes {
				return &UnverifiedError{"the log", fmt.Errorf("its declarations take more than %d MiB", maxReplicaBytes>>20)}
			}
			if r.progress != nil {
				r.progress(done, r.head.Size-first)
			}
			return nil
		})
	}
	return bundles, group.Wait()
}

// readBundle fills b with the entries from an index to the end of its bundle.
func (r *reading) readBundle(ctx context.Context, b *readBundle, from uint64) error {
	id, _ := tile.At(0, from/tile.FullWidth, r.head.Size)
	entries, err := r.log.Bundle(ctx, id.Index, id.Width)
	if err != nil {
		return err
	}

	for i, e := range entries[from%tile.FullWidth:] {
		b.leaves = append(b.leaves, proof.LeafHash(e))
		rev, err := r.checkEntry(from+uint64(i), b.leaves[i], e)
		if err != nil {
			return err
		}
		if rev != nil {
			b.revisions = append(b.revisions, rev)
			b.bytes += int64(len(e)) + int64(rev.Statement.BodySize)
		}
	}
	if b.revisions == nil {
		return nil
	}

	bodies, err := r.log.Files(ctx, id.Index, id.Width)
	if err != nil && !IsNotFound(err) { // Without the bundle, each body is asked for alone.
		return err
	}
	for _, rev := range b.revisions {
		if i := rev.Index % tile.FullWidth; i < uint64(len(bodies)) && bodies[i] != nil {
			// A slice would keep the whole answer in memory, with the texts that are erased later.
			if rec, err := record(rev.Leaf, slices.Clone(bodies[i])); err == nil {
				rev.Record = rec
			}
		}
	}
	return nil
}

// checkEntry returns the revision that an entry is, without its body. It returns nil for an anchor, a
// list of complaints, and whatever else declares nothing.
func (r *reading) checkEntry(index uint64, hash proof.Hash, b []byte) (*revision, error) {
	if entry.IsAnchor(b) {
		return nil, nil
	}
	signed, err := declaration.ParseSigned(b)
	if errors.As(err, new(*declaration.UnknownSchemaError)) {
		return nil, &UnverifiedError{fmt.Sprintf("entry %d", index), err}
	}
	if err != nil {
		return nil, nil //nolint:nilerr // An audit says whether it is void.
	}

	k := r.node.keys
	l := &Leaf{Index: index, Hash: hash, Envelope: slices.Clone(b), Statement: signed.Statement, Trusted: k.trusted()}
	rev := &revision{Record: &Record{Leaf: l}}
	if err := k.checkSigned(l, signed, proof.Hash{}); err != nil {
		rev.fault = &UnverifiedError{fmt.Sprintf("entry %d", index), err}
	}
	return rev, nil
}

// keep puts the revisions of a proven bundle into their chains. One that does not follow its subject's
// last is void, as it is for an audit.
func (r *reading) keep(b *readBundle) {
	s := r.state
	s.mu.Lock()
	defer s.mu.Unlock()

	s.bytes += b.bytes
	for _, rev := range b.revisions {
		chain := s.subjects[rev.Statement.Subject]
		var before *declaration.Head
		if len(chain) > 0 {
			last := chain[len(chain)-1]
			before = &declaration.Head{Revision: last.Statement.Revision, Leaf: last.Hash, Operation: last.Statement.Operation}
		}
		if rev.Statement.CheckChain(before) != nil {
			continue
		}

		s.subjects[rev.Statement.Subject] = append(chain, rev)
		s.byBody[rev.Statement.BodySHA256] = append(s.byBody[rev.Statement.BodySHA256], rev)
		s.leaves[rev.Hash] = true
		r.obey(rev)
		if rev.fault != nil {
			rev.Record = &Record{Leaf: rev.Leaf}
		} else if rev.Body == nil {
			s.lacking = append(s.lacking, rev)
		}
	}
}

// obey drops the text that a notice erases, if it is such a notice. After a notice that does not count
// by these keys, the node is asked whether it still has the text. The caller holds state.mu.
func (r *reading) obey(notice *revision) {
	e := notice.Statement.Erasure(notice.Body)
	if e == nil {
		return
	}
	s := r.state
	isNamed := func(rev *revision) bool { return rev.Hash == e.Leaf && rev.Statement.Erasure(rev.Body) == nil }
	if !slices.ContainsFunc(s.byBody[e.Body], isNamed) {
		return
	}

	for _, rev := range s.byBody[e.Body] {
		if rev.ErasedBy != nil || rev.fault != nil {
			continue
		}
		if rev.Body != nil {
			r.drops.Add(1)
			s.lacking = append(s.lacking, rev)
		}
		rev.Record = &Record{Leaf: rev.Leaf}
		if notice.fault == nil {
			rev.ErasedBy = notice.Record
			rev.unserved = nil
		}
	}
}

// fetchLacking asks for the bodies that no bundle had and no notice explains. One that the node can't
// show spoils only its own revision, and the next reading asks for it again.
func (r *reading) fetchLacking(ctx context.Context) error {
	s := r.state
	asked := slices.DeleteFunc(s.lacking, func(rev *revision) bool { return rev.ErasedBy != nil })
	s.lacking = asked
	records := make([]*Record, len(asked))
	faults := make([]error, len(asked))

	group, asking := errgroup.WithContext(ctx)
	group.SetLimit(listAhead)
	for i, rev := range asked {
		group.Go(func() error {
			records[i], faults[i] = r.node.withBody(asking, fmt.Sprintf("entry %d", rev.Index), rev.Leaf, nil)
			refusal, isRefused := errors.AsType[*NodeError](faults[i])
			if isRefused && (refusal.Refusal == Missing || refusal.Refusal == Failed) || errors.As(faults[i], new(*UnverifiedError)) {
				return nil
			}
			return faults[i]
		})
	}
	if err := cmp.Or(group.Wait(), ctx.Err()); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.lacking = nil
	for i, rev := range asked {
		rev.unserved = faults[i]
		if rev.unserved != nil {
			s.lacking = append(s.lacking, rev)
		} else {
			rev.Record = records[i]
		}
	}
	for _, rev := range asked {
		r.obey(rev)
	}
	return nil
}
