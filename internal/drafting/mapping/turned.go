package mapping

// IsTurned reports whether a person has said that the table has a column for each record.
func (m *Mapping) IsTurned() bool { return m.Turned != nil && *m.Turned }

// askTurned asks about a table that has more known heads down one of its first columns than along
// its header. Read as it stands, it would declare systems named "Purpose" and "Supplier".
func (g *guesser) askTurned() {
	const mostRows, firstColumns, enough = 300, 2, 3
	t := g.t
	if g.m.Turned != nil || g.hints.IsUnattended || t.HeaderRow == 0 || len(t.Rows) > mostRows || len(t.Columns) < 2 || g.m.Has(Latitude, Northing, Point) {
		return
	}
	along := fieldsNamed(len(t.Columns), func(i int) string { return t.Columns[i].Head })
	if along >= enough {
		return
	}
	for col := range firstColumns {
		down := fieldsNamed(len(t.Rows), func(i int) string { return t.Rows[i].Cell(col) })
		if down >= enough || down > max(along, 1) && 2*down > len(t.Rows) {
			readings := []Reading{{"yes", "turn the table"}, {"no", "read it as it stands"}}
			g.questions = append(g.questions, Question{Setting: Turned, Column: t.Columns[col].Head, Readings: readings})
			return
		}
	}
}

// fieldsNamed counts the different fields that some texts would name as heads.
func fieldsNamed(n int, text func(int) string) int {
	fields := map[Field]bool{}
	for i := range n {
		if f, r := meaningOf(text(i), Systems); r > partly {
			fields[f] = true
		}
	}
	return len(fields)
}
