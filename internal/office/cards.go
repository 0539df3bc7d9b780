package office

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/register/card"
)

// This file decides which card of a table counts: the one in the node's tray, or the folder's copy.
// register/card/FORMAT.md has the rules as a table.

var (
	// ErrNoCards means that the node is of a release that keeps no cards.
	ErrNoCards = errors.New("the node is too old to keep the cards of tables")
	// ErrCardChanged means that the node has another version of a card than the one that was read.
	ErrCardChanged = errors.New("somebody has changed the table's card meanwhile")
)

// Cards returns all cards of the city, by name. It puts back those of which the copy in Home is
// later than the node's, and refreshes the other copies. If nothing has changed, that takes one
// request. An office without a Key returns the copies, and changes nothing.
func (o *Office) Cards(ctx context.Context) (cards []*card.Card, err error) {
	if o.Key == nil {
		if cards, err = o.Home.Cards(o.Node.Known().City); err != nil {
			return nil, outage(err, "run it once with the key, which replaces this folder's copy with the node's card")
		}
		return cards, nil
	}

	settled, err := o.settledCards(ctx)
	if err != nil {
		return nil, err
	}
	return openCards(settled)
}

// SignCardsAnew lets the officer take over the cards that some keys have signed, before or after
// those are retired. agrees gets the tables' names, and is not called if there are none. A card that
// came from a backup or is contested is left out, because nobody has answered for it since.
func (o *Office) SignCardsAnew(ctx context.Context, retired []ed25519.PublicKey, agrees func(tables []string) (bool, error)) error {
	settled, err := o.settledCards(ctx)
	if err != nil {
		return err
	}
	cards, err := openCards(slices.DeleteFunc(settled, func(s card.Stored) bool {
		return s.Mark == card.Restored || s.Mark == card.Contested || !hasKey(retired, s.Key)
	}))
	if err != nil || len(cards) == 0 {
		return err
	}

	var tables []string
	for _, c := range cards {
		tables = append(tables, c.Table)
	}
	if yes, err := agrees(tables); err != nil || !yes {
		return err
	}

	for _, c := range cards {
		if err := o.SaveCard(ctx, c); err != nil {
			return err
		}
	}
	return nil
}

func (o *Office) settledCards(ctx context.Context) (settled []card.Stored, err error) {
	const tries = 3 // A colleague may save a card while it is read.
	for range tries {
		if settled, err = o.exchangeCards(ctx); !errors.Is(err, ErrCardChanged) {
			break
		}
	}
	return settled, err
}

// openCards unpacks cards, and sorts them by name.
func openCards(settled []card.Stored) (cards []*card.Card, _ error) {
	for _, stored := range settled {
		c, err := stored.Open()
		if err != nil {
			return nil, cardNotBelieved(err)
		}
		cards = append(cards, c)
	}

	slices.SortFunc(cards, func(a, b *card.Card) int { return strings.Compare(a.Table, b.Table) })
	return cards, nil
}

// SaveCard signs a card and stores it as the version after c.Version, which is 0 for a new table. It
// fails with ErrCardChanged if the node has another. Otherwise it sets c.Version and c.IsVouched: the
// signature vouches for all of the content, so the officer must have seen a card that was not vouched.
func (o *Office) SaveCard(ctx context.Context, c *card.Card) error {
	if o.Key == nil {
		return misuse(errNoKey, "a table's card is signed with an officer's key: give --key")
	}
	if err := card.CheckName(c.Table); err != nil {
		return misuse(err, "give the table another name")
	}

	copies := o.Home.CardCopies(o.Node.Known().City)
	replaced, err := o.replacedCard(ctx, copies, c)
	if err != nil {
		return err
	}

	var write card.WriteID
	_, _ = rand.Read(write[:]) // It never fails.
	sealed, err := card.Seal(copies.City, c.Table, c.Content, replaced, write, o.Key.Signer())
	if errors.Is(err, card.ErrTooLarge) {
		return refusal(err, "divide the table")
	}
	if err != nil {
		return err
	}

	stored := card.Stored{Sealed: sealed, Mark: card.Current}
	if err := o.sendCard(ctx, stored, replaced); err != nil {
		return err
	}

	o.keepCopy(copies, stored)
	c.Version = sealed.Version
	c.IsVouched = true
	c.MayBeOutdated = false
	return nil
}

// replacedCard returns the head of the card that c was read from, or nil for a new table.
func (o *Office) replacedCard(ctx context.Context, copies cardfile.Dir, c *card.Card) (*card.Head, error) {
	id := card.IDOf(copies.City, c.Table)
	own, unread := copies.Read(id)
	switch {
	case unread == nil && own.Version == c.Version:
		return &own.Head, nil
	case unread == nil && own.Version > c.Version:
		return nil, cardChanged()
	}

	listing, err := o.askCards(ctx, card.Request{})
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(listing.Cards, func(l card.Listed) bool { return l.ID == id })
	switch {
	case i < 0 && c.Version == 0:
		return nil, nil
	case i >= 0 && listing.Cards[i].Digest == "":
		return nil, cardDamagedOnNode(id)
	case i < 0 || listing.Cards[i].Version != c.Version:
		return nil, cardChanged()
	}

	theirs, err := o.fetchCard(ctx, listing.Cards[i])
	if err != nil {
		return nil, err
	}
	return &theirs.Head, nil
}

