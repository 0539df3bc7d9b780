package desk

import (
	"cmp"
	"net/url"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/shorthand"
)

// openStreetMap gives the tiles if the workspace names no other server.
const openStreetMap = "https://tile.openstreetmap.org/{z}/{x}/{y}.png"

// streetMap is what static/map.js needs. The browser asks for no tile until the officer opens the map.
type streetMap struct {
	Tiles string
	Host  string
	// Centre is a latitude and a longitude in the city, or "" if none is known.
	Centre string
	// Credit says that the tiles are OpenStreetMap's, whose licence requires that.
	Credit bool
}

// tiles returns the pattern of the tiles' addresses, and their server. ParseWorkspace has checked the address.
func (d *Desk) tiles() (pattern string, server *url.URL) {
	pattern = cmp.Or(d.opts.Workspace.Map, openStreetMap)
	u, _ := url.Parse(pattern)
	return pattern, &url.URL{Scheme: u.Scheme, Host: u.Host}
}

// streetMap returns a map that begins at the newest place that the city has declared.
func (d *Desk) streetMap() *streetMap {
	pattern, server := d.tiles()
	m := &streetMap{Tiles: pattern, Host: server.Host, Credit: pattern == openStreetMap}
	for _, r := range slices.Backward(d.known.records) {
		points := []*declarationv1.Point{r.Body.GetMember().GetLocation()}
		for _, s := range r.Body.GetDeployment().GetSites() {
			points = append(points, s.GetPoint())
		}
		if i := slices.IndexFunc(points, func(p *declarationv1.Point) bool { return p != nil }); i >= 0 {
			m.Centre = shorthand.Degrees(points[i].GetLatitudeE7()) + ", " + shorthand.Degrees(points[i].GetLongitudeE7())
			break
		}
	}
	return m
}
