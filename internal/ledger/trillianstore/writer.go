package trillianstore

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/google/trillian"
	"github.com/google/trillian/types"
	"github.com/jackc/pgx/v5"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	// maxCall is how many bytes of leaves or files go into one call. Trillian takes 4 MiB.
	maxCall = 2 << 20
	// filesTimeout bounds a transfer of files. 1,000 entries can name gigabytes of attachments.
	filesTimeout = 10 * time.Minute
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
	if err := l.store.db.QueryRow(ctx, "SELECT first, entries FROM cityproof_log WHERE tree = $1 AND epoch = $2", log.tree, l.epoch).Scan(&first, &entries); err != nil {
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
	if err := w.transact(ctx, filesTimeout, func(ctx context.Context, tx pgx.Tx) error {
		if err := w.putFiles(ctx, tx, c.Files); err != nil { // first, so that the row is locked only briefly
			return err
		}
		// If the row has this very commit, its answer was lost. It is written again, so that it waits for the standby.
		return w.lease.exec(ctx, tx, 1, `UPDATE cityproof_log SET first = $3, size = $4, root = $5, entries = $6
			WHERE epoch = $1 AND tree = $2 AND (size = $3 OR size = $4 AND root = $5)`, w.tree, c.First, c.First+uint64(len(entries)), c.Root[:], entries)
	}); err != nil {
		return err
	}
	return insist(ctx, func() error { return w.tell(ctx, c.First, entries, c.Root) })
}

// Swap implements ledger.Backend.
func (w *Writer) Swap(ctx context.Context, note []byte) error {
	return w.transact(ctx, patience, func(ctx context.Context, tx pgx.Tx) error {
		return w.lease.exec(ctx, tx, 1, "UPDATE cityproof_log SET signed = $3 WHERE epoch = $1 AND tree = $2", w.tree, note)
	})
}

// Erase implements ledger.Backend.
func (w *Writer) Erase(ctx context.Context, f ledger.File) error {
	return w.transact(ctx, patience, func(ctx context.Context, tx pgx.Tx) error {
		if err := w.putFiles(ctx, tx, func(yield func(ledger.File, error) bool) { yield(f, nil) }); err != nil {
			return err
		}
		return w.fence(ctx, tx)
	})
}

// Put stores a value that the next writer must know.
func (w *Writer) Put(ctx context.Context, name string, value []byte) error {
	return w.transact(ctx, patience, func(ctx context.Context, tx pgx.Tx) error {
		if err := w.fence(ctx, tx); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, "INSERT INTO cityproof_state VALUES ($1, $2, $3) ON CONFLICT (tree, name) DO UPDATE SET value = $3", w.tree, name, value)
		return err
	})
}

// fence checks the epoch, and holds up a takeover until the transaction ends.
func (w *Writer) fence(ctx context.Context, tx pgx.Tx) error {
	return w.lease.exec(ctx, tx, 1, "SELECT FROM cityproof_log WHERE epoch = $1 AND tree = $2 FOR KEY SHARE", w.tree)
}

func (w *Writer) transact(ctx context.Context, timeout time.Duration, f func(context.Context, pgx.Tx) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return insist(ctx, func() error { return w.store.write(ctx, func(tx pgx.Tx) error { return f(ctx, tx) }) })
}

// putFile adds a file or erases it. An attachment that comes back after its erasure belongs to its new entry.
const putFile = `INSERT INTO cityproof_file AS f VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (tree, attachment, sha256)
	DO UPDATE SET content = $5, erased_by = $6, entry = CASE WHEN $6 IS NULL THEN $4 ELSE f.entry END
	WHERE f.erased_by IS DISTINCT FROM $6`

func (w *Writer) putFiles(ctx context.Context, tx pgx.Tx, files func(yield func(ledger.File, error) bool)) error {
	batch, size := &pgx.Batch{}, 0
	for f, err := range files {
		if err != nil {
			return err
		}
		batch.Queue(putFile, w.tree, f.IsAttachment, f.Sum[:], f.Entry, f.Content, f.ErasedBy)
		if size += len(f.Content); size < maxCall {
			continue
		}
		if err := tx.SendBatch(ctx, batch).Close(); err != nil {
			return err
		}
		batch, size = &pgx.Batch{}, 0
	}
	return tx.SendBatch(ctx, batch).Close()
}

// tell gives Trillian entries that are decided, each after its flags, and waits until it has the root. Telling twice is harmless.
func (w *Writer) tell(ctx context.Context, first uint64, entries [][]byte, root proof.Hash) error {
	ctx, cancel := context.WithTimeout(ctx, patience+time.Duration(len(entries))*time.Millisecond)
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
		switch {
		case ctx.Err() != nil && got.RootHash != nil:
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
