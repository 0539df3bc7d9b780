package secretariat

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/desk/frame"
)

// reminder is a letter that asks one member for its report.
type reminder struct {
	Lang, Dir     string
	Subject, Text string
}

// reminderPage is the data of templates/round-letter.html.
type reminderPage struct {
	reminder
	Own           *reminder // the same in the desk's language, if that is another
	Contact, Mail string
	Seal          string // the hash of Text
	Reminded      words.Phrase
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

// languageOf returns the first of a member's languages that the desk speaks, or English.
func languageOf(row describe.RoundRow) *words.Language {
	for _, tag := range row.City.Member.GetLanguages() {
		if base, _, _ := strings.Cut(tag, "-"); slices.Contains(words.Tags(), base) {
			return words.In(base)
		}
	}
	return words.English()
}

func (v *Visit) writeReminder(l *words.Language, r *describe.Round, row describe.RoundRow) reminder {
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
	text := strings.Map(words.Inert, strings.Join(paragraphs, "\n\n"))
	return reminder{l.Tag(), l.Dir(), l.Text("round.letter.subject", "year", year), text}
}

// Remind shows the reminder to a member that has not reported. Its form keeps a copy, whose name
// has the day.
func (v *Visit) Remind() error {
	city := v.R.PathValue("city")
	year, err := v.yearIn(v.R.PathValue("year"))
	if err != nil || !v.Drafts.IsName(city) {
		return frame.ErrNotFound
	}
	r, err := v.loadRound(year)
	if err != nil {
		return err
	}
	back := v.Link("/round", "year", strconv.Itoa(year))
	i := slices.IndexFunc(r.Rows, func(row describe.RoundRow) bool { return row.City.ID == city && row.IsOwed() })
	if i < 0 || !v.Oversees() { // It may have answered since the link was shown.
		return v.GoTo(back)
	}
	row := r.Rows[i]
	p := reminderPage{reminder: v.writeReminder(languageOf(row), r, row), Contact: row.City.Member.GetContact()}
	p.Mail, p.Seal = mailto(p.Contact, p.Subject, p.Text), fmt.Sprintf("%x", sha256.Sum256([]byte(p.Text)))
	if p.Lang != v.Tag() {
		p.Own = new(v.writeReminder(v.Language, r, row))
	}
	if p.Reminded, err = v.sayReminded(year, city); err != nil {
		return err
	}
	status := http.StatusOK
	if v.Posted() && v.R.PostFormValue("seal") != p.Seal {
		v.Trouble, status = &frame.Trouble{Text: v.Say("desk.letter.changed")}, http.StatusUnprocessableEntity
	} else if v.Posted() {
		if err := v.Drafts.Folder.Write(letterFile(reminderOf(year, city), v.today()), []byte(p.Subject+"\n\n"+p.Text+"\n")); err != nil {
			return err
		}
		return v.GoTo(back)
	}
	return v.show(status, "round-letter", v.Say("round.remind.title", "city", row.Name), p)
}
