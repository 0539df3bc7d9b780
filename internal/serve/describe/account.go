package describe

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// account tells what some revisions changed. A page that shows it must give its Sources to the proof
// line, so that a saved proof has both sides of each change.
type account struct {
	Steps []accountStep // newest first
	// Sources are the revisions of the steps, and the readable ones before them.
	Sources []*index.Record
}

// accountStep is a revision with all its changes.
type accountStep struct {
	Name, When, Reason words.Phrase
	Changes            []*Change
}

// accountOf tells the changes of revisions. It skips those that changed nothing.
func accountOf(ctx context.Context, rd *Reader, revisions ...*index.Record) (*account, error) {
	revisions = distinct(revisions)
	slices.SortFunc(revisions, func(a, b *index.Record) int { return cmp.Compare(b.Index, a.Index) })
	out := &account{}
	for _, r := range revisions {
		told, err := changesOf(ctx, rd, r)
		if err != nil {
			return nil, err
		}
		if told == nil {
			continue
		}
		name := words.Join(" · ", RecordName(rd.Language, r), rd.Say("pages.version", "version", r.Revision))
		out.Steps = append(out.Steps, accountStep{name, dateOfRevision(rd.Language, r), reasonOf(rd.Language, r), told})
		out.Sources = append(out.Sources, r)
		before, err := rd.View.Revision(ctx, r.Key(), int(r.Revision)-1)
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
func changesOf(ctx context.Context, rd *Reader, r *index.Record) (told []*Change, err error) {
	all, err := rd.View.ChangesOf(ctx, r)
	for _, c := range all {
		told = append(told, NewChange(rd, c))
	}
	return told, err
}

// dateOfRevision gives the day of a revision. For a copy it gives two, and says which is which.
func dateOfRevision(l *words.Language, r *index.Record) words.Phrase {
	if !r.ByReading {
		return words.Plain(l.Date(r.KnownOn))
	}
	return words.Join(" · ", l.Say("account.read", "date", l.Date(r.KnownOn)), l.Say("account.logged", "date", l.Date(LoggedOn(r))))
}

// reasonOf quotes a revision's reason, or returns nil. That of a copy is the observer's note.
func reasonOf(l *words.Language, r *index.Record) words.Phrase {
	text := Quotation(l, r.Body.GetReason())
	switch {
	case text == nil:
		return nil
	case r.ByReading:
		return l.Say("observed.note", "text", text)
	}
	return l.Say("pages.reason", "text", text)
}

// succession names the records that took the place of a withdrawn one.
func succession(ctx context.Context, rd *Reader, r *index.Record) (out []Caveat, err error) {
	const most = 3
	if r.Operation != declaration.Withdraw {
		return nil, nil
	}
	successors, err := rd.View.Successors(ctx, r)
	for _, next := range first(successors, most) {
		out = append(out, Caveat{rd.Say("account.successor", "date", rd.Date(next.KnownOn)), RecordLink(rd, next)})
	}
	return out, err
}

// first returns up to n elements from the start of s.
func first[S ~[]E, E any](s S, n int) S { return s[:min(n, len(s))] }
