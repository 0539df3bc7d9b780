package publish

import (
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
