package publish

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows the rows of an update that wait for a yes of their own, and collects those.

// tickRows adds to c the yes of each row that the flags or the officer confirm. She may also rename rows.
func (u *updating) tickRows(a *app.App, im *importing, plan *tables.Plan, c *update.Choices) error {
	for _, key := range u.confirm {
		isUnsettled := slices.ContainsFunc(plan.Notes, func(n update.Note) bool { return n.Key == key && n.IsUnsettled })
		if key != update.All && !isUnsettled && !slices.ContainsFunc(plan.Doubtful, func(r update.Row) bool { return r.Key == key }) {
			return app.Usage(fmt.Errorf("--confirm: no row that needs a yes has the key %q", key), "--dry-run shows those keys in brackets")
		}
	}
	c.Confirm = u.confirm
	if im.HasPerson && (plan.HasFreshDoubts() || u.confirm != nil && plan.Doubtful != nil) {
		printWaiting(a, im, plan, *c)
	}
	if im.HasPerson && plan.HasFreshDoubts() && u.confirm == nil {
		return u.askWaiting(a, plan, c)
	}
	return nil
}

// printWaiting shows each row that waits, with all of its cells.
func printWaiting(a *app.App, im *importing, plan *tables.Plan, c update.Choices) {
	const indent = "     "
	l := words.English()
	a.Say("\n%s", a.Fit(typed(l.Say("update.ticks"))+" "+typed(l.Say("update.ticks.text"))))
	columns, unpaired := im.Heads(), plan.Unpaired()
	isPlain, isPlainLater := plan.Plain(c), plan.Plain(withoutMissing(plan, c))
	for i, row := range plan.Doubtful {
		title := lineOf(row.Sheet, row.Line) + nameOfRow(row)
		texts := im.CellsOf(row)
		if texts == nil {
			title = nameOfRow(row) + ": " + typed(l.Say("update.ticks.whole"))
		}
		a.Say("%s", term.Hang(fmt.Sprintf("%3d  ", i+1), title, a.Width()))
		var cells []string
		for col, text := range texts {
			if text == "" {
				continue
			}
			head := columns[col].Name
			if !columns[col].IsPublic {
				head += " (private)"
			}
			cells = append(cells, term.Line(head+": "+text))
		}
		if cells != nil {
			a.Say("%s", term.Hang(indent, strings.Join(cells, " | "), a.Width()))
		}
		for _, warning := range tables.SayDoubts(l, row) {
			switch {
			case isPlain[row.Key]:
			case isPlainLater[row.Key]:
				a.Say("%s", term.Hang(indent+"? ", typed(warning)+` "all" takes it only if you withdraw the missing rows.`, a.Width()))
			default:
				a.Say("%s", term.Hang(indent+"! ", typed(warning), a.Width()))
			}
		}
		if like, ok := update.MostAlike(row.Name, unpaired); ok && row.State == update.New {
			a.Say("%s", term.Hang(indent+"? ", fmt.Sprintf("If this is %s under another name, type %d=%s", nameOfRow(like), i+1, like.Key), a.Width()))
		}
	}
}

// askWaiting asks which of the rows that printWaiting has shown are published, and which continue a record.
func (u *updating) askWaiting(a *app.App, plan *tables.Plan, c *update.Choices) error {
	rows := plan.Doubtful
	inAll := func(c update.Choices) (all []bool) {
		isPlain := plan.Plain(c)
		for _, row := range rows {
			all = append(all, isPlain[row.Key])
		}
		return all
	}
	isPlain, isPlainLater := inAll(*c), inAll(withoutMissing(plan, *c))
	if unpaired := plan.Unpaired(); unpaired != nil && plan.HasNewRows() {
		printUnpaired(a, unpaired)
	}
	for {
		line, err := prompt(a, `Type numbers such as "1 3-5", "all" for those without a "!", or "none": `)
		if err != nil {
			return err
		}
		pairs, numbers, err := cutPairs(line, rows)
		ticked := parseTicks(cmp.Or(numbers, "none"), isPlain)
		if err == nil && ticked == nil {
			continue
		}
		if err == nil {
			err = plan.Rename(pairs...)
		}
		if err != nil {
			a.Note("%s", a.Fit("Nothing was taken from that line: "+term.Line(err.Error())+"."))
			continue
		}
		if err := askLists(a, rows, ticked); err != nil {
			return err
		}
		for i, isTickedLater := range parseTicks(cmp.Or(numbers, "none"), isPlainLater) {
			switch key := rows[i].Key; {
			case ticked[i]:
				c.Confirm, c.Shown = append(c.Confirm, key), append(c.Shown, key)
			case isTickedLater:
				u.ifWithdrawn = append(u.ifWithdrawn, key)
			default:
				c.Shown = append(c.Shown, key)
			}
		}
		return nil
	}
}

