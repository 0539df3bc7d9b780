package update

import (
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

// doubt fills in Result.Doubtful.
func (c *comparison) doubt() {
	isKnown, isChanged, wasErased := map[*Record]bool{}, map[string]bool{}, map[string]bool{}
	for _, p := range c.pairs {
		if p.candidate != nil && p.system != nil {
			isKnown[p.record] = true
		}
	}
	for _, t := range c.memory.Tables {
		for _, e := range t.Entries {
			if e.record == nil || e.Said == nil || isKnown[e.record] {
				continue
			}
			// The name of a list is not in its file, so it can't tell that list from another.
			isKnown[e.record] = !c.isPlaces || e.Said.Group == ""
			if e.record.Body == nil || c.erasuresOf(e.record) > 0 { // Its row may come in another table.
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
	hasUnknown := false
	// The data use of an erased system looks like one that stands alone.
	hasOrphans := slices.ContainsFunc(c.log.Records, func(r Record) bool { return r.Body == nil && r.Statement.Subject.Kind == declaration.Deployment })
	for _, r := range c.bySubject {
		mayBeRow := c.isRow(r) && (r.Statement.Subject.Kind == declaration.Deployment || c.in.Mapping.Rows == mapping.DataUses || !hasOrphans)
		isErased := r.Body == nil || importer.RowID(r.Body) != "" && c.erasuresOf(r) > 0 && !hasWordsListed[r.Key()]
		hasUnknown = hasUnknown || mayBeRow && isErased && !isKnown[r] && (r.Body != nil || !isListed[r.Key()])
	}
	for _, row := range slices.Concat(c.Rows, c.Lists) {
		isChanged[row.Key] = row.State == Changed
	}
	for _, p := range c.pairs {
		state := Changed
		if p.candidate == nil {
			state, p.isDoubtful = New, p.isDoubtful || hasUnknown || wasErased[p.says.Name] || wasErased[p.says.ID]
		} else if p.system != nil && isChanged[p.record.Key()] {
			p.isDoubtful = c.erasuresOf(p.record) > 0
		}
		if p.isDoubtful {
			row := p.row(state)
			row.Doubt = MayBePrivate
			c.Doubtful = append(c.Doubtful, row)
		}
	}
}
