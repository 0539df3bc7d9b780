package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

type overduePage struct {
	Rows   []*duties.Line
	Facets []facet
}

// overdue lists the duties that are late, or with the parameter "due" those to come. A calendar has both unless it names one.
// The page has each duty once for a city, and the files have each of its dates.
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
		n := len(duties.Once(slices.DeleteFunc(slices.Clone(all), func(m rulebook.Mark) bool { return !is(name, m) })))
		when.Shown = append(when.Shown, listing.Choice{Link: words.Link{Text: v.Say("duties.when." + name), Href: v.Here("due", name, "page", "")},
			Count: v.Number(n), Chosen: name == due})
	}
	marks := slices.DeleteFunc(all, func(m rulebook.Mark) bool { return !is(due, m) })
	if v.format == ".atom" && due == "late" { // A feed is cut at its end, and must hold the news.
		slices.Reverse(marks)
	}
	if v.format != "" {
		_, l, err := dutyList(ctx, v.Review, v.part(), marks)
		if err != nil {
			return nil, err
		}
		l.Tally = v.dutyTally(marks)
		return &page{Template: "overdue", Title: v.Say("duties.title."+due, "n", len(marks)), Lede: v.overdueLede(), List: l}, nil
	}
	debts := duties.Once(marks)
	rows, l, err := debtList(ctx, v.Review, v.part(), debts)
	if err != nil {
		return nil, err
	}
	l.Tally = v.dutyTally(marks)
	counts := map[string][]index.Count{
		"city": index.CountBy(debts, func(d duties.Debt) string { return d[0].City }), "rule": index.CountBy(debts, func(d duties.Debt) string { return d[0].Rule }),
	}
	data := overduePage{rows, append([]facet{when}, v.facets(counts, "city", "rule")...)}
	return &page{Template: "overdue", Title: v.Say("duties.title."+due, "n", len(debts)), Lede: v.overdueLede(), List: l, Data: data}, nil
}

// debtList returns a part of some debts.
func debtList(ctx context.Context, rv *duties.Review, part listing.Part, debts []duties.Debt) (rows []*duties.Line, _ *listing.List, _ error) {
	shown, l, err := listing.Take(part, debts, func(d duties.Debt) paging.Key { return paging.KeyOf(duties.DebtKey(d[0])) })
	if err != nil {
		return nil, nil, err
	}
	for _, debt := range shown {
		line, err := duties.LineOf(ctx, rv, debt)
		if err != nil {
			return nil, nil, err
		}
		rows = append(rows, line)
	}
	return rows, l, nil
}

var dueChoices = []string{"late", "coming", "all"}

func (v *visit) overdueLede() words.Phrase {
	lede := words.Join(" ", v.Say("duties.lede"), v.Say("duties.once"))
	if v.query.Has("q") {
		lede = words.Join(" ", lede, v.Say("duties.mention", "text", v.Quote(words.Own(v.Param("q"), ""))))
	}
	if slices.ContainsFunc(v.Report.Accounts, func(a *rulebook.Account) bool { return len(a.Duties) == rulebook.MaxDuties }) {
		lede = words.Join(" ", lede, v.Say("duties.cut", "count", rulebook.MaxDuties))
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
		if v.Report.Book.Rule(id) == nil {
			return nil, v.badValue("rule", id)
		}
	}
	delete(q.Filter, "city")
	var ids []int64
	searches := q.Text != "" || len(q.Filter) > 0
	if searches {
		if ids, err = v.View.IDs(ctx, q); err != nil {
			return nil, err
		}
	}
	found := func(id int64) bool {
		_, ok := slices.BinarySearch(ids, id)
		return ok
	}
	excludes := func(name, value string) bool { return v.query.Has(name) && !slices.Contains(v.query[name], value) }
	return slices.DeleteFunc(v.Report.Duties(), func(m rulebook.Mark) bool {
		return excludes("city", m.City) || excludes("rule", m.Rule) || searches && !slices.ContainsFunc(m.Because, found)
	}), nil
}
