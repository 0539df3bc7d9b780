package tables

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has the words in which the terminal and the desk show a review.

// SayDoubts says what speaks against publishing a row. It returns nil if nothing does.
func SayDoubts(l *words.Language, row update.Row) (all []words.Phrase) {
	switch {
	case row.Doubt == update.HeldBefore && row.KeptOutOn != "" && row.WasHidden:
		all = append(all, l.Say("update.doubt.hidden", "date", l.Date(row.KeptOutOn)))
	case row.Doubt == update.HeldBefore && row.KeptOutOn != "":
		all = append(all, l.Say("update.doubt.held.on", "date", l.Date(row.KeptOutOn)))
	case row.Doubt == update.MayBePrivate && row.IsList && row.State == update.Changed:
		all = append(all, l.Say("update.doubt.list"))
	case row.Doubt == update.MayBeWithheld && row.Like == "":
		all = append(all, l.Say("update.doubt.drafted"))
	case row.Doubt == update.Conflict && row.State == update.Missing:
		all = append(all, l.Say("update.doubt.conflict.missing"))
	case row.Doubt == update.Namesake || row.Doubt == update.MayBeWithheld:
		all = append(all, l.Say("update.doubt."+string(row.Doubt), "number", row.Like))
	case slices.Contains([]update.Doubt{update.HeldBefore, update.MayBePrivate, update.Conflict}, row.Doubt):
		all = append(all, l.Say("update.doubt."+string(row.Doubt)))
	}
	return append(all, SayErased(l, row)...)
}

// SayWaiting is like SayDoubts for a row of a review, and also names each cell that marks it.
func SayWaiting(l *words.Language, row update.ReviewedRow) []words.Phrase {
	all := SayDoubts(l, row.Row)
	for _, c := range row.Margin {
		column := l.Quote(words.Own(c.Column, ""))
		switch {
		case !c.IsRare:
		case c.Kind != "":
			all = append(all, l.Say("update.mark."+string(c.Kind)))
		case c.Value == "":
			all = append(all, l.Say("update.mark.empty", "column", column))
		default:
			all = append(all, l.Say("update.mark.cell", "column", column))
		}
	}
	return all
}

// SayMargin returns the label and the value of a margin's cell.
func SayMargin(l *words.Language, c draft.MarginCell) (label, value words.Phrase) {
	switch {
	case c.Kind == draft.Comment:
		return l.Say("update.margin.comment"), l.Say("format.yes")
	case c.Kind == draft.Look:
		return l.Say("update.margin.look"), words.Plain(strings.Replace(c.Value, table.Struck, l.Text("update.margin.struck"), 1))
	case c.Kind == draft.Dropped:
		return words.Own(c.Column, ""), words.Plain(declaration.Omitted)
	case c.Value == "":
		return words.Own(c.Column, ""), l.Say("rows.empty")
	}
	return words.Own(c.Column, ""), words.Own(c.Value, "")
}

// SayErased names the cells in which a row has erased words, and says what to do about them.
func SayErased(l *words.Language, row update.Row) (all []words.Phrase) {
	for _, header := range row.Erased {
		all = append(all, l.Say("update.doubt.words", "column", l.Quote(words.Own(header, ""))))
	}
	return all
}
