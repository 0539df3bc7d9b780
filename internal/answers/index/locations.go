package index

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// This file counts the different locations of sites, as declaration.CountPlaces does. Pages call
// those places.

// Locations returns a set with one site for each different position. Where lists share one, it goes
// to the list with the lowest rank. s must not be the result of Within, and the result may be given to it.
func (v *View) Locations(s SiteSet, rank func(*SiteList) int) (out SiteSet) {
	parts := slices.Clone(s.parts)
	slices.SortStableFunc(parts, func(a, b sitePart) int { return rank(a.SiteList) - rank(b.SiteList) })
	var repeats [][]int32
	if slices.ContainsFunc(parts, func(p sitePart) bool { return p.count < len(p.tree.spots) }) {
		repeats, _ = repeatsIn(parts)
	} else { // Every move of a map asks about the same whole lists.
		var key strings.Builder
		for _, p := range parts {
			key.WriteString(p.hash)
		}
		repeats = remember(v, "repeats "+key.String(), func() ([][]int32, int) { return repeatsIn(parts) })
	}
	for i, p := range parts {
		if p = p.without(repeats[i]); p.count > 0 {
			out.parts = append(out.parts, p)
		}
	}
	return out
}

// repeatsIn returns for each part the ascending indexes of its spots whose position an earlier one
// has, and their size in bytes.
func repeatsIn(parts []sitePart) (repeats [][]int32, size int) {
	repeats = make([][]int32, len(parts))
	seen := make(map[rect]bool, SiteSet{parts}.Len())
	for i, p := range parts {
		p.walk(p.tree.root(), anySize, func(from, to int, _ rect) {
			for at := from; at < to; at++ {
				if seen[p.tree.spots[at].rect] {
					repeats[i] = append(repeats[i], int32(at)) //nolint:gosec // at most declaration.MaxSites
				}
				seen[p.tree.spots[at].rect] = true
			}
		})
		size += 24 + 4*len(repeats[i])
	}
	return repeats, size
}

// CountPlaces returns the number of different locations of a revision's sites. A site whose list is
// lacking counts as one.
func (v *View) CountPlaces(ctx context.Context, r *Record) (int, error) {
	if r.Sites.Held < 2 {
		return r.Sites.All, nil
	}
	sites, err := v.SitesOf(ctx, r)
	if err != nil {
		return 0, err
	}
	n := r.Sites.All - r.Sites.Held + v.Locations(sites, func(*SiteList) int { return 0 }).Len()
	if r.Sites.Located == r.Sites.Held {
		return n, v.err
	}
	const query = `SELECT count(DISTINCT label) + count(*) - count(label) FROM site_use CROSS JOIN site_row USING (list)
		WHERE id = ? AND latitude IS NULL`
	n += remember(v, fmt.Sprint("unlocated places ", r.ID), func() (int, int) { return value[int](ctx, v.conn, query, r.ID), 0 })
	return n, v.err
}

// OnePerPlace returns the first site of each different location. The sites are a result of
// LabelledOf or LabelledUnlocated.
func (v *View) OnePerPlace(ctx context.Context, sites []Site) ([]Site, error) {
	const atOnce = 1000
	type location struct {
		latitude, longitude float64
		label               string
	}
	var out []Site
	seen := map[location]bool{}
	for some := range slices.Chunk(sites, atOnce) {
		places, err := v.Describe(ctx, some)
		if err != nil {
			return nil, err
		}
		for i, p := range places {
			at := location{label: p.Label}
			if p.Latitude != nil && p.Longitude != nil {
				at = location{latitude: *p.Latitude, longitude: *p.Longitude}
			}
			if !seen[at] {
				out = append(out, some[i])
			}
			seen[at] = true
		}
	}
	return out, nil
}
