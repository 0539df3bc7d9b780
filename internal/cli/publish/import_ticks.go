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
		if key != update.All && !slices.ContainsFunc(plan.Doubtful, func(r update.Row) bool { return r.Key == key }) {
			return app.Usage(fmt.Errorf("--confirm: no row that needs a yes has the key %q", key), "--dry-run shows those keys in brackets")
		}
	}
	c.Confirm = u.confirm
	if im.HasPerson && (plan.HasFreshDoubts() || u.confirm != nil && plan.Doubtful != nil) {
		printWaiting(a, im, plan)
	}
	if im.HasPerson && plan.HasFreshDoubts() && u.confirm == nil {
		return askWaiting(a, plan, c)
	}
	return nil
}

// printWaiting shows each row that waits, with all of its cells.
func printWaiting(a *app.App, im *importing, plan *tables.Plan) {
	const indent = "     "
	l := words.English()
	a.Say("\n%s", a.Fit(typed(l.Say("update.ticks"))+" "+typed(l.Say("update.ticks.text"))))
	columns, unpaired := im.Heads(), plan.Unpaired()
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
			a.Say("%s", term.Hang(indent+"! ", typed(warning), a.Width()))
		}
		if like, ok := update.MostAlike(row.Name, unpaired); ok && row.State == update.New {
			a.Say("%s", term.Hang(indent+"? ", fmt.Sprintf("If this is %s under another name, type %d=%s", nameOfRow(like), i+1, like.Key), a.Width()))
		}
	}
}

// askWaiting asks which of the rows that printWaiting has shown are published, and which continue a record.
func askWaiting(a *app.App, plan *tables.Plan, c *update.Choices) error {
	rows := plan.Doubtful
	isPlain := make([]bool, len(rows))
	for i, row := range rows {
		isPlain[i] = row.IsPlain()
		c.Shown = append(c.Shown, row.Key)
	}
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
		for i, isTicked := range ticked {
			if isTicked {
				c.Confirm = append(c.Confirm, rows[i].Key)
			}
		}
		return nil
	}
}

// askLists asks about each list that waits as a whole, if she has ticked only places of it.
func askLists(a *app.App, rows []update.Row, ticked []bool) error {
	hasTickedPlace := map[string]bool{}
	for i, row := range rows {
		hasTickedPlace[row.List] = hasTickedPlace[row.List] || ticked[i] && row.IsPlace
	}
	for i, row := range rows {
		if !row.IsList || ticked[i] || !hasTickedPlace[row.Name] {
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

var whyUnconfirmed = []struct {
	doubt update.Doubt
	why   string
}{
	{update.MayBePrivate, "these rows may hold text that was erased, or that is only for filings"},
	{update.Odd, "these new rows differ from all published ones in a column that is not published, so somebody may have left them out on purpose"},
	{update.HeldBefore, "these rows were held back before"},
	{update.Unticked, "these new rows need a yes of their own"},
}

func printUnconfirmed(a *app.App, all []update.Row) {
	for _, kind := range whyUnconfirmed {
		rows := slices.DeleteFunc(slices.Clone(all), func(r update.Row) bool { return r.Doubt != kind.doubt })
		if len(rows) == 0 {
			continue
		}
		advice := "If one may be public, give --confirm KEY"
		if kind.doubt == update.Unticked { // The other rows may be secret, so nothing leads her to a yes for all.
			advice = "To publish one, give --confirm KEY; for all, --confirm all"
		}
		a.Say("%s", term.Hang("", fmt.Sprintf("Not published, because %s. %s (%d):", kind.why, advice, len(rows)), a.Width()))
		for _, r := range rows {
			text := lineOf(r.Sheet, r.Line) + nameOfRow(r)
			if r.IsList {
				text = "the whole list " + nameOfRow(r)
			}
			if r.Doubt == update.Odd { // The cell is private, and a script's output may not be.
				text += ", in the column " + quoted(r.Rare[0].Column, 40)
			}
			a.Say("  [%s] %s", r.Key, text)
		}
	}
}
