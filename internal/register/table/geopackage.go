package table

import (
	"errors"
	"strconv"
)

const sqliteMagic = "SQLite format 3\x00"

// ErrOpen is for a GeoPackage that IsOpen.
var ErrOpen = errors.New("the GeoPackage is still open in a GIS, and is not whole without its -wal or -journal file: close the GIS, or export the layer to a new file")

// KeepEdits is the hint that goes with ErrOpen.
const KeepEdits = "don't delete that file, or the last edits are lost or half done"

// IsOpen reports whether a GIS has left unfinished edits beside a GeoPackage. sizeOf returns 0 for a file that is not there.
func IsOpen(name string, sizeOf func(name string) int64) bool {
	return sizeOf(name+"-wal") > 0 || sizeOf(name+"-journal") > 0
}

// A LayerReader reads a GeoPackage, which takes a database. It calls Choose and Describe once, and
// then Add for each feature, and returns their errors as they are. Package geopackage has one.
type LayerReader func(data []byte, into *Layer) error

// A Layer makes a table of what a [LayerReader] finds.
type Layer struct {
	opt    Options
	table  *Table
	chosen int
	fields []Field
	packer packer
}

// A Field is a column of a GeoPackage's layer, other than its geometry.
type Field struct {
	Name string
	// Type is as declared, in capitals.
	Type string
	// Alias and Codes are what the layer shows in place of the name, and of each coded value.
	Alias string
	Codes map[string]string
}

// Choose returns the layer to read. Its error may be an [AmbiguousError].
func (l *Layer) Choose(names []string) (name string, err error) {
	if l.table, l.chosen, err = chooseLayer("geopackage", names, l.opt); err != nil {
		return "", err
	}
	return names[l.chosen], nil
}

// Describe gives the chosen layer its fields, and its coordinate system as [Table.CRS] has it.
func (l *Layer) Describe(fields []Field, crs string) {
	l.fields = fields
	l.table.CRS = crs
	for _, f := range fields {
		l.table.Columns = append(l.table.Columns, Column{Head: f.Name})
	}
}

// Add takes a feature with a cell for each field. Its shape is WKT or "". It fails at a limit of the table.
func (l *Layer) Add(cells []string, shape string) error {
	for col, text := range cells {
		switch kind := l.fields[col].Type; {
		case text == "":
		case kind == "BOOLEAN" && (text == "0" || text == "1"):
			l.packer.putString(col, strconv.FormatBool(text == "1"))
		case kind == "DATETIME":
			l.packer.add(col, []byte(numberFormat{}.isoDate(text)))
		default:
			l.packer.add(col, []byte(text))
		}
	}
	return l.table.addFeature(&l.packer, shape)
}

func readGeoPackage(data []byte, opt Options) (*Table, error) {
	if opt.ReadGeoPackage == nil {
		return nil, &RefusedError{"a GeoPackage or another SQLite database", asLayer}
	}
	l := &Layer{opt: opt}
	if err := opt.ReadGeoPackage(data, l); err != nil {
		return nil, err
	}

	t := l.table
	t.endFeatures()
	t.Sheets[l.chosen].Rows = len(t.Rows)
	t.MayBeOpen = data[18] == 2 // SQLite's mark of a write-ahead log

	legends := map[string]legend{}
	for _, f := range l.fields {
		for code, name := range f.Codes {
			f.Codes[code] = oneLine(name)
		}
		legends[f.Name] = legend{f.Alias, f.Codes}
	}
	if err := t.applyLegends(legends, opt); err != nil {
		return nil, err
	}
	return t, nil
}
