package office

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file changes what the city remembers in private of its erasures, and finds the erasures that it
// has forgotten: those of earlier releases, and those of a stop list that was lost.

// Erases is what an order takes away, beside the revisions that its notices name.
type Erases struct {
	// Stops are the entries that the order adds to the stop list.
	Stops []stoplist.Entry
	// Column is the one that the order takes back, or nil.
	Column *update.Column
	// Act is set by ErasureAct.Source.
	Act ErasureAct
}

// erasing is one change of that memory.
type erasing struct {
	// records are those that lose a revision, or whose entries are deleted.
	records []string
	// notices are settled by this change, with the words or without them.
	notices      []stoplist.Notice
	add, forget  []stoplist.Entry
	isForgetting bool
}

// noteErasing makes a change in the cards and then in the stop list, in a folder and on the node. So whoever meets the
// new list at the door also finds the new cards. Every erasure passes through it before it is signed, and so do GiveWords
// and Forget. The error says that the node was not told, which the folder's next exchange makes up for, or that the
// folder's copy could not be changed.
func (o *Office) noteErasing(ctx context.Context, in Folder, e erasing) (*StopList, error) {
	city := o.Node.Known().City
	if err := in.StopList(city).Merge(stoplist.Deleting(e.forget)); err != nil && e.forget != nil {
		return nil, err
	}
	unsaved := o.eraseInCards(ctx, e)

	add := slices.Clone(e.add)
	for _, n := range e.notices {
		add = append(add, n.Entry(city))
	}
	list := o.exchange(ctx, in, add)
	if err := list.Unshared; err != nil {
		return list, outage(fmt.Errorf("the stop list is changed in this folder, but not yet on the node: %w", err), "the next publication from this folder tells the node")
	}

	if unsaved != nil && !errors.Is(unsaved, ErrNoCards) {
		o.warn(fmt.Sprintf("The cards of the town's tables may still have a header or fingerprints of what is erased: %v.", unsaved))
	}
	return list, nil
}

// eraseInCards makes a change in each card that it concerns. Saving a card vouches for it, so one that no
// officer has confirmed stays as it is.
func (o *Office) eraseInCards(ctx context.Context, e erasing) error {
	if e.records == nil {
		return nil
	}
	cards, err := o.Tables(ctx)
	if err != nil || len(cards) == 0 {
		return err
	}
	city, err := ReadCity(ctx, o.Node, nil)
	if err != nil {
		return err
	}
	log := update.Log{Records: city.Records, Revision: city.Revision, Cards: cards}
	if err := update.Link(log); err != nil {
		return err
	}

	words := stoplist.New(o.Node.Known().City)
	stamped := stopfile.Stamp(words, e.add, o.Now())
	words.Merge(stamped...)
	scanner := words.Scanner()
	hasWords := func(text string) bool { return scanner != nil && scanner.Find(text) != nil }

	var failed []error
	for _, t := range cards {
		before := t.Format()
		if e.isForgetting {
			t.Forget(e.records, log)
		} else {
			t.Erase(e.records, hasWords)
		}

		switch {
		case bytes.Equal(before, t.Format()):
		case t.IsVouched:
			failed = append(failed, o.saveTable(ctx, t))
		default:
			failed = append(failed, fmt.Errorf("no officer has confirmed the card of %q; update that table, and then repeat this", t.Name))
		}
	}
	return errors.Join(failed...)
}

// noteOrders calls noteErasing if a part orders an erasure. Once the text is gone, nobody could make its entries
// again. Only the card of a column holds the order up, because the next update would bring that column back. Other
// folders' scripts stop while the node lacks the entries.
func (s *sending) noteOrders(ctx context.Context, p *Part) error {
	erases := cmp.Or(p.Erases, &Erases{})
	e := erasing{add: erases.Stops}
	for _, d := range p.Unsigned {
		if n, ok := stoplist.NoticeOf(d.Body, s.Now()); ok {
			e.notices = append(e.notices, n)
			e.records = append(e.records, n.About[0])
		}
	}
	if e.notices == nil || s.SkipsStopList {
		return nil
	}
	if err := saveRewritten(p); err != nil {
		return err
	}

	if erases.Column != nil {
		e.records = nil // The card has what it needs of them.
		card, err := erases.Column.CardAfter(p.Unsigned)
		if err != nil {
			return err
		}
		if err := s.saveTable(ctx, card); err != nil {
			return err
		}
	}
	list, _ := s.noteErasing(ctx, cmp.Or(s.Home, p.Folder), e) // The exchange has warned.
	s.plan.stops = list
	return s.recheck(ctx)
}

