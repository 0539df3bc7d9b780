package update

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Refusal is a row, or a list of places, that can't be published as it is.
type Refusal struct {
	Row      Row
	Problems []publication.Result // One without a Rule is an announced change, and has its day as Value.
	Drafts   []*draft.Draft       // that the row would have given
}

// SetApart takes the drafts of the rows that a node would refuse out of an outcome, so that the
// others can be signed. The card needs no change, because it counts only what the log has. With
// skipsNew it leaves the new rows as they are.
func (r *Result) SetApart(out *Outcome, skipsNew bool) (all []Refusal, _ error) {
	var apart []*importer.System
	for {
		drafts := out.Changed
		if !skipsNew {
			drafts = slices.Concat(out.Changed, out.New)
		}
		problems, err := out.of.problemsOf(out, drafts)
		if len(problems) == 0 {
			r.c.trace.Recount(importer.SetApart, apart...)
			return all, err
		}
		draftsOf := map[*pair][]*draft.Draft{}
		for _, d := range drafts {
			draftsOf[out.pairs[d]] = append(draftsOf[out.pairs[d]], d)
		}
		for _, p := range out.of.pairs {
			if problems[p] == nil {
				continue
			}
			row := p.row(Changed)
			if p.candidate == nil {
				row.State = New
			} else if p.system == nil {
				row.State = Missing
			}
			if p.system != nil {
				apart = append(apart, p.system)
			}
			all = append(all, Refusal{row, problems[p], draftsOf[p]})
		}
		isRefused := func(d *draft.Draft) bool { return problems[out.pairs[d]] != nil }
		out.Changed, out.New, out.Lines = slices.DeleteFunc(out.Changed, isRefused), slices.DeleteFunc(out.New, isRefused), nil
		for _, d := range out.New {
			out.Lines = append(out.Lines, out.pairs[d].system.Line)
		}
	}
}

// problemsOf runs the node's rules on some drafts of an outcome, with the city's other records.
func (c *comparison) problemsOf(out *Outcome, drafts []*draft.Draft) (map[*pair][]publication.Result, error) {
	now := c.opt.Now
	numbered := make([]*draft.Draft, len(drafts))
	for i, d := range drafts {
		numbered[i] = cloneDraft(d)
	}
	if err := draft.Number(numbered, newHistory(c)); err != nil || len(drafts) == 0 {
		return nil, err
	}
	problems := map[*pair][]publication.Result{}
	add := func(i int, r publication.Result) {
		p := out.pairs[drafts[i]]
		isSame := func(other publication.Result) bool { return other.Rule == r.Rule && other.Message == r.Message }
		if r.Level == publication.Reject && !slices.ContainsFunc(problems[p], isSame) {
			problems[p] = append(problems[p], r)
		}
	}
	_, results, _ := draft.Check(numbered, publication.NewMemory(c.log.Records...), c.opt.City, now) // Memory returns no errors.
	for i, d := range drafts {
		if r := c.bySubject[d.Target]; r != nil && r.Statement.Postdated(now) { // A new revision would claim that the announced change holds from today.
			add(i, publication.Result{Level: publication.Reject, Hint: "Use cityproof amend, or bring the file again from that day.",
				Message: fmt.Sprintf("A change of %s is announced for %s.", r.Key(), r.Statement.EffectiveOn), Value: r.Statement.EffectiveOn.String()})
		}
		for _, r := range results[i] {
			add(i, r)
		}
	}
	return problems, nil
}

// RowOf returns the key of the row or list that one of the outcome's drafts comes from.
func (o *Outcome) RowOf(d *draft.Draft) string { return o.pairs[d].row(Changed).Key }
