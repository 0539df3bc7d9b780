package describe

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// MaxRelated is how many linked records, parties or rights a record's page lists.
const MaxRelated = 20

// Description is all that is told of one revision.
type Description struct {
	*Summary
	Caveats []Caveat
	Sheet   *sheet // nil if it has no description
	// IsAnswered is false if the page shows the record's fields in place of the next five.
	IsAnswered bool
	Questions  []question   // those that have an answer
	Open       []words.Link // the parts of the line that names the others
	Refusal    []words.Phrase
	Rights     []Field
	Facts      []Field
	Where      *where       // nil if the record names no place
	Places     *PlaceTable  // see AddPlaces
	Imported   words.Phrase // says that the city has imported it
	Original   string       // the address of the entry that it was imported from
	Namesakes  *Namesakes   // see AddNamesakes
	Related    []Related
	Report     *annualReport // nil for other records
	Details    []Field
	Account    *account
	Sources    []*index.Record // the revisions that it is made from, this one first

	Linked, Assessments []*index.Record // the records that it names or that name it, and the assessments among them

	standing   words.Phrase // its first line
	tellsWhat  bool         // an answer says what kind of system it is
	isOutdated bool         // of an assessment: a system that it covers was weakened later
}

// AsksQuestions reports whether the record's page answers the questions of a resident.
func (p *Description) AsksQuestions() bool {
	namesNoData := p.Body.GetService() != nil && len(p.Body.GetService().GetDataUses()) == 0
	return p.HasData && !namesNoData && p.Operation != declaration.Withdraw
}

// Related is a link with a line that says what it leads to.
type Related struct {
	Link words.Link
	What words.Phrase
}

// newDescription returns the summary of a revision and its neighbours.
func newDescription(ctx context.Context, rd *Reader, r *index.Record) (p *Description, err error) {
	p = &Description{Sources: []*index.Record{r}}
	if p.Summary, err = Summarise(ctx, rd, r); err != nil {
		return nil, err
	}
	p.Linked, p.Assessments, err = neighbours(ctx, rd.View, r)
	p.restsOn(p.Assessments)
	p.alone = standsAlone(r, p.Linked)
	p.Sheet, p.hasSheet = sheetOf(rd, p.Summary), true
	if detailsFile(r.Body) != nil { // The table of places has those columns.
		p.take(declaration.DetailsMeaning)
	}
	p.Details = detailsWith(rd, r, p.Linked, withoutTallies(r, declaration.Words(r.Body)))
	return p, err
}

// Revision describes r, except for what AddAnswers adds. newest is its record's newest
// revision, and the same pointer if r is that. pinned says that the reader has asked for this very
// revision. otherSide is what other members say of it, and joins the caveats.
func Revision(ctx context.Context, rd *Reader, r, newest *index.Record, pinned bool, otherSide []Caveat) (*Description, error) {
	p, err := newDescription(ctx, rd, r)
	if err != nil {
		return nil, err
	}
	if err := addRelated(ctx, rd, p, p.Linked); err != nil {
		return nil, err
	}
	if r == newest {
		p.Change, err = mainChange(ctx, rd, r.Key())
	} else {
		p.Caveats, err = superseded(ctx, rd, r, newest)
	}
	if err != nil {
		return nil, err
	}
	successors, err := succession(ctx, rd, r)
	p.Caveats = slices.Concat(p.Caveats, caveatsOf(rd, r), requestCaveats(rd, r), successors)
	p.Imported, p.Original = importedBy(rd, r), sourceAddress(r)
	if err = cmp.Or(err, addRemarks(ctx, rd, p), addWarnings(ctx, rd, p), addLaterWeakenings(ctx, rd, p, p.Linked)); err != nil {
		return nil, err
	}
	served, unread := servedCaveats(ctx, rd, r)
	p.Caveats = slices.Concat(p.Caveats, otherSide, served)
	p.Where, err = whereOf(ctx, rd, p.Summary, pinned)
	if err = cmp.Or(unread, err, addGaps(ctx, rd, p)); err != nil {
		return nil, err
	}
	if !IsObserved(r) {
		return p, addChanges(ctx, rd, p)
	}
	if p.alone && r == newest && p.AsksQuestions() {
		p.divide(rd.Language, useQuestions(rd.Language, p.Summary))
	}
	return p, nil
}

