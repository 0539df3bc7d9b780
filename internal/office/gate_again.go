package office

import (
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file is the gate's part for a plan that an erasure has overtaken while it was shown or sent.

// passAgain holds some drafts against a later stop list and today's cards. It adds only the objections that are
// new, because the officer has settled the others. g may be nil.
func (g *gate) passAgain(ctx context.Context, isUnsent map[*draft.Draft]bool, stops *stoplist.List) error {
	if g == nil {
		return nil
	}
	cards, err := g.Tables(ctx)
	if err != nil && !errors.Is(err, ErrNoCards) {
		return err
	}

	g.city = nil
	if err := g.readCity(ctx); err != nil {
		return err
	}
	before := g.log()
	g.cards = cards
	g.stops = stops
	if err := update.Link(g.log()); err != nil {
		return err
	}

	for _, some := range g.groups {
		drafts := slices.DeleteFunc(slices.Clone(some.drafts), func(d *draft.Draft) bool { return !isUnsent[d] })
		if len(drafts) == 0 {
			continue
		}
		if some.run != nil && some.run.PublishesPrivate(cards) {
			return Outage.With(Reread, ErrOutdated, "bring the table again at the desk, or with cityproof import --update")
		}
		if err := g.objectAgain(some, drafts, before); err != nil {
			return err
		}
	}
	return nil
}

// objectAgain adds the objections to some of a group's drafts that an earlier log did not have.
func (g *gate) objectAgain(some *group, drafts []*draft.Draft, before update.Log) error {
	earlier, err := update.Objections(before, g.memory, drafts, some.files(), g.Now())
	if err != nil {
		return err
	}
	isSettled := map[update.Objection]bool{}
	for _, found := range earlier {
		isSettled[found] = true
	}

	now, err := update.Objections(g.log(), g.memory, drafts, some.files(), g.Now())
	for _, found := range now {
		if !isSettled[found] {
			p := some.partOf[found.Draft]
			p.Problems = append(p.Problems, Result{resultOf(found), found.Draft})
		}
	}
	return err
}
