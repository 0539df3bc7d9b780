package web

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The ways to count a list, which are the values of the parameter "by".
const (
	byOrganisation = "organisation" // counts ids of organisations
	byRegion       = "region"
	byStatus       = "status"
	byMonth        = "month" // counts YYYY-MM, or days, which are added up
)

// tally says how a whole list is counted. A page that gives its list one has a chart.
type tally struct {
	// of says what a row is. The message "chart.of.OF" names the rows.
	of string
	// ways are the ways that the rows have.
	ways []string
	// count counts all rows of the list, each at most once and in any order. It is called only for
	// a chart, while the view is open. The rows that it leaves out, or counts under "", get a bar
	// that says that they lack the value.
	count func(ctx context.Context, by string) ([]index.Count, error)

	// The rest is optional.

	// blank are ways in which no row is known to have a value. No link leads to their charts.
	blank []string
	// since is the first day of a list whose address need not name it. No bar leads further back.
	since string
	// status returns the words for a status. The default is those for the status of a record.
	status func(value string) words.Phrase
	// rows returns the address of the rows of one bar, or "" for the default, which is barAddress.
	rows func(by, value string) string
	// note says what a reader of the chart must know. It goes wherever the chart goes.
	note words.Phrase
	// subject says which rows the list has, if the page's title does not. The filters follow it.
	subject words.Phrase
	// records selects the records that the rows come from, so that only their sources are named.
	records index.Query
}

// recordTally counts the records that fit a query.
func (v *visit) recordTally(q index.Query) *tally {
	return &tally{
		of:      "records",
		records: q,
		ways:    []string{byOrganisation, byRegion, byStatus, byMonth},
		count: func(ctx context.Context, by string) ([]index.Count, error) {
			if !slices.Contains(index.FacetNames(), by) {
				return nil, nil
			}
			counts, err := v.view.Facets(ctx, q, by)
			return counts[by], err
		},
	}
}

// rowTally counts rows that are all in memory. value returns what a row is counted under, or "".
func rowTally[T any](of string, all []T, value func(row T, by string) string, ways ...string) *tally {
	count := func(_ context.Context, by string) ([]index.Count, error) {
		counts := make([]index.Count, len(all))
		for i, row := range all {
			counts[i] = index.Count{Value: value(row, by), N: 1}
		}
		return counts, nil
	}
	blank := slices.DeleteFunc(slices.Clone(ways), func(by string) bool {
		return slices.ContainsFunc(all, func(row T) bool { return value(row, by) != "" })
	})
	return &tally{of: of, ways: ways, count: count, blank: blank}
}

// regionsOf turns counts by organisation into counts by region.
func (v *visit) regionsOf(ctx context.Context, organisations []index.Count) ([]index.Count, error) {
	var regions []index.Count
	for id, n := range sums(organisations, byOrganisation) {
		o, err := v.view.Organisation(ctx, id)
		if err != nil && !errors.Is(err, index.ErrNotFound) {
			return nil, err
		}
		regions = append(regions, index.Count{Value: o.Region, N: n})
	}
	return regions, nil
}

const monthLayout = "2006-01"

// sums adds up the counts of each value.
func sums(counts []index.Count, by string) map[string]int {
	out := map[string]int{}
	for _, c := range counts {
		if by == byMonth {
			c.Value = c.Value[:min(len(c.Value), len(monthLayout))]
			if _, err := time.Parse(monthLayout, c.Value); err != nil {
				c.Value = ""
			}
		}
		if c.N > 0 {
			out[c.Value] += c.N
		}
	}
	return out
}

// counted is a whole list, counted in one way.
type counted struct {
	// values has those first that a chart keeps when it is cut: the largest, or the latest months.
	// It has every month from the first to the last.
	values  []index.Count
	lacking int // rows without a value
	total   int
}

func (l *list) count(ctx context.Context, by string) (counted, error) {
	counts, err := l.tally.count(ctx, by)
	all := sums(counts, by)
	c := counted{lacking: all[""]}
	delete(all, "")
	values := slices.Sorted(maps.Keys(all))
	if by == byMonth && len(values) > 0 {
		values = monthsBack(values[len(values)-1], values[0])
	}
	for _, value := range values {
		c.values = append(c.values, index.Count{Value: value, N: all[value]})
		c.total += all[value]
	}
	if by != byMonth {
		slices.SortStableFunc(c.values, func(a, b index.Count) int { return cmp.Compare(b.N, a.N) })
	}
	c.lacking = max(c.lacking, l.size()-c.total)
	c.total += c.lacking
	return c, err
}

// monthsBack returns the months from one back to another, with both.
func monthsBack(last, earliest string) (months []string) {
	month, _ := time.Parse(monthLayout, last)
	end, _ := time.Parse(monthLayout, earliest)
	for ; !month.Before(end); month = month.AddDate(0, -1, 0) {
		months = append(months, month.Format(monthLayout))
	}
	return months
}

// memberTally counts a list that can be narrowed to one member with the parameter "city". size
// returns the number of a member's rows.
func (v *visit) memberTally(of string, size func(ctx context.Context, id string) (int, error)) *tally {
	count := func(ctx context.Context, _ string) (counts []index.Count, err error) {
		for id := range v.members {
			if city := v.Param("city"); city != "" && city != id {
				continue
			}
			n, err := size(ctx, id)
			if err != nil {
				return nil, err
			}
			counts = append(counts, index.Count{Value: id, N: n})
		}
		return counts, nil
	}
	return &tally{of: of, ways: []string{byOrganisation}, count: count}
}

// findingTally counts findings by the member that they are about.
func (v *visit) findingTally() *tally {
	return v.memberTally("findings", func(ctx context.Context, id string) (int, error) {
		v.view.Release()
		_, total, err := v.view.Findings(ctx, index.FindingQuery{About: id, Limit: 1})
		return total, err
	})
}

// erasureTally counts erased texts by the member whose log had them.
func (v *visit) erasureTally() *tally {
	return v.memberTally("erasures", func(ctx context.Context, id string) (int, error) {
		_, total, err := v.view.Erasures(ctx, id, nil, 0, 1)
		return total, err
	})
}

// dutyTally counts duties by the member that owes them, and by whether they are late.
func (v *visit) dutyTally(marks []rulebook.Mark) *tally {
	t := rowTally("duties", marks, func(m rulebook.Mark, by string) string {
		switch {
		case by == byOrganisation:
			return m.City
		case m.Verdict == rulebook.Overdue:
			return "late"
		}
		return "coming"
	}, byOrganisation, byStatus)
	t.status = func(due string) words.Phrase { return v.Say("duties.when." + due) }
	t.rows = func(by, value string) string {
		if by == byStatus {
			return v.Here("due", value)
		}
		return v.Here("city", value)
	}
	return t
}
