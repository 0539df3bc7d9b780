package publish

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
)

// This file tells the officer what is kept from being published.

// leavePrivate returns the sources that are not only for filings.
func (p *Publisher) leavePrivate(a *app.App, all []*office.Source) ([]*office.Source, error) {
	public, skipped, err := office.Public(all, p.home, p.ws)
	for _, file := range skipped {
		a.Say("Skipped %s: it is only for filings.", term.Line(file))
	}
	return public, err
}

// noteRecalled says what the folder has added to the command's own reading of the table.
func (im *importing) noteRecalled(a *app.App) {
	if im.WasBrought {
		a.Note("Using the meanings that were last chosen for these columns in this folder.")
	}
	for _, head := range im.LeftOut {
		a.Note("The column %s stays out, because it or one in its place was left out before. To use it, give --mapping.", quoted(head, 40))
	}
}

func printPrivate(a *app.App, rows []update.Row) {
	if len(rows) > 0 {
		a.Say("\nOnly for filings, and not published (%d):", len(rows))
	}
	for _, r := range rows[:min(len(rows), shownRows)] {
		text := lineOf(r.Sheet, r.Line) + nameOfRow(r)
		if r.Fields != nil {
			text += "; its draft follows the file in " + labelsOf(r.Fields)
		}
		a.Say("%s", term.Hang("  ", text, a.Width()))
	}
	if more := len(rows) - shownRows; more > 0 {
		a.Say("  … and %d more (--json)", more)
	}
}

// confirmRows adds to c the yes of each row that may hold erased or private text, and lists the others.
func (u *updating) confirmRows(a *app.App, result *update.Result, c *update.Choices, shown *updated, mayAsk bool) error {
	for _, key := range u.confirm {
		if key != update.All && !slices.ContainsFunc(result.Doubtful, func(r update.Row) bool { return r.Key == key }) {
			return app.Usage(fmt.Errorf("--confirm: no row that needs a yes has the key %q", key), "--dry-run shows those keys in brackets")
		}
	}
	c.Confirm = u.confirm
	var left []update.Row
	for _, r := range result.Doubtful {
		if mayAsk && u.confirm == nil && !c.Confirms(r.Key) {
			answer, err := a.Ask(a.Out, fmt.Sprintf("%s may hold erased or private text. Publish it? [y/N, or all, none] ", nameOfRow(r)))
			if err != nil {
				return err
			}
			switch strings.ToLower(answer) {
			case "y", "yes":
				c.Confirm = append(c.Confirm, r.Key)
			case "all": // That is this row and the rest, and none that has had a no.
				for _, rest := range result.Doubtful[len(left)+len(c.Confirm):] {
					c.Confirm = append(c.Confirm, rest.Key)
				}
			case "none":
				mayAsk = false
			}
		}
		if !c.Confirms(r.Key) {
			left = append(left, r)
		}
	}
	if shown.Unconfirmed = differences(left); left != nil {
		a.Say("%s", term.Hang("", fmt.Sprintf("Not published, because these rows may hold text that was erased, or that is only for filings. "+
			"Take such a row out of the file, and give --confirm KEY for each other, or --confirm all (%d):", len(left)), a.Width()))
	}
	for _, r := range left {
		a.Say("  [%s] %s%s", r.Key, lineOf(r.Sheet, r.Line), nameOfRow(r))
	}
	return nil
}
