package duties

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Duty is a mark in words.
type Duty struct {
	rulebook.Mark
	words.Link              // who owes what; it leads to the mark's proof
	Title      words.Phrase // of the rule
	Thing      words.Phrase // what it is about
	State      words.Phrase // how late it is, how soon it is due, or else its verdict
	Said       words.Phrase // its verdict
	Due        words.Phrase
	Found      words.Phrase // whether the secretariat has published it as a finding; only for what is overdue
	// Replies are the city's last dispute of that finding, and the answers.
	Replies []words.Link
}

// Late reports whether the duty is overdue.
func (d *Duty) Late() bool { return d.Verdict == rulebook.Overdue }

// VerdictAndDate is like State, but keeps the verdict of a duty that is not due yet.
func (d *Duty) VerdictAndDate() words.Phrase {
	if d.Late() {
		return d.State
	}
	return words.Join(" · ", d.Said, d.Due)
}

// MarkAddress returns the address of a mark's grounds.
func MarkAddress(rd *describe.Reader, m *rulebook.Mark) string {
	return rd.Link("/rules/"+m.Rule, "city", m.City, "about", m.About) + "#proof-of"
}

func dutyOf(ctx context.Context, rv *Review, m rulebook.Mark) (*Duty, error) {
	d := &Duty{Mark: m, Title: rv.RuleTitle(m.Rule), Said: words.Label(rv.EnumName("VERDICT_" + string(m.Verdict)))}
	if m.Verdict == rulebook.NotApplicable && m.Owed(rv.Day) {
		d.Said = rv.Say("duties.not_due")
	}
	d.State = d.Said
	d.Link = words.Link{Text: rv.Say("pages.pair", "name", rv.CityName(m.City), "value", d.Title), Href: MarkAddress(rv.Reader, &m)}
	switch days := rulebook.DaysBetween(rv.Day, m.DueOn); {
	case m.DueOn == "":
	case d.Late():
		d.State, d.Due = rv.Say("duties.late", "n", -days), rv.Say("duties.was_due", "date", rv.Date(m.DueOn))
	case days >= 0:
		d.State, d.Due = rv.Say("duties.coming", "n", days), rv.Say("duties.due", "date", rv.Date(m.DueOn))
	case m.Verdict.Failed():
		d.Due = rv.Say("duties.was_due", "date", rv.Date(m.DueOn))
	}
	var err error
	if d.Thing, err = subjectOf(ctx, rv.Reader, &m); err == nil && d.Late() {
		err = addFinding(ctx, rv, d)
	}
	return d, err
}

