package web

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

const (
	// JudgingLimit is how long the rules may take for one member on a site that strangers can reach.
	JudgingLimit = 5 * time.Second
	// patience is how long a page about duties waits for the rules, and glance how long one that
	// can do without them does, if nobody has kept them current.
	patience = 3 * time.Second
	glance   = 300 * time.Millisecond
)

// wait returns how long the visit may wait for the judge, or 0 for as long as it takes.
func (v *visit) wait(d time.Duration) time.Duration {
	if v.site.opts.Patient {
		return 0
	}
	return d
}

// reportOf returns the accounts of a day. What the judge has computed is kept, so a reader who is told to come back gets further.
func (v *visit) reportOf(ctx context.Context, day string, d time.Duration, members ...string) (*rulebook.Report, error) {
	return v.usable(v.site.judge.Report(ctx, day, v.wait(d), members...))
}

// usable returns a report unless some of its accounts are not computed yet.
func (v *visit) usable(r *rulebook.Report, err error) (*rulebook.Report, error) {
	if err != nil {
		return nil, err
	}
	if v.provisional = v.provisional || r.Stale || r.Unfinished; r.Unfinished {
		return nil, rulebook.ErrBusy
	}
	return r, nil
}

// needReport prepares a page about duties.
func (v *visit) needReport(ctx context.Context) (err error) {
	v.report, err = v.reportOf(ctx, v.AsOf, patience)
	return err
}

// wantReport prepares a page that can leave the duties out.
func (v *visit) wantReport(ctx context.Context) error { return v.wantReportOn(ctx) }

// wantReportOn is like wantReport for a page that needs only some members' accounts.
func (v *visit) wantReportOn(ctx context.Context, members ...string) (err error) {
	if v.site.opts.Judge != nil && v.AsOf == "" {
		v.report, err = v.usable(v.site.judge.Kept(ctx, glance, members...))
	} else {
		v.report, err = v.reportOf(ctx, v.AsOf, glance, members...)
	}
	if errors.Is(err, rulebook.ErrBusy) || errors.Is(err, rulebook.ErrBook) {
		return nil
	}
	return err
}

// Counting says that the page lacks records that are not indexed yet, or that its duties are missing
// or older than its records. Otherwise it returns nil.
func (v *visit) Counting() words.Phrase {
	switch {
	case v.behind:
		return v.Say("duties.behind")
	case !v.provisional || v.Observatory():
		return nil
	case v.report == nil:
		return v.Say("duties.counting")
	}
	return v.Say("duties.counting.again")
}

// loadMarks prepares a page that shows one member's marks by one rule.
func (v *visit) loadMarks(ctx context.Context, city, rule string) (err error) {
	v.marks, err = v.site.judge.Marks(ctx, v.AsOf, []string{city}, rule, v.wait(patience))
	slices.SortFunc(v.marks, rulebook.ByUrgency)
	return err
}

// ruleText translates a rule's words. An alliance's own wording has no translation, and stays as it is.
func (v *visit) ruleText(id, text string) words.Phrase {
	if words.English().Has(id) && words.English().Text(id) == text {
		return v.Say(id)
	}
	return words.Own(text, "")
}

// RuleTitle returns the short name of a rule, or its id if the book has no such rule.
func (v *visit) RuleTitle(id string) words.Phrase {
	if r := v.report.Book.Rule(id); r != nil {
		return v.ruleText(r.TitleMessage(), r.Title)
	}
	return shorten(words.Own(id, ""), briefChars)
}

// RuleSentence returns what a rule demands.
func (v *visit) RuleSentence(r *rulebook.Rule) words.Phrase {
	return v.ruleText(r.SentenceMessage(), r.Sentence)
}

// principleName returns the name of a principle, or of all for 0.
func (v *visit) principleName(principle int) words.Phrase {
	if principle == 0 {
		return v.Say("duties.principle.all")
	}
	if v.report.Book.NamesColumns() {
		return v.shortPrinciple(principle)
	}
	code := vocabulary.Terms(vocabulary.GSCAPrinciple)[principle-1].Code
	return capital(v.Term(&declarationv1.Term{Scheme: declarationv1.Scheme_SCHEME_GSCA_PRINCIPLE.Enum(), Code: &code}))
}

