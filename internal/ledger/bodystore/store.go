package bodystore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
)

var (
	// ErrNotFound is wrapped by errors about content that was never stored.
	ErrNotFound = errors.New("not in the store")

	// ErrErased is what errors.Is finds in an *ErasedError.
	ErrErased = errors.New("erased")
)

// ErasedError says that content was erased.
type ErasedError struct {
	Hash   [32]byte
	Notice uint64 // index of the log entry that says why
}

// Error implements error.
func (e *ErasedError) Error() string {
	return fmt.Sprintf("content %x was erased, see log entry %d", e.Hash, e.Notice)
}

// Is makes errors.Is(err, ErrErased) true.
func (e *ErasedError) Is(target error) bool { return target == ErrErased }

// DamagedError reports that stored content does not match its hash.
type DamagedError struct {
	Key []byte // the database key: prefix and the hash that the content should have
	Got [32]byte
}

// Error implements error.
func (e *DamagedError) Error() string {
	return fmt.Sprintf("stored content %x is damaged (its hash is now %x): fetch it from a mirror", e.Key[1:], e.Got)
}

// Store reads and erases content. Its methods may be called from several goroutines.
type Store struct {
	db       *pebbledb.DB
	onDamage func(*DamagedError)

	mending sync.Mutex // held while content is mended or marked as erased
}

// OnDamage sets a function that the reading goroutine calls when it finds damaged content. Call it before using the
// store.
func (s *Store) OnDamage(f func(*DamagedError)) { s.onDamage = f }

// New returns the store in db.
func New(db *pebbledb.DB) *Store { return &Store{db: db} }

// StageBody adds a body to w and returns its SHA-256, under which Body finds it once w is committed.
func StageBody(w pebble.Writer, body []byte) ([32]byte, error) {
	return stage(w, pebbledb.PrefixBody, body)
}

// StageAttachment adds an attachment to w and returns its SHA-256. An erased attachment may be stored again: notices
// erase bodies, and a corrected record often has the same files.
func StageAttachment(w pebble.Writer, data []byte) ([32]byte, error) {
	hash, err := stage(w, pebbledb.PrefixAttachment, data)
	if err != nil {
		return hash, err
	}
	return hash, w.Delete(markKey(pebbledb.PrefixAttachment, hash), nil)
}

// markKey returns the key that marks content as erased. Bodies and attachments have separate marks. Otherwise an officer
// could attach a copy of any body to a record, and erase both with a notice about that record.
func markKey(prefix byte, hash [32]byte) []byte {
	if prefix == pebbledb.PrefixAttachment {
		return pebbledb.HashKey(pebbledb.PrefixDetached, hash)
	}
	return pebbledb.HashKey(pebbledb.PrefixErased, hash)
}

func stage(w pebble.Writer, prefix byte, content []byte) ([32]byte, error) {
	hash := sha256.Sum256(content)
	if err := w.Set(pebbledb.HashKey(prefix, hash), content, nil); err != nil {
		return hash, fmt.Errorf("storing content %x: %w", hash, err)
	}
	return hash, nil
}

// Body returns the body with this SHA-256. Errors: *ErasedError, ErrNotFound, *DamagedError, or of the storage.
func (s *Store) Body(hash [32]byte) ([]byte, error) { return s.read(pebbledb.PrefixBody, hash) }

// Attachment returns the attachment with this SHA-256; errors as Body.
func (s *Store) Attachment(hash [32]byte) ([]byte, error) {
	return s.read(pebbledb.PrefixAttachment, hash)
}

func (s *Store) read(prefix byte, hash [32]byte) ([]byte, error) {
	key := pebbledb.HashKey(prefix, hash)
	content, err := s.db.Get(key)
	switch {
	case errors.Is(err, pebble.ErrNotFound):
		notice, erased, err := s.erased(prefix, hash)
		if err != nil {
			return nil, err
		}
		if erased {
			return nil, &ErasedError{Hash: hash, Notice: notice}
		}
		return nil, fmt.Errorf("content %x: %w", hash, ErrNotFound)
	case err != nil:
		return nil, fmt.Errorf("reading content %x: %w", hash, err)
	}
	if got := sha256.Sum256(content); got != hash {
		damage := &DamagedError{Key: key, Got: got}
		if s.onDamage != nil {
			s.onDamage(damage)
		}
		return nil, damage
	}
	return content, nil
}

// Mend replaces the damaged or missing body or attachment under a database key. The content must match the hash. Mend
// does nothing if the content was erased.
func (s *Store) Mend(key, content []byte) error {
	if len(key) != 1+sha256.Size || key[0] != pebbledb.PrefixBody && key[0] != pebbledb.PrefixAttachment {
		return fmt.Errorf("mending content: %x is no key of any", key)
	}
	hash := [32]byte(key[1:])
	if sha256.Sum256(content) != hash {
		return fmt.Errorf("mending content %x: these are other bytes", hash)
	}
	s.mending.Lock()
	defer s.mending.Unlock()
	if _, erased, err := s.erased(key[0], hash); erased || err != nil {
		return err
	}
	b := s.db.NewBatch()
	defer b.Close()
	if _, err := stage(b, key[0], content); err != nil {
		return err
	}
	return s.db.Commit(b)
}

