package secretariat

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/yearly"
)

// roundPage is the data of templates/round.html.
type roundPage struct {
	*describe.Round
	Year    string
	Choices []words.Link // of years; the page's own has no address
	Members []roundMember
	Part    frame.Part
	// RemindAll is the address of the reminders, if several members need one.
	RemindAll string
	// Form is nil if the request is signed, or if the desk is not the secretariat's.
	Form *requestForm
	// Change is the address that changes a signed request.
	Change string
}

// roundMember is one row of that page.
type roundMember struct {
	describe.RoundRow
	Read, Remind string // addresses; either may be empty
	Reminded     words.Phrase
}

// requestForm holds the answers from which a request is drafted.
type requestForm struct {
	Due, Text               string
	InWords                 words.Phrase // the date
	DueMistake, TextMistake words.Phrase
}

// yearIn reads a year that has begun.
func (v *Visit) yearIn(text string) (int, error) {
	const first = 1900
	year, err := strconv.Atoi(text)
	if err != nil || year < first || year > v.Now().UTC().Year() || strconv.Itoa(year) != text {
		return 0, frame.ErrNotFound
	}
	return year, nil
}

// describable returns a register that Register.Read has opened.
func (v *Visit) describable(r *finding.Register) describe.Register {
	reg := describe.Register{Index: r.Index, Now: v.Now, City: v.CityID()}
	if heads := r.Logs.Heads; heads != nil && heads.Roster.Root() != nil {
		reg.Root = heads.Roster.Root
	}
	return reg
}

// mayLack reports whether a gap in a member's log, or one in all logs, may hide its report.
func (v *Visit) mayLack(city string) bool { return v.IsUnsure(city) || v.IsUnsure("") }

// loadRound returns the round of a year, or for 0 the current one.
func (v *Visit) loadRound(year int) (r *describe.Round, err error) {
	err = v.Register.Read("", func(ctx context.Context, reg *finding.Register) error {
		r, err = describe.ReadRound(ctx, v.describable(reg), v.Tag(), year, v.mayLack)
		return err
	})
	return r, err
}

// Round shows who has reported on a year. Its form drafts the secretariat's request.
func (v *Visit) Round() (err error) {
	year := 0
	if text := v.R.URL.Query().Get("year"); text != "" {
		if year, err = v.yearIn(text); err != nil {
			return err
		}
	}
	if typed, asked := v.R.URL.Query()[frame.DateField+"due"]; asked { // desk.js asks at each key, which must not fetch all logs.
		form := &requestForm{Due: typed[0]}
		v.readDue(form)
		form.InWords = slices.Concat(form.InWords, form.DueMistake)
		return v.show(http.StatusOK, "round", v.Say("round.name"), roundPage{Round: &describe.Round{Round: &index.Round{}}, Form: form})
	}
	r, err := v.loadRound(year)
	if err != nil {
		return err
	}
	p := roundPage{Round: r, Year: strconv.Itoa(r.Year), Choices: v.roundYears(r)}
	if p.Members, err = v.roundMembers(r); err != nil {
		return err
	}
	if len(p.Members) > 1 && p.Members[1].Remind != "" {
		p.RemindAll = v.Link("/letters", "year", p.Year)
	}
	p.Members, p.Part = frame.Cut(v.Visit, "page", p.Members)
	if signed := v.signedRequest(r.Year); signed != nil {
		p.Change = v.Link("/change/" + signed.Statement.Subject.String())
	} else if v.Oversees() && r.Request == nil {
		p.Form = &requestForm{Text: words.In(v.writesIn()).Text("round.ask.usual", "year", p.Year)}
	}
	if !v.Posted() || p.Form == nil {
		return v.show(http.StatusOK, "round", r.Title, p)
	}
	if body := v.readRequest(p.Form, r.Year); body != nil {
		return v.draftFindings("request-for-reports-"+p.Year, []*declarationv1.Body{body})
	}
	return v.show(http.StatusUnprocessableEntity, "round", r.Title, p)
}

// writesIn returns the language of the desk's records.
func (v *Visit) writesIn() string { return cmp.Or(v.Workspace.Language, "en") }

// roundYears returns the years that have a round, and the two for which one may begin.
func (v *Visit) roundYears(r *describe.Round) (out []words.Link) {
	now := v.Now().UTC().Year()
	years := slices.Concat(r.Years, []int{r.Year, now, now - 1})
	slices.Sort(years)
	for _, year := range slices.Backward(slices.Compact(years)) {
		to := words.Link{Text: words.Plain(strconv.Itoa(year))}
		if year != r.Year {
			to.Href = v.Link("/round", "year", strconv.Itoa(year))
		}
		out = append(out, to)
	}
	return out
}

