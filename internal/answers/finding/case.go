package finding

import (
	"context"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Case is what one member holds against a city.
type Case struct {
	Index *index.Index
	Judge *rulebook.Judge
	// By is the member that writes and publishes. A letter without it comes from the secretariat.
	By   string
	City string
	// Rule, if set, takes all marks that fail that rule instead of all that are overdue.
	Rule string
}

// marks returns the marks of a day that the case is about, the most urgent first.
func (c *Case) marks(ctx context.Context, day string) (*rulebook.Report, []rulebook.Mark, error) {
	report, err := c.Judge.Report(ctx, day, 0, c.City)
	if err != nil {
		return nil, nil, err
	}
	if a := report.Account(c.City); a != nil && !a.Judged() {
		return nil, nil, fmt.Errorf("nothing is known about what %s owed on %s, because its log could not be read or judged in full", c.City, report.Day)
	}
	marks, err := c.Judge.Marks(ctx, day, []string{c.City}, c.Rule, 0)
	marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool {
		return !m.Verdict.Failed() || c.Rule == "" && m.Verdict != rulebook.Overdue
	})
	slices.SortFunc(marks, rulebook.ByUrgency)
	return report, marks, err
}

// parties returns the city and the member that holds the case. The latter is empty if the register has no such member.
func (c *Case) parties(ctx context.Context, v *index.View) (city, by index.City, err error) {
	cities, err := v.Cities(ctx)
	for _, m := range cities {
		if m.ID == c.City {
			city = m
		}
		if m.ID == c.By || c.By == "" && m.Secretariat && !m.Left {
			by = m
		}
	}
	if err == nil && city.ID == "" {
		err = fmt.Errorf("member %q: %w", c.City, index.ErrNotFound)
	}
	return city, by, err
}

// published returns a member's findings about the city, by chargeOf.
func (c *Case) published(ctx context.Context, v *index.View, by string) (map[string]*index.Record, error) {
	all := map[string]*index.Record{}
	return all, Each(ctx, v, index.FindingQuery{About: c.City, By: by}, func(rec *index.Record) error {
		f := rec.Body.GetFinding()
		all[f.GetRuleId()+f.GetAbout().GetSubject()+f.GetDueOn()] = rec
		return nil
	})
}

// Out returns the findings that stand about what the city still fails.
func (c *Case) Out(ctx context.Context) (out []*index.Record, _ error) {
	var published map[string]*index.Record
	err := c.Index.Read(ctx, "", func(v *index.View) (err error) {
		published, err = c.published(ctx, v, c.By)
		return err
	})
	if err != nil || len(published) == 0 {
		return nil, err
	}
	_, marks, err := c.marks(ctx, "")
	for _, m := range marks {
		if r := published[chargeOf(&m)]; r != nil && r.Operation != declaration.Withdraw && !slices.Contains(out, r) {
			out = append(out, r)
		}
	}
	return out, err
}

// chargeOf identifies what a finding about a mark would say.
func chargeOf(m *rulebook.Mark) string { return m.Rule + Subject(m) + m.DueOn }

// recordOf returns the revision of the city's record that a mark is about, or nil.
func recordOf(ctx context.Context, v *index.View, m *rulebook.Mark) (*index.Record, error) {
	v.Release()
	records, err := v.ByID(ctx, m.Because...)
	if i := slices.IndexFunc(records, func(r *index.Record) bool { return r.Key() == m.City+"/"+Subject(m) }); i >= 0 {
		return records[i], err
	}
	return nil, err
}

// Findings returns a new finding for each rule and record that failed on the day that the city was told, failed yesterday,
// and fails now. They are as of yesterday, because only a past day can be computed again.
func (c *Case) Findings(ctx context.Context, told, yesterday string) ([]*declarationv1.Body, error) {
	report, marks, err := c.marks(ctx, yesterday)
	if err != nil {
		return nil, err
	}
	for _, day := range []string{told, ""} {
		_, then, err := c.marks(ctx, day)
		if err != nil {
			return nil, err
		}
		failed := map[string]bool{}
		for _, m := range then {
			failed[m.Key()] = true
		}
		marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool { return !failed[m.Key()] })
	}
	var bodies []*declarationv1.Body
	err = c.Index.Read(ctx, "", func(v *index.View) error {
		city, _, err := c.parties(ctx, v)
		if err != nil {
			return err
		}
		published, err := c.published(ctx, v, c.By)
		if err != nil {
			return err
		}
		taken := map[string]bool{}
		for _, m := range marks { // Publish only each record's worst mark for a rule, which comes first.
			if published[chargeOf(&m)] != nil || taken[m.Rule+Subject(&m)] {
				continue
			}
			taken[m.Rule+Subject(&m)] = true
			body := Of(report, &city, &m, told)
			if rec, err := recordOf(ctx, v, &m); err != nil {
				return err
			} else if rec != nil {
				body.GetFinding().About.Leaf = rec.Leaf[:]
			}
			bodies = append(bodies, body)
		}
		return nil
	})
	return bodies, err
}
