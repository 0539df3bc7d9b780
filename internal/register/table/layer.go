package table

import (
	"fmt"
	"slices"
	"strings"
)

// chooseLayer returns an empty table for the layer that is to be read, and the layer's index. Heads
// don't choose it as they choose a sheet: the layers of cameras and of lamps may have the same.
func chooseLayer(container string, names []string, opt Options) (*Table, int, error) {
	chosen := 0
	switch {
	case len(names) > maxSheets:
		return nil, 0, fmt.Errorf("the file has more layers than the limit of %d; export one", maxSheets)
	case opt.Sheet != "":
		if chosen = indexOfName(names, opt.Sheet); chosen < 0 {
			return nil, 0, fmt.Errorf("the file has no layer %q; choose one of %q as the sheet", opt.Sheet, names)
		}
	case len(names) > 1:
		err := &AmbiguousError{Setting: "sheet"}
		for i, name := range names {
			err.Readings = append(err.Readings, Reading{name, fmt.Sprintf("layer %d of %d", i+1, len(names))})
		}
		return nil, 0, err
	}
	t := &Table{Container: container}
	for i, name := range names {
		t.Sheets = append(t.Sheets, Sheet{Name: name, Used: i == chosen})
	}
	return t, chosen, nil
}

// addFeature ends a row with the cells that p has collected. Its shape follows the last column.
func (t *Table) addFeature(p *packer, shape string) error {
	line := len(t.Rows) + len(t.Left) + 1
	switch {
	case line > MaxRows:
		return errRows
	case len(shape) > maxToken:
		return fmt.Errorf("the geometry of feature %d: %w; simplify it", line, errToken)
	}
	p.add(len(t.Columns), []byte(shape))
	if cells := p.pack(); cells != "" {
		t.Rows = append(t.Rows, Row{Line: line, cells: cells})
	} else {
		t.Left = append(t.Left, Left{Line: line, Why: Empty})
	}
	return p.err
}

// endFeatures names the columns as those of GeoJSON are named.
func (t *Table) endFeatures() {
	if slices.ContainsFunc(t.Rows, func(r Row) bool { return r.width() > len(t.Columns) }) {
		for i, c := range t.Columns {
			if c.Head == "geometry" {
				t.Columns[i].Head = "properties.geometry"
			}
		}
		t.Columns = append(t.Columns, Column{Head: "geometry"})
	}
	nameColumns(t.Columns)
}

// bracket writes n items as a list of WKT. It stops once the list is too long for addFeature.
func (c *cursor) bracket(n int, item func() string) string {
	var items []string
	for size := 0; len(items) < n && !c.broken && size <= maxToken; {
		items = append(items, item())
		size += len(items[len(items)-1]) + len(", ")
	}
	return "(" + strings.Join(items, ", ") + ")"
}

func (c *cursor) positions(n int) string {
	return c.bracket(n, func() string {
		x, y := c.float(), c.float()
		return decimal(x) + " " + decimal(y)
	})
}

// shapeText joins the kind of a geometry and its list. An empty geometry gives no text. Programs
// write an empty point as NaN, or as the lowest number that there is.
func shapeText(kind, list string) string {
	if list == "()" || list == "(NaN NaN)" || strings.HasPrefix(list, "(-17976931348623") {
		return ""
	}
	return kind + " " + list
}

// A legend is what a layer shows in place of a field's name and of its codes.
type legend struct {
	alias string
	names map[string]string // by code
}

// arcGISLegends returns the legends in a reply of ArcGIS, by the names of their fields.
func arcGISLegends(doc value) map[string]legend {
	legends := map[string]legend{}
	for name, alias := range doc.get("fieldAliases").members() {
		legends[string(name)] = legend{alias: string(alias.text())}
	}
	for f := range doc.get("fields").items() {
		name := string(f.get("name").text())
		l := legend{legends[name].alias, map[string]string{}}
		if alias := f.get("alias"); alias.isString() {
			l.alias = string(alias.text())
		}
		for coded := range f.get("domain").get("codedValues").items() {
			l.names[string(tidy(coded.get("code").text()))] = string(tidy(coded.get("name").text()))
		}
		legends[name] = l
	}
	return legends
}

// applyLegends replaces names and codes, except those that the caller relies on.
func (t *Table) applyLegends(legends map[string]legend, opt Options) error {
	relies := func(head, code string) bool { return opt.Relies != nil && opt.Relies(head, code) }
	uses := map[string]int{}
	for _, c := range t.Columns {
		uses[Key(c.Head)]++
		if alias := Key(legends[c.Head].alias); alias != Key(c.Head) {
			uses[alias]++
		}
	}
	coded := map[int]map[string]string{}
	for i, c := range t.Columns {
		if names := legends[c.Head].names; len(names) > 0 {
			coded[i] = names
		}
		alias := oneLine(legends[c.Head].alias)
		if alias != "" && alias != c.Head && uses[Key(alias)] == 1 && !relies(c.Head, "") && (opt.knows(alias) || !opt.knows(c.Head)) {
			t.Columns[i] = Column{Head: alias, Name: c.Head}
		}
	}
	var p packer
	for n := 0; n < len(t.Rows) && len(coded) > 0 && p.err == nil; n++ {
		r := &t.Rows[n]
		for i := range r.count() {
			col, text := r.columnAt(i), r.textAt(i)
			if name := coded[col][text]; name != "" && text != "" && !relies(t.Columns[col].Head, text) && !relies(t.Columns[col].Name, text) {
				text = name
			}
			p.putString(col, text)
		}
		r.cells = p.pack()
	}
	return p.err
}
