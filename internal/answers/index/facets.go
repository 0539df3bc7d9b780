package index

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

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
		for name, column := range s.columns() {
			counts, isWanted := stored[name]
			if !isWanted {
				continue
			}
			for value, b := range column.values() {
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
	type party struct {
		loggedParty
		cities int
	}
	parties := map[string]*party{}
	for _, inLog := range perLog(ctx, v, "parties", v.partiesOfLog) {
		p := parties[inLog.id]
		if p == nil && len(parties) == maxValues {
			continue
		}
		if p == nil {
			p = &party{}
			parties[inLog.id] = p
		}
		p.cities++
		p.records += inLog.records
		p.roles |= inLog.roles
	}

	var out []Organisation
	for id, name := range spell(ctx, v, parties) {
		p := parties[id]
		o := Organisation{ID: strings.Clone(id), Name: strings.Clone(name), Cities: p.cities, Records: p.records}
		for n, role := range partyRoles() {
			if p.roles&(1<<n) != 0 {
				o.Roles = append(o.Roles, role)
			}
		}
		out = append(out, o)
	}
	slices.SortFunc(out, func(a, b Organisation) int {
		return cmp.Or(b.Cities-a.Cities, b.Records-a.Records, strings.Compare(a.ID, b.ID))
	})
	return out
}

// partyRoles returns the names of the roles in ascending order.
var partyRoles = sync.OnceValue(func() (roles []string) {
	for n := range declarationv1.PartyRole_name {
		if role := enum(declarationv1.PartyRole(n)); role != "" {
			roles = append(roles, role)
		}
	}
	slices.Sort(roles)
	return roles
})

// loggedParty is an organisation that the standing records of one log name.
type loggedParty struct {
	id      string
	records int
	roles   uint64 // bit n stands for partyRoles()[n]
}

func (v *View) partiesOfLog(ctx context.Context, city string) (parties []loggedParty) {
	logs := v.logNumbers(ctx)
	at := slices.IndexFunc(logs, func(l logNumber) bool { return l.city == city })
	if at < 0 {
		return nil
	}

	places := map[string]int{} // in parties, by id
	for s, rows := range v.sift(ctx, &sieve{upto: numberOf(v.upto), logs: []int64{logs[at].base}}) {
		for id, b := range s.values(partyColumn) {
			n := rows.common(b)
			if place, isKnown := places[id]; isKnown {
				parties[place].records += n
			} else if n > 0 && len(parties) < maxValues {
				places[id] = len(parties)
				parties = append(parties, loggedParty{id: strings.Clone(id), records: n}) // It must not keep a segment alive.
			}
		}
		for n, role := range partyRoles() {
			for id, b := range s.values(role) {
				if place, isKnown := places[id]; isKnown && rows.common(b) > 0 {
					parties[place].roles |= 1 << n
				}
			}
		}
	}
	return parties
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
