package erasure

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Order is what the officer has decided.
type Order struct {
	// Erase has revisions that Find has returned. Their notices are published in this order.
	Erase []*Revision
	// Keep has those among them whose records stay, with a mark in place of the words. See Keepable.
	Keep []*Revision

	Ground    declarationv1.ErasureGround
	Emergency bool
	Authority string
	Citation  string // may be empty
	// Reason must not repeat the words that go, and nor must Authority and Citation: see RepeatError.
	Reason string
	// Language is that of the reason. The default is English.
	Language string
	// Allows reports whether a word may stand in those texts, although only the erased ones have it. It may be nil,
	// and counts only in an order without words.
	Allows func(word string) bool
	// Contact is the workspace's. See ErrNoContact.
	Contact string
	// Again allows a revision that is erased already. So does an emergency, which ends the mirrors' 14 days.
	Again bool
}

// Proposal is what an order will do.
type Proposal struct {
	// Drafts has the notices, and then the amendments of the kept records. Publish them as one source.
	Drafts []*draft.Draft
	Kept   []*Omission
	// Erased has the order's revisions, and then those of Found.Reissued.
	Erased []*Revision
	// Erases is for office.ErasureAct.Source. If it has Stops, tell her of them before she signs.
	office.Erases
	// Columns has the headers that have the words. The cells under them stay.
	Columns []string
	// Traces finds her files that will still have what goes.
	Traces Traces
	// Left has the revisions that stay public, although they have the words or quote a chosen one.
	Left []*Revision
	// Duties has the rules that the erased texts show to be met. Found.Book has their titles.
	Duties []string
	// IsUrgent says that the nodes which copy the log obey at once.
	IsUrgent bool
	// HidesSystem says that a text of one of the city's own systems goes. See LostProofs.
	HidesSystem bool
	// Warnings include those of the search.
	Warnings Warnings
}

// LostProofs says which proofs of absence nobody can make after the erasure. By check N10 of
// docs/spec/README.md, any erased text ends those of a word, and an own system's those of a technology.
func (p *Proposal) LostProofs(l *words.Language) words.Phrase {
	ofWords := l.Say("order.erase.absence")
	if !p.HidesSystem {
		return ofWords
	}
	return words.Join(" ", ofWords, l.Say("order.erase.absence.system"))
}

// ErrErased means that an order names a revision that is erased, and does not say that it repeats one.
var ErrErased = errors.New("it is erased already")

// KeepError says that some records can't be kept without the words.
type KeepError struct {
	Revisions []*Revision
	Err       error // names each, and says why
}

func (e *KeepError) Error() string { return e.Err.Error() }

// Unwrap returns the causes.
func (e *KeepError) Unwrap() error { return e.Err }

// Keepable returns those of some revisions whose records would be lost with them. A notice of change
// that only quotes other words goes as a whole.
func Keepable(revisions []*Revision) []*Revision {
	return slices.DeleteFunc(slices.Clone(revisions), func(r *Revision) bool {
		return !r.IsLive || !r.IsPublic() || isNoticeOfChange(r.Body) && !r.HasWords
	})
}

// Plan returns the drafts of an order, and what they leave public. Its errors are ErrErased,
// *RepeatError and *KeepError.
func Plan(found *Found, o Order, now time.Time) (*Proposal, error) {
	if !o.Again && !o.Emergency && slices.ContainsFunc(o.Erase, func(r *Revision) bool { return r.ErasedBy != nil }) {
		return nil, ErrErased
	}
	if err := o.checkTexts(found.name); err != nil {
		return nil, err
	}
	traces := tracesOf(found, o)
	reissued := slices.DeleteFunc(slices.Clone(found.Reissued), func(r *Revision) bool { return slices.Contains(o.Erase, r) })
	o.Erase = slices.Concat(o.Erase, reissued)
	o.Keep = slices.Concat(o.Keep, reissued)

	kept, err := omissions(o, found.words, now)
	if err != nil {
		return nil, err
	}
	if found.name.whole == nil {
		if err := o.checkGuessedNames(found, kept); err != nil {
			return nil, err
		}
	}

	p := &Proposal{Kept: kept, Erased: o.Erase, Traces: traces, IsUrgent: declaration.IsUrgent(o.erasure()), Warnings: slices.Clone(found.Warnings)}
	p.Erases = office.Erases{Column: found.column}
	if found.column == nil { // On the stop list, a cell such as "Yes" would stop everything.
		p.Stops = stopsOf(found, o)
	}
	p.addDrafts(found, o)
	p.noteLeft(found)
	return p, nil
}

