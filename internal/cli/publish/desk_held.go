package publish

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/desk"
)

// This file follows a draft from the first officer's signature to the second.

func pendingFileOf(draft string) string {
	return strings.TrimSuffix(draft, filepath.Ext(draft)) + ".pending"
}

// IsHeld implements desk.Office.
func (o *office) IsHeld(file string) bool {
	signed, _ := readPending(pendingFileOf(file)) // Publish reports a damaged file.
	return signed != nil && signed.Held && signed.Done == 0 && len(signed.Records) > 0
}

// FollowHeld implements desk.Office.
func (o *office) FollowHeld(ctx context.Context, file string, takeBack bool, passphrase string) error {
	signed, err := readPending(pendingFileOf(file))
	if signed == nil || len(signed.Records) == 0 {
		return o.explain(err)
	}
	var mine ticket.Batch
	for _, r := range signed.Records {
		mine = append(mine, ticket.Declaration{Envelope: r.Envelope, Body: r.Body})
	}
	id, err := mine.ID()
	first, unread := declaration.ParseSigned(mine[0].Envelope)
	if err = cmp.Or(err, unread); err != nil {
		return err
	}
	// A colleague's signature moves the batch from the tray to the log, so the tray is asked first.
	return o.withWaiting(ctx, passphrase, func(p *publisher, all []*batch) error {
		if i := slices.IndexFunc(all, func(b *batch) bool { return b.id == id }); i >= 0 {
			if !takeBack {
				return desk.ErrWaiting
			}
			if err := p.reject(ctx, o.a, all[i]); err != nil {
				return err
			}
		}
		if absent, err := p.isAbsent(ctx, first.Statement); !absent {
			return err
		}
		return cmp.Or(os.Remove(pendingFileOf(file)), desk.ErrReturned)
	})
}
