package desk

import (
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file chooses the published records among which drafts are tried. An index takes half a
// millisecond for each, and few of a large town's thousands have any bearing on one draft.

// backdrop returns records as entries: those that stand, and the withdrawn namesakes of new records,
// whose public pages tell what has changed since those.
func backdrop(city *interview.City, records []interview.Record, drafts []*draft.Draft) (entries []index.Invented) {
	names := newNames(drafts)
	today := city.Now.UTC().Format(time.DateOnly)
	for _, r := range records {
		st := r.Statement
		continued := isContinued(r, names)
		if r.Stands() || continued {
			entries = append(entries, index.Invented{
				City: city.Workspace.City, Day: min(st.DeclaredAt.UTC().Format(time.DateOnly), today),
				Subject: st.Subject, Withdraws: continued, Provenance: st.Provenance,
				EffectiveOn: st.EffectiveOn.First().Format(time.DateOnly), Body: r.Body,
			})
		}
	}
	return entries
}

// newNames returns the names of the records that drafts begin.
func newNames(drafts []*draft.Draft) map[changes.NameKey]bool {
	names := map[changes.NameKey]bool{}
	for _, d := range drafts {
		if d.Operation == declaration.Publish {
			names[changes.KeyOf(d.Body)] = true
		}
	}
	delete(names, "")
	return names
}

func isContinued(r interview.Record, names map[changes.NameKey]bool) bool {
	return r.Body != nil && !r.Stands() && names[changes.KeyOf(r.Body)]
}

// bearingOn returns, in their order, the records that the drafts' pages or the marks that they
// change can depend on. It knows how the books that come with the program reach a record without a link.
// A new book that does so in another way needs a case here.
func bearingOn(records []interview.Record, drafts []*draft.Draft) (out []interview.Record) {
	links := linksOf(records, drafts)
	reached := links.reach()
	var setsLanguages, denies bool
	for _, body := range links.draftedBodies {
		setsLanguages = setsLanguages || body.GetMember() != nil
		denies = denies || body.GetCommitment().GetNegative() != nil
	}

	declared := map[string]bool{} // the codes of which a system that no draft touches is kept
	for _, r := range records {
		bears := reached[r.Key()]
		switch b := r.Body; {
		case b == nil || bears:
		case b.GetDeployment() != nil:
			isInUse := r.Stands() && b.GetDeployment().GetStatus() != declarationv1.Status_STATUS_RETIRED
			for _, term := range slices.Concat(b.GetDeployment().GetTech(), b.GetDeployment().GetCapabilities()) {
				// One system answers for the city whether it has a technology (O-25). Each may contradict a denial (O-35).
				answers := isInUse && r.Statement.Provenance != declaration.ImportedByOthers && !declared[term.GetCode()]
				declared[term.GetCode()] = declared[term.GetCode()] || answers
				bears = bears || answers || denies
			}
		case b.GetService() != nil, b.GetAssessment() != nil: // They must be in the city's languages (O-16).
			bears = setsLanguages
		default: // A city has few of the other kinds.
			bears = b.GetDataUse() == nil && b.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE
		}
		if bears {
			out = append(out, r)
		}
	}
	return out
}

// recordLinks has the links between a city's records and drafts, by their subjects.
type recordLinks struct {
	to, from map[string][]string
	bodies   map[string]*declarationv1.Body // of the published records

	drafted       map[string]bool       // also the withdrawn records that a draft continues
	draftedBodies []*declarationv1.Body // before and after
}

func linksOf(records []interview.Record, drafts []*draft.Draft) *recordLinks {
	l := &recordLinks{to: map[string][]string{}, from: map[string][]string{}, bodies: map[string]*declarationv1.Body{}, drafted: map[string]bool{}}
	add := func(subject string, body *declarationv1.Body) {
		for _, other := range (&draft.Draft{Body: body}).References() {
			l.to[subject] = append(l.to[subject], other)
			l.from[other] = append(l.from[other], subject)
		}
	}

	names := newNames(drafts)
	for _, r := range records {
		if r.Body != nil {
			l.bodies[r.Key()] = r.Body
			add(r.Key(), r.Body)
		}
		if isContinued(r, names) {
			l.drafted[r.Key()] = true
		}
	}
	for _, d := range drafts {
		subject := d.Subject.String()
		l.drafted[subject] = true
		l.draftedBodies = append(l.draftedBodies, d.Body, l.bodies[subject])
		add(subject, d.Body)
	}
	return l
}

// reach returns the drafted subjects, and all that a chain of links in either direction leads to. Some records name
// many others, or are named by many, and no page or rule looks through them from one of those to the next.
func (l *recordLinks) reach() map[string]bool {
	reached := map[string]bool{}
	var follow func(subject string)
	follow = func(subject string) {
		if reached[subject] {
			return
		}
		reached[subject] = true

		next := slices.Concat(l.to[subject], l.from[subject])
		switch b := l.bodies[subject]; {
		case l.drafted[subject]:
		case b.GetDataUse() != nil:
			next = l.to[subject]
		case b.GetCommitment() != nil, b.GetNotice().GetReport() != nil, b.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE:
			next = nil
		}
		for _, other := range next {
			follow(other)
		}
	}
	for subject := range l.drafted {
		follow(subject)
	}
	return reached
}

// recordsAround returns the published records that bear on numbered drafts of the page.
func (p *checkPage) recordsAround(city *interview.City, drafts []*draft.Draft) []interview.Record {
	if p.desk.book.Number() == 0 { // An alliance's own rules may look at anything.
		return city.Records
	}
	if main := city.Find(p.Batch.Drafts[0].Target); main != nil { // Its page is shown, even if only its data use changes.
		drafts = append(slices.Clip(drafts), &draft.Draft{Subject: main.Statement.Subject, Body: main.Body})
	}
	return bearingOn(city.Records, drafts)
}
