package office

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file reads what the town has decided about its tables, and writes the decisions that come without a signature.

// Tables returns what the town has decided about each of its tables. See Cards.
func (o *Office) Tables(ctx context.Context) ([]*update.Card, error) {
	cards, err := o.Cards(ctx)
	if err != nil {
		return nil, err
	}
	all, err := workspace.TablesOf(cards)
	if err != nil {
		return nil, outage(err, "nothing was published; use the version of Cityproof that last updated this table, or a later one")
	}
	return all, nil
}

// Decide writes the card of a run that has nothing to sign, unless the card says all that already.
func (o *Office) Decide(ctx context.Context, run *update.Run) error {
	next, err := run.Apply(run.Read, nil, nil, o.Now())
	if err != nil || isSameCard(run.Read, next) {
		return err
	}
	if err := o.refuseWhileWaiting(ctx, run.Read); err != nil {
		return err
	}
	return o.saveTable(ctx, next)
}

// Decline writes only the noes of a run into its card. They count whether or not its drafts are signed.
func (o *Office) Decline(ctx context.Context, run *update.Run) error {
	if next := run.OnlyNoes(); next != nil {
		return o.saveTable(ctx, next)
	}
	return nil
}

// DeclineDrafts writes into the cards of their tables that some drafts in Home are only for filings. It skips typed ones.
func (o *Office) DeclineDrafts(ctx context.Context, drafts []*draft.Draft) error {
	byRun := map[string][]*draft.Draft{}
	for _, d := range drafts {
		if origin, hasOrigin := assumption.OriginOf(d); hasOrigin {
			byRun[origin.Run] = append(byRun[origin.Run], d)
		}
	}

	for id, drafts := range byRun {
		run, err := o.Home.ReadRun(id)
		if err != nil {
			return err
		}
		cards, err := o.Tables(ctx)
		if err != nil {
			return err
		}

		var own *update.Card
		if i := slices.IndexFunc(cards, func(c *update.Card) bool { return c.IsVouched && (c.Name == run.Table || run.IsOpenIn(c)) }); i >= 0 {
			own = cards[i]
		} else {
			run.Table = update.FreeName(run.Table, cards) // Saving a card that nobody has confirmed would vouch for it.
		}
		if err := o.saveTable(ctx, run.WithDrafts(own, drafts, filesOf(drafts, o.Home), o.Now())); err != nil {
			return err
		}
	}
	return nil
}

func isSameCard(old, next *update.Card) bool {
	return old != nil && old.IsVouched && bytes.Equal(old.Format(), next.Format())
}

func (o *Office) saveTable(ctx context.Context, t *update.Card) error {
	return o.SaveCard(ctx, &card.Card{Table: t.Name, Version: t.Version, Content: t.Format()})
}

// refuseWhileWaiting returns an ErrTableWaits if the tray has drafts that a card, which may be nil, knows of.
// A card notes no withdrawal, so that of any of its records counts.
func (o *Office) refuseWhileWaiting(ctx context.Context, t *update.Card) error {
	if t == nil || o.Key == nil { // A dry run without a key can't read the tray, and signs nothing.
		return nil
	}
	batches, err := o.Waiting(ctx)
	if err != nil {
		return err
	}

	underway := t.Underway()
	isOfTable := func(r client.Proposed) bool {
		subject := r.Statement.Subject.String()
		return slices.Contains(underway, subject) || r.Statement.Operation == declaration.Withdraw && t.HasRecord(subject)
	}
	for _, b := range batches {
		if slices.ContainsFunc(b.Records, isOfTable) {
			return outage(ErrTableWaits, "nothing was signed; have a colleague approve or reject it with cityproof approve, and bring the table again")
		}
	}
	return nil
}

// Column returns a column that one of the town's tables has published. table may be empty if only one has that header.
func (o *Office) Column(ctx context.Context, table, header string) (*update.Column, error) {
	cards, err := o.Tables(ctx)
	if err != nil {
		return nil, err
	}
	city, err := ReadCity(ctx, o.Node, nil)
	if err != nil {
		return nil, err
	}
	log := update.Log{Records: city.Records, Revision: city.Revision, Attachment: city.Attachment, Cards: cards}
	if err := update.Link(log); err != nil {
		return nil, err
	}

	const nothing = "nothing was erased; "
	column, err := update.FindColumn(log, table, header)
	switch {
	case errors.Is(err, update.ErrNoColumn):
		return nil, refusal(err, nothing+"write the header as the file has it. If an earlier release has imported the table, run cityproof import --update on it first")
	case errors.Is(err, update.ErrSeveralTables):
		return nil, misuse(err, nothing+"name one with --table")
	case errors.Is(err, update.ErrNamesRows):
		return nil, refusal(err, nothing+"erase each of those records as a whole, or take a name out of them with --keep-without")
	case err != nil:
		return nil, refusal(err, nothing+"update that table, and then repeat this")
	}
	return column, nil
}
