package recovery

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// giveUp is how long recovery tries before it advises the operator to move the log.
	giveUp = time.Hour
	// confirmWithin is how long a log waits for the witnesses before that is an error.
	confirmWithin = 15 * time.Second
	// defaultRetry is the pause after a failed try.
	defaultRetry = 5 * time.Second
)

// Options of Run. Those without a default are required.
type Options struct {
	Ledger *ledger.Ledger
	// Witnesses returns whom to ask. It is called before each attempt, and may fail while they are unknown.
	Witnesses func() (*Witnesses, error)
	Ask       AskFunc
	// Begin returns the head with which a moved log must begin, or nil. Default: nil.
	Begin func() *checkpoint.Checkpoint
	// Copies returns the log's mirrors and the keys that verify it. It may fail while the city's keys are unknown.
	Copies func() (mirror.Log, error)
	// FromBackup calls use with the log in the node's backup, if that ends at head. Otherwise it returns an error, and the
	// mirrors are asked. Default: there is no backup.
	FromBackup func(ctx context.Context, head checkpoint.Checkpoint, use func(*mirrorstore.Log) error) error
	// KeepKeys lets a log that has lost entries and state go on with the keys that signed them. Default: false.
	KeepKeys bool
	// Scratch is a directory for the copy from which the log is refilled. It is removed when the log is back.
	Scratch string
	// Retry is the pause after a failed try. Default: 5 s.
	Retry time.Duration
	// Now is the clock. Default: time.Now.
	Now    func() time.Time
	Logger *slog.Logger
}

