package desk

// This file tells the officer what follows from a report of her own.

import (
	"context"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// addTold says which other cities will be told of the draft, and offers to change the status of what it suspends.
func addTold(ctx context.Context, p *checkPage) error {
	if p.Problems != nil || p.CityID() == "" || p.IsFilingsOnly() || !slices.ContainsFunc(p.Batch.Signed(), mayReport) {
		return nil
	}
	city := p.city(whileWriting)
	for _, d := range p.Batch.Signed() {
		if d.Operation != declaration.Withdraw {
			p.Suspends = append(p.Suspends, statusTasks(p.visit, city, d.Body)...)
		}
	}
	reports, err := draftedReports(ctx, p, city)
	if err != nil || p.Offline() != nil {
		return err
	}
	if len(reports) == 0 && !slices.ContainsFunc(p.Batch.Signed(), isNoticeOfTrouble) {
		return nil
	}
	fresh := slices.DeleteFunc(slices.Clone(reports), func(r *index.Report) bool { return !r.IsFresh })
	told, isHeard := 0, true
	unread := p.readRegister("", func(ctx context.Context, view *index.View) error {
		members, err := view.CitiesByID(ctx)
		if err != nil {
			return err
		}
		isHeard = len(members) > 1 && members[p.CityID()].IsAsked()
		told, err = view.CountTold(ctx, fresh)
		return err
	})
	switch {
	case !isHeard:
	case len(reports) == 0:
		p.Told = p.Say("reports.unnamed")
	case len(fresh) == 0 && !p.Batch.Changes():
		p.Told = p.Say("reports.old")
	case len(fresh) == 0: // It corrects an old report.
	case unread != nil: // Another city's outage must not keep a report from being signed.
		p.Told = p.Say("reports.uncounted")
	default:
		p.Told = p.Say("reports.told", "n", told)
	}
	return nil
}

// mayReport spares most drafts the work of draftedReports, which decides.
func mayReport(d *draft.Draft) bool {
	suspends := d.Operation == declaration.Amend && d.Body.GetDeployment().GetStatus() == declarationv1.Status_STATUS_SUSPENDED
	return suspends || d.Body.GetAssessment() != nil || isNoticeOfTrouble(d)
}

func isNoticeOfTrouble(d *draft.Draft) bool {
	if d.Operation == declaration.Withdraw || d.Provenance.Imported() {
		return false
	}
	switch d.Body.GetNotice().GetType() {
	case declarationv1.NoticeType_NOTICE_TYPE_INCIDENT, declarationv1.NoticeType_NOTICE_TYPE_SUSPENSION, declarationv1.NoticeType_NOTICE_TYPE_SANCTION:
		return true
	}
	return false
}

// draftedReports puts the draft and the records around it into an index in memory, and returns the
// reports that the draft makes or corrects there.
func draftedReports(ctx context.Context, p *checkPage, city *interview.City) (reports []*index.Report, _ error) {
	drafts, err := p.Batch.Numbered()
	if err != nil {
		return nil, nil //nolint:nilerr // Problems has it
	}
	id, today := city.Workspace.City, city.Now.UTC().Format(time.DateOnly)
	var published []index.Invented
	for _, r := range p.recordsAround(city, drafts) {
		if st := r.Statement; r.Body != nil { // A notice may be about a withdrawn system.
			published = append(published, index.Invented{
				City: id, Day: min(st.DeclaredAt.UTC().Format(time.DateOnly), today),
				Subject: st.Subject, Withdraws: !r.Stands(), Provenance: st.Provenance, Body: r.Body,
			})
		}
	}
	err = withScratch(ctx, p.desk.book, today, id, today, func(s *index.Scratch) error {
		return s.Try(ctx, slices.Concat(published, p.entries(city, drafts)), false, func() error {
			return s.Read(ctx, func(view *index.View) (err error) {
				reports, err = view.ReportsBy(ctx, id)
				return err
			})
		})
	})
	return slices.DeleteFunc(reports, func(r *index.Report) bool { return r.IsWithdrawn || r.Index < uint64(len(published)) }), err
}

// statusTasks offers to change the status of each system that a notice suspends, unless its record says so already.
func statusTasks(v *visit, city *interview.City, notice *declarationv1.Body) (out []task) {
	if notice.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_SUSPENSION {
		return nil
	}
	for _, subject := range notice.GetNotice().GetAbout() {
		r := city.Find(subject)
		if r == nil || !r.Stands() || r.Body.GetDeployment() == nil && r.Body.GetService() == nil {
			continue
		}
		status := max(r.Body.GetDeployment().GetStatus(), r.Body.GetService().GetStatus())
		if status == declarationv1.Status_STATUS_SUSPENDED || status == declarationv1.Status_STATUS_RETIRED {
			continue
		}
		out = append(out, task{
			Title:  v.Say("reports.status", "name", words.Shorten(city.Name(r.Body, v.Language), words.NameChars)),
			About:  v.Say("reports.status.text"),
			Action: link{v.Say("desk.action.change"), v.changeLink(subject) + "/suspend"},
		})
	}
	return out
}

// askWhySuspended shows the change that statusTasks offers, and asks for its reason. Nothing is saved
// until she sends that page. If she has already begun to change the record, the status joins that change.
func askWhySuspended(v *visit) error {
	if !changeName.MatchString(v.R.PathValue("name")) {
		return frame.ErrNotFound
	}
	return v.editing(func(f *file) error {
		switch body := f.Batch.Drafts[0].Body; {
		case !f.Stands():
			return v.GoTo(f.Link(""))
		case body.GetDeployment() != nil:
			body.GetDeployment().Status = declarationv1.Status_STATUS_SUSPENDED.Enum()
		case body.GetService() != nil:
			body.GetService().Status = declarationv1.Status_STATUS_SUSPENDED.Enum()
		default:
			return frame.ErrNotFound
		}
		if !f.IsSaved() {
			f.Batch.StayImported()
		}
		why := f.Batch.Page(interview.Why)
		if why == nil || len(f.Batch.Signed()) == 0 { // The record is being completed, or is suspended already.
			return v.GoTo(f.Link(""))
		}
		return f.ask(why, f.Link("/suspend"))
	})
}
