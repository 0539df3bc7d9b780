package audit

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// signedHead is a head that a log's keys signed.
type signedHead struct {
	checkpoint.Checkpoint
	note []byte
	keys []*checkpoint.Verifier // by which the note was verified, the Ed25519 key first
	// final says that a quorum of the witnesses signed it.
	final bool
	// retired says that it is not final and its keys were stopped. A thief may have signed it, so it says nothing
	// about the log.
	retired bool
	// unsealed is as in isUnsealed.
	unsealed bool
}

// readHead checks a note by the keys that its log has at its size. A final one needs only the log's Ed25519 line: its witnesses have
// seen the other.
func readHead(r *roster.Roster, note []byte) (*signedHead, error) {
	keys, err := r.LogKeys(note)
	if err != nil {
		return nil, err
	}
	if f, err := r.Root().Final(note, keys[:1]); err == nil {
		return &signedHead{Checkpoint: f.Head, note: note, keys: keys[:1], final: true}, nil
	}
	v, err := checkpoint.Verify(note, keys, nil)
	if err != nil {
		return nil, err
	}
	key, _ := r.EvidenceKeys().LogKey(keys[0].Key())
	return &signedHead{Checkpoint: v.Checkpoint, note: note, keys: keys, retired: key.Stopped}, nil
}

// errUnproven means that two heads could not be compared.
var errUnproven = errors.New("no source proves that the two heads are of one history")

// compareHeads uses tiles from any source to prove that one head extends the other, or returns evidence of a fork. It
// returns an error if it can prove neither.
func compareHeads[S tile.Source](ctx context.Context, sources []S, x, y *signedHead) (*evidence.Evidence, error) {
	if x.Size > y.Size {
		x, y = y, x
	}
	a, b := evidence.Head{Note: x.note, Key: x.keys[0]}, evidence.Head{Note: y.note, Key: y.keys[0]}
	switch {
	case x.Size == 0 || x.Size == y.Size && x.Root == y.Root:
		return nil, nil
	case x.Size == y.Size:
		return evidence.NewE1(a, b)
	}
	fork, err := findFork(ctx, sources, x, y)
	if fork == nil {
		return nil, err
	}
	return evidence.NewE2(a, b, *fork)
}

// findFork returns nil if y begins with the smaller head x, and else the root that y's history has
// at that size, with its proof. It returns an error if no source proves either answer.
func findFork[S tile.Source](ctx context.Context, sources []S, x, y *signedHead) (*evidence.Fork, error) {
	err := errUnproven
	for _, src := range sources {
		var path []proof.Hash
		if path, err = tile.ConsistencyProof(ctx, src, x.Size, y.Size); err != nil {
			continue
		}
		if err = proof.VerifyConsistency(x.Size, y.Size, x.Root, y.Root, path); err == nil {
			return nil, nil
		}
		// Before accusing the log, verify that this root belongs to the larger head's history.
		root, rerr := tile.Root(ctx, src, x.Size)
		if rerr == nil && root != x.Root && proof.VerifyConsistency(x.Size, y.Size, root, y.Root, path) == nil {
			return &evidence.Fork{Root: root, Path: path}, nil
		}
	}
	return nil, err
}