// saveRewritten writes the files that an order has made for its kept records beside its receipts. No other copy
// exists, and Resend needs one after a restore.
func saveRewritten(p *Part) error {
	if p.Erases == nil {
		return nil
	}
	for _, d := range p.Unsigned {
		for _, file := range d.Files {
			if file.Content == nil {
				continue
			}
			if err := writePublic(fmt.Sprintf("%s.%.4x.attachment", p.Name, file.SHA256), file.Content); err != nil {
				return err
			}
		}
	}
	return nil
}

// GiveWords puts on the stop list the words that were erased from a record earlier.
func (o *Office) GiveWords(ctx context.Context, record, words string) error {
	entry, ok := stoplist.WordsEntry(o.Node.Known().City, record, words)
	if !ok {
		return misuse(errors.New("the words have no letter or digit"), "give the name that was erased")
	}
	notices, err := o.readNotices(ctx)
	if err != nil {
		return err
	}

	notices = slices.DeleteFunc(notices, func(n stoplist.Notice) bool { return !n.IsAbout(record) })
	_, err = o.noteErasing(ctx, o.Home, erasing{records: []string{record}, notices: notices, add: []stoplist.Entry{entry}})
	return err
}

// Forget deletes entries from the stop list in Home and on the node, and waives the words of the erasures
// from their records and from some others. Other folders follow at their next exchange.
func (o *Office) Forget(ctx context.Context, entries []stoplist.Entry, records ...string) error {
	notices, err := o.readNotices(ctx)
	if err != nil {
		return err
	}

	records = slices.Clone(records)
	for _, e := range entries {
		if e.Kind.IsErased() {
			records = append(records, e.Of)
		}
	}
	notices = slices.DeleteFunc(notices, func(n stoplist.Notice) bool { return !n.IsAbout(records...) })
	_, err = o.noteErasing(ctx, o.Home, erasing{records: records, notices: notices, forget: entries, isForgetting: true})
	return err
}

// Unlisted returns the log's notices of erasure of which a list has no entry.
func (o *Office) Unlisted(ctx context.Context, list *stoplist.List) ([]stoplist.Notice, error) {
	notices, err := o.readNotices(ctx)
	return list.Unknown(notices), err
}

func (o *Office) readNotices(ctx context.Context) (notices []stoplist.Notice, _ error) {
	err := o.Node.Records(ctx).Erasures(ctx, func(r *client.Record) error {
		if n, ok := stoplist.NoticeOf(r.Body, r.Statement.DeclaredAt); ok {
			notices = append(notices, n)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("reading the city's notices of erasure: %w", err)
	}
	return notices, nil
}

// checkUnlisted stops a script while the list may lack some erased words. A person is warned, because she
// reads what she signs.
func (o *Office) checkUnlisted(ctx context.Context, list *stoplist.List) error {
	const mostNamed = 10
	notices, err := o.Unlisted(ctx, list)
	if err != nil || len(notices) == 0 {
		return err
	}

	records := stoplist.RecordsOf(notices)
	names := strings.Join(records[:min(len(records), mostNamed)], ", ")
	if len(records) > mostNamed {
		names += fmt.Sprintf(" and %d more", len(records)-mostNamed)
	}
	err = fmt.Errorf("the stop list lacks the words that were erased from %s, so they could be published again", names)
	hint := fmt.Sprintf(`for each, give them with cityproof erase %[1]s --keep-without "WORDS", or waive them with cityproof erase --forget %[1]s. `+
		"If a colleague's folder has the list, cityproof erase --forget there refills the node's", records[0])

	if o.Ask != nil {
		o.warn(fmt.Sprintf("%v; %s.", err, hint))
		return nil
	}
	return misuse(err, "nothing was signed; "+hint)
}
