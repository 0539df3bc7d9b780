package connect

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// AwaitWitnesses waits until the witnesses have signed, and puts that into the receipts.
func (s *Session) AwaitWitnesses(ctx context.Context, c Options, ws shorthand.Workspace, wait time.Duration, receipts []string) (seen string, err error) {
	if s.RenewsAlone(c.Root, c.Trust) {
		return s.RenewAlone(ctx, c.Trust, cmp.Or(c.Node, ws.Node), wait, receipts, true)
	}
	v, err := s.NewestRoot(ctx, c.Root)
	if err != nil {
		return "", err
	}
	return s.renew(ctx, v, nil, []string{cmp.Or(c.Node, ws.Node, v.Witnesses[0].URL)}, wait, receipts)
}

// Renew rewrites receipts with a final head from the first of places that has one. It waits up to wait for such a
// head, and returns a sentence that names the witnesses.
func (s *Session) Renew(ctx context.Context, v *root.Root, places []string, wait time.Duration, files []string) (seen string, err error) {
	return s.renew(ctx, v, s.RememberedRegistry(v), places, wait, files)
}

// RememberedRegistry returns the registry that the user's commands have replayed last, or nil.
func (s *Session) RememberedRegistry(v *root.Root) *registry.State {
	if s.Nodes.Cache == "" {
		return nil
	}
	return audit.RememberedRegistry(v, s.Nodes.Cache, s.Heads())
}

// renew is Renew with the registry of RenewAt. A new entry needs none, because its head is newer.
func (s *Session) renew(ctx context.Context, v *root.Root, known *registry.State, places []string, wait time.Duration, files []string) (seen string, err error) {
	asked := time.Now()
	return s.renewAll(ctx, wait, files, func(old *receipt.Receipt, dates *receipt.Dates) (file []byte, seen string, err error) {
		for _, place := range places {
			if file, seen, err = s.renewAt(ctx, place, v, known, old, dates); err == nil {
				break
			}
		}
		if mayBecomeFinal(err) && time.Since(asked) > rootInterval {
			if later, _ := s.LaterRoots(ctx, v, places); len(later) > 0 { // If nobody answers, v stays.
				v = later[len(later)-1]
			}
			asked = time.Now()
		}
		if client.IsNotFound(err) && v.IsPilot() {
			err = fmt.Errorf("%w; ask its operator whether the pilot is sealed, to become an alliance", err)
		}
		return file, seen, err
	})
}

// pollInterval is how often renewAll asks again.
const pollInterval = 250 * time.Millisecond

// rootInterval is how often a renewal that waits asks whether the witnesses have changed meanwhile.
const rootInterval = 5 * time.Second

// renewAll rewrites each file with what renew returns. It asks again, for up to wait, while no head proves it.
func (s *Session) renewAll(ctx context.Context, wait time.Duration, files []string, renew func(*receipt.Receipt, *receipt.Dates) ([]byte, string, error)) (string, error) {
	s.Used("final")
	begun, seen := s.Now(), ""
	report, end := s.Progress("waiting for the witnesses")
	defer end()
	for i, file := range files {
		b, err := ReadSigned(file, receipt.MaxFile, textfile.Lines)
		if err != nil {
			return "", err
		}
		old, err := receipt.Read(b)
		if err != nil {
			return "", err
		}
		dates := ReadDates(file)
		dates.Keep(old)
		for {
			b, seen, err = renew(old, dates)
			if !mayBecomeFinal(err) || s.Now().Sub(begun) >= wait || ctx.Err() != nil {
				break
			}
			time.Sleep(pollInterval)
		}
		if errors.Is(err, errLost) {
			return "", office.Outage.Of(fmt.Errorf("%s: %w", file, err), "keep the receipt, which shows what the city signed, by the root.json or trust.json of its time. "+
				"If its officer has sent the record again (cityproof resend), the record's page has a new one")
		}
		if errors.Is(err, proof.ErrMismatch) {
			return "", office.Outage.Of(fmt.Errorf("%s: the log that this node shows has another entry in its place: %w", file, err),
				"keep the receipt. If the city lost its disk before this was final, publish the record again; otherwise run cityproof audit")
		}
		if missing, ok := errors.AsType[*client.NotFoundError](err); ok && strings.HasPrefix(missing.Path, "final") {
			return "", office.Outage.Of(fmt.Errorf("%s: too few witnesses have signed its entry so far: %w", file, err),
				"the receipt is unchanged, and nothing need be published again. Ask the node's operator which witnesses are silent; in an alliance, "+
					"cityproof alliance status names them. Once they are back: cityproof receipt renew "+file)
		}
		if err != nil {
			return "", office.Outage.Of(fmt.Errorf("%s: %w", file, err), "the receipt is unchanged; try again later: cityproof receipt renew "+file)
		}
		if err := ReplaceReceipt(file, old, b, dates); err != nil {
			return "", err
		}
		report(uint64(i+1), uint64(len(files)))
	}
	return seen, nil
}

// ReadSigned reads a file of signed bytes that may have been mailed, and returns what its strict
// parser takes. normalise is textfile.Lines or textfile.Trim. A file that is too large is refused
// like any other that is damaged.
func ReadSigned(file string, limit int64, normalise func([]byte) []byte) ([]byte, error) {
	b, err := userfile.ReadText(file, limit)
	if errors.As(err, new(*userfile.TooLargeError)) {
		return nil, office.Refusal.Of(err, TooLargeHint)
	}
	if err != nil {
		return nil, err
	}
	return normalise(b), nil
}

