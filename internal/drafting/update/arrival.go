package update

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// This file finds the rows that are new or changed, with the marks by which they are known.

// arrival is a row that may need a yes of its own.
type arrival struct {
	row   Row
	pair  *pair   // nil for a place
	spots []*spot // of a place, or of a new list
	marks marks   // none for a list as a whole
	// isNew says that it has no record, or is a place that agrees with its site in only one of id, point and name.
	isNew bool
	// isTwin says that the row would change a place into a declined one with the same id or point.
	isTwin bool
	// losesEdits says that a place would begin a new list as its row has it, without what somebody has taken out of its record.
	losesEdits bool
	// isListed says that the stop list holds it back. heldBy is the declined.By of what else does.
	isListed bool
	heldBy   string
}

// findArrivals returns the rows that are new or changed, and the lists that are.
func (c *comparison) findArrivals() (all []*arrival) {
	isChanged := map[string]bool{}
	for _, row := range slices.Concat(c.Rows, c.Lists) {
		isChanged[row.Key] = row.State == Changed
	}

	for _, p := range c.pairs {
		a := &arrival{pair: p, isNew: p.candidate == nil}
		switch {
		case a.isNew:
			a.row, a.spots = p.row(New), p.new
		case p.system != nil && isChanged[p.record.Key()]:
			a.row = p.row(Changed)
		default:
			continue
		}
		if !c.isPlaces {
			a.marks = p.newMarks()
		}
		all = append(all, a)
	}
	return append(all, c.arrivingPlaces()...)
}

// newMarks returns the marks of a system's row that its record does not bear.
func (p *pair) newMarks() marks {
	m := marksOfSystem(p.system.Drafts[0].Body)
	if p.candidate == nil {
		return m
	}
	if p.says.Name == p.base.Name || p.isChosen {
		return marks{}
	}
	had := slices.Concat(marksOfSystem(p.record.Body).all, []string{fingerprint("id", p.base.ID)})
	m.all = slices.DeleteFunc(m.all, func(mark string) bool { return slices.Contains(had, mark) })
	return m
}

func (c *comparison) arrivingPlaces() (all []*arrival) {
	moves := map[string][]*move{} // A row may have several points.
	for _, m := range c.moves {
		if m.new != nil && !m.isMade {
			moves[m.key] = append(moves[m.key], m)
		}
	}

	isDone := map[string]bool{}
	for _, row := range c.Rows {
		if !row.IsPlace || isDone[row.Key] || row.State == Missing {
			continue
		}
		isDone[row.Key] = true
		a := &arrival{row: row}
		for _, m := range moves[row.Key] {
			if m.old == nil || isReused(m.old.site, m.new.site) {
				a.spots = append(a.spots, m.new)
			}
			a.isTwin = a.isTwin || c.takesDeclinedName(m)
			a.losesEdits = a.losesEdits || m.losesEdits()
		}
		a.isNew = a.spots != nil
		a.marks = marksOfPlace(a.spots)
		all = append(all, a)
	}
	return all
}

// losesEdits is that field of arrival.
func (m *move) losesEdits() bool {
	if m.old == nil || m.new.of.candidate != nil || m.old.of.candidate == nil {
		return false
	}
	from := m.old.of
	return from.isDoubtful || m.isCorrected() || from.entry != nil && from.entry.Said.differsFromRecords()
}

// isReused reports whether two places differ in one of id, point and name, and agree in no more than one.
func isReused(was, is *declarationv1.Site) bool {
	agreeing, differing := 0, 0
	for _, values := range [][2]string{{was.GetId(), is.GetId()}, {positionOf(was), positionOf(is)}, {was.GetLabel(), is.GetLabel()}} {
		agreeing += count(values[0] != "" && values[0] == values[1])
		differing += count(values[0] != "" && values[1] != "" && values[0] != values[1])
	}
	return agreeing <= 1 && differing > 0
}
