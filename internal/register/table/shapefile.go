package table

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/coordinates"
)

const (
	shpMagic  = "\x00\x00\x27\x0a"
	shpHeader = 100 // bytes, also of the .shx
)

func damagedLayer(part string) error {
	return fmt.Errorf("the %s is damaged or cut short; export the layer again", part)
}

// readShapefile reads one of an archive's Shapefiles (ESRI Shapefile Technical Description, 1998).
func readShapefile(a *archive, opt Options) (*Table, error) {
	var names []string
	for _, part := range a.byExtension[".shp"] {
		names = append(names, strings.TrimSuffix(part, ".shp"))
	}
	t, chosen, err := chooseLayer("shapefile", names, opt)
	if err != nil {
		return nil, err
	}
	if a.parts[names[chosen]+".dbf"] == nil {
		return nil, fmt.Errorf("the Shapefile lacks %q, which holds its columns; put it into the zip file beside the .shp", clip(names[chosen])+".dbf")
	}
	files, err := a.readTogether(names[chosen], ".shp", ".shx", ".dbf", ".prj", ".cpg")
	if err != nil {
		return nil, err
	}
	d, err := openDBF(files[".dbf"])
	if err != nil {
		return nil, err
	}
	shapes, err := shapeRecords(files[".shp"], files[".shx"])
	if err != nil {
		return nil, err
	}
	if len(shapes) != len(d.records) {
		return nil, fmt.Errorf("the Shapefile has %d shapes, but its .dbf has %d rows; export the layer again", len(shapes), len(d.records))
	}
	if t.Encoding, err = d.findEncoding(string(tidy(files[".cpg"])), opt); err != nil {
		return nil, err
	}
	for _, f := range d.fields {
		// A writer stops before a character that does not fit, and a space at the end is lost.
		const longestText, slack = 254, 3
		cut := slices.IndexFunc(d.records, func(record []byte) bool {
			return f.width >= longestText && record[0] != dbfDeleted && len(f.in(record)) > longestText-slack
		})
		t.Columns = append(t.Columns, Column{Head: string(d.text(f.name, dbfNameWidth)), HeadIsFull: len(f.name) >= dbfNameWidth-1, CutAt: cut + 1})
	}
	for i, record := range d.records {
		shape, c := "", cursor{rest: shapes[i]}
		if record[0] != dbfDeleted {
			d.addCells(record)
			shape = c.esriShape()
		}
		if c.broken {
			return nil, damagedLayer(fmt.Sprintf("shape of feature %d", i+1))
		}
		if err := t.addFeature(&d.packer, shape); err != nil {
			return nil, err
		}
	}
	t.endFeatures()
	t.Sheets[chosen].Rows = len(t.Rows)
	t.CRS = coordinates.FromWKT(string(tidy(files[".prj"])))
	return t, nil
}

// readTogether unpacks the parts that make one file, by their endings. Some may be missing.
func (a *archive) readTogether(stem string, endings ...string) (files map[string][]byte, err error) {
	size := uint64(0)
	for _, ending := range endings {
		if f := a.parts[stem+ending]; f != nil {
			size += min(f.UncompressedSize64, MaxBytes+1)
		}
	}
	if size > MaxBytes {
		return nil, fmt.Errorf("unpacked, %w", errBytes)
	}
	files = map[string][]byte{}
	for _, ending := range endings {
		if a.parts[stem+ending] != nil && err == nil {
			files[ending], err = a.read(stem + ending)
		}
	}
	return files, err
}

// shapeRecords returns the content of each record. An editor moves a changed shape to the end of
// the .shp, and only the .shx then has the order of the rows.
func shapeRecords(shp, shx []byte) ([][]byte, error) {
	c, index := &cursor{rest: shp, bigEndian: true}, &cursor{rest: shx, bigEndian: true}
	if string(c.take(len(shpMagic))) != shpMagic {
		return nil, damagedLayer("Shapefile's .shp")
	}
	c.skip(shpHeader - len(shpMagic))
	hasIndex := !index.skip(shpHeader).broken
	var records [][]byte
	for len(index.rest) > 0 || !hasIndex && len(c.rest) > 0 {
		if hasIndex {
			c.rest = shp
			c.skip(2 * index.number(4)) // Offsets and lengths count pairs of bytes.
			index.skip(4)
		}
		number := c.number(4)
		records = append(records, c.take(2*c.number(4)))
		switch {
		case c.broken || hasIndex && index.broken:
			return nil, damagedLayer("Shapefile's .shp or .shx")
		case len(records) > MaxRows:
			return nil, errRows
		case !hasIndex && number != len(records):
			return nil, errors.New("the Shapefile lacks its .shx, which has the order of its shapes; put it into the zip file")
		}
	}
	return records, nil
}

// esriShape reads a record of a .shp as WKT. Heights and measures follow all positions.
func (c *cursor) esriShape() string {
	const box = 32 // bytes
	switch kind := c.number(4); kind {
	case 0:
	case 1, 11, 21:
		return shapeText("POINT", c.positions(1))
	case 8, 18, 28:
		return shapeText("MULTIPOINT", c.bracket(c.skip(box).number(4), func() string { return c.positions(1) }))
	case 3, 13, 23, 5, 15, 25:
		return c.skip(box).esriParts(kind%10 == 5)
	case 31:
		return "MULTIPATCH" // The caller reports what it can't read.
	default:
		c.broken = true
	}
	return ""
}

// esriParts reads lines or rings. A ring that runs against the first is a hole in the one before.
func (c *cursor) esriParts(areRings bool) string {
	parts, points := c.number(4), c.number(4)
	starts := cursor{rest: c.take(4 * parts)}
	var groups [][]string
	from, size, outward := starts.number(4), 0, false
	for i := 0; i < parts && points > 0 && !c.broken && size <= maxToken; i++ {
		to := points
		if i+1 < parts {
			to = starts.number(4)
		}
		part := cursor{rest: c.take(16 * (to - from))}
		if clockwise := isClockwise(part); i == 0 || !areRings || clockwise == outward {
			groups, outward = append(groups, nil), clockwise
		}
		list := part.positions(to - from)
		groups[len(groups)-1] = append(groups[len(groups)-1], list)
		from, size = to, size+len(list)+len(", ")
	}
	var shapes []string
	for _, g := range groups {
		if areRings {
			shapes = append(shapes, "POLYGON ("+strings.Join(g, ", ")+")")
		} else {
			shapes = append(shapes, "LINESTRING "+g[0])
		}
	}
	return joinShapes(shapes)
}

func isClockwise(ring cursor) bool {
	area := 0.0
	for x, y := ring.float(), ring.float(); len(ring.rest) > 0; {
		nextX, nextY := ring.float(), ring.float()
		area += (nextX - x) * (nextY + y)
		x, y = nextX, nextY
	}
	return area > 0
}
