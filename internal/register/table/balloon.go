package table

import (
	"bytes"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// balloonFields returns the heads and values of the HTML table that a GIS writes into the
// description of a placemark: a row for each field, or a row of heads above one of values.
func balloonFields(description []byte) (fields [][2]string) {
	type row struct {
		cells   [][]byte
		hasData bool
	}
	rows, inCell := []row{{}}, false
	for z := html.NewTokenizer(bytes.NewReader(description)); z.Err() == nil && len(rows) <= MaxColumns; {
		kind, r := z.Next(), &rows[len(rows)-1]
		text := z.Text()
		switch name, _ := z.TagName(); string(name) {
		case "tr", "table":
			if inCell = false; r.cells != nil {
				rows = append(rows, row{})
			}
		case "td", "th":
			if inCell = kind != html.EndTagToken && len(r.cells) < MaxColumns; inCell {
				r.cells, r.hasData = append(r.cells, nil), r.hasData || string(name) == "td"
			}
		case "script", "style":
			inCell = false
		case "br", "p", "div", "li":
			text = []byte(" ")
		}
		if inCell && kind != html.CommentToken {
			r.cells[len(r.cells)-1] = append(r.cells[len(r.cells)-1], text...)
		}
	}
	add := func(head, value []byte) {
		f := [2]string{strings.TrimRight(oneLine(string(head)), " :："), oneLine(string(value))}
		if f[1] == "<Null>" { // as ArcGIS writes an empty cell
			f[1] = ""
		}
		if f[0] != "" && len(f[0]) <= maxHead {
			fields = append(fields, f)
		}
	}
	rows = slices.DeleteFunc(rows, func(r row) bool { return len(r.cells) < 2 })
	if len(rows) == 2 && len(rows[0].cells) == len(rows[1].cells) && !rows[0].hasData {
		for i, head := range rows[0].cells {
			add(head, rows[1].cells[i])
		}
		return fields
	}
	for _, r := range rows {
		if len(r.cells) == 2 && r.hasData {
			add(r.cells[0], r.cells[1])
		}
	}
	return fields
}
