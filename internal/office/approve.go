package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// ShortID is how many characters of a batch's id an officer is shown, and must give.
const ShortID = 20

// Batch is a batch that waits for a second signature.
type Batch struct {
	// ID is the hash of all that the batch holds.
	ID      string
	Records []client.Proposed
	// Changes has the changes of each record. It is nil if they could not be worked out.
	Changes [][]changes.Change
	// Erases names the revisions whose texts the batch erases.
	Erases []string
	// Stuck says why this officer can't sign the batch.
	Stuck error
}

func (b *Batch) entries() (all []changes.Entry) {
	for _, r := range b.Records {
		all = append(all, changes.Entry{Statement: r.Statement, Body: r.Body})
	}
	return all
}

var errOwnBatch = errors.New("you have signed this yourself, so a colleague must approve it")

// Waiting reads and verifies the batches in the node's tray.
func (o *Office) Waiting(ctx context.Context) ([]*Batch, error) {
	var all []*Batch
	req := ticket.TrayRequest{Waiting: true}
	for range ticket.MaxBatches + 1 {
		page, err := o.tray(ctx, req)
		if err != nil || page.Next == "" {
			return all, err
		}
		b := &Batch{}
		if b.ID, err = page.Batch.ID(); err != nil {
			return nil, err
		}
		// A batch can outlive its signer's key. It must not keep the others from being signed.
		b.Records, b.Stuck = o.Node.ReadBatch(ctx, page.Batch)
		if b.Stuck == nil {
			b.Stuck = o.compare(ctx, b)
		}
		if b.Stuck != nil {
			b.Changes = nil // They may be wrong.
		} else if slices.ContainsFunc(b.Records, o.hasSigned) {
			b.Stuck = errOwnBatch
		}
		all = append(all, b)
		req.After = page.Next
	}
	// A shorter list would pass for the whole tray, and a batch that still waits would look taken back.
	return nil, outage(errors.New("the tray kept changing while it was read"), "try again, and ask who sends so many changes")
}

func (o *Office) hasSigned(r client.Proposed) bool {
	mine := declaration.KeyIDOf(o.Key.Public())
	return slices.ContainsFunc(r.Envelope.Signatures, func(s declaration.Signature) bool { return s.KeyID == mine })
}

// Batch returns the waiting batch whose ID begins with id, which has at least ShortID characters.
func (o *Office) Batch(ctx context.Context, id string) (*Batch, error) {
	all, err := o.Waiting(ctx)
	if err != nil {
		return nil, err
	}
	found := slices.DeleteFunc(all, func(b *Batch) bool { return len(id) < ShortID || !strings.HasPrefix(b.ID, id) })
	if len(found) != 1 {
		return nil, misuse(fmt.Errorf("no batch in the tray is called %q", id), "cityproof approve lists them; a colleague may have signed or rejected it")
	}
	return found[0], nil
}

// Approve signs and publishes a batch, and returns the index of its first entry. It refuses erased
// words with an *ErasedError.
func (o *Office) Approve(ctx context.Context, b *Batch) (first uint64, err error) {
	if b.Stuck != nil {
		return 0, refusal(b.Stuck, "nothing was signed; --reject takes the batch out of the tray")
	}
	list := o.ExchangeStopList(ctx)
	check := func() error { return o.checkSigned(ctx, list, nil, b.entries()...) }
	if err := check(); err != nil {
		return 0, err
	}
	problems, err := o.checkNotices(ctx, signedDrafts("", b.entries()...)) // Days may have passed since the first signature.
	if err != nil {
		return 0, err
	}
	if problems != nil {
		return 0, refusal(errors.New(problems[0].Message), "nothing was signed; reject this batch, and tell your colleague")
	}
	var signed []draft.Submission
	for _, r := range b.Records {
		e, err := r.Envelope.Countersign(o.Key.Signer())
		if err != nil {
			return 0, err
		}
		signed = append(signed, draft.Submission{Envelope: e.Format(), Body: r.Raw})
	}
	out, err := o.publishChecked(ctx, signed, list, check)
	if _, stale := errors.AsType[*client.StaleError](err); stale {
		return 0, refusal(err, "the log has changed since your colleague signed; reject this batch, and ask them to publish again")
	}
	if err != nil {
		return 0, err
	}
	return out.Placed[0].Index, nil
}

// Reject takes a batch out of the tray. The node never takes it again.
func (o *Office) Reject(ctx context.Context, b *Batch) error {
	_, err := o.tray(ctx, ticket.TrayRequest{Reject: b.ID})
	return err
}

// compare works out what a batch changes. The first officer's notice says that too, but may be wrong.
func (o *Office) compare(ctx context.Context, b *Batch) (stuck error) {
	seen := map[declaration.Subject]bool{}
	for _, r := range b.Records {
		stuck = cmp.Or(stuck, o.checkFollows(ctx, r.Statement, seen))
		if e := r.Statement.Erasure(r.Body); e != nil {
			what, err := o.erased(ctx, r.Body.GetNotice().GetAbout(), e.Leaf)
			b.Erases = append(b.Erases, what)
			stuck = cmp.Or(stuck, err)
		}
	}
	log := NewHistory(ctx, o.Node)
	b.Changes = changes.ExplainBatch(b.entries(), log)
	return cmp.Or(stuck, log.Err())
}

// checkFollows checks that st follows the newest revision in the log, and is the batch's only
// statement about its record. An old revision in front of it would otherwise pass for what it changes.
func (o *Office) checkFollows(ctx context.Context, st *declaration.Statement, seen map[declaration.Subject]bool) error {
	twice := seen[st.Subject]
	seen[st.Subject] = true
	newest, err := o.Node.Link(ctx, st.Subject.String(), 0)
	switch isNew := client.IsMissing(err); {
	case err != nil && !isNew:
		return err
	case twice:
		return fmt.Errorf("it holds %s twice", st.Subject)
	case isNew != (st.Operation == declaration.Publish) || !isNew && newest.Hash != st.Previous:
		return fmt.Errorf("%s has changed in the log since your colleague signed, so they must sign again", st.Subject)
	}
	return nil
}

// erased names the revision with a leaf. It must be of a record that the notice is about, or the notice would hide what goes.
func (o *Office) erased(ctx context.Context, about []string, leaf proof.Hash) (string, error) {
	for _, subject := range about {
		revisions, err := o.Node.History(ctx, subject, "")
		if err != nil {
			return "an unknown record", err
		}
		for _, r := range revisions {
			if r.Hash == leaf {
				return fmt.Sprintf("%s %s, revision %d", r.Statement.Subject, r.Body.GetNickname(), r.Statement.Revision), nil
			}
		}
	}
	return "an unknown record", errors.New("it erases another record than the one that it is about")
}
