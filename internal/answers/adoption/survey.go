package adoption

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Policy is one policy on one day.
type Policy struct {
	Code    string
	Request *index.PolicyRequest // nil if nobody has asked for it
	Members []Member
}

// Member is one member's stage.
type Member struct {
	index.Adoption
	// Owed is its mark while it owes the policy, and else zero.
	Owed rulebook.Mark
	// DueOn is its own date for a requested policy, whether or not it still owes it.
	DueOn string
}

// IsLate reports whether the member's date has passed.
func (m Member) IsLate() bool { return m.Owed.Verdict == rulebook.Overdue }

// Count returns how many members are at any of some stages.
func (p Policy) Count(stages ...index.Stage) (n int) {
	for _, m := range p.Members {
		if slices.Contains(stages, m.Stage) {
			n++
		}
	}
	return n
}

// Adopted counts the members that show a document.
func (p Policy) Adopted() int { return p.Count(index.Practised, index.Written) }

// Late counts the members whose date has passed.
func (p Policy) Late() (n int) {
	for _, m := range p.Members {
		if m.IsLate() {
			n++
		}
	}
	return n
}

// LaterDates returns the dates of the members that have longer than the request says.
func (p Policy) LaterDates() (out []string) {
	for _, m := range p.Members {
		if p.Request != nil && m.DueOn > p.Request.DueOn {
			out = append(out, m.DueOn)
		}
	}
	return out
}

// DueFor returns a city's date for a policy that is asked for by a day. A new member has longer.
func DueFor(report *rulebook.Report, city, day string) string {
	if a := report.Account(city); a != nil {
		return max(day, a.SettlesOn)
	}
	return day
}

// Name returns the name of the policy with a code.
func Name(l *words.Language, code string) words.Phrase {
	if t, ok := vocabulary.Lookup(vocabulary.GSCAPolicy, code); ok {
		return words.Capitalised(words.Plain(t.Label(l.Tag())))
	}
	return words.Own(code, "")
}

// Codes returns those of the model policies.
func Codes() (out []string) {
	for _, t := range vocabulary.Terms(vocabulary.GSCAPolicy) {
		if t.Code != vocabulary.Other {
			out = append(out, t.Code)
		}
	}
	return out
}

// Survey returns the requested policies, and then the other model policies. The report must be of the view's day.
// Only the members for which keep holds are counted.
func Survey(ctx context.Context, v *index.View, report *rulebook.Report, keep func(city string) bool) ([]Policy, error) {
	all, err := policies(ctx, v)
	if err != nil {
		return nil, err
	}
	said, err := rulebook.Adopted(ctx, v)
	if err != nil {
		return nil, err
	}
	cities, err := v.Cities(ctx)
	for _, c := range cities {
		if !c.IsAsked() || !keep(c.ID) {
			continue
		}
		for i, p := range all {
			m := Member{Adoption: index.Adoption{City: c.ID, Policy: p.Code, Stage: index.Unmentioned}}
			if found, ok := said[[2]string{c.ID, p.Code}]; ok {
				m.Adoption = found
			}
			if p.Request != nil {
				m.DueOn = DueFor(report, c.ID, p.Request.DueOn)
			}
			m.judge(report.Account(c.ID))
			all[i].Members = append(p.Members, m)
		}
	}
	return all, err
}

func (m *Member) judge(a *rulebook.Account) {
	switch {
	case m.Stage == index.Practised || m.Stage == index.Written: // A stale account may still owe it.
	case a == nil || !a.Judged():
		m.Stage = index.StageUnread
	default:
		for _, mark := range a.Duties {
			if mark.Rule == rulebook.PolicyRule && mark.About == m.Policy {
				m.Owed = mark
			}
		}
	}
}

func policies(ctx context.Context, v *index.View) (all []Policy, _ error) {
	requests, err := v.PolicyRequests(ctx)
	for _, r := range requests {
		all = append(all, Policy{Code: r.Policy, Request: &r})
	}
	for _, code := range Codes() {
		if !slices.ContainsFunc(all, func(p Policy) bool { return p.Code == code }) {
			all = append(all, Policy{Code: code})
		}
	}
	return all, err
}
