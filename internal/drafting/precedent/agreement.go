package precedent

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// witness is a row of the table, with what was published of it.
type witness struct {
	row  table.Row
	list *declarationv1.Body // the record that it is, or whose place it is
	// record is shared by the places of one list.
	record, place values
}

func (w *witness) keysOf(s source) map[string]bool {
	if keys := w.place[s]; keys != nil {
		return keys
	}
	return w.record[s]
}

// agreement says how well one column has the values of one source.
type agreement struct {
	rows      []bool // for each witness, whether its cell has its published value
	agreeing  int    // how many of rows are true
	published int    // witnesses that have a value in the source
	filled    int    // witnesses that have a cell in the column
	// byChance is how many would agree if each row had another row's cell.
	byChance float64
	isVaried bool // the agreeing cells are not all the same
	isCoded  bool // some cell agrees only by its code
}

// measure holds a column, read in one way, against a source.
func (j *judge) measure(c *mapping.Column, s source) agreement {
	a := agreement{rows: make([]bool, len(j.witnesses))}
	col := j.t.Column(c.Head)
	readings := make([][]string, len(j.witnesses))
	known := map[string][]string{}
	firstKey := ""
	for i, w := range j.witnesses {
		text := w.row.Cell(col)
		if known[text] == nil {
			known[text] = j.readingsOf(c, s, text)
		}
		readings[i] = known[text]
		if cell.Said(text) {
			a.filled++
		}
		keys := w.keysOf(s)
		if keys == nil {
			continue
		}
		a.published++
		if !hasAny(keys, readings[i]) {
			continue
		}
		written := readings[i][0]
		if a.agreeing == 0 {
			firstKey = written
		}
		a.rows[i] = true
		a.agreeing++
		a.isVaried = a.isVaried || written != firstKey
		a.isCoded = a.isCoded || !keys[written]
	}
	if a.hasMost() {
		a.byChance = j.chance(s, readings)
	}
	return a
}

// readingsOf returns the key of a cell as it is written, and then those of its codes.
func (j *judge) readingsOf(c *mapping.Column, s source, text string) []string {
	keys := []string{keyOf(text)}
	if s.header != "" || text == "" {
		return keys
	}
	for _, code := range j.codesOf(c, text) {
		keys = append(keys, keyOf(code))
	}
	return keys
}

func hasAny(keys map[string]bool, readings []string) bool {
	return slices.ContainsFunc(readings, func(key string) bool { return keys[key] })
}

// chance estimates agreement.byChance from a few rotations of the rows.
func (j *judge) chance(s source, readings [][]string) float64 {
	const mostRotations = 6
	n := len(j.witnesses)
	rotations := min(n-1, mostRotations)
	sum := 0
	for r := 1; r <= rotations; r++ {
		for i, w := range j.witnesses {
			if hasAny(w.keysOf(s), readings[(i+r*n/(rotations+1))%n]) {
				sum++
			}
		}
	}
	return float64(sum) / float64(max(rotations, 1))
}

// hasMost reports whether the column has more than half of the published values.
func (a agreement) hasMost() bool { return 2*a.agreeing > a.published }

// isMostlyPublic reports whether more than half of the column's cells are published. A value that
// somebody typed into one record does not make a whole column public.
func (a agreement) isMostlyPublic() bool { return 2*a.agreeing > a.filled }

// beatsChance reports whether the column agrees in a third of the rows that chance leaves. Any two
// columns of yes and no agree in about half of their rows.
func (a agreement) beatsChance() bool {
	return 3*(float64(a.agreeing)-a.byChance) >= float64(a.published)-a.byChance
}
