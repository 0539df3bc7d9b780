package finding

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Letter tells a city what the rules find. It is in English, and quotes the city's own names for its records.
type Letter struct {
	// To is the city's name, and Contact what the city has published about how to reach it.
	To, Contact  string
	Day, Subject string
	// Lines are the text. An empty line ends a paragraph.
	Lines []string
	// PublishFrom is the first day for findings, if the letter is sent on Day. It is empty if all of them are published.
	PublishFrom string
}

// Letter returns today's letter, or nil if there is nothing to tell.
func (c *Case) Letter(ctx context.Context) (*Letter, error) {
	report, marks, err := c.marks(ctx, "")
	if err != nil || len(marks) == 0 {
		return nil, err
	}
	days, err := c.Judge.TellDays(ctx, "")
	if err != nil {
		return nil, err
	}
	l, en := &Letter{Day: report.Day}, words.English()
	return l, c.Index.Read(ctx, "", func(v *index.View) error {
		city, by, err := c.parties(ctx, v)
		if err != nil {
			return err
		}
		published, err := c.published(ctx, v, by.ID)
		if err != nil {
			return err
		}
		l.To, l.Contact = cmp.Or(city.Name, city.ID), city.Member.GetContact()
		l.Subject = "Open duties of " + l.To + " in the alliance's register"
		l.add("Dear colleagues,", "", "The alliance's rules find the following in the records that you signed.")
		for i, m := range marks {
			if i == 0 || marks[i-1].Rule != m.Rule {
				l.add("", "The rule: "+report.Book.Rule(m.Rule).Sentence)
				if by.URL != "" {
					l.add(strings.TrimSuffix(by.URL, "/") + "/en/rules/" + m.Rule + "?city=" + url.QueryEscape(city.ID))
				}
			}
			rec, err := recordOf(ctx, v, &m)
			if err != nil {
				return err
			}
			earlier := published[chargeOf(&m)]
			if l.add("- " + item(&m, rec, report.Day) + history(earlier)); earlier == nil {
				l.PublishFrom = rulebook.AddDays(report.Day, days)
			}
		}
		l.add("", "If this is wrong or already done, please correct your records or reply. Your desk lists these duties too.")
		if l.PublishFrom != "" {
			l.add("", "From "+en.Date(l.PublishFrom)+" on, we may publish what is still open as a finding. You can dispute a finding, and we must answer.")
		}
		l.add("", "Yours sincerely,", cmp.Or(by.Name, by.ID))
		return nil
	})
}

func (l *Letter) add(lines ...string) { l.Lines = append(l.Lines, lines...) }

// item says what a mark is about, and how it stands on a day. rec is its record, or nil.
func item(m *rulebook.Mark, rec *index.Record, day string) string {
	en, name := words.English(), strings.TrimPrefix(m.About, m.City+"/")
	if rec != nil && rec.Name != "" {
		name = fmt.Sprintf("%.180s (%s)", rec.Name, name)
	}
	state := en.EnumName("VERDICT_" + string(m.Verdict))
	if m.Verdict == rulebook.Overdue {
		state = "due on " + en.Date(m.DueOn) + ", " + en.Text("desk.late", "n", rulebook.DaysBetween(m.DueOn, day))
	}
	return cmp.Or(name, "Your city") + ": " + state + "."
}

// history says what became of an earlier finding, which may be nil.
func history(finding *index.Record) string {
	switch {
	case finding == nil:
		return ""
	case finding.Operation == declaration.Withdraw:
		return " Our finding about this (" + finding.Key() + ") was withdrawn. The rules count it until you amend the record."
	}
	return " Our finding about this (" + finding.Key() + ") is already published."
}
