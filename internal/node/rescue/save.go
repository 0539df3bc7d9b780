package rescue

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Log is one log as a node has it at one moment.
type Log struct {
	ID   string // see LogID
	From mirror.Source
	// Final is the note of its newest final head, or nil.
	Final []byte
	// Own is nil for a log of which the node has only a copy. Member then says whose notices count.
	Own    *OwnLog
	Member *roster.Member
}

// OwnLog is what a node knows of a log that it signs.
type OwnLog struct {
	// Signed is the note of its newest head, or nil.
	Signed []byte
	// Erased was read before Signed, which so covers each of its notices.
	Erased ledger.Erased
	// VKeys and IsLone are the arguments of SavedHeads.Binding.
	VKeys  []string
	IsLone bool
	// IsLost says that the log knows that it may lack entries, and signs nothing.
	IsLost bool
}

func (l Log) note() []byte {
	if l.Own != nil {
		return l.Own.Signed
	}
	return l.Final
}

// has reports whether the log begins with a head.
func (l Log) has(ctx context.Context, head checkpoint.Checkpoint) (bool, error) {
	own := headIn(l.note())
	switch {
	case head.Size == 0:
		return true, nil
	case head.Size >= own.Size:
		return head.Size == own.Size && head.Root == own.Root, nil
	}

	err := tile.NewTree(l.From, own.Size, own.Root).VerifyPrefix(ctx, head.Size, head.Root)
	if errors.Is(err, proof.ErrMismatch) {
		return false, nil
	}
	return err == nil, err
}

// OnDisk lets Save read a log of the node's own disk.
func OnDisk(log ledger.Stored) mirror.Source {
	if copied, is := log.(*mirrorstore.Log); is {
		return stored{Log: copied} // It also lists what a town has erased since it left.
	}
	return ownSource{log}
}

type ownSource struct{ ledger.Stored }

func (ownSource) String() string { return "the node's data" }

// File implements mirror.Source.
func (s ownSource) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) { return s.Body(sum) }

// Files implements mirror.Source. They are read one by one.
func (ownSource) Files(_ context.Context, _ uint64, width int) ([][]byte, error) {
	return make([][]byte, width), nil
}

// Attachment implements mirror.Source.
func (s ownSource) Attachment(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return s.Stored.Attachment(sum)
}

// Saving describes a run of Save.
type Saving struct {
	// Logs returns the logs as they are now. saved has the IDs of those in the backup. One that it leaves out stays as it is.
	Logs func(ctx context.Context, saved []string) ([]Log, error)
	// Pilot is the fingerprint of a pilot's first root.json, or empty.
	Pilot string
	// Made is a time before the call of Logs.
	Made time.Time
	// Progress counts the logs. It may be nil.
	Progress func(done, total uint64)
}

// Saved says what a backup holds.
type Saved struct {
	Made    time.Time `json:"made"`
	Logs    int       `json:"logs"`
	Entries uint64    `json:"entries"`
	// Heads is the checksum of the file of that name. Lists of 0.9.0 lack it.
	Heads string `json:"heads,omitempty"`
	// HasCopies says that some logs are signed elsewhere. They may erase a text while none of the node's own grows.
	HasCopies bool `json:"-"`
	// HasLost says that a log is being brought back, and so was not saved whole.
	HasLost bool `json:"-"`
}

// UnreadError says that the node can't show one of its logs.
type UnreadError struct{ error }

func (e *UnreadError) Unwrap() error { return e.error }

// saveRun is one run of Save.
type saveRun struct {
	Saving
	dir   string
	store *mirrorstore.Store
	old   *heads
}

// Save brings the backup in dir up to date, or makes one. Whenever it is interrupted, dir holds the old backup or
// the new one. If a log lacks a binding head, it returns ErrAhead, and has changed nothing.
func Save(ctx context.Context, o Saving, dir string) (_ *Saved, err error) {
	lock, err := lockBackup(dir, true)
	if err != nil {
		return nil, err
	}
	defer func() { _ = lock.Close() }() // only locked

	r := &saveRun{Saving: o, dir: dir}
	r.old, err = readHeads(dir)
	if errors.Is(err, fs.ErrNotExist) {
		r.old = &heads{Pilot: o.Pilot, Checked: o.Made}
	} else if err != nil {
		return nil, err
	}
	if err := r.old.checkPilot(dir, o.Pilot); err != nil {
		return nil, err
	}

	if r.store, err = mirrorstore.Open(filepath.Join(dir, logsDir), mirrorstore.Options{}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.store.Close()) }()

	// A node may erase a text while it is being copied. The next look has the notice.
	const tries = 3
	for try := 1; ; try++ {
		saved, err := r.run(ctx)
		if try == tries || !errors.Is(err, mirror.ErrIncomplete) {
			return saved, err
		}
	}
}

