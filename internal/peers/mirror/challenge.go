package mirror

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// patience is how long a log may withhold signed data before cosigning stops. Silence is never evidence, since the node
// may be unreachable.
const patience = time.Hour

// Challenge records that no source serves all the data of a signed head.
type Challenge struct {
	Origin string `json:"origin"`
	Size   uint64 `json:"size"` // of the head
	Root   string `json:"root"` // base64, as in the checkpoint
	// Key is the log's key at the time. The challenge ends when that is replaced: a thief may have signed the head.
	Key string `json:"key"`
	// Since is when missing data last arrived, or else when the head was first seen.
	Since   time.Time `json:"since"`
	Missing string    `json:"missing"` // describes the missing data
	// Owed counts what is missing below Size. A decrease counts as an answer.
	Owed mirrorstore.Owed `json:"owed"`
	// Stopped says that the log is therefore not cosigned now.
	Stopped bool `json:"stopped"`
}

// challenges are the open ones. They outlast a restart.
type challenges struct {
	store  *mirrorstore.Store
	now    func() time.Time
	logger *slog.Logger

	turns sync.Map // from an origin to the *longlock.Mutex that heard holds

	mu   sync.Mutex            // guards the following; every request to the witness takes it, so nothing slow may hold it
	of   map[string]*Challenge // by origin; nil: none is open. A Challenge is replaced, never changed.
	said map[string]bool       // origins whose stop has been logged
}

func newChallenges(store *mirrorstore.Store, now func() time.Time, logger *slog.Logger) *challenges {
	return &challenges{store: store, now: now, logger: logger, of: map[string]*Challenge{}, said: map[string]bool{}}
}

// open returns the open challenge of a log, nil if there is none; mu is held.
func (c *challenges) open(origin string) *Challenge {
	ch, known := c.of[origin]
	if known {
		return ch
	}
	log, err := c.store.Find(sha256.Sum256([]byte(origin)))
	if err != nil {
		return nil // asked again
	}
	if log != nil {
		if b, err := log.Challenge(); err != nil {
			return nil
		} else if len(b) > 0 {
			ch = &Challenge{}
			if json.Unmarshal(b, ch) != nil || ch.Origin != origin {
				ch = nil // It is damaged. The next failed copy opens a new one.
			}
		}
	}
	c.of[origin] = ch
	return ch
}

// notWithheld reports whether an error is no sign of withholding: a local fault, a cancelled call, or a fork.
func notWithheld(ctx context.Context, err error) bool {
	var limit *LimitError
	return ctx.Err() != nil || errors.As(err, &limit) || isDamaged(err) || errors.Is(err, ErrRewritten) || errors.Is(err, mirrorstore.ErrMoved) ||
		errors.Is(err, pebbledb.ErrHalted) || errors.Is(err, errUnknown) || errors.Is(err, errNotBegun) ||
		errors.Is(err, errUnfinished) || errors.Is(err, mirrorstore.ErrCut)
}

// heard opens, updates or closes a challenge after an attempt to copy a log up to head.
func (c *challenges) heard(ctx context.Context, j *judge, head checkpoint.Checkpoint, key string, err error) {
	stored, _ := c.turns.LoadOrStore(head.Origin, new(longlock.Mutex))
	turn := stored.(*longlock.Mutex)
	turn.Lock()
	defer turn.Unlock()
	c.mu.Lock()
	ch := c.open(head.Origin)
	c.mu.Unlock()
	if ch == nil && err == nil || err != nil && notWithheld(ctx, err) {
		return
	}
	var owed mirrorstore.Owed
	if ch != nil {
		ch = new(*ch)
		var oerr error
		if owed, oerr = j.log.Owed(ch.Size, j.counts); oerr != nil {
			return // a storage that fails says so itself
		}
		if (owed == mirrorstore.Owed{}) || ch.Key != key {
			c.logger.Info("challenge answered: a log hands out what its head covers, or has new keys", slog.String("log", head.Origin), slog.Uint64("size", ch.Size))
			ch = nil
			c.keep(j.log, head.Origin, nil)
		}
	}
	switch {
	case err == nil:
		return // also where an earlier head is whole
	case ch == nil:
		c.begin(j, head, key, err)
		return
	case owed.Entries < ch.Owed.Entries, owed.Entries == ch.Owed.Entries && owed.Files < ch.Owed.Files:
		ch.Since = c.now()
	}
	if owed != ch.Owed {
		ch.Owed = owed
		c.keep(j.log, head.Origin, ch)
	}
}

