package connect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// RenewsAlone reports whether receipts are final by the outside witnesses of a trust file, and not by an alliance.
func (s *Session) RenewsAlone(rootFile, trustFile string) bool {
	t, err := s.Trust(trustFile)
	switch {
	case rootFile != "":
		return false
	case s.UsesAlliance("", ""): // A saved alliance gives way only to a named file with witnesses.
		return trustFile != "" && (err != nil || t.Policy != nil)
	}
	return t != nil || err != nil
}

// HasWitnesses reports whether receipts can become final, by an alliance or by outside witnesses.
func (s *Session) HasWitnesses(rootFile, trustFile string) bool {
	t, _ := s.Trust(trustFile) // Dial says why it can't be read.
	return s.UsesAlliance(rootFile, trustFile) || t != nil && t.Policy != nil
}

// RenewAlone rewrites the receipts of a lone log with the final head that its node shows. It waits up to wait for such
// a head. After a loss receipts need the new keys, so a log without witnesses renews them too, unless they mustBeFinal.
// seen is then empty.
func (s *Session) RenewAlone(ctx context.Context, trustFile, node string, wait time.Duration, files []string, mustBeFinal bool) (seen string, err error) {
	t, err := s.NeedTrust(trustFile)
	s.CheckTrust(ctx, t, node)
	switch {
	case err != nil:
		return "", err
	case t.Policy == nil && (mustBeFinal || t.Losses("") == nil):
		return "", office.Outage.Of(errors.New("the trust file names no witnesses, so no receipt can be final"),
			"if the log has outside witnesses, get its current trust.json; if it is in an alliance, give --root root.json")
	case node == "":
		return "", office.Misuse.Of(errors.New("which node?"), "give --node URL, or write node: URL into cityproof.yaml")
	}
	log, err := s.Nodes.Reader(strings.TrimRight(node, "/") + "/log")
	if err != nil {
		return "", office.Outage.Of(err, "check the node's address")
	}
	r := &loneRenewer{node: node, log: log, trust: t}
	return s.renewAll(ctx, wait, files, func(old *receipt.Receipt, _ *receipt.Dates) ([]byte, string, error) { return r.renew(ctx, old) })
}

// loneRenewer is a Renewer for a lone log.
type loneRenewer struct {
	node  string
	log   *client.LogReader
	trust *receipt.Trust

	note     []byte // the last head that was fetched
	size     uint64
	tree     *tile.Tree // nil before that
	verifier receipt.Verifier
}

func (r *loneRenewer) renew(ctx context.Context, old *receipt.Receipt) (file []byte, seen string, err error) {
	if r.tree != nil {
		if file, seen, err = r.underHead(ctx, old); err == nil {
			return file, seen, nil
		}
	}

	newest := r.log.Final
	if r.trust.Policy == nil {
		newest = r.log.Checkpoint
	}
	note, err := newest(ctx)
	if err != nil {
		return nil, "", err
	}
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, "", err
	}
	r.note = note
	r.size = head.Size
	r.tree = tile.NewTree(r.log, head.Size, head.Root)
	return r.underHead(ctx, old)
}

func (r *loneRenewer) underHead(ctx context.Context, old *receipt.Receipt) (file []byte, seen string, err error) {
	t := r.trust
	for _, e := range t.Earlier {
		if loss := root.Span(t.Losses(e.Origin)); loss != nil && old.Proof.Index >= e.Size && bytes.HasPrefix(old.Proof.Checkpoint, []byte(e.Origin+"\n")) {
			return nil, "", fmt.Errorf("%w: it was %s", errLost, loss)
		}
	}
	if old.Proof.Index >= r.size {
		return nil, "", &client.NotFoundError{From: r.node, Path: fmt.Sprintf("final head with entry %d", old.Proof.Index)}
	}

	path, err := r.tree.Proof(ctx, old.Proof.Index)
	if err != nil {
		return nil, "", err
	}
	fresh := receipt.New(old.Statement, old.Body, old.Proof.Index, path, r.note)
	verdict, err := r.verifier.Verify(fresh, t)
	if err != nil {
		return nil, "", err
	}
	if file, err = fresh.Format(); t.Policy == nil {
		return file, "", err
	}
	return file, witnessesOf(verdict), err
}