// addDrafts fills in the drafts, and what they cost.
func (p *Proposal) addDrafts(found *Found, o Order) {
	var quotes, amendments, notices []*draft.Draft
	for _, k := range p.Kept {
		k.giveReason(o.Reason)
		amendments = append(amendments, k.Draft)
		p.Columns = append(p.Columns, k.columns...)
		if found.name.whole != nil {
			p.Warnings.noteParts(k.Of, found.name, k.remaining())
		}
	}
	for _, r := range o.Erase {
		if found.column != nil && r.withoutColumn == nil { // See FindColumn.
			quotes = append(quotes, o.notice(r.Record))
		} else {
			notices = append(notices, o.notice(r.Record))
		}
		p.Duties = append(p.Duties, r.Duties...)
		p.HidesSystem = p.HidesSystem || absence.Entry{Statement: r.Statement}.MayBeSystem()
	}

	// A reader who met an amendment first would see the words as its change.
	p.Drafts = slices.Concat(quotes, notices, amendments)
	p.Duties = slices.Compact(slices.Sorted(slices.Values(p.Duties)))
	p.Columns = slices.Compact(slices.Sorted(slices.Values(p.Columns)))
}

// noteLeft fills in what stays public.
func (p *Proposal) noteLeft(found *Found) {
	isErased := map[*Revision]bool{}
	for _, r := range p.Erased {
		isErased[r] = true
	}
	for _, r := range found.Revisions {
		isQuote := slices.ContainsFunc(found.Quotes, func(q Quote) bool { return q.Revision == r })
		if !r.IsPublic() || isErased[r] {
			continue
		}
		if r.HasWords || isQuote {
			p.Left = append(p.Left, r)
		}
		if found.name.whole != nil && !r.HasWholeWords && isSearched(r.Body) {
			p.Warnings.noteParts(r, found.name, r.texts())
		}
	}
}

func omissions(o Order, sought string, now time.Time) (kept []*Omission, _ error) {
	failed := &KeepError{}
	for _, r := range o.Keep {
		if r.withoutColumn != nil {
			kept = append(kept, r.withoutColumn)
			continue
		}
		omission, err := omit(r, sought, o.Contact, now)
		if err != nil {
			failed.Revisions = append(failed.Revisions, r)
			failed.Err = errors.Join(failed.Err, fmt.Errorf("%s: %w", r.Statement.Subject, err))
			continue
		}
		kept = append(kept, omission)
	}
	if failed.Err != nil {
		return nil, failed
	}
	return kept, nil
}

func (o Order) erasure() *declarationv1.Erasure {
	e := &declarationv1.Erasure{Ground: &o.Ground, Authority: &o.Authority}
	if o.Citation != "" {
		e.Citation = &o.Citation
	}
	if o.Emergency {
		e.Emergency = new(true)
	}
	return e
}

// notice returns the notice that erases a revision.
func (o Order) notice(rec *client.Record) *draft.Draft {
	erasure := o.erasure()
	erasure.Leaf, erasure.BodySha256 = rec.Hash[:], rec.Statement.BodySHA256[:]
	language := cmp.Or(o.Language, "en")
	body := &declarationv1.Body{Language: &language, Record: &declarationv1.Body_Notice{Notice: &declarationv1.Notice{
		Type:    declarationv1.NoticeType_NOTICE_TYPE_ERASURE.Enum(),
		About:   concerned(rec),
		Text:    &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: &language, Value: &o.Reason}}},
		Erasure: erasure,
	}}}
	return &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: body}
}

// concerned returns the record to erase and those that it is about. Their pages then point to the
// gap, which they could not find once the body is gone.
func concerned(rec *client.Record) []string {
	const most = 50 // of Notice.about
	b := rec.Body
	all := slices.Concat([]string{rec.Statement.Subject.String()},
		b.GetNotice().GetAbout(), b.GetAssessment().GetCovers(), b.GetCommitment().GetScope())
	return all[:min(len(all), most)]
}