// addRelated lists the linked records. A report shows its systems in a section of their own.
func addRelated(ctx context.Context, rd *Reader, p *Description, linked []*index.Record) (err error) {
	if p.Report, err = annualReportOf(ctx, rd, p.Record, linked); p.Report != nil {
		p.Link.Text = rd.Say("pages.pair", "name", p.Member.Link.Text, "value", p.Link.Text)
		linked = slices.DeleteFunc(slices.Clone(linked), func(r *index.Record) bool { return r.Subject.Kind == declaration.Deployment })
	}
	for _, other := range first(linked, MaxRelated) {
		p.Related = append(p.Related, relatedTo(rd, p.Record, other))
	}
	return err
}

// addChanges tells the changes of the revision, and of the others that the page speaks of.
func addChanges(ctx context.Context, rd *Reader, p *Description) (err error) {
	revisions := []*index.Record{p.Record}
	if p.Change != nil {
		if err := AddSources(ctx, rd, p.Change); err != nil {
			return err
		}
		p.Sources = append(p.Sources, p.Change.sources...)
		if p.weakenings, p.OlderWeakenings, err = weakenings(ctx, rd, p.Key()); err != nil {
			return err
		}
		for _, c := range append(p.weakenings, p.Change) {
			revisions = append(revisions, c.Stored.Record)
		}
	}
	if p.Account, err = accountOf(ctx, rd, revisions...); err != nil {
		return err
	}
	p.Sources = append(p.Sources, p.Account.Sources...)
	return nil
}

// AddAnswers adds what IsAnswered stands for, and the first line. Call it once, and only if AsksQuestions holds.
func AddAnswers(rd *Reader, p *Description) {
	d := p.Body.GetDeployment()
	p.tellsWhat = len(d.GetCapabilities())+len(d.GetTech())+len(d.GetPurpose()) > 0
	all := append(questionsOf(rd, p.Summary, p.Assessments), historyOf(rd, p.Summary)...)
	// The first line and the facts have the rest of that answer.
	p.divide(rd.Language, slices.DeleteFunc(all, func(q question) bool { return q.topic == "what" && !p.tellsWhat }))
	p.IsAnswered, p.standing, p.Facts = true, standingOf(rd, p), factsOf(rd, p.Summary)
	p.Refusal, p.Rights = rightsOf(rd.Language, p.Summary)
}

// OtherUses returns the data uses that r names, withdrawn or not, and that are not among the known records.
// The proof line refuses a page that leaves one out.
func OtherUses(ctx context.Context, view *index.View, r *index.Record, known []*index.Record) ([]*index.Record, error) {
	var out []*index.Record
	for _, subject := range first(declaration.DataUses(r.Body), MaxRelated) {
		if slices.ContainsFunc(known, func(k *index.Record) bool { return k.Subject.String() == subject }) {
			continue
		}
		use, err := view.Record(ctx, r.City+"/"+subject)
		if err == nil {
			out = append(out, use)
		} else if !errors.Is(err, index.ErrNotFound) {
			return nil, err
		}
	}
	return out, nil
}

// neighbours returns the records that r names or that name r, and the assessments among them.
func neighbours(ctx context.Context, view *index.View, r *index.Record) (all, assessments []*index.Record, err error) {
	to, err := view.Linked(ctx, r, "")
	if err != nil {
		return nil, nil, err
	}
	from, err := view.LinkedFrom(ctx, r, "")
	from = slices.DeleteFunc(from, func(other *index.Record) bool { // It only repeats a revision, which leads to it.
		return other.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE
	})
	all = distinct(slices.Concat(to, from))
	for _, other := range all {
		if other.Subject.Kind == declaration.Assessment && other.Operation != declaration.Withdraw {
			assessments = append(assessments, other)
		}
	}
	return all, first(assessments, MaxRelated), err
}

// distinct removes repeated revisions and keeps the order.
func distinct(records []*index.Record) []*index.Record {
	var out []*index.Record
	seen := map[int64]bool{}
	for _, r := range records {
		if !seen[r.ID] {
			seen[r.ID], out = true, append(out, r)
		}
	}
	return out
}

// LacksUse reports whether a data use of the record is gone or can't be read.
func (s *Summary) LacksUse(gone []*index.Record) bool {
	return len(gone) > 0 || slices.ContainsFunc(s.Uses, func(use *index.Record) bool { return use.Body == nil })
}

// IsObserved reports whether an observer copied r from a register's row.
func IsObserved(r *index.Record) bool {
	return r.Provenance == declaration.ImportedByOthers && changes.IsRow(r.Body)
}

// LoggedOn returns the day of a revision's log time, which proofs rest on.
func LoggedOn(r *index.Record) string { return r.LoggedAt.UTC().Format(time.DateOnly) }
