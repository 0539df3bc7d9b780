package witness

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The default rate of one log. A round takes one or two requests, and at least a second.
const (
	defaultRate  = 10 // a second
	defaultBurst = 50
)

// Options configures a Witness.
type Options struct {
	Logs   Logs
	Store  *peerstore.Store
	Signer *checkpoint.Signer // of TypeEd25519Cosignature
	// MLDSA44 is a second key, of TypeMLDSA44 and with Signer's name. If it is set, both keys cosign
	// each head, and a log picks the line that its policy names. Default: nil.
	MLDSA44 *checkpoint.Signer

	// Ready returns an error if nothing may be signed now, for example because the clock is wrong. It is called before each
	// cosignature, with the log's turn held. Default: nil.
	Ready func() error
	// Label separates this witness's heads in Store from those of another role of the same node.
	Label string
	// Labels lists every value that Log.Label has had, the newest first. Default: the empty one.
	Labels func() []string
	// Hold returns an error to refuse a head that is larger than the last one, or that others have signed last. In it, a mirror
	// stores the new entries, and a registry's witness checks them. It may take long, because nothing is locked meanwhile.
	// A *RefusedError is passed on. After any other error, the log should ask again. Default: nil.
	Hold func(ctx context.Context, c checkpoint.Checkpoint, note []byte) error
	// Kept reports whether the entries that Hold fetched for the last head still exist. If not, Hold is called before that head
	// is renewed. It must be quick. Default: they exist.
	Kept func(c checkpoint.Checkpoint) bool
	// Drops counts how often entries that Hold fetched for a log were dropped. A head is refused if the count changes between
	// Hold and the signature, so drop only inside Still. It must be quick. Default: 0.
	Drops func(origin string) uint64
	// Seen is called with each note whose log signatures hold, even if it is then refused. It may be nil.
	Seen func(note []byte)
	// Signed is called after a head was cosigned and stored. It must be quick, and may be nil.
	Signed func()
	// Conflict is called if the log has signed two roots for one size. It gets the note that was cosigned, and the one that
	// was shown now. It may be nil.
	Conflict func(cosigned, shown []byte)
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Rate and Burst limit each log's new heads per second. Only heads that would be cosigned count, because anybody can
	// show a checkpoint that the log made public. Default: 10 and 50.
	Rate  rate.Limit
	Burst int
}

