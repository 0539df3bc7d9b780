package desk

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file lets the officer say that a row which waits is a published record under another name.

// sameField has each such pair as KEY=SUBJECT: from the menu of a new row, or the box of a chosen pair.
const sameField = "same"

// maxRenameChoices bounds the options of all menus on one page together.
const maxRenameChoices = 20_000

// renaming is the menu of one new row.
type renaming struct {
	Records []choice
	Hint    words.Phrase // names the most alike record, or is nil
}

// renamingOf returns the menu of a row, or nil if it can continue no record. It has at most some records.
func (v *visit) renamingOf(row update.Row, unpaired []update.Row, most int) *renaming {
	if row.State != update.New || len(unpaired) == 0 {
		return nil
	}
	menu := &renaming{}
	records := unpaired[:min(len(unpaired), most)]
	if like, ok := update.MostAlike(row.Name, unpaired); ok {
		menu.Hint = v.Say("renamed.like", "name", v.Quote(words.Own(like.Name, "")))
		others := slices.DeleteFunc(slices.Clone(records), func(r update.Row) bool { return r.Key == like.Key })
		records = append([]update.Row{like}, others...)
	}
	for _, record := range records {
		label := v.Say("renamed.record", "name", words.Own(record.Name, ""), "number", record.Key)
		pair := tables.Renamed{Row: row, Record: record}.String()
		menu.Records = append(menu.Records, choice{Value: pair, Label: label, Chosen: slices.Contains(v.R.PostForm[sameField], pair)})
	}
	return menu
}

// Renamed returns a ticked box for each pair that she has chosen.
func (p *updatePage) Renamed() (all []choice) {
	for _, r := range p.sheet.Renamed {
		label := p.Say("renamed.pair", "new", p.Quote(words.Own(r.Row.Name, "")), "old", p.Quote(words.Own(r.Record.Name, "")), "number", r.Record.Key)
		all = append(all, choice{Value: r.String(), Label: label, Chosen: true})
	}
	return all
}

// takeRenamed gives the sheet the pairs of the form, and reports whether they differ from those of the
// page. She must then see the differences again before she signs.
func (p *updatePage) takeRenamed() (isChanged bool, _ error) {
	sent := slices.DeleteFunc(slices.Clone(p.R.PostForm[sameField]), func(pair string) bool { return pair == "" })
	before := p.sheet.Renamed
	var kept []tables.Renamed
	for _, r := range before {
		if at := slices.Index(sent, r.String()); at >= 0 {
			kept = append(kept, r)
			sent = slices.Delete(sent, at, at+1)
		}
	}
	if len(sent) == 0 && len(kept) == len(before) {
		return false, nil
	}
	p.sheet.Renamed = kept
	if err := p.found.Rename(sent...); err != nil {
		p.sheet.Renamed = before
		return false, err
	}
	return true, nil
}
