package web

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// listedYears limits the years that a page links to.
const listedYears = 12

// Round says who has reported on a year. The site, the desk and the year's report all show it, so
// that they call the same members silent.
type Round struct {
	*index.Round
	// Title counts the answers, and Lede says who asked for them.
	Title, Lede words.Phrase
	// Rows are in alphabetical order. Without a request, only a member that has reported has one.
	Rows []RoundRow
	// Years are the newest with a request or a report.
	Years []int
}

// RoundRow is one member in a round.
type RoundRow struct {
	index.RoundMember
	Name words.Phrase
	// Said is its state in words, and Note what a reader must know besides.
	Said, Note words.Phrase
	// Page and Report are addresses on the site. Report may be empty.
	Page, Report string
}

// IsOwed reports whether the member was asked, and is known to have no report that stands.
func (r RoundRow) IsOwed() bool {
	return r.State == index.Awaited || r.State == index.Overdue || r.State == index.ReportWithdrawn && r.DueOn != ""
}

// IsAnswered reports whether the member has a report that stands.
func (r RoundRow) IsAnswered() bool { return r.State == index.Answered }

// answersOf returns how many of some members have answered, and of how many that can be expected.
func answersOf(rows []RoundRow) (answered, expected int) {
	for _, r := range rows {
		answered += oneIf(r.IsAnswered())
		expected += oneIf(r.IsAnswered() || r.IsOwed())
	}
	return answered, expected
}

// Round returns the round of a year as it stands today, or for 0 that of the current round. unsure
// reports whether the index may lack a member's newest records for a reason that it does not know.
func (s *Site) Round(ctx context.Context, lang string, year int, unsure func(city string) bool) (r *Round, err error) {
	err = s.read(ctx, lang, "", func(v *visit) error {
		r, err = v.round(ctx, year, unsure)
		return err
	})
	return r, err
}

// round is like Site.Round for the visit's day and group. unsure may be nil.
func (v *visit) round(ctx context.Context, year int, unsure func(city string) bool) (*Round, error) {
	years, err := v.view.RoundYears(ctx)
	if err != nil {
		return nil, err
	}
	r := &Round{Years: first(years, listedYears)}
	if year == 0 {
		r.Round, err = v.currentRound(ctx, years)
	} else {
		r.Round, err = v.view.Round(ctx, year)
	}
	if err != nil {
		return nil, err
	}
	states := map[string]index.RoundMember{}
	for _, m := range r.Members {
		states[m.City.ID] = m
	}
	for _, m := range v.groupMembers() {
		state, listed := states[m.ID]
		if listed && (r.Request != nil || state.ReportID != 0) {
			r.Rows = append(r.Rows, v.roundRow(r.Round, state, unsure != nil && unsure(m.ID)))
		}
	}
	answered, expected := answersOf(r.Rows)
	r.Title, r.Lede = v.Say("round.title.unasked", "year", strconv.Itoa(r.Year), "count", answered, "n", answered), v.Say("round.unasked")
	if r.Request != nil {
		r.Title = v.Say("round.title", "year", strconv.Itoa(r.Year), "count", answered, "total", expected)
		r.Lede = v.Say("round.asked", "date", v.Date(r.AskedOn), "due", v.Date(r.DueOn))
		if expected < len(r.Rows) {
			r.Lede = join(" ", r.Lede, v.Say("round.uncounted"))
		}
	}
	return r, nil
}

// currentRound returns the newest round that the secretariat has asked for, so that one early
// report on the next year does not displace it. Without one it takes the newest year with a report,
// or else the year that has ended or is about to, but none before the first record.
func (v *visit) currentRound(ctx context.Context, years []int) (*index.Round, error) {
	const looked, monthsAhead = 3, 3
	for _, year := range first(years, looked) {
		if r, err := v.view.Round(ctx, year); err != nil || r.Request != nil {
			return r, err
		}
	}
	if len(years) > 0 {
		return v.view.Round(ctx, years[0])
	}
	began, err := v.view.FirstDay(ctx)
	if err != nil {
		return nil, err
	}
	return v.view.Round(ctx, max(yearOf(began), v.date().AddDate(0, monthsAhead, 0).Year()-1))
}

