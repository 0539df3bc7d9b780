package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// MoveToStore copies the logs of a stopped node into its store, and returns their heads. It leaves
// out those that are there. No machine can write a log there before the store and this disk agree,
// and the disk is checked.
func MoveToStore(ctx context.Context, cfg *config.Config, progress func(done, total uint64), logger *slog.Logger) (_ []checkpoint.Checkpoint, err error) {
	store, err := folder.OpenStore(cfg.Store)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	moving, logs, machine := *cfg, map[string]*shared{}, newMachineName()
	moving.Members = nil
	for _, m := range cfg.Members {
		origin, err := m.Origin()
		if err != nil {
			return nil, err
		}
		if there, err := isInStore(ctx, store, m, origin); err != nil {
			return nil, fmt.Errorf("%s: %w", origin, err)
		} else if there {
			continue
		}
		w, err := store.Create(ctx, origin, machine)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", origin, err)
		}
		moving.Members, logs[origin] = append(moving.Members, m), &shared{Writer: w, state: map[string][]byte{}}
	}
	heads, err := reconcile(ctx, &moving, logs, progress, logger)
	if err != nil {
		return heads, err
	}
	for i, head := range heads {
		if err := folder.SetMachine(moving.Members[i], machine); err != nil {
			return heads, err
		}
		if err := folder.SetWriter(moving.Members[i], cfg.Now()); err != nil {
			return heads, err
		}
		if err := logs[head.Origin].Finish(ctx); err != nil {
			return heads, err
		}
	}
	return heads, nil
}

// isInStore reports whether a log has been moved. It returns an error if the disk and the store
// disagree about that.
func isInStore(ctx context.Context, store *trillianstore.Store, m config.Member, origin string) (bool, error) {
	machine, err := folder.Machine(m)
	if err != nil {
		return false, err
	}
	switch _, err = store.Log(ctx, origin); {
	case err == nil && machine == "":
		return false, fmt.Errorf("%w, and did not come from this disk: start the node, and it compares the two", trillianstore.ErrExists)
	case !errors.Is(err, trillianstore.ErrNoLog):
		return err == nil, err
	case machine != "":
		return false, errors.New("it was moved to a store before, and this disk may be behind that one. If this machine was its last writer, run cityproof-node adopt first")
	}
	return false, nil
}

// MoveFromStore brings the logs of a stopped node back to its disk, deletes them in the store, and
// returns their heads.
func MoveFromStore(ctx context.Context, cfg *config.Config, progress func(done, total uint64), logger *slog.Logger) (_ []checkpoint.Checkpoint, err error) {
	store, err := folder.OpenStore(cfg.Store)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	s, err := openStandby(ctx, cfg, store, logger)
	if err != nil {
		return nil, err
	}
	var t *term
	why, err := s.update(ctx)
	if err == nil && why != "" {
		err = fmt.Errorf("%s. Stop every node of this log first, and wait %v", why, trillianstore.LeaseTime)
	}
	if err == nil {
		t, err = s.take(ctx)
	}
	if t != nil {
		defer t.release()
	}
	if err = errors.Join(err, s.close()); err != nil {
		return nil, err
	}
	for _, log := range t.logs {
		log.askFirst = false // No witness can be asked while the node is stopped.
	}
	heads, err := reconcile(ctx, cfg, t.logs, progress, logger)
	for i := 0; err == nil && i < len(heads); i++ {
		if err = t.logs[heads[i].Origin].Drop(ctx); err == nil {
			err = folder.RemoveMachine(cfg.Members[i])
		}
	}
	return heads, err
}

// reconcile makes the disk and the store hold the same logs and witnessed heads, and then checks
// every byte on the disk.
func reconcile(ctx context.Context, cfg *config.Config, logs map[string]*shared, progress func(done, total uint64), logger *slog.Logger) (heads []checkpoint.Checkpoint, err error) {
	members, err := openMembers(ctx, cfg, logs, nil, backupAtStart{}, Options{Logger: logger})
	if err != nil {
		return nil, err
	}
	for i := 0; err == nil && i < len(members.all.All()); i++ {
		m := members.all.All()[i]
		if err = m.flushAll(ctx); err != nil {
			err = fmt.Errorf("%s: %w", m.origin, err)
		}
		head, _, _ := m.signer.Last()
		heads = append(heads, head)
	}
	if err = errors.Join(err, members.close()); err != nil {
		return nil, err
	}
	for _, m := range cfg.Members {
		var found string
		result, err := admin.Fsck(ctx, m, true, func(damage string) { found = damage }, progress, logger)
		if err == nil && result.Damages > 0 {
			err = fmt.Errorf("%s is damaged (%s): run cityproof-node fsck --deep", m.Data, found)
		}
		if err != nil {
			return nil, err
		}
	}
	return heads, nil
}

// flushAll gives the store the whole log. It fails unless this machine may sign for the log and for
// its witness.
func (m *member) flushAll(ctx context.Context) error {
	if m.headsLost {
		return errors.New("the heads that its witness signed are lost: replace the witness and mirror keys first")
	}
	if err := m.ledger.Flush(ctx); err != nil {
		return err
	}
	if _, note, _ := m.signer.Last(); note == nil || !bytes.Equal(note, m.ledger.Swapped()) {
		return fmt.Errorf("this machine may not sign for it: %s", m.ledger.ReadOnly())
	}
	return nil
}
