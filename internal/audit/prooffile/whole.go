package prooffile

import (
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// checkWhole checks that a file's receipts, which are true, are the last word under a head.
func (p *Proof) checkWhole(out *Result, head *absence.Head) error {
	found, err := head.VerifyWhole(p.whole, p.shown)
	if err != nil {
		return refuted(err, forgedHint)
	}
	out.City = head.City
	out.Claims = append(out.Claims,
		receipt.Claim{Name: "entries", Told: true, RestsOn: "the hashes from the entries to the first receipt's head",
			Text: fmt.Sprintf("the file holds the whole of %s under that head: %s", head.Origin, count(len(p.whole.Entries), "entry", "entries"))},
		receipt.Claim{Name: "since", Text: "what the city has logged after that head can't be told from this file"})
	if err := WholeError(found); err != nil {
		return err
	}
	out.LastWord = LastWords(found)
	out.noteLastWords(found, p.shown)
	return nil
}

const voidHint = "such an entry may be erased or void; cityproof history shows a record's versions, and cityproof audit lists void entries"

// WholeError returns nil if nothing is left out.
func WholeError(found *absence.LastWords) error {
	switch {
	case len(found.LeftOut) > 0:
		return refuted(fmt.Errorf("the log has entries that the file leaves out: %s", entryNames(found.LeftOut)), voidHint)
	case len(found.Open) > 0:
		return undecided(fmt.Errorf("these entries may say more, and they are out of order or the file has no text of them: %s", entryNames(found.Open)), voidHint)
	}
	return nil
}

// LastWords says what is proven. It always says until when, because an old head hides what followed.
func LastWords(found *absence.LastWords) string {
	h := found.Head
	when := "at a time that nobody states"
	if !h.Witnessed.IsZero() {
		when = "as witnessed at " + h.Witnessed.Format(time.RFC3339)
	} else if h.InPilot() {
		when = "as only the pilot's operator signed it at " + h.Time.Format(time.RFC3339)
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
	all := fmt.Sprintf("%s has entries about exactly %s, and none later than %s", log, count(len(found.Last), "commitment", "commitments"), entryNames(found.Last))
	if len(found.Erased) > 0 {
		all += "; the city has erased the text of " + entryNames(found.Erased)
	}
	return all
}
