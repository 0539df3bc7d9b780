package table

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

var rootElement = lazy.Regexp(`(?s)^(?:\s|<\?.*?\?>|<!--.*?-->)*<(!(?i:doctype)\s+)?(?:[\w.-]+:)?([\w.-]+)`)

// readMarkup reads KML, and names other markup.
func readMarkup(text []byte) (*Table, error) {
	root := ""
	if m := rootElement.FindSubmatch(text[:min(len(text), 1<<16)]); m != nil {
		root = strings.ToLower(string(m[2]))
	}
	switch root {
	case "kml", "folder", "placemark":
		return readKML(bytes.NewReader(text))
	case "document":
		if bytes.Contains(text, []byte("<Placemark")) {
			return readKML(bytes.NewReader(text))
		}
	case "html", "head", "body", "table", "div", "meta", "title", "script", "style", "p", "h1", "pre", "br":
		return nil, &RefusedError{"a web page (HTML)", asSheet}
	case "workbook":
		return nil, &RefusedError{"an Excel 2003 XML workbook", asSheet}
	case "featurecollection", "gpx", "osm":
		return nil, &RefusedError{"a map layer in XML (GML, GPX or OSM)", asLayer}
	case "svg":
		return nil, &RefusedError{"an image (SVG)", asSheet}
	}
	return nil, &RefusedError{"XML or HTML that is not KML", asSheet}
}

// A kmlReader makes a row of each Placemark (OGC KML 2.2). Names are compared in small letters, as
// real files write <Value>.
type kmlReader struct {
	packer
	table   Table
	columns map[kmlKey]int
	linked  bool // the file has a NetworkLink
	count   int

	outer   []string // the open elements outside a Placemark
	titles  []string // for each of outer, its name if it is a folder
	folders []string // for each row, the names of the folders around it
	path    []string // the open elements, from the Placemark on
	buf     []byte   // the text of the innermost
	name    string   // of the open Data or SimpleData
	cells   map[int]string
	rings   []string // of the open Polygon, the outer one first
	shapes  []string
	balloon []byte // the description as HTML
}

// A kmlKey keeps a Placemark's own name apart from data that is called "name".
type kmlKey struct {
	head string
	data bool
}

// readKMZ streams the KML in an archive, which is many times as large unpacked. That works only for
// sound UTF-8. Anything else is unpacked, so that it is decoded, or its fault named, like any text.
func readKMZ(a *archive, part string, opt Options) (*Table, error) {
	r, err := a.open(part, maxUnpacked, errUnpacked)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	if t, err := readKML(r); err == nil && len(t.Rows) > 0 {
		t.Encoding = "utf-8"
		return t, nil
	}
	text, err := a.read(part)
	if err != nil {
		return nil, err
	}
	return readText(text, opt)
}

func readKML(text io.Reader) (*Table, error) {
	r := &kmlReader{table: Table{Container: "kml"}, columns: map[kmlKey]int{}, cells: map[int]string{}}
	if err := walkXML(text, visitor{r.start, r.text, r.end}); err != nil {
		return nil, fmt.Errorf("reading KML: %w", err)
	}
	if r.count == 0 && r.linked {
		return nil, errors.New("the KML has no placemarks, only a link to another file; " +
			"export it again with its data")
	}
	r.addFolders()
	nameColumns(r.table.Columns)
	return &r.table, r.err
}

// addFolders gives the table a last column with each placemark's folders, which are the layers of a
// map. It adds none if that would only repeat the title.
func (r *kmlReader) addFolders() {
	if !slices.ContainsFunc(r.folders, func(f string) bool { return f != r.folders[0] || f != "" && f != r.table.Title }) {
		return
	}
	last := len(r.table.Columns)
	r.table.Columns = append(r.table.Columns, Column{Head: "folder"})
	for i := range r.table.Rows {
		row := &r.table.Rows[i]
		if r.folders[i] == "" || r.err != nil {
			continue
		}
		r.spent -= len(row.cells) // they were counted when they were read
		for col, text := range row.All() {
			r.putString(col, text)
		}
		r.putString(last, r.folders[i])
		row.cells = r.pack()
	}
}

func (r *kmlReader) start(name string, attrs attributes) error {
	name = strings.ToLower(name)
	r.linked = r.linked || name == "networklink"
	if len(r.path) == 0 && name != "placemark" {
		r.outer, r.titles, r.buf = append(r.outer, name), append(r.titles, ""), r.buf[:0]
		return nil
	}
	if name == "data" || name == "simpledata" {
		r.name = attrs.get("name")
	}
	// HTML in a description that lacks its CDATA is a part of the text.
	if !slices.Contains(r.path, "description") {
		r.buf = r.buf[:0]
	} else {
		r.addHTML([]byte("<" + name + ">"))
	}
	r.path = append(r.path, name)
	return nil
}

func (r *kmlReader) text(text []byte) {
	if len(r.buf) > maxToken {
		r.err = errToken
	} else if len(r.path) > 0 {
		r.buf = append(r.buf, text...)
		r.addHTML(text)
	} else if r.isInTitle() {
		r.buf = append(r.buf, text...)
	}
}

// isInTitle reports whether the open element is the name of a Document or a Folder.
func (r *kmlReader) isInTitle() bool {
	n := len(r.outer)
	return n > 1 && r.outer[n-1] == "name" && (r.outer[n-2] == "document" || r.outer[n-2] == "folder")
}

