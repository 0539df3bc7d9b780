package index

import (
	"context"
	"hash/maphash"
	"slices"
	"time"
)

// maxDated is how many places of earlier revisions NewestFirst reads for one record, at most one revision's more.
const maxDated = 250_000

// DatedSite is a site, and the time since which every revision of its record has had it.
type DatedSite struct {
	Site
	Since time.Time
}

// AllSitesOf returns the sites of a revision, also those without a position. Only Describe and
// NewestFirst may be given them.
func (v *View) AllSitesOf(ctx context.Context, r *Record) (out []Site, _ error) {
	for scan := range v.rows(ctx, "SELECT list, hash, sites FROM site_use CROSS JOIN site_list USING (list) WHERE id = ? ORDER BY n", r.ID) {
		l := &SiteList{Key: r.Key()}
		var size int32
		scan(&l.list, &l.hash, &size)
		for n := range size {
			out = append(out, Site{l, spot{n: n}})
		}
	}
	return out, v.err
}

// NewestFirst dates sites, and sorts them by that. A site is new if the revision before has none with
// its id, label and position. One that is older than the revisions that were read gets the time of
// the oldest of those.
func (v *View) NewestFirst(ctx context.Context, sites []Site) ([]DatedSite, error) {
	out, ages := make([]DatedSite, len(sites)), map[string]*siteAges{}
	for i, s := range sites {
		if ages[s.Key] == nil {
			ages[s.Key] = v.agesOf(ctx, s.SiteList)
		}
		out[i] = DatedSite{s, time.Unix(ages[s.Key].of(s), 0).UTC()}
	}
	slices.SortStableFunc(out, func(a, b DatedSite) int { return b.Since.Compare(a.Since) })
	return out, v.err
}

// siteNumber names a row of site_row.
type siteNumber struct {
	list int64
	n    int32
}

// siteAges has the times of a revision's sites, in Unix seconds.
type siteAges struct {
	added  map[siteNumber]int64
	oldest int64 // of all others
}

func (a *siteAges) of(s Site) int64 {
	if at, ok := a.added[siteNumber{s.list, s.n}]; ok {
		return at
	}
	return a.oldest
}

// listUse is the lists of sites of one revision.
type listUse struct {
	id, knownAt int64
	lists       []int64
}

// usesUpTo returns the newest revision of a record that has a list, and then those before it.
func (v *View) usesUpTo(ctx context.Context, l *SiteList) (uses []listUse) {
	for scan := range v.rows(ctx, `SELECT r.id, r.known_at, u.list FROM record_revision r LEFT JOIN site_use u USING (id)
		WHERE r.subject = ? AND r.known_on <= ? ORDER BY r.id DESC, u.n`, l.Key, v.upto) {
		var one listUse
		var number *int64
		scan(&one.id, &one.knownAt, &number)
		if len(uses) == 0 || uses[len(uses)-1].id != one.id {
			uses = append(uses, one)
		}
		if last := &uses[len(uses)-1]; number != nil {
			last.lists = append(last.lists, *number)
		}
	}
	return uses[max(0, slices.IndexFunc(uses, func(u listUse) bool { return slices.Contains(u.lists, l.list) })):]
}

// agesOf goes back through the revisions of a list's record, and notes where each site is first missing.
func (v *View) agesOf(ctx context.Context, l *SiteList) *siteAges {
	ages, uses := &siteAges{added: map[siteNumber]int64{}}, v.usesUpTo(ctx, l)
	if len(uses) == 0 {
		return ages
	}
	var open map[siteNumber]uint64 // the sites that all revisions so far have
	seed, read := maphash.MakeSeed(), 0
	ages.oldest = uses[0].knownAt
	for i, earlier := range uses[1:] {
		if !slices.Equal(earlier.lists, uses[i].lists) {
			if read >= maxDated || open != nil && len(open) == 0 {
				break
			}
			if open == nil {
				open = map[siteNumber]uint64{}
				v.siteSums(ctx, seed, uses[0].lists, func(s siteNumber, sum uint64) { open[s] = sum })
			}
			had := map[uint64]bool{}
			v.siteSums(ctx, seed, earlier.lists, func(_ siteNumber, sum uint64) { had[sum], read = true, read+1 })
			for s, sum := range open {
				if !had[sum] {
					ages.added[s] = ages.oldest
					delete(open, s)
				}
			}
		}
		ages.oldest = earlier.knownAt
	}
	return ages
}

// siteSums visits each site of some lists with a hash of its id, label and position.
func (v *View) siteSums(ctx context.Context, seed maphash.Seed, lists []int64, visit func(siteNumber, uint64)) {
	type identity struct {
		id, label           string
		latitude, longitude float64
	}
	for _, number := range lists {
		for scan := range v.rows(ctx, `SELECT n, ifnull(site_id, ''), ifnull(label, ''), ifnull(latitude, 999.0), ifnull(longitude, 999.0)
			FROM site_row WHERE list = ?`, number) {
			s, is := siteNumber{list: number}, identity{}
			scan(&s.n, &is.id, &is.label, &is.latitude, &is.longitude)
			visit(s, maphash.Comparable(seed, is))
		}
	}
}
