package index

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Count is the number of records or changes with one value of a facet.
type Count struct {
	Value string `json:"value"`
	N     int    `json:"count"`
}

// maxValues limits the different values that are counted for one facet. The list of organisations is
// such a facet, so this is far above what all cities together name.
const maxValues = 250_000

func mostFirst(a, b Count) int { return cmp.Or(b.N-a.N, strings.Compare(a.Value, b.Value)) }

// Facets counts the values of the named facets among all records that fit a query, the most
// frequent first. The facets party, vendor and accountable count all spellings under one name.
func (v *View) Facets(ctx context.Context, q Query, names ...string) (map[string][]Count, error) {
	out := map[string][]Count{}
	f, err := v.newSieve(ctx, q)
	if err = cmp.Or(err, checkFacets(names)); err != nil || len(names) == 0 {
		return out, err
	}
	stored := map[string]map[string]int{} // by column and value
	for _, name := range names {
		stored[v.facetColumn(ctx, name).name] = map[string]int{}
	}
	for s, rows := range v.sift(ctx, f) {
		for column, counts := range stored {
			for value, b := range s.values(column) {
				if n := rows.common(b); n > 0 && (len(counts) < maxValues || counts[value] > 0) {
					counts[value] += n
				}
			}
		}
	}
	for _, name := range names {
		c := v.facetColumn(ctx, name)
		if isParty(name) {
			spellings := spell(ctx, v, stored[c.name])
			c.value = func(id string) string { return spellings[id] }
		}
		if counts := c.merge(stored[c.name]); counts != nil {
			out[name] = counts
		}
	}
	return out, v.err
}

// merge adds up the counts of stored values by the facet's values. No row has two stored values
// that give the same one.
func (c facetColumn) merge(stored map[string]int) (out []Count) {
	merged := make(map[string]int, len(stored))
	for value, n := range stored {
		merged[c.value(value)] += n
	}
	delete(merged, "")
	for value, n := range merged {
		out = append(out, Count{strings.Clone(value), n}) // A caller must not keep a segment alive.
	}
	slices.SortFunc(out, mostFirst)
	return out
}

// spell returns a name for each party whose id is a key of ids. It is the Directory's name if that
// leads back to the id, and else the first spelling in the index.
func spell[T any](ctx context.Context, v *View, ids map[string]T) map[string]string {
	names, directory := make(map[string]string, len(ids)), v.x.opts.Directory
	for s := range v.segments(ctx, slices.All) {
		if len(names) == len(ids) {
			break
		}
		for spelling := range s.values(spellingColumn) {
			id, name, _ := strings.Cut(spelling, "|")
			if _, wanted := ids[id]; !wanted || names[id] != "" {
				continue
			}
			if listed := directory.names[id]; listed != "" && directory.ID(listed) == id {
				name = listed
			}
			names[id] = name
		}
	}
	return names
}

// namedParties returns the organisations that the standing records name, with their ID, Name,
// Cities, Records and Roles. Those that most cities name come first.
func (v *View) namedParties(ctx context.Context) []Organisation {
	var roles []string
	for n := range declarationv1.PartyRole_name {
		roles = append(roles, enum(declarationv1.PartyRole(n)))
	}
	roles = slices.DeleteFunc(roles, func(role string) bool { return role == "" })
	slices.Sort(roles)
	type party struct {
		Organisation
		lastLog int64
	}
	parties := map[string]*party{}
	for s, rows := range v.sift(ctx, &sieve{upto: numberOf(v.upto)}) {
		for id, b := range s.values(partyColumn) {
			n, p := rows.common(b), parties[id]
			if n == 0 || p == nil && len(parties) == maxValues {
				continue
			}
			if p == nil {
				p = &party{Organisation{ID: strings.Clone(id)}, -1}
				parties[id] = p
			}
			if p.Records += n; p.lastLog != s.base { // A log's segments follow each other.
				p.Cities, p.lastLog = p.Cities+1, s.base
			}
		}
		for _, role := range roles {
			for id, b := range s.values(role) {
				if p := parties[id]; p != nil && !slices.Contains(p.Roles, role) && rows.common(b) > 0 {
					p.Roles = append(p.Roles, role)
				}
			}
		}
	}
	var out []Organisation
	for id, name := range spell(ctx, v, parties) {
		o := parties[id].Organisation
		o.Name = strings.Clone(name)
		slices.Sort(o.Roles)
		out = append(out, o)
	}
	slices.SortFunc(out, func(a, b Organisation) int {
		return cmp.Or(b.Cities-a.Cities, b.Records-a.Records, strings.Compare(a.ID, b.ID))
	})
	return out
}

// CountOf returns the count of one value.
func CountOf(counts []Count, value string) int {
	for _, c := range counts {
		if c.Value == value {
			return c.N
		}
	}
	return 0
}

// SumOf adds up the counts of all values.
func SumOf(counts []Count) (n int) {
	for _, c := range counts {
		n += c.N
	}
	return n
}

// CountBy counts rows by a key, the largest count first.
func CountBy[T any](rows []T, key func(T) string) (out []Count) {
	counts := map[string]int{}
	for _, row := range rows {
		counts[key(row)]++
	}
	for _, value := range slices.Sorted(maps.Keys(counts)) {
		out = append(out, Count{Value: value, N: counts[value]})
	}
	slices.SortStableFunc(out, func(a, b Count) int { return b.N - a.N })
	return out
}
