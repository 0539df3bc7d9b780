package node

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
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
	return ticket.IsSaved, nil
}
