package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// errBackupUnread is public, so the cause, which names a folder, is only in the list of conditions.
var errBackupUnread = errors.New("the node can't read its backup, and so can't tell whether its own disk is an older copy. " +
	"Its operator must run cityproof-node status")

// backupAtStart is what a node has seen of its backup before it opened its logs. The zero value stands for none.
type backupAtStart struct {
	runner *backup.Runner
	heads  backup.Heads
	// unread is errBackupUnread or nil. It holds until the node opens its logs again.
	unread error
}

// openBackup comes before the logs are opened. The caller closes n.backup.
func (n *node) openBackup(ctx context.Context) backupAtStart {
	n.backup = backup.NewRunner(backup.Options{Config: n.cfg, Logs: savedLogs{n}, Desks: n.opts.DesksBackup})
	heads, err := n.backup.Open(ctx)
	if err != nil {
		n.opts.Logger.Error("the node signs nothing until it can read its backup", slog.Any("err", err))
		return backupAtStart{runner: n.backup, unread: errBackupUnread}
	}
	return backupAtStart{runner: n.backup, heads: heads}
}

// launchBackup starts the node's backup, and reports on it.
func (l *launcher) launchBackup(ctx context.Context) {
	n := l.node
	n.metrics.WatchBackup(n.backup.Good, n.backup.IsDeclined)
	n.conditions.Watch(n.backup.Report)
	l.group.Go(func() error {
		select {
		case <-l.serving:
			return n.backup.Run(ctx)
		case <-ctx.Done():
			return nil
		}
	})
}

// saveBackup runs a round of the backup that begins after the call, and waits for the folder's lock while ctx lasts. It
// returns nil once the folder has the logs without the texts that they have dropped, and the cards and stop lists. A node
// without a backup folder returns nil at once.
func (n *node) saveBackup(ctx context.Context) error {
	if n.backup != nil {
		return n.backup.Save(ctx)
	}
	if n.cfg.Backup.Folder == "" {
		return nil
	}
	return errors.New("this machine is a standby, and only the writer saves the backup")
}

// savedHead returns the head of the backup that the member's log must have before it signs.
func (m *member) savedHead() checkpoint.Checkpoint {
	return m.backup.heads[rescue.LogID(m.cfg)].Binding(m.vkeys(), m.cfg.Root == "")
}

func (m *member) vkeys() []string { return slices.Concat(m.signer.VKeys(), m.signer.NextVKeys()) }

// checkSavedHead returns rescue.ErrAhead if the log lacks savedHead, and does not know that it has lost anything.
func (m *member) checkSavedHead(ctx context.Context) error {
	saved := m.savedHead()
	if m.cfg.Root == "" && saved.Origin != "" { // A restore may have renamed the log, and added nothing to it yet.
		if trust, err := folder.ReadTrust(m.cfg.Trust); err == nil && !trust.Continues(saved.Origin) {
			return rescue.Ahead(rescue.LogID(m.cfg), saved)
		}
	}

	willAskWitnesses := m.stateLost || m.shared != nil && m.shared.askFirst
	if saved.Size == 0 || willAskWitnesses {
		return nil
	}

	size, _ := m.log.Head()
	if size < saved.Size {
		if last, _, _ := m.signer.Last(); last.Size >= saved.Size { // Only the data are lost, and they are refilled.
			return nil
		}
		return rescue.Ahead(rescue.LogID(m.cfg), saved)
	}

	root, err := m.log.Root(ctx, saved.Size)
	if err == nil && root != saved.Root {
		return rescue.Ahead(rescue.LogID(m.cfg), saved)
	}
	return err
}

// fromBackup implements recovery.Options.FromBackup.
func (m *member) fromBackup(ctx context.Context, head checkpoint.Checkpoint, use func(*mirrorstore.Log) error) error {
	return m.backup.runner.WithLog(ctx, m.cfg, head, use)
}

// refillPoll is the pause after a lone log could not be refilled.
const refillPoll = 5 * time.Second

// refillFromBackup brings back the lost data of a lone log, which has no mirrors. It returns when they are back, or ctx ends.
func (m *member) refillFromBackup(ctx context.Context) {
	for ; ctx.Err() == nil; wake.Wait(ctx, refillPoll, nil) {
		loss, last := m.ledger.Lost()
		if loss != ledger.LostData || m.backup.runner.Folder() == "" {
			return
		}

		err := m.fromBackup(ctx, last, func(saved *mirrorstore.Log) error { return m.ledger.Refill(ctx, saved, last, nil) })
		if err == nil {
			m.logger.Info("the log is back from the backup, and signs again", slog.String("origin", m.origin), slog.Uint64("size", last.Size))
			return
		}

		const why = "its data are lost, and the backup can't refill them: the node's error output says why. " +
			"Put the data back, or go on with cityproof-node restore, which declares the loss"
		if m.ledger.ReadOnly() != why && ctx.Err() == nil {
			m.ledger.SayRecovering(why)
			m.logger.Error("the backup can't refill the log", slog.String("origin", m.origin), slog.Any("err", err))
		}
	}
}

