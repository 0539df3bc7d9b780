package node

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
)

// savingPatience is how long one request waits for the backup. The officer's program then asks again.
const savingPatience = 10 * time.Second

// saveErasures answers the request with which an erasure ends.
func (c *complaints) saveErasures(ctx context.Context, saveBackup func(context.Context) error) (ticket.Saving, error) {
	err := c.site.ledger.FinishErasures(context.WithoutCancel(ctx))
	if errors.Is(err, pebbledb.ErrSnapshotOpen) { // A long reader keeps the text on the disk for a while.
		return ticket.IsSaving, nil
	}
	if err != nil {
		return "", err
	}
	awaits, err := c.site.ledger.AwaitsErasure()
	if err != nil || awaits {
		return ticket.IsErasing, err
	}

	ctx, cancel := context.WithTimeout(ctx, savingPatience)
	defer cancel()
	if err := saveBackup(ctx); err != nil {
		c.logger.Debug("an erasure waits for the backup", slog.Any("err", err)) // The backup raises its own alarm.
		return ticket.IsSaving, nil
	}
	if c.site.mayShowErased(context.WithoutCancel(ctx)) {
		return ticket.IsSaving, nil
	}
	return ticket.IsSaved, nil
}

// mayShowErased reports whether the index of the public pages has not reached an obeyed notice yet.
func (s *site) mayShowErased(ctx context.Context) (isBehind bool) {
	err := s.index.Read(ctx, "", func(v *index.View) error {
		cities, err := v.CitiesByID(ctx)
		city := cities[s.cfg.City]
		isBehind = city.Origin == s.origin && city.Size > 0 && (city.Behind || city.Size < s.ledger.ObeyedSize())
		return err
	})
	return isBehind && err == nil // An index that can't be read shows nothing.
}
