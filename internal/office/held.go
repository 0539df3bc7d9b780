package office

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file follows a draft from the first officer's signature to the second.

// ErrReturned says that a batch has left the tray unpublished. Its file is a draft again.
var ErrReturned = errors.New("it got no second signature")

// AwaitsSecond reports whether the node has put a file's batch into its tray for a second signature.
func AwaitsSecond(file string) bool {
	signed, _ := readPending(nameOf(file) + extPending) // Prepare reports a damaged file.
	return signed != nil && signed.Held && len(signed.Records) > signed.Done
}

// Follow returns nil if a file's batch is in the log by now, and otherwise client.ErrWaiting or
// ErrReturned. With takeBack it first takes the batch out of the tray.
func (o *Office) Follow(ctx context.Context, file string, takeBack bool) error {
	path := nameOf(file) + extPending
	signed, err := readPending(path)
	if signed == nil || len(signed.Records) == signed.Done {
		return err
	}
	first, err := declaration.ParseSigned(signed.Records[signed.Done].Envelope)
	if err != nil {
		return err
	}
	// A colleague's signature moves the batch from the tray to the log, so the tray is asked first.
	held, err := o.inTray(ctx, signed)
	if err != nil {
		return err
	}
	if held != nil {
		if !takeBack {
			return client.ErrWaiting
		}
		if err := o.Reject(ctx, held); err != nil {
			return err
		}
	}
	if absent, err := o.isAbsent(ctx, first.Statement); !absent {
		return err
	}
	signed.dropOpen()
	return cmp.Or(signed.write(path), ErrReturned)
}

// inTray returns the waiting batch that holds the records without a receipt, or nil.
func (o *Office) inTray(ctx context.Context, signed *pending) (*Batch, error) {
	var mine ticket.Batch
	for _, r := range signed.Records[signed.Done:] {
		mine = append(mine, ticket.Declaration{Envelope: r.Envelope, Body: r.Body})
	}
	id, err := mine.ID()
	if err != nil {
		return nil, err
	}
	all, err := o.Waiting(ctx)
	if i := slices.IndexFunc(all, func(b *Batch) bool { return b.ID == id }); i >= 0 {
		return all[i], err
	}
	return nil, err
}