// savedLogs shows the backup the logs of a node.
type savedLogs struct{ node *node }

// Growth implements backup.Logs.
func (s savedLogs) Growth() (g backup.Growth) {
	for _, m := range s.node.members.all.All() {
		signed, _ := m.ledger.Head()
		g.Logs++
		g.Signed += signed
		g.Erasures += m.ledger.Erasures()
		if final := m.ledger.Final(); final != nil {
			g.Final += final.Checkpoint.Size
		}
		if m.mayLackEntries() {
			g.Lost++
		}
	}
	return g
}

// mayLackEntries reports whether the log shows less than it may have signed.
func (m *member) mayLackEntries() bool {
	return m.lost() || m.signer.Foreign() != nil || m.ledger.Published() == nil
}

// IsWriter implements backup.Logs.
func (s savedLogs) IsWriter() bool {
	return !slices.ContainsFunc(s.node.members.all.All(), func(m *member) bool { return m.shared.inDoubt() })
}

// Snapshot implements backup.Logs. The registry comes last, so that it knows the keys of all that the others have.
func (s savedLogs) Snapshot(ctx context.Context, saved []string) (logs []rescue.Log, _ error) {
	members := slices.DeleteFunc(slices.Clone(s.node.members.all.All()), (*member).hasLeftHost)
	var err error
	if s.node.cfg.Cities != "" {
		if logs, err = copiedLogs(ctx, s.node.members.alliances[0], members, saved); err != nil {
			return nil, err
		}
	}

	for _, isRegistry := range []bool{false, true} {
		for _, m := range members {
			if m.cfg.Registry != isRegistry {
				continue
			}
			log, err := m.snapshot(ctx)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", m.name(), err)
			}
			logs = append(logs, log)
		}
	}
	return logs, nil
}

// snapshot reads the newest head last, so that it covers the final one and the notice of each erasure.
func (m *member) snapshot(ctx context.Context) (_ rescue.Log, err error) {
	own := &rescue.OwnLog{VKeys: m.vkeys(), IsLone: m.cfg.Root == "", IsLost: m.mayLackEntries()}
	log := rescue.Log{ID: rescue.LogID(m.cfg), From: rescue.OnDisk(m.ledger), Own: own}
	if own.Erased, err = m.bodies.AllErased(ctx); err != nil {
		return log, err
	}
	if final := m.ledger.Final(); final != nil {
		log.Final = final.Note
	}
	own.Signed = m.publishedNote()
	return log, nil
}

// copiedLogs returns the host's copies of the logs that belong in its backup, and that it does not run now. Such a town
// has left, or its folder can't be opened. A pilot is restored with all its members, and a grown host with its own.
func copiedLogs(ctx context.Context, a *federation.Alliance, running []*member, saved []string) (logs []rescue.Log, _ error) {
	isRunning := map[string]bool{}
	for _, m := range running {
		isRunning[rescue.LogID(m.cfg)] = true
	}

	for _, m := range a.Known().Members() {
		isSaved := slices.Contains(saved, m.ID())
		if isRunning[m.ID()] || !isSaved && !a.Root().IsPilot() {
			continue
		}
		log, err := copiedLog(ctx, a, m)
		if err == nil {
			logs = append(logs, log)
		} else if !isSaved {
			return nil, fmt.Errorf("the pilot has no final head of %s: %w", m.ID(), err)
		}
	}
	return logs, nil
}

// finalTimeout bounds the search for the final head of a copy.
const finalTimeout = 2 * time.Second

func copiedLog(ctx context.Context, a *federation.Alliance, m *roster.Member) (rescue.Log, error) {
	log := rescue.Log{ID: m.ID(), Member: m}
	held, _ := checkpoint.Unverified(a.StoredHead(m.Origin())) // There may be none.
	if held.Size == 0 && m.LastEnd().Size == 0 {
		return log, nil // It has never had an entry.
	}
	stored, err := a.StoredLog(m.Origin())
	if err != nil {
		return log, err
	}

	ctx, cancel := context.WithTimeout(ctx, finalTimeout)
	defer cancel()
	final, err := a.Final(ctx, m.Origin())
	if final == nil {
		final = a.LastFinal(m.Origin())
	}
	if final == nil {
		return log, errors.Join(errors.New("no witness has signed one"), err)
	}

	log.From = rescue.OnDisk(stored)
	log.Final = final.Checkpoint
	return log, nil
}
