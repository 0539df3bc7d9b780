package ledger

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Backend stores a log that several machines can write. It takes writes from one of them at a time.
// After an error the outcome is unknown, and the same call again is safe.
type Backend interface {
	// Size returns how many entries it held when this machine became the writer.
	Size() uint64
	// Commit adds all of c or nothing. It returns nil once the backend has computed c.Root by itself.
	Commit(ctx context.Context, c Commit) error
	// Swap stores the newest signed checkpoint.
	Swap(ctx context.Context, note []byte) error
	// Erase replaces a file by the mark of its erasure.
	Erase(ctx context.Context, f File) error
}

// Commit is the entries that one checkpoint adds.
type Commit struct {
	First  uint64 // index of the first leaf
	Leaves []Leaf
	Root   proof.Hash // of the tree that ends with these leaves
	// Files yields what the entries commit to. It may be ranged over more than once.
	Files iter.Seq2[File, error]
}

// Leaf is an entry with its metadata.
type Leaf struct {
	Entry  []byte
	Void   bool // see logstore.VoidIdentity
	Erases bool // the entry is a notice that erases a body
}

// File is a body or an attachment.
type File struct {
	Sum          [sha256.Size]byte
	IsAttachment bool
	Entry        uint64  // index of an entry that names it
	Content      []byte  // nil if it was erased
	ErasedBy     *uint64 // index of the notice
}

// BackendError says that the backend did not confirm a write. Nothing was shown as signed.
type BackendError struct{ Err error }

func (e *BackendError) Error() string { return "writing to the store: " + e.Err.Error() }

// Unwrap returns the cause.
func (e *BackendError) Unwrap() error { return e.Err }

// replica is what the backend is known to hold.
type replica struct {
	size    uint64 // confirmed, unless Backend.Size is larger
	pending uint64 // the end of the last commit that was sent
	note    []byte
}

// maxChunk is how many entries are sent or read at a time.
const maxChunk = 1000

// replicate gives the backend all entries below size. The caller holds signing.
func (l *Ledger) replicate(ctx context.Context, size uint64) error {
	if l.backend == nil {
		return nil
	}
	r := &l.replica
	last, _, _ := l.signer.Last()
	for r.size = max(r.size, l.backend.Size()); r.size < size; r.size = r.pending {
		switch {
		case r.pending > r.size: // The backend may already have the pending commit, so we retry the same one.
		case r.size < last.Size:
			r.pending = min(last.Size, r.size+maxChunk)
		default: // Send all unsigned entries in one commit. Otherwise the next writer could sign half a batch.
			r.pending = size
		}
		c, err := l.commitOf(ctx, r.size, r.pending)
		if err != nil {
			return err
		}
		if err := l.backend.Commit(ctx, c); err != nil {
			return &BackendError{err}
		}
	}
	return nil
}

// swap gives the backend a signed note. The caller holds signing.
func (l *Ledger) swap(ctx context.Context, note []byte) error {
	if l.backend == nil || bytes.Equal(note, l.replica.note) {
		return nil
	}
	if err := l.backend.Swap(ctx, note); err != nil {
		return &BackendError{err}
	}
	l.replica.note = note
	return nil
}

func (l *Ledger) eraseShared(ctx context.Context, f File) error {
	if l.backend == nil {
		return nil
	}
	if err := l.backend.Erase(ctx, f); err != nil {
		return &BackendError{err}
	}
	return nil
}

// Flush gives the backend whatever it lacks, signs what a failed write left unsigned, and finishes erasures. The owner of
// a ledger with a backend calls it regularly. It does nothing while the log may not sign.
func (l *Ledger) Flush(ctx context.Context) error {
	if l.readOnly.Load() != nil || l.signer.Halted() != nil {
		return nil
	}
	size, _ := l.log.Head()
	if _, err := l.cover(ctx, size); err != nil {
		return err
	}
	l.signing.Lock()
	last, note, _ := l.signer.Last()
	err := l.replicate(ctx, last.Size)
	if err == nil {
		err = l.swap(ctx, note)
	}
	l.signing.Unlock()
	if err != nil {
		return err
	}
	return l.eraseBesideReaders(ctx)
}