func (o *Office) exchangeCards(ctx context.Context) (settled []card.Stored, _ error) {
	copies := o.Home.CardCopies(o.Node.Known().City)
	copies.RemoveLeftovers()
	ids, err := copies.IDs()
	if err != nil {
		return nil, outage(err, "let this user read that folder, or remove it: the node's cards refill it")
	}

	listing, err := o.askCards(ctx, card.Request{})
	if err != nil {
		return nil, err
	}
	listed := map[card.ID]card.Listed{}
	for _, id := range ids {
		listed[id] = card.Listed{ID: id} // The node lacks it, unless the listing has it.
	}
	for _, l := range listing.Cards {
		listed[l.ID] = l
	}

	var usage card.Usage
	for _, id := range slices.Sorted(maps.Keys(listed)) {
		stored, err := o.settleCard(ctx, copies, listed[id], listing.Officers)
		if err != nil {
			return nil, err
		}
		if !usage.Add(stored.Sealed) {
			return nil, cardNotBelieved(errors.New("it sends more cards than a city may have"))
		}
		settled = append(settled, stored)
	}
	return settled, nil
}

// settleCard makes the node and the folder agree on one table's card, and returns that.
func (o *Office) settleCard(ctx context.Context, copies cardfile.Dir, listed card.Listed, officers []ed25519.PublicKey) (settled card.Stored, err error) {
	own, unread := copies.Read(listed.ID)
	switch {
	case listed.Digest != "":
		settled, err = o.compareCard(ctx, own, listed)
	case unread == nil:
		settled, err = o.putCardBack(ctx, own, nil, own.Version == listed.Version)
	case errors.Is(unread, fs.ErrNotExist):
		err = cardDamagedOnNode(listed.ID)
	default:
		err = outage(fmt.Errorf("%w, and the node has no whole card to replace it", unread),
			"import once from a colleague's folder that has the card, which puts it back; if there is none, remove that file, and the table's columns and rows are decided anew")
	}
	if err != nil {
		return settled, err
	}

	if settled.Mark == card.Current && !o.isOfficer(settled.Key, officers) {
		settled.Mark = card.Foreign
	}
	if settled != own {
		o.keepCopy(copies, settled)
	}
	return settled, nil
}

// compareCard is settleCard for a card that the node has whole. own is zero without a whole copy.
func (o *Office) compareCard(ctx context.Context, own card.Stored, listed card.Listed) (_ card.Stored, err error) {
	theirs := card.Stored{Sealed: own.Sealed, Mark: card.Current}
	if listed.IsRestored {
		theirs.Mark = card.Restored
	}

	if own.Sealed == nil || own.Digest() != listed.Digest {
		if theirs.Sealed, err = o.fetchCard(ctx, listed); err != nil {
			return theirs, err
		}
	}

	switch {
	case own.Sealed == nil:
	case own.Follows(&theirs.Head):
		return o.putCardBack(ctx, own, &theirs.Head, false)
	case own.Mark == card.Contested: // Only a save from this folder ends that.
		theirs.Mark = card.Contested
	case own.Digest() != theirs.Digest() && !theirs.Follows(&own.Head):
		// The node had lost this folder's write, and a colleague has written since. Putting the copy
		// back would undo her decisions, but her card lacks those that were made here.
		theirs.Mark = card.Contested
	}
	return theirs, nil
}

// putCardBack sends a folder's copy to the node. A node that has lost one write may have lost a colleague's
// later one too. So the copy stays vouched only if isLatest: the damaged card still shows the copy's version.
func (o *Office) putCardBack(ctx context.Context, own card.Stored, replaced *card.Head, isLatest bool) (card.Stored, error) {
	if own.Mark == card.Foreign { // Its key is judged anew.
		own.Mark = card.Current
	}
	if own.Mark == card.Current && !isLatest {
		own.Mark = card.Restored
	}
	return own, o.sendCard(ctx, own, replaced)
}

// isOfficer reports whether a key may sign for the city today. The node's word can only end a key:
// it takes the trusted keys, or the officer's own, to vouch for one.
func (o *Office) isOfficer(key ed25519.PublicKey, byNodesWord []ed25519.PublicKey) bool {
	return hasKey(byNodesWord, key) && (key.Equal(o.Key.Signer().Public()) || o.Node.TrustsPublisher(key))
}

func hasKey(keys []ed25519.PublicKey, key ed25519.PublicKey) bool {
	return slices.ContainsFunc(keys, func(k ed25519.PublicKey) bool { return k.Equal(key) })
}

// keepCopy replaces the folder's copy. The node has the card, so a failure only costs a warning.
func (o *Office) keepCopy(copies cardfile.Dir, s card.Stored) {
	if saved, err := copies.Read(s.ID()); err == nil && saved.Follows(&s.Head) {
		return // A colleague at the same served desk was faster.
	}

	if err := copies.Write(s); err != nil {
		if s.Mark != card.Contested { // Otherwise the former copy is all that tells of the conflict.
			_ = os.Remove(copies.File(s.ID())) // It may hold erased words. The warning names it in any case.
		}
		o.warn(fmt.Sprintf("this folder's copy of a table's card, %s, is not up to date (%v).", copies.File(s.ID()), err))
	}
}

func cardChanged() error {
	return Refusal.With(Reread, ErrCardChanged, "run it again, which reads the newest card")
}

func cardDamagedOnNode(id card.ID) error {
	return outage(fmt.Errorf("the card %s in the node's tray is damaged, and this folder has no copy of it", id),
		"import once from a folder that has the card, which mends it; if there is none, ask the operator to remove the file that the node's log names, and the table's columns and rows are decided anew")
}

func cardNotBelieved(err error) error {
	return refusal(fmt.Errorf("the node's answer about the tables' cards is wrong: %w", err), "tell the node's operator; no table can be imported until the node serves the cards as they were signed")
}
