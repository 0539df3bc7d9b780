package index

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// MaxSites is the number of sites at which a call takes no further list. Counts go beyond it.
const MaxSites = 4 * declaration.MaxSites

// SiteList is a list of sites in one revision of a deployment. Callers must not modify it.
type SiteList struct {
	Key          string // of the deployment
	Identifiable string // the deployment's value of that facet
	Status       string // the same, on the day; may be empty
	Found        bool   // see SiteSet.Among

	list int64
	hash string // of its tree
}

// Site is one place with a position. Describe tells the rest.
type Site struct {
	*SiteList
	spot
}

// RowKey names the site in a list. A site has only a number, so all get new keys if one is added or moved.
func (s Site) RowKey() paging.Key { return paging.KeyOf(s.Key+s.hash, int64(s.n)) }

// Box returns the site's point as a box, or the box around its area.
func (s Site) Box() Box { return s.box() }

// Position returns the site's point, or the centre of its box, in degrees.
func (s Site) Position() (latitude, longitude float64) {
	return (float64(s.south) + float64(s.north)) / 2e7, (float64(s.west) + float64(s.east)) / 2e7
}

// Place is all that is said of a site. What is not said is nil or empty.
type Place struct {
	Label, ID, Precision string
	Latitude, Longitude  *float64 // of its point, or the mean of its corners
	Units, Direction     *int
	Mobile               bool

	Address, LotAddress, Purpose, View, Contact string
	KeptFor, InstalledOn, AsOf                  string
	Pixels                                      *int

	area string
}

// Area returns the longitude and latitude of each corner, or nil for a point.
func (p Place) Area() (corners [][2]float64) {
	if p.area != "" && json.Unmarshal([]byte(p.area), &corners) != nil {
		return nil
	}
	return corners
}

// places appends the places of the rows of site_row that a clause selects.
func (v *View) places(ctx context.Context, out []Place, from string, args ...any) []Place {
	const columns = `ifnull(label, ''), ifnull(site_id, ''), ifnull(precision, ''), latitude, longitude, units, direction,
		ifnull(mobile, 0), ifnull(area, ''), ifnull(address, ''), ifnull(lot_address, ''), ifnull(purpose, ''), pixels,
		ifnull(view, ''), ifnull(kept_for, ''), ifnull(installed_on, ''), ifnull(contact, ''), ifnull(as_of, '')`
	for scan := range v.rows(ctx, "SELECT "+columns+" FROM "+from, args...) {
		var p Place
		scan(&p.Label, &p.ID, &p.Precision, &p.Latitude, &p.Longitude, &p.Units, &p.Direction, &p.Mobile, &p.area,
			&p.Address, &p.LotAddress, &p.Purpose, &p.Pixels, &p.View, &p.KeptFor, &p.InstalledOn, &p.Contact, &p.AsOf)
		out = append(out, p)
	}
	return out
}

// Describe returns the place of each site. It needs one query for each run of sites of one list.
func (v *View) Describe(ctx context.Context, sites []Site) ([]Place, error) {
	out := make([]Place, 0, len(sites))
	var numbers []byte
	for i, s := range sites {
		numbers = append(strconv.AppendInt(numbers, int64(s.n), 10), ',')
		if i+1 < len(sites) && sites[i+1].list == s.list {
			continue
		}
		v.fail(ctx.Err())
		// The rows come in the order of the left table of a CROSS JOIN.
		const from = "json_each(?) j CROSS JOIN site_row ON list = ? AND n = j.value"
		out = v.places(context.WithoutCancel(ctx), out, from, "["+string(numbers[:len(numbers)-1])+"]", s.list)
		numbers = numbers[:0]
	}
	if len(out) != len(sites) {
		v.fail(errDamaged)
	}
	return out, v.err
}

// Heading returns a revision of a deployment, or the newest if revision is negative, with nothing in
// its body but the name. It is remembered, because a map names the same records whenever it is moved.
// Callers must not modify it. The error may be ErrNotFound.
func (v *View) Heading(ctx context.Context, key string, revision int) (*Record, error) {
	const query = "SELECT id FROM record_revision WHERE subject = ?1 AND known_on <= ?2 AND (?3 < 0 OR revision = ?3) ORDER BY id DESC LIMIT 1"
	heading := remember(v, fmt.Sprint("heading ", revision, " ", key), func() (*Record, int) {
		ids := list[int64](context.WithoutCancel(ctx), v.conn, query, key, v.upto, revision)
		if len(ids) == 0 {
			return nil, 0
		}
		alone := *v // The body is not kept, so it must not count against others, nor they against it.
		alone.loaded, alone.held = 0, map[int64]*Record{}
		r := alone.load(ctx, ids[0])
		name := &declarationv1.Deployment{Name: declaration.Name(r.Body)}
		r.Raw, r.Body = nil, &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: name}}
		return r, 1024 + proto.Size(name)
	})
	if heading == nil {
		return nil, cmp.Or(v.err, ErrNotFound)
	}
	return heading, v.err
}

