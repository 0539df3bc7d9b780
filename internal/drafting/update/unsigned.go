package update

import (
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
)

// This file declines the rows and places of saved drafts that get no tick, or that somebody takes out of them.

// noteMarks gives a run what its new rows are known by.
func (c *comparison) noteMarks(out *Outcome) {
	out.Run.Marks = map[string][][]string{}
	for _, d := range out.New {
		p := out.pairs[d]
		if out.Run.Marks[p.mark()] != nil {
			continue
		}
		if !c.isPlaces {
			out.Run.Marks[p.mark()] = [][]string{marksOfSystem(p.system.Drafts[0].Body).all}
			continue
		}

		var all [][]string
		for _, s := range p.new {
			var m marks
			m.addSite(s.place.Site)
			all = append(all, m.all)
		}
		out.Run.Marks[p.mark()] = all
	}
}

// marksOfSigned returns those that a new entry's record has. ofRun has the marks of its row, or of its places.
func marksOfSigned(e *entry, ofRun [][]string, sites []*declarationv1.Site) map[string]bool {
	if e.Said.Places == nil { // No place was taken out or edited.
		return setOf(slices.Concat(ofRun...))
	}
	var m marks
	for _, site := range sites {
		m.addSite(site)
	}
	return setOf(m.all)
}

// declineUnsigned makes a card decline each row and place that has a mark which is not signed. signed has those
// that are, by the marks of the rows that are settled now.
func (r *Run) declineUnsigned(card *Card, signed map[string]map[string]bool, now time.Time) {
	isSettled := map[string]bool{}
	var added []declined
	for _, row := range r.New {
		isSigned, settles := signed[row.Mark]
		if !settles {
			continue
		}
		by := byDraft(assumption.Origin{Run: r.ID, Row: row.Mark})
		isSettled[by] = true
		for _, all := range r.Marks[row.Mark] {
			if slices.ContainsFunc(all, func(mark string) bool { return !isSigned[mark] }) {
				added = append(added, marks{all: all}.declinedBy(by, now))
			}
		}
	}

	isFreed := func(d declined) bool { return isSettled[d.By] && r.Marks != nil }
	card.Declined = withDeclined(slices.DeleteFunc(slices.Clone(card.Declined), isFreed), added)
}
