package web

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// yearDecision is the changes of one effect that a member made on one day for the same reason. Without
// a reason, it is those of one revision.
type yearDecision struct {
	Day    string
	Reason words.Phrase
	Lines  []words.Phrase

	record, plainReason string         // of its newest change
	changes             []index.Change // the newest pageRows
	count               int            // of all its changes
}

// decisionsOf returns a member's newest decisions in the visit's year, and the number of all.
func decisionsOf(ctx context.Context, v *visit, city, effect string, most int) (newest []*yearDecision, all int, err error) {
	q := index.ChangeQuery{City: city, Effect: effect, Copied: new(false), Since: v.Day[:4] + "-01-01"}
	byKey := map[string]*yearDecision{} // nil for one that is only counted
	for total := 1; q.Offset < total && err == nil; q.Offset += index.MaxLimit {
		var part []index.Change
		v.view.Release()
		part, total, err = v.view.Changes(ctx, q)
		for _, c := range part {
			key, reason := v.occasion(c), c.Record.Body.GetReason()
			if len(reason.GetTexts()) == 0 {
				key = fmt.Sprint(c.Record.ID)
			}
			d := byKey[key]
			if d == nil && len(newest) < most {
				d = &yearDecision{Day: dayOf(c.Record), Reason: v.quotation(reason), record: c.Record.Key(), plainReason: v.Own(reason).String()}
				newest = append(newest, d)
			}
			byKey[key] = d
			if d != nil {
				d.changes, d.count = first(append(d.changes, c), pageRows), d.count+1
			}
		}
	}
	for _, d := range newest {
		for _, line := range v.lines(d.changes) {
			d.Lines = append(d.Lines, line.Text)
		}
		if d.count > pageRows {
			d.Lines = append(d.Lines, v.Say("pages.more", "n", d.count-pageRows))
		}
		d.changes = nil // They hold whole records.
	}
	return newest, len(byKey), err
}
