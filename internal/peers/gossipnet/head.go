package gossipnet

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// answerText is what a witness signs to name a head. Its first line keeps it apart from a cosignature.
func answerText(r *gossipv1.GetHeadRequest, note []byte) []byte {
	return fmt.Appendf(nil, "cityproof head answer v1\nnonce %x\norigin %x\nroot %x\nnote %x\n",
		sha256.Sum256(r.GetNonce()), sha256.Sum256([]byte(r.GetOrigin())), sha256.Sum256(r.GetRoot()), sha256.Sum256(note))
}

// Answer returns the answer to a request for a head, signed by witnesses' Ed25519 keys. note is nil if there is no head.
func Answer(r *gossipv1.GetHeadRequest, note []byte, witnesses ...crypto.Signer) (*gossipv1.GetHeadResponse, error) {
	resp := &gossipv1.GetHeadResponse{Note: note}
	for _, w := range witnesses {
		sig, err := w.Sign(rand.Reader, answerText(r, note), crypto.Hash(0))
		if err != nil {
			return nil, err
		}
		resp.Signatures = append(resp.Signatures, sig)
	}
	return resp, nil
}

// Head asks a witness for the newest head that it knows of a log. If version is a version of root.json with new witnesses,
// it asks for the last head that the witness signed before that version. It returns an unverified note, or nil if the
// witness has none.
//
// One of keys must have signed the answer, and they must come from root.json. TLS proves too little: a node that has lost its
// disk knows the others' TLS keys only by the registry's word.
func (e *Engine) Head(ctx context.Context, id, origin string, version []byte, keys ...ed25519.PublicKey) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	c, err := e.dial(id)
	if err != nil {
		return nil, err
	}
	req := &gossipv1.GetHeadRequest{Origin: origin, Root: version, Nonce: make([]byte, sha256.Size)}
	_, _ = rand.Read(req.Nonce) // never fails
	resp, err := gossipv1.NewGossipServiceClient(c).GetHead(ctx, req)
	if err != nil {
		return nil, err
	}
	text, sigs := answerText(req, resp.GetNote()), resp.GetSignatures()
	for _, key := range keys {
		for _, sig := range sigs[:min(len(sigs), root.MaxWitnesses)] {
			if checkpoint.VerifyEd25519(key, text, sig) {
				return resp.GetNote(), nil
			}
		}
	}
	return nil, errors.New("its answer is not signed by the witness key that root.json names")
}
