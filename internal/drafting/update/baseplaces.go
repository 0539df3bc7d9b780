package update

import (
	"bytes"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// This file keeps the rows of a list in a card. A row that is just one site of the record takes a byte for
// each of its cells about the whole system, and those bytes compress well.

type savedPlace struct {
	Site    []byte `json:"s,omitempty"` // blinded, as protobuf
	Devices uint32 `json:"n"`
	Shared  string `json:"c,omitempty"`
}

// site returns the blinded site. One that can't be read is empty, and is the place of no row.
func (s savedPlace) site() *declarationv1.Site {
	out := &declarationv1.Site{}
	if proto.Unmarshal(s.Site, out) != nil {
		out.Reset()
	}
	return out
}

// listedPlaces stands for the rows that are each one site of a revision.
type listedPlaces struct {
	// Rowless has the places of the other sites in that revision's list, in ascending order.
	Rowless []int `json:"rowless,omitempty"`
	// Values has the different fingerprints of each of said.Shared, and Cells the place of each row's among them.
	Values [][]string `json:"values"`
	Cells  [][]byte   `json:"cells"`
}

// anyCell stands for a filled cell of a column that has more values than a byte tells apart. The details
// of the list show whether it has changed.
const anyCell = "????????????"

// keysOf returns the spot.key of each of a record's sites.
func (c *comparison) keysOf(sites []*declarationv1.Site) []string {
	if len(sites) == 0 {
		return nil
	}
	if len(c.siteKeys[sites[0]]) != len(sites) {
		keys := make([]string, len(sites))
		for i, s := range sites {
			keys[i] = newSpot(s, 0, nil).key
		}
		c.siteKeys[sites[0]] = keys
	}
	return c.siteKeys[sites[0]]
}

// listPlaces divides rows into those that are a site, and the others. Each has so many shared cells.
func listPlaces(rows []savedPlace, shared int, keys []string, sites []*declarationv1.Site) (_ *listedPlaces, others []savedPlace) {
	type siteKey struct {
		key     string
		devices uint32
	}
	waiting := map[siteKey][]int{}
	for i, row := range rows {
		if key := (siteKey{string(row.Site), row.Devices}); len(row.Shared) == shared*fingerprintSize {
			waiting[key] = append(waiting[key], i)
		}
	}

	l := &listedPlaces{}
	isListed := make([]bool, len(rows))
	var listed []string
	for i, site := range sites {
		key := siteKey{keys[i], unitsOf(site)}
		if len(waiting[key]) == 0 {
			l.Rowless = append(l.Rowless, i)
			continue
		}
		at := waiting[key][0]
		waiting[key] = waiting[key][1:]
		isListed[at] = true
		listed = append(listed, rows[at].Shared)
	}

	for col := range shared {
		values, cells := codeColumn(listed, col)
		l.Values = append(l.Values, values)
		l.Cells = append(l.Cells, cells)
	}
	for i, row := range rows {
		if !isListed[i] {
			others = append(others, row)
		}
	}
	slices.SortStableFunc(others, func(a, b savedPlace) int { return bytes.Compare(a.Site, b.Site) }) // The order of the rows is no change.
	return l, others
}

// codeColumn returns the different fingerprints in one column of some rows' shared cells, and each row's.
func codeColumn(rows []string, col int) (values []string, cells []byte) {
	cellOf := func(row string) string { return row[col*fingerprintSize:][:fingerprintSize] }
	codes := map[string]byte{}
	for _, row := range rows {
		if _, isKnown := codes[cellOf(row)]; !isKnown && len(values) <= math.MaxUint8+1 {
			codes[cellOf(row)] = byte(len(values)) //nolint:gosec // More values are replaced below.
			values = append(values, cellOf(row))
		}
	}
	if len(values) > math.MaxUint8+1 {
		values = []string{anyCell, fingerprint("")}
		codes = map[string]byte{values[1]: 1}
	}

	cells = make([]byte, len(rows))
	for i, row := range rows {
		cells[i] = codes[cellOf(row)]
	}
	return values, cells
}

// places returns the rows that l stands for.
func (l *listedPlaces) places(keys []string, sites []*declarationv1.Site) (rows []savedPlace) {
	for i, site := range sites {
		if _, isRowless := slices.BinarySearch(l.Rowless, i); isRowless {
			continue
		}
		row := savedPlace{Site: []byte(keys[i]), Devices: unitsOf(site)}
		for col, cells := range l.Cells {
			value := anyCell
			if n := len(rows); n < len(cells) && int(cells[n]) < len(l.Values[col]) {
				value = l.Values[col][cells[n]]
			}
			row.Shared += value
		}
		rows = append(rows, row)
	}
	return rows
}
