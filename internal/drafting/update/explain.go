package update

import (
	"crypto/sha256"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
)

// history implements changes.History and draft.Registry with the records of a comparison.
type history struct {
	c           *comparison
	withdrawals changes.Withdrawals
	last        map[declaration.Kind]uint32
	drafts      []*draft.Draft // that are being explained; the node lacks their files
}

func newHistory(c *comparison) *history {
	h := &history{c: c, last: map[declaration.Kind]uint32{}}
	for i, r := range c.log.Records {
		s := r.Statement
		h.withdrawals.Note(uint64(max(s.DeclaredAt.Unix(), 0))<<20+uint64(i), s, r.Body)
		h.last[s.Subject.Kind] = max(h.last[s.Subject.Kind], s.Subject.Number)
	}
	return h
}

func (h *history) Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date) {
	if r := h.c.bySubject[subject.String()]; r != nil {
		return r.Body, r.Statement.EffectiveOn
	}
	return nil, declaration.Date{}
}

func (h *history) WasOwn(subject declaration.Subject) bool {
	r := h.c.bySubject[subject.String()]
	return r != nil && (changes.Owns(r.Statement) || h.c.log.WasOwn != nil && h.c.log.WasOwn(subject))
}

func (h *history) Record(subject declaration.Subject) *declarationv1.Body {
	body, _ := h.Previous(subject)
	return body
}

func (h *history) Stands(subject declaration.Subject) bool {
	r := h.c.bySubject[subject.String()]
	return r == nil || r.Statement.Operation != declaration.Withdraw
}

func (h *history) Namesakes(kind declaration.Kind, key changes.NameKey) []declaration.Subject {
	return h.withdrawals.Namesakes(kind, key)
}

func (h *history) Sites(body *declarationv1.Body) (changes.Sites, error) {
	return places.Read(body, func(sum [sha256.Size]byte) ([]byte, error) {
		for _, d := range h.drafts {
			if i := slices.IndexFunc(d.Files, func(f draft.File) bool { return f.SHA256 == sum && f.Content != nil }); i >= 0 {
				return d.Files[i].Content, nil
			}
		}
		return h.c.attachment(sum)
	})
}

func (h *history) Next(kind declaration.Kind) (uint32, error) { return h.last[kind] + 1, nil }

// Lookup finds nothing: the drafts name published records by their subjects.
func (h *history) Lookup(declaration.Kind, string) (declaration.Subject, bool, error) {
	return declaration.Subject{}, false, nil
}

// explain gives the rows their changes, as they are if every missing row gets a yes.
func (c *comparison) explain() error {
	all, rows := Choices{Yes: map[string]bool{}}, map[string]*Row{}
	for i, r := range c.Rows {
		all.Yes[r.Key], rows[r.Key] = r.State == Missing, &c.Rows[i]
	}
	h := newHistory(c)
	for _, p := range c.pairs {
		if p.candidate == nil {
			continue
		}
		drafts, _, err := c.draftsFor(p, all)
		if err == nil {
			err = draft.Number(drafts, h)
		}
		if err != nil {
			return err
		}
		whole := rows[p.record.Key()]
		if c.isPlaces && whole == nil && drafts != nil {
			c.Lists = append(c.Lists, p.row(Changed))
			whole = &c.Lists[len(c.Lists)-1]
			for _, changed := range p.details {
				whole.Cells = append(whole.Cells, Cell{changed.Head + " (" + changed.Place + ")", changed.Value})
			}
		}
		if whole != nil && whole.State == Changed {
			whole.Cells = append(whole.Cells, c.addedTranslations(p, drafts)...)
		}
		h.drafts = drafts
		for i, list := range draft.Explain(drafts, h, c.opt.Now) {
			to := whole
			if slices.ContainsFunc(p.gone, func(r goneAssessment) bool { return r.Key() == drafts[i].Target }) {
				to = rows[drafts[i].Target]
			}
			if to != nil {
				to.Changes = append(to.Changes, list...)
			}
		}
	}
	c.addChangedDetails()
	return nil
}
