package desk

import (
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file lets the officer say that a new row is a published record under another name.

// sameField has each such pair as KEY=SUBJECT: from the menu of a new row, or the box of a chosen pair.
const sameField = "same"

// maxRenameChoices bounds the options of all menus on one page together.
const maxRenameChoices = 20_000

// renaming is the menu of one new row.
type renaming struct {
	Label   string
	Records []choice
	Hint    words.Phrase // names the most alike record, or is nil
}

// renamingOf returns the menu of a new row, with at most some of the records that no row has. sent has the pairs of her form.
func renamingOf(l *words.Language, row update.Row, unpaired []update.Row, most int, sent []string) *renaming {
	menu := &renaming{Label: l.Text("renamed.or")}
	records := unpaired[:min(len(unpaired), most)]
	if like, ok := update.MostAlike(row.Name, unpaired); ok {
		menu.Hint = l.Say("renamed.like", "name", l.Quote(words.Own(like.Name, "")))
		others := slices.DeleteFunc(slices.Clone(records), func(r update.Row) bool { return r.Key == like.Key })
		records = append([]update.Row{like}, others...)
	}
	for _, record := range records {
		label := l.Say("renamed.record", "name", words.Own(record.Name, ""), "number", record.Key)
		pair := tables.Renamed{Row: row, Record: record}.String()
		menu.Records = append(menu.Records, choice{Value: pair, Label: label, Chosen: slices.Contains(sent, pair)})
	}
	return menu
}

// takeRenamed gives the sheet the pairs of a form, and reports whether they differ from those of the
// page. She must then see the differences again before she signs.
func takeRenamed(s *sheet, plan *tables.Plan, pairs []string) (isChanged bool, _ error) {
	sent := slices.DeleteFunc(slices.Clone(pairs), func(pair string) bool { return pair == "" })
	before := s.Renamed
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
	s.Renamed = kept
	if err := plan.Rename(sent...); err != nil {
		s.Renamed = before
		return false, err
	}
	return true, nil
}

// showRenamed shows the differences with other pairs. Her ticks stay, and a row that has just become a changed one is ticked
// like any other.
func showRenamed(v *visit, s *sheet, before *updatePage) error {
	u, err := compare(v.newColumnsPage(s))
	if err != nil {
		return err
	}
	if u.differences == nil {
		return u.show(http.StatusOK)
	}

	form := v.R.PostForm
	form.Set("seal", u.page.Seal)
	form.Del(sameField)
	for _, row := range u.review.Rows {
		was := before.hasBox[row.Key]
		if row.State == update.Changed && row.IsPlain() && (was == nil || was.Tick.Name != tickField) {
			form.Add(tickField, row.Key)
		}
	}
	keepTicks(v, s.state.ID)
	return v.GoTo(v.Link("/update", "sheet", s.state.ID, "renamed", "1"))
}
