package office

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/card"
)

// This file carries cards to and from the node's tray, in pages.

// askCards sends one request.
func (o *Office) askCards(ctx context.Context, req card.Request) (*card.Page, error) {
	asked, err := json.Marshal(req)
	if err != nil {
		return nil, err
	}
	answer, err := o.tray(ctx, ticket.TrayRequest{Cards: asked})
	if failure, ok := errors.AsType[*Error](err); ok {
		failure.Err = fmt.Errorf("asking the node's tray about the tables' cards: %w", failure.Err)
	}
	if err != nil {
		return nil, err
	}
	if answer.Cards == nil {
		return nil, outage(ErrNoCards, "ask the node's operator to upgrade it; until then only declarations that come from no table can be published")
	}

	var page card.Page
	if err := json.Unmarshal(answer.Cards, &page); err != nil {
		return nil, cardNotBelieved(err)
	}
	switch {
	case slices.ContainsFunc(page.Cards, func(l card.Listed) bool { return !l.ID.IsValid() || l.Size > card.MaxSealed }):
		return nil, cardNotBelieved(errors.New("it lists a card that no tray can hold"))
	case page.IsChanged:
		return nil, cardChanged()
	case page.IsFull:
		return nil, refusal(fmt.Errorf("the node keeps at most %d cards for a city, with %d MiB in all", card.MaxCards, card.MaxCitySealed>>20),
			"import the file as one of the city's tables, and not as a new one, or ask the operator to remove the cards of tables that are no longer used")
	}
	return &page, nil
}

// fetchCard returns a card that the node has listed, once it is verified.
func (o *Office) fetchCard(ctx context.Context, listed card.Listed) (*card.Sealed, error) {
	var raw []byte
	for len(raw) < listed.Size {
		page, err := o.askCards(ctx, card.Request{Read: &card.Part{ID: listed.ID, Digest: listed.Digest, Offset: len(raw)}})
		if err != nil {
			return nil, err
		}
		if len(page.Data) != min(card.ReadPageSize, listed.Size-len(raw)) {
			return nil, cardNotBelieved(errors.New("a page of a card has the wrong size"))
		}
		raw = append(raw, page.Data...)
	}

	sealed, err := card.Parse(o.Node.Known().City, listed.ID, raw)
	if err != nil {
		return nil, cardNotBelieved(err)
	}
	if sealed.Digest() != listed.Digest || sealed.Version != listed.Version {
		return nil, cardNotBelieved(errors.New("it sends another card than it has listed"))
	}
	return sealed, nil
}

// sendCard stores a card in the place of replaced, which is nil if the node has no whole one.
func (o *Office) sendCard(ctx context.Context, s card.Stored, replaced *card.Head) error {
	write := card.Write{Part: card.Part{ID: s.ID(), Digest: s.Digest()}, Size: len(s.Bytes()), IsRestored: s.Mark != card.Current}
	if replaced != nil {
		write.Replaces = replaced.Digest()
	}

	for page := range slices.Chunk(s.Bytes(), card.WritePageSize) {
		write.Data = page
		if _, err := o.askCards(ctx, card.Request{Write: &write}); err != nil {
			return err
		}
		write.Offset += len(page)
	}
	return nil
}