// askLists asks about each list that waits as a whole, if she has ticked only places of it. One that may be
// published already needs its own number, because "all" and a y must not double it.
func askLists(a *app.App, rows []update.Row, ticked []bool) error {
	hasTickedPlace := map[string]bool{}
	for i, row := range rows {
		hasTickedPlace[row.List] = hasTickedPlace[row.List] || ticked[i] && row.IsPlace
	}
	for i, row := range rows {
		mayBePublished := row.State == update.New && (row.Doubt == update.Namesake || row.Doubt == update.MayBePrivate)
		if !row.IsList || ticked[i] || !hasTickedPlace[row.Name] || mayBePublished {
			continue
		}
		agrees, err := a.Agrees("The places that you ticked go out only with the other changes of " + nameOfRow(row) + ". Take that list too?")
		if err != nil {
			return err
		}
		ticked[i] = agrees
	}
	return nil
}

// declinedNow stands for the rows that a person has seen and not ticked.
const declinedNow update.Doubt = "declined"

const confirmOne = "If one may be public, give --confirm KEY"

// whyWaiting has the doubts in the order in which they are listed. Only the last advice leads to a yes for
// all, because the other rows may be secret.
var whyWaiting = []struct {
	doubt       update.Doubt
	why, advice string
}{
	{update.HeldBefore, "these rows were held back before", confirmOne},
	{declinedNow, "these new rows need a yes of their own", "To publish one later, give --confirm KEY"},
	{update.MayBePrivate, "these rows may hold text that was erased, was hidden, is marked as secret, or is only for filings", confirmOne},
	{update.Shifted, "the cells of these rows seem to have shifted, so a private one may stand in a public column", "Correct the file, or give --confirm KEY"},
	{update.Drafted, "these rows were in a draft that the log lacks, and would go out with nothing withheld", confirmOne},
	{update.Namesake, "another record has the name or the place of these rows", "If one is something else, give --confirm KEY"},
	{update.MayBeWithheld, "the town withholds some places or a value, which these rows may have", confirmOne},
	{update.Untraced, "these new rows may have been hidden or left out before, and the town would have no note of that", confirmOne},
	{update.MayBeRenamed, "these new rows may be missing or private ones under another name", "Give --same KEY=RECORD, or --confirm KEY if one is really new"},
	{update.Conflict, "these changes would undo a correction, or contradict a value that must stay", "Give --confirm KEY to publish one, or --keep KEY"},
	{update.Adopted, "these rows differ from records that were published without a card", "Give --confirm KEY to publish one, or --keep KEY"},
	{update.Unanswered, "the mapping has no answer for a value in these rows", "Add it to the rule, or answer in a terminal"},
	{update.Unsettled, "these records have a value that the file no longer has", "Correct the cell, use cityproof amend, or give --confirm KEY if the value still holds"},
	{update.Unticked, "these new rows need a yes of their own", "To publish one, give --confirm KEY; for all, --confirm all"},
}

// printWaitingKeys lists the rows that some choices leave out or undecided, but for the missing ones.
func printWaitingKeys(a *app.App, plan *tables.Plan, c update.Choices) {
	all := plan.Unconfirmed(c)
	for i, row := range all {
		if row.Doubt == update.Unticked && slices.Contains(c.Shown, row.Key) { // She has just declined it.
			all[i].Doubt = declinedNow
		}
	}
	for _, row := range plan.Undecided(c) {
		if row.Doubt == update.Unanswered || row.Doubt == update.Unsettled {
			all = append(all, row)
		}
	}

	for _, kind := range whyWaiting {
		rows := slices.DeleteFunc(slices.Clone(all), func(r update.Row) bool { return r.Doubt != kind.doubt })
		if len(rows) == 0 {
			continue
		}
		lead := "Not published"
		if kind.doubt == update.Unsettled {
			lead = "Undecided"
		}
		a.Say("%s", term.Hang("", fmt.Sprintf("%s, because %s. %s (%d):", lead, kind.why, kind.advice, len(rows)), a.Width()))
		for _, r := range rows {
			a.Say("  %s", sayWaiting(r))
		}
	}
}

func sayWaiting(r update.Row) string {
	text := lineOf(r.Sheet, r.Line) + nameOfRow(r)
	switch {
	case r.Doubt == update.Unanswered: // No flag takes its key.
		return text
	case r.IsList:
		text = "the whole list " + nameOfRow(r)
	}
	if r.Like != "" {
		text += ", see " + r.Like
	}
	return "[" + r.Key + "] " + text
}
