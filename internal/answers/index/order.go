package index

import (
	"cmp"
	"context"
	"math"
	"slices"
)

// Order is the order of a list of records.
type Order int

// The orders. Best puts deployments and services first, by how well they fit the text or else newest first.
const (
	Newest Order = iota
	Best
	KeptLongest
	ByName
)

// maxRanked is the most hits that are ranked. Ranking is slow, and tells little about so common a word.
const maxRanked = 5000

// manyRows is the number of hits from which it is quicker to read names in order until a page is
// full than to look up the name of each hit.
const manyRows = 2000

// place says where a record stands in a list. Equal ones go newest first.
type place struct {
	group  int
	rank   float64
	at, id int64
}

func (a place) compare(b place) int {
	switch {
	case a.group != b.group:
		return a.group - b.group
	case a.rank != b.rank:
		return cmp.Compare(a.rank, b.rank)
	case a.at != b.at:
		return cmp.Compare(b.at, a.at)
	}
	return cmp.Compare(b.id, a.id)
}

// leaders keeps the first places of all that are added, without sorting the rest.
type leaders struct {
	n      int
	places []place
	full   bool // the first n of places are in order
}

func (l *leaders) add(p place) {
	if l.full && p.compare(l.places[l.n-1]) > 0 {
		return
	}
	if l.places = append(l.places, p); len(l.places) == 2*l.n {
		l.places, l.full = l.sorted(), true
	}
}

func (l *leaders) sorted() []place {
	slices.SortFunc(l.places, place.compare)
	return l.places[:min(l.n, len(l.places))]
}

// firstOf returns the places of the first n records of a list, and the number of all. n is above 0.
func (v *View) firstOf(ctx context.Context, q Query, n int) (first []place, total int, err error) {
	f, err := v.newSieve(ctx, q)
	if err != nil {
		return nil, 0, err
	}
	var ranks map[int64]float64
	if q.Order == ByName {
		ranks = v.nameRanks(ctx, v.ids(ctx, f), n)
	} else if q.Order == Best && f.searches && (len(f.hits) <= maxRanked || len(v.ids(ctx, f)) <= maxRanked) {
		if ranks, err = v.ranks(ctx, q.Text); err != nil {
			return nil, 0, err
		}
	}
	mainKinds := columnFilter{v.facetColumn(ctx, "kind"), []string{"deployment", "service"}}
	l := leaders{n: n}
	for s, rows := range v.sift(ctx, f) {
		table, ofMainKind := s.rows(), mainKinds.rowsOf(s)
		for i := range rows.backward() {
			r := table.row(i)
			p := place{rank: ranks[r.id], at: r.at, id: r.id}
			if q.Order == KeptLongest {
				p.rank = -float64(r.kept)
			} else if q.Order == Best && !ofMainKind.has(i) {
				p.group = 1
			}
			if _, isWidened := slices.BinarySearch(f.widened, r.id); isWidened && q.Order == Best {
				p.rank += afterTyped
			}
			l.add(p)
			total++
		}
	}
	return l.sorted(), total, v.err
}

// nameRanks ranks by their names at least the first n of some revisions, whose ids ascend. Ranks
// are negative, so a revision without one comes last.
func (v *View) nameRanks(ctx context.Context, ids []int64, n int) map[int64]float64 {
	if len(ids) < 2 {
		return nil
	}
	s := &selection{from: "record_revision INDEXED BY record_by_name", where: "name_order IS NOT NULL"}
	if len(ids) <= manyRows {
		s.from = "record_revision NOT INDEXED"
		s.among("id", ids)
	}
	ranks, rank, last := map[int64]float64{}, float64(math.MinInt32), ""
	for scan := range v.rows(ctx, "SELECT id, name_order"+s.String()+" ORDER BY 2", s.args...) {
		var id int64
		var name string
		scan(&id, &name)
		if name != last {
			if len(ranks) >= n {
				break
			}
			rank, last = rank+1, name
		}
		if _, ok := slices.BinarySearch(ids, id); ok {
			ranks[id] = rank
		}
	}
	return ranks
}
