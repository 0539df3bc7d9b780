package config

import (
	"errors"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// MapFile returns the path of the member's PMTiles file, or "" if it has none.
func (m *Member) MapFile() string {
	if m.MapServer() != "" {
		return ""
	}
	return m.Map
}

// MapServer returns the pattern of the addresses of the member's raster tiles, or "" if it has none.
func (m *Member) MapServer() string {
	if strings.Contains(m.Map, "://") {
		return m.Map
	}
	return ""
}

// rasterAddress is strict, because pages write the host into their Content-Security-Policy.
var rasterAddress = lazy.Regexp(`^https?://[a-z0-9.-]+(:[0-9]+)?/[\w./?&={}@:,+~-]*$`)

// checkMap checks the settings alone. A bad file must not keep the node from starting.
func (m *Member) checkMap() error {
	server := m.MapServer()
	has := func(part string) bool { return strings.Contains(server, part) }
	switch {
	case m.Map == "" && m.MapAttribution != "":
		return errors.New("map_attribution: it has no effect without map")
	case m.Map != "" && m.Registry:
		return errors.New("map: a registry has no pages. Move the setting to the city's own member")
	case server == "":
		return nil
	case has(".pmtiles") && !has("{z}"):
		return fmt.Errorf("map: %q is on another server, and the node serves its street map itself. "+
			"Cut the city out of it with pmtiles extract, and name that file", server)
	case !rasterAddress.MatchString(server) || !has("{z}") || !has("{x}") || !has("{y}"):
		return fmt.Errorf("map: %q is no address of raster tiles: want one host, and {z}, {x} and {y}, "+
			"like https://maps.city.example/{z}/{x}/{y}.png", server)
	case has(".pbf") || has(".mvt"):
		return fmt.Errorf("map: %q has vector tiles. Name a server of pictures, or a PMTiles file", server)
	case strings.HasPrefix(server, "http:") && strings.HasPrefix(m.URL, "https:") && !has("//127.0.0.1:") && !has("//localhost:"):
		return fmt.Errorf("map: %q must begin with https, or browsers will not load it into the pages of %s", server, m.URL)
	case strings.TrimSpace(m.MapAttribution) == "":
		return errors.New(`map_attribution: say whose map the raster server shows, for example "© OpenStreetMap"`)
	}
	return nil
}
