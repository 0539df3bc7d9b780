package office

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file exchanges the stop list between a folder and the node's tray.

// StopList is a city's stop list after an exchange.
type StopList struct {
	*stoplist.List
	// Unshared says why the node may lack some of the entries, and have others. It is nil after a whole exchange.
	Unshared error
	// Unsure is set if the node's list can't be read, or a list is damaged and no whole one was there to mend it.
	// Prepare then refuses all but withdrawals and erasures.
	Unsure error

	// digest is that of the node's list, all of which this one has. It is empty if the node's was not read.
	digest string
	in     Folder // that has the copy
}

var (
	errNoKey      = errors.New("no key is open")
	errNodeDamage = errors.New("the stop list in the node's tray is damaged")
)

// ExchangeStopList gives the node's tray and the copy in Home the entries that each lacks, after adding
// some new ones. It never fails: without the node's answer the list is Unsure, and Warn hears of that.
// An office without a Key reads the copy, and changes nothing.
func (o *Office) ExchangeStopList(ctx context.Context, add ...stoplist.Entry) *StopList {
	return o.exchange(ctx, o.Home, add)
}

func (o *Office) exchange(ctx context.Context, in Folder, add []stoplist.Entry) *StopList {
	file := in.StopList(o.Node.Known().City)
	own, unread := file.Read()
	if o.Key == nil {
		if unread != nil {
			o.warn(fmt.Sprintf("%v. Publishing would mend it from the node's list.", unread))
		}
		return &StopList{List: own, Unshared: errNoKey}
	}
	// What a folder has left out itself says nothing about what the node's list has lost.
	canMend := unread == nil && slices.ContainsFunc(own.All(), func(e stoplist.Entry) bool { return !own.IsSettled(e.ID) })
	theirs, isNodeDamaged, unshared := o.readStopList(ctx, own)
	isShut := o.isTrayShut(unshared)
	own.Merge(theirs.All()...)
	stamped := stopfile.Stamp(own, add, o.Now())
	own.Merge(stamped...)
	isWhole := unshared == nil && !isNodeDamaged
	saved := own.All()
	if !isWhole && !canMend { // A part of the node's list would later pass for a whole copy.
		saved = stamped
	}
	o.saveStopList(file, saved, isWhole && unread != nil)
	digest := ""
	if unshared == nil {
		digest = theirs.Digest()
		unshared = o.addToStopList(ctx, theirs.Lacks(own.All()), isNodeDamaged && canMend)
	}
	if unshared == nil {
		digest = own.Digest()
	}
	out := &StopList{List: own, Unshared: unshared, digest: digest, in: in}
	switch {
	case unread != nil && !isWhole:
		out.Unsure = outage(fmt.Errorf("%w, and the node's list can't replace it: %w", unread, cmp.Or(unshared, errNodeDamage)),
			"restore that file from a backup or a colleague's folder; if you remove it, erased words that only it knew can be published again")
	case isNodeDamaged && !canMend:
		out.Unsure = outage(errNodeDamage,
			"publish once from a folder that has the list, which mends it; if there is none, ask the operator to remove the file that the node's log names")
	case isShut:
		out.Unsure = shutTray(unshared)
		o.warn(fmt.Sprintf("the stop list was not exchanged with the node (%v). Only withdrawals and erasures can be signed.", unshared))
	case unshared != nil:
		o.warn(fmt.Sprintf("the stop list was not exchanged with the node (%v). Only this folder's copy keeps erased words and left-out rows from being published.", unshared))
	case isNodeDamaged:
		o.warn("the stop list in the node's tray was damaged, and is refilled from this folder. What only other folders know returns when they next publish.")
	}
	return out
}

// saveStopList adds entries to the folder's copy. With mend, they are all that the node has.
func (o *Office) saveStopList(file stopfile.File, entries []stoplist.Entry, mend bool) {
	err := file.Merge(entries)
	if err == nil && mend {
		err = file.Mend()
	}
	switch {
	case err != nil:
		o.warn(fmt.Sprintf("this folder's copy of the stop list is not up to date (%v).", err))
	case mend:
		o.warn(fmt.Sprintf("this folder's copy of the stop list was damaged, and is refilled from the node. The damaged one is kept as %s, which you may delete.", file.Path+stopfile.ExtDamaged))
	}
}

func (o *Office) warn(text string) {
	if o.Warn != nil {
		o.Warn(text)
	}
}

// askStopList sends one request.
func (o *Office) askStopList(ctx context.Context, req stoplist.Request) (*stoplist.Page, error) {
	asked, err := json.Marshal(req)
	if err != nil {
		return nil, err
	}
	page, err := o.tray(ctx, ticket.TrayRequest{Stop: asked})
	if err != nil {
		return nil, err
	}
	var answer stoplist.Page
	if err := json.Unmarshal(page.Stop, &answer); err != nil {
		return nil, fmt.Errorf("the node's answer is wrong: %w", err)
	}
	return &answer, nil
}

// readStopList returns the node's list, which is own if they are the same. With an error it returns the pages before it.
func (o *Office) readStopList(ctx context.Context, own *stoplist.List) (theirs *stoplist.List, isDamaged bool, _ error) {
	const shortestLine = 30
	theirs = stoplist.New(own.City)
	req := stoplist.Request{Digest: own.Digest()}
	for range stoplist.MaxBytes / shortestLine / stoplist.PageSize {
		page, err := o.askStopList(ctx, req)
		if err != nil {
			return theirs, isDamaged, err
		}
		isDamaged = isDamaged || page.IsDamaged
		if page.Digest == req.Digest {
			page.Entries = own.All()
		}
		for _, e := range page.Entries {
			if err := e.Check(); err != nil {
				return theirs, isDamaged, fmt.Errorf("the node's answer is wrong: %w", err)
			}
			theirs.Merge(e)
		}
		if page.Next == "" {
			return theirs, isDamaged, nil
		}
		req.After = page.Next
	}
	return theirs, isDamaged, errors.New("the node sends more entries than a list holds")
}

// addToStopList sends entries in as many requests as they need. With mend, the last one has the node
// set its damaged list aside.
func (o *Office) addToStopList(ctx context.Context, entries []stoplist.Entry, mend bool) error {
	for len(entries) > 0 || mend {
		n, size := 0, 0
		for ; n < len(entries); n++ {
			text, _ := json.Marshal(entries[n]) // It has only texts and numbers.
			size += len(text) + len(",")
			if size > stoplist.MaxRequest {
				break
			}
		}
		isLast := n == len(entries)
		if _, err := o.askStopList(ctx, stoplist.Request{Add: entries[:n], Mend: mend && isLast}); err != nil || isLast {
			return err
		}
		entries = entries[n:]
	}
	return nil
}