func (r *saveRun) run(ctx context.Context) (*Saved, error) {
	all, err := r.Logs(ctx, slices.Sorted(maps.Keys(r.old.Final)))
	if err != nil {
		return nil, &UnreadError{err}
	}
	logs, err := r.compare(ctx, all)
	if err != nil {
		return nil, err
	}

	next := r.nextHeads(logs)
	copies := make([]*mirrorstore.Log, len(logs))
	for i, log := range logs {
		copies[i], err = r.copy(ctx, log, !next.Checked.Equal(r.old.Checked))
		if err != nil {
			return nil, fmt.Errorf("saving the log of %s: %w", logName(log.ID), err)
		}
		if r.Progress != nil {
			r.Progress(uint64(i+1), uint64(len(logs)))
		}
	}
	if err := next.write(r.dir); err != nil {
		return nil, err
	}

	for i, log := range logs { // Not before: the old heads lack these notices.
		if log.Own != nil {
			err = errors.Join(err, mirror.EraseOwn(ctx, copies[i], log.Own.Erased))
		} else {
			err = errors.Join(err, mirror.EraseNow(ctx, copies[i], log.Member))
		}
	}

	return &Saved{
		Made: next.Made, Logs: len(next.Final), Entries: next.entries(), Heads: next.checksum,
		HasCopies: slices.ContainsFunc(all, func(l Log) bool { return l.Own == nil }),
		HasLost:   slices.ContainsFunc(all, func(l Log) bool { return l.Own != nil && l.Own.IsLost }),
	}, err
}

// compare returns the logs that continue the backup, once that has given up the heads which don't bind them.
func (r *saveRun) compare(ctx context.Context, all []Log) (continuing []Log, _ error) {
	var givenUp []string
	for _, log := range all {
		saved := r.old.saved(log.ID)
		binding := saved.newest
		if log.Own != nil {
			binding = saved.Binding(log.Own.VKeys, log.Own.IsLone)
		} else if log.Member != nil && log.Member.Left { // What was not final never will be.
			binding = saved.final
		}

		hasBinding, err1 := log.has(ctx, binding)
		hasNewest, err2 := log.has(ctx, saved.newest)
		if err := errors.Join(err1, err2); err != nil {
			return nil, &UnreadError{fmt.Errorf("reading the log of %s: %w", logName(log.ID), err)}
		}

		switch {
		case !hasBinding && log.Own != nil && !log.Own.IsLost:
			return nil, Ahead(log.ID, binding)
		case !hasBinding:
			continue
		case !hasNewest:
			givenUp = append(givenUp, log.ID)
		}
		continuing = append(continuing, log)
	}

	if givenUp == nil {
		return continuing, nil
	}
	for _, id := range givenUp {
		delete(r.old.Signed, id)
	}
	return continuing, r.old.write(r.dir) // The store is cut next, and must never have less than its heads.
}

// nextHeads returns the old heads with those of the logs in their place.
func (r *saveRun) nextHeads(logs []Log) *heads {
	next := &heads{Pilot: r.Pilot, Made: r.Made.UTC(), Checked: r.old.Checked, Final: map[string]string{}, Signed: map[string]string{}}
	if next.Made.Sub(next.Checked).Abs() > 24*time.Hour {
		next.Checked = next.Made
	}
	maps.Copy(next.Final, r.old.Final)
	maps.Copy(next.Signed, r.old.Signed)

	for _, log := range logs {
		final := next.Final[log.ID]
		if log.Final != nil && headIn(log.Final).Size >= headIn([]byte(final)).Size {
			final = string(log.Final)
		}
		next.Final[log.ID] = final

		delete(next.Signed, log.ID)
		newest, last := headIn(log.note()), headIn([]byte(final))
		if log.note() != nil && (newest.Size != last.Size || newest.Origin != last.Origin) {
			next.Signed[log.ID] = string(log.note())
		}
	}
	return next
}

// copy brings one log of the store up to date. If isDue, it also reads all of it.
func (r *saveRun) copy(ctx context.Context, log Log, isDue bool) (*mirrorstore.Log, error) {
	copied, err := r.old.open(ctx, r.store, log.ID)
	if err != nil {
		return nil, err
	}

	head := headIn(log.note())
	size, _ := copied.Head()
	mayEraseLater := log.Member != nil && log.Member.LeftPilot && size > 0
	switch {
	case size == head.Size && !mayEraseLater:
	case log.Own != nil:
		err = mirror.FollowOwn(ctx, copied, head, log.From, log.Own.Erased)
	default:
		err = mirror.Follow(ctx, copied, head, mirror.Log{Member: log.Member, Registry: log.Member == nil, Sources: []mirror.Source{log.From}})
	}

	if err != nil || !isDue {
		return copied, err
	}
	return copied, readAll(ctx, copied, head)
}