// roundMembers returns the rows of the page. Those that owe a report come first.
func (v *Visit) roundMembers(r *describe.Round) ([]roundMember, error) {
	var owing, others []roundMember
	for _, row := range r.Rows {
		m := roundMember{RoundRow: row}
		if row.ReportKey != "" {
			m.Read = v.Public("/records/" + row.ReportKey)
		}
		if !row.IsOwed() || !v.Oversees() {
			others = append(others, m)
			continue
		}
		var err error
		if m.Reminded, err = v.sayReminded(r.Year, row.City.ID); err != nil {
			return nil, err
		}
		m.Remind = v.Link("/round/remind/" + strconv.Itoa(r.Year) + "/" + row.City.ID)
		owing = append(owing, m)
	}
	return append(owing, others...), nil
}

// signedRequest returns the desk's standing request for a year, or nil. Its node has it before the
// witnesses have confirmed it, and so before the register does.
func (v *Visit) signedRequest(year int) *publication.Published {
	v.Node.Reload()
	records := v.Node.Records()
	i := slices.IndexFunc(records, func(r publication.Published) bool {
		return r.Stands() && int(r.Body.GetNotice().GetRequestedYear()) == year
	})
	if i < 0 {
		return nil
	}
	return &records[i]
}

// readDue returns the day that the form names, or "" after noting what is wrong with it.
func (v *Visit) readDue(form *requestForm) string {
	const mostDays = 5 * 366
	today := v.today()
	day, problem := v.Drafts.ReadDeadline(form.Due)
	switch {
	case problem != nil:
		form.DueMistake = problem
	case day <= today:
		form.DueMistake = v.Say("round.ask.past")
	case day > rulebook.AddDays(today, mostDays):
		form.DueMistake = v.Say("desk.wrong.far")
	default:
		form.InWords = words.Plain(v.Date(day))
		return day
	}
	return ""
}

func (v *Visit) typedText() string {
	return strings.TrimSpace(strings.ReplaceAll(strings.ToValidUTF8(v.R.PostFormValue("text"), "\ufffd"), "\r\n", "\n"))
}

// readRequest returns the request that was typed, or nil if the form has a mistake.
func (v *Visit) readRequest(form *requestForm, year int) *declarationv1.Body {
	form.Due = v.R.PostFormValue("due")
	form.Text = v.typedText()
	if form.Text == "" {
		form.TextMistake = v.Say("desk.wrong.missing")
	}
	due := v.readDue(form)
	if due == "" || form.Text == "" {
		return nil
	}
	return &declarationv1.Body{Language: new(v.writesIn()), Record: &declarationv1.Body_Notice{Notice: &declarationv1.Notice{
		Type:          declarationv1.NoticeType_NOTICE_TYPE_REPORT_REQUEST.Enum(),
		RequestedYear: new(uint32(year)), //nolint:gosec // It has four digits.
		DueOn:         &due,
		Text:          &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new(v.writesIn()), Value: &form.Text}}},
	}}}
}

// paperPage is the data of templates/round-report.html. It has no report while some log has a gap,
// unless the officer has asked for it all the same.
type paperPage struct {
	*yearly.Report
	Year string
}

// YearReport shows the year's report as a page to print, or sends it or one of its tables as a file.
func (v *Visit) YearReport() error {
	text := v.R.PathValue("year")
	if _, err := v.yearIn(text); err != nil {
		return err
	}
	var report *yearly.Report
	isPartial := v.R.URL.Query().Has("partial")
	err := v.Register.Read("", func(ctx context.Context, r *finding.Register) error {
		accounts, err := r.Judge.Year(ctx, text, r.Today(), 0)
		if err == nil && len(accounts.Accounts) > 0 {
			report, err = yearly.Make(ctx, v.describable(r), v.Tag(), accounts, v.mayLack)
		}
		return err
	})
	switch {
	case err != nil:
		return err
	case report == nil:
		return v.show(http.StatusNotFound, "error", v.Say("round.paper"), &frame.Trouble{Text: v.Say("round.paper.none", "year", text)})
	case len(v.Gaps) > 0 && !isPartial: // The paper is passed on, and nobody reloads it.
		return v.show(http.StatusServiceUnavailable, "round-report", report.Title, paperPage{Year: text})
	case v.R.URL.Query().Has("file"):
		return v.Send("report-"+text+".html", report.File)
	}
	table, isTable := report.Table(v.R.URL.Query().Get("table"))
	if !isTable {
		return v.show(http.StatusOK, "round-report", report.Title, paperPage{report, text})
	}
	content, err := table.CSV()
	if err != nil {
		return err
	}
	return v.Send("report-"+text+"-"+table.Name+".csv", content)
}