func (o *Options) setDefaults() {
	if o.Ready == nil {
		o.Ready = func() error { return nil }
	}
	if o.Labels == nil {
		o.Labels = func() []string { return []string{""} }
	}
	if o.Hold == nil {
		o.Hold = func(context.Context, checkpoint.Checkpoint, []byte) error { return nil }
	}
	if o.Drops == nil {
		o.Drops = func(string) uint64 { return 0 }
	}
	if o.Kept == nil {
		o.Kept = func(checkpoint.Checkpoint) bool { return true }
	}
	if o.Seen == nil {
		o.Seen = func([]byte) {}
	}
	if o.Conflict == nil {
		o.Conflict = func([]byte, []byte) {}
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rate == 0 {
		o.Rate, o.Burst = defaultRate, defaultBurst
	}
}

// Witness cosigns checkpoints. It is safe for concurrent use.
type Witness struct {
	opts     Options
	verifier *checkpoint.Verifier // of its own cosignatures

	mu     sync.Mutex // guards the following
	growth map[string]*rate.Limiter
	turns  map[string]chan struct{}     // by origin of a witnessed log: see turnToVerify
	places map[string]int               // by origin: requests that wait in Begin or Hold
	steps  map[[sha256.Size]byte][]step // by key in Store, oldest first
}

// New returns a witness.
func New(opts Options) (*Witness, error) {
	opts.setDefaults()
	if err := opts.checkKeys(); err != nil {
		return nil, err
	}
	v, err := checkpoint.NewVerifier(opts.Signer.Key())
	return &Witness{
		opts: opts, verifier: v, growth: map[string]*rate.Limiter{}, turns: map[string]chan struct{}{}, places: map[string]int{},
		steps: map[[sha256.Size]byte][]step{},
	}, err
}

// RefusedError says why a checkpoint was not cosigned, with the status that tlog-witness gives it.
type RefusedError struct {
	// Status is an HTTP status: 400, 403, 404, 409, 422, 429 or 503.
	Status int
	// Size is the last cosigned size. It is set with status 409.
	Size uint64
	// RetryAfter is how long to wait. It is set with status 429.
	RetryAfter time.Duration
	Err        error
}

func (e *RefusedError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *RefusedError) Unwrap() error { return e.Err }

func refuse(status int, format string, args ...any) *RefusedError {
	return &RefusedError{Status: status, Err: fmt.Errorf(format, args...)}
}

// AddCheckpoint takes an add-checkpoint request and returns a cosignature line for each key of the
// witness, once the head is stored. A fault of the request is a *RefusedError. Any other error is a
// fault of this node.
func (w *Witness) AddCheckpoint(ctx context.Context, request []byte) ([]byte, error) {
	return w.answer(ctx, request, false)
}

// answer implements AddCheckpoint and, if confirm is set, Confirm.
func (w *Witness) answer(ctx context.Context, request []byte, confirm bool) ([]byte, error) {
	r, err := ParseRequest(request)
	if err != nil {
		return nil, refuse(http.StatusBadRequest, "malformed request: %w", err)
	}
	log, h, err := w.verify(ctx, r)
	if err != nil {
		return nil, err
	}
	if h.confirm = confirm; confirm && log.Contains == nil {
		return nil, refuse(http.StatusNotFound, "this witness does not replay the log: use add-checkpoint")
	}
	key := w.key(sha256.Sum256([]byte(h.c.Origin)), log.Label)
	drops := w.opts.Drops(h.c.Origin)
	last, err := w.prepare(ctx, r, h, log, key)
	var sigs []checkpoint.Signature
	if err == nil {
		err = w.opts.Store.Update(key, func(stored peerstore.Head) (next peerstore.Head, err error) {
			last = stored
			// Read the clock before the log's state, so that the state is at least as new as the time that is signed.
			at := w.now()
			// Preparing may have taken long, so the log's state is read again.
			now, ok := w.opts.Logs.Log(h.c.Origin)
			switch {
			case !ok:
				return stored, errUnknown()
			case now.Label != log.Label || !sameKeys(now, log) || stored.Time == 0 && now.Begin != nil && now.Frozen != log.Frozen,
				h.c.Size > stored.Size && w.opts.Drops(h.c.Origin) != drops:
				return stored, refuse(http.StatusServiceUnavailable, "what is known of the log has changed meanwhile: ask again")
			}
			if err := check(r, h, now, stored); err != nil {
				return stored, err
			}
			if err := w.opts.Ready(); err != nil {
				return stored, refuse(http.StatusServiceUnavailable, "this witness signs nothing now: %w", err)
			}
			if w.now().Unix() < at.Unix() { // Ready has then vouched for another time.
				return stored, refuse(http.StatusServiceUnavailable, "this witness's clock was just set back: ask again")
			}
			if h.c.Size < stored.Size {
				sigs, err = w.signPassed(key, h, stored)
				return stored, err
			}
			if next, sigs, err = w.cosign(h, now, stored, at); err == nil && now.Contains != nil {
				w.addStep(key, stored, next)
			}
			return next, err
		})
	}
	if err != nil {
		if len(last.Note) > 0 && last.Size == h.c.Size && last.Root != h.c.Root { // whatever else is wrong with the request
			w.opts.Conflict(last.Note, r.Note)
		}
		return nil, halted(err)
	}
	if w.opts.Signed != nil {
		w.opts.Signed()
	}
	return checkpoint.FormatSignatures(sigs)
}

// sameKeys reports whether the same keys may sign for two logs.
func sameKeys(a, b Log) bool {
	return slices.EqualFunc(a.Keys, b.Keys, func(x, y []*checkpoint.Verifier) bool {
		return slices.EqualFunc(x, y, func(v, w *checkpoint.Verifier) bool { return v.Key().Equal(w.Key()) })
	})
}

// prepare calls Hold and Begin, which may take long, with nothing locked. It returns the last head.
func (w *Witness) prepare(ctx context.Context, r *Request, h *head, log Log, key [sha256.Size]byte) (peerstore.Head, error) {
	last, known, err := w.opts.Store.Head(key)
	if err == nil && !h.confirm { // A head to confirm can be checked only after Hold has replayed it.
		err = check(r, h, log, last)
	}
	if err != nil {
		return last, err
	}
	if known && h.c.Size <= last.Size && (h.c.Size == 0 || w.opts.Kept(h.c)) {
		return last, nil
	}
	if replayed := known && log.Contains != nil && log.Contains(h.c); !replayed { // Slow heads must not block a quick one.
		leave, full := w.enter(h.c.Origin)
		if full != nil {
			return last, full
		}
		defer leave()
	}
	if h.c.Size > 0 {
		err = w.opts.Hold(ctx, h.c, r.Note)
	}
	var refused *RefusedError
	if err != nil && !errors.As(err, &refused) {
		return last, refuse(http.StatusServiceUnavailable, "%w", err)
	}
	if err == nil && !known && log.Begin != nil { // Begin contacts peers, so it runs only after Hold succeeds.
		if err := log.Begin(ctx, h.c, h.closed(log)); errors.As(err, &refused) {
			return last, err
		} else if err != nil {
			return last, refuse(http.StatusServiceUnavailable, "this head may not extend the previous witnesses' last head: %w", err)
		}
	}
	return last, err
}

// maxPlaces bounds the slow requests of one log, so that a slow log can't take the places of others.
const maxPlaces = 4

// enter takes a place of a log; leave gives it back.
func (w *Witness) enter(origin string) (leave func(), err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.places[origin] >= maxPlaces {
		return nil, refuse(http.StatusServiceUnavailable, "the witness is busy with other heads of this log")
	}
	w.places[origin]++
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		if w.places[origin]--; w.places[origin] == 0 {
			delete(w.places, origin)
		}
	}, nil
}