func (o *Options) setDefaults() {
	if o.Retry == 0 {
		o.Retry = defaultRetry
	}
	if o.Begin == nil {
		o.Begin = func() *checkpoint.Checkpoint { return nil }
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
}

// Run brings the log back, trying until it is there or ctx ends. Meanwhile the ledger is read-only and reports why.
// Run returns at once if nothing is lost.
func Run(ctx context.Context, opts Options) error {
	opts.setDefaults()
	r := &run{Options: opts, began: opts.Now()}
	for {
		loss, _ := opts.Ledger.Lost()
		if loss == ledger.NotLost {
			return nil
		}
		err := r.try(ctx, loss)
		if err == nil {
			continue
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		r.say(err)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(opts.Retry):
		}
	}
}

// run is what is known between tries.
type run struct {
	Options
	began    time.Time
	said     string
	head     checkpoint.Checkpoint // that was wanted last
	unserved time.Time             // when the wait for that head began
	asked    *Witnesses            // nil if the state knows the head
	answers  []Named
}

func (r *run) try(ctx context.Context, loss ledger.Loss) error {
	head, err := r.newest(ctx, loss)
	if err != nil {
		return err
	}
	if loss == ledger.Unconfirmed && r.holds(ctx, head) {
		return r.Ledger.Resume(ctx)
	}
	if r.head.Size != head.Size || r.head.Root != head.Root {
		r.head, r.unserved = head, r.Now()
		r.Logger.Info("bringing the log back", slog.Uint64("size", head.Size), slog.String("root", head.Root.String()))
	}
	if err := r.refill(ctx, head); err != nil {
		return err
	}
	r.Logger.Info("the log is back and signs again", slog.Uint64("size", head.Size), slog.String("root", head.Root.String()))
	return nil
}

// holds reports whether the log on this disk has a head, and all that the witnesses made final.
func (r *run) holds(ctx context.Context, head checkpoint.Checkpoint) bool {
	root, err := r.Ledger.RootAt(ctx, head.Size)
	return (head.Size == 0 || err == nil && root == head.Root) && r.asked.Agree(ctx, r.Ledger, r.answers) == nil
}

// refill takes the log from the backup or downloads it, verifies it against head, and restores the ledger from it. What was
// fetched before an error or a crash is not fetched again.
func (r *run) refill(ctx context.Context, head checkpoint.Checkpoint) (err error) {
	var copies mirror.Log
	if head.Size > 0 {
		if copies, err = r.Copies(); err != nil {
			return err
		}
	}

	fill := func(log *mirrorstore.Log) error {
		if r.asked != nil {
			if err := r.asked.Agree(ctx, log, r.answers); err != nil {
				return err
			}
		}
		return r.Ledger.Refill(ctx, log, head, copies.Member)
	}
	if r.FromBackup != nil && head.Size > 0 {
		lacking := r.FromBackup(ctx, head, fill)
		if lacking == nil {
			return os.RemoveAll(r.Scratch)
		}
		r.Logger.Debug("the backup does not refill the log", slog.Any("why", lacking))
	}

	store, err := mirrorstore.Open(r.Scratch, mirrorstore.Options{Logger: r.Logger})
	if err != nil {
		return err
	}
	log, err := store.Log(head.Root) // Each head has its own copy, so that a thief's does not block the true one.
	if err == nil && head.Size > 0 {
		err = mirror.Follow(ctx, log, head, copies)
	}
	if err == nil {
		err = fill(log)
	}
	if err = errors.Join(err, store.Close()); err == nil {
		err = os.RemoveAll(r.Scratch)
	}
	return err
}

// newest is the head up to which the log must be brought back.
func (r *run) newest(ctx context.Context, loss ledger.Loss) (checkpoint.Checkpoint, error) {
	head, err := r.signed(ctx, loss)
	if begin := r.Begin(); err == nil && begin != nil && begin.Size > head.Size {
		return *begin, nil
	}
	return head, err
}

// signed returns the log's last signed head: from the state if that survived, or else from the witnesses.
func (r *run) signed(ctx context.Context, loss ledger.Loss) (checkpoint.Checkpoint, error) {
	_, last := r.Ledger.Lost()
	if loss == ledger.LostData {
		return last, nil
	}
	w, err := r.Witnesses()
	if err != nil {
		return last, err
	}
	newest, answers, err := w.Newest(ctx, r.Ledger.Origin(), r.Ask)
	r.asked, r.answers = w, answers
	if size, _ := r.Ledger.Head(); err == nil && loss == ledger.LostState && size < newest.Size && !r.KeepKeys {
		err = r.checkNewKeys(answers)
	}
	head := newest.Checkpoint
	if err == nil && last.Size > head.Size {
		head = last
	}
	return head, err
}

var errOldKeys = errors.New("the log needs new keys. Its data and state are lost, so it may have signed entries that no witness saw, " +
	"and signing others in their place would be a second history. Follow cityproof-node help runbook#when-something-is-lost")

// checkNewKeys returns errOldKeys if one of the node's log keys has signed one of the heads. After a planned change, the keys in use
// may still be configured as the next ones.
func (r *run) checkNewKeys(heads []Named) error {
	for _, text := range slices.Concat(r.Ledger.VKeys(), r.Ledger.NextVKeys()) {
		key, err := checkpoint.ParseVerifier(text)
		if err != nil {
			return err
		}
		for _, h := range heads {
			if _, err := checkpoint.Verify(h.Note, []*checkpoint.Verifier{key}, nil); err == nil {
				return errOldKeys
			}
		}
	}
	return nil
}

// say tells an operator why the log is not back yet, once for each reason.
func (r *run) say(err error) {
	why := "recovering: " + err.Error()
	var silent *SilentError
	switch {
	case errors.As(err, &silent) && silent.lacksEnd:
		why += ". If that lasts for ten minutes, see cityproof-node help runbook#the-old-keys-get-no-end"
	case errors.As(err, &silent):
		why += ". Nothing is signed before a quorum has answered, or a second history could begin"
	case r.head.Size > 0 && r.Now().Sub(r.unserved) >= giveUp:
		why += fmt.Sprintf(". For %v nobody serves this log at size %d, which its keys have signed: if that is a thief's, or lost everywhere, "+
			"the city goes on in a new log (cityproof alliance move)", r.Now().Sub(r.unserved).Round(time.Minute), r.head.Size)
	case r.head.Size > 0:
		why += fmt.Sprintf(". The log has signed %d entries. If the other nodes are up and still lack some of them, and so does the node's backup, "+
			"the log needs new keys (cityproof-node help runbook#when-something-is-lost)", r.head.Size)
	}
	r.Ledger.SayRecovering(why)
	// Right after a start the witnesses have had no time to answer.
	if r.said != why && (errors.Is(err, errOldKeys) || r.Now().Sub(r.began) > confirmWithin) {
		r.Logger.Error("the log can't be brought back yet", slog.String("reason", why))
		r.said = why
	}
}
