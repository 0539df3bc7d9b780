package finding

import (
	"cmp"
	"context"
	"errors"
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
	City         string // its id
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
	l, en := &Letter{City: c.City, Day: report.Day}, words.English()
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
			name, err := about(ctx, v, &m, rec)
			if err != nil {
				return err
			}
			earlier := published[chargeOf(&m)]
			if l.add("- " + name + ": " + state(&m, report.Day) + "." + history(earlier)); earlier == nil {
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

// about names what a mark is about. rec is its record, or nil.
func about(ctx context.Context, v *index.View, m *rulebook.Mark, rec *index.Record) (_ string, err error) {
	en := words.English()
	key, part := m.Record()
	if key == "" {
		return cmp.Or(thing(en, m.About), "Your city"), nil
	}
	if rec == nil {
		if rec, err = v.Record(ctx, key); errors.Is(err, index.ErrNotFound) {
			return m.About, nil
		} else if err != nil {
			return "", err
		}
	}
	name, err := NameOf(ctx, v, rec)
	return sayPart(en, name.Say(en), m.Rule, part).String(), err
}

// state says how a mark stands on a day.
func state(m *rulebook.Mark, day string) string {
	en := words.English()
	if m.Verdict == rulebook.Overdue {
		return "due on " + en.Date(m.DueOn) + ", " + en.Text("desk.late", "n", rulebook.DaysBetween(m.DueOn, day))
	}
	return en.EnumName("VERDICT_" + string(m.Verdict))
}

// history says what became of an earlier finding, which may be nil.
func history(finding *index.Record) string {
	switch {
	case finding == nil:
		return ""
	case finding.Operation == declaration.Withdraw:
		return " Our finding about this was withdrawn on " + words.English().Day(finding.LoggedAt) + ". The rules count it until you amend the record."
	}
	return " Our finding about this is already published."
}

// NodeLetter returns today's letter about a check that has failed. by is the member that writes.
func (r *Register) NodeLetter(ctx context.Context, c *Check, by string) (*Letter, error) {
	const most = 20
	days, err := r.Judge.TellDays(ctx, "")
	if err != nil {
		return nil, err
	}
	l := &Letter{City: c.City.ID, To: cmp.Or(c.City.Name, c.City.ID), Contact: c.City.Member.GetContact(), Day: r.Today()}
	l.Subject, l.PublishFrom = "What the node of "+l.To+" does not serve", rulebook.AddDays(l.Day, days)
	return l, r.Index.Read(ctx, "", func(v *index.View) error {
		_, author, err := (&Case{City: c.City.ID, By: by}).parties(ctx, v)
		if err != nil {
			return err
		}
		l.add("Dear colleagues,", "", "We have compared what your node at "+c.City.URL+" serves with the records that you signed.")
		for _, result := range c.Results {
			if len(result.Faults) > 0 {
				l.add("", "The rule: "+c.Report.Book.Rule(result.Rule).Sentence)
			}
			for _, f := range result.Faults[:min(len(result.Faults), most)] {
				line, err := f.inWords(ctx, v)
				if err != nil {
					return err
				}
				l.add("- " + line)
			}
			if more := len(result.Faults) - most; more > 0 {
				l.add(fmt.Sprintf("- And %d more.", more))
			}
		}
		l.add("", "Please show this to whoever runs your node. If it is wrong or already mended, please reply.")
		l.add("", "From "+words.English().Date(l.PublishFrom)+" on, we may check again and publish the result. You can dispute it, and we must answer.")
		l.add("", "Yours sincerely,", cmp.Or(author.Name, author.ID))
		return nil
	})
}

// inWords says a fault with the record's name. It quotes nothing that only the node says.
func (f Fault) inWords(ctx context.Context, v *index.View) (string, error) {
	if f.Kind == NoList {
		return "The node offers no list of records.", nil
	}
	rec, err := v.Record(ctx, f.Record)
	if errors.Is(err, index.ErrNotFound) {
		return "The node lists a record that is not in the log.", nil
	} else if err != nil {
		return "", err
	}
	name, err := NameOf(ctx, v, rec)
	said := name.Say(words.English()).String()
	switch {
	case f.Kind == Surplus:
		return fmt.Sprintf("%s: the node lists version %d, which differs from the log.", said, f.Revision), err
	case f.Revision == 0:
		return said + ": missing from the node's list.", err
	}
	return fmt.Sprintf("%s: missing for version %d.", said, f.Revision), err
}
