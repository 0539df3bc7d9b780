package ledger

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Source reads a log from its Backend.
type Source interface {
	// Leaves returns at least one and at most n leaves from first on.
	Leaves(ctx context.Context, first uint64, n int) ([]Leaf, error)
	// Files yields the files that the entries from first up to end have added.
	Files(ctx context.Context, first, end uint64) iter.Seq2[File, error]
	ConsistencyProof(ctx context.Context, oldSize, newSize uint64) ([]proof.Hash, error)
	IsErased(ctx context.Context, body [sha256.Size]byte) (bool, error)
	// DetachedBy returns the attachments that a notice has erased, unless a later entry has brought them back.
	DetachedBy(ctx context.Context, notice uint64) ([][sha256.Size]byte, error)
}

// ErrStale says that a copy holds entries that were never signed, and that another writer has given their indices away. The
// copy must be deleted.
var ErrStale = errors.New("the copy on this disk has unsigned entries that another writer has replaced")

// Copy follows a log that another machine may be writing. It has no keys. One goroutine follows while others read.
type Copy struct {
	l      *Ledger
	signed uint64 // no entry from here on was ever signed on this disk
}

// OpenCopy opens the log in db as a copy. last is the state directory's last signed note, or nil. After a crash the data's own
// note may be older, so only that one can say which entries were never signed.
func OpenCopy(ctx context.Context, origin string, db *pebbledb.DB, log *logstore.Log, last []byte, logger *slog.Logger) (*Copy, error) {
	l := &Ledger{origin: origin, db: db, log: log, bodies: bodystore.New(db), logger: logger}
	l.readOnly.Store(new("this node is not its writer"))
	size, _ := log.Head()
	if err := l.publishStored(ctx, size); err != nil || last == nil {
		return &Copy{l, size}, err
	}
	head, err := parseStoredNote(last)
	if err != nil {
		return nil, err
	}
	stored, _ := l.Head()
	if root, err := log.Root(ctx, head.Size); err == nil && root == head.Root && head.Size >= stored {
		l.published.Store(&Published{head, last})
	}
	return &Copy{l, min(max(head.Size, stored), size)}, nil
}

// Ledger returns the copy for reading.
func (c *Copy) Ledger() *Ledger { return c.l }

// Follow fetches the entries up to a head, publishes a note that is no larger, and erases what the writer has erased.
func (c *Copy) Follow(ctx context.Context, from Source, head checkpoint.Checkpoint, note []byte) error {
	l := c.l
	l.source = from
	if err := c.compare(ctx, head); err != nil {
		return err
	}
	for size, _ := l.log.Head(); size < head.Size; size, _ = l.log.Head() {
		if err := c.fetch(ctx, size, int(min(maxChunk, head.Size-size))); err != nil {
			return fmt.Errorf("copying entries from %d on: %w", size, err)
		}
	}
	signed, err := parseStoredNote(note)
	if err != nil {
		return err
	}
	for _, want := range []checkpoint.Checkpoint{head, signed} {
		root, err := l.log.Root(ctx, want.Size)
		if err != nil {
			return err
		}
		if root != want.Root {
			return fmt.Errorf("the store's entries have the root %s at size %d, and not %s: the store is damaged", root, want.Size, want.Root)
		}
	}
	if p := l.Published(); p == nil || p.Checkpoint.Size <= signed.Size && !bytes.Equal(p.Note, note) {
		if err := l.db.Note(metaSigned, note); err != nil {
			return err
		}
		l.published.Store(&Published{signed, note})
	}
	return l.eraseBesideReaders(ctx)
}

// compare checks that the copy and a head of the source belong to one history.
func (c *Copy) compare(ctx context.Context, head checkpoint.Checkpoint) error {
	size, _ := c.l.log.Head()
	if ok, err := c.agrees(ctx, size, head); ok || err != nil {
		return err
	}
	signed, _ := c.l.Head()
	signed = max(signed, c.signed)
	if ok, err := c.agrees(ctx, signed, head); err != nil {
		return err
	} else if ok {
		return ErrStale
	}
	return fmt.Errorf("the store holds another history than the one that is signed on this disk up to size %d: "+
		"the database lost commits, or belongs to another node. Keep both as they are, and see cityproof-node help runbook#two-histories", signed)
}

// agrees reports whether the copy's first entries and a head are consistent.
func (c *Copy) agrees(ctx context.Context, size uint64, head checkpoint.Checkpoint) (bool, error) {
	size = min(size, head.Size)
	root, err := c.l.log.Root(ctx, size)
	if err != nil || size == 0 || size == head.Size {
		return err == nil && (size == 0 || root == head.Root), err
	}
	path, err := c.l.source.ConsistencyProof(ctx, size, head.Size)
	return err == nil && proof.VerifyConsistency(size, head.Size, root, head.Root, path) == nil, err
}

