package trillianstore

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/google/trillian"
	"github.com/google/trillian/types"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	// maxCall is how many bytes of leaves or files go into one call. Trillian takes 4 MiB.
	maxCall = 2 << 20
	// maxRows is how many files go into one statement. PostgreSQL keeps a plan for each number.
	maxRows = 50
	// filesTimeout bounds a transfer of files. 1,000 entries can name gigabytes of attachments.
	filesTimeout = 10 * time.Minute
	// perEntry is Trillian's time for each entry of a commit. It stores each with several round trips to the database.
	perEntry = 30 * time.Millisecond
)

// RootError says that Trillian has other entries than the log's row.
type RootError struct {
	Size      uint64
	Got, Want proof.Hash
}

func (e *RootError) Error() string {
	return fmt.Sprintf("at size %d Trillian has the root %s, and not %s: something else writes to its tree, or it is damaged", e.Size, e.Got, e.Want)
}

// Writer writes one log under a lease. It implements ledger.Backend. Its Log is the row when the lease was taken.
type Writer struct {
	*Log
	lease *Lease
}

// Writer first tells Trillian what the last writer had decided, so that all of the log can be read.
func (l *Lease) Writer(ctx context.Context, origin string) (*Writer, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*patience)
	defer cancel()
	log, err := l.store.Log(ctx, origin)
	if err != nil {
		return nil, err
	}
	var first uint64
	var entries [][]byte
	db := l.store.db
	if err := db.row(ctx, "SELECT first, ("+db.last+") FROM cityproof_log WHERE tree = $1 AND epoch = $2", log.tree, l.epoch).Scan(&first, db.scanList(&entries)); err != nil {
		return nil, fmt.Errorf("reading the last commit: %w", err)
	}
	w := &Writer{log, l}
	return w, w.tell(ctx, first, entries, log.Head.Root)
}

// Size implements ledger.Backend.
func (w *Writer) Size() uint64 { return w.Head.Size }

// Commit implements ledger.Backend.
func (w *Writer) Commit(ctx context.Context, c ledger.Commit) error {
	entries := make([][]byte, len(c.Leaves))
	for i, leaf := range c.Leaves {
		entries[i] = append([]byte{flagsOf(leaf)}, leaf.Entry...)
	}
	if err := w.transact(ctx, filesTimeout, func(ctx context.Context, tx session) error {
		if err := w.putFiles(ctx, tx, c.Files); err != nil { // first, so that the row is locked only briefly
			return err
		}
		if _, err := tx.exec(ctx, tx.putLast, w.tree, tx.list(entries)); err != nil {
			return err
		}
		// If the row has this very commit, its answer was lost. It is written again, so that it waits for the standby.
		return w.lease.exec(ctx, tx, 1, `UPDATE cityproof_log SET first = $3, size = $4, root = $5
			WHERE epoch = $1 AND tree = $2 AND (size = $3 OR size = $4 AND root = $5)`, w.tree, c.First, c.First+uint64(len(entries)), c.Root[:])
	}); err != nil {
		return err
	}
	return insist(ctx, func() error { return w.tell(ctx, c.First, entries, c.Root) })
}

// Swap implements ledger.Backend.
func (w *Writer) Swap(ctx context.Context, note []byte) error {
	return w.transact(ctx, patience, func(ctx context.Context, tx session) error {
		return w.lease.exec(ctx, tx, 1, "UPDATE cityproof_log SET signed = $3 WHERE epoch = $1 AND tree = $2", w.tree, note)
	})
}

// Erase implements ledger.Backend.
func (w *Writer) Erase(ctx context.Context, f ledger.File) error {
	return w.transact(ctx, patience, func(ctx context.Context, tx session) error {
		return w.putFiles(ctx, tx, func(yield func(ledger.File, error) bool) { yield(f, nil) })
	})
}

// Put stores a value that the next writer must know.
func (w *Writer) Put(ctx context.Context, name string, value []byte) error {
	return w.transact(ctx, patience, func(ctx context.Context, tx session) error {
		_, err := tx.exec(ctx, tx.putState, w.tree, name, value)
		return err
	})
}

// transact runs f in a transaction that commits only if no other machine has taken over.
func (w *Writer) transact(ctx context.Context, timeout time.Duration, f func(context.Context, session) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return insist(ctx, func() error {
		return w.store.db.write(ctx, func(tx session) error {
			if err := f(ctx, tx); err != nil {
				return err
			}
			return w.lease.exec(ctx, tx, 1, tx.fence, w.tree)
		})
	})
}