func (v *visit) roundRow(r *index.Round, m index.RoundMember, unsure bool) RoundRow {
	row := RoundRow{RoundMember: m, Name: v.cityName(m.City.ID), Page: v.Link("/cities/" + m.City.ID)}
	if unsure && row.IsOwed() {
		row.State, row.ReportKey = index.NotKnown, ""
	}
	row.Said = v.Say("round.state." + string(row.State))
	if row.ReportKey != "" {
		row.Report = v.Link("/records/" + row.ReportKey)
	}
	switch lastSeen := m.City.HeadAt.Format(time.DateOnly); {
	case row.IsAnswered():
		row.Note = words.Plain(v.Date(m.FirstOn))
	case row.State == index.Overdue && !m.City.HeadAt.IsZero() && lastSeen < m.DueOn:
		row.Note = v.Say("round.copy_ends", "date", v.Date(lastSeen)) // It may have answered after that.
	case row.State == index.Awaited && m.DueOn != r.DueOn: // A new member has longer.
		row.Note = v.Say("duties.due", "date", v.Date(m.DueOn))
	}
	return row
}

// reportsPage is the data of templates/reports.html.
type reportsPage struct {
	*Round
	Choices []choice
	Asked   link   // the secretariat's words
	Summary string // the address of the year's report, if there is one
}

// yearParam returns the year that the address names, or 0.
func yearParam(v *visit) (int, error) {
	const firstYear = 1900
	year, err := v.number("year", 0)
	switch {
	case err != nil:
	case len(v.query["year"]) > 1:
		err = v.badRequest("search.error.several", "name", "year")
	case v.query.Has("year") && (year < firstYear || year > v.date().Year()):
		err = v.badRequest("round.error.year", "year", strconv.Itoa(v.date().Year()))
	}
	return year, err
}

func (v *visit) reports(ctx context.Context) (*page, error) {
	year, err := yearParam(v)
	if err = cmp.Or(err, v.chooseGroup()); err != nil {
		return nil, err
	}
	r, err := v.round(ctx, year, nil)
	if err != nil {
		return nil, err
	}
	began, err := v.view.FirstDay(ctx)
	if err != nil {
		return nil, err
	}
	data := reportsPage{Round: r}
	if !v.Lone() && r.Year >= yearOf(began) {
		data.Summary = v.Link("/reports/summary", "year", strconv.Itoa(r.Year))
	}
	for _, year := range r.Years {
		text := strconv.Itoa(year)
		data.Choices = append(data.Choices, choice{link: link{words.Plain(text), v.Here("year", text)}, Chosen: year == r.Year})
	}
	if !slices.ContainsFunc(data.Choices, func(c choice) bool { return !c.Chosen }) {
		data.Choices = nil
	}
	if r.Request != nil {
		data.Asked = link{v.quotation(r.Request.Body.GetNotice().GetText()), v.recordLink(r.Request).Href}
	}
	return &page{Template: "reports", Title: v.inGroupTitle(r.Title), Lede: r.Lede, List: v.roundList(r), Data: data}, nil
}

func (v *visit) roundList(r *Round) *list {
	l := &list{
		columns: []string{"year", "city", "name", "state", "answered_on", "report", "asked_on", "due_on", "region", "size", "in_doubt"},
		extra:   map[string]any{"year": r.Year, "asked_on": orNil(r.AskedOn), "due_on": orNil(r.DueOn)},
	}
	for _, row := range r.Rows {
		id := row.City.ID
		it := item{
			id:      fmt.Sprint("report ", r.Year, id, row.State),
			link:    link{v.Say("pages.pair", "name", row.Name, "value", row.Said), row.Page},
			summary: row.Note,
			rests:   basis{organisation: id},
			cells: []any{
				r.Year, id, row.Name.String(), string(row.State), orNil(row.answeredOn()), orNil(row.ReportKey),
				orNil(r.AskedOn), orNil(row.DueOn), orNil(v.regionOf(id)), v.sizeOf(id), row.City.InDoubt,
			},
		}
		if row.Report != "" {
			it.link.Href = row.Report
		}
		l.items = append(l.items, it)
	}
	v.describeGroup(l)
	return l
}

func (r RoundRow) answeredOn() string {
	if r.IsAnswered() {
		return r.FirstOn
	}
	return ""
}

// orNil returns a text as a cell of a list, which is empty if the text is.
func orNil(text string) any {
	if text == "" {
		return nil
	}
	return text
}

// roundLine returns the board's line about the current round. Its text is nil if nobody has asked
// for reports, and there are none.
func (v *visit) roundLine(ctx context.Context) (related, error) {
	r, err := v.round(ctx, 0, nil)
	if err != nil || len(r.Rows) == 0 {
		return related{}, err
	}
	line := related{Link: link{r.Title, v.groupLink("/reports", "year", strconv.Itoa(r.Year))}}
	if r.Request != nil {
		line.What = v.Say("duties.due", "date", v.Date(r.DueOn))
		if r.DueOn < v.Day {
			line.What = v.Say("duties.was_due", "date", v.Date(r.DueOn))
		}
	}
	return line, nil
}
