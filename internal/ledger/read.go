package ledger

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Stored is a log on this node's disk: the city's own *Ledger, or a *mirrorstore.Log. Both check what they read against
// their tree.
type Stored interface {
	tile.Log
	Head() (size uint64, root proof.Hash)
	Body(sum [sha256.Size]byte) ([]byte, error)
	Attachment(sum [sha256.Size]byte) ([]byte, error)
}

// Declaration is one revision of a subject, with the exact bytes.
type Declaration struct {
	Subject   declaration.Subject
	Revision  uint32
	Operation declaration.Operation
	Index     uint64
	Leaf      proof.Hash
	Envelope  []byte
	Body      []byte  // nil if erased
	ErasedBy  *uint64 // index of the notice that erased the body
}

// Receipt is what verifies offline that a statement is in the log.
type Receipt struct {
	Envelope []byte
	Body     []byte // nil if erased
	Index    uint64
	Path     []proof.Hash
	Note     []byte
}

// Head returns the size and root of the published tree.
func (l *Ledger) Head() (uint64, proof.Hash) {
	if p := l.Published(); p != nil {
		return p.Checkpoint.Size, p.Checkpoint.Root
	}
	return 0, proof.EmptyRoot()
}

// Tile implements tile.Log for the published tree (invariant I3).
func (l *Ledger) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	if err := l.checkPublished(tile.ID{Level: level, Index: index, Width: width}); err != nil {
		return nil, err
	}
	return l.log.Tile(ctx, level, index, width)
}

// Bundle implements tile.Log for the published tree (invariant I3).
func (l *Ledger) Bundle(_ context.Context, index uint64, width int) ([][]byte, error) {
	if err := l.checkPublished(tile.ID{Entries: true, Index: index, Width: width}); err != nil {
		return nil, err
	}
	b, err := l.log.Bundle(index, width)
	if err != nil {
		return nil, err
	}
	return tile.ParseBundle(b, width)
}

// BundleFrom is like Bundle, but leaves out the first skip entries.
func (l *Ledger) BundleFrom(index uint64, skip, width int) (entries [][]byte, err error) {
	err = l.checkPublished(tile.ID{Entries: true, Index: index, Width: width})
	for next := skip; err == nil && next < width; next = skip + len(entries) {
		var more [][]byte
		more, err = l.log.Entries(index*tile.FullWidth+uint64(next), width-next) //nolint:gosec // less than a bundle
		entries = append(entries, more...)
	}
	return entries, err
}

func (l *Ledger) checkPublished(id tile.ID) error {
	if size, _ := l.Head(); !id.Within(size) {
		return &NotFoundError{id.Path()}
	}
	return nil
}

// Receipt returns the receipt of a published leaf, by the final head if that covers
// it.
func (l *Ledger) Receipt(ctx context.Context, index uint64) (*Receipt, error) {
	p := l.covering(index)
	if p == nil {
		return nil, &NotFoundError{fmt.Sprintf("entry %d", index)}
	}
	entry, err := l.log.Entry(index)
	if err != nil {
		return nil, err
	}
	signed, err := declaration.ParseSigned(entry)
	if err != nil {
		return nil, &NotFoundError{fmt.Sprintf("a declaration at entry %d", index)}
	}
	body, err := l.Body(signed.Statement.BodySHA256)
	var erased *ErasedError
	if err != nil && !errors.As(err, &erased) {
		return nil, err
	}
	path, err := l.log.InclusionProof(ctx, index, p.Checkpoint.Size)
	if err != nil {
		return nil, err
	}
	return &Receipt{Envelope: entry, Body: body, Index: index, Path: path, Note: p.Note}, nil
}

// InclusionProof proves a leaf in the tree of size, 0 for the published one's.
func (l *Ledger) InclusionProof(ctx context.Context, index, size uint64) ([]proof.Hash, uint64, error) {
	size, err := l.publishedSize(size)
	if err != nil {
		return nil, 0, err
	}
	if index >= size {
		return nil, 0, &NotFoundError{fmt.Sprintf("entry %d", index)}
	}
	path, err := l.log.InclusionProof(ctx, index, size)
	return path, size, err
}

