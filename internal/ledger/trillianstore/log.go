package trillianstore

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"iter"

	"github.com/google/trillian"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// ErrNoLog says that a log is not in the store, or has not been moved there completely.
var ErrNoLog = errors.New("the log is not in the store")

// Log is a log's row at one moment. It implements ledger.Source.
type Log struct {
	// Head is the end of what is decided. Trillian may not have all of it yet.
	Head checkpoint.Checkpoint
	// Signed is the newest signed checkpoint. Trillian has all entries that it covers.
	Signed []byte
	// Holder is the machine that has or last had the lease, and Leased says which of the two.
	Holder string
	Leased bool

	store *Store
	tree  int64
}

// Log reads a log's row.
func (s *Store) Log(ctx context.Context, origin string) (*Log, error) {
	l := &Log{store: s, Head: checkpoint.Checkpoint{Origin: origin}}
	var root []byte
	err := s.db.row(ctx, "SELECT tree, size, root, signed, writer, until > current_timestamp(6) FROM cityproof_log WHERE origin = $1 AND NOT "+isMoving, origin).
		Scan(&l.tree, &l.Head.Size, &root, &l.Signed, &l.Holder, &l.Leased)
	if errors.Is(err, sql.ErrNoRows) || s.db.lacksTable(err) {
		return nil, ErrNoLog
	}
	if err != nil {
		return nil, fmt.Errorf("asking the database: %w", err)
	}
	copy(l.Head.Root[:], root)
	return l, nil
}

// Flags of a leaf, in Trillian's extra data.
const (
	flagVoid = 1 << iota
	flagErases
)

func flagsOf(leaf ledger.Leaf) (flags byte) {
	if leaf.Void {
		flags |= flagVoid
	}
	if leaf.Erases {
		flags |= flagErases
	}
	return flags
}

// Leaves implements ledger.Source.
func (l *Log) Leaves(ctx context.Context, first uint64, n int) (leaves []ledger.Leaf, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	resp, err := l.store.trillian.GetLeavesByRange(ctx, &trillian.GetLeavesByRangeRequest{LogId: l.tree, StartIndex: int64(first), Count: int64(n)})
	if err != nil {
		return nil, fmt.Errorf("asking Trillian for entries: %w", err)
	}
	if got := len(resp.GetLeaves()); got == 0 || got > n {
		return nil, fmt.Errorf("asking Trillian for %d entries from %d on: it gave %d", n, first, got)
	}
	for _, leaf := range resp.GetLeaves() {
		if len(leaf.GetExtraData()) != 1 {
			return nil, fmt.Errorf("leaf %d in Trillian was not written by a node", leaf.GetLeafIndex())
		}
		flags := leaf.GetExtraData()[0]
		leaves = append(leaves, ledger.Leaf{Entry: leaf.GetLeafValue(), Void: flags&flagVoid != 0, Erases: flags&flagErases != 0})
	}
	return leaves, nil
}

// ConsistencyProof implements ledger.Source.
func (l *Log) ConsistencyProof(ctx context.Context, oldSize, newSize uint64) ([]proof.Hash, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	resp, err := l.store.trillian.GetConsistencyProof(ctx,
		&trillian.GetConsistencyProofRequest{LogId: l.tree, FirstTreeSize: int64(oldSize), SecondTreeSize: int64(newSize)})
	if err != nil {
		return nil, fmt.Errorf("asking Trillian for a proof: %w", err)
	}
	if resp.GetProof() == nil {
		return nil, fmt.Errorf("asking Trillian for a proof: it has not reached size %d", newSize)
	}
	path := make([]proof.Hash, len(resp.GetProof().GetHashes()))
	for i, hash := range resp.GetProof().GetHashes() {
		copy(path[i][:], hash)
	}
	return path, nil
}

const fileColumns = "attachment, sha256, entry, content, erased_by"

// Files implements ledger.Source.
func (l *Log) Files(ctx context.Context, first, end uint64) iter.Seq2[ledger.File, error] {
	return func(yield func(ledger.File, error) bool) {
		bounded, cancel := context.WithTimeout(ctx, filesTimeout)
		defer cancel()
		var f ledger.File
		var sum []byte
		if err := l.store.db.each(bounded, "SELECT "+fileColumns+" FROM cityproof_file WHERE tree = $1 AND entry >= $2 AND entry < $3",
			[]any{l.tree, first, end}, []any{&f.IsAttachment, &sum, &f.Entry, &f.Content, &f.ErasedBy}, func() bool {
				copy(f.Sum[:], sum)
				return yield(f, nil)
			}); err != nil {
			yield(ledger.File{}, fmt.Errorf("asking the database for files: %w", err))
		}
	}
}

// IsErased implements ledger.Source.
func (l *Log) IsErased(ctx context.Context, body [sha256.Size]byte) (erased bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	err = l.store.db.row(ctx,
		"SELECT EXISTS (SELECT 1 FROM cityproof_file WHERE tree = $1 AND NOT attachment AND sha256 = $2 AND erased_by IS NOT NULL)", l.tree, body[:]).Scan(&erased)
	return erased, err
}

// DetachedBy implements ledger.Source.
func (l *Log) DetachedBy(ctx context.Context, notice uint64) (sums [][sha256.Size]byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var sum []byte
	err = l.store.db.each(ctx, "SELECT sha256 FROM cityproof_file WHERE tree = $1 AND attachment AND erased_by = $2", []any{l.tree, notice}, []any{&sum}, func() bool {
		sums = append(sums, [sha256.Size]byte{})
		copy(sums[len(sums)-1][:], sum)
		return true
	})
	return sums, err
}

// State returns what Writer.Put has stored, by name.
func (l *Log) State(ctx context.Context) (map[string][]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	state := map[string][]byte{}
	var name string
	var value []byte
	err := l.store.db.each(ctx, "SELECT name, value FROM cityproof_state WHERE tree = $1", []any{l.tree}, []any{&name, &value}, func() bool {
		state[name] = value
		return true
	})
	return state, err
}
