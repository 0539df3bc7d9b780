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
	out.Run.Marks = map[string][]declined{}
	for _, d := range out.New {
		p := out.pairs[d]
		if out.Run.Marks[p.mark()] != nil {
			continue
		}
		if !c.isPlaces {
			m := marksOfSystem(p.system.Drafts[0].Body)
			out.Run.Marks[p.mark()] = []declined{{Marks: m.all, Text: m.text}}
			continue
		}

		var all []declined
		for _, s := range p.new {
			var m marks
			m.addSite(s.place.Site)
			all = append(all, declined{Marks: m.all})
		}
		out.Run.Marks[p.mark()] = all
	}
}

// marksOfSigned returns those that a new entry's record has. ofRun has the marks of its row, or of its places.
func marksOfSigned(e *entry, ofRun []declined, sites []*declarationv1.Site) map[string]bool {
	var m marks
	if e.Said.Places == nil { // No place was taken out or edited.
		for _, row := range ofRun {
			m.all = append(m.all, row.Marks...)
		}
		return setOf(m.all)
	}
	for _, site := range sites {
		m.addSite(site)
	}
	return setOf(m.all)
}

// declineUnsigned makes a card decline each row and place that has a mark which is not signed. signed has those
// that are, by the marks of the rows that are settled now.
func (r *Run) declineUnsigned(card *Card, signed map[string]map[string]bool, now time.Time) {
	isSettled, isUnticked := map[string]bool{}, setOf(r.Unticked)
	var added []declined
	for _, row := range r.New {
		isSigned, settles := signed[row.Mark]
		if !settles {
			continue
		}
		by := byDraft(assumption.Origin{Run: r.ID, Row: row.Mark})
		isSettled[by] = true
		if isSigned != nil || isUnticked[row.Mark] { // Only a row that was in none of these files may still follow by its draft.
			by = ""
		}
		for _, known := range r.Marks[row.Mark] {
			if slices.ContainsFunc(known.Marks, func(mark string) bool { return !isSigned[mark] }) {
				added = append(added, marks{all: known.Marks, text: known.Text}.declinedBy(by, now))
			}
		}
	}

	isFreed := func(d declined) bool { return isSettled[d.By] && r.Marks != nil }
	card.Declined = withDeclined(slices.DeleteFunc(slices.Clone(card.Declined), isFreed), added)
}
