package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// This file decides what becomes of a node after a failed write. A store that has halted never writes
// again. So /readyz and the list of conditions say so, and if the disk was only full, the node closes
// everything and opens it again once there is room, just as at a restart.
//
// The index, the tray, the evidence and the outbox don't halt. Each of their writes begins anew.

const (
	// roomPoll is the time from a halt to the first look for room, and between those looks. It bounds how often a
	// disk that keeps filling up interrupts readers.
	roomPoll = 30 * time.Second
	// roomProbe is how many bytes must be written to believe in the room.
	roomProbe = 1 << 20
)

// errRoomAgain ends a node, which is then opened again.
var errRoomAgain = errors.New("the disk was full, and has room again")

// haltingStore is a database beside a member's log.
type haltingStore interface {
	io.Closer
	// Err returns why it has halted, or nil.
	Err() error
}

// signerHalt returns the failed write after which the member's log is not signed, or nil. A signer also
// halts for causes that have nothing to do with the disk.
func (m *member) signerHalt() error {
	err := m.signer.Halted()
	if errors.As(err, new(*os.PathError)) || errors.As(err, new(*os.LinkError)) {
		return err
	}
	return nil
}

// storesHalt returns why the member's witness or mirror stores nothing, or nil.
func (m *member) storesHalt() error {
	for _, store := range m.stores {
		if err := store.Err(); err != nil {
			return err
		}
	}
	return nil
}

type halt struct {
	member *member
	cause  error
}

// halts returns every store of the node that has halted.
func (ms *members) halts() (all []halt) {
	for _, m := range ms.all.All() {
		causes := []error{m.db.Err(), m.signerHalt()}
		for _, store := range m.stores {
			causes = append(causes, store.Err())
		}
		for _, err := range causes {
			if err != nil {
				all = append(all, halt{m, err})
			}
		}
	}
	return all
}

// needsPerson reports whether more than room is lacking. What follows a failed sync is not known.
func (h halt) needsPerson() bool { return !durable.IsFull(h.cause) }

// lacksOnlyRoom reports whether the node may open everything again by itself. That ends every halt, also
// one for a foreign head which it could not store.
func (ms *members) lacksOnlyRoom(halts []halt) bool {
	isInDoubt := func(m *member) bool { return m.sawForeign.Load() || m.signer.Halted() != nil && m.signerHalt() == nil }
	return len(halts) > 0 && !slices.ContainsFunc(halts, halt.needsPerson) && !slices.ContainsFunc(ms.all.All(), isInDoubt)
}

func (ms *members) reportHalts(r *condition.Report, server condition.Server) {
	halts := ms.halts()
	if len(halts) == 0 {
		return
	}
	worst := halts[max(slices.IndexFunc(halts, halt.needsPerson), 0)]
	stage, step := "failed", "Check the disk of "+worst.folder()+". If it is sound and has room, "+server.Restart()
	if ms.lacksOnlyRoom(halts) {
		stage = "full"
		step = fmt.Sprintf("Free at least %d MiB on the disk of %s, and delete nothing in the node's folders. The node then goes on by itself within a minute.", indexReserve>>20, worst.folder())
	}
	cause := worst.cause
	if halted, ok := errors.AsType[*pebbledb.HaltedError](cause); ok {
		cause = halted.Cause
	}
	text := fmt.Sprintf("Readers are served, but what has halted takes nothing new and obeys no erasure. The cause: %.500v. %s", cause, step)
	for _, h := range halts {
		r.AddAt(condition.StorageHalted, h.member.name(), stage, text)
	}
}

// folder returns where the write has failed, as nearly as is known.
func (h halt) folder() string {
	if failed, ok := errors.AsType[*os.PathError](h.cause); ok {
		for _, dir := range h.member.folders() {
			if below(failed.Path, dir) {
				return dir
			}
		}
	}
	if errors.Is(h.cause, signingkey.ErrHalted) { // Its paths are relative.
		return h.member.cfg.State
	}
	return h.member.cfg.Data
}

// awaitRoom returns errRoomAgain when all that has halted can be written again, or nil when ctx ends.
func (ms *members) awaitRoom(ctx context.Context) error {
	for wasHalted := false; ctx.Err() == nil; wake.Wait(ctx, roomPoll, nil) {
		halts := ms.halts()
		if wasHalted && ms.lacksOnlyRoom(halts) && hasRoom(halts) {
			return errRoomAgain
		}
		wasHalted = len(halts) > 0
	}
	return nil
}

func hasRoom(halts []halt) bool {
	return !slices.ContainsFunc(halts, func(h halt) bool {
		return roomIn(h.folder()) <= 0 || durable.TryWrite(h.folder(), roomProbe) != nil
	})
}
