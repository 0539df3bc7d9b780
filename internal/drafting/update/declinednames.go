package update

import "slices"

// This file pairs the declined rows of a table by their descriptions, as package pairing does for its records.

// renamedNoes returns the declined rows that a new row continues under another name: the file lacks them, and no
// other row of it has their description.
func (t *tester) renamedNoes(a *arrival) (found []*no) {
	if a.row.State != New || a.marks.text == "" || len(t.card.Declined) == 0 {
		return nil
	}
	if t.lackedByText == nil {
		t.lackedByText = t.findLacked()
	}
	for _, row := range t.lackedByText[a.marks.text] {
		found = append(found, &no{declined: row, isOfCard: true})
	}
	return found
}

// findLacked returns the card's declined rows that the file lacks, by the descriptions that only one of its rows has.
func (c *comparison) findLacked() map[string][]*declined {
	rows := slices.Concat(c.ruledRows(), c.hiddenRows())
	for _, p := range c.pairs {
		if p.system != nil {
			rows = append(rows, marksOfSystem(p.system.Drafts[0].Body).declinedBy("", c.opt.Now))
		}
	}
	isInFile, withText := map[string]bool{}, map[string]int{}
	for _, row := range rows {
		withText[row.Text]++
		for _, mark := range row.Marks {
			isInFile[mark] = true
		}
	}

	lacked := map[string][]*declined{}
	for i, row := range c.card.Declined {
		if withText[row.Text] == 1 && !slices.ContainsFunc(row.Marks, func(mark string) bool { return isInFile[mark] }) {
			lacked[row.Text] = append(lacked[row.Text], &c.card.Declined[i])
		}
	}
	return lacked
}

// unpairDeclined takes a record from a declined row that has neither its name nor its id. That row is another one.
func (c *comparison) unpairDeclined() {
	for _, p := range c.pairs {
		if p.candidate == nil || p.isChosen || !p.says.MadeUp && p.says.ID == p.base.ID {
			continue
		}
		if p.says.Name != p.base.Name && p.record.Body != nil && c.noes.find(p.newMarks()) != nil {
			p.candidate = nil
		}
	}
}
