package update

import (
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/register/words"
)

// This file notices that a row's cells may no longer stand under their own headers.

// shiftedRows returns the keys of the rows in which a private cell may stand in a public column: their line
// is uneven, or a value that they have published now stands in a private one. A mere guess has none, because
// a person reads its drafts.
func (c *comparison) shiftedRows() map[string]bool {
	var private []int
	for _, column := range c.in.Mapping.Columns {
		if col := c.in.Table.Column(column.Head); col >= 0 && !column.To.IsPublished() {
			private = append(private, col)
		}
	}
	if private == nil || c.log.Card == nil && !c.in.Mapping.IsDecided() {
		return nil
	}

	isShifted, moved := map[string]bool{}, map[int]map[string][]string{} // the rows' keys, by column and value
	for _, row := range c.Rows {
		if row.Index == 0 || row.State == Missing {
			continue
		}
		isShifted[row.Key] = c.in.Table.Uneven[row.Line] || c.log.Card != nil && row.Line == c.in.Table.Short
		for _, change := range row.Changes {
			was := change.Old.Say(words.English()).String()
			at := slices.IndexFunc(private, func(col int) bool { return c.in.Table.Rows[row.Index-1].Cell(col) == was })
			if at < 0 || !strings.ContainsFunc(was, unicode.IsLetter) {
				continue
			}
			if moved[at] == nil {
				moved[at] = map[string][]string{}
			}
			moved[at][was] = append(moved[at][was], row.Key)
		}
	}

	for _, byValue := range moved {
		for value, keys := range byValue {
			const longestAnswer = 7 // One short word, such as "yes", stands in many columns.
			for _, key := range keys {
				isShifted[key] = isShifted[key] || len(byValue) > 1 || len(value) > longestAnswer
			}
		}
	}
	return isShifted
}
