package secretariat

import (
	"context"
	"net/http"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// reminderPage is the data of templates/round-letter.html.
type reminderPage struct {
	*finding.Letter
	Own      *finding.Letter // the same in the desk's language, if that is another
	Seal     string          // the hash of its text
	Reminded words.Phrase
}

// reminderOf stands in the name of a reminder's copy where a letter has the city. It is no member's
// id, so a reminder never counts as the letter that must precede a finding.
func reminderOf(year int, city string) string { return "report-" + strconv.Itoa(year) + "-" + city }

// sayReminded says when a member got its last reminder for a year, or is nil.
func (v *Visit) sayReminded(year int, city string) (words.Phrase, error) {
	days, err := v.toldOn(reminderOf(year, city))
	if len(days) == 0 {
		return nil, err
	}
	return v.Say("round.remind.sent", "date", v.Date(days[len(days)-1])), err
}

// reminders returns a letter to each member that owes its report on a year. If city is not empty, it
// is the only one. in is as for finding.Register.NewLetter.
func (v *Visit) reminders(ctx context.Context, reg *finding.Register, year int, city string, in *words.Language) (out []*finding.Letter, _ error) {
	if !v.Oversees() {
		return nil, nil
	}
	r, err := describe.ReadRound(ctx, v.describable(reg), v.Tag(), year, v.mayLack)
	if err != nil {
		return nil, err
	}
	err = reg.Index.Read(ctx, "", func(view *index.View) error {
		for _, row := range r.Rows {
			if !row.IsOwed() || city != "" && row.City.ID != city {
				continue
			}
			l, err := reg.NewLetter(ctx, view, row.City, in)
			if err != nil {
				return err
			}
			v.writeReminder(l, r, row)
			out = append(out, l)
		}
		return nil
	})
	return out, err
}

func (v *Visit) writeReminder(letter *finding.Letter, r *describe.Round, row describe.RoundRow) {
	l := letter.Language
	year, name := strconv.Itoa(r.Year), l.Own(row.City.Member.GetNames())
	if name == nil {
		name = row.Name
	}
	paragraphs := []string{
		l.Text("round.letter.dear"),
		l.Text("round.letter.asked", "date", l.Date(r.AskedOn), "year", year, "due", l.Date(r.DueOn), "city", strings.Join(strings.Fields(name.String()), " ")),
		l.Text("round.letter.how"),
		strings.TrimSuffix(v.Workspace.Node, "/") + "/" + l.Tag() + "/reports?year=" + year,
		l.Text("round.letter.yours") + "\n" + v.CityName().String(),
	}
	if row.DueOn > r.DueOn {
		paragraphs[1] += " " + l.Text("remind.later", "date", l.Date(row.DueOn))
	}
	letter.Subject = l.Text("round.letter.subject", "year", year)
	letter.Lines = strings.Split(strings.Map(words.Inert, strings.Join(paragraphs, "\n\n")), "\n")
}

// roundMailing reminds all members that have not reported on the year in the address.
func (v *Visit) roundMailing() (m mailing, _ error) {
	text := v.R.URL.Query().Get("year")
	year, err := v.yearIn(text)
	if err != nil {
		return m, err
	}
	m.query, m.back = []string{"year", text}, v.Link("/round", "year", text)
	m.topic = func(city string) string { return reminderOf(year, city) }
	m.page = func(city string) string { return v.Link("/round/remind/" + text + "/" + city) }
	err = v.readForLetters("", func(ctx context.Context, r *finding.Register) (err error) {
		m.letters, err = v.reminders(ctx, r, year, "", nil)
		return err
	})
	return m, err
}

// Remind shows the reminder to a member that has not reported. Its form keeps a copy, whose name
// has the day.
func (v *Visit) Remind() error {
	city := v.R.PathValue("city")
	year, err := v.yearIn(v.R.PathValue("year"))
	if err != nil || !v.Drafts.IsName(city) {
		return frame.ErrNotFound
	}
	var theirs, ours []*finding.Letter
	err = v.readForLetters("", func(ctx context.Context, r *finding.Register) (err error) {
		if theirs, err = v.reminders(ctx, r, year, city, nil); len(theirs) > 0 && theirs[0].Language.Tag() != v.Tag() {
			ours, err = v.reminders(ctx, r, year, city, v.Language)
		}
		return err
	})
	var p reminderPage
	if len(theirs) > 0 {
		p.Letter = theirs[0]
	}
	back, status := v.Link("/round", "year", strconv.Itoa(year)), http.StatusOK
	if v.Posted() {
		if isAnswered, err := v.keepOne(p.Letter, err, city, reminderOf(year, city), back); isAnswered {
			return err
		}
		v.Trouble, status = &frame.Trouble{Text: v.Say("desk.letter.changed")}, http.StatusUnprocessableEntity
	}
	if err != nil {
		return err
	}
	if p.Letter == nil { // It may have answered since the link was shown.
		return v.GoTo(back)
	}
	if p.Seal = v.Shown.add(p.Letter); len(ours) > 0 {
		p.Own = ours[0]
	}
	if p.Reminded, err = v.sayReminded(year, city); err != nil {
		return err
	}
	return v.show(status, "round-letter", v.Say("round.remind.title", "city", v.Register.MemberName(city)), p)
}
