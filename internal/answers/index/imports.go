package index

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Imports sums up the standing records of one kind that cities have imported and not yet made their own.
type Imports struct {
	Count int
	// Dated has the days or years that their lists state of themselves. Undated counts the records
	// whose lists state none.
	Dated   []string
	Undated int
	// Published has the days on which they were published here.
	Published []string
	// Hosts has the host names of the entries that they came from, and "" if some record names none.
	Hosts []string
}

// ImportsOf returns the imports of some cities, with days and hosts in ascending order.
func (v *View) ImportsOf(ctx context.Context, kind declaration.Kind, cities ...string) (Imports, error) {
	var all Imports
	for _, city := range cities {
		one := v.importsIn(ctx, city, kind)
		all.Count, all.Undated = all.Count+one.Count, all.Undated+one.Undated
		for _, date := range one.Dated {
			all.Dated = addSorted(all.Dated, date)
		}
		for _, day := range one.Published {
			all.Published = addSorted(all.Published, day)
		}
		for _, host := range one.Hosts {
			all.Hosts = addSorted(all.Hosts, host)
		}
	}
	return all, v.err
}

// importsIn reads one log, and keeps the result until that log changes.
func (v *View) importsIn(ctx context.Context, city string, kind declaration.Kind) Imports {
	const query = `SELECT r.id, r.effective_on, r.known_at, ifnull((SELECT json ->> '$.imported_from[0]' FROM body WHERE id = r.id), ''),
		ifnull((SELECT max(as_of) FROM site_use u CROSS JOIN site_list USING (list) WHERE u.id = r.id), '')
		FROM city c CROSS JOIN record_revision r INDEXED BY record_imported
		WHERE c.city = ?1 AND r.id` + cityIDs + ` AND r.provenance <> 'CITY_OWN' AND r.provenance = 'IMPORTED_BY_CITY'
		AND r.kind = ?2 AND r.operation <> 'WITHDRAW' AND r.known_on <= ?3 AND r.known_until > ?3`
	found := InLog(ctx, v, city, "imports of "+string(kind), func(ctx context.Context, city string) []Imports {
		var all Imports
		ofNotices, isStated := v.datesOfUpdates(ctx, city), map[[2]string]bool{}
		for scan := range v.rows(ctx, query, city, kind, v.upto) {
			var id, at int64
			var effective, address, ofPlaces string
			scan(&id, &effective, &at, &address, &ofPlaces)
			days := [2]string{effective, dayOf(at)}
			if _, isKnown := isStated[days]; !isKnown { // One statement answers for all that were logged with it.
				isStated[days] = effective != days[1] && effective != v.signedOn(ctx, id)
			}
			if !isStated[days] {
				effective = ""
			}
			if date := cmp.Or(ofNotices[id], effective, ofPlaces); date != "" {
				all.Dated = addSorted(all.Dated, date)
			} else {
				all.Undated++
			}
			all.Count++
			all.Published = addSorted(all.Published, days[1])
			all.Hosts = addSorted(all.Hosts, hostOf(address))
		}
		return []Imports{all}
	})
	if len(found) == 0 {
		return Imports{}
	}
	return found[0]
}

// datesOfUpdates returns the dates that the notices of a city's updates state, by the ids of their revisions.
func (v *View) datesOfUpdates(ctx context.Context, city string) map[int64]string {
	dates := map[int64]string{}
	states := v.logNumbers(ctx)
	at, found := slices.BinarySearchFunc(states, city, func(l logNumber, city string) int { return strings.Compare(l.city, city) })
	if !found {
		return nil
	}
	t, ofNotice := v.timeline(ctx, states[at]), map[uint32]string{}
	for _, u := range t.updated {
		if _, isKnown := ofNotice[u.notice]; !isKnown { // notice_fields would make a day of a year.
			ofNotice[u.notice] = value[string](ctx, v.conn, "SELECT json ->> '$.notice.occurred_on' FROM body WHERE id = ?", t.base+int64(u.notice))
		}
		dates[t.base+int64(u.index)] = ofNotice[u.notice]
	}
	return dates
}

// signedOn returns the day on which a revision was signed, which is its effective_on unless it states another.
func (v *View) signedOn(ctx context.Context, id int64) string {
	s, err := declaration.ParseSigned(value[[]byte](ctx, v.conn, "SELECT envelope FROM statement WHERE id = ?", id))
	if err != nil {
		return ""
	}
	return declaration.DateOf(s.Statement.DeclaredAt).String()
}

func addSorted(set []string, value string) []string {
	if i, found := slices.BinarySearch(set, value); !found {
		return slices.Insert(set, i, value)
	}
	return set
}

func hostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Hostname()
}
