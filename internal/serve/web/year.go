package web

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"html/template"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

// YearReport is the account of all members for one year.
type YearReport struct {
	Title words.Phrase
	// Draft says that the year is not over.
	Draft bool
	// Body is the report for a page that has the site's stylesheet.
	Body template.HTML
	// File is the report as one HTML file that needs no server.
	File []byte
	// Data has what the members did and answered, by the keys of a JSON object.
	Data map[string]any

	linked template.HTML // Body with its links, which lead somewhere only on the site
}

// yearPage is the data of templates/year.html.
type yearPage struct {
	Report      *rulebook.Report
	Draft       bool
	Round       *Round
	Members     []*memberYear
	Figures     []yearFigure
	Followings  []words.Phrase
	Answers     []answerGroup
	Table       *scoreTable
	Forks       []fork
	Secretariat []secretariatDuty

	DeedChart, AnswerChart template.HTML

	followed []followingData
	roundDay string // as of which the members' own reports are read
}

// memberYear is one member's part of the year's report.
type memberYear struct {
	member
	Region words.Phrase
	// Words are from its own report, and Deeds from its log.
	Words, Deeds []yearLine
	Weakened     []*yearDecision
	AllWeakened  int // 0 unless Weakened leaves some out
	Overdue      []*duty
	AllOverdue   int // 0 unless Overdue leaves some out

	region string
	data   memberData
}

var (
	fontFace = lazy.Regexp(`(?m)^@font-face .*$`)
	hrefs    = lazy.Regexp(` href="[^"]*"`)
)

// Year makes the account of all members from the start of a year to the report's day. Members report
// on a year after its end, so their own reports are read as of today. unsure is as for Site.Round,
// and may be nil. Nothing is said about what such a member owes.
func (s *Site) Year(ctx context.Context, lang string, report *rulebook.Report, unsure func(city string) bool) (*YearReport, error) {
	return s.yearAsOf(ctx, lang, "", report, unsure)
}

// prepareYear makes the year's report for the site. That takes views of two days, one after the other.
func prepareYear(v *visit, ctx context.Context) error {
	if v.Lone() { // It has scores, which a lone city's site does not show.
		return v.notFound("pages.error.address")
	}
	number, err := yearParam(v)
	if err != nil {
		return err
	}
	year := strconv.Itoa(cmp.Or(number, yearOf(v.Day)))
	report, err := v.usable(v.site.judge.Year(ctx, year, v.Day, v.wait(patience)))
	if err != nil {
		return err
	}
	if len(report.Accounts) == 0 {
		return v.notFound("round.paper.none", "year", year)
	}
	v.year, err = v.site.yearAsOf(ctx, v.Tag(), v.AsOf, report, nil)
	return err
}

func showYear(v *visit, _ context.Context) (*page, error) {
	return &page{Template: "year-page", Title: v.year.Title, Data: v.year.linked}, nil
}

