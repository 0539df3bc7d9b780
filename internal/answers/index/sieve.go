package index

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"math"
	"slices"
	"strings"
)

// maxFilters limits the values in a Query's Filter.
const maxFilters = 32

// isParty reports whether a facet's values are organisations, under any spelling of their names.
func isParty(facet string) bool {
	return facet == "party" || facet == "vendor" || facet == "accountable"
}

// facetColumn says where segments have a facet.
type facetColumn struct {
	name string
	// value returns the facet's value for a stored one, or "" if there is none. What depends on the
	// day or on other logs is decided here, so that no segment has to change with it.
	value func(stored string) string
}

func (v *View) facetColumn(ctx context.Context, facet string) facetColumn {
	c := facetColumn{facet, func(stored string) string { return stored }}
	switch facet {
	case "vendor", "accountable":
		c.name = strings.ToUpper(facet)
	case "status":
		c.value = func(stored string) string {
			status, starts, _ := strings.Cut(stored, startsMark)
			return statusOn(status, starts, v.Day)
		}
	case monthColumn:
		// What no anchor covers yet counts today. A copy that was read earlier may have such a start.
		c.value = func(stored string) string { return min(stored, monthOf(v.Day)) }
	case "region":
		c = facetColumn{"organisation", func(id string) string { return v.organisation(ctx, id).Region }}
	case "organisation_kind":
		c = facetColumn{"organisation", func(id string) string { return v.organisation(ctx, id).Kind }}
	}
	return c
}

// sieve is a Query, made ready to be tried on each segment.
type sieve struct {
	upto     dayNumber
	filters  []columnFilter
	unlisted *columnFilter // its rows don't pass; may be nil
	logs     []int64       // the bases of the only logs whose rows can pass, or nil for all
	searches bool
	hits     []int64          // of the search, ascending
	widened  []int64          // those of hits that only another word for a typed one has found
	hitRows  map[int64]rowSet // see rowsHaving
}

// columnFilter lets those rows pass that have one of some values.
type columnFilter struct {
	facetColumn
	wanted []string
}

// rowsOf returns the rows of a segment that pass the filter.
func (f columnFilter) rowsOf(s segment) rowSet {
	rows := newRowSet(s.rows().len())
	for stored, b := range s.values(f.name) {
		if value := f.value(stored); value != "" && slices.Contains(f.wanted, value) {
			rows.add(b)
		}
	}
	if mayLack(f.name) && slices.Contains(f.wanted, NotSaid) {
		said := newRowSet(s.rows().len())
		for _, b := range s.values(f.name) {
			said.add(b)
		}
		for n, word := range said {
			rows[n] |= ^word // The sieve has no rows beyond the segment's last.
		}
	}
	return rows
}

// mayLack reports whether a filter for NotSaid selects the records that have no value of a facet.
func mayLack(facet string) bool { return facet == "status" || facet == "type" }

func checkFacets(names []string) error {
	for _, name := range names {
		if !slices.Contains(FacetNames(), name) {
			return fmt.Errorf("%w: there is no facet %.40q", ErrBadQuery, name)
		}
	}
	return nil
}

