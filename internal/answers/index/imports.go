package index

import (
	"context"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Imports sums up the standing records of one kind that cities have imported and not yet made their own.
type Imports struct {
	Count int
	// Days has the days that the records state: that of their source, or else that of their signing.
	Days []string
	// Hosts has the host names of the entries that they came from, and "" if some record names none.
	Hosts []string
}

// ImportsOf returns the imports of some cities, with days and hosts in ascending order.
func (v *View) ImportsOf(ctx context.Context, kind declaration.Kind, cities ...string) (Imports, error) {
	var all Imports
	for _, city := range cities {
		one := v.importsIn(ctx, city, kind)
		all.Count += one.Count
		for _, day := range one.Days {
			all.Days = addSorted(all.Days, day)
		}
		for _, host := range one.Hosts {
			all.Hosts = addSorted(all.Hosts, host)
		}
	}
	return all, v.err
}

// importsIn reads one log, and keeps the result until that log changes.
func (v *View) importsIn(ctx context.Context, city string, kind declaration.Kind) Imports {
	const query = `SELECT r.effective_on, ifnull((SELECT json ->> '$.imported_from[0]' FROM body WHERE id = r.id), '')
		FROM city c CROSS JOIN record_revision r INDEXED BY record_imported
		WHERE c.city = ?1 AND r.id` + cityIDs + ` AND r.provenance <> 'CITY_OWN' AND r.provenance = 'IMPORTED_BY_CITY'
		AND r.kind = ?2 AND r.operation <> 'WITHDRAW' AND r.known_on <= ?3 AND r.known_until > ?3`
	found := InLog(ctx, v, city, "imports of "+string(kind), func(ctx context.Context, city string) []Imports {
		var all Imports
		for scan := range v.rows(ctx, query, city, kind, v.upto) {
			var day, address string
			scan(&day, &address)
			all.Count++
			all.Days = addSorted(all.Days, day)
			all.Hosts = addSorted(all.Hosts, hostOf(address))
		}
		return []Imports{all}
	})
	if len(found) == 0 {
		return Imports{}
	}
	return found[0]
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