// key returns the key in Store of the log whose origin has this hash.
func (w *Witness) key(origin [sha256.Size]byte, label string) [sha256.Size]byte {
	for _, l := range []string{w.opts.Label, label} {
		if l != "" {
			origin = sha256.Sum256(append([]byte(l+"\n"), origin[:]...))
		}
	}
	return origin
}

// Still calls f with the size that was signed last for a log without a label. No head of that log is signed meanwhile.
func (w *Witness) Still(origin string, f func(signed uint64) error) error {
	return w.opts.Store.Update(w.key(sha256.Sum256([]byte(origin)), ""), func(h peerstore.Head) (peerstore.Head, error) { return h, f(h.Size) })
}

// halted maps a halted store to 503. The store has already logged the cause.
func halted(err error) error {
	if errors.Is(err, pebbledb.ErrHalted) {
		return refuse(http.StatusServiceUnavailable, "this witness can't store anything any more: its operator must look at its disk")
	}
	return err
}

func errUnknown() error { return refuse(http.StatusNotFound, "this witness does not know the log") }

// head is a checkpoint whose log signatures were checked.
type head struct {
	c        checkpoint.Checkpoint
	note     []byte
	text     string
	lines    []checkpoint.Signature // of the log, as they were checked
	empty    error                  // set if the size is 0 and the root is not the empty tree's
	replaced bool                   // signed by keys of Log.Replaced
	confirm  bool                   // shown to Confirm, so without a proof
}

// closed reports whether the log must not grow to this head.
func (h *head) closed(log Log) bool {
	return (log.Frozen != "" || h.replaced) && (log.IsFinal == nil || !log.IsFinal(h.note))
}

// keptLines returns the lines to store beside the cosignature. A head that is signed again keeps those that it has.
func (w *Witness) keptLines(h *head, log Log, stored peerstore.Head) []checkpoint.Signature {
	if log.Keep == nil {
		return h.lines
	}
	if old, err := checkpoint.ParseNote(stored.Note); err == nil && old.Text == h.text {
		// Keep could not verify them again if the log's keys have changed.
		others, _ := w.splitLines(old)
		others = slices.DeleteFunc(others, func(s checkpoint.Signature) bool { return s.Name == h.c.Origin })
		return slices.Concat(h.lines, others)
	}
	return slices.Concat(h.lines, log.Keep(h.note))
}

