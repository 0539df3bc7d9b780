package table

import (
	"bytes"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"
)

// maxHead bounds a dotted key, in bytes.
const maxHead = 4096

// A field is a key at one place in the items. It has a column once it has held a scalar or nothing.
type field struct {
	head     string
	col      int // or -1
	children map[string]*field
	object   int  // the last object that had this key
	filled   bool // in any row
	date     bool // ArcGIS writes it as milliseconds

	// While a list of objects is read, text collects the items of this column.
	text  []byte
	items int
}

// A flattener turns JSON objects into rows.
type flattener struct {
	packer
	root, id, geometry *field
	columns            []*field
	fields, objects    int
	listed             []*field // the columns of the list that is being read
	item               int      // the position in that list, or -1 outside one
	buf                []byte
	crs                string
}

// readObjects makes a row of each object. doc is their envelope, if any, and path their list's key.
func readObjects(items iter.Seq[value], doc value, path string) (*Table, error) {
	f := &flattener{root: &field{col: -1}, item: -1}
	f.id = &field{head: "id", col: -1}
	f.geometry = &field{head: "geometry", col: -1}
	for c := range doc.get("fields").items() {
		if c.get("type").is("esriFieldTypeDate") {
			f.child(f.root, c.get("name").text()).date = true
		}
	}
	t := &Table{}
	line := 0
	for item := range items {
		line++
		if line > MaxRows {
			return nil, errRows
		}
		if !item.isObject() {
			t.Left = append(t.Left, Left{Line: line, Why: NotAnObject, Text: clip(string(item.text()))})
			continue
		}
		if t.Container == "" {
			t.Container = dialect(item, doc, path)
		}
		f.row(item, t.Container)
		if f.err != nil {
			return nil, fmt.Errorf("item %d: %w", line, f.err)
		}
		if len(f.spans) == 0 {
			t.Left = append(t.Left, Left{Line: line, Why: Empty})
		} else {
			t.Rows = append(t.Rows, Row{Line: line, cells: f.pack(), keyed: true})
		}
	}
	if t.Container == "" {
		t.Container = dialect(nil, doc, path)
	}
	t.CRS = f.crs
	f.finish(t)
	return t, f.err
}

// dialect names the container by its first item, which is nil if there is none.
func dialect(item, doc value, path string) string {
	switch {
	case item.get("type").is("Feature"), path == "features" && item.get("properties") != nil,
		item == nil && doc.get("type").is("FeatureCollection"):
		return "geojson"
	case item.get("attributes").isObject() && (path == "features" || item.get("geometry") != nil),
		item == nil && path == "features":
		return "arcgis"
	case path == "elements" && (doc.get("osm3s") != nil || slices.ContainsFunc([]string{"node", "way", "relation"}, item.get("type").is)):
		return "overpass"
	}
	return "json"
}

func (f *flattener) row(item value, container string) {
	if container == "json" {
		f.object(f.root, item)
		return
	}
	f.objects++
	object := f.objects
	feature := container != "overpass"
	for key, v := range item.members() {
		name := string(key)
		switch {
		case feature && name == "id":
			f.member(f.id, v, object)
		case feature && name == "geometry":
			f.shape(v, object)
		case feature && (name == "properties" || name == "attributes"):
			for key, v := range v.members() {
				f.member(f.child(f.root, key), v, object)
			}
		case feature && (name == "type" || name == "bbox"):
		case feature:
			f.member(f.child(f.child(f.root, []byte("feature")), key), v, object)
		case name == "center" && item.get("lat") == nil:
			for key, v := range v.members() {
				f.member(f.child(f.root, key), v, object)
			}
		default:
			f.member(f.child(f.root, key), v, object)
		}
	}
}

// shape sets a feature's geometry. One that is neither GeoJSON nor ArcGIS stays as it is written,
// so that the caller can report it.
func (f *flattener) shape(v value, object int) {
	if f.geometry.object == object {
		f.fail(repeatedKey("geometry"))
	}
	f.geometry.object = object
	text, ok := appendGeoJSON(f.buf[:0], v)
	if !ok {
		text, ok = appendArcGIS(f.buf[:0], v)
		if reference := v.get("spatialReference"); f.crs == "" && reference != nil {
			f.crs = findCRS(map[string]string{
				"spatialReference.latestWkid": string(reference.get("latestWkid").text()),
				"spatialReference.wkid":       string(reference.get("wkid").text()),
			}, "")
		}
	}
	if !ok {
		text = append(f.buf[:0], v.text()...)
	}
	f.buf = text
	f.set(f.geometry, text)
}

func (f *flattener) fail(err error) {
	if f.err == nil {
		f.err = err
	}
}

func (f *flattener) child(parent *field, key []byte) *field {
	if c := parent.children[string(key)]; c != nil {
		return c
	}
	c := &field{head: string(key), col: -1}
	if parent != f.root {
		c.head = parent.head + "." + c.head
	}
	f.fields++
	if f.fields > 2*MaxColumns {
		f.fail(errColumns)
	}
	if len(c.head) > maxHead {
		f.fail(fmt.Errorf("a key is longer than the limit of %d bytes", maxHead))
	}
	if parent.children == nil {
		parent.children = map[string]*field{}
	}
	parent.children[string(key)] = c
	return c
}

