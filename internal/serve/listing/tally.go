package listing

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The ways to count a list, which are the values of the parameter "by".
const (
	ByOrganisation = "organisation" // counts ids of organisations
	ByRegion       = "region"
	ByStatus       = "status"
	ByMonth        = "month" // counts YYYY-MM, or days, which are added up
	ByName         = "name"  // counts keys that Tally.Name puts into words
)

// Tally says how a whole list is counted. A page that gives its list one has a chart.
type Tally struct {
	// Of says what a row is. The message "chart.of.OF" names the rows.
	Of string
	// Ways are the values of the parameter "by" that this list supports.
	Ways []string
	// Count counts all rows of the list, each at most once and in any order. It is called only for
	// a chart, while the view is open. The rows that it leaves out, or counts under "", get a bar
	// that says that they lack the value.
	Count func(ctx context.Context, by string) ([]index.Count, error)

	// The rest is optional.

	// Blank are ways in which no row is known to have a value. No link leads to their charts.
	Blank []string
	// Since is the first day of a list whose address need not name it. No bar leads further back.
	Since string
	// Status returns the words for a status. The default is those for the status of a record.
	Status func(value string) words.Phrase
	// Name returns the words for a value of ByName. A tally with that way must have it.
	Name func(value string) words.Phrase
	// Rows returns the address of the rows of one bar, or "" for the list's own filter.
	Rows func(by, value string) string
	// Note says what a reader of the chart must know. It goes wherever the chart goes.
	Note words.Phrase
	// Subject says which rows the list has, if the page's title does not. The filters follow it.
	Subject words.Phrase
	// Records selects the records that the rows come from, so that only their sources are named.
	Records index.Query
}

// RowTally counts rows that are all in memory. value returns what a row is counted under, or "".
func RowTally[T any](of string, all []T, value func(row T, by string) string, ways ...string) *Tally {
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
	return &Tally{Of: of, Ways: ways, Count: count, Blank: blank}
}

// RecordTally counts the records that fit a query.
func RecordTally(view *index.View, q index.Query) *Tally {
	return &Tally{
		Of:      "records",
		Records: q,
		Ways:    []string{ByOrganisation, ByRegion, ByStatus, ByMonth},
		Count: func(ctx context.Context, by string) ([]index.Count, error) {
			if !slices.Contains(index.FacetNames(), by) {
				return nil, nil
			}
			counts, err := view.Facets(ctx, q, by)
			return counts[by], err
		},
	}
}

// CountedTally returns the tally of changes or news that the index has counted.
func CountedTally(view *index.View, of string, counts map[string][]index.Count, note words.Phrase) *Tally {
	count := func(ctx context.Context, by string) ([]index.Count, error) {
		if by == ByRegion {
			return regionsOf(ctx, view, counts[ByOrganisation])
		}
		return counts[by], nil
	}
	return &Tally{Of: of, Ways: []string{ByOrganisation, ByRegion, ByStatus, ByMonth}, Count: count, Note: note}
}

// regionsOf turns counts by organisation into counts by region.
func regionsOf(ctx context.Context, view *index.View, organisations []index.Count) ([]index.Count, error) {
	var regions []index.Count
	for id, n := range sums(organisations, ByOrganisation) {
		o, err := view.Organisation(ctx, id)
		if err != nil && !errors.Is(err, index.ErrNotFound) {
			return nil, err
		}
		regions = append(regions, index.Count{Value: o.Region, N: n})
	}
	return regions, nil
}

// MonthLayout is the layout of a month for package time.
const MonthLayout = "2006-01"

// sums adds up the counts of each value.
func sums(counts []index.Count, by string) map[string]int {
	out := map[string]int{}
	for _, c := range counts {
		if by == ByMonth {
			c.Value = c.Value[:min(len(c.Value), len(MonthLayout))]
			if _, err := time.Parse(MonthLayout, c.Value); err != nil {
				c.Value = ""
			}
		}
		if c.N > 0 {
			out[c.Value] += c.N
		}
	}
	return out
}

// Counted is a whole list, counted in one way.
type Counted struct {
	// Values has those first that a chart keeps when it is cut: the largest, or the latest months.
	// It has every month from the first to the last.
	Values  []index.Count
	lacking int // rows without a value
	Total   int
}

// Count counts the whole list in one way. The list must have a Tally.
func (l *List) Count(ctx context.Context, by string) (Counted, error) {
	counts, err := l.Tally.Count(ctx, by)
	all := sums(counts, by)
	c := Counted{lacking: all[""]}
	delete(all, "")
	values := slices.Sorted(maps.Keys(all))
	if by == ByMonth && len(values) > 0 {
		values = monthsBack(values[len(values)-1], values[0])
	}
	for _, value := range values {
		c.Values = append(c.Values, index.Count{Value: value, N: all[value]})
		c.Total += all[value]
	}
	if by != ByMonth {
		slices.SortStableFunc(c.Values, func(a, b index.Count) int { return cmp.Compare(b.N, a.N) })
	}
	c.lacking = max(c.lacking, l.Size()-c.Total)
	c.Total += c.lacking
	return c, err
}

// monthsBack returns the months from one back to another, with both.
func monthsBack(last, earliest string) (months []string) {
	month, _ := time.Parse(MonthLayout, last)
	end, _ := time.Parse(MonthLayout, earliest)
	for ; !month.Before(end); month = month.AddDate(0, -1, 0) {
		months = append(months, month.Format(MonthLayout))
	}
	return months
}
