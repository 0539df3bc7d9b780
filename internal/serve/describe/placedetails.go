package describe

import (
	"bytes"
	"encoding/csv"
	"math"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// PlaceDetails is what a city's list says of each place in its further columns. See declaration.DetailsTitle.
// The zero value has no columns.
type PlaceDetails struct {
	Heads []string
	// Shared are the short cells that all rows have in common, if the import has kept them out of the file.
	Shared []declaration.Cell

	file    *declarationv1.Attachment // nil if the record has none
	byPlace map[placeKey][][]string   // a pole with two cameras has two rows
	order   []placeKey
}

// placeKey is what the file names a place by. The position is that of its point or its first corner.
type placeKey struct {
	label, id           string
	latitude, longitude int64 // in units of 1e-7 degrees
	isLocated           bool
}

// Limits of the file that a page reads (I8). A larger one is only offered for download.
const (
	maxDetailsBytes   = declaration.MaxAttachment
	maxDetailsColumns = 100
	maxDetailsCells   = 1_000_000
)

// keyColumns is the number of columns with which the file begins: label, id, latitude and longitude.
const keyColumns = 4

// ReadPlaceDetails reads the file of a revision. get may be nil. If the file can't be had or read, the
// result has no heads, and the pages say so.
func ReadPlaceDetails(r *index.Record, get declaration.Getter) *PlaceDetails {
	d := &PlaceDetails{file: detailsFile(r.Body)}
	if d.file == nil || get == nil || d.file.GetSize() > maxDetailsBytes {
		return d
	}
	content, err := get.Fetch(d.file)
	if err != nil {
		return d
	}
	if bytes.Count(content, []byte(","))+bytes.Count(content, []byte("\n")) > maxDetailsCells {
		return d
	}
	lines, err := csv.NewReader(bytes.NewReader(content)).ReadAll()
	if err != nil || len(lines) == 0 || len(lines[0]) <= keyColumns || len(lines[0]) > keyColumns+maxDetailsColumns {
		return d
	}
	for _, line := range lines {
		for i, cell := range line {
			line[i] = unguarded(cell)
		}
	}
	d.Heads, d.byPlace = lines[0][keyColumns:], map[placeKey][][]string{}
	isLong := func(c declaration.Cell) bool { return len(c.Value) > words.SentenceChars }
	d.Shared = first(slices.DeleteFunc(declaration.Words(r.Body, "text"), isLong), maxDetailsColumns)
	for _, line := range lines[1:] {
		key := keyOfLine(line)
		if d.byPlace[key] == nil {
			d.order = append(d.order, key)
		}
		d.byPlace[key] = append(d.byPlace[key], line[keyColumns:])
	}
	return d
}

func detailsFile(b *declarationv1.Body) *declarationv1.Attachment {
	all := declaration.Joined(b).GetAttachments()
	if i := slices.IndexFunc(all, declaration.IsDetails); i >= 0 {
		return all[i]
	}
	return nil
}

// guard matches the apostrophe that words.Cell puts before what looks like a formula.
var guard = lazy.Regexp(`(^|[;\t\r\n])'([ "]*[=+@-])`)

func unguarded(cell string) string {
	if !strings.Contains(cell, "'") {
		return cell
	}
	return guard.ReplaceAllString(cell, "$1$2")
}

func newPlaceKey(label, id string) placeKey {
	oneLine := func(s string) string { return strings.Join(strings.Fields(s), " ") } // as in the index
	return placeKey{label: oneLine(label), id: oneLine(id)}
}

func (k placeKey) at(latitude, longitude float64) placeKey {
	k.latitude, k.longitude, k.isLocated = int64(math.Round(latitude*1e7)), int64(math.Round(longitude*1e7)), true
	return k
}

func keyOfLine(line []string) placeKey {
	key := newPlaceKey(line[0], line[1])
	latitude, err := strconv.ParseFloat(line[2], 64)
	if err != nil {
		return key
	}
	longitude, err := strconv.ParseFloat(line[3], 64)
	if err != nil {
		return key
	}
	return key.at(latitude, longitude)
}

func keyOfPlace(p index.Place) placeKey {
	key := newPlaceKey(unguarded(p.Label), unguarded(p.ID))
	if corners := p.Area(); len(corners) > 0 {
		return key.at(corners[0][1], corners[0][0])
	}
	if p.Latitude != nil && p.Longitude != nil {
		return key.at(*p.Latitude, *p.Longitude)
	}
	return key
}

// Of returns a cell for each head. Where a place has several rows, it joins their different values.
func (d *PlaceDetails) Of(p index.Place) []string {
	const mostRows = 100
	if len(d.Heads) == 0 {
		return nil
	}
	rows := d.byPlace[keyOfPlace(p)]
	if len(rows) == 1 {
		return rows[0]
	}
	cells := make([]string, len(d.Heads))
	for i := range cells {
		var values []string
		for _, row := range first(rows, mostRows) {
			if row[i] != "" && !slices.Contains(values, row[i]) {
				values = append(values, row[i])
			}
		}
		if len(rows) > mostRows {
			values = append(values, "…")
		}
		cells[i] = strings.Join(values, "; ")
	}
	return cells
}

// places returns those that the file names, for a preview, whose index has no attached list.
func (d *PlaceDetails) places() (out []index.Place) {
	for _, key := range d.order {
		p := index.Place{Label: key.label, ID: key.id}
		if key.isLocated {
			p.Latitude, p.Longitude = new(float64(key.latitude)/1e7), new(float64(key.longitude)/1e7)
		}
		if key.label != "" || key.isLocated {
			out = append(out, p)
		}
	}
	return out
}

// withoutTallies removes the cells that sum up the columns of a record's file, since its page has the columns themselves.
func withoutTallies(r *index.Record, cells []declaration.Cell) []declaration.Cell {
	if detailsFile(r.Body) == nil {
		return cells
	}
	return slices.DeleteFunc(cells, declaration.Cell.IsDetail)
}
