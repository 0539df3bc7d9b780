package office

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file carries an erasure from its first signature to the moment when the node and its backup lack the text.

// ErasureAct is one erasure. It ends when its texts have left the log and the node's backup. Until then its
// pending file stays, and these steps finish it: Resume, a new search whose order goes out as Source, and End.
type ErasureAct struct {
	// Dir gets the pending file and the receipts. They are named after About, such as "dep/1".
	Dir, About string
}

// ColumnAct returns the act that takes a table's column back. Its files don't have the header in their names.
func ColumnAct(dir, table, header string) ErasureAct {
	return ErasureAct{Dir: dir, About: fmt.Sprintf("column/%.4x", sha256.Sum256([]byte(table+"\x00"+header)))}
}

// ColumnAmong undoes ColumnAct. It returns no header if none of the cards has that column.
func (act ErasureAct) ColumnAmong(cards []*update.Card) (table, header string) {
	for _, card := range cards {
		for _, header := range card.Headers() {
			if ColumnAct(act.Dir, card.Name, header) == act {
				return card.Name, header
			}
		}
	}
	return "", ""
}

// Source returns the source of an order's drafts.
func (act ErasureAct) Source(erases Erases, drafts ...*draft.Draft) *Source {
	s := Composed(act.Dir, "erase", act.About, drafts...)
	erases.Act = act
	s.Erases = &erases
	return s
}

// Unfinished returns the source that sends what is signed of the act.
func (act ErasureAct) Unfinished() *Source {
	s := act.Source(Erases{})
	s.resend = true
	return s
}

// Begun says what an act has done so far.
type Begun struct {
	// Receipts has the files of what is in the log, as far as they still exist.
	Receipts []string
	// IsInLog says that all that is signed has its receipt.
	IsInLog bool
	// IsPartial says that its last order had further batches, which were never signed.
	IsPartial bool

	records []pendingItem
}

// Begun returns nil unless something of the act is signed, and the act has not ended.
func (act ErasureAct) Begun() (*Begun, error) {
	s := act.Unfinished()
	signed, err := readPending(s.PendingFile())
	if signed == nil {
		return nil, err
	}

	b := &Begun{IsInLog: signed.Done == len(signed.Records), IsPartial: signed.Total > len(signed.Records), records: signed.Records}
	for _, r := range signed.Records {
		if file := s.Name + r.Receipt; r.Receipt != "" && exists(file) && !slices.Contains(b.Receipts, file) {
			b.Receipts = append(b.Receipts, file)
		}
	}
	return b, nil
}

// Records counts what the act has signed.
func (b *Begun) Records() int { return len(b.records) }

// HasOthersSince reports whether the log has a revision from some size on that is not the act's own.
func (b *Begun) HasOthersSince(ctx context.Context, node *client.Client, size uint64) (bool, error) {
	isOwn := map[uint64]bool{}
	for _, r := range b.records {
		if r.Entry != nil {
			isOwn[*r.Entry] = true
		}
	}

	city, err := ReadCity(ctx, node, nil)
	return slices.ContainsFunc(city.Records, func(r publication.Published) bool { return r.Index >= size && !isOwn[r.Index] }), err
}

// HasNotice reports whether a notice of erasure is the act's own. b may be nil.
func (b *Begun) HasNotice(notice declaration.Subject) bool {
	name := RecordName(&draft.Draft{Subject: notice})
	return b != nil && slices.ContainsFunc(b.records, func(r pendingItem) bool { return r.Name == name })
}

// Resume sends what an earlier run has signed of an act, and saves the receipts. What can't enter the log any
// more is dropped, because the next search finds its revisions again.
func (o *Office) Resume(ctx context.Context, act ErasureAct) (Receipts, error) {
	source := act.Unfinished()
	if !exists(source.PendingFile()) {
		return Receipts{}, nil
	}

	if err := o.checkNotLost(ctx, act); err != nil {
		return Receipts{}, err
	}

	plan, err := o.Prepare(ctx, source)
	if errors.Is(err, errNothingSigned) {
		return Receipts{}, nil
	}
	if err != nil {
		return Receipts{}, err
	}
	return o.Send(ctx, plan, nil)
}

// checkNotLost refuses an act whose receipts the log lacks. Only those still have the texts of its kept records.
func (o *Office) checkNotLost(ctx context.Context, act ErasureAct) error {
	begun, err := act.Begun()
	if begun == nil {
		return err
	}
	lost, err := FindLost(ctx, o.Node, begun.Receipts)
	if len(lost) == 0 || err != nil {
		return err
	}
	return refusal(errors.New("the log has lost a part of this erasure, as after a restore"),
		"run cityproof resend, and then the same command again, which finishes the erasure")
}

// These say what an erasure that is in the log still waits for.
var (
	ErrNotFinal = errors.New("the notice of erasure is not final yet, so the node still has the text")
	ErrNotSaved = errors.New("the node's backup or its pages may still have the erased text")
)

// End waits until the node and its backup lack the texts of an act, and then removes the pending file.
func (o *Office) End(ctx context.Context, act ErasureAct, wait time.Duration) error {
	if err := o.AwaitErased(ctx, wait); err != nil {
		return err
	}
	return os.Remove(act.Unfinished().PendingFile())
}

// AwaitErased waits until the node and its pages have obeyed its notices of erasure, and it has saved its backup
// since. It always asks once. Its errors wrap ErrNotFinal or ErrNotSaved.
func (o *Office) AwaitErased(ctx context.Context, wait time.Duration) error {
	const pause = 250 * time.Millisecond
	const again = "then run the same command again, which finishes the erasure"
	deadline := time.Now().Add(wait)
	for {
		page, err := o.tray(ctx, ticket.TrayRequest{Saved: true})
		isLate := !time.Now().Before(deadline)
		switch {
		case err != nil:
			return Outage.With(Retry, fmt.Errorf("%w, because the node's tray can't be asked: %w", ErrNotSaved, err),
				"ask the operator whether a proxy blocks POST /api/v1/tray; "+again)
		case page.Saved == ticket.IsSaved:
			return nil
		case page.Saved == "":
			return outage(fmt.Errorf("%w, and the node is too old to tell", ErrNotSaved), "ask the operator to upgrade the node; "+again)
		case isLate && page.Saved == ticket.IsErasing:
			return outage(ErrNotFinal, "ask the operator which witnesses are silent; "+again)
		case isLate:
			return outage(ErrNotSaved, "wait, or ask the operator what cityproof-node status says of the backup; "+again)
		}

		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return outage(fmt.Errorf("%w: %w", ErrNotSaved, ctx.Err()), "wait a while, and "+again)
		}
	}
}
