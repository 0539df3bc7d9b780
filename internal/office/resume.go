package office

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

var errNothingSigned = errors.New("nothing of this draft is signed")

// resume loads the records that an earlier run signed for a source and did not finish sending. It
// returns the drafts that are still to be signed.
func (o *Office) resume(ctx context.Context, p *Part) (rest []*draft.Draft, err error) {
	if err := o.readSigned(ctx, p); err != nil {
		return nil, err
	}
	if p.signed == nil && p.resend { // It is an ordinary draft again.
		return nil, errors.Join(errNothingSigned, os.Remove(p.PendingFile()))
	}
	if p.signed == nil {
		return p.Drafts, nil
	}
	p.signed.Total = max(p.signed.Total, len(p.signed.Records), len(p.Drafts))
	if p.Erases != nil { // Its drafts are what a new search has left.
		return p.Drafts, nil
	}
	edited, rest := p.Edited(), slices.Clone(p.Drafts)
	for _, r := range p.signed.Records {
		i := r.Draft - 1
		if i < 0 {
			continue
		}
		// An unchanged file gives other drafts if some of its records have been made private.
		mayDiffer := edited || p.signed.Version == pendingInBatches && i < len(rest) && p.Drafts[i].Operation == declaration.Publish
		if mayDiffer && (i >= len(rest) || p.Drafts[i].Nickname() != "" && p.Drafts[i].Nickname() != r.Name) {
			return nil, misuse(fmt.Errorf("%s has changed since %s was written", p.File, p.PendingFile()),
				"undo the change and run again, or check the log with cityproof show, then remove "+p.PendingFile()+
					". A change that waits for a second officer stays in the tray until cityproof approve ID --reject")
		}
		if i < len(rest) { // There are more records than drafts if notices of amendments were signed too.
			rest[i] = nil
		}
	}
	return slices.DeleteFunc(rest, func(d *draft.Draft) bool { return d == nil }), nil
}

// Abandon ends a composed source that is partly in the log, for a caller that works out the rest
// anew. It saves the missing receipts, removes the pending file, and publishes nothing. It leaves a
// source alone of which nothing has arrived, or which waits for a second signature.
func (o *Office) Abandon(ctx context.Context, pendingFile string) (Receipts, error) {
	p := &Part{Source: Shown(pendingFile, nil, nil)}
	if err := o.readSigned(ctx, p); err != nil || p.signed == nil {
		return Receipts{}, err
	}
	s := &sending{Office: o, plan: &Plan{stops: &StopList{}}, placed: map[declaration.Subject]proof.Hash{}}
	if p.signed.arrived {
		p.signed.Total = max(p.signed.Total, len(p.signed.Records))
		if err := s.sendSigned(ctx, p); err != nil {
			return s.receipts, err
		}
	}
	if p.signed.Done == 0 || p.signed.Held {
		return s.receipts, nil
	}
	return s.receipts, os.Remove(pendingFile)
}

// readSigned reads a part's pending file, asks the log what became of the records without a receipt,
// and leaves out those that must be signed again.
func (o *Office) readSigned(ctx context.Context, p *Part) (err error) {
	file := p.PendingFile()
	if p.signed, err = readPending(file); p.signed == nil {
		return err
	}
	left := p.signed
	var open []*declaration.Signed
	for _, r := range left.Records[left.Done:] {
		signed, err := declaration.ParseSigned(r.Envelope)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		if log := o.Node.Known().Origin; signed.Statement.Log != log {
			return misuse(fmt.Errorf("%s was signed for the log %s, and this is %s", file, signed.Statement.Log, log),
				"the city's log has moved, or this is another city's node; check the log with cityproof show, then remove "+file)
		}
		open = append(open, signed)
	}
	if len(open) > 0 {
		err = o.settle(ctx, p, open)
	}
	if len(left.Records) == 0 {
		p.signed = nil
	}
	return err
}

// settle finds out whether a signed batch is in the log, can still get there, or must be signed again.
func (o *Office) settle(ctx context.Context, p *Part, open []*declaration.Signed) error {
	left := p.signed
	absent, err := o.isAbsent(ctx, open[0].Statement) // A batch enters the log whole.
	if !absent {
		left.arrived = err == nil
		return err
	}
	again, err := o.mustSignAgain(ctx, left, open)
	if err != nil {
		return err
	}
	if again {
		// The node may have been at work on this very batch, which would then have taken the numbers.
		if absent, err = o.isAbsent(ctx, open[0].Statement); absent {
			left.dropOpen()
		}
		left.arrived = !absent && err == nil
		return err
	}
	for i, signed := range open {
		body, err := declaration.ParseBody(left.Records[left.Done+i].Body)
		if err != nil {
			return fmt.Errorf("%s: %w", p.PendingFile(), err)
		}
		p.underway = append(p.underway, changes.Entry{Statement: signed.Statement, Body: body})
	}
	return nil
}

// maxAge is how long after its signing the node takes a statement (rule V-07).
const maxAge = 5 * time.Minute

// mustSignAgain reports whether a batch that the log lacks can never enter it: its key may not
// publish, it is too old, or a colleague has taken one of its numbers.
func (o *Office) mustSignAgain(ctx context.Context, left *pending, open []*declaration.Signed) (bool, error) {
	mayPublish := false
	for _, key := range o.Node.Known().Publishers {
		mayPublish = mayPublish || declaration.KeyIDOf(key) == open[0].Envelope.Signatures[0].KeyID
	}
	if !mayPublish || left.Held {
		return !mayPublish, nil
	}
	if o.Now().Sub(open[0].Statement.DeclaredAt) > maxAge {
		// The answer that it waits may have been lost. An error does no harm, because the tray
		// refuses a second batch about the same records.
		held, _ := o.inTray(ctx, left)
		return held == nil, nil
	}
	asked := map[declaration.Kind]bool{}
	for _, signed := range open {
		if s := signed.Statement; s.Operation == declaration.Publish && !asked[s.Subject.Kind] {
			asked[s.Subject.Kind] = true
			if _, err := o.Node.Link(ctx, s.Subject.String(), 1); !client.IsMissing(err) {
				return err == nil, err
			}
		}
	}
	return false, nil
}

// isAbsent reports whether the log lacks a statement.
func (o *Office) isAbsent(ctx context.Context, s *declaration.Statement) (bool, error) {
	rec, err := o.Node.Revision(ctx, s.Subject.String(), "", s.Revision)
	if client.IsMissing(err) {
		return true, nil
	}
	return err == nil && rec.Statement.BodySHA256 != s.BodySHA256, err
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// modified returns a file's modification time, or the zero time if it is unknown.
func modified(file string) time.Time {
	info, err := os.Stat(file)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