// These count the sites of the list l that have a position, and those that have none.
const (
	located   = "l.located"
	unlocated = "l.sites - l.located"
)

// selectLists selects the lists, as l, of the deployments that fit a query, as a, for which count
// is above zero.
func (v *View) selectLists(ctx context.Context, q Query, count string) (*selection, error) {
	s, err := v.selectAnswers(ctx, q)
	if err != nil {
		return nil, err
	}
	s.from += " CROSS JOIN site_use u ON u.id = a.id CROSS JOIN site_list l ON l.list = u.list"
	s.where += " AND a.kind = 'deployment' AND " + count + " > 0"
	return s, nil
}

// Sites returns the sites with a position of the records that fit a query, first those of systems
// that can identify people. It ignores q.Offset, q.Limit and q.Order.
func (v *View) Sites(ctx context.Context, q Query) (SiteSet, error) {
	lists, err := v.siteLists(ctx, q, located)
	if err != nil {
		return SiteSet{}, err
	}
	return v.setOf(ctx, lists), v.err
}

// siteLists returns the lists that selectLists selects, until their counts add up to MaxSites.
func (v *View) siteLists(ctx context.Context, q Query, count string) ([]*SiteList, error) {
	s, err := v.selectLists(ctx, q, count)
	if err != nil {
		return nil, err
	}
	s.from += " CROSS JOIN record_revision r ON r.id = a.id"
	query := "SELECT r.subject, " + facetsOnDay + ", l.list, l.hash, " + count + s.String() + " ORDER BY a.id, a.since, u.n"
	return remember(v, fmt.Sprintf("%s%#v", query, s.args), func() (lists []*SiteList, size int) {
		total := 0
		for scan := range v.rows(ctx, query, s.args...) {
			l := &SiteList{}
			var facets string
			var n int
			scan(&l.Key, &facets, &l.list, &l.hash, &n)
			_, status, _ := strings.Cut(facets, "|status=")
			status, _, _ = strings.Cut(status, "|")
			l.Status = strings.Clone(status)
			_, facets, _ = strings.Cut(facets, dataMark)
			facets, _, _ = strings.Cut(facets, "|")
			l.Identifiable = strings.Clone(facets)
			lists = append(lists, l)
			if total += n; total >= MaxSites {
				break
			}
		}
		slices.SortStableFunc(lists, func(a, b *SiteList) int { return cmp.Compare(b.Identifiable, a.Identifiable) }) // YES, NOT_SAID, NO
		return lists, 192 * len(lists)
	}), v.err
}

// SitesOf returns the sites with a position of one revision.
func (v *View) SitesOf(ctx context.Context, r *Record) (SiteSet, error) {
	facets, err := v.Answers(ctx, r)
	if err != nil {
		return SiteSet{}, err
	}
	var lists []*SiteList
	const query = "SELECT list, hash FROM site_use CROSS JOIN site_list USING (list) WHERE id = ? AND located > 0 ORDER BY n"
	for scan := range v.rows(ctx, query, r.ID) {
		l := &SiteList{Key: r.Key(), Identifiable: cmp.Or(facets["identifiable"]...), Status: cmp.Or(facets["status"]...)}
		scan(&l.list, &l.hash)
		lists = append(lists, l)
	}
	return v.setOf(ctx, lists), v.err
}

func (v *View) setOf(ctx context.Context, lists []*SiteList) (s SiteSet) {
	for _, l := range lists {
		s.add(sitePart{SiteList: l, tree: v.tree(ctx, l), window: wholeEarth})
	}
	return s
}

// SitesByCity counts the sites with a position of the records that fit a query, the city with most first.
func (v *View) SitesByCity(ctx context.Context, q Query) ([]Count, error) {
	s, err := v.selectLists(ctx, q, located)
	if err != nil {
		return nil, err
	}
	query := "SELECT city, n FROM (SELECT a.id / " + s.arg(perCity) + " AS number, sum(l.located) AS n" + s.String() +
		" GROUP BY 1) JOIN city USING (number) ORDER BY n DESC, city"
	counts := remember(v, fmt.Sprintf("%s%#v", query, s.args), func() (out []Count, size int) {
		for scan := range v.rows(ctx, query, s.args...) {
			var c Count
			scan(&c.Value, &c.N)
			out = append(out, c)
		}
		return out, 96 * len(out)
	})
	return slices.Clone(counts), v.err
}

