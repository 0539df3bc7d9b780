package audit

import (
	"context"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// UpdateOwn is Update for a head that only the log has signed, which is what a publisher must go by.
// r is nil for a lone log. With it, an entry by a key that had ended keeps its place in its chain.
// The caller decides whether enough witnesses have signed the head.
func (l *Live) UpdateOwn(ctx context.Context, r *roster.Roster, trust *receipt.Trust, src *client.LogReader, note []byte, each func(Entry)) error {
	verified, err := checkpoint.Verify(note, trust.Log, nil)
	if err != nil {
		return &client.DamagedError{From: src.String(), Path: "checkpoint", Err: err}
	}
	head := &signedHead{Checkpoint: verified.Checkpoint, note: note, keys: trust.Log}
	if err := l.continues(ctx, src, head); err != nil {
		return err
	}
	return l.advance(ctx, Options{Trust: trust, Roster: r}, src, head, each)
}
