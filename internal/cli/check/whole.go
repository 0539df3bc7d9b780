package check

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/serve/describe"
	browser "github.com/cityproof/cityproof/internal/serve/verifier"
)

const voidHint = "such an entry may be erased or void; cityproof history shows a record's versions, and cityproof audit lists void entries"

func (d *dossier) writeCommitments(ctx context.Context, a *app.App) error {
	told, err := describe.CommitmentsDossier(ctx, d.register, d.lang, d.city)
	if errors.Is(err, describe.ErrLongHistory) {
		return app.Unknown(fmt.Errorf("the commitments of %s do not fit into one dossier, which holds %d receipts", d.city, browser.MaxReceipts), "cityproof archive saves its log")
	}
	if err != nil {
		return err
	}
	if len(told.Sources) == 0 {
		first, err := d.firstHeld(ctx)
		if err != nil {
			return err
		}
		told.Sources = append(told.Sources, first)
	}
	return d.writeWhole(ctx, a, told, absence.Commitments)
}

// writeWhole saves an account with the proof that it has the last word about its records.
func (d *dossier) writeWhole(ctx context.Context, a *app.App, told *describe.Dossier, about string) (err error) {
	var head *absence.Head
	receipts := make([]*receipt.Receipt, len(told.Sources))
	for i, rec := range told.Sources {
		if receipts[i], head, err = d.receipt(ctx, rec); err != nil {
			return err
		}
	}
	whole, err := collect(d, func() (*absence.Whole, error) { return head.CollectWhole(ctx, d.log.Source, about) })
	if err != nil {
		return err
	}
	found, err := head.VerifyWhole(whole, receipts)
	if err != nil {
		return err
	}
	for _, e := range found.LeftOut { // The index has no text of them.
		whole.Admitted = append(whole.Admitted, e.Index)
	}
	found.Open, found.LeftOut = append(found.Open, found.LeftOut...), nil
	if err := describe.AddLastWords(ctx, d.register, told, found); err != nil {
		return err
	}
	if err := d.write(ctx, a, told, browser.Contents{Whole: whole}); err != nil {
		return err
	}
	if err := wholeError(found); err != nil {
		return err
	}
	a.Say("%s", a.Fit("It shows that "+lastWords(found)+"."))
	return nil
}

// wholeError returns nil if nothing is left out.
func wholeError(found *absence.LastWords) error {
	switch {
	case len(found.LeftOut) > 0:
		return app.Refused(fmt.Errorf("the log has entries that the file leaves out: %s", entryNames(found.LeftOut)), voidHint)
	case len(found.Open) > 0:
		return app.Unknown(fmt.Errorf("these entries may say more, and the file has no text of them: %s", entryNames(found.Open)), voidHint)
	}
	return nil
}

// lastWords says what is proven. It always says until when, because an old head hides what followed.
func lastWords(found *absence.LastWords) string {
	h := found.Head
	when := "at a time that nobody states"
	if !h.Witnessed.IsZero() {
		when = "as witnessed at " + h.Witnessed.Format(time.RFC3339)
	} else if !h.Time.IsZero() {
		when = "as only the city signed it at " + h.Time.Format(time.RFC3339)
	}
	log := fmt.Sprintf("the log of %s, %s,", h.City, when)
	switch {
	case found.About == absence.Records:
		return log + " has no later entry about " + entryNames(found.Last)
	case len(found.Last) == 0:
		return log + " has no entry about a commitment"
	}
	all := fmt.Sprintf("%s has entries about exactly %s, and none later than %s", log, term.Count(len(found.Last), "commitment", "commitments"), entryNames(found.Last))
	if len(found.Erased) > 0 {
		all += "; the city has erased the text of " + entryNames(found.Erased)
	}
	return all
}

// checkWhole is checkReceipt for the proof that a file's receipts are the last word.
func (v *verifier) checkWhole(a *app.App, r *toVerify) *verified {
	out := &verified{File: r.name, Verdict: "true", Claims: []receipt.Claim{}}
	head, err := v.headOf(a, r.shown...)
	if err != nil {
		return out.fail(err)
	}
	found, err := head.VerifyWhole(r.whole, r.shown)
	if err != nil {
		return out.fail(app.Refused(err, forgedHint))
	}
	out.City = head.City
	out.Claims = append(out.Claims,
		receipt.Claim{Name: "entries", Told: true, RestsOn: "the hashes from the entries to the first receipt's head",
			Text: fmt.Sprintf("the file holds the whole of %s under that head: %s", head.Origin, term.Count(len(r.whole.Entries), "entry", "entries"))},
		receipt.Claim{Name: "since", Text: "what the city has logged after that head can't be told from this file"})
	if err := wholeError(found); err != nil {
		return out.fail(err)
	}
	out.LastWord = lastWords(found)
	return out
}