// ConsistencyProof proves that the tree of newSize, 0 for the published one's,
// begins with the tree of oldSize.
func (l *Ledger) ConsistencyProof(ctx context.Context, oldSize, newSize uint64) ([]proof.Hash, uint64, error) {
	newSize, err := l.publishedSize(newSize)
	if err != nil {
		return nil, 0, err
	}
	if oldSize > newSize {
		return nil, 0, &NotFoundError{fmt.Sprintf("a tree of size %d before size %d", oldSize, newSize)}
	}
	path, err := l.log.ConsistencyProof(ctx, oldSize, newSize)
	return path, newSize, err
}

// RootAt returns the root of the tree of a size up to the published one.
func (l *Ledger) RootAt(ctx context.Context, size uint64) (proof.Hash, error) {
	size, err := l.publishedSize(size)
	if err != nil {
		return proof.Hash{}, err
	}
	return l.log.Root(ctx, size)
}

// publishedSize bounds a size that a reader asks for by the published one.
func (l *Ledger) publishedSize(size uint64) (uint64, error) {
	p := l.Published()
	switch {
	case p == nil || size > p.Checkpoint.Size:
		return 0, &NotFoundError{fmt.Sprintf("a tree of size %d", size)}
	case size == 0:
		return p.Checkpoint.Size, nil
	}
	return size, nil
}

// visible limits what readers see of the records to the published tree, so that
// a record never runs ahead of its proof.
func (l *Ledger) visible(rev *revision) bool {
	p := l.Published()
	return rev != nil && p != nil && rev.Index < p.Checkpoint.Size
}

// NextNumber returns the first number of a kind that was never used. It reserves
// nothing.
func (l *Ledger) NextNumber(k declaration.Kind) (uint32, error) {
	next, err := records{l.db.Reader()}.nextNumber(k)
	return max(next, l.firstNumber), err
}

// HasAny reports whether the log has a record of a kind.
func (l *Ledger) HasAny(k declaration.Kind) (bool, error) {
	next, err := records{l.db.Reader()}.nextNumber(k)
	return next > 1, err
}

// Lookup finds the subject of a kind with a nickname: the live one, else one that
// is withdrawn; ok is false if there is none.
func (l *Ledger) Lookup(k declaration.Kind, nickname string) (s declaration.Subject, ok bool, err error) {
	v := records{l.db.Reader()}
	found, err := v.Find(publication.NicknameKey(k, nickname))
	if err != nil {
		return s, false, err
	}
	for _, f := range found {
		rev, rerr := v.newest(f)
		if rerr != nil {
			return s, false, rerr
		}
		if rev != nil && (!rev.head().Withdrawn() || !ok) {
			s, ok = f, true // a live one before a withdrawn one
		}
	}
	return s, ok, nil
}

// Declaration returns a revision of a subject, or the newest one if number is 0.
func (l *Ledger) Declaration(s declaration.Subject, number uint32) (*Declaration, error) {
	var found *revision
	err := records{l.db.Reader()}.scan(appendSubject([]byte{prefixRevision}, s), func(it *pebble.Iterator) (err error) {
		found, err = l.lastVisible(it, s, cmp.Or(number, math.MaxUint32))
		return err
	})
	switch {
	case err != nil:
		return nil, err
	case number != 0 && (found == nil || found.Number != number):
		return nil, &NotFoundError{fmt.Sprintf("revision %d of %s", number, s)}
	case found == nil:
		return nil, &NotFoundError{s.String()}
	}
	return l.declaration(s, *found)
}

// lastVisible returns the newest published revision of a subject up to a number, or nil. It moves the iterator.
func (l *Ledger) lastVisible(it *pebble.Iterator, s declaration.Subject, upTo uint32) (*revision, error) {
	for it.SeekLT(append(revisionKey(s, upTo), 0)); it.Valid() && parseSubject(it.Key()[1:]) == s; it.Prev() {
		rev, err := parseRevision(it.Key(), it.Value())
		if err != nil || l.visible(&rev) {
			return &rev, err
		}
	}
	return nil, it.Error()
}

// Limits of a Page. Its bytes leave room for one more declaration below gRPC's 4 MiB.
const (
	MaxPage      = 1000
	maxPageBytes = 3 << 20
)

// Page is a part of a list.
type Page struct {
	Declarations []*Declaration
	// Full reports that the page reached a limit, so more may follow.
	Full bool

	bytes int
}

// extend adds a revision to a page of at most n.
func (l *Ledger) extend(p *Page, n int, s declaration.Subject, rev revision) error {
	d, err := l.declaration(s, rev)
	if err != nil {
		return err
	}
	p.Declarations = append(p.Declarations, d)
	p.bytes += len(d.Envelope) + len(d.Body)
	p.Full = len(p.Declarations) >= min(n, MaxPage) || p.bytes >= maxPageBytes
	return nil
}

