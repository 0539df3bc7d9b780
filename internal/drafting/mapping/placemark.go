package mapping

import "strings"

// isSerialName reports whether a column has the names that a GIS gives to placemarks whose fields
// stand in their descriptions: all alike but for a number, as in kml_1.
func (g *guesser) isSerialName(col int) bool {
	if g.t.Container != "kml" || g.t.Columns[col].Head != "name" {
		return false
	}
	stems := map[string]bool{}
	for _, row := range g.sample(col) {
		stems[strings.TrimRight(row.Cell(col), "0123456789")] = true
	}
	return len(stems) == 1 && 2*g.t.Balloons > len(g.t.Rows)
}
