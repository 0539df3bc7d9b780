package yearly

import (
	"bytes"
	"context"
	"embed"
	"fmt"
	"html/template"
	"io/fs"
	"reflect"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/adoption"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Report is the account of all members for one year.
type Report struct {
	Title words.Phrase
	// Draft says that the year is not over.
	Draft bool
	// Body is the report for a page that has the site's stylesheet.
	Body template.HTML
	// File is the report as one HTML file that needs no server.
	File []byte
	// Data has what the members did and answered, by the keys of a JSON object.
	Data map[string]any
	// Tables belong beside File. Every report has the same ones, though some may be empty.
	Tables []Table

	Linked template.HTML // Body with its links, which lead somewhere only on the site
}

// yearPage is the data of templates/year.html.
type yearPage struct {
	Report      *rulebook.Report
	Draft       bool
	Declared    *declared
	Round       *describe.Round
	Members     []*memberYear
	Figures     []yearFigure
	Followings  []words.Phrase
	Promises    []describe.RemarkedPromise
	Answers     []answerGroup
	Asks        []*duties.AskRow
	Overdue     []*duties.Line
	Policies    *duties.PolicyTable
	Forks       []duties.Fork
	Secretariat []duties.SecretariatDuty

	AllOverdue, MoreOverdue int
	DeedChart, AnswerChart  template.HTML
	Tables                  map[string]*words.Link // see tableLinks

	tables   []Table
	followed []followingData
	reported adoption.Reports
	roundDay string // as of which the members' own reports are read
}

// memberYear is one member's part of the year's report.
type memberYear struct {
	describe.Member
	Region words.Phrase
	// Words are from its own report, and Deeds from its log.
	Words, Deeds []yearLine
	Weakened     []*yearDecision
	AllWeakened  int             // 0 unless Weakened leaves some out
	Uncompared   []*yearDecision // changes whose earlier text is erased

	region string
	data   memberData
}

var fontFace = lazy.Regexp(`(?m)^@font-face .*$`)

//go:embed templates
var templateFiles embed.FS

// namedRows is the longest list that the report prints. It counts a longer one, which stands in a Table.
const namedRows = 15

var templates = describe.Templates{
	Folders: []fs.FS{describe.Parts, duties.Parts, templateFiles},
	Funcs:   template.FuncMap{"few": func(list any) bool { return reflect.ValueOf(list).Len() <= namedRows }},
}

// Make writes the account of all members from the start of a year to the report's day. Members report
// on a year after its end, so their own reports are read as of today. unsure is as for describe.ReadRound,
// and may be nil. Nothing is said about what such a member owes.
func Make(ctx context.Context, reg describe.Register, lang string, report *rulebook.Report, unsure func(city string) bool) (*Report, error) {
	return MakeAsOf(ctx, reg, lang, "", report, unsure)
}

// MakeAsOf is like Make for a past day. An empty day means today.
func MakeAsOf(ctx context.Context, reg describe.Register, lang, day string, report *rulebook.Report, unsure func(city string) bool) (out *Report, err error) {
	data := &yearPage{Report: report}
	var said map[string]*memberYear
	err = reg.Read(ctx, lang, day, func(rd *describe.Reader) error {
		data.roundDay, data.Draft = rd.Day, describe.YearOf(rd.Day) == describe.YearOf(report.Day)
		if data.Round, err = describe.RoundOf(ctx, rd, describe.YearOf(report.Day), unsure); err != nil {
			return err
		}
		data.Answers, data.AnswerChart = answerGroups(rd.Language, data.Round), answerChart(rd, data.Round)
		if data.reported, err = adoption.ReadReports(ctx, rd.View, data.Round.Year, quotedReports(data.Round)); err != nil {
			return err
		}
		said, err = ownWords(ctx, rd, data.Round)
		return err
	})
	if err != nil {
		return nil, err
	}
	err = reg.Read(ctx, lang, report.Day, func(rd *describe.Reader) error {
		rd.AsOf = day
		rv := &duties.Review{Reader: rd, Report: withoutAccounts(report, unsure), ScoresAsked: true}
		if err := addYear(ctx, rv, data, said); err != nil {
			return err
		}
		out, err = renderYear(rv, data)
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

// addYear adds what the logs say up to the reader's day. said has the members that have reported.
func addYear(ctx context.Context, rv *duties.Review, data *yearPage, said map[string]*memberYear) (err error) {
	for _, m := range describe.AllMembers(rv.Reader) {
		rv.View.Release()
		year := said[m.ID]
		if year == nil {
			year = &memberYear{}
		}
		year.Member, year.region = m, describe.RegionOf(rv.Reader, m.ID)
		if year.region != "" {
			year.Region = describe.RegionName(rv.Reader, year.region)
		}
		if err := addDeeds(ctx, rv.Reader, year); err != nil {
			return err
		}
		if err := addFailings(ctx, rv, year); err != nil {
			return err
		}
		data.Members = append(data.Members, year)
	}
	for _, row := range data.Round.Rows { // A city may report on a year that ended before it joined.
		if _, wasMember := rv.Members[row.City.ID]; !wasMember && said[row.City.ID] != nil {
			data.Members = append(data.Members, said[row.City.ID])
		}
	}
	rv.View.Release()
	if err := addFollowings(ctx, rv.Reader, data); err != nil {
		return err
	}
	if data.Promises, err = describe.RemarkedPromises(ctx, rv.Reader, rv.Day[:4]); err != nil {
		return err
	}
	data.Figures, data.DeedChart, data.Forks = yearFigures(rv.Language, data), deedChart(rv.Reader, data.Members), duties.Forks(rv.Reader)
	policies, err := data.reported.Survey(ctx, rv.View, rv.Report)
	if err != nil {
		return err
	}
	data.Policies = duties.NewPolicyTable(rv, policies).Mentioned()
	if data.Declared, err = declaredOf(ctx, rv.Reader); err != nil {
		return err
	}
	return addDuties(ctx, rv, data)
}

// addDuties adds what was asked and what is overdue, and then the tables of all that data has.
func addDuties(ctx context.Context, rv *duties.Review, data *yearPage) (err error) {
	overdue := rv.Report.Overdue()
	data.AllOverdue = len(duties.Once(overdue))
	if data.Overdue, data.MoreOverdue, err = duties.Lines(ctx, rv, overdue, namedRows); err != nil {
		return err
	}
	if data.Secretariat, err = duties.SecretariatDuties(ctx, rv); err != nil {
		return err
	}
	asks, err := duties.AsksOf(ctx, rv, duties.AskedMembers(rv.Reader))
	if err != nil {
		return err
	}
	// The round has a section of its own, which is as of a later day.
	asks = slices.DeleteFunc(asks, func(a *duties.Ask) bool { return a.IsFurther || a.ID == duties.ReportID(rv.Day[:4]) })
	for _, a := range asks {
		isInTable := slices.ContainsFunc(data.Policies.Rows, func(r duties.PolicyRow) bool { return a.ID == duties.PolicyID(r.Code) })
		if !isInTable { // The table of policies also counts the reports that came later.
			data.Asks = append(data.Asks, duties.AskRowOf(rv.Reader, a, 0))
		}
	}
	if data.tables, err = tablesOf(ctx, rv, data, asks); err != nil {
		return err
	}
	data.Tables = tableLinks(rv.Reader, data.tables)
	return nil
}

// addFailings adds a member's newest weakenings of the year.
func addFailings(ctx context.Context, rv *duties.Review, year *memberYear) (err error) {
	if year.Weakened, year.data.Weakened, err = decisionsOf(ctx, rv.Reader, year.ID, describe.Weakens, listing.PageRows); err != nil {
		return err
	}
	if year.Erased > 0 {
		if year.Uncompared, year.data.Uncompared, err = decisionsOf(ctx, rv.Reader, year.ID, describe.NotCompared, listing.PageRows); err != nil {
			return err
		}
	}
	if year.data.Weakened > listing.PageRows {
		year.AllWeakened = year.data.Weakened
	}
	for _, d := range year.Weakened {
		year.data.Weakenings = append(year.data.Weakenings, weakeningData{d.record, d.Day, words.Join(" · ", d.Lines...).String(), d.plainReason})
	}
	return nil
}

// Doing returns the members that have reported, or whose logs show a deed.
func (p *yearPage) Doing() []*memberYear {
	return slices.DeleteFunc(slices.Clone(p.Members), func(m *memberYear) bool { return m.Words == nil && m.Deeds == nil })
}

// Weakening returns the members that have weakened a promise.
func (p *yearPage) Weakening() []*memberYear {
	return slices.DeleteFunc(slices.Clone(p.Members), func(m *memberYear) bool { return len(m.Weakened) == 0 })
}

// Erasing returns the members that have changed a record, and erased its earlier text.
func (p *yearPage) Erasing() []*memberYear {
	return slices.DeleteFunc(slices.Clone(p.Members), func(m *memberYear) bool { return len(m.Uncompared) == 0 })
}

// yearFrame is the dot of the templates.
type yearFrame struct {
	*describe.Reader
	Title, Headline, Lede, Period, Unjudged words.Phrase
	Data                                    any
}

func renderYear(rv *duties.Review, data *yearPage) (*Report, error) {
	p := yearFrame{Reader: rv.Reader, Unjudged: duties.Unjudged(rv, nil),
		Title: rv.Say("duties.year.title", "name", rv.SiteName(), "year", rv.Day[:4]), Data: data}
	p.Period = rv.Say("round.lede", "date", rv.Date(rv.Day), "today", rv.Date(data.roundDay))
	if data.Draft {
		p.Title, p.Period = rv.Say("round.draft.title", "title", p.Title), words.Join(" ", p.Period, rv.Say("round.draft"))
	}
	p.Headline = rv.Say("round.paper")
	if things := data.Declared.things(rv.Language); things != nil {
		p.Headline = rv.Say("year.title", "n", data.Declared.Cities, "systems", things)
		p.Lede = rv.Say("year.lede")
	}
	var body, file bytes.Buffer
	if err := templates.Execute(&body, rv.Language, "year.html", p); err != nil {
		return nil, fmt.Errorf("rendering the report: %w", err)
	}
	style, _ := describe.Static("site.css")
	out := &Report{Title: p.Title, Draft: data.Draft, Data: data.asData(), Tables: data.tables}
	out.Linked = template.HTML(body.String()) //nolint:gosec // html/template wrote it
	out.Body = describe.Unlinked(strings.Map(words.Inert, body.String()))
	p.Data = struct {
		Style template.CSS
		Body  template.HTML
	}{template.CSS(fontFace.ReplaceAll(style, nil)), out.Body} //nolint:gosec // our own file
	if err := templates.Execute(&file, rv.Language, "year-file", p); err != nil {
		return nil, fmt.Errorf("rendering the report: %w", err)
	}
	out.File = bytes.Map(words.Inert, file.Bytes())
	return out, nil
}

// memberData is one member's year as JSON. Records are named by their keys.
type memberData struct {
	Region       string          `json:"region,omitempty"`
	Activities   string          `json:"activities,omitempty"`
	Achievements string          `json:"achievements,omitempty"`
	Assessments  []string        `json:"assessments_completed,omitempty"`
	Pledges      []string        `json:"pledges_kept,omitempty"`
	Policies     []string        `json:"policies_adopted,omitempty"`
	Uncompared   int             `json:"not_compared,omitempty"`
	Strengthened int             `json:"strengthened"`
	Weakened     int             `json:"weakened"`
	Weakenings   []weakeningData `json:"weakenings,omitempty"` // the newest
}

type weakeningData struct {
	Record   string `json:"record"`
	Day      string `json:"day"`
	Sentence string `json:"sentence"`
	Reason   string `json:"reason"`
}

type followingData struct {
	Record  string `json:"record"`
	BasedOn string `json:"based_on"`
}

type answerData struct {
	City       string           `json:"city"`
	State      index.RoundState `json:"state"`
	AnsweredOn string           `json:"answered_on,omitempty"`
	Report     string           `json:"report,omitempty"`
}

// asData returns Report.Data.
func (p *yearPage) asData() map[string]any {
	members, answers := map[string]memberData{}, []answerData{}
	for _, m := range p.Members {
		m.data.Region = m.region
		members[m.ID] = m.data
	}
	for _, row := range p.Round.Rows {
		answers = append(answers, answerData{row.City.ID, row.State, row.AnsweredOn(), row.ReportKey})
	}
	round := map[string]any{"year": p.Round.Year, "asked_on": listing.OrNil(p.Round.AskedOn), "due_on": listing.OrNil(p.Round.DueOn), "members": answers}
	remarks := map[string]string{}
	for _, promise := range p.Promises {
		remarks[promise.Key] = promise.What.String()
	}
	policies := map[string]map[index.Stage]int{}
	for _, row := range p.Policies.Rows {
		policies[row.Code] = map[index.Stage]int{}
		for _, stage := range index.Stages() {
			policies[row.Code][stage] = row.Count(stage)
		}
	}
	return map[string]any{"round": round, "policies": policies, "promise_remarks": remarks, "members": members, "followed": append([]followingData{}, p.followed...)}
}