// HasBody says whether a body is stored, without reading it.
func (s *Store) HasBody(hash [32]byte) (bool, error) { return s.has(pebbledb.PrefixBody, hash) }

// HasAttachment says whether an attachment is stored, without reading it.
func (s *Store) HasAttachment(hash [32]byte) (bool, error) {
	return s.has(pebbledb.PrefixAttachment, hash)
}

func (s *Store) has(prefix byte, hash [32]byte) (bool, error) {
	_, closer, err := s.db.Reader().Get(pebbledb.HashKey(prefix, hash))
	if errors.Is(err, pebble.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("looking up content %x: %w", hash, err)
	}
	return true, closer.Close()
}

// Counts is the number of stored things.
type Counts struct {
	Bodies, Attachments, Erased uint64
}

// Count counts by walking all keys: for reports, not for each request.
func (s *Store) Count(ctx context.Context) (Counts, error) {
	var c Counts
	for prefix, n := range map[byte]*uint64{
		pebbledb.PrefixBody:       &c.Bodies,
		pebbledb.PrefixAttachment: &c.Attachments,
		pebbledb.PrefixErased:     &c.Erased,
		pebbledb.PrefixDetached:   &c.Erased,
	} {
		err := walk(ctx, s.db.Reader(), prefix, func([]byte, func() ([]byte, error)) { *n++ })
		if err != nil {
			return Counts{}, err
		}
	}
	return c, nil
}