// verify finds the log, checks its signatures, and tells Seen if they hold.
func (w *Witness) verify(ctx context.Context, r *Request) (Log, *head, error) {
	n, err := checkpoint.ParseNote(r.Note)
	if err != nil {
		return Log{}, nil, refuse(http.StatusBadRequest, "malformed checkpoint: %w", err)
	}
	h := &head{note: r.Note, text: n.Text}
	if h.c, err = checkpoint.ParseCheckpoint(n.Text); err != nil {
		return Log{}, nil, refuse(http.StatusBadRequest, "malformed checkpoint: %w", err)
	}
	log, ok := w.opts.Logs.Log(h.c.Origin)
	if !ok || len(log.Keys) == 0 {
		return log, nil, errUnknown()
	}
	done, err := w.turnToVerify(ctx, h.c.Origin)
	if err != nil {
		return log, nil, err
	}
	defer done()
	var v *checkpoint.Verified
	v, h.replaced, err = log.verify(n)
	switch {
	case errors.Is(err, proof.ErrMismatch): // The signatures fit, but a tree of size 0 has the wrong root.
		h.empty = err
	case errors.Is(err, checkpoint.ErrSignature):
		return log, nil, refuse(http.StatusForbidden, "%w", err)
	case err != nil:
		return log, nil, err // the keys that this node has for the log are at fault
	default:
		for _, s := range v.Log {
			h.lines = append(h.lines, s.Signature)
		}
	}
	w.opts.Seen(r.Note)
	return log, h, nil
}

// turnToVerify waits until no other request of the log is being verified. Anybody can repeat a public head. If all
// those requests ran at once, they would be ahead of every other log at the processor and at the lock of gossip.
func (w *Witness) turnToVerify(ctx context.Context, origin string) (done func(), err error) {
	w.mu.Lock()
	turn := w.turns[origin]
	if turn == nil {
		turn = make(chan struct{}, 1)
		w.turns[origin] = turn
	}
	w.mu.Unlock()
	select {
	case turn <- struct{}{}:
		return func() { <-turn }, nil
	case <-ctx.Done():
		return nil, refuse(http.StatusServiceUnavailable, "%w", ctx.Err())
	}
}

// check compares a request with what is stored and known of its log, in the order of the specification.
func check(r *Request, h *head, log Log, stored peerstore.Head) error {
	size, root := stored.Size, stored.Root
	if size == 0 {
		root = proof.EmptyRoot()
	}
	begins := stored.Time == 0 && log.Begin != nil // Begin decides about a log's first head.
	if h.c.Size > size && !begins && h.closed(log) {
		return refuse(http.StatusForbidden, "no larger head of this log is signed: %s", cmp.Or(log.Frozen, "the keys that signed this one were replaced"))
	}
	if h.confirm {
		last := checkpoint.Checkpoint{Origin: h.c.Origin, Size: size, Root: root}
		if h.c.Size == size && h.c.Root == root || log.Contains != nil && log.Contains(h.c, last) {
			return nil
		}
		return refuse(http.StatusUnprocessableEntity, "the checkpoint is not of the history that this witness has replayed and signed")
	}
	if r.Old > h.c.Size {
		return refuse(http.StatusBadRequest, "old size %d is above the checkpoint's, %d", r.Old, h.c.Size)
	}
	if r.Old != size {
		return &RefusedError{Status: http.StatusConflict, Size: size, Err: fmt.Errorf("this witness is at size %d, not %d", size, r.Old)}
	}
	if h.empty != nil {
		return refuse(http.StatusUnprocessableEntity, "%w", h.empty)
	}
	if err := proof.VerifyConsistency(size, h.c.Size, root, h.c.Root, r.Proof); err != nil {
		return refuse(http.StatusUnprocessableEntity, "the checkpoint is not proven to extend size %d: %w", size, err)
	}
	return nil
}

// now returns the clock's time, or that of the latest cosignature if the clock went back.
func (w *Witness) now() time.Time {
	now, latest := w.opts.Now(), int64(max(w.opts.Store.Latest(), 1)) //nolint:gosec // It came from a clock, so it fits.
	if now.Unix() < latest {
		return time.Unix(latest, 0)
	}
	return now
}