// duty is a mark in words.
type duty struct {
	rulebook.Mark
	link               // who owes what; it leads to the mark's proof
	Title words.Phrase // of the rule
	Thing words.Phrase // what it is about
	State words.Phrase // how late it is, how soon it is due, or else its verdict
	Said  words.Phrase // its verdict
	Due   words.Phrase
	Found words.Phrase // whether the secretariat has published it as a finding; only for what is overdue
	// Replies are the city's last dispute of that finding, and the answers.
	Replies []link
}

// Late reports whether the duty is overdue.
func (d *duty) Late() bool { return d.Verdict == rulebook.Overdue }

// VerdictAndDate is like State, but keeps the verdict of a duty that is not due yet.
func (d *duty) VerdictAndDate() words.Phrase {
	if d.Late() {
		return d.State
	}
	return join(" · ", d.Said, d.Due)
}

func (v *visit) markAddress(m *rulebook.Mark) string {
	return v.Link("/rules/"+m.Rule, "city", m.City, "about", m.About) + "#proof-of"
}

func (v *visit) duty(ctx context.Context, m rulebook.Mark) (*duty, error) {
	d := &duty{Mark: m, Title: v.RuleTitle(m.Rule), Said: label(v.EnumName("VERDICT_" + string(m.Verdict)))}
	if m.Verdict == rulebook.NotApplicable && m.Owed(v.Day) {
		d.Said = v.Say("duties.not_due")
	}
	d.State = d.Said
	d.link = link{v.Say("pages.pair", "name", v.cityName(m.City), "value", d.Title), v.markAddress(&m)}
	switch days := rulebook.DaysBetween(v.Day, m.DueOn); {
	case m.DueOn == "":
	case d.Late():
		d.State, d.Due = v.Say("duties.late", "n", -days), v.Say("duties.was_due", "date", v.Date(m.DueOn))
	case days >= 0:
		d.State, d.Due = v.Say("duties.coming", "n", days), v.Say("duties.due", "date", v.Date(m.DueOn))
	case m.Verdict.Failed():
		d.Due = v.Say("duties.was_due", "date", v.Date(m.DueOn))
	}
	var err error
	if d.Thing, err = v.thing(ctx, &m); err == nil && d.Late() {
		err = v.addFinding(ctx, d)
	}
	return d, err
}

