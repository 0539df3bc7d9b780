package mapping

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Locator reads the places of a table's rows.
type Locator struct {
	x, y, one int // columns; either the first two or the last are -1
	system    coordinates.System
	exchanged bool
	letterO   coordinates.LetterO
}

// Position is a point in 1e-7 degrees on WGS 84.
type Position struct{ Latitude, Longitude int32 }

func (p Position) String() string {
	return strconv.FormatFloat(float64(p.Latitude)/1e7, 'f', 5, 64) + ", " + strconv.FormatFloat(float64(p.Longitude)/1e7, 'f', 5, 64)
}

// Locator returns the reader of the mapping's coordinates, or nil if it has none.
func (m *Mapping) Locator(t *table.Table) (*Locator, error) {
	l := m.locator(t)
	if half := m.first(Latitude, Longitude, Easting, Northing); l == nil && half != nil {
		return nil, fmt.Errorf("the column %q is %s, but no column is known to be the other coordinate", half.Head, half.To)
	}
	if l == nil {
		return nil, nil
	}
	var err error
	if l.system, err = coordinates.Lookup(cmp.Or(m.Coordinates, wgs84)); err != nil {
		err = fmt.Errorf("the file's projection is %q: %w", canonical.Clip(m.Coordinates, 2*maxExample), err)
	}
	l.exchanged, l.letterO = m.Exchanged != nil && *m.Exchanged, m.LetterO
	return l, err
}

func (m *Mapping) locator(t *table.Table) *Locator {
	x, y, one := m.first(Longitude, Easting), m.first(Latitude, Northing), m.first(Point)
	switch {
	case x != nil && y != nil:
		return &Locator{x: t.Column(x.Head), y: t.Column(y.Head), one: -1}
	case one != nil:
		return &Locator{x: -1, y: -1, one: t.Column(one.Head)}
	}
	return nil
}

// Columns returns the columns that are read, the latitude first.
func (l *Locator) Columns() []int {
	if l.one >= 0 {
		return []int{l.one}
	}
	return []int{l.y, l.x}
}

// Text returns a row's coordinates as they are written, or "" if it has none.
func (l *Locator) Text(row table.Row) string {
	switch {
	case cell.Said(row.Cell(l.one)):
		return row.Cell(l.one)
	case cell.Said(row.Cell(l.y)) || cell.Said(row.Cell(l.x)):
		return row.Cell(l.y) + ", " + row.Cell(l.x)
	}
	return ""
}

// Read returns a row's points, or the corners of its area.
func (l *Locator) Read(row table.Row) (points []Position, isArea bool, err error) {
	shape := coordinates.Shape{Kind: coordinates.Point, Pairs: [][2]string{{row.Cell(l.x), row.Cell(l.y)}}, XFirst: true}
	system := l.system
	if l.one >= 0 {
		if shape, err = parseShape(row.Cell(l.one)); err != nil {
			return nil, false, err
		}
	}
	if shape.CRS != "" {
		if system, err = coordinates.Lookup(shape.CRS); err != nil {
			return nil, false, err
		}
	}
	if shape.Kind == coordinates.Line || shape.Kind == coordinates.Other || shape.Holes || len(shape.Pairs) == 0 {
		return nil, false, errors.New("only points, and polygons without holes, are places")
	}
	// Without a notation, people write the latitude first, but the easting first.
	xFirst := (shape.XFirst || !system.IsDegrees()) != l.exchanged
	for _, pair := range shape.Pairs {
		if !xFirst {
			pair[0], pair[1] = pair[1], pair[0]
		}
		lat, lon, err := system.Point(l.letterO.Longitude(pair[0]), pair[1])
		if err != nil {
			return nil, false, err
		}
		points = append(points, Position{lat, lon})
	}
	return points, shape.Kind == coordinates.Polygon, nil
}

// socrata matches a cell of Socrata's rows.json: a list of an address, the latitude, the longitude
// and a flag.
var socrata = lazy.Regexp(`(-?[0-9.]+); (-?[0-9.]+); (?:; )?(?:true|false)$`)

func parseShape(text string) (coordinates.Shape, error) {
	if strings.HasSuffix(text, "e") {
		if m := socrata.FindStringSubmatch(text); m != nil {
			text = m[1] + ", " + m[2]
		}
	}
	return coordinates.ParseShape(text)
}
