package desk

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// This file begins the city's yearly report, which then is a draft like any other.

// annualPage is the data of templates/annual.html.
type annualPage struct {
	Known   []interview.Known
	Refusal words.Phrase
	Running bool // the year has not ended
	Action  string
	Years   []link
}

// firstYear is the earliest year that a report can have.
const firstYear = 1900

// thisYear is the officer's own, which the node accepts in every time zone.
func (v *visit) thisYear() int { return v.desk.opts.Now().Year() }

func (v *visit) reportLink(year int) string { return v.Link("/report/" + strconv.Itoa(year)) }

// reportLinks leads to the reports of this year and the last, but for one.
func (v *visit) reportLinks(but int) (out []link) {
	for _, year := range []int{v.thisYear() - 1, v.thisYear()} {
		if year != but {
			out = append(out, link{v.reportName(year), v.reportLink(year)})
		}
	}
	return out
}

func (v *visit) reportName(year int) words.Phrase {
	return v.Say("report.name.report", "year", strconv.Itoa(year))
}

// annual leads to a year's report or its draft. Without either, it shows what the log knows of the
// year, and begins the draft with that.
func (v *visit) annual() error {
	year, err := strconv.Atoi(v.R.PathValue("year"))
	if err != nil || year < firstYear {
		return frame.ErrNotFound
	}
	p := annualPage{Running: year == v.thisYear(), Action: v.reportLink(year), Years: v.reportLinks(year)}
	if year > v.thisYear() {
		p.Refusal = v.Say("annual.future", "year", strconv.Itoa(year))
		return v.show(http.StatusUnprocessableEntity, "annual", v.reportName(year), p)
	}
	city := v.city(atOnce)
	if r := city.Report(year); r != nil {
		return v.GoTo(v.changeLink(r.Statement.Subject.String()))
	}
	f := &file{visit: v, name: v.reportDraft(year)}
	if v.desk.folder().Exists(v.desk.folder().File(f.name)) {
		return v.GoTo(f.Link(""))
	}
	if err := v.Offline(); err != nil { // A report that was begun now would lack what the log knows.
		return fmt.Errorf("%w: %w", interview.ErrUnknownRecord, err)
	}
	facts, err := v.yearFacts(year)
	if err != nil {
		return err
	}
	if f.whole, p.Known, err = interview.StartReport(city, v.Language, yearOf(facts)); err != nil {
		return err
	}
	status := http.StatusOK
	if f.Batch = f.whole; v.Posted() {
		if err = f.save(); err == nil {
			return v.GoTo(f.Link("/ask/" + firstReportPage(f.Batch).ID))
		}
		v.Trouble, status = v.saveTrouble(err)
	}
	return v.show(status, "annual", v.reportName(year), p)
}

// firstReportPage skips the list of systems, which the officer has just read, unless it is empty.
func firstReportPage(b *interview.Batch) *interview.Page {
	pages := b.Pages()
	if pages[0].ID == interview.Covered && len(b.Report().GetSystems()) > 0 {
		return pages[1]
	}
	return pages[0]
}

// reportDraft returns the name of the draft of a year's report, which may not exist yet.
func (v *visit) reportDraft(year int) string {
	return interview.Nickname(fmt.Sprint("report-", year), "", func(name string) bool {
		if isPublished := v.desk.folder().IsPublished(name); isPublished || !v.desk.folder().Exists(v.desk.folder().File(name)) {
			return isPublished
		}
		f, err := v.open(name, whileWriting) // The page of a draft that can't be read says why.
		return err == nil && int(f.Batch.Report().GetYear()) != year
	})
}

func (v *visit) yearFacts(year int) (facts *index.YearFacts, err error) {
	ctx, cancel := context.WithTimeout(v.R.Context(), indexPatience)
	defer cancel()
	err = v.desk.judge(ctx, v.CityID(), func(r *finding.Register) error {
		if err := errors.Join(r.Logs.GapsByCity()[v.CityID()]...); err != nil { // The numbers would be too low.
			return err
		}
		return r.Index.Read(ctx, "", func(view *index.View) (err error) {
			facts, err = view.YearFacts(ctx, v.CityID(), year)
			return err
		})
	})
	return facts, v.desk.hinted(err)
}

func yearOf(facts *index.YearFacts) interview.Year {
	subjects := func(records []*index.Record) (out []string) {
		for _, r := range records {
			out = append(out, r.Subject.String())
		}
		return out
	}
	year := interview.Year{
		Number:      facts.Year,
		Assessments: subjects(facts.Assessments),
		Pledges:     subjects(facts.PledgesKept),
		Policies:    subjects(facts.Policies),
	}
	for _, s := range facts.Systems {
		year.Systems = append(year.Systems, interview.SystemYear{Subject: s.Subject.String(), Complaints: s.Complaints, Incidents: s.Incidents})
	}
	return year
}

// addRequests lists the requests that the city has not answered, and returns the marks that are
// still to be listed. Where the rule book makes the report a duty, the request stands for its mark.
// Only a duty can be late.
func (v *visit) addRequests(p *homePage, city *interview.City, rounds []*index.Round, marks []rulebook.Mark) []rulebook.Mark {
	for _, round := range rounds {
		isLate := false
		marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool {
			isSame := m.Rule == rulebook.ReportRule && m.About == strconv.Itoa(round.Year)
			isLate = isLate || isSame && m.Verdict == rulebook.Overdue
			return isSame
		})
		if city.Report(round.Year) != nil { // It is signed, and waits for the witnesses.
			continue
		}
		dueOn := round.DueFor(v.CityID())
		t := task{
			When:   words.Plain(v.Date(dueOn)),
			Title:  v.reportName(round.Year),
			About:  v.Own(round.Request.Body.GetNotice().GetText()),
			Why:    v.Say("annual.asked", "asked", v.Date(round.AskedOn), "due", v.Date(round.DueOn)),
			Late:   isLate,
			Action: v.reportAction(round.Year),
		}
		if dueOn != round.DueOn {
			t.Why = words.Join(" ", t.Why, describe.SayLater(v.Language, dueOn))
		}
		if isLate {
			t.When = v.Say("desk.late", "n", rulebook.DaysBetween(dueOn, city.Now.UTC().Format(time.DateOnly)))
			p.Late = append(p.Late, t)
		} else {
			p.Requests = append(p.Requests, t)
		}
	}
	return marks
}

// reportAction is the button that begins a year's report, or goes on with its draft.
func (v *visit) reportAction(year int) link {
	if v.desk.folder().Exists(v.reportDraft(year) + workspace.ExtDraft) {
		return link{v.Say("desk.action.continue"), v.reportLink(year)}
	}
	return link{v.Say("desk.action.start"), v.reportLink(year)}
}

// newestReport returns the last year for which the city has a report, or 0.
func newestReport(city *interview.City) (newest int) {
	for _, r := range city.Records {
		if year := int(r.Body.GetNotice().GetReport().GetYear()); year > newest && city.Report(year) != nil {
			newest = year
		}
	}
	return newest
}
