package tables

import (
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has what the terminal and the desk show of a row that waits for her tick.

// Head is a column of the table.
type Head struct {
	Name     string
	IsPublic bool
}

// Heads lists the table's columns in its order.
func (s *Sheet) Heads() (all []Head) {
	for _, c := range s.In.Columns() {
		all = append(all, Head{c.Head, c.Field.IsPublished()})
	}
	return all
}

// CellsOf returns a row's cells in the order of Heads, without the passwords of links. It returns nil
// for a list of places as a whole.
func (s *Sheet) CellsOf(row update.Row) []string {
	if row.Index == 0 || s.In.Mapping.Rows == mapping.Places && !row.IsPlace {
		return nil
	}
	cells := make([]string, len(s.In.Table.Columns))
	for col, text := range s.In.Table.Rows[row.Index-1].All() {
		cells[col] = sensitive.Mask(text)
	}
	return cells
}

// SayDoubts says what speaks against publishing a row. It returns nil if nothing does.
func SayDoubts(l *words.Language, row update.Row) (all []words.Phrase) {
	const longest = 200
	switch {
	case row.Doubt == update.MayBePrivate && row.IsList && row.State == update.Changed:
		all = append(all, l.Say("update.doubt.list"))
	case row.Doubt == update.Unticked && row.State == update.Changed:
		all = append(all, l.Say("update.doubt.reused"))
	case row.Doubt == update.Namesake || row.Doubt == update.MayBeWithheld:
		all = append(all, l.Say("update.doubt."+string(row.Doubt), "number", row.Like))
	case row.Doubt != "" && row.Doubt != update.Unticked && row.Doubt != update.Adopted:
		all = append(all, l.Say("update.doubt."+string(row.Doubt)))
	}
	all = append(all, SayErased(l, row)...)
	for _, c := range row.Rare {
		column := l.Quote(words.Own(c.Column, ""))
		if c.Value == "" {
			all = append(all, l.Say("update.rare.empty", "column", column))
			continue
		}
		value := l.Quote(words.Own(canonical.Clip(sensitive.Mask(c.Value), longest), ""))
		all = append(all, l.Say("update.rare", "column", column, "value", value))
	}
	return all
}

// SayErased names the cells in which a row has erased words, and says what to do about them.
func SayErased(l *words.Language, row update.Row) (all []words.Phrase) {
	for _, header := range row.Erased {
		all = append(all, l.Say("update.doubt.words", "column", l.Quote(words.Own(header, ""))))
	}
	return all
}
