package geo

import (
	_ "embed"
	"fmt"
	"image"
	"strconv"
	"strings"
	"sync"
)

//go:embed land.txt
var landFile string

// coast is one closed outline of land, or of a sea within it.
type coast struct {
	corners []Point
	box     Box
}

var coasts = sync.OnceValue(func() (all []coast) {
	for line := range strings.Lines(landFile) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		c := coast{box: noBox}
		tenths := strings.Fields(line)
		for i := 0; i < len(tenths); i += 2 {
			x, _ := strconv.Atoi(tenths[i]) // The file is generated.
			y, _ := strconv.Atoi(tenths[i+1])
			p := Point{float64(y) / 10, float64(x) / 10}
			c.corners = append(c.corners, p)
			c.box = c.box.with(BoxAt(p.Latitude, p.Longitude))
		}
		all = append(all, c)
	}
	return all
})

// land returns the land in the drawing's view as an SVG path.
func (d *Drawing) land() string {
	view := d.zoomed(mapWidth/2, mapHeight/2, 1)
	var path strings.Builder
	for _, c := range coasts() {
		for _, turn := range []float64{-360, 0, 360, 720} { // The view may reach over the antimeridian.
			b := c.box
			if b.West+turn < view.East && b.East+turn > view.West && b.South < view.North && b.North > view.South {
				d.writeCoast(&path, c, turn)
			}
		}
	}
	return path.String()
}

// writeCoast writes an outline that is moved east by some degrees. Corners beyond the map are pulled
// to a frame around it, where most of them add nothing and are left out.
func (d *Drawing) writeCoast(path *strings.Builder, c coast, turn float64) {
	const frame, leastStep = 120, 2
	var kept []image.Point
	for _, corner := range c.corners {
		x := mapWidth/2 + (corner.Longitude+turn-d.centre.Longitude)*d.perX
		y := mapHeight/2 - (corner.Latitude-d.centre.Latitude)*d.per
		p := image.Pt(min(max(int(x), -frame), mapWidth+frame), min(max(int(y), -frame), mapHeight+frame))
		if len(kept) > 0 {
			if step := p.Sub(kept[len(kept)-1]); step.X*step.X+step.Y*step.Y < leastStep*leastStep {
				continue
			}
		}
		kept = append(kept, p)
	}
	if len(kept) < 3 {
		return
	}

	fmt.Fprintf(path, "M%d %dl", kept[0].X, kept[0].Y)
	for i, p := range kept[1:] {
		step := p.Sub(kept[i])
		fmt.Fprintf(path, " %d %d", step.X, step.Y)
	}
	path.WriteString("z")
}
