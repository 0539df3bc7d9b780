package importer

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// ColumnsWithYes returns the keys of the headers of the Publish columns in which a row says yes, in ascending
// order. It may be a hidden row or one of an earlier file, because a filter may leave only the empty cells.
func (in *Input) ColumnsWithYes(language string) []string {
	all := slices.Clone(in.EarlierYeses)
	for _, c := range in.Mapping.Columns {
		if c.To != mapping.Publish || c.Forbids() || slices.Contains(all, table.Key(c.Head)) {
			continue
		}

		col := in.Table.Column(c.Head)
		isNo := map[string]bool{"": true} // Term is too slow to ask for every row.
		saysYes := func(row table.Row) bool {
			text := row.Cell(col)
			if !isNo[text] {
				isNo[text] = c.Term(text, language) != mapping.Keep
			}
			return !isNo[text]
		}
		hasYes := col >= 0 && slices.ContainsFunc(in.Table.Rows, saysYes)
		if col >= 0 && !hasYes {
			hidden, err := in.HiddenRows()
			hasYes = err != nil || slices.ContainsFunc(hidden, saysYes)
		}
		if hasYes {
			all = append(all, table.Key(c.Head))
		}
	}
	slices.Sort(all)
	return all
}