// putFiles adds files or erases them.
func (w *Writer) putFiles(ctx context.Context, tx session, files iter.Seq2[ledger.File, error]) error {
	var batch []ledger.File
	size := 0
	for f, err := range files {
		if err != nil {
			return err
		}
		// PostgreSQL refuses a statement that names a row twice.
		if size >= maxCall || len(batch) == maxRows || slices.ContainsFunc(batch, func(o ledger.File) bool { return o.Sum == f.Sum }) {
			if err := w.insertFiles(ctx, tx, batch); err != nil {
				return err
			}
			batch, size = nil, 0
		}
		batch, size = append(batch, f), size+len(f.Content)
	}
	return w.insertFiles(ctx, tx, batch)
}

func (w *Writer) insertFiles(ctx context.Context, tx session, files []ledger.File) error {
	if len(files) == 0 {
		return nil
	}
	var rows []string
	args := []any{w.tree}
	for _, f := range files {
		n := len(args)
		rows = append(rows, fmt.Sprintf("($1, $%d, $%d, $%d, $%d, $%d)", n+1, n+2, n+3, n+4, n+5))
		args = append(args, f.IsAttachment, f.Sum[:], f.Entry, f.Content, f.ErasedBy)
	}
	_, err := tx.exec(ctx, "INSERT INTO cityproof_file (tree, "+fileColumns+") VALUES "+strings.Join(rows, ", ")+" "+tx.replaceFile, args...)
	return err
}

// tell gives Trillian committed entries, each prefixed by its byte of flags, and waits until it has the root. Telling twice is harmless.
func (w *Writer) tell(ctx context.Context, first uint64, entries [][]byte, root proof.Hash) error {
	ctx, cancel := context.WithTimeout(ctx, patience+time.Duration(len(entries))*perEntry)
	defer cancel()
	req, size := &trillian.AddSequencedLeavesRequest{LogId: w.tree}, 0
	for i, b := range entries {
		index := first + uint64(i)
		// By default a leaf's identity is its hash. Trillian would then skip an entry that repeats another, and never get past the gap.
		identity := sha256.Sum256(binary.BigEndian.AppendUint64(nil, index))
		req.Leaves = append(req.Leaves, &trillian.LogLeaf{ExtraData: b[:1], LeafValue: b[1:], LeafIndex: int64(index), LeafIdentityHash: identity[:]})
		if size += len(b) + 2*len(identity); size < maxCall && i < len(entries)-1 {
			continue
		}
		// The status of each leaf says nothing: a correct repeat is answered with a conflict. The root decides.
		if _, err := w.store.trillian.AddSequencedLeaves(ctx, req); err != nil {
			return fmt.Errorf("giving Trillian entries: %w", err)
		}
		req.Leaves, size = nil, 0
	}
	return w.await(ctx, first+uint64(len(entries)), root)
}

// await waits until Trillian has reached a size, and compares its root there.
func (w *Writer) await(ctx context.Context, size uint64, want proof.Hash) error {
	var got types.LogRootV1
	for pause := 2 * time.Millisecond; ; pause = min(pause+time.Millisecond, 50*time.Millisecond) {
		resp, err := w.store.trillian.GetLatestSignedLogRoot(ctx, &trillian.GetLatestSignedLogRootRequest{LogId: w.tree})
		if err == nil {
			err = got.UnmarshalBinary(resp.GetSignedLogRoot().GetLogRoot())
		}
		// gRPC compares the deadline with the clock itself, and can fail a call before ctx has ended.
		deadline, limited := ctx.Deadline()
		switch over := ctx.Err() != nil || limited && !time.Now().Before(deadline); {
		case over && got.RootHash != nil:
			return fmt.Errorf("waiting for Trillian, which stays at size %d of %d: check that exactly one trillian_log_signer runs", got.TreeSize, size)
		case err != nil:
			return fmt.Errorf("asking Trillian for its root: %w", err)
		case got.TreeSize >= size:
			return w.compare(ctx, size, want, got)
		}
		time.Sleep(pause)
	}
}

// compare checks Trillian's root. It is larger than the row only if the row's database has lost commits.
func (w *Writer) compare(ctx context.Context, size uint64, want proof.Hash, got types.LogRootV1) (err error) {
	var root proof.Hash
	copy(root[:], got.RootHash)
	var path []proof.Hash
	if size > 0 && size < got.TreeSize {
		if path, err = w.ConsistencyProof(ctx, size, got.TreeSize); err != nil {
			return err
		}
	}
	if size > 0 && proof.VerifyConsistency(size, got.TreeSize, want, root, path) != nil {
		return &RootError{got.TreeSize, root, want}
	}
	return nil
}
