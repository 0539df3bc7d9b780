package update

import (
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file finds the rows that may bring erased text back. The log no longer has that text, so a
// person must tell, unless the stop list knows the row.

// erasuresOf counts the erasures of revisions of a system and its parts. The notice about an
// assessment names the system too.
func (c *comparison) erasuresOf(system *Record) int {
	n := c.erasures[system.Key()]
	for _, use := range declaration.DataUses(system.Body) {
		n += c.erasures[use]
	}
	return n
}

// doubt marks the pairs that may hold erased text.
func (c *comparison) doubt() {
	isKnown, wasErased := map[*Record]bool{}, map[string]bool{}
	for _, p := range c.pairs {
		if p.candidate != nil && p.system != nil {
			isKnown[p.record] = true
		}
	}
	isEstablished := c.card.HasRecords()
	for _, card := range c.log.Cards {
		for _, e := range card.Rows {
			r := c.bySubject[e.Subject]
			if !e.isLinked || isKnown[r] {
				continue
			}
			// The name of a list is not in its file, so it can't tell that list from another.
			isKnown[r] = !c.isPlaces || e.Said.Group == "" || isEstablished
			if r.Body == nil || c.erasuresOf(r) > 0 { // Its row may come in another table.
				wasErased[e.Said.Name], wasErased[e.Said.ID] = true, true
			}
		}
	}
	delete(wasErased, "")

	// Listed words are stopped in whatever row they come, so no new row need be suspected of having them.
	hasWordsListed := recordsListed(c.log.Stops, stoplist.Words)
	if len(c.erasures) > 0 {
		c.marking.findLookalikes(isKnown, hasWordsListed)
	}
	isListed := c.doubtErasedRows()
	hasUnknown := !isEstablished && c.hasUnknownErasure(isKnown, isListed, hasWordsListed)

	for _, p := range c.pairs {
		switch {
		case p.candidate == nil:
			p.isDoubtful = p.isDoubtful || hasUnknown || wasErased[p.says.Name] || wasErased[p.says.ID]
		case p.system != nil && p.record.Body != nil:
			isGuarded := p.entry != nil && hasWordsListed[p.record.Key()] // Otherwise a cell may go back to an erased revision.
			p.isDoubtful = p.isBaseErased || c.erasuresOf(p.record) > 0 && !isGuarded
		}
	}
}

// hasUnknownErasure reports whether text was erased from a row that neither a card nor the stop list knows.
func (c *comparison) hasUnknownErasure(isKnown map[*Record]bool, isListed, hasWordsListed map[string]bool) bool {
	// The data use of an erased system looks like one that stands alone.
	hasOrphans := slices.ContainsFunc(c.log.Records, func(r Record) bool { return r.Body == nil && r.Statement.Subject.Kind == declaration.Deployment })
	for _, r := range c.bySubject {
		isSystem := r.Statement.Subject.Kind == declaration.Deployment
		mayBeRow := c.isRow(r) && (isSystem || !c.isPlaces && (c.in.Mapping.Rows == mapping.DataUses || !hasOrphans))
		if r.Statement.Subject.Kind == declaration.Service {
			mayBeRow = c.in.Mapping.Rows == mapping.Services
		}
		isErased := r.Body == nil || importer.RowID(r.Body) != "" && c.erasuresOf(r) > 0 && !hasWordsListed[r.Key()]
		if mayBeRow && isErased && !isKnown[r] && (r.Body != nil || !isListed[r.Key()]) {
			return true
		}
	}
	return false
}

// listsAfterErasure returns the subjects of the lists to which an erased place may come back as a new one. Nothing
// tells which places an order without words has erased: they were in an earlier revision of the list, or in an
// earlier list that it may replace.
func (c *comparison) listsAfterErasure() map[string]bool {
	if !c.isPlaces {
		return nil
	}
	firstErased := uint32(math.MaxUint32)
	for _, card := range c.log.Cards {
		for _, e := range card.Rows {
			if r := c.bySubject[e.Subject]; e.isLinked && e.Said.Group != "" && r.Body == nil {
				firstErased = min(firstErased, r.Statement.Subject.Number)
			}
		}
	}

	hasWordsListed := recordsListed(c.log.Stops, stoplist.Words)
	lists := map[string]bool{}
	for _, p := range c.pairs {
		if p.candidate != nil {
			key := p.record.Key()
			lists[key] = p.record.Statement.Subject.Number > firstErased || c.erasures[key] > 0 && !hasWordsListed[key]
		}
	}
	return lists
}