// begin opens a challenge.
func (c *challenges) begin(j *judge, head checkpoint.Checkpoint, key string, err error) {
	owed, oerr := j.log.Owed(head.Size, j.counts)
	if oerr != nil || owed == (mirrorstore.Owed{}) {
		return
	}
	ch := &Challenge{Origin: head.Origin, Size: head.Size, Root: head.Root.String(), Key: key, Since: c.now(), Missing: firstWords(err), Owed: owed}
	c.logger.Warn("challenge open: a log signed a head, and what it covers is not handed out", slog.String("log", head.Origin), slog.Uint64("size", head.Size), slog.Any("err", err))
	c.keep(j.log, head.Origin, ch)
}

// maxMissing bounds the words of a Challenge, in bytes.
const maxMissing = 500

func firstWords(err error) string {
	s := err.Error()
	return s[:min(len(s), maxMissing)]
}

// keep replaces a log's challenge, in memory and on the disk. nil closes it.
func (c *challenges) keep(log *mirrorstore.Log, origin string, ch *Challenge) {
	c.mu.Lock()
	if c.of[origin] = ch; ch == nil {
		delete(c.said, origin)
	}
	c.mu.Unlock()
	var b []byte
	var err error
	if ch != nil {
		b, err = json.Marshal(ch)
	}
	if err == nil {
		err = log.SetChallenge(b)
	}
	if err != nil && !errors.Is(err, pebbledb.ErrHalted) {
		c.logger.Error("a challenge can't be kept", slog.Any("err", err))
	}
}

// Withheld says why a log is not cosigned: it has withheld what its heads cover for an hour. Empty if it has not.
func (m *Mirror) Withheld(origin string) string {
	c := m.challenges
	c.mu.Lock()
	defer c.mu.Unlock()
	ch := c.open(origin)
	if ch == nil || c.now().Sub(ch.Since) < patience {
		return ""
	}
	why := fmt.Sprintf("challenge open: what its head of size %d covers is not handed out, no answer since %s", ch.Size, ch.Since.UTC().Format(time.RFC3339))
	if !c.said[origin] {
		c.said[origin] = true
		c.logger.Warn("a log is not cosigned any more", slog.String("log", origin), slog.String("reason", why))
	}
	return why
}

// Challenges returns the open challenges, sorted by origin. After a restart a challenge appears once its log has been
// polled.
func (m *Mirror) Challenges() []Challenge {
	c := m.challenges
	c.mu.Lock()
	defer c.mu.Unlock()
	var out []Challenge
	for _, origin := range slices.Sorted(maps.Keys(c.of)) {
		if ch := c.of[origin]; ch != nil {
			shown := *ch
			shown.Stopped = c.now().Sub(ch.Since) >= patience
			out = append(out, shown)
		}
	}
	return out
}

// catchUp brings the copy up to a head that this node knows from elsewhere, if that is ahead of what the sources show: a log
// that shows its mirrors only old heads withholds the new ones.
func (m *Mirror) catchUp(ctx context.Context, origin string, known Log, hold holdFunc) error {
	if m.opts.Shown == nil {
		return nil
	}
	note, err := m.opts.Shown(origin)
	if err != nil || note == nil {
		return err
	}
	v, _, err := known.Verify(note)
	if err != nil {
		return nil //nolint:nilerr // by keys that the log had before
	}
	log, err := m.opts.Store.Log(sha256.Sum256([]byte(origin)))
	if err != nil {
		return err
	}
	if size, _ := log.Head(); v.Checkpoint.Origin != origin || v.Checkpoint.Size <= size {
		return nil
	}
	return hold(ctx, v.Checkpoint, note)
}
