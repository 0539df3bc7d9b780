package prooffile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Keys are what a reader trusts. With both Root and Trust, a receipt without an authority is checked
// by Trust.
type Keys struct {
	Root  *root.Root
	Trust *receipt.Trust
	// Others are more versions of root.json, from anywhere. Only those that are linked to Root count.
	Others []*root.Root
	// Now is the reader's time, or zero. It changes no verdict, but a Summary says if Root has expired by then.
	Now time.Time
	// Registry is the newest that the reader has replayed, or nil. It changes no verdict either, but a Summary
	// tells of a fork or a departure that it has recorded since a file was written.
	Registry *roster.Roster
}

// Beside returns the versions before v that lie in one folder, as a user's settings or an archive
// keep them. read takes a path in that folder.
func Beside(v *root.Root, read func(name string) ([]byte, error)) (found []*root.Root) {
	for n := max(1, v.Version-maxVersions); n < v.Version; n++ {
		for _, pattern := range []string{"root.%d.json", "roots/%d.json"} {
			b, _ := read(fmt.Sprintf(pattern, n)) // Any of them may be missing.
			if older, err := root.Parse(textfile.Trim(b)); err == nil {
				found = append(found, older)
			}
		}
	}
	return found
}

// Check gives the verdict on one proof.
//
// If Root can't tell, a later version decides, provided that Root's holders have led to it. An earlier
// one only explains: its witnesses may have lost their keys since, so it never makes a proof true.
func (k Keys) Check(p *Proof) *Result {
	if p.Unread != nil || k.Root == nil || p.Receipt.Authority == nil && k.Trust != nil {
		return p.checkAlone(k.Trust)
	}
	others := k.Others
	if p.file != nil {
		others = slices.Concat(others, p.file.versions)
	}
	known := root.Before(k.Root, others)
	out := p.check(known, nil)
	if out.Verdict != CouldNotTell {
		return out
	}
	if all := root.After(known, others); len(all) > len(known) {
		newest := all[len(all)-1]
		known, out = all, p.check(all, nil)
		out.Claims = append(out.Claims, receipt.Claim{Name: "root", Told: true, RestsOn: "the signatures of the root holders, from version to version",
			Text: fmt.Sprintf("version %d of root.json, with the fingerprint %s, follows from your version %d", newest.Version, newest.ID, k.Root.Version)})
	}
	if out.Verdict == CouldNotTell && k.Root.IsPilot() && slices.ContainsFunc(others, func(v *root.Root) bool { return v.IsGrown() && v.Terms.Alliance == k.Root.Terms.Alliance }) {
		return out.fail(undecided(root.ErrUnconfirmed, root.ConfirmAdvice))
	}
	for n := len(known) - 1; n > 0 && out.Verdict == CouldNotTell; n-- {
		if known[n-1].SameSigners(known[n]) {
			continue
		}
		if then := p.check(known[:n], nil); then.Verdict == True {
			return out.fail(replaced(then, known[n], root.Span(root.Losses(known[n-1:]))))
		}
	}
	if out.Verdict == CouldNotTell && p.file != nil && len(p.file.versions) > 0 && p.file.versions[0].Terms.Alliance != k.Root.Terms.Alliance {
		return out.fail(undecided(fmt.Errorf("it says that it is of another alliance than your root.json: %w", out.Err),
			"get that alliance's root.json through a channel that you trust, and give it as --root"))
	}
	return out
}

// checkAlone explains a proof from before a lone log's loss, whose keys the trust file no longer has.
func (p *Proof) checkAlone(t *receipt.Trust) *Result {
	out := p.check(nil, t)
	if out.Verdict != CouldNotTell || p.Unread != nil || t == nil {
		return out
	}
	head, _ := checkpoint.Unverified(p.Receipt.Proof.Checkpoint)
	if loss := root.Span(t.Losses(head.Origin)); loss != nil && t.Continues(head.Origin) {
		return out.fail(undecided(fmt.Errorf("it is from before the log was %s", loss), "run cityproof receipt renew FILE, or give --trust the earlier trust.json"))
	}
	return out
}

// replaced explains a result that is true only by the version before next.
func replaced(then *Result, next *root.Root, loss *root.Loss) error {
	who, when := "witnesses were", ""
	if then.By.SameWitnesses(next) {
		who = "registry was"
	}
	if at := cmp.Or(then.Dated, then.seen); !at.IsZero() {
		when = "; its witnesses date it " + at.Format(time.RFC3339)
	}
	if loss != nil {
		when += ". The pilot was " + loss.String()
	}
	return undecided(fmt.Errorf("it is true by version %d of root.json, whose %s replaced%s. Former keys prove nothing alone, so renew the receipt or dossier (cityproof receipt renew)", then.By.Version, who, when),
		"nothing in it was found false. Run cityproof receipt renew FILE; if the alliance has ended, add --node with the folder of its archive")
}

// check verifies p by the last of some versions that follow each other or, without any, by t.
func (p *Proof) check(versions []*root.Root, t *receipt.Trust) *Result {
	out := &Result{File: p.Name, Verdict: True, Claims: []receipt.Claim{}}
	if len(versions) > 0 {
		out.By = versions[len(versions)-1]
	}
	if p.shown == nil {
		return out.failClaim(p.checkReceipt(out, versions, t))
	}
	var head *absence.Head
	for _, r := range slices.Backward(p.shown) {
		var err error
		if head, err = absence.HeadOf(r, out.By, t); err != nil {
			return out.fail(err)
		}
	}
	if out.seen = head.Witnessed; p.whole != nil {
		return out.fail(p.checkWhole(out, head))
	}
	return out.fail(p.checkAbsence(out, head))
}

func (p *Proof) checkReceipt(out *Result, versions []*root.Root, t *receipt.Trust) error {
	if p.Enclosed && p.file.isUncovered {
		defer out.untold("page", "what this file displays in a browser was not checked; only the record in its receipt is signed")
	}
	if p.Unread != nil {
		return p.Unread
	}
	v, err := p.verifyReceipt(versions, t)
	out.fill(v)
	untold, isUntold := errors.AsType[*receipt.CouldNotTellError](err)
	switch {
	case err == nil:
		out.Signed, out.Body = v, p.Receipt.Body
	case isUntold && p.Bodyless && untold.Claim == receipt.ClaimBody:
		out.untold(receipt.ClaimBody, "what the entry commits to was not looked at: give it with --body")
	default:
		return err
	}
	out.noteReceipt(p.Receipt, v)
	if out.By == nil {
		out.noteTrust(t, v)
	} else {
		out.noteAlliance(versions, v)
		out.note(p.Enclosed && mayFollowALoss(versions[0]), Line{Kind: "versions"})
	}
	return nil
}

func (p *Proof) verifyReceipt(versions []*root.Root, t *receipt.Trust) (*receipt.Verdict, error) {
	if len(versions) > 0 {
		v, err := receipt.VerifyIn(p.Receipt, versions[len(versions)-1])
		if err == nil && p.file != nil {
			v.Date(p.Receipt, p.file.dates, versions)
		}
		return v, err
	}
	v, err := receipt.Verify(p.Receipt, t)
	if falsified, ok := errors.AsType[*receipt.FalseError](err); ok && t.LacksSigner(falsified.Err.Error()) {
		falsified.Err = fmt.Errorf("%w: %w", falsified.Err, ErrUnlisted)
	}
	return v, err
}

// ErrUnlisted is wrapped if a newer trust file may list a receipt's signer.
var ErrUnlisted = errors.New("the trust file does not list that key")
