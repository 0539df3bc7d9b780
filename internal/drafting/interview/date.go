package interview

import (
	"cmp"
	"strings"

	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/words"
)

// wrongDate is the id of the message about a text that is no date, or that may be several.
const wrongDate = "desk.wrong.date"

// country returns the code of the city's country, or "".
func (c *City) country() string {
	home, _, found := strings.Cut(c.Workspace.City, "-")
	if !found || len(home) != 2 {
		home = ""
	}
	return strings.ToUpper(cmp.Or(c.Workspace.Country, home))
}

// parseDate reads a day, a month or a year as the city's country writes it. It returns "" unless
// the text has exactly one reading there.
func (c *City) parseDate(text string) string {
	if dates, sure := cell.TypedDate(text, c.country()); sure {
		return dates[0].String()
	}
	return ""
}

// sayProblem returns the message that read has named for what was sent. About a date that may be
// one of several days, it asks which.
func (b *Batch) sayProblem(id string, sent []string) words.Phrase {
	if id != wrongDate {
		return b.l.Say(id)
	}
	dates, _ := cell.TypedDate(clean(firstOf(sent)), b.city.country())
	if dates == nil {
		return b.l.Say(id)
	}
	days := words.Plain(b.l.Date(dates[0].String()))
	for _, d := range dates[1:] {
		days = b.l.Say("desk.or", "one", days, "another", b.l.Date(d.String()))
	}
	return b.l.Say("desk.wrong.date.which", "days", days)
}

// DateInWords returns the date that a text would give to a question of the widget Date, in words,
// or else what is wrong with the text. It returns nil for an empty text.
func (b *Batch) DateInWords(q *Question, text string) words.Phrase {
	sent := []string{text}
	values, problem := (&filling{Batch: b, form: Form{q.Name: sent}}).read(q)
	if problem != "" {
		return b.sayProblem(problem, sent)
	}
	if values == nil {
		return nil
	}
	return words.Plain(b.l.Date(values[0]))
}

// Dates returns the questions about dates that a page asks, given its answers.
func (b *Batch) Dates(p *Page) (out []*Question) {
	b.eachAsked(p.Questions, func(q *Question) {
		if q.Widget == Date {
			out = append(out, q)
		}
	})
	return out
}
