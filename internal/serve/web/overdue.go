package web

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

type overduePage struct {
	Rows   []*duty
	Facets []facet
}

// overdue lists the duties that are late, or with the parameter "due" those to come. A calendar has both unless it names one.
func (v *visit) overdue(ctx context.Context) (*page, error) {
	due := cmp.Or(v.Param("due"), "late")
	if v.format == ".ics" {
		due = cmp.Or(v.Param("due"), "all")
	}
	if !slices.Contains(dueChoices, due) {
		return nil, v.badValue("due", due, dueChoices...)
	}
	all, err := v.selectDuties(ctx)
	if err != nil {
		return nil, err
	}
	is := func(due string, m rulebook.Mark) bool {
		return due == "all" || (m.Verdict == rulebook.Overdue) == (due == "late")
	}
	when := facet{Name: v.Say("duties.when")}
	for _, name := range dueChoices {
		n := len(slices.DeleteFunc(slices.Clone(all), func(m rulebook.Mark) bool { return !is(name, m) }))
		when.Shown = append(when.Shown, choice{link{v.Say("duties.when." + name), v.Here("due", name, "page", "")}, v.Number(n), name == due})
	}
	marks := slices.DeleteFunc(all, func(m rulebook.Mark) bool { return !is(due, m) })
	if v.format == ".atom" && due == "late" { // A feed is cut at its end, and must hold the news.
		slices.Reverse(marks)
	}
	rows, l, err := v.dutyList(ctx, marks)
	if err != nil {
		return nil, err
	}
	l.tally = v.dutyTally(marks)
	counts := map[string][]index.Count{
		"city": countBy(marks, func(m rulebook.Mark) string { return m.City }), "rule": countBy(marks, func(m rulebook.Mark) string { return m.Rule }),
	}
	data := overduePage{rows, append([]facet{when}, v.facets(counts, "city", "rule")...)}
	return &page{Template: "overdue", Title: v.Say("duties.title."+due, "n", len(marks)), Lede: v.overdueLede(), List: l, Data: data}, nil
}

var dueChoices = []string{"late", "coming", "all"}

func (v *visit) overdueLede() words.Phrase {
	lede := v.Say("duties.lede")
	if v.query.Has("q") {
		lede = join(" ", lede, v.Say("duties.mention", "text", v.Quote(words.Own(v.Param("q"), ""))))
	}
	if slices.ContainsFunc(v.report.Accounts, func(a *rulebook.Account) bool { return len(a.Duties) == rulebook.MaxDuties }) {
		lede = join(" ", lede, v.Say("duties.cut", "count", rulebook.MaxDuties))
	}
	return lede
}

// selectDuties returns the duties that fit the address. A search or a filter of records selects those that rest on such a record.
func (v *visit) selectDuties(ctx context.Context) ([]rulebook.Mark, error) {
	q, err := v.recordQuery(nil)
	if err != nil {
		return nil, err
	}
	for _, id := range v.query["rule"] {
		if v.report.Book.Rule(id) == nil {
			return nil, v.badValue("rule", id)
		}
	}
	delete(q.Filter, "city")
	var ids []int64
	searches := q.Text != "" || len(q.Filter) > 0
	if searches {
		if ids, err = v.view.IDs(ctx, q); err != nil {
			return nil, err
		}
	}
	found := func(id int64) bool {
		_, ok := slices.BinarySearch(ids, id)
		return ok
	}
	excludes := func(name, value string) bool { return v.query.Has(name) && !slices.Contains(v.query[name], value) }
	return slices.DeleteFunc(v.report.Duties(), func(m rulebook.Mark) bool {
		return excludes("city", m.City) || excludes("rule", m.Rule) || searches && !slices.ContainsFunc(m.Because, found)
	}), nil
}

// countBy counts rows by a key, the largest count first.
func countBy[T any](rows []T, key func(T) string) (out []index.Count) {
	counts := map[string]int{}
	for _, row := range rows {
		counts[key(row)]++
	}
	for _, value := range slices.Sorted(maps.Keys(counts)) {
		out = append(out, index.Count{Value: value, N: counts[value]})
	}
	slices.SortStableFunc(out, func(a, b index.Count) int { return b.N - a.N })
	return out
}

// owed is the first of some duties, for the home page or a city's.
type owed struct {
	Rows         []*duty
	Late, Coming int
}

// owed returns the first duties of a city, or the longest overdue of all. It returns nil if the rules have not been run.
func (v *visit) owed(ctx context.Context, city string) (*owed, error) {
	const most = 5
	if v.report == nil || v.Observatory() {
		return nil, nil
	}
	o := &owed{}
	var marks []rulebook.Mark
	if city == "" {
		marks, o.Late = v.report.LongestOverdue(most)
	} else if a := v.report.Account(city); a != nil && a.Judged() {
		marks, o.Late, o.Coming = a.Duties, a.Overdue, max(0, len(a.Duties)-a.Overdue)
	} else {
		return nil, nil
	}
	var err error
	o.Rows, err = v.duties(ctx, first(marks, most))
	return o, err
}

// warnOfOverdue says on a record's page which duties about it, or about its data uses, are overdue.
func (v *visit) warnOfOverdue(ctx context.Context, p *recordPage) error {
	const most = 3
	marks := v.overdueAbout(p.City, append([]*index.Record{p.Record}, p.uses...))
	duties, err := v.duties(ctx, first(marks, most))
	for _, d := range duties {
		late := join(" · ", v.Say("pages.record.overdue", "duty", v.Quote(d.Title)), d.State)
		if d.Replies != nil { // The secretariat was not judged, so its finding may be void. Only the dispute is mentioned.
			late = join(" · ", late, v.Say("pages.record.overdue.disputed"))
		}
		p.Caveats = append(p.Caveats, caveat{v.Sentence(late), link{v.Say("duties.rests_on"), d.Href}})
	}
	return err
}
