package admin

import (
	"context"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

// Adopted says what an adoption found.
type Adopted struct {
	// Was says why the state belonged to another machine; nil if it did not, and nothing was changed
	Was     error
	Signed  uint64 // size of the last signed checkpoint
	InStore bool   // the log is in a store
}

// Adopt binds a copied or moved state directory to this machine. By calling it the operator
// promises that no other copy has signed since, or ever will. Nothing on this disk can check that.
//
// If the log is in the node's store, Adopt makes this machine its next writer instead.
func Adopt(ctx context.Context, cfg config.Store, m config.Member) (*Adopted, error) {
	machine, err := folder.Machine(m)
	if err != nil {
		return nil, err
	}
	if cfg.IsSet() {
		if got, err := adoptInStore(ctx, cfg, m, machine); !errors.Is(err, trillianstore.ErrNoLog) {
			return got, err
		}
	}
	if machine != "" && !folder.WasWriter(m) {
		return nil, errors.New("this machine was a standby, so it does not know what the log and its witness signed last. See cityproof-node help runbook#the-store-is-lost")
	}
	was, note, err := signingkey.Adopt(m.State)
	if err != nil {
		if errors.Is(err, signingkey.ErrLocked) {
			err = fmt.Errorf("%w: stop the node first", err)
		}
		return nil, err
	}
	size, err := lastSize(note)
	if err == nil && machine != "" {
		was = errors.New("its log was in a store")
		err = folder.RemoveMachine(m)
	}
	if err != nil {
		return nil, err
	}
	return &Adopted{Was: was, Signed: size}, nil
}

func adoptInStore(ctx context.Context, cfg config.Store, m config.Member, machine string) (_ *Adopted, err error) {
	origin, err := m.Origin()
	if err != nil {
		return nil, err
	}
	store, err := folder.OpenStore(cfg)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	log, err := store.Log(ctx, origin)
	if err != nil {
		return nil, err
	}
	got := &Adopted{InStore: true}
	if got.Signed, err = lastSize(log.Signed); err != nil || log.Holder == machine {
		return got, err
	}
	if machine == "" {
		return nil, errors.New("this machine has no copy of the log yet: start the node, and adopt while it runs")
	}
	lease, err := store.Take(ctx, trillianstore.Claim{Origin: origin, Machine: machine, TakeOver: true})
	if errors.Is(err, trillianstore.ErrLeased) {
		return nil, fmt.Errorf("%w (%s): stop it, and wait %v", err, log.Holder, trillianstore.LeaseTime)
	}
	if err != nil {
		return nil, err
	}
	got.Was = fmt.Errorf("%s was its writer", log.Holder)
	return got, lease.Release(ctx)
}
