package table

import (
	"bytes"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// balloonFields returns the heads and values of the HTML table that a GIS writes into the
// description of a placemark: a row for each field, or a row of heads above one of values. It also
// returns the lines that stand outside any table.
func balloonFields(description []byte) (fields [][2]string, lines []string) {
	type row struct {
		cells   [][]byte
		hasData bool
	}
	rows, inCell := []row{{}}, false
	var outside []byte
	depth := 0 // of tables, and of elements that are not shown
	for z := html.NewTokenizer(bytes.NewReader(description)); z.Err() == nil && len(rows) <= MaxColumns; {
		kind, r := z.Next(), &rows[len(rows)-1]
		text := z.Text()
		name, _ := z.TagName()
		if slices.Contains([]string{"table", "head", "script", "style"}, string(name)) {
			depth = max(depth+deeper(kind), 0)
		}
		switch string(name) {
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
			text = []byte("\n")
		}
		if depth == 0 && kind != html.CommentToken {
			outside = append(outside, text...)
		}
		if inCell && kind != html.CommentToken {
			r.cells[len(r.cells)-1] = append(r.cells[len(r.cells)-1], text...)
		}
	}
	lines = strings.Split(string(outside), "\n")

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
		return fields, lines
	}
	for _, r := range rows {
		if len(r.cells) == 2 && r.hasData {
			add(r.cells[0], r.cells[1])
		}
	}
	return fields, lines
}

func deeper(kind html.TokenType) int {
	switch kind {
	case html.StartTagToken:
		return 1
	case html.EndTagToken:
		return -1
	default:
		return 0
	}
}

// setBalloon adds the fields of the description that the placemark does not have as data. Tables
// that people wrote may have other heads in each placemark, and must not use up the columns.
//
// The description then loses all that is a column of its own, or it would publish a private one.
func (r *kmlReader) setBalloon() {
	defer func() { r.balloon = r.balloon[:0] }()
	if !bytes.ContainsAny(r.balloon, "<:") {
		return
	}

	fields, lines := balloonFields(r.balloon)
	own := r.withoutData(lines)
	if fields != nil {
		r.table.Balloons++
	}
	for _, f := range fields {
		key := kmlKey{f[0], true}
		if col, ok := r.columns[key]; ok && r.cells[col] == "" || !ok && len(r.columns) < MaxColumns/2 {
			r.set(key, f[1])
		}
	}

	if col, ok := r.columns[kmlKey{head: "description"}]; ok && (fields != nil || len(own) < len(lines)) {
		r.cells[col] = string(tidy([]byte(strings.Join(own, "\n"))))
	}
}

// withoutData returns the lines of a description that repeat none of the placemark's data as "head: value".
func (r *kmlReader) withoutData(lines []string) (own []string) {
	value := "" // It may go on in the next lines.
	for _, line := range lines {
		head, _, hasColon := strings.Cut(line, ":")
		col, isData := r.columns[kmlKey{strings.TrimSpace(head), true}]
		switch {
		case hasColon && isData:
			value = r.cells[col]
		case value == "" || !strings.Contains(value, strings.TrimSpace(line)):
			own = append(own, line)
			value = ""
		}
	}
	return own
}
