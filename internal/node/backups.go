package node

import (
	"context"
	"log/slog"
	"time"

	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
)

const (
	// backupsPoll is how often a pilot reads the mark of its last backup.
	backupsPoll = 10 * time.Second
	// backupsAlarm is the least time between two alarms about it.
	backupsAlarm = 24 * time.Hour
)

// watchBackups tells the operator of a backup that has failed, until ctx ends.
func (n *node) watchBackups(ctx context.Context) {
	var told time.Time
	for ; ctx.Err() == nil; wake.Wait(ctx, backupsPoll, nil) {
		failure := folder.ReadBackupMark(n.cfg).Failure
		if failure == "" || time.Since(told) < backupsAlarm {
			continue
		}
		told = time.Now()
		n.opts.Logger.Error("the last backup failed", slog.String("why", failure))
		n.members.outbox.Alarm("the last backup failed", failure)
	}
}
