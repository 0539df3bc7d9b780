package geo

import (
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// grid has cells of so many degrees of longitude and of latitude. It is fixed to the earth, so
// moving a map leaves its clusters as they are.
type grid struct{ width, height float64 }

// cluster is the sites in one cell of a grid.
type cluster struct {
	count       int
	identifying int        // how many can identify people
	found       int        // how many a search or a record has marked
	box         Box        // the smallest around them
	one         index.Site // one of them
	sum         Point      // of their positions
}

// centre returns about the mean of the cluster's positions.
func (c *cluster) centre() Point {
	return Point{c.sum.Latitude / float64(c.count), c.sum.Longitude / float64(c.count)}
}

func (c *cluster) add(g index.Group, at Point) {
	if c.count == 0 {
		c.box, c.one = noBox, g.Site
	}
	c.count += g.Count
	c.box = c.box.with(Box(g.Box))
	c.sum.Latitude += float64(g.Count) * at.Latitude
	c.sum.Longitude += float64(g.Count) * at.Longitude
	if Identifies(g.SiteList) == index.Yes {
		c.identifying += g.Count
	}
	if g.Found {
		c.found += g.Count
	}
}

// gather puts each site into one cluster. A group that is smaller than a cell goes as a whole to the
// cell of its centre, so the work depends on the number of cells, and not on that of the sites.
func (g grid) gather(sites index.SiteSet) []cluster {
	var all []cluster
	cells := map[int64]int{}
	small := func(b index.Box) bool { return b.East-b.West <= g.width*0.75 && b.North-b.South <= g.height*0.75 }
	sites.Groups(small, func(group index.Group) {
		at := Box(group.Box).centre()
		cell := int64(math.Floor(at.Longitude/g.width))<<32 + int64(math.Floor(at.Latitude/g.height))
		i, ok := cells[cell]
		if !ok {
			i = len(all)
			cells[cell], all = i, append(all, cluster{})
		}
		all[i].add(group, at)
	})
	return all
}

// gridOf returns cells that are about 64 pixels wide and high at a zoom, or as much larger as it takes
// to cover the view with mostCells.
func gridOf(view Box, zoom float64) grid {
	const band = 5 // degrees of latitude within which a map can be moved without a change of the cells
	width := 45 / math.Exp2(math.Round(zoom))
	g := grid{width, width * shrinkAt(math.Round(view.centre().Latitude/band)*band)}
	for ((view.East-view.West)/g.width+1)*((view.North-view.South)/g.height+1) > mostCells {
		g = grid{2 * g.width, 2 * g.height}
	}
	return g
}

// split returns up to most sites that stand alone, and clusters of all others. A site stands alone if
// there are only a few, if it is one of a few that are found, if it is an area that is larger than a
// cell, or if its cell has no other.
func (g grid) split(sites index.SiteSet, most int) (alone []index.Site, clusters []cluster) {
	few := min(fewPlaces, most/2)
	if sites.Len() <= few {
		return sites.Slice(0, few), nil
	}
	if found := sites.Keep(isFound); found.Len() <= few {
		alone = found.Slice(0, few)
	}
	isLarge := func(b index.Box) bool { return b.East-b.West > g.width || b.North-b.South > g.height }
	for _, s := range sites.Areas(few, isLarge) {
		if !slices.Contains(alone, s) {
			alone = append(alone, s)
		}
	}
	for _, c := range g.gather(sites.Without(alone)) {
		if c.count == 1 && len(alone) < most {
			alone = append(alone, c.one)
		} else {
			clusters = append(clusters, c)
		}
	}
	return alone, clusters
}

const (
	// MaxViewBytes limits one view of /map.geojson, before it is compressed.
	MaxViewBytes = 300_000
	// fewPlaces is the most places that a view shows without clustering any.
	fewPlaces = 60
	// mostCells is about the most clusters and places of a view. A larger screen gets larger cells.
	mostCells = 200
)

// ViewFeatures returns one view for a street map. Each of the sites is given to addPlaces, or is
// counted in one cluster. view is their box, or zero.
func ViewFeatures(sites index.SiteSet, view Box, zoom float64, addPlaces func(*Features, []index.Site) error) (*Features, error) {
	const head = 10_000 // bytes of the collection's other members
	if view == (Box{}) && sites.Len() > 0 {
		view = Box(sites.Extent())
	}
	g := gridOf(view, zoom)
	// Long names and outlines may take more bytes than a view has. Then fewer places stand alone.
	for most := 2 * mostCells; ; most /= 2 {
		alone, clusters := g.split(sites, most)
		f := &Features{Total: sites.Len()}
		for _, c := range clusters {
			b := c.box
			f.AddPoint(c.centre(), clusterProperties{c.count, c.identifying, [4]float64{b.West, b.South, b.East, b.North}, c.found})
		}
		if err := addPlaces(f, alone); err != nil {
			return nil, err
		}
		encoded, err := f.Encode()
		if err != nil || len(encoded) <= MaxViewBytes-head || most == 0 && len(clusters) <= 4 {
			return f, err
		}
		if most == 0 { // Areas that reach into the view have their centres in cells beyond it.
			g = grid{2 * g.width, 2 * g.height}
		}
	}
}

// clusterProperties are those of a cluster in /map.geojson.
type clusterProperties struct {
	Count       int        `json:"count"`
	Identifying int        `json:"identifying"`
	Box         [4]float64 `json:"bbox"`
	Found       int        `json:"found,omitempty"`
}
