package app

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// RenewsAlone reports whether receipts are final by the outside witnesses of a trust file, and not by an alliance.
func (a *App) RenewsAlone(rootFile, trustFile string) bool {
	t, err := a.Profile().Trust(trustFile)
	switch {
	case rootFile != "":
		return false
	case a.Profile().UsesAlliance("", ""): // A saved alliance gives way only to a named file with witnesses.
		return trustFile != "" && (err != nil || t.Policy != nil)
	}
	return t != nil || err != nil
}

// HasWitnesses reports whether receipts can become final, by an alliance or by outside witnesses.
func (a *App) HasWitnesses(rootFile, trustFile string) bool {
	t, _ := a.Profile().Trust(trustFile) // Dial says why it can't be read.
	return a.Profile().UsesAlliance(rootFile, trustFile) || t != nil && t.Policy != nil
}

// RenewAlone rewrites the receipts of a lone log with the final head that its node shows. It waits up to wait for such
// a head.
func (a *App) RenewAlone(ctx context.Context, trustFile, node string, wait time.Duration, files []string) error {
	t, err := a.Profile().NeedTrust(trustFile)
	a.CheckTrust(ctx, t, node)
	switch {
	case err != nil:
		return err
	case t.Policy == nil:
		return Unknown(errors.New("the trust file names no witnesses, so no receipt can be final"),
			"if the log has outside witnesses, get its current trust.json; if it is in an alliance, give --root root.json")
	case node == "":
		return Usage(errors.New("which node?"), "give --node URL, or write node: URL into cityproof.yaml")
	}
	return a.renewAll(ctx, wait, files, func(old *receipt.Receipt, _ *receipt.Dates) ([]byte, string, error) {
		return a.renewAlone(ctx, node, t, old)
	})
}

// renewAlone is RenewAt for a lone log.
func (a *App) renewAlone(ctx context.Context, node string, t *receipt.Trust, old *receipt.Receipt) (file []byte, seen string, err error) {
	log, err := a.Nodes.Reader(strings.TrimRight(node, "/") + "/log")
	if err != nil {
		return nil, "", err
	}
	note, err := log.Final(ctx)
	if err != nil {
		return nil, "", err
	}
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, "", err
	}
	if old.Proof.Index >= head.Size {
		return nil, "", &client.NotFoundError{From: node, Path: fmt.Sprintf("final head with entry %d", old.Proof.Index)}
	}
	path, err := tile.InclusionProof(ctx, log, old.Proof.Index, head.Size)
	if err != nil {
		return nil, "", err
	}
	fresh := receipt.New(old.Statement, old.Body, old.Proof.Index, path, note)
	verdict, err := receipt.Verify(fresh, t)
	if err != nil {
		return nil, "", err
	}
	file, err = fresh.Format()
	return file, witnessesOf(verdict), err
}