// ReadDates returns the dates that lie beside a receipt. Most have none.
func ReadDates(file string) *receipt.Dates {
	b, _ := userfile.ReadText(file+prooffile.DatesSuffix, prooffile.MaxDates)
	return prooffile.ParseDates(b)
}

// ReplaceReceipt writes a renewed receipt. If the old one was final, it first writes the file of
// dates, so that its time is never lost. A lone log has no date proofs, so its first witnessed receipt is kept whole.
func ReplaceReceipt(file string, old *receipt.Receipt, renewed []byte, dates *receipt.Dates) error {
	if old.Authority != nil {
		b, _ := json.Marshal(dates) // It has only texts.
		if err := durable.WriteFile(file+prooffile.DatesSuffix, append(b, '\n'), 0o644); err != nil {
			return err
		}
	} else if _, err := os.Lstat(file + ".old"); err != nil && isCosigned(old.Proof.Checkpoint) {
		b, _ := old.Format() // It has been parsed.
		if err := durable.WriteFile(file+".old", b, 0o644); err != nil {
			return err
		}
	}
	return durable.WriteFile(file, renewed, 0o644)
}

// isCosigned reports whether a head bears a signature under another name than its log's.
func isCosigned(note []byte) bool {
	n, err := checkpoint.ParseNote(note)
	return err == nil && slices.ContainsFunc(n.Sigs, func(s checkpoint.Signature) bool { return !strings.HasPrefix(n.Text, s.Name+"\n") })
}

// mayBecomeFinal reports whether a renewal that failed with err may succeed later. Just after a change of witnesses or keys, a node
// still shows a head from before it.
func mayBecomeFinal(err error) bool {
	var undecided *receipt.CouldNotTellError
	return client.IsNotFound(err) || errors.Is(err, authority.ErrCouldNotTell) || errors.As(err, &undecided)
}

// RenewAt proves that a receipt's entry is in the newest final head that a node knows. It returns the new receipt
// file and a sentence that names the witnesses. If known is not nil and has a newer standing than the node
// serves, the receipt takes that one.
func (s *Session) RenewAt(ctx context.Context, place string, v *root.Root, known *registry.State, old *receipt.Receipt) (file []byte, seen string, err error) {
	return s.renewAt(ctx, place, v, known, old, nil)
}

// renewAt also adds the entry's date proofs to dates, if that is not nil and the old receipt was final.
func (s *Session) renewAt(ctx context.Context, place string, v *root.Root, known *registry.State, old *receipt.Receipt, dates *receipt.Dates) (file []byte, seen string, err error) {
	was, err := checkpoint.Unverified(old.Proof.Checkpoint)
	if err != nil {
		return nil, "", err
	}
	now, err := s.Nodes.VerifiedFinalAt(ctx, place, v, was.Origin)
	if err != nil {
		return nil, "", err
	}
	if err := s.checkKept(ctx, place, v, now, old); err != nil {
		return nil, "", err
	}
	if old.Proof.Index >= now.Head.Size {
		return nil, "", &client.NotFoundError{From: place, Path: fmt.Sprintf("final head with entry %d", old.Proof.Index)}
	}
	log, _, err := client.LogAt(ctx, s.Nodes.Open, place, now.Head.Origin)
	if err != nil {
		return nil, "", err
	}
	path, err := tile.InclusionProof(ctx, log, old.Proof.Index, now.Head.Size)
	if err != nil {
		return nil, "", err
	}
	final, err := now.Trimmed.WithStanding(known, v)
	if err != nil {
		return nil, "", err
	}
	fresh := receipt.New(old.Statement, old.Body, old.Proof.Index, path, final.Checkpoint)
	fresh.Authority = final.Authority
	verdict, err := receipt.VerifyIn(fresh, v)
	if err != nil {
		return nil, "", err
	}
	if dates != nil && old.Authority != nil {
		versions, err := s.Roots(ctx, place, v)
		if err != nil {
			return nil, "", err
		}
		h := audit.NewHandovers(log, fresh.Proof.Checkpoint, verdict.Member, versions)
		date, err := h.Date(ctx, old.Proof.Index, dates)
		if err != nil {
			return nil, "", err
		}
		dates.Add(verdict.Leaf, date)
		h.Enclose(dates)
	}
	file, err = fresh.Format()
	return file, witnessesOf(verdict), err
}

var errLost = errors.New("the log no longer has this entry in its place")

// checkKept wraps errLost if a pilot has declared a loss, and its log went on without a receipt's entry.
func (s *Session) checkKept(ctx context.Context, place string, v *root.Root, now *client.VerifiedFinal, old *receipt.Receipt) error {
	if !v.IsPilot() && !v.IsGrown() || bytes.HasPrefix(old.Proof.Checkpoint, []byte(now.Head.Origin+"\n")) {
		return nil
	}
	versions, err := s.Roots(ctx, place, v)
	loss := cmp.Or(root.LossSince(versions, old.Proof.Checkpoint), root.Span(root.Losses(versions)))
	if loss == nil {
		return err
	}
	log, _, err := client.LogAt(ctx, s.Nodes.Open, place, now.Head.Origin)
	if err != nil {
		return err
	}
	for e, err := range tile.NewTree(log, now.Head.Size, now.Head.Root).Entries(ctx, old.Proof.Index) {
		if err != nil || bytes.Equal(e.Bytes, old.Statement) {
			return err
		}
		break
	}
	return fmt.Errorf("%w: the pilot was %s", errLost, loss)
}

// witnessesOf returns the sentence of a verdict that names the witnesses.
func witnessesOf(v *receipt.Verdict) (seen string) {
	for _, c := range v.Claims {
		if c.Name == receipt.ClaimWitness {
			seen = c.Text
		}
	}
	return seen
}
