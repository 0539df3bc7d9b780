package publish

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has what erase does for --column.

// orderColumn searches for what is left of a column, and orders that.
func (e *eraser) orderColumn(ctx context.Context, a *app.App, o *office.Office) (*erasureRound, error) {
	column, err := o.Column(ctx, e.table, e.column)
	if err != nil {
		return nil, err
	}
	found, err := erasure.FindColumn(ctx, e.client, erasure.ColumnQuery{Column: column, Workspace: e.ws, Now: a.Now(), Marks: e.marks(ctx, a)})
	if err != nil {
		return nil, err
	}
	round := &erasureRound{found: found}
	e.strays = column.Strays()
	printStaying(a, found)

	if found.Chosen == nil && e.begun == nil && found.Warnings.Of(erasure.RevisionsUnsearched) == nil {
		return nil, app.Refused(fmt.Errorf("no public revision of the table %q has a value of the column %q", column.Table, column.Head),
			"nothing was erased; an earlier order may have taken it back already. If its values are in a field, take each out with --keep-without")
	}
	if found.Chosen == nil {
		return round, nil
	}

	order, err := e.order(found)
	if err != nil {
		return nil, err
	}
	round.plan, err = planErasure(a, found, order, "")
	if err != nil {
		return nil, err
	}
	a.Say("%s", a.Fit(found.SayColumn(words.English()).String()))
	printUnsearched(a, round.plan)
	e.hasShownChanges = true // Each would repeat a value that is to go.
	return round, nil
}

// printStaying lists what an order about a column leaves public.
func printStaying(a *app.App, found *erasure.Found) {
	if found.Staying != nil {
		a.Say("%s", a.Fit(words.English().Text("order.column.staying")))
	}
	for _, s := range found.Staying {
		a.Say("  %s, revision %d: %s", s.Subject, s.Revision, term.Line(s.Value))
	}

	if len(found.Quotes) > 0 {
		a.Say("These notices have some of the same words, and stay public unless you erase each:")
	}
	for _, q := range found.Quotes {
		a.Say("  %s, revision %d: %s", q.Statement.Subject, q.Statement.Revision, term.Line(q.Words))
	}
}

// printStillPublic offers that order for the columns that a table no longer publishes.
func printStillPublic(a *app.App, r *update.Result) {
	table, headers := r.StillPublic()
	for _, header := range headers {
		a.Say("%s", a.Fit(words.Typed(words.English().Say("order.column.offer", "column", words.Own(header, "")).String())))
		a.Say("  cityproof erase --column %s --table %s --ground … --authority … --reason …", term.Line(app.ShellWord(header)), term.Line(app.ShellWord(table)))
	}
}