// walk calls f with each key of a prefix and a function that reads its value; both are valid only during the call.
func walk(ctx context.Context, r pebble.Reader, prefix byte, f func(key []byte, value func() ([]byte, error))) (err error) {
	it, err := r.NewIter(&pebble.IterOptions{LowerBound: []byte{prefix}, UpperBound: []byte{prefix + 1}})
	if err != nil {
		return fmt.Errorf("walking keys %q: %w", prefix, err)
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	for it.First(); it.Valid(); it.Next() {
		if err := ctx.Err(); err != nil {
			return fmt.Errorf("walking keys %q: %w", prefix, err)
		}
		f(it.Key(), it.ValueAndErr)
	}
	if err := it.Error(); err != nil {
		return fmt.Errorf("walking keys %q: %w", prefix, err)
	}
	return nil
}

// Checked says what Check looked at.
type Checked struct {
	Count uint64 // bodies and attachments
	Bytes int    // their sum
	Next  []byte // where to go on; nil at the end of the span
}

// Check hashes the bodies and attachments in span. It calls report for each that is unreadable, does not match its key,
// or is marked as erased but still stored. If maxBytes is positive, it stops after that many bytes or 1,024 keys, to
// release its iterator soon. An error means that a damaged table hides the keys after Next.
//
// If r is not a snapshot, content that is being erased at that very moment may be reported: look again before believing it.
func Check(ctx context.Context, r pebble.Reader, span pebbledb.Span, maxBytes int, report func(key []byte, err error)) (c Checked, err error) {
	it, err := r.NewIter(&pebble.IterOptions{LowerBound: span.Start, UpperBound: span.End})
	if err != nil {
		return c, fmt.Errorf("walking content: %w", err)
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	c.Next = span.Start
	for it.First(); it.Valid(); it.Next() {
		if maxBytes > 0 && (c.Bytes >= maxBytes || c.Count >= 1024) || ctx.Err() != nil {
			c.Next = bytes.Clone(it.Key())
			return c, ctx.Err()
		}
		c.Count++
		if err := checkOne(r, it.Key(), it.ValueAndErr, &c.Bytes); err != nil {
			report(bytes.Clone(it.Key()), err)
		}
		c.Next = append(bytes.Clone(it.Key()), 0)
	}
	if err := it.Error(); err != nil {
		return c, fmt.Errorf("walking content: %w", err)
	}
	c.Next = nil
	return c, nil
}

func checkOne(r pebble.Reader, key []byte, value func() ([]byte, error), size *int) error {
	if len(key) != 1+sha256.Size {
		return fmt.Errorf("key of %d bytes", len(key))
	}
	content, err := value()
	if err != nil {
		return err
	}
	*size += len(content)
	if got := sha256.Sum256(content); got != [32]byte(key[1:]) {
		return &DamagedError{Key: bytes.Clone(key), Got: got}
	}
	_, closer, err := r.Get(markKey(key[0], [32]byte(key[1:])))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(errors.New("is marked as erased but still stored: erase it again"), closer.Close())
}

// Erased says whether a body was erased, and the index of the notice.
func (s *Store) Erased(hash [32]byte) (notice uint64, ok bool, err error) {
	return s.erased(pebbledb.PrefixBody, hash)
}

func (s *Store) erased(prefix byte, hash [32]byte) (notice uint64, ok bool, err error) {
	value, err := s.db.Get(markKey(prefix, hash))
	if errors.Is(err, pebble.ErrNotFound) {
		return 0, false, nil
	}
	if err != nil {
		return 0, false, fmt.Errorf("looking up the erasure of %x: %w", hash, err)
	}
	if len(value) != 8 {
		return 0, false, fmt.Errorf("looking up the erasure of %x: %d bytes, want 8", hash, len(value))
	}
	return binary.BigEndian.Uint64(value), true, nil
}

// AllErased returns the index of the notice for each erased body. With an error, it still returns
// those that it could read.
func (s *Store) AllErased(ctx context.Context) (map[[32]byte]uint64, error) {
	all := map[[32]byte]uint64{}
	var unread error
	err := walk(ctx, s.db.Reader(), pebbledb.PrefixErased, func(key []byte, value func() ([]byte, error)) {
		mark, err := value()
		if unread = errors.Join(unread, err); len(key) == 1+sha256.Size && len(mark) == 8 {
			all[[32]byte(key[1:])] = binary.BigEndian.Uint64(mark)
		}
	})
	return all, errors.Join(err, unread)
}

// DetachedBy returns the attachments that the notice at an index has erased.
func (s *Store) DetachedBy(ctx context.Context, notice uint64) (hashes [][32]byte, err error) {
	var unread error
	err = walk(ctx, s.db.Reader(), pebbledb.PrefixDetached, func(key []byte, value func() ([]byte, error)) {
		mark, err := value()
		if unread = errors.Join(unread, err); len(key) == 1+sha256.Size && bytes.Equal(mark, binary.BigEndian.AppendUint64(nil, notice)) {
			hashes = append(hashes, [32]byte(key[1:]))
		}
	})
	return hashes, errors.Join(err, unread)
}

// Erase deletes the body with this SHA-256 and marks it as erased by the notice at the given index. Its bytes stay on the
// disk until FinishErasures.
func (s *Store) Erase(hash [32]byte, notice uint64) error {
	return s.erase(pebbledb.PrefixBody, hash, notice)
}

// EraseAttachment is Erase for an attachment.
func (s *Store) EraseAttachment(hash [32]byte, notice uint64) error {
	return s.erase(pebbledb.PrefixAttachment, hash, notice)
}

func (s *Store) erase(prefix byte, hash [32]byte, notice uint64) error {
	b := s.db.NewBatch()
	defer b.Close()
	mark := binary.BigEndian.AppendUint64(nil, notice)
	err := errors.Join(
		b.Delete(pebbledb.HashKey(prefix, hash), nil),
		b.Set(markKey(prefix, hash), mark, nil),
		b.Set(unfinishedKey(hash), nil, nil),
	)
	if err == nil {
		s.mending.Lock()
		err = s.db.Commit(b)
		s.mending.Unlock()
	}
	if err != nil {
		return fmt.Errorf("erasing %x: %w", hash, err)
	}
	return nil
}

// FinishErasures takes erased content off the disk, also after a crash, and returns how many erasures it completed. It
// compacts part of the database; pebbledb.ErrSnapshotOpen asks to wait until a long reader (fsck) is through.
func (s *Store) FinishErasures(ctx context.Context) (int, error) {
	var hashes [][32]byte
	prefix := unfinishedKey([32]byte{})
	prefix = prefix[:len(prefix)-sha256.Size]
	err := walk(ctx, s.db.Reader(), prefix[0], func(key []byte, _ func() ([]byte, error)) {
		if rest, ok := bytes.CutPrefix(key, prefix); ok && len(rest) == sha256.Size {
			hashes = append(hashes, [32]byte(rest))
		}
	})
	if err != nil {
		return 0, fmt.Errorf("looking for unfinished erasures: %w", err)
	}
	if len(hashes) == 0 {
		return 0, nil
	}
	b := s.db.NewBatch()
	defer b.Close()
	var spans []pebbledb.Span
	for _, hash := range hashes {
		for _, prefix := range []byte{pebbledb.PrefixAttachment, pebbledb.PrefixBody} {
			key := pebbledb.HashKey(prefix, hash)
			spans = append(spans, pebbledb.Span{Start: key, End: append(bytes.Clone(key), 0)})
		}
		err = errors.Join(err, b.Delete(unfinishedKey(hash), nil))
	}
	if err := errors.Join(err, s.db.Purge(ctx, spans...)); err != nil {
		return 0, fmt.Errorf("finishing erasures: %w", err)
	}
	return len(hashes), s.db.Commit(b)
}

// unfinishedKey is there while an erasure has deleted content but not yet taken it off the disk.
func unfinishedKey(hash [32]byte) []byte {
	return append(append([]byte{pebbledb.PrefixMeta}, "purge"...), hash[:]...)
}