// yearAsOf is like Year, as the report stood on a day. That is empty for today.
func (s *Site) yearAsOf(ctx context.Context, lang, day string, report *rulebook.Report, unsure func(city string) bool) (out *YearReport, err error) {
	data := &yearPage{Report: report}
	var said map[string]*memberYear
	err = s.read(ctx, lang, day, func(v *visit) error {
		data.roundDay, data.Draft = v.Day, yearOf(v.Day) == yearOf(report.Day)
		if data.Round, err = v.round(ctx, yearOf(report.Day), unsure); err == nil {
			said, err = v.ownWords(ctx, data.Round)
			data.Answers, data.AnswerChart = v.answerGroups(data.Round), v.answerChart(data.Round)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	err = s.read(ctx, lang, report.Day, func(v *visit) error {
		v.report, v.scoresAsked, v.AsOf = withoutAccounts(report, unsure), true, day
		if err := v.addYear(ctx, data, said); err != nil {
			return err
		}
		out, err = v.renderYear(data)
		return err
	})
	return out, err
}

// withoutAccounts returns a report in which some members count as unread. unsure may be nil.
func withoutAccounts(report *rulebook.Report, unsure func(city string) bool) *rulebook.Report {
	rest := *report
	rest.Accounts = slices.Clone(report.Accounts)
	for i, a := range rest.Accounts {
		if unsure != nil && unsure(a.City) {
			rest.Accounts[i] = &rulebook.Account{City: a.City, Secretariat: a.Secretariat, Unranked: rulebook.Unread}
		}
	}
	return &rest
}

// addYear adds what the logs say up to the visit's day. said has the members that have reported.
func (v *visit) addYear(ctx context.Context, data *yearPage, said map[string]*memberYear) (err error) {
	for _, m := range v.allMembers() {
		v.view.Release()
		year := said[m.ID]
		if year == nil {
			year = &memberYear{}
		}
		year.member, year.region = m, v.regionOf(m.ID)
		if year.region != "" {
			year.Region = v.regionName(year.region)
		}
		if err := v.addDeeds(ctx, year); err != nil {
			return err
		}
		if err := v.addFailings(ctx, year); err != nil {
			return err
		}
		data.Members = append(data.Members, year)
	}
	for _, row := range data.Round.Rows { // A city may report on a year that ended before it joined.
		if _, wasMember := v.members[row.City.ID]; !wasMember && said[row.City.ID] != nil {
			data.Members = append(data.Members, said[row.City.ID])
		}
	}
	v.view.Release()
	if err := v.addFollowings(ctx, data); err != nil {
		return err
	}
	data.Figures, data.DeedChart, data.Forks = v.yearFigures(data), v.deedChart(data.Members), v.forks()
	data.Table, _ = v.scoreTable(0)
	data.Secretariat, err = v.secretariatDuties(ctx)
	return err
}

// addFailings adds a member's newest weakenings of the year, and its longest overdue duties.
func (v *visit) addFailings(ctx context.Context, year *memberYear) (err error) {
	const mostDuties, mostOfARule = 10, 3
	if year.Weakened, year.data.Weakened, err = decisionsOf(ctx, v, year.ID, weakens, pageRows); err != nil {
		return err
	}
	if year.data.Weakened > pageRows {
		year.AllWeakened = year.data.Weakened
	}
	for _, d := range year.Weakened {
		year.data.Weakenings = append(year.data.Weakenings, weakeningData{d.record, d.Day, join(" · ", d.Lines...).String(), d.plainReason})
	}
	if !v.isJudged(year.ID) {
		return nil
	}
	a := v.report.Account(year.ID)
	var shown []rulebook.Mark
	ofRule := map[string]int{}
	for _, m := range a.Duties {
		if m.Verdict == rulebook.Overdue && len(shown) < mostDuties && ofRule[m.Rule] < mostOfARule {
			shown = append(shown, m)
			ofRule[m.Rule]++
		}
	}
	if a.Overdue > len(shown) {
		year.AllOverdue = a.Overdue
	}
	year.Overdue, err = v.duties(ctx, shown)
	return err
}

// Weakening returns the members that have weakened a promise.
func (p *yearPage) Weakening() []*memberYear {
	return slices.DeleteFunc(slices.Clone(p.Members), func(m *memberYear) bool { return len(m.Weakened) == 0 })
}

// Owing returns the members that have overdue duties.
func (p *yearPage) Owing() []*memberYear {
	return slices.DeleteFunc(slices.Clone(p.Members), func(m *memberYear) bool { return len(m.Overdue) == 0 })
}

func (v *visit) renderYear(data *yearPage) (*YearReport, error) {
	p := &page{Title: v.Say("duties.year.title", "name", v.SiteName(), "year", v.Day[:4]), Data: data}
	p.Lede = v.Say("round.lede", "date", v.Date(v.Day), "today", v.Date(data.roundDay))
	if data.Draft {
		p.Title = v.Say("round.draft.title", "title", p.Title)
	}
	var body, file bytes.Buffer
	if err := templates()[v.Tag()]().ExecuteTemplate(&body, "year.html", frame{v, p}); err != nil {
		return nil, fmt.Errorf("rendering the report: %w", err)
	}
	style, err := static.ReadFile("static/site.css")
	if err != nil {
		return nil, err
	}
	out := &YearReport{Title: p.Title, Draft: data.Draft, Data: data.asData()}
	out.linked = template.HTML(body.String())                                       //nolint:gosec // html/template wrote it
	out.Body = template.HTML(hrefs.ReplaceAll(bytes.Map(Inert, body.Bytes()), nil)) //nolint:gosec // html/template wrote it
	p.Data = struct {
		Style template.CSS
		Body  template.HTML
	}{template.CSS(fontFace.ReplaceAll(style, nil)), out.Body} //nolint:gosec // our own file
	if err := templates()[v.Tag()]().ExecuteTemplate(&file, "year-file", frame{v, p}); err != nil {
		return nil, fmt.Errorf("rendering the report: %w", err)
	}
	out.File = bytes.Map(Inert, file.Bytes())
	return out, nil
}
