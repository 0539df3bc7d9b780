package client

import (
	"crypto/ed25519"
	"errors"
	"fmt"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// keys verify a node's answers. They come from the trust file, or from the node if there is none.
type keys struct {
	origin   string
	originAt func(index uint64) string // for which log a statement was made
	city     string                    // empty: not known, not checked
	log      []*checkpoint.Verifier
	// publisher is nil without a trust file. Statement signatures are then not checked.
	publisher, ended func(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool)
}

func (k *keys) trusted() bool { return k.publisher != nil }

// head verifies that all keys of the log have signed a checkpoint.
func (k *keys) head(note []byte) (Head, error) {
	v, err := checkpoint.Verify(note, k.log, nil)
	if err != nil {
		return Head{}, err
	}
	return Head{Origin: v.Checkpoint.Origin, Size: v.Checkpoint.Size, Root: v.Checkpoint.Root}, nil
}

// leaf verifies that an entry is at index in the tree of head, and that it is a statement of this log or of a log that
// it continues. If the entry's hash is verified, its signatures are known to be good, but not their keys.
func (k *keys) leaf(entry []byte, index uint64, path [][]byte, head Head, verified proof.Hash) (*Leaf, error) {
	hashes, err := parseHashes(path)
	if err != nil {
		return nil, err
	}
	return k.provenLeaf(entry, index, hashes, head, verified)
}

// provenLeaf is leaf for a path that is parsed already.
func (k *keys) provenLeaf(entry []byte, index uint64, hashes []proof.Hash, head Head, verified proof.Hash) (*Leaf, error) {
	l := &Leaf{Index: index, Hash: proof.LeafHash(entry), Envelope: entry, Path: hashes, Head: head, Trusted: k.trusted()}
	if err := proof.VerifyInclusion(index, head.Size, l.Hash, hashes, head.Root); err != nil {
		return nil, err
	}
	signed, err := declaration.ParseSigned(entry)
	if err != nil {
		return nil, err
	}
	l.Statement = signed.Statement
	if err := k.checkSigned(l, signed, verified); err != nil {
		return nil, err
	}
	return l, nil
}

// checkSigned verifies the place and the signatures of a leaf's statement. verified is as for leaf.
func (k *keys) checkSigned(l *Leaf, signed *declaration.Signed, verified proof.Hash) error {
	if err := signed.Statement.CheckPlace(k.originAt(l.Index), k.city); err != nil {
		return err
	}
	if k.publisher == nil {
		return nil
	}
	if signers := signed.Envelope.Signatures; l.Hash == verified && len(signers) == 1 {
		_, ended := k.ended(signers[0].KeyID, l.Index)
		if _, ok := k.publisher(signers[0].KeyID, l.Index); ok && !ended {
			return nil
		}
	}

	late := false
	err := signed.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		if key, ok := k.ended(id, l.Index); ok {
			late = true
			return key, true
		}
		return k.publisher(id, l.Index)
	})
	if err == nil && late {
		return &lateError{l}
	}
	return err
}

// receipt verifies a receipt as a node sends it. Its body may be absent.
func (k *keys) receipt(r *ledgerv1.Receipt) (*Leaf, error) {
	head, err := k.head(r.GetCheckpoint())
	if err != nil {
		return nil, err
	}
	l, err := k.leaf(r.GetEnvelope(), r.GetIndex(), r.GetInclusionPath(), head, proof.Hash{})
	if err != nil {
		return nil, err
	}
	l.Checkpoint = r.GetCheckpoint()
	return l, nil
}

// record adds a body to a leaf.
func record(l *Leaf, raw []byte) (*Record, error) {
	body, unexplained, err := l.Statement.ReadBody(raw)
	if err != nil {
		return nil, err
	}
	return &Record{Leaf: l, Raw: raw, Body: body, Unexplained: unexplained}, nil
}

// erasure verifies that a notice is a statement of this log, comes with its body, and erases the body of l.
func (k *keys) erasure(from *ledgerv1.Receipt, l *Leaf) (*Record, error) {
	n, err := k.receipt(from)
	if err != nil {
		return nil, errors.New("the erasure notice: " + err.Error()) // A wrapped *lateError would seem to be about l.
	}
	rec, err := record(n, from.GetBody())
	if err != nil {
		return nil, fmt.Errorf("the erasure notice: %w", err)
	}
	if err := erases(rec.Statement.Erasure(rec.Body), l.Statement, l.Hash); err != nil {
		return nil, fmt.Errorf("entry %d: %w", n.Index, err)
	}
	return rec, nil
}

func parseHashes(in [][]byte) ([]proof.Hash, error) {
	if len(in) > proof.MaxPath {
		return nil, fmt.Errorf("a proof of %d hashes, at most %d allowed", len(in), proof.MaxPath)
	}
	out := make([]proof.Hash, len(in))
	for i, b := range in {
		if len(b) != len(out[i]) {
			return nil, fmt.Errorf("hash %d of a proof has %d bytes", i, len(b))
		}
		copy(out[i][:], b)
	}
	return out, nil
}
