package web

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// account tells what some revisions changed. "Save the proof" copies it into the proof file, so a
// page that shows it must give its Sources to the proof line.
type account struct {
	Steps []accountStep // newest first
	// Sources are the revisions of the steps, and the readable ones before them.
	Sources   []*index.Record
	ByReading bool // some day is an observer's word
	// Origin says who copied the record from where. Its receipt has only their ids.
	Origin words.Phrase
}

// accountStep is a revision with all its changes.
type accountStep struct {
	Name, When, Reason words.Phrase
	Changes            []*change
}

// account tells the changes of revisions. It skips those that changed nothing.
func (v *visit) account(ctx context.Context, revisions ...*index.Record) (*account, error) {
	revisions = distinct(revisions)
	slices.SortFunc(revisions, func(a, b *index.Record) int { return cmp.Compare(b.Index, a.Index) })
	out := &account{}
	if len(revisions) > 0 && isObserved(revisions[0]) {
		r := revisions[0]
		copied := join(" ", v.Say("observed.copied_from", "observer", v.cityName(r.City)), v.nameOfRegister(r.Body.GetSource().GetRegister()))
		out.Origin = join(" ", v.Say("observed.not_said", "name", v.owner(r)), v.Sentence(copied))
	}
	for _, r := range revisions {
		told, err := v.changesOf(ctx, r)
		if err != nil {
			return nil, err
		}
		if told == nil {
			continue
		}
		name := join(" · ", v.recordName(r), v.Say("pages.version", "version", r.Revision))
		out.Steps = append(out.Steps, accountStep{name, v.when(r), v.reason(r), told})
		out.Sources = append(out.Sources, r)
		out.ByReading = out.ByReading || r.ByReading
		before, err := v.view.Revision(ctx, r.Key(), int(r.Revision)-1)
		if err != nil && !errors.Is(err, index.ErrNotFound) {
			return nil, err
		}
		if err == nil && before.Body != nil {
			out.Sources = append(out.Sources, before)
		}
	}
	return out, nil
}

// changesOf tells each change of one revision.
func (v *visit) changesOf(ctx context.Context, r *index.Record) (told []*change, err error) {
	all, err := v.view.ChangesOf(ctx, r)
	for _, c := range all {
		told = append(told, v.newChange(c))
	}
	return told, err
}

// when gives the day of a revision. For a copy it gives two, and says which is which.
func (v *visit) when(r *index.Record) words.Phrase {
	if !r.ByReading {
		return words.Plain(v.Date(dayOf(r)))
	}
	return join(" · ", v.Say("account.read", "date", v.Date(dayOf(r))), v.Say("account.logged", "date", v.Date(loggedOn(r))))
}

// reason quotes a revision's reason, or returns nil. That of a copy is the observer's note.
func (v *visit) reason(r *index.Record) words.Phrase {
	text := v.quotation(r.Body.GetReason())
	switch {
	case text == nil:
		return nil
	case r.ByReading:
		return v.Say("observed.note", "text", text)
	}
	return v.Say("pages.reason", "text", text)
}

// succession names the records that took the place of a withdrawn one.
func (v *visit) succession(ctx context.Context, r *index.Record) (out []caveat, err error) {
	const most = 3
	if r.Operation != declaration.Withdraw {
		return nil, nil
	}
	successors, err := v.view.Successors(ctx, r)
	for _, next := range first(successors, most) {
		out = append(out, caveat{v.Say("account.successor", "date", v.Date(dayOf(next))), v.recordLink(next)})
	}
	return out, err
}
