package desk

import (
	"crypto/sha256"
	"errors"
	"net/http"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows the rows that a saved draft has from a table, on the page on which she signs it.

// draftReview is the data of the template "draft-review".
type draftReview struct {
	Warned, Rows []*reviewRow
	IsCounted    bool // see update.Review

	boxes  int
	ticked []string // the keys of their rows
}

// readReview returns the review of a draft's rows and places, or nil if none comes from a table.
func readReview(f *file) (*update.Review, error) {
	var drafts []*draft.Draft
	for _, d := range f.Batch.Signed() {
		drafts = append(drafts, new(*d))
	}
	if err := f.desk.folder().AddMargins(f.name, f.content, drafts); err != nil {
		return nil, err
	}

	review, err := office.ReviewOf(f.Language, f.desk.folder(), drafts, publishedIn{f.Batch.City()})
	if errors.Is(err, update.ErrLongReview) {
		return nil, errLongReview()
	}
	return review, err
}

func errLongReview() error { return frame.Refuse(http.StatusUnprocessableEntity, "ticks.long") }

// publishedIn implements office.Published.
type publishedIn struct{ city *interview.City }

func (p publishedIn) Record(s declaration.Subject) *declarationv1.Body {
	if r := p.city.Find(s.String()); r != nil {
		return r.Body
	}
	return nil
}

func (p publishedIn) Attachment(sum [sha256.Size]byte) ([]byte, error) { return p.city.Attachment(sum) }

// draftReviewOf ticks the plain rows beforehand, because she has said of their table that all its rows may be public.
func draftReviewOf(l *words.Language, city words.Phrase, review *update.Review, t ticks) *draftReview {
	out := &draftReview{IsCounted: review.IsCounted}
	for _, row := range review.Rows {
		if review.IsCounted && !row.HasTick {
			continue
		}

		shown := reviewRowOf(l, city, row)
		if row.State == update.Missing {
			shown.About = append(shown.About, l.Say("update.missing"))
		}
		if row.HasTick {
			shown.Tick = t.box(tickField, row.Key, row.IsPlain())
			out.boxes++
		}
		if row.HasTick && shown.Tick.Chosen {
			out.ticked = append(out.ticked, row.Key)
		}

		if row.Doubt != "" {
			out.Warned = append(out.Warned, shown)
		} else {
			out.Rows = append(out.Rows, shown)
		}
	}
	return out
}

// leavesNothing reports whether a signature would publish none of some drafts, because no row has a tick.
func (r *draftReview) leavesNothing(drafts []*draft.Draft) bool {
	isTyped := func(d *draft.Draft) bool { return !namesRun(d) }
	return r.boxes > 0 && r.ticked == nil && !slices.ContainsFunc(drafts, isTyped)
}

// tick is the office.Office.Tick of the page's form.
func (r *draftReview) tick(*office.Source, *update.Review) ([]string, error) { return r.ticked, nil }
