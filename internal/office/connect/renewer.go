package connect

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Renewer makes receipts final. It keeps the last final head that it has fetched, with its tiles, and
// asks again only for a receipt that this head does not prove.
type Renewer struct {
	session *Session
	root    *root.Root
	known   *registry.State

	head     *finalHead // nil until one has proven a receipt
	verifier receipt.Verifier
}

// finalHead is the newest final head that a place knew of a log.
type finalHead struct {
	place  string
	origin string // that was asked for; the log may have moved since
	*client.VerifiedFinal
	final *client.Final // with the newest standing
	log   *client.LogReader
	tree  *tile.Tree
}

// NewRenewer returns a Renewer for an alliance. If known is not nil and has a newer standing than a node
// serves, the receipts take that one.
func (s *Session) NewRenewer(v *root.Root, known *registry.State) *Renewer {
	return &Renewer{session: s, root: v, known: known}
}

// At proves that a receipt's entry is in a final head that a node knows. It returns the new receipt
// file and a sentence that names the witnesses.
func (r *Renewer) At(ctx context.Context, place string, old *receipt.Receipt) (file []byte, seen string, err error) {
	return r.atAny(ctx, []string{place}, old, nil)
}

// atAny is At for the first of some places that can prove the entry. It also adds the entry's date proofs
// to dates, if that is not nil and the old receipt was final.
func (r *Renewer) atAny(ctx context.Context, places []string, old *receipt.Receipt, dates *receipt.Dates) (file []byte, seen string, err error) {
	was, err := checkpoint.Unverified(old.Proof.Checkpoint)
	if err != nil {
		return nil, "", err
	}
	// A head that is older than the receipt's own would take it back in time.
	if h := r.head; h != nil && h.origin == was.Origin && slices.Contains(places, h.place) && (old.Authority == nil || was.Size <= h.Head.Size) {
		if file, seen, err = r.under(ctx, h, old, dates); err == nil {
			return file, seen, nil
		}
	}

	for _, place := range places {
		if r.head, err = r.fetch(ctx, place, was.Origin); err == nil {
			file, seen, err = r.under(ctx, r.head, old, dates)
		}
		if err == nil {
			return file, seen, nil
		}
	}
	r.head = nil
	return nil, "", err
}

func (r *Renewer) fetch(ctx context.Context, place, origin string) (_ *finalHead, err error) {
	nodes := r.session.Nodes
	h := &finalHead{place: place, origin: origin}
	if h.VerifiedFinal, err = nodes.VerifiedFinalAt(ctx, place, r.root, origin); err != nil {
		return nil, err
	}
	if h.final, err = h.Trimmed.WithStanding(r.known, r.root); err != nil {
		return nil, err
	}
	return h, nil
}

// open finds the log's files at the head's place, unless that was done.
func (h *finalHead) open(ctx context.Context, s *Session) (err error) {
	if h.tree != nil {
		return nil
	}
	if h.log, _, err = client.LogAt(ctx, s.Nodes.Open, h.place, h.Head.Origin); err != nil {
		return err
	}
	h.tree = tile.NewTree(h.log, h.Head.Size, h.Head.Root)
	return nil
}

// under renews a receipt with one head.
func (r *Renewer) under(ctx context.Context, h *finalHead, old *receipt.Receipt, dates *receipt.Dates) (file []byte, seen string, err error) {
	if err := r.checkKept(ctx, h, old); err != nil {
		return nil, "", err
	}
	if old.Proof.Index >= h.Head.Size {
		return nil, "", &client.NotFoundError{From: h.place, Path: fmt.Sprintf("final head with entry %d", old.Proof.Index)}
	}
	if err := h.open(ctx, r.session); err != nil {
		return nil, "", err
	}

	path, err := h.tree.Proof(ctx, old.Proof.Index)
	if err != nil {
		return nil, "", err
	}
	fresh := receipt.New(old.Statement, old.Body, old.Proof.Index, path, h.final.Checkpoint)
	fresh.Authority = h.final.Authority
	verdict, err := r.verifier.VerifyIn(fresh, r.root)
	if err != nil {
		return nil, "", err
	}

	if dates != nil && old.Authority != nil {
		versions, err := r.session.Roots(ctx, h.place, r.root)
		if err != nil {
			return nil, "", err
		}
		handovers := audit.NewHandovers(h.log, fresh.Proof.Checkpoint, verdict.Member, versions)
		date, err := handovers.Date(ctx, old.Proof.Index, dates)
		if err != nil {
			return nil, "", err
		}
		dates.Add(verdict.Leaf, date)
		handovers.Enclose(dates)
	}
	file, err = fresh.Format()
	return file, witnessesOf(verdict), err
}

var errLost = errors.New("the log no longer has this entry in its place")

// checkKept wraps errLost if a pilot has declared a loss, and its log went on without a receipt's entry.
func (r *Renewer) checkKept(ctx context.Context, h *finalHead, old *receipt.Receipt) error {
	if !r.root.IsPilot() && !r.root.IsGrown() || bytes.HasPrefix(old.Proof.Checkpoint, []byte(h.Head.Origin+"\n")) {
		return nil
	}
	versions, err := r.session.Roots(ctx, h.place, r.root)
	loss := cmp.Or(root.LossSince(versions, old.Proof.Checkpoint), root.Span(root.Losses(versions)))
	if loss == nil {
		return err
	}

	if err := h.open(ctx, r.session); err != nil {
		return err
	}
	for e, err := range h.tree.Entries(ctx, old.Proof.Index) {
		if err != nil || bytes.Equal(e.Bytes, old.Statement) {
			return err
		}
		break
	}
	return fmt.Errorf("%w: the pilot was %s", errLost, loss)
}