// CityIn returns the city that has most sites in a box, or "".
func (v *View) CityIn(ctx context.Context, b Box) (string, error) {
	const query = `SELECT r.city, l.list, l.hash FROM site_use u CROSS JOIN record_revision r USING (id) CROSS JOIN site_list l USING (list)
		WHERE r.known_on <= ?1 AND r.known_until > ?1 AND l.located > 0 AND l.north >= ?3 AND l.south <= ?5
		AND iif(?2 <= ?4, l.east >= ?2 AND l.west <= ?4, l.east >= ?2 OR l.west <= ?4)`
	counts, best, window := map[string]int{}, "", rectOf(b)
	for scan := range v.rows(ctx, query, v.upto, window.west, window.south, window.east, window.north) {
		var city string
		l := &SiteList{}
		scan(&city, &l.list, &l.hash)
		n := v.setOf(ctx, []*SiteList{l}).Within(b).Len()
		counts[city] += n
		if n > 0 && (counts[city] > counts[best] || counts[city] == counts[best] && city < best) {
			best = city
		}
	}
	return best, v.err
}

// lacksSites holds for the revision with the id a.id if a list that it names can't be read here.
var lacksSites = fmt.Sprintf(`(EXISTS (SELECT 1 FROM site_awaited w WHERE w.id = a.id) OR
	EXISTS (SELECT 1 FROM site_use u CROSS JOIN site_list l USING (list) WHERE u.id = a.id AND l.sites = %d))`, unreadable)

// LacksSites reports whether a deployment that fits a query names a list of sites that can't be read here.
func (v *View) LacksSites(ctx context.Context, q Query) (bool, error) {
	s, err := v.selectAnswers(ctx, q)
	if err != nil {
		return false, err
	}
	s.where += " AND a.kind = 'deployment' AND " + lacksSites
	return v.count(ctx, s) > 0, v.err
}

// HasSites reports whether a deployment that fits a query has a site, with or without a position.
func (v *View) HasSites(ctx context.Context, q Query) (bool, error) {
	s, err := v.selectAnswers(ctx, q)
	if err != nil {
		return false, err
	}
	s.where += " AND EXISTS (SELECT 1 FROM site_use u CROSS JOIN site_list l USING (list) WHERE u.id = a.id AND l.sites > 0)"
	return v.count(ctx, s) > 0, v.err
}

// SiteCounts tell of the sites of one revision, in its body and in its attachments.
type SiteCounts struct {
	// All counts those that the body states too, if their file is lacking. Several sites may be one
	// place; see View.CountPlaces.
	All int
	// Held is how many the index has, and Located how many of those have a position.
	Held, Located int
	// Devices is the sum of the sites' units. It is 0 unless every site gives them.
	Devices int
	// Listed says that some of the sites are in attachments.
	Listed bool
	// Lacking says that a file that lists sites, or may do so, can't be read here.
	Lacking bool
}

// countSites returns Record.Sites.
func (v *View) countSites(ctx context.Context, r *Record) SiteCounts {
	var c SiteCounts
	lists, inBody := declaration.SiteLists(r.Body), len(r.Body.GetDeployment().GetSites())
	if inBody == 0 && len(lists) == 0 {
		return c
	}
	counted := 0
	for scan := range v.rows(ctx, `SELECT ifnull(sum(max(sites, 0)), 0), ifnull(sum(located), 0), ifnull(sum(counted), 0), ifnull(sum(devices), 0)
		FROM site_use CROSS JOIN site_list USING (list) WHERE id = ?`, r.ID) {
		scan(&c.Held, &c.Located, &counted, &c.Devices)
	}
	c.Lacking = len(lists) > 0 && value[bool](ctx, v.conn, "SELECT "+lacksSites+" FROM (SELECT ? AS id) a", r.ID)
	c.All = max(c.Held, declaration.CountSites(r.Body))
	if c.Lacking && c.All == 0 {
		c.All = lists[0].Count
	}
	if counted < c.All {
		c.Devices = 0
	}
	c.Listed = c.All > inBody
	return c
}

// Places returns up to limit of the places that the index has of a revision, from an offset on.
func (v *View) Places(ctx context.Context, r *Record, offset, limit int) ([]Place, error) {
	var out []Place
	for _, l := range list[int64](ctx, v.conn, "SELECT list FROM site_use WHERE id = ? ORDER BY n", r.ID) {
		size := max(value[int](ctx, v.conn, "SELECT sites FROM site_list WHERE list = ?", l), 0)
		if offset < size && len(out) < limit {
			out = v.places(ctx, out, "site_row WHERE list = ? AND n >= ? AND n < ? ORDER BY n", l, offset, offset+limit-len(out))
		}
		offset = max(0, offset-size)
	}
	return out, v.err
}

// Unlocated returns the first different labels of a revision's sites that have no position.
func (v *View) Unlocated(ctx context.Context, r *Record, limit int) ([]string, error) {
	if r.Sites.Located == r.Sites.Held {
		return nil, nil
	}
	return list[string](ctx, v.conn, `SELECT DISTINCT s.label FROM site_use u CROSS JOIN site_row s USING (list)
		WHERE u.id = ? AND s.latitude IS NULL AND s.label IS NOT NULL ORDER BY u.n, s.n LIMIT ?`, r.ID, limit), v.err
}
