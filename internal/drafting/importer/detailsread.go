package importer

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/csv"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ReadDetails returns what the attached details of a body say of some sites, or nil.
func ReadDetails(body *declarationv1.Body, get declaration.Getter, sites []*declarationv1.Site) (*Details, error) {
	var content []byte
	for _, a := range body.GetAttachments() {
		if !declaration.IsDetails(a) || len(a.GetSha256()) != sha256.Size {
			continue
		}
		part, err := get([sha256.Size]byte(a.GetSha256()))
		if err != nil {
			return nil, err
		}
		content = append(content, part...)
	}
	lines, err := csv.NewReader(bytes.NewReader(content)).ReadAll()
	if err != nil || len(lines) == 0 || len(lines[0]) <= len(placeHeads) {
		return nil, err
	}
	byWritten := map[placeKey]placeKey{} // The file has an apostrophe before what looks like a formula.
	for _, s := range sites {
		k := keyOfPlace(s)
		byWritten[placeKey{words.Cell(k[0]), words.Cell(k[1]), k[2], k[3]}] = k
	}
	d := &Details{heads: lines[0][len(placeHeads):]}
	for _, line := range lines[1:] {
		d.rows = append(d.rows, detailRow{place: cmp.Or(byWritten[placeKey(line)], placeKey(line)), cells: line[len(placeHeads):]})
	}
	return d.Of(sites), nil
}

// Heads returns those of the columns. d may be nil, and the caller must not change the result.
func (d *Details) Heads() []string {
	if d == nil {
		return nil
	}
	return d.heads
}

// At returns the cells of a site's first row. d may be nil.
func (d *Details) At(site *declarationv1.Site) (cells []declaration.Cell) {
	if d == nil {
		return nil
	}
	place := keyOfPlace(site)
	at := slices.IndexFunc(d.rows, func(r detailRow) bool { return r.place == place })
	if at < 0 {
		return nil
	}
	for i, head := range d.heads {
		cells = append(cells, declaration.Cell{Head: head, Meaning: declaration.DetailsMeaning, Value: d.rows[at].cells[i]})
	}
	return cells
}

// Finder returns a function that gives the filled cells of all of a site's rows. d may be nil.
func (d *Details) Finder() func(*declarationv1.Site) []declaration.Cell {
	cells := map[placeKey][]declaration.Cell{}
	for _, r := range cmp.Or(d, &Details{}).rows {
		for i, text := range r.cells {
			if text != "" {
				cells[r.place] = append(cells[r.place], declaration.Cell{Head: d.heads[i], Value: text})
			}
		}
	}
	return func(site *declarationv1.Site) []declaration.Cell { return cells[keyOfPlace(site)] }
}

// Kinds returns the heads of the columns that give a type or a status. d may be nil.
func (d *Details) Kinds() []string {
	if d == nil {
		return nil
	}
	return slices.Clone(d.kinds)
}

// Without returns d without some columns, or nil if none is left. d may be nil.
func (d *Details) Without(heads []string) *Details {
	if len(heads) == 0 {
		return d
	}
	left := slices.DeleteFunc(slices.Clone(d.Heads()), func(head string) bool { return slices.Contains(heads, head) })
	if len(left) == 0 {
		return nil
	}
	return d.joined(&Details{}, left)
}

// Keeping returns d with what earlier details say, in d's columns, of the places that d lacks.
// Either may be nil.
func (d *Details) Keeping(earlier *Details) *Details { return d.joined(earlier, d.Heads()) }

// Adding is like Keeping, with the columns of both.
func (d *Details) Adding(earlier *Details) *Details {
	return cmp.Or(d.joined(earlier, headsAfter(earlier.Heads(), d.Heads())), earlier)
}

// InOrderOf returns d with its columns in the order of earlier details, and new ones last. Moving a
// column is no change, and releases up to 0.7.0 sorted them by their heads. Either may be nil.
func (d *Details) InOrderOf(earlier *Details) *Details {
	if d == nil || earlier == nil {
		return d
	}
	heads := slices.DeleteFunc(headsAfter(earlier.heads, d.heads), func(head string) bool { return !slices.Contains(d.heads, head) })
	return d.joined(&Details{}, heads)
}

