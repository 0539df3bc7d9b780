package table

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// ErrOpen is for a GeoPackage that has a -wal file beside it.
var ErrOpen = errors.New("the GeoPackage is still open in a GIS, and its last edits are only in its -wal file: close the GIS, or export the layer to a new file")

// readGeoPackage reads one layer of a GeoPackage (OGC 12-128).
func readGeoPackage(data []byte, opt Options) (*Table, error) {
	db := openDatabase(data)
	var names []string
	for _, row := range db.texts("gpkg_contents", "table_name", "data_type") {
		if lists("features attributes aspatial", row[1]) && row[0] != "layer_styles" { // QGIS keeps its colours there.
			names = append(names, row[0])
		}
	}
	if db.err != nil || names == nil {
		return nil, cmp.Or[error](db.err, &RefusedError{"a SQLite database or a GeoPackage without a layer of features", asLayer})
	}
	t, chosen, err := chooseLayer("geopackage", names, opt)
	if err != nil {
		return nil, err
	}
	t.MayBeOpen = data[18] == 2 // SQLite's mark of a write-ahead log
	name := names[chosen]
	layer, geometry := db.table(name), -1
	if layer.root == 0 {
		return nil, cmp.Or[error](db.err, &RefusedError{fmt.Sprintf("a GeoPackage whose layer %q is a view or is missing", clip(name)), asLayer})
	}
	for _, row := range db.texts("gpkg_geometry_columns", "table_name", "column_name", "srs_id") {
		if strings.EqualFold(row[0], name) {
			geometry, t.CRS = layer.column(row[1]), db.crs(row[2])
			db.check(geometry >= 0)
			break
		}
	}
	if err := db.addFeatures(t, layer, geometry); err != nil {
		return nil, err
	}
	t.Sheets[chosen].Rows = len(t.Rows)
	legends := db.legends(name)
	if err := cmp.Or(db.err, t.applyLegends(legends, opt)); err != nil {
		return nil, err
	}
	return t, nil
}

func (db *database) addFeatures(t *Table, layer dbTable, geometry int) error {
	var from []int
	for i, c := range layer.columns {
		if i != geometry {
			from, t.Columns = append(from, i), append(t.Columns, Column{Head: c.name})
		}
	}
	var p packer
	for row := range db.rows(layer) {
		for col, i := range from {
			switch text, kind := row[i].text, layer.columns[i].kind; {
			case text == "":
			case kind == "BOOLEAN" && (text == "0" || text == "1"):
				p.putString(col, strconv.FormatBool(text == "1"))
			case kind == "DATETIME":
				p.add(col, []byte(numberFormat{}.isoDate(text)))
			default:
				p.add(col, []byte(text))
			}
		}
		shape := ""
		if geometry >= 0 && len(row[geometry].blob) > 0 {
			c := cursor{rest: row[geometry].blob}
			magic, flags := c.take(2), c.skip(1).number(1)
			box := []int{0, 32, 48, 48, 64, -1, -1, -1}[flags>>1&7]
			shape = shapeText(c.skip(4).skip(box).wkb(0))
			db.check(string(magic) == "GP" && !c.broken)
		}
		if err := t.addFeature(&p, shape); err != nil {
			return err
		}
	}
	t.endFeatures()
	return db.err
}

// crs returns a coordinate system as Table.CRS has it.
func (db *database) crs(id string) string {
	all := db.texts("gpkg_spatial_ref_sys", "srs_id", "organization", "organization_coordsys_id", "definition")
	i := slices.IndexFunc(all, func(row []string) bool { return row[0] == id })
	if i < 0 {
		return ""
	}
	code, described := all[i][1]+":"+all[i][2], all[i][3]
	switch system, err := coordinates.Lookup(code); {
	case err == nil:
		return system.Code
	case strings.Contains(described, "[") && !strings.Contains(described, `["Undefined`):
		return coordinates.FromWKT(described)
	case strings.EqualFold(all[i][1], "EPSG"):
		return clip(code)
	}
	return ""
}

// legends reads the Schema extension, into which programs export aliases and coded values.
func (db *database) legends(layer string) map[string]legend {
	domains, legends := map[string]map[string]string{}, map[string]legend{}
	for _, row := range db.texts("gpkg_data_column_constraints", "constraint_name", "constraint_type", "value", "description") {
		if domains[row[0]] == nil {
			domains[row[0]] = map[string]string{}
		}
		if row[1] == "enum" {
			domains[row[0]][row[2]] = oneLine(row[3])
		}
	}
	for _, row := range db.texts("gpkg_data_columns", "table_name", "column_name", "title", "name", "constraint_name") {
		if strings.EqualFold(row[0], layer) {
			legends[row[1]] = legend{cmp.Or(row[2], row[3]), domains[row[4]]}
		}
	}
	return legends
}

var wkbKinds = []string{1: "POINT", "LINESTRING", "POLYGON", "MULTIPOINT", "MULTILINESTRING", "MULTIPOLYGON", "GEOMETRYCOLLECTION",
	"CIRCULARSTRING", "COMPOUNDCURVE", "CURVEPOLYGON", "MULTICURVE", "MULTISURFACE", 15: "POLYHEDRALSURFACE", "TIN", "TRIANGLE"}

// wkb reads a geometry in well-known binary, and returns its kind and its list in WKT.
// paulmach/orb refuses heights and measures, which surveyed layers have.
func (c *cursor) wkb(depth int) (kind, list string) {
	const deepest = 8
	c.bigEndian = c.number(1) == 0
	code := c.number(4)
	// ISO adds 1000 for a height and 2000 for a measure. Older programs set the two highest bits.
	more := (code&0xffff/1000+1)/2 + code>>31&1 + code>>30&1
	if code = code & 0xffff % 1000; code < len(wkbKinds) && depth < deepest {
		kind = wkbKinds[code]
	}
	line := func() string { return c.positions(c.number(4), more) }
	switch kind {
	case "":
		c.broken = true
		return "", "()"
	case "POINT":
		return kind, c.positions(1, more)
	case "LINESTRING", "CIRCULARSTRING":
		return kind, line()
	case "POLYGON", "TRIANGLE":
		return kind, c.bracket(c.number(4), line)
	}
	return kind, c.bracket(c.number(4), func() string {
		partKind, part := c.wkb(depth + 1)
		if kind == "MULTI"+partKind {
			return part
		}
		return partKind + " " + part
	})
}
