package web

import (
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/register/hostname"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
)

// Streets says where a map gets its streets. At most one of File and Raster is set.
type Streets struct {
	// File is the address of the site's own PMTiles file.
	File string
	// Raster is the address of another server's pictures, with {z}, {x} and {y} in its path. Its
	// host must be fit to stand in a Content-Security-Policy.
	Raster string
	// Attribution is plain text, which must be shown with the streets.
	Attribution string
}

// streets returns the streets that the site has at this moment.
func (s *Site) streets() Streets {
	if s.opts.Streets == nil || s.archived {
		return Streets{}
	}
	return s.opts.Streets()
}

// Streets returns the streets for a map. A template calls it only where it draws one, because the
// call lets the page reach the raster server.
func (f frame) Streets() Streets {
	streets := f.site.streets()
	streets.Raster = hostname.InURL(streets.Raster) // A policy takes a host only as the DNS spells it.
	f.raster = streets.Raster
	return streets
}

// policyWithRaster returns the content security policy of a page that may show a server's pictures.
// The map's script fetches them, and falls back on image elements.
func policyWithRaster(raster string) string {
	u, err := url.Parse(raster)
	if err != nil || u.Host == "" {
		return contentSecurityPolicy
	}
	sources := "'self' " + u.Scheme + "://" + u.Host
	return strings.NewReplacer("connect-src 'self'", "connect-src "+sources, "img-src 'self'", "img-src "+sources).Replace(contentSecurityPolicy)
}

// streetMap is the dot of the template "streets": a drawing, and what the script needs to put a
// map with streets in its place.
type streetMap struct {
	Streets
	Drawing       *geo.Drawing    // nil if the view has no place
	Members       *geo.MembersMap // stands in place of a Drawing until the reader chooses a city
	Box           string          // the first view
	Places        string          // the address of the places, to which the script adds its view
	Page          string          // the same for the page that follows the view; empty on a record's page
	Seen          string          // the address of the layer "Seen, not declared", if there is one
	Words         string
	Script, Style string // empty if the page needs neither
}

// SeenAround leads to what was seen and not declared, for the map of a member's places, or is nil.
// An observer's map has the places of many cities.
func (v *visit) SeenAround(member string) *words.Link {
	if v.Observatory() {
		member = ""
	}
	return v.Undeclared(member)
}

// StreetMap returns the map of a member's places. The other arguments are its fields.
func (f frame) StreetMap(member string, d *geo.Drawing, box, places, page string) streetMap {
	m := streetMap{Drawing: d, Box: box, Places: places, Page: page}
	if f.Archived || f.framed {
		return m
	}
	if list := f.SeenAround(member); list != nil {
		path, query, _ := strings.Cut(list.Href, "?")
		m.Seen = path + ".geojson?" + query
	}
	// Without streets, /map still needs the script to find what is near the reader.
	if m.Streets = f.Streets(); page != "" || m.Streets != (Streets{}) {
		m.Words = streetmap.Words(func(id string) string { return f.Text(id) })
		m.Script = f.File(streetmap.Prefix() + "site.js")
		m.Style = f.File(streetmap.Prefix() + "map.css")
	}
	return m
}

// With returns the map with that of the members, which may be nil.
func (m streetMap) With(members *geo.MembersMap) streetMap {
	m.Members = members
	return m
}

// RasterHost returns the name of the server that a reader may ask for streets.
func (m streetMap) RasterHost() string {
	u, err := url.Parse(m.Raster)
	if err != nil {
		return ""
	}
	return u.Host
}

// HasHalos reports whether the map marks some places among all the others.
func (m streetMap) HasHalos() bool {
	u, err := url.Parse(m.Places)
	return err == nil && u.Query().Has("around")
}
