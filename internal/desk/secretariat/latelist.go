package secretariat

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/duties"
)

// membersPage is the data of templates/members.html.
type membersPage struct {
	Late    []lateRow
	Part    frame.Part
	Unknown []words.Phrase // the members whose logs could not be judged
	Rule    *rulebook.Rule // nil for all that is overdue
	Rules   []words.Link   // that some city fails
}

type lateRow struct {
	When, Name, Overdue, Told words.Phrase
	Href                      string
	Found                     words.Link // to the findings that are out, or empty

	city string
	days int // of its longest overdue duty
}

// chosenRule returns the rule whose failures the address asks for, or "" for all that is overdue.
func (v *Visit) chosenRule() string {
	if id := v.R.URL.Query().Get("rule"); rulebook.IsRuleID(id) {
		return id
	}
	return ""
}

// RuleLink is Link for a page that keeps the chosen rule.
func (v *Visit) RuleLink(page string, query ...string) string {
	if rule := v.chosenRule(); rule != "" {
		query = append(query, "rule", rule)
	}
	return v.Link(page, query...)
}

// LateMembers lists the other members that have overdue duties, the longest overdue first, or those that fail one rule.
func (v *Visit) LateMembers() error {
	var p membersPage
	if err := v.Register.Read("", func(ctx context.Context, r *finding.Register) error { return v.listLate(ctx, r, &p) }); err != nil {
		return err
	}
	return v.show(http.StatusOK, "members", v.Say("desk.menu.late"), p)
}

func (v *Visit) listLate(ctx context.Context, r *finding.Register, p *membersPage) error {
	report, err := r.Judge.Report(ctx, "", time.Minute) // The page names the members that are left over.
	if err != nil {
		return err
	}
	wait, err := r.Judge.TellDays(ctx, "")
	if err != nil {
		return err
	}
	rule := v.chosenRule()
	if p.Rule = report.Book.Rule(rule); p.Rule == nil && rule != "" {
		return frame.ErrNotFound
	}
	var others []*rulebook.Account
	for _, a := range report.Accounts {
		switch {
		case v.IsUnsure(a.City): // The frame names it.
		case !a.Judged():
			p.Unknown = append(p.Unknown, v.Register.MemberName(a.City))
		case a.City != v.CityID():
			others = append(others, a)
		}
	}
	for _, a := range failing(others, rule) {
		p.Late = append(p.Late, v.lateRow(a, rule, report.Day))
	}
	slices.SortStableFunc(p.Late, func(a, b lateRow) int { return b.days - a.days })
	p.Late, p.Part = frame.Cut(v.Visit, "page", p.Late)
	for i, row := range p.Late {
		told, err := v.toldOn(finding.Topic(row.city, rule))
		if err != nil {
			return err
		}
		p.Late[i].Told = v.sayTold(told, wait)
		out, err := (&finding.Case{Index: r.Index, Judge: r.Judge, By: v.CityID(), City: row.city, Rule: rule}).Out(ctx)
		if err != nil {
			return err
		}
		p.Late[i].Found = v.sayOut(out)
	}
	for _, r := range report.Book.Rules {
		if n := len(failing(others, r.ID)); n > 0 {
			p.Rules = append(p.Rules, words.Link{Text: v.Say("pages.pair", "name", r.SayTitle(v.Language), "value", v.Number(n)), Href: v.Link("/late", "rule", r.ID)})
		}
	}
	return nil
}

// sayOut says how many findings about a member are published, and leads to the newest.
func (v *Visit) sayOut(findings []*index.Record) words.Link {
	if len(findings) == 0 {
		return words.Link{}
	}
	last := slices.MaxFunc(findings, func(a, b *index.Record) int { return a.LoggedAt.Compare(b.LoggedAt) })
	text := v.Say("settle.found", "date", v.Day(last.LoggedAt))
	if len(findings) > 1 {
		text = v.Say("settle.found.many", "count", len(findings), "date", v.Day(last.LoggedAt))
	}
	return words.Link{Text: text, Href: v.Link("/findings/" + last.Key())}
}

func failing(all []*rulebook.Account, rule string) []*rulebook.Account {
	return slices.DeleteFunc(slices.Clone(all), func(a *rulebook.Account) bool { return finding.Failures(a, rule) == 0 })
}

// overdueDuties counts a duty once, however many of the city's records it is about.
func overdueDuties(a *rulebook.Account) int {
	overdue := slices.DeleteFunc(slices.Clone(a.Duties), func(m rulebook.Mark) bool { return m.Verdict != rulebook.Overdue })
	return len(duties.Once(overdue))
}

func (v *Visit) lateRow(a *rulebook.Account, rule, day string) lateRow {
	row := lateRow{city: a.City, Name: v.Register.MemberName(a.City), Href: v.RuleLink("/late/" + a.City)}
	row.Overdue = v.Say("duties.title.late", "n", overdueDuties(a))
	if rule != "" {
		row.When = words.Plain(words.Capital(v.EnumName("VERDICT_NOT_MET")))
		row.Overdue = v.Say("duties.kept", "count", a.Tally(rule).Met, "total", a.Tally(rule).Checks)
	}
	if i := slices.IndexFunc(a.Duties, func(m rulebook.Mark) bool { return m.Verdict == rulebook.Overdue && (rule == "" || m.Rule == rule) }); i >= 0 {
		row.days = rulebook.DaysBetween(a.Duties[i].DueOn, day)
		row.When = v.Say("desk.late", "n", row.days)
	}
	return row
}