// nameFolder names the element around the open one. The file's first name is its title, and a
// Document is a folder unless it is the whole file.
func (r *kmlReader) nameFolder(name string) {
	r.table.Title = cmp.Or(r.table.Title, name)
	if i := len(r.outer) - 2; r.outer[i] == "folder" || slices.ContainsFunc(r.outer[:i], func(e string) bool { return e != "kml" }) {
		r.titles[i] = clip(name)
	}
}

// folder returns the names of the open folders, from the outermost on.
func (r *kmlReader) folder() string {
	names := strings.Join(slices.DeleteFunc(slices.Clone(r.titles), func(name string) bool { return name == "" }), " / ")
	if n := len(r.folders); n > 0 && r.folders[n-1] == names {
		return r.folders[n-1] // The rows share its bytes.
	}
	r.spend(len(names))
	return names
}

func (r *kmlReader) addHTML(text []byte) {
	if len(r.path) > 1 && r.path[1] == "description" && len(r.balloon) <= maxToken {
		r.balloon = append(r.balloon, text...)
	}
}

func (r *kmlReader) end(string) error {
	if len(r.path) == 0 {
		if r.isInTitle() {
			r.nameFolder(string(tidy(r.buf)))
		}
		r.outer = r.outer[:max(len(r.outer)-1, 0)]
		r.titles = r.titles[:len(r.outer)]
		return nil
	}
	name := r.path[len(r.path)-1]
	r.path = r.path[:len(r.path)-1]
	if name == "table" {
		r.addHTML([]byte("</table>"))
	}
	switch {
	case len(r.path) == 0:
		return r.endPlacemark()
	case len(r.path) == 1 && (name == "name" || name == "description" || name == "address"):
		r.set(kmlKey{head: name}, string(tidy(r.buf)))
	case len(r.path) == 1 && name == "visibility" && slices.Contains([]string{"0", "false"}, string(tidy(r.buf))):
		r.set(kmlKey{head: "unticked"}, "yes") // That may keep a place private, or only tidy a map, so somebody must decide.
	case name == "simpledata", name == "value" && r.path[len(r.path)-1] == "data":
		r.set(kmlKey{r.name, true}, string(tidy(r.buf)))
	case name == "coordinates":
		r.addCoordinates()
	case name == "polygon" && len(r.rings) > 0:
		r.shapes = append(r.shapes, "POLYGON ("+strings.Join(r.rings, ", ")+")")
		r.rings = nil
	}
	return r.err
}

func (r *kmlReader) set(key kmlKey, text string) {
	col, ok := r.columns[key]
	if !ok {
		col = len(r.table.Columns)
		r.columns[key] = col
		r.table.Columns = append(r.table.Columns, Column{Head: key.head})
	}
	switch {
	case col >= MaxColumns:
		r.err = errColumns
	case text == "":
	case r.cells[col] == "":
		r.cells[col] = text
	default:
		// Joining copies the cell, so the copy is counted.
		if r.spend(len(r.cells[col])) {
			r.cells[col] += "; " + text
		}
	}
}

var spacedComma = lazy.Regexp(`\s*,\s*`)

func (r *kmlReader) addCoordinates() {
	text := string(r.buf)
	if strings.Contains(text, ", ") || strings.Contains(text, " ,") {
		text = spacedComma.ReplaceAllString(text, ",")
	}
	var positions []string
	for tuple := range strings.FieldsSeq(text) {
		numbers := strings.SplitN(tuple, ",", 4)
		if len(numbers) == 4 {
			// Decimal commas: 4,9,52,37 is not the point 4 9. The caller reports what it can't
			// read.
			positions = append(positions, tuple)
		} else {
			positions = append(positions, strings.Join(numbers[:min(len(numbers), 2)], " "))
		}
	}
	if positions == nil {
		return
	}
	list := "(" + strings.Join(positions, ", ") + ")"
	r.spend(len(list)) // a stream can bring more shapes than memory holds
	switch {
	case slices.Contains(r.path, "polygon"):
		r.rings = append(r.rings, list)
		if slices.Contains(r.path, "outerboundaryis") {
			r.rings[len(r.rings)-1] = r.rings[0]
			r.rings[0] = list
		}
	case slices.Contains(r.path, "point"):
		r.shapes = append(r.shapes, "POINT "+list)
	default:
		r.shapes = append(r.shapes, "LINESTRING "+list)
	}
}

func (r *kmlReader) endPlacemark() error {
	r.count++
	if r.count > MaxRows {
		return errRows
	}
	if len(r.shapes) > 0 {
		r.set(kmlKey{head: "geometry"}, joinShapes(r.shapes))
	}
	r.setBalloon()
	for col, text := range r.cells {
		r.putString(col, text)
	}
	if cells := r.pack(); cells != "" {
		r.table.Rows = append(r.table.Rows, Row{Line: r.count, cells: cells})
		r.folders = append(r.folders, r.folder())
	} else {
		r.table.Left = append(r.table.Left, Left{Line: r.count, Why: Empty})
	}
	clear(r.cells)
	r.shapes, r.rings = nil, nil
	return r.err
}

// joinShapes writes the parts of a MultiGeometry as the WKT that GeoJSON would give.
func joinShapes(shapes []string) string {
	if len(shapes) <= 1 {
		return strings.Join(shapes, "")
	}
	kind, _, _ := strings.Cut(shapes[0], " ")
	var parts []string
	for _, shape := range shapes {
		part, ok := strings.CutPrefix(shape, kind+" ")
		if !ok {
			return collect(shapes)
		}
		parts = append(parts, part)
	}
	return "MULTI" + kind + " (" + strings.Join(parts, ", ") + ")"
}
