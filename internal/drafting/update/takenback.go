package update

import (
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file remembers that somebody has *taken back* a column of a published table in an import that did not reach
// the town: she has made it private, or has let it keep rows private. The card still says otherwise, so the folder's
// next update treats that column as undecided.

// keepsRowsOut reports whether a column's cells decide which rows a mapping publishes.
func keepsRowsOut(m *mapping.Mapping, column mapping.Column) bool {
	return column.To == mapping.Publish || column.To == mapping.Filter ||
		m.Restricts(mapping.Public) && table.Key(m.RowAnswers[mapping.Public].Column) == table.Key(column.Head)
}

// restrictionsOf returns a mark for each column that a mapping keeps private, and for each by which it keeps rows out.
func restrictionsOf(m *mapping.Mapping) map[string]bool {
	marks := map[string]bool{}
	for _, column := range m.Columns {
		marks[headMark(column.Head)] = column.IsPrivate()
		marks[ruleMark(column.Head)] = keepsRowsOut(m, column)
	}
	return marks
}

// lackedBy returns those of some restrictions that a card does not have, with the headers of their columns.
func lackedBy(card *Card, restrictions map[string]bool) (headerOf map[string]string) {
	headerOf = map[string]string{}
	decided := card.Sealed()
	if card.Offered != nil { // A folder's copy does not tell whether those drafts were signed.
		decided = card.Offered.Sealed()
	}

	for _, column := range decided.Columns {
		if mark := headMark(column.Head); restrictions[mark] && column.To.IsPublished() {
			headerOf[mark] = column.Head
		}
		if mark := ruleMark(column.Head); restrictions[mark] && !keepsRowsOut(decided, column) {
			headerOf[mark] = column.Head
		}
	}
	return headerOf
}

// takenBack returns what a reading without the log takes back from each card that has one of its rows.
func (c *comparison) takenBack() map[*Card]map[string]string {
	if c.log.IsRead || !c.log.IsMappingChosen {
		return nil
	}

	isInFile := func(e *entry) bool {
		return slices.ContainsFunc(c.pairs, func(p *pair) bool { return p.system != nil && p.says.isRowOf(e.Said) })
	}

	all := map[*Card]map[string]string{}
	restrictions := restrictionsOf(c.in.Mapping)
	for _, card := range c.log.Cards {
		if lacked := lackedBy(card, restrictions); len(lacked) > 0 && slices.ContainsFunc(card.Rows, isInFile) {
			all[card] = lacked
		}
	}
	return all
}

// TakenBack returns the headers of the columns that a reading without the log takes back from a published table.
func (r *Result) TakenBack() (headers []string) {
	if r.c == nil {
		return nil
	}
	for _, headerOf := range r.c.takenBack() {
		headers = union(headers, slices.Collect(maps.Values(headerOf)))
	}
	return headers
}

// takenBackAfter returns memory.TakenBack after this reading. A column leaves it once the card agrees, or once
// somebody has decided otherwise.
func (c *comparison) takenBackAfter() map[string][]string {
	next := map[string][]string{}
	maps.Copy(next, c.memory.TakenBack)
	for card, headerOf := range c.takenBack() {
		key := fingerprint(card.Name)
		next[key] = union(next[key], slices.Collect(maps.Keys(headerOf)))
	}

	if card := c.log.Card; card != nil && next[fingerprint(card.Name)] != nil {
		key := fingerprint(card.Name)
		lacked, restrictions := lackedBy(card, setOf(next[key])), restrictionsOf(c.in.Mapping)
		next[key] = slices.DeleteFunc(slices.Clone(next[key]), func(mark string) bool {
			column := c.in.Mapping.ColumnLike(lacked[mark])
			return lacked[mark] == "" || column != nil && !column.Undecided && !restrictions[mark]
		})
	}
	maps.DeleteFunc(next, func(_ string, marks []string) bool { return len(marks) == 0 })
	return next
}

// TakenBackIn returns the headers of the card's columns that a folder has taken back. content is that of its MemoryFile.
func (k *Card) TakenBackIn(content []byte) ([]string, error) {
	remembered, err := parseMemory(content)
	if err != nil {
		return nil, err
	}
	marks := remembered.TakenBack[fingerprint(k.Name)]
	if marks == nil {
		return nil, nil
	}
	return slices.Sorted(maps.Values(lackedBy(k, setOf(marks)))), nil
}