// headsAfter returns some heads, and then those of others that they lack.
func headsAfter(first, others []string) []string {
	rest := slices.DeleteFunc(slices.Clone(others), func(head string) bool { return slices.Contains(first, head) })
	return slices.Concat(first, rest)
}

func (d *Details) joined(earlier *Details, heads []string) *Details {
	if d == nil || earlier == nil {
		return d
	}
	out, has := &Details{heads: heads}, map[placeKey]bool{}
	add := func(from *Details, r detailRow) {
		cells := make([]string, len(heads))
		for i, head := range heads {
			if at := slices.Index(from.heads, head); at >= 0 {
				cells[i] = r.cells[at]
			}
		}
		out.rows = append(out.rows, detailRow{r.place, cells, r.row})
	}
	for _, r := range d.rows {
		has[r.place] = true
		add(d, r)
	}
	for _, r := range earlier.rows {
		if !has[r.place] && r.place.isPlace() {
			add(earlier, r)
		}
	}
	out.sort()
	return out
}

// Following returns d with the details of some sites under their new names or positions too. d may be nil.
func (d *Details) Following(moved map[*declarationv1.Site]*declarationv1.Site) *Details {
	if d == nil || len(moved) == 0 {
		return d
	}
	to := map[placeKey]placeKey{}
	for before, after := range moved {
		to[keyOfPlace(before)] = keyOfPlace(after)
	}
	has := map[placeKey]bool{}
	for _, r := range d.rows {
		has[r.place] = true
	}
	out := &Details{heads: d.heads, rows: slices.Clone(d.rows), kinds: d.kinds}
	for _, r := range d.rows {
		if place, isMoved := to[r.place]; isMoved && !has[place] {
			out.rows = append(out.rows, detailRow{place, r.cells, r.row})
		}
	}
	if len(out.rows) > len(d.rows) {
		out.sort()
	}
	return out
}

// Emptied returns the places of d without any column. d may be nil.
func (d *Details) Emptied() *Details { return d.joined(&Details{}, nil) }

// WithRowsFor returns d with an empty row for each of some sites that has none. d may be nil.
func (d *Details) WithRowsFor(sites []*declarationv1.Site) *Details {
	if d == nil {
		return nil
	}
	out, has := &Details{heads: d.heads, rows: slices.Clone(d.rows), kinds: d.kinds}, map[placeKey]bool{}
	for _, r := range d.rows {
		has[r.place] = true
	}
	for _, site := range sites {
		if place := keyOfPlace(site); !has[place] {
			out.rows = append(out.rows, detailRow{place: place, cells: make([]string, len(d.heads))})
		}
	}
	return out
}

// ChangedDetail is a cell that a place has now, and had not before. Value may be empty.
type ChangedDetail struct {
	Place, Head, Value string
	// Old is what the place's first row had there.
	Old string
	// Row is the place of its row in the table, from 1.
	Row int
}

// Since lists the cells in which d differs from earlier details, for the places that both have. Either may be nil.
func (d *Details) Since(earlier *Details) (changed []ChangedDetail) {
	if d == nil || earlier == nil {
		return nil
	}
	type cell struct {
		place       placeKey
		head, value string
	}
	before, had := map[placeKey][]string{}, map[cell]bool{}
	for _, r := range slices.Backward(earlier.rows) {
		before[r.place] = r.cells
		for i, head := range earlier.heads {
			had[cell{r.place, head, words.Cell(r.cells[i])}] = true
		}
	}
	for _, r := range d.rows {
		for i, head := range d.heads {
			was, old := slices.Index(earlier.heads, head), ""
			if before[r.place] == nil || was < 0 && r.cells[i] == "" || had[cell{r.place, head, words.Cell(r.cells[i])}] {
				continue
			}
			if was >= 0 {
				old = before[r.place][was]
			}
			changed = append(changed, ChangedDetail{cmp.Or(r.place[0], r.place[1], r.place[2]+", "+r.place[3]), head, r.cells[i], old, r.row})
		}
	}
	return changed
}
