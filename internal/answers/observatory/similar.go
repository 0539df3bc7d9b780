package observatory

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
)

// maxNamesakes bounds how many rows of one organisation and name are each compared with each.
const maxNamesakes = 50

// madeUpID matches the source id of a row that has none of its own, or shares it with another.
var madeUpID = regexp.MustCompile(`^table:.*#[0-9a-f]{16}$`)

// rejoinEdited finds the records of edited rows that have no id of their own (rule 7). The importer
// makes such an id of the row's content, so an edit changes it.
func (c *comparison) rejoinEdited(unseen Published) {
	if len(unseen) == 0 {
		return
	}
	gone, fresh := c.group(unseen, Title)
	for _, title := range slices.Sorted(maps.Keys(gone)) {
		if len(gone[title]) <= maxNamesakes && len(fresh[title]) <= maxNamesakes {
			pairClosest(unseen, gone[title], fresh[title])
		}
	}
	organisations := map[string]bool{}
	for _, row := range c.reading.rows {
		organisations[changes.Organisation(row.Body)] = true
	}
	for _, column := range []changes.Column{"summary", "purpose"} {
		// A system has a new name, and the same text.
		c.rejoinAlike(unseen, func(*declarationv1.Body) bool { return true }, func(b *declarationv1.Body) string {
			if text := column.Fingerprint(changes.Cells(b)[column]); text != "" {
				return text + changes.Organisation(b)
			}
			return ""
		})
	}
	// An organisation has a new name, and the old one is in no row.
	isRenamed := func(b *declarationv1.Body) bool { return !organisations[changes.Organisation(b)] }
	c.rejoinAlike(unseen, isRenamed, func(b *declarationv1.Body) string { return changes.Cells(b)["name"] })
}

// pairClosest pairs records and rows of one title, those with the most equal cells first.
func pairClosest(unseen Published, ids []string, rows []*pair) {
	type candidate struct {
		id    string
		row   *pair
		equal int
	}
	var all []candidate
	for _, id := range ids {
		for _, p := range rows {
			if lacksID(unseen[id].Body, p.row.Body) {
				equal, _ := likeness(unseen[id].Body, p.row.Body)
				all = append(all, candidate{id, p, equal})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(b.equal, a.equal) })
	for _, c := range all {
		if record, isFree := unseen[c.id]; isFree && c.row.record.Body == nil {
			c.row.record = record
			delete(unseen, c.id)
		}
	}
}

// rejoinAlike pairs a record that may move with the row that alone shares its key, if most of their
// cells are equal too.
func (c *comparison) rejoinAlike(unseen Published, mayMove func(*declarationv1.Body) bool, key func(*declarationv1.Body) string) {
	gone, fresh := c.group(unseen, key)
	for k, ids := range gone {
		if k == "" || len(ids) != 1 || len(fresh[k]) != 1 {
			continue
		}
		record, p := unseen[ids[0]], fresh[k][0]
		if equal, filled := likeness(record.Body, p.row.Body); 2*equal > filled && lacksID(record.Body, p.row.Body) && mayMove(record.Body) {
			p.record = record
			delete(unseen, ids[0])
		}
	}
}

// lacksID reports whether the importer had to make up the id of either row. Two rows to which the
// register gives different ids are different rows, however alike they are.
func lacksID(a, b *declarationv1.Body) bool {
	return madeUpID.MatchString(a.GetSourceId()) || madeUpID.MatchString(b.GetSourceId())
}

// likeness counts the cells that either row fills, and those of them that say the same.
func likeness(a, b *declarationv1.Body) (equal, filled int) {
	old := cellsOf(a)
	for column, cell := range cellsOf(b) {
		if cell == "" && old[column] == "" {
			continue
		}
		filled++
		if column.Same(old[column], cell) {
			equal++
		}
	}
	return equal, filled
}
