package watch

import (
	"errors"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// repeats reports whether s is the notice that draft.Announce adds to a revision whose changes and
// reason were told. A revision has only one.
func (p *past) repeats(s *declaration.Statement, body *declarationv1.Body) bool {
	n := body.GetNotice()
	if s.Revision > 1 || n.GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE || len(n.GetAbout()) != 1 || news.UpdateOf(body) != "" {
		return false
	}
	about, _ := declaration.ParseSubject(n.GetAbout()[0]) // An invalid one has no reason.
	reason := p.reasons[about.String()].GetTexts()
	if len(reason) == 0 || s.DeclaredAt.Sub(p.newest[about].DeclaredAt).Abs() > time.Minute ||
		!slices.EqualFunc(n.GetText().GetTexts(), reason, func(text, why *declarationv1.Text) bool { return strings.HasPrefix(text.GetValue(), why.GetValue()) }) {
		return false
	}
	delete(p.reasons, about.String())
	return true
}

func isSystem(s declaration.Subject) bool {
	return s.Kind == declaration.Deployment || s.Kind == declaration.Service
}

// owner looks for Options.Words in what a record belongs to: the records that it is about, and the
// systems that list it. It returns Event.bodies: one that matches, nil for one that can't be read, or none.
func (h *history) owner(subject declaration.Subject, body *declarationv1.Body) []*declarationv1.Body {
	if isSystem(subject) { // Its places may stand in attachments.
		all, err := h.Sites(body)
		if err != nil {
			return []*declarationv1.Body{nil}
		}
		return []*declarationv1.Body{{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{Sites: all.Sites}}}}
	}
	links, listed := publication.Links(body), subject.Kind == declaration.DataUse || subject.Kind == declaration.Assessment
	for other, s := range h.city.past.newest {
		about := slices.Contains(links, other) || slices.Contains(body.GetNotice().GetAbout(), other.String())
		if about || listed && isSystem(other) {
			if b, err := h.matching(s); err != nil || b != nil && (about || slices.Contains(publication.Links(b), subject)) {
				return []*declarationv1.Body{b}
			}
		}
	}
	return nil
}

// matching returns the body of s if it has one of Options.Words, and else nil. It fetches each body once.
func (h *history) matching(s *declaration.Statement) (*declarationv1.Body, error) {
	known := h.city.past.matching
	if _, ok := known[s.BodySHA256]; !ok {
		raw, err := h.city.rawBody(h.ctx, h.src, s)
		if err != nil && !errors.Is(err, errErased) {
			return nil, err
		}
		known[s.BodySHA256] = nil
		if body, _, err := s.ReadBody(raw); err == nil && h.city.w.opts.Words.InBody(body) {
			known[s.BodySHA256] = body
		}
	}
	return known[s.BodySHA256], nil
}
