package news

import (
	"cmp"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ErasureWindow is how far from an erasure's first notice its other entries may have been signed.
const ErasureWindow = time.Hour

// Version names one revision of a record.
type Version struct {
	Subject  declaration.Subject
	Revision uint32
}

// Erasure is what one order has erased: the notices with the same ground, authority and reason that
// were signed within ErasureWindow of the first, and the amendments that keep their records.
type Erasure struct {
	// Notices and Amendments have the positions that ErasureFinder was given, in that order.
	Notices, Amendments []int
	// Erased has each revision that the notices name, once.
	Erased []Version

	began time.Time // when the first notice was signed
}

func (e *Erasure) isNear(signed time.Time) bool { return signed.Sub(e.began).Abs() <= ErasureWindow }

// Records returns the records that lose a text, by their number. Promises come first, because a lost
// one may hide a weakening, and notices last, because most of them only quote the others.
func (e *Erasure) Records() []declaration.Subject {
	all := make([]declaration.Subject, len(e.Erased))
	for i, version := range e.Erased {
		all[i] = version.Subject
	}

	rank := map[declaration.Kind]int{declaration.Commitment: -2, declaration.Deployment: -1, declaration.Notice: 1}
	slices.SortFunc(all, func(a, b declaration.Subject) int {
		return cmp.Or(rank[a.Kind]-rank[b.Kind], cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Number, b.Number))
	})
	return slices.Compact(all)
}

// ErasureTitle returns the headline of a city's erasure.
func ErasureTitle(l *words.Language, city words.Phrase, revisions, records int) words.Phrase {
	return l.Say("news.erasure", "city", city,
		"versions", l.Say("news.erasure.versions", "n", revisions), "records", l.Say("news.erasure.records", "n", records))
}

// ErasureFinder groups the entries of one log into erasures. Give it the notices in the order of the
// log, and the amendments at any time. The zero value is ready to use.
type ErasureFinder struct {
	all        []*Erasure
	newest     map[erasureOrder]*Erasure
	erasing    map[erasedFor][]*Erasure
	amendments []amendment
}

// erasureOrder is what the notices of one erasure share.
type erasureOrder struct {
	ground            declarationv1.ErasureGround
	authority, reason string
}

// erasedFor is a revision with a reason for erasing it.
type erasedFor struct {
	version Version
	reason  string
}

type amendment struct {
	position int
	replaces erasedFor
	signed   time.Time
}

// firstText ignores the language, because an amendment gives the order's reason under that of its record.
func firstText(t *declarationv1.LocalizedText) string {
	if len(t.GetTexts()) == 0 {
		return ""
	}
	return t.GetTexts()[0].GetValue()
}

// AddNotice adds a valid notice of erasure, with the revision that it erases.
func (f *ErasureFinder) AddNotice(position int, s *declaration.Statement, body *declarationv1.Body, erased Version) {
	if f.newest == nil {
		f.newest = map[erasureOrder]*Erasure{}
		f.erasing = map[erasedFor][]*Erasure{}
	}

	notice := body.GetNotice()
	order := erasureOrder{notice.GetErasure().GetGround(), notice.GetErasure().GetAuthority(), firstText(notice.GetText())}
	e := f.newest[order]
	if e == nil || !e.isNear(s.DeclaredAt) {
		e = &Erasure{began: s.DeclaredAt}
		f.newest[order] = e
		f.all = append(f.all, e)
	}
	e.Notices = append(e.Notices, position)

	key := erasedFor{erased, order.reason}
	if !slices.Contains(f.erasing[key], e) {
		f.erasing[key] = append(f.erasing[key], e)
		e.Erased = append(e.Erased, erased)
	}
}

// AddAmendment offers any revision. It keeps a record if it is an amendment that directly follows an
// erased revision, and gives the reason of that order. One that weakens is news of its own.
func (f *ErasureFinder) AddAmendment(position int, s *declaration.Statement, body *declarationv1.Body, weakens bool) {
	reason := firstText(body.GetReason())
	if s.Operation != declaration.Amend || reason == "" || weakens {
		return
	}

	before := Version{s.Subject, s.Revision - 1}
	f.amendments = append(f.amendments, amendment{position, erasedFor{before, reason}, s.DeclaredAt})
}

// Finish returns the erasures in the order of their first notices. Call it once, after the last entry.
func (f *ErasureFinder) Finish() []*Erasure {
	for _, a := range f.amendments {
		candidates := f.erasing[a.replaces]
		at := slices.IndexFunc(candidates, func(e *Erasure) bool { return e.isNear(a.signed) })
		if at >= 0 {
			candidates[at].Amendments = append(candidates[at].Amendments, a.position)
		}
	}
	return f.all
}