func (v *visit) duties(ctx context.Context, marks []rulebook.Mark) ([]*duty, error) {
	out := make([]*duty, len(marks))
	for i, m := range marks {
		var err error
		if out[i], err = v.duty(ctx, m); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// thing names what a mark is about.
func (v *visit) thing(ctx context.Context, m *rulebook.Mark) (words.Phrase, error) {
	key, part := m.Record()
	if key == "" {
		if _, ok := v.members[m.About]; ok && m.Rule == rulebook.CheckRule {
			return v.cityName(m.About), nil
		}
		if _, ok := vocabulary.Lookup(vocabulary.GSCAPolicy, m.About); ok {
			return capital(v.Term(&declarationv1.Term{Scheme: declarationv1.Scheme_SCHEME_GSCA_POLICY.Enum(), Code: &m.About})), nil
		}
		return v.facetValue("watch", m.About), nil
	}
	name := v.Say("trend.record.absent")
	r, err := v.view.Record(ctx, key)
	if err == nil {
		name, err = v.nameInWords(ctx, r)
	}
	if err != nil && !errors.Is(err, index.ErrNotFound) { // A city can list a complaint about a record that it does not have.
		return nil, err
	}
	if city, _, _ := strings.Cut(key, "/"); city != m.City {
		name = v.Say("pages.pair", "name", v.cityName(city), "value", name)
	}
	switch id := "duties.part." + m.Rule; {
	case part == "":
		return name, nil
	case !v.Has(id):
		return join(" · ", name, words.Own(part, "")), nil
	case isDay(part):
		return v.Say(id, "record", name, "part", v.Date(part)), nil
	default:
		return v.Say(id, "record", name, "part", part), nil
	}
}

// nameInWords is like recordName, and names a data use that has no name after its system.
func (v *visit) nameInWords(ctx context.Context, r *index.Record) (words.Phrase, error) {
	if use := r.Body.GetDataUse(); use == nil || use.GetName() != nil || r.Name != "" {
		return v.recordName(r), nil
	}
	systems, err := v.view.LinkedFrom(ctx, r, "data_uses")
	if len(systems) == 0 {
		return v.recordName(r), err
	}
	return v.Say("trend.record.data", "system", v.recordName(systems[0])), err
}

var dutyColumns = []string{"city", "name", "rule", "duty", "about", "thing", "verdict", "due_on", "days_late", "finding", "dispute"}

func (v *visit) dutyItem(d *duty) item {
	it := item{
		id: fmt.Sprintln(d.Key(), d.Verdict, d.DueOn), link: link{join(" – ", d.Text, d.Thing), d.Href},
		summary: join(" · ", d.Said, d.Due, d.Found),
		cells:   []any{d.City, v.cityName(d.City).String(), d.Rule, d.Title.String(), d.About, d.Thing.String(), string(d.Verdict), nil, nil, d.Found.String(), ""},
	}
	if d.Replies != nil {
		it.cells[10] = d.Replies[0].Text.String()
	}
	if d.DueOn != "" {
		it.cells[7] = d.DueOn
	}
	if d.Owed(v.Day) {
		it.event = &event{d.Key(), d.DueOn}
	}
	if d.Late() {
		it.cells[8] = rulebook.DaysBetween(d.DueOn, v.Day)
		it.updated, _ = time.Parse(time.DateOnly, rulebook.AddDays(d.DueOn, 1))
	}
	return it
}

// dutyList returns the part of some marks that the address asks for.
func (v *visit) dutyList(ctx context.Context, marks []rulebook.Mark) ([]*duty, *list, error) {
	rows, l, err := paginate(v, func(cursor *paging.Cursor, offset, limit int) ([]*duty, int, error) {
		rows, err := v.duties(ctx, paging.Take(cursor, marks, offset, limit, func(m rulebook.Mark) paging.Key { return paging.KeyOf(m.Key()) }))
		return rows, len(marks), err
	})
	if err != nil {
		return nil, nil, err
	}
	l.columns, l.dated = dutyColumns, true
	for _, d := range rows {
		l.items = append(l.items, v.dutyItem(d))
	}
	return rows, l, nil
}

// grounds is one mark with the entries that it rests on. It gets no proof line: most marks rest on what a log lacks,
// which no receipt shows, and readers take a green box under a mark for a proof of the mark.
type grounds struct {
	*duty
	Entries []entryLine
}

type entryLine struct {
	link
	Place words.Phrase
}

// groundsOf returns the grounds of the mark in v.marks that the parameter "about" names, or else of the first. It returns
// nil if there is none.
func (v *visit) groundsOf(ctx context.Context) (*grounds, error) {
	i := slices.IndexFunc(v.marks, func(m rulebook.Mark) bool { return !v.query.Has("about") || m.About == v.Param("about") })
	if i < 0 {
		return nil, nil
	}
	d, err := v.duty(ctx, v.marks[i])
	if err != nil {
		return nil, err
	}
	records, err := v.view.ByID(ctx, d.Because...)
	g := &grounds{duty: d}
	for _, r := range records {
		name, err := v.nameInWords(ctx, r)
		if err != nil {
			return nil, err
		}
		to := link{name, v.Link("/records/"+r.Key(), "revision", fmt.Sprint(r.Revision))}
		g.Entries = append(g.Entries, entryLine{to, v.Say("duties.entry", "city", v.cityName(r.City), "date", v.Date(dayOf(r)), "entry", r.Index)})
	}
	return g, err
}

func (v *visit) isJudged(city string) bool {
	a := v.report.Account(city)
	return a != nil && a.Judged()
}

// Unjudged names the members of which nothing is known, so that an empty list does not speak for them.
func (v *visit) Unjudged() words.Phrase {
	var names []words.Phrase
	for _, a := range v.report.Accounts {
		if !a.Judged() && v.allows("city", a.City) && v.inGroup(a.City) {
			names = append(names, v.cityName(a.City))
		}
	}
	if names == nil {
		return nil
	}
	return v.Say("duties.unjudged", "cities", v.some(names, 8))
}