// object reads the members of an object. A geometry is one cell, and only its foreign members get
// columns.
func (f *flattener) object(parent *field, v value) {
	f.objects++
	object := f.objects
	isShape := false
	if parent != f.root {
		f.buf, isShape = appendGeoJSON(f.buf[:0], v)
		if isShape {
			f.set(parent, f.buf)
		}
	}
	empty := true
	for key, member := range v.members() {
		if f.err != nil {
			return
		}
		empty = false
		if !isShape || !slices.Contains([]string{"type", "coordinates", "geometries", "bbox"}, string(key)) {
			f.member(f.child(parent, key), member, object)
		}
	}
	if empty && parent != f.root {
		f.set(parent, nil)
	}
}

func (f *flattener) member(c *field, v value, object int) {
	if c.object == object {
		f.fail(repeatedKey(c.head))
	}
	c.object = object
	if f.err == nil {
		f.value(c, v)
	}
}

func (f *flattener) value(c *field, v value) {
	switch {
	case v.isObject():
		f.object(c, v)
	case v.isList():
		f.list(c, v)
	case c.date && v.isNumber():
		f.set(c, fromMilliseconds(v))
	default:
		f.set(c, tidy(v.text()))
	}
}

// list reads a list in a row. Only the outermost list has positions; what lies deeper is joined.
func (f *flattener) list(c *field, v value) {
	outermost := f.item < 0
	n := 0
	for item := range v.items() {
		if outermost {
			f.item = n
		}
		n++
		if f.value(c, item); f.err != nil {
			return
		}
	}
	if n == 0 {
		f.set(c, nil)
	}
	if !outermost {
		return
	}
	f.item = -1
	for _, c := range f.listed {
		c.text = append(c.text, strings.Repeat(endOfItem, n-c.items)...)
		f.put(c.col, c.text)
		c.text, c.items = nil, 0
	}
	f.listed = f.listed[:0]
}

func (f *flattener) set(c *field, text []byte) {
	if c.col < 0 {
		c.col = len(f.columns)
		f.columns = append(f.columns, c)
	}
	c.filled = c.filled || len(text) > 0
	if f.item < 0 {
		f.put(c.col, text)
		return
	}
	if c.text == nil {
		c.text = []byte{}
		f.listed = append(f.listed, c)
	}
	// The empty items are counted at once, as many keys in a long list make a great many.
	if !f.spend(f.item - c.items) {
		return
	}
	for ; c.items < f.item; c.items++ {
		c.text = append(c.text, endOfItem...)
	}
	if len(text) > 0 && len(c.text) > 0 && !bytes.HasSuffix(c.text, []byte(endOfItem)) {
		c.text = append(c.text, "; "...)
	}
	c.text = append(c.text, text...)
}

// finish names the columns. A key that is null or [] in some rows and holds objects in others gets
// no column of its own: those rows have the columns below it, empty. Features that all lack a
// geometry get no column for it.
func (f *flattener) finish(t *Table) {
	for _, c := range f.columns {
		if c != f.id && Key(c.head) == "id" {
			f.id.head = "feature.id"
		}
		if c != f.geometry && c.head == "geometry" && f.geometry.filled {
			c.head = "properties.geometry"
		}
	}
	to := make([]int, len(f.columns))
	for i, c := range f.columns {
		to[i] = -1
		if c.filled || len(c.children) == 0 && c != f.geometry {
			to[i] = len(t.Columns)
			t.Columns = append(t.Columns, Column{Head: c.head})
		}
	}
	nameColumns(t.Columns)
	if len(t.Columns) == len(f.columns) {
		return
	}
	f.spent = 0
	var empty func(c *field)
	empty = func(c *field) {
		if c.col >= 0 && to[c.col] >= 0 {
			f.put(to[c.col], nil)
		}
		for _, child := range c.children {
			empty(child)
		}
	}
	for n := 0; n < len(t.Rows) && f.err == nil; n++ {
		r := &t.Rows[n]
		for i := range r.count() {
			if col := to[r.columnAt(i)]; col >= 0 {
				f.putString(col, r.textAt(i))
			}
		}
		for i := range r.count() {
			if to[r.columnAt(i)] < 0 {
				empty(f.columns[r.columnAt(i)])
			}
		}
		r.cells = f.pack()
	}
}

func fromMilliseconds(v value) []byte {
	ms, err := strconv.ParseInt(string(v), 10, 64)
	if err != nil {
		return v
	}
	return []byte(formatMoment(time.UnixMilli(ms).UTC()))
}

func formatMoment(t time.Time) string {
	return strings.TrimSuffix(t.Format("2006-01-02T15:04:05"), "T00:00:00")
}

// appendInline writes any value as one cell of a grid.
func appendInline(out []byte, v value) []byte {
	if text, ok := appendGeoJSON(out, v); ok {
		return text
	}
	if !v.isList() {
		return append(out, v.text()...)
	}
	start := len(out)
	for item := range v.items() {
		if len(out) > start && !item.isNull() {
			out = append(out, "; "...)
		}
		out = appendInline(out, item)
	}
	return out
}