func (v *View) newSieve(ctx context.Context, q Query) (f *sieve, err error) {
	f = &sieve{upto: numberOf(v.upto), searches: strings.TrimSpace(q.Text) != ""}
	names, n := slices.Sorted(maps.Keys(q.Filter)), 0
	if err := checkFacets(names); err != nil {
		return nil, err
	}
	for _, facet := range names {
		if n += len(q.Filter[facet]); n > maxFilters {
			return nil, fmt.Errorf("%w: more than %d filters", ErrBadQuery, maxFilters)
		}
		var wanted []string
		for _, value := range q.Filter[facet] {
			switch {
			case isParty(facet):
				if value = v.organisationID(ctx, value); v.organisationName(ctx, value) == "" {
					value = "" // It may be a part of a joined name; see partiesIn.
				}
			case facet == "organisation":
				value = v.organisationID(ctx, value)
			case facet != "region" && facet != "organisation_kind":
				value = storedValue(value)
			}
			wanted = append(wanted, value)
		}
		if wanted != nil {
			f.filters = append(f.filters, columnFilter{v.facetColumn(ctx, facet), wanted})
		}
	}
	// A notice of change only repeats its records, so a list has it only if it asks for that type.
	if kinds := q.Filter["kind"]; len(q.Filter["notice"]) == 0 && (len(kinds) == 0 || slices.Contains(kinds, "notice")) {
		f.unlisted = &columnFilter{v.facetColumn(ctx, "notice"), []string{changeNotice}}
	}
	cities := q.Filter["city"]
	for _, l := range v.logNumbers(ctx) {
		if slices.Contains(cities, l.city) {
			f.logs = append(f.logs, l.base)
		}
	}
	if !f.searches {
		return f, nil
	}

	result, err := v.find(ctx, q.Text)
	if err != nil {
		return nil, err
	}
	f.hits = result.ids
	f.widened = result.widened
	// A page sifts one search several times, for its rows and for its counts.
	f.hitRows = remember(v, fmt.Sprint("rows found ", f.logs, q.Text), func() (map[int64]rowSet, int) {
		rows := v.rowsHaving(ctx, f.hits, f.logs)
		return rows, 128 * len(rows)
	})
	return f, v.err
}

// rowsHaving returns the rows that have one of some ascending ids, by the number of their segment.
// logs is as in a sieve. Segments without such rows are left out.
func (v *View) rowsHaving(ctx context.Context, ids, logs []int64) map[int64]rowSet {
	found := map[int64]rowSet{}
	for s := range v.segments(ctx, slices.All, logs...) {
		from, _ := slices.BinarySearch(ids, s.base)
		to, _ := slices.BinarySearch(ids, s.base+perCity)
		if from == to {
			continue
		}
		if rows := s.rows().having(ids[from:to]); rows.len() > 0 {
			found[s.number] = rows
		}
	}
	return found
}

// rowsOf returns the rows of a segment that stand on the day and fit the query, or nil.
func (f *sieve) rowsOf(s segment) rowSet {
	hitRows := f.hitRows[s.number]
	if f.searches && hitRows == nil {
		return nil
	}
	table := s.rows()
	rows := newRowSet(table.len())
	isToday := f.upto == numberOf(pending)
	if isToday {
		for _, b := range s.values(todayColumn) {
			rows.add(b)
		}
	} else {
		for n := range rows {
			rows[n] = math.MaxUint64 >> max(0, 64*(n+1)-table.len())
		}
	}
	for _, filter := range f.filters {
		for n, word := range filter.rowsOf(s) {
			rows[n] &= word
		}
		if rows.len() == 0 {
			return nil
		}
	}
	if f.unlisted != nil {
		for n, word := range f.unlisted.rowsOf(s) {
			rows[n] &^= word
		}
	}
	for n, word := range hitRows {
		rows[n] &= word
	}
	if isToday {
		return rows
	}
	for i := range rows.backward() {
		if r := table.row(i); f.upto < r.from || r.until <= f.upto {
			rows.remove(i)
		}
	}
	return rows
}

// sift yields the segments that may have rows for a query, from the last to the first, with those rows.
func (v *View) sift(ctx context.Context, f *sieve) iter.Seq2[segment, rowSet] {
	return func(yield func(segment, rowSet) bool) {
		for s := range v.segments(ctx, slices.Backward, f.logs...) {
			if rows := f.rowsOf(s); rows != nil && !yield(s, rows) {
				return
			}
		}
	}
}

// ids returns the ids of all records that pass a sieve, in ascending order.
func (v *View) ids(ctx context.Context, f *sieve) (ids []int64) {
	for s, rows := range v.sift(ctx, f) {
		table := s.rows()
		for i := range rows.backward() {
			ids = append(ids, table.row(i).id)
		}
	}
	slices.Reverse(ids) // They are nearly in order then.
	slices.Sort(ids)
	return ids
}
