package importer

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
)

// Details is what the rows of a list say of their places, and no field of a site holds. See
// declaration.DetailsTitle.
type Details struct {
	heads []string
	rows  []detailRow
	kinds []string // see Kinds
}

type detailRow struct {
	place placeKey
	cells []string
	row   int // its place in the table, from 1, or 0 if it was read from a record
}

// placeKey is the label, id, latitude and longitude by which the file names a place.
type placeKey [4]string

// isPlace reports whether the key has a label or a point. A row without them is only a device.
func (k placeKey) isPlace() bool { return k[0] != "" || k[2] != "" }

var placeHeads = []string{"place", "place_id", "place_latitude", "place_longitude"}

func keyOfPlace(s *declarationv1.Site) placeKey { return places.DetailsKey(s) }

// member is a row of a list, with its place.
type member struct {
	row   int // from 0
	place placeKey
}

// takesDetails reports whether the cells of a field go into the Details where places differ in them.
// That is so for a guessed meaning only once a person has seen the table. Where
// data are stored can be withheld, so it never goes there.
func (im *importer) takesDetails(f mapping.Field) bool {
	return !im.opt.Quote && (f == mapping.Text || im.IsAttended() && !strings.HasPrefix(f.Path(), "data_use.storage"))
}

// differsByPlace reports whether a list's field needs the Details even if all its cells have codes.
// Those say which vendors a system has, and not which one stands where.
func (r *row) differsByPlace(f mapping.Field, cells []value) bool {
	if f == mapping.Text { // Even a district that all places share must go when they are withheld.
		return r.isList && r.im.IsAttended()
	}
	if !r.isList || !TakesWords(f) || ofEachPlace[f] != "" && r.im.keepsDetails(r.im.opt) {
		return false
	}
	return r.im.takesDetails(f) && slices.ContainsFunc(cells, func(v value) bool { return v.rows < r.rows })
}

// keepDetail puts a column into the list's Details.
func (r *row) keepDetail(v value) {
	r.im.rep.fates[v.cellAt()] = fate{"", v.rows}
	if !slices.Contains(r.detailed, v.column) {
		r.detailed = append(r.detailed, v.column)
	}
}

// gatherDetails returns the cells of the list's detailed columns, or nil if it has none.
func (r *row) gatherDetails() *Details {
	if r.detailed == nil {
		return nil
	}
	slices.SortFunc(r.detailed, func(a, b *column) int { return cmp.Compare(a.index, b.index) })
	d := &Details{}
	for _, c := range r.detailed {
		head := c.headAfter(d.heads...)
		d.heads = append(d.heads, head)
		if isKind(c.To) {
			d.kinds = append(d.kinds, head)
		}
	}
	for _, m := range r.members {
		source := r.im.row(m.row)
		cells := make([]string, len(r.detailed))
		for i, c := range r.detailed {
			cells[i] = source.words(value{c, source.at, c.in(source.cells), 1})
			if cells[i] != "" && !cell.Said(cells[i]) { // The file has a placeholder too, as it is written.
				r.im.rep.fates[cellAt{source.at.row, c.index}] = fate{"", 1}
			}
		}
		d.rows = append(d.rows, detailRow{m.place, cells, m.row + 1})
	}
	d.sort()
	return d
}

// sort keeps the order of the table's rows from making a change.
func (d *Details) sort() {
	slices.SortFunc(d.rows, func(a, b detailRow) int {
		return cmp.Or(slices.Compare(a.place[:], b.place[:]), slices.Compare(a.cells, b.cells))
	})
}

// Of returns the details of some sites, and of the rows that name no place. d may be nil, and so is
// the result if no row is left.
func (d *Details) Of(sites []*declarationv1.Site) *Details {
	if d == nil {
		return nil
	}
	has := map[placeKey]bool{}
	for _, s := range sites {
		has[keyOfPlace(s)] = true
	}
	rows := slices.DeleteFunc(slices.Clone(d.rows), func(r detailRow) bool { return !has[r.place] && r.place.isPlace() })
	if len(rows) == 0 {
		return nil
	}
	return &Details{d.heads, rows, d.kinds}
}

// Cells sums up each column: its different values with their numbers of rows, as far as they fit.
// The numbers keep what some places say from passing for all.
func (d *Details) Cells() (cells []declaration.Cell) {
	const mostColumns, roomForAll, roomForOne = 100, 40_000, 2000 // bytes
	if d == nil {
		return nil
	}
	room := min(roomForOne, roomForAll/len(d.heads))
	for i, head := range d.heads[:min(len(d.heads), mostColumns)] {
		rows := map[string]int{}
		for _, r := range d.rows {
			rows[strings.Join(strings.Fields(r.cells[i]), " ")]++
		}
		delete(rows, "")
		var parts []string
		size := 0
		for _, c := range counts(rows) {
			part := fmt.Sprintf("%s (%d×)", c.Value, c.Rows)
			size += len(part) + len("; ")
			if size > room {
				parts = append(parts, "…")
				break
			}
			parts = append(parts, part)
		}
		if parts != nil {
			cells = append(cells, declaration.Cell{Head: head, Meaning: declaration.DetailsMeaning, Value: strings.Join(parts, "; ")})
		}
	}
	return cells
}

// DetailsSuffix ends the name of the file.
const DetailsSuffix = "-details.csv"

// Put replaces the details of a system's draft. It returns the file that must be saved beside the
// draft, if there is one. Its name begins with stem. d may be nil.
func (d *Details) Put(to *draft.Draft, stem string) ([]File, error) {
	declaration.DropWords(to.Body, declaration.Cell.IsDetail)
	cells := d.Cells()
	if cells == nil {
		return nil, nil
	}
	content, err := d.format()
	if err != nil {
		return nil, err
	}
	name := fmt.Sprintf("%s-sites-%.3x%s", stem, sha256.Sum256(content), DetailsSuffix)
	a := &declarationv1.Attachment{Title: new(declaration.DetailsTitle), MediaType: new("text/csv")}
	to.Body.Attachments = append(to.Body.Attachments, a)
	if err := to.Attach(a, name, content); err != nil {
		return nil, fmt.Errorf("%w: keep one of the longest columns private", err)
	}
	at := slices.IndexFunc(to.Files, func(f draft.File) bool { return f.Name == name })
	to.Files[at].Content = content
	for _, c := range cells {
		to.Body.Words = append(to.Body.Words, c.Pieces()...)
	}
	return []File{{Name: name, Content: content}}, nil
}

func (d *Details) format() ([]byte, error) {
	var b bytes.Buffer
	w := spreadsheet.NewCSV(&b, slices.Concat(placeHeads, d.heads), spreadsheet.ForSpreadsheets)
	for _, r := range d.rows {
		var line []any
		for _, text := range slices.Concat(r.place[:], r.cells) {
			line = append(line, numberOrText(text))
		}
		if err := w.Write(line); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return b.Bytes(), err
}

// numberOrText keeps a negative number from being escaped as a formula.
func numberOrText(text string) any {
	if !strings.HasPrefix(text, "-") {
		return text
	}
	if n, err := strconv.ParseFloat(text, 64); err == nil && !math.IsInf(n, 0) && fmt.Sprint(n) == text {
		return n
	}
	return text
}