// cosign returns the cosignatures and the head to store. The caller shows neither before the head is stored.
func (w *Witness) cosign(h *head, log Log, stored peerstore.Head, at time.Time) (next peerstore.Head, sigs []checkpoint.Signature, err error) {
	grown := h.c.Size > stored.Size || stored.Time == 0
	if grown && log.Contains == nil {
		if err := w.takeRate(h.c.Origin, w.opts.Now()); err != nil {
			return next, nil, err
		}
	}
	var wait time.Duration
	if log.Limit != nil {
		wait = log.Limit(w.opts.Now(), grown)
	}
	if !grown && (wait > 0 || stored.Time == uint64(at.Unix())) { //nolint:gosec // at least 1
		same, ok, err := w.again(h, stored)
		if ok || err != nil {
			return stored, same, err
		}
	}
	if wait > 0 {
		return next, nil, &RefusedError{Status: http.StatusTooManyRequests, RetryAfter: wait, Err: errors.New("this log, or all logs of the public lists, ask too often")}
	}
	lines := w.keptLines(h, log, stored)
	if h.replaced && stored.Size == h.c.Size && len(stored.Note) > 0 {
		// The registry may later end these keys at a smaller size. If we stored their lines, nobody could then verify our note.
		kept, err := checkpoint.ParseNote(stored.Note)
		if err != nil || kept.Text != h.text {
			return next, nil, refuse(http.StatusForbidden, "replaced keys can only have the same checkpoint signed again")
		}
		lines, _ = w.splitLines(kept)
	}
	if sigs, err = w.sign(h.text, at); err != nil {
		return next, nil, err
	}
	note, err := checkpoint.FormatNote(&checkpoint.Note{Text: h.text, Sigs: joinLines(lines, sigs)})
	if err != nil {
		return next, nil, refuse(http.StatusBadRequest, "the checkpoint leaves no room for a cosignature: %w", err)
	}
	return peerstore.Head{Size: h.c.Size, Root: h.c.Root, Time: uint64(at.Unix()), Note: note}, sigs, nil //nolint:gosec // at least 1
}

// again returns the cosignatures that this checkpoint already got in this second. New ones would say the same.
// So somebody who repeats public heads causes at most one write a second for each log, and needs no other limit.
// ok is false if the stored cosignature is missing or by another key.
func (w *Witness) again(h *head, stored peerstore.Head) (sigs []checkpoint.Signature, ok bool, err error) {
	n, err := checkpoint.ParseNote(stored.Note)
	if err != nil {
		return nil, false, fmt.Errorf("reading the witnessed head of %s: %w", h.c.Origin, err)
	}
	if n.Text != h.text { // other extension lines
		return nil, false, &RefusedError{Status: http.StatusTooManyRequests, RetryAfter: time.Second, Err: errors.New("another checkpoint of that size was cosigned in this second")}
	}
	_, sigs = w.splitLines(n)
	at, err := w.verifier.Verify(h.text, sigs[0])
	return sigs, err == nil && at == stored.Time, nil
}

// takeRate counts a log's growth. Only logs that are witnessed come here, so their number is bounded.
func (w *Witness) takeRate(origin string, now time.Time) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	limit := w.growth[origin]
	if limit == nil {
		limit = rate.NewLimiter(w.opts.Rate, w.opts.Burst)
		w.growth[origin] = limit
	}
	res := limit.ReserveN(now, 1)
	wait := res.DelayFrom(now)
	if wait > 0 {
		res.CancelAt(now)
		return &RefusedError{Status: http.StatusTooManyRequests, RetryAfter: wait, Err: errors.New("this log grows too often")}
	}
	return nil
}

// Checkpoint returns the note that was cosigned last of the log whose origin has this hash, with the log's signatures and
// the cosignature; ok is false if there is none. It waits for a cosignature that is being stored.
func (w *Witness) Checkpoint(origin [sha256.Size]byte) (note []byte, ok bool, err error) {
	for _, label := range w.opts.Labels() {
		h, _, err := w.Head(origin, label)
		if err != nil {
			return nil, false, err
		}
		if len(h.Note) > 0 {
			return h.Note, true, nil
		}
	}
	return nil, false, nil
}

// Head returns the last head of a log that was cosigned under a label.
func (w *Witness) Head(origin [sha256.Size]byte, label string) (h peerstore.Head, ok bool, err error) {
	h, ok, err = w.opts.Store.Head(w.key(origin, label))
	return h, ok, halted(err)
}