// Describe puts marks into words.
func Describe(ctx context.Context, rv *Review, marks []rulebook.Mark) ([]*Duty, error) {
	out := make([]*Duty, len(marks))
	for i, m := range marks {
		var err error
		if out[i], err = dutyOf(ctx, rv, m); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// subjectOf names what a mark is about.
func subjectOf(ctx context.Context, rd *describe.Reader, m *rulebook.Mark) (words.Phrase, error) {
	key, part := m.Record()
	if key == "" {
		if _, ok := rd.Members[m.About]; ok && m.Rule == rulebook.CheckRule {
			return rd.CityName(m.About), nil
		}
		if _, ok := vocabulary.Lookup(vocabulary.GSCAPolicy, m.About); ok {
			return words.Capitalised(rd.Term(&declarationv1.Term{Scheme: declarationv1.Scheme_SCHEME_GSCA_POLICY.Enum(), Code: &m.About})), nil
		}
		return describe.FacetValue(rd, "watch", m.About), nil
	}
	name := rd.Say("trend.record.absent")
	r, err := rd.View.Record(ctx, key)
	if err == nil {
		name, err = nameInWords(ctx, rd, r)
	}
	if err != nil && !errors.Is(err, index.ErrNotFound) { // A city can list a complaint about a record that it does not have.
		return nil, err
	}
	if city, _, _ := strings.Cut(key, "/"); city != m.City {
		name = rd.Say("pages.pair", "name", rd.CityName(city), "value", name)
	}
	switch id := "duties.part." + m.Rule; {
	case part == "":
		return name, nil
	case !rd.Has(id):
		return words.Join(" · ", name, words.Own(part, "")), nil
	case rulebook.IsDay(part):
		return rd.Say(id, "record", name, "part", rd.Date(part)), nil
	default:
		return rd.Say(id, "record", name, "part", part), nil
	}
}

// nameInWords is like describe.RecordName, and names a data use that has no name after its system.
func nameInWords(ctx context.Context, rd *describe.Reader, r *index.Record) (words.Phrase, error) {
	if use := r.Body.GetDataUse(); use == nil || use.GetName() != nil || r.Name != "" {
		return describe.RecordName(rd.Language, r), nil
	}
	systems, err := rd.View.LinkedFrom(ctx, r, "data_uses")
	if len(systems) == 0 {
		return describe.RecordName(rd.Language, r), err
	}
	return rd.Say("trend.record.data", "system", describe.RecordName(rd.Language, systems[0])), err
}

// Columns and LaterColumns name the cells of Item. Pages count a city's rows with the same ask as one.
var (
	Columns      = []string{"city", "name", "rule", "duty", "about", "thing", "verdict", "due_on", "days_late", "finding", "dispute"}
	LaterColumns = []string{"ask"}
)

// Item returns a duty as a row of a file, a feed or a calendar.
func Item(rd *describe.Reader, d *Duty) listing.Item {
	it := listing.Item{
		ID: fmt.Sprintln(d.Key(), d.Verdict, d.DueOn), Link: words.Link{Text: words.Join(" – ", d.Text, d.Thing), Href: d.Href},
		Summary: words.Join(" · ", d.Said, d.Due, d.Found),
		Cells:   []any{d.City, rd.CityName(d.City).String(), d.Rule, d.Title.String(), d.About, d.Thing.String(), string(d.Verdict), nil, nil, d.Found.String(), "", DutyID(&d.Mark)},
	}
	if d.Replies != nil {
		it.Cells[10] = d.Replies[0].Text.String()
	}
	if d.DueOn != "" {
		it.Cells[7] = d.DueOn
	}
	if d.Owed(rd.Day) {
		it.Event = &listing.Event{ID: d.Key(), Day: d.DueOn}
	}
	if d.Late() {
		it.Cells[8] = rulebook.DaysBetween(d.DueOn, rd.Day)
		it.Updated, _ = time.Parse(time.DateOnly, rulebook.AddDays(d.DueOn, 1))
	}
	return it
}

// Grounds is one mark with the entries that it rests on. It gets no proof line: most marks rest on what a log lacks,
// which no receipt shows, and readers take a green box under a mark for a proof of the mark.
type Grounds struct {
	*Duty
	Entries []entryLine
}

type entryLine struct {
	words.Link
	Place words.Phrase
}

// GroundsOf returns the grounds of the mark about a thing, or of the first mark if about is empty. It
// returns nil if there is none.
func GroundsOf(ctx context.Context, rv *Review, marks []rulebook.Mark, about string) (*Grounds, error) {
	i := slices.IndexFunc(marks, func(m rulebook.Mark) bool { return about == "" || m.About == about })
	if i < 0 {
		return nil, nil
	}
	d, err := dutyOf(ctx, rv, marks[i])
	if err != nil {
		return nil, err
	}
	records, err := rv.View.ByID(ctx, d.Because...)
	g := &Grounds{Duty: d}
	for _, r := range records {
		name, err := nameInWords(ctx, rv.Reader, r)
		if err != nil {
			return nil, err
		}
		to := words.Link{Text: name, Href: rv.Link("/records/"+r.Key(), "revision", fmt.Sprint(r.Revision))}
		g.Entries = append(g.Entries, entryLine{to, rv.Say("duties.entry", "city", rv.CityName(r.City), "date", rv.Date(r.KnownOn), "entry", r.Index)})
	}
	return g, err
}