// fetch appends at most n entries. It stores their files first, so that no entry is ever without them.
func (c *Copy) fetch(ctx context.Context, first uint64, n int) error {
	l := c.l
	leaves, err := l.source.Leaves(ctx, first, n)
	if err != nil {
		return err
	}
	if err := c.storeFiles(l.source.Files(ctx, first, first+uint64(len(leaves)))); err != nil {
		return err
	}
	var g logstore.Group
	var changes []change
	newest := map[declaration.Subject]*publication.Newest{}
	for i, leaf := range leaves {
		index := first + uint64(i)
		e, err := entry.Parse(leaf.Entry)
		if leaf.Erases && err == nil {
			err = c.noteOrder(e, index)
		}
		if leaf.Void {
			g.Leaves, g.HasVoid = append(g.Leaves, logstore.Leaf{Entry: leaf.Entry, Identity: logstore.VoidIdentity(index, proof.LeafHash(leaf.Entry))}), true
			continue
		}
		if err == nil && e.Kind == entry.Statement {
			changes, err = c.appendChange(changes, newest, e.Signed.Statement, index, proof.LeafHash(leaf.Entry))
		}
		if err != nil {
			return fmt.Errorf("entry %d: %w", index, err)
		}
		g.Leaves = append(g.Leaves, logstore.Leaf{Entry: leaf.Entry, Identity: e.Identity})
	}
	g.Check = func(_ pebble.Reader, _ []uint64, fresh []bool) error {
		if slices.Contains(fresh, false) {
			return errors.New("the log has one of these entries already, at another index")
		}
		return nil
	}
	g.Stage = func(w pebble.Writer, _ []uint64, _ []bool) error { return stage(w, changes) }
	_, err = l.log.Append(context.WithoutCancel(ctx), g) // The next fetch must know where the copy ends.
	return err
}

func (c *Copy) noteOrder(e *entry.Entry, index uint64) error {
	erasure, err := c.l.erasureIn(e)
	if err != nil || erasure == nil {
		return err
	}
	return c.l.db.Note(formatOrder(erasure.Body, index))
}

// appendChange adds what a statement does to the records. newest has the subjects that earlier changes are about.
func (c *Copy) appendChange(changes []change, newest map[declaration.Subject]*publication.Newest, st *declaration.Statement, index uint64, leaf proof.Hash) (_ []change, err error) {
	live, old := records{c.l.db.Reader()}, newest[st.Subject]
	if old == nil {
		if old, err = live.Newest(st.Subject); err != nil {
			return nil, err
		}
	}
	next := change{subject: st.Subject, rev: revision{Number: st.Revision, Index: index, Leaf: leaf, Operation: st.Operation, Body: st.BodySHA256}}
	var head *declaration.Head
	if old != nil {
		head, next.old = &old.Head, old.Body
	}
	if follows := st.CheckChain(head) == nil; !follows {
		return changes, nil // Audits ignore it too. A refilled log may have entries that were signed with stolen keys.
	}
	next.new, err = parseStored(live.r, st.BodySHA256)
	newest[st.Subject] = &publication.Newest{Head: next.rev.head(), Body: next.new}
	return append(changes, next), err
}

// storeFiles durably stores files, and the marks of those that are erased.
func (c *Copy) storeFiles(files iter.Seq2[File, error]) error {
	l := c.l
	b := l.db.NewBatch()
	defer func() { _ = b.Close() }() // its error is Commit's
	for f, err := range files {
		switch {
		case err != nil:
		case f.ErasedBy != nil && f.IsAttachment:
			err = l.bodies.EraseAttachment(f.Sum, *f.ErasedBy)
		case f.ErasedBy != nil:
			err = l.bodies.Erase(f.Sum, *f.ErasedBy)
		case sha256.Sum256(f.Content) != f.Sum:
			err = fmt.Errorf("the store's file %x is damaged", f.Sum)
		case f.IsAttachment:
			_, err = bodystore.StageAttachment(b, f.Content)
			err = errors.Join(err, b.Delete(unnamedKey(f.Sum[:]), nil))
		default:
			_, err = bodystore.StageBody(b, f.Content)
		}
		if err == nil && b.Len() > maxStaged {
			err = errors.Join(l.db.Commit(b), b.Close())
			b = l.db.NewBatch()
		}
		if err != nil {
			return err
		}
	}
	return l.db.Commit(b)
}