// Swapped returns the last signed note that the backend has confirmed to this process, or nil.
func (l *Ledger) Swapped() []byte {
	l.signing.Lock()
	defer l.signing.Unlock()
	return l.replica.note
}

// commitOf reads the entries from first up to end.
func (l *Ledger) commitOf(ctx context.Context, first, end uint64) (c Commit, err error) {
	c.First = first
	var files []File
	for index := first; index < end; {
		entries, err := l.log.Entries(index, int(min(maxChunk, end-index)))
		if err != nil {
			return c, err
		}
		for _, b := range entries {
			leaf, named, err := l.leafAt(ctx, index, b)
			if err != nil {
				return c, fmt.Errorf("reading entry %d: %w", index, err)
			}
			c.Leaves, files, index = append(c.Leaves, leaf), append(files, named...), index+1
		}
	}
	c.Files = func(yield func(File, error) bool) { // Attachments are large, so they are read one at a time.
		for _, f := range files {
			err := l.readFile(&f)
			if _, missing := errors.AsType[*NotFoundError](err); missing && f.IsAttachment {
				continue // A log that was refilled from mirrors can hold a thief's entry, whose attachment nobody stored.
			}
			if !yield(f, err) {
				return
			}
		}
	}
	c.Root, err = l.log.Root(ctx, end)
	return c, err
}

// leafAt returns an entry as a leaf, and the names of the files that it adds or has erased.
func (l *Ledger) leafAt(ctx context.Context, index uint64, b []byte) (leaf Leaf, files []File, err error) {
	leaf = Leaf{Entry: b, Void: logstore.IsVoid(l.db.Reader(), index, proof.LeafHash(b))}
	e, err := entry.Parse(b)
	if err != nil && leaf.Void {
		return leaf, nil, nil
	}
	if err != nil {
		return leaf, nil, err
	}
	for _, f := range e.Files {
		files = append(files, File{Sum: f.Sum, Entry: index})
		if err := l.eachAttachment(f.Sum, func(sum [32]byte) { files = append(files, File{Sum: sum, IsAttachment: true, Entry: index}) }); err != nil {
			return leaf, nil, err
		}
	}
	erasure, err := l.erasureIn(e)
	if err != nil || erasure == nil {
		return leaf, files, err
	}
	key, _ := formatOrder(erasure.Body, index)
	order, err := l.db.Noted(key)
	by, erased, lookup := l.bodies.Erased(erasure.Body)
	obeyed := erased && by == index
	if leaf.Erases = obeyed || len(order) > 0; !obeyed {
		return leaf, files, cmp.Or(err, lookup)
	}
	detached, err := l.bodies.DetachedBy(ctx, index)
	for _, sum := range detached {
		files = append(files, File{Sum: sum, IsAttachment: true, Entry: index})
	}
	return leaf, slices.Concat(files, []File{{Sum: erasure.Body, Entry: index}}), err
}

// erasureIn returns what an entry asks to erase, or nil.
func (l *Ledger) erasureIn(e *entry.Entry) (*declaration.Erasure, error) {
	if e.Kind != entry.Statement || e.Signed.Statement.Subject.Kind != declaration.Notice {
		return nil, nil
	}
	body, err := parseStored(l.db.Reader(), e.Signed.Statement.BodySHA256)
	return e.Signed.Statement.Erasure(body), err
}

// readFile fills in a file's content, or the notice that erased it.
func (l *Ledger) readFile(f *File) (err error) {
	if f.IsAttachment {
		f.Content, err = l.Attachment(f.Sum)
	} else {
		f.Content, err = l.Body(f.Sum)
	}
	if erased, ok := errors.AsType[*ErasedError](err); ok {
		f.ErasedBy, err = &erased.Notice, nil
	}
	return err
}