// History returns up to n published revisions of a subject that follow revision number last, oldest first.
func (l *Ledger) History(s declaration.Subject, last uint32, n int) (page Page, err error) {
	err = records{l.db.Reader()}.scan(appendSubject([]byte{prefixRevision}, s), func(it *pebble.Iterator) error {
		for it.SeekGE(append(revisionKey(s, last), 0)); it.Valid() && !page.Full; it.Next() {
			rev, err := parseRevision(it.Key(), it.Value())
			if err != nil || !l.visible(&rev) {
				return err
			}
			if err := l.extend(&page, n, s, rev); err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil && last == 0 && len(page.Declarations) == 0 {
		err = &NotFoundError{s.String()}
	}
	return page, err
}

func (l *Ledger) declaration(s declaration.Subject, rev revision) (*Declaration, error) {
	entry, err := l.log.Entry(rev.Index)
	if err != nil {
		return nil, err
	}
	d := &Declaration{Subject: s, Revision: rev.Number, Operation: rev.Operation, Index: rev.Index, Leaf: rev.Leaf, Envelope: entry}
	var erased *ErasedError
	switch d.Body, err = l.Body(rev.Body); {
	case errors.As(err, &erased):
		d.ErasedBy = &erased.Notice
	case err != nil:
		return nil, err
	}
	return d, nil
}

// List returns the newest revision of up to n subjects that follow last, in order of kind and number. The zero subject
// starts at the beginning, and the empty kind lists all kinds.
func (l *Ledger) List(kind declaration.Kind, last declaration.Subject, withdrawn bool, n int) (Page, error) {
	return l.list(kind, last, n, func(rev *revision) bool { return withdrawn || !rev.head().Withdrawn() })
}

// ListWithdrawn is List for the withdrawn subjects alone. It reads no body of the others.
func (l *Ledger) ListWithdrawn(kind declaration.Kind, last declaration.Subject, n int) (Page, error) {
	return l.list(kind, last, n, func(rev *revision) bool { return rev.head().Withdrawn() })
}

func (l *Ledger) list(kind declaration.Kind, last declaration.Subject, n int, wanted func(*revision) bool) (page Page, err error) {
	prefix := []byte{prefixRevision}
	if kind != "" {
		prefix = append(prefix, kindByte(kind))
	}
	next := func() []byte {
		if last.IsZero() {
			return prefix
		}
		return after(appendSubject([]byte{prefixRevision}, last))
	}
	err = records{l.db.Reader()}.scan(prefix, func(it *pebble.Iterator) error {
		for !page.Full && it.SeekGE(next()) {
			last = parseSubject(it.Key()[1:])
			rev, err := l.lastVisible(it, last, math.MaxUint32)
			if err == nil && rev != nil && wanted(rev) {
				err = l.extend(&page, n, last, *rev)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return page, err
}

// Body returns the exact bytes of a body. Errors: *NotFoundError, *ErasedError.
func (l *Ledger) Body(hash [sha256.Size]byte) ([]byte, error) {
	b, err := l.bodies.Body(hash)
	return b, l.storeError(fmt.Sprintf("body %x", hash), err)
}

// Attachment returns the exact bytes of an attachment. Errors as for Body.
func (l *Ledger) Attachment(hash [sha256.Size]byte) ([]byte, error) {
	unnamed, err := l.db.Noted(unnamedKey(hash[:]))
	if err != nil || len(unnamed) > 0 {
		return nil, cmp.Or[error](err, &NotFoundError{fmt.Sprintf("attachment %x", hash)})
	}
	b, err := l.bodies.Attachment(hash)
	return b, l.storeError(fmt.Sprintf("attachment %x", hash), err)
}

func (l *Ledger) storeError(what string, err error) error {
	var erased *bodystore.ErasedError
	switch {
	case errors.As(err, &erased):
		return &ErasedError{what, erased.Notice}
	case errors.Is(err, bodystore.ErrNotFound):
		return &NotFoundError{what}
	}
	return err
}

// State is what the log says of itself, for metrics and readiness.
func (l *Ledger) State() (size, published uint64, queued int) {
	size, _ = l.log.Head()
	if p := l.Published(); p != nil {
		published = p.Checkpoint.Size
	}
	queued, _ = l.log.Queued()
	return size, published, queued
}
