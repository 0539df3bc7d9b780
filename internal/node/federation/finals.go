package federation

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Every node serves the newest final head of every log, with its authority. So receipts can be
// renewed even if the city's own node is gone.

// finals caches the answers of askFinal.
type finals struct {
	mu sync.Mutex // guards of
	of map[string]*askedFinal
}

type askedFinal struct {
	turn  chan struct{} // has an element while the witnesses are asked; guards the following
	until time.Time
	size  uint64        // the registry's size when the answer was cached
	final *client.Final // the last one that could be made
	err   error
}

const (
	// finalAge is how long an answer is cached, unless the registry grows.
	finalAge = 10 * time.Second
	// overtakenAge replaces it once a witness of this node has signed a larger head. Readers take the
	// answer as its word that there is none.
	overtakenAge = time.Second
)

// overtaken reports whether a witness of this node has signed a larger head than f.
func overtaken(local []*Local, f *client.Final) bool {
	cached, _ := checkpoint.Unverified(f.Checkpoint)
	return slices.ContainsFunc(local, func(l *Local) bool {
		note, _ := l.witnessedNote(cached.Origin)
		signed, _ := checkpoint.Unverified(note)
		return signed.Size > cached.Size
	})
}

// finalTimeout bounds the search for a final head. Commands wait a little longer.
const finalTimeout = 12 * time.Second

// Final returns the newest final head of a log. With an error it may still return an older one,
// which proves entries but says nothing about today.
func (a *Alliance) Final(ctx context.Context, origin string) (*client.Final, error) {
	if origin == a.registryOrigin() {
		if st := a.follower.State(); st.Note != nil {
			return &client.Final{Checkpoint: st.Note}, nil
		}
		return nil, errNoFinal
	}
	m := a.Roster().ByOrigin(origin)
	if m == nil {
		return nil, errNoLog
	}
	if own := a.local.own(m.Origin()); own != nil && a.Crossing.Stage() != folder.Sealed { // A sealed log has no rounds.
		if f := own.servedFinal(ctx, m); f != nil {
			return f, nil
		}
		return nil, errNoFinal
	}
	f, err := a.askFinal(ctx, m)
	f, _ = f.WithStanding(a.follower.State(), a.Root()) // Without the witnesses, there is no better one.
	return f, err
}

// servedFinal returns the log's last final head with its city's present standing, or nil. The next
// round may be an hour away, and never succeeds for a frozen log that has grown.
func (l *Local) servedFinal(ctx context.Context, m *roster.Member) *client.Final {
	a, last := l.alliance, l.final.Load()
	f, err := last.WithStanding(a.follower.State(), a.Root())
	if err == nil && !f.LacksEnd(a.Roster(), m, a.Root()) {
		return f
	}
	f, err = a.askFinal(ctx, m)
	if err != nil {
		return last
	}
	was, _ := checkpoint.Unverified(last.Checkpoint) // Both were made here.
	now, _ := checkpoint.Unverified(f.Checkpoint)
	if now.Size < was.Size {
		return last
	}
	return f
}

// askFinal has the witnesses sign a head of a member's log, unless they have just done so. Its
// results are those of Final.
func (a *Alliance) askFinal(ctx context.Context, m *roster.Member) (*client.Final, error) {
	a.finals.mu.Lock()
	asked := a.finals.of[m.Origin()]
	if asked == nil {
		if a.finals.of == nil {
			a.finals.of = map[string]*askedFinal{}
		}
		asked = &askedFinal{turn: make(chan struct{}, 1)}
		a.finals.of[m.Origin()] = asked
	}
	a.finals.mu.Unlock()
	came := time.Now()
	select {
	case asked.turn <- struct{}{}:
		defer func() { <-asked.turn }()
	case <-ctx.Done(): // Visitors who went away must not pile up behind a slow log.
		return nil, ctx.Err()
	}
	size := a.Roster().Size()
	failedMeanwhile := asked.err != nil && asked.until.After(came.Add(finalAge))
	until := asked.until
	if asked.err == nil && asked.final != nil && overtaken(a.local.All(), asked.final) {
		until = until.Add(overtakenAge - finalAge)
	}
	if time.Now().Before(until) && asked.size == size || failedMeanwhile {
		return asked.final, asked.err
	}
	ctx, cancel := a.detach(ctx, finalTimeout)
	defer cancel()
	asked.err = a.TryHeads(ctx, m, m.Origin(), func(h Head) error {
		f, err := a.MakeFinal(ctx, h)
		if err == nil {
			asked.final = f
			a.keepLast(ctx, m.Origin(), f)
		}
		return err
	})
	asked.until = time.Now().Add(finalAge)
	asked.size = size
	return asked.final, asked.err
}

// finalElsewhere returns the largest final head of a log that a witness's node serves, or nil.
func (a *Alliance) finalElsewhere(ctx context.Context, origin string) (largest []byte) {
	v := a.follower.Root()
	log, _ := a.known(origin)
	var urls []string
	for _, w := range v.Witnesses {
		urls = append(urls, w.URL)
	}
	size := uint64(0)
	for f, err := range remote.Finals(ctx, a.nodes.Web, urls, origin, remote.Limits{Timeout: askTimeout}) {
		if err != nil {
			continue
		}
		head := finalBy(v, slices.Concat(log.Keys, log.Replaced), f.Checkpoint)
		if head != nil && head.Origin == origin && head.Size > size {
			largest, size = f.Checkpoint, head.Size
		}
	}
	return largest
}

var (
	errNoLog   = errors.New("this alliance has no such log")
	errNoFinal = errors.New("no head of this log is final yet")
)

// TryHeads calls sign with heads of a member's log until it succeeds: the newest one, the last
// final one that this node kept, and those that witnesses signed last. When a log is frozen, the
// mirrors may hold a head that no witness will ever sign.
func (a *Alliance) TryHeads(ctx context.Context, m *roster.Member, origin string, sign func(Head) error) error {
	newest, src, err := a.newestHead(ctx, origin)
	if err != nil {
		return err
	}
	type signed struct {
		key  uint32
		size uint64
		root proof.Hash
		// A lying witness may show the same head without the lines that make others sign it.
		convincing bool
	}
	tried := map[signed]bool{}
	try := func(note []byte, again bool) error {
		keys, err := m.LogKeys(note)
		if err != nil {
			return err
		}
		v, err := checkpoint.Verify(note, keys, nil)
		if err != nil || v.Checkpoint.Origin != origin {
			return errNoFinal
		}
		h := Head{
			Note: note, Keys: []checkpoint.VKey{keys[0].Key(), keys[1].Key()}, Tiles: src,
			City: m.ID(), Operator: m.Entry.GetOperator(),
		}
		if !again {
			h.held = a.heldBefore(m, v, keys)
			return sign(h)
		}
		id := signed{key: keys[0].Key().ID(), size: v.Checkpoint.Size, root: v.Checkpoint.Root}
		h.held, id.convincing = convincing(a.follower.Root(), m, note, keys)
		if tried[id] {
			return errNoFinal
		}
		tried[id] = true
		return sign(h)
	}
	kept := a.local.lastFinal(origin)
	// A vain round could use up all the time.
	if log, _ := a.known(origin); log.Frozen != "" && try(kept, true) == nil {
		return nil
	}
	if err = try(newest, false); err == nil || try(kept, true) == nil {
		return nil
	}
	for note, askErr := range a.witnessedHeads(ctx, origin, a.everWitnesses()) {
		if askErr == nil && try(note, true) == nil {
			return nil
		}
	}
	return err
}

// heldBefore returns the mirrors' lines with which a witness of this node has signed a head, or nil.
// The mirrors then need not be asked again for each reader.
func (a *Alliance) heldBefore(m *roster.Member, head *checkpoint.Verified, keys []*checkpoint.Verifier) []byte {
	for _, l := range a.local.All() {
		note, _ := l.witnessedNote(head.Checkpoint.Origin)
		if own, err := checkpoint.Verify(note, keys, nil); err == nil && own.Note.Text == head.Note.Text {
			if held, ok := convincing(a.follower.Root(), m, note, keys); ok {
				return held
			}
		}
	}
	return nil
}

// convincing trims a verified note to the lines that make a witness sign it: a quorum's, or else
// the mirrors'. ok reports whether the note has enough of them.
func convincing(v *root.Root, of *roster.Member, note []byte, keys []*checkpoint.Verifier) (held []byte, ok bool) {
	// The note has been parsed, so trimming can't fail.
	if _, err := v.Final(note, keys); err == nil {
		held, _ = v.Trim(note, keys[0].Key(), keys[1].Key())
		return held, true
	}
	held, _ = checkpoint.OnlyBy(note, keys[0].Key(), keys[1].Key())
	lines := cityMirrorLines(v, of, note)
	text, _ := checkpoint.FormatSignatures(lines)
	return append(held, text...), len(lines) == v.Mirrors()
}

// newestHead returns the newest signed head of a log and a source of its tiles. It tries this
// node's disk, then the log's own node, then the witnesses' mirrors.
func (a *Alliance) newestHead(ctx context.Context, origin string) ([]byte, tile.Source, error) {
	errs := []error{errNoFinal}
	note := a.local.note(origin) // Read it first: the log must reach at least as far.
	if log, err := a.local.log(origin); err == nil && note != nil {
		return note, log, nil
	}
	for _, url := range a.placesOf(origin) {
		r, err := a.nodes.Reader(url)
		if err != nil {
			continue
		}
		limited, cancel := context.WithTimeout(ctx, askTimeout)
		note, err = r.Checkpoint(limited)
		cancel()
		if err == nil {
			return note, r, nil
		}
		errs = append(errs, err)
	}
	return nil, nil, fmt.Errorf("no node returned a head of %s: %w", origin, errors.Join(errs...))
}

// serveFinal answers GET /final/{origin}.
func (a *Alliance) serveFinal(w http.ResponseWriter, r *http.Request) {
	reply.OpenToAll(w)
	origin, ok := a.originOf(r.PathValue("origin"))
	err := errNoLog
	var f *client.Final
	if ok {
		f, err = a.Final(r.Context(), origin)
	}
	var b []byte
	if err == nil {
		b, err = f.Format()
	}
	switch {
	case errors.Is(err, errNoLog), errors.Is(err, errNoFinal) && !a.mayBeFinal(origin):
		http.Error(w, err.Error(), http.StatusNotFound)
	case r.Context().Err() != nil: // the visitor went away
	case err != nil:
		a.logger.Debug("no final head", slog.String("log", origin), slog.Any("err", err))
		// Without Retry-After: a patient reader would wait in vain at every node.
		if log, _ := a.known(origin); log.Frozen != "" {
			http.Error(w, "the witnesses sign no head of this log now: "+log.Frozen, http.StatusServiceUnavailable)
			return
		}
		if a.Root().IsPilot() && a.local.All()[0].IsFollower() {
			http.Error(w, "the pilot does not confirm a head now; this copy keeps the last one at /last-final/", http.StatusServiceUnavailable)
			return
		}
		w.Header().Set("Retry-After", "1")
		http.Error(w, "the newest head is not final now: ask again", http.StatusServiceUnavailable)
	default:
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(b)
	}
}

// mayBeFinal reports whether a witness of this node has signed entries of another member's log. It
// must not then say that nothing is final, whatever that log's node shows: readers would take the
// log for empty.
func (a *Alliance) mayBeFinal(origin string) bool {
	if m := a.Roster().ByOrigin(origin); m == nil || m.Origin() != origin || a.local.own(origin) != nil {
		return false
	}
	return slices.ContainsFunc(a.local.All(), func(h *Local) bool {
		if h.witness == nil {
			return false
		}
		note, _, err := h.witness.Checkpoint(originHash(origin))
		head, _ := checkpoint.Unverified(note)
		return err != nil || head.Size > 0
	})
}

// originOf finds the log of the alliance whose origin has this hash, in lower-case hexadecimal.
func (a *Alliance) originOf(hash string) (string, bool) {
	origins := append([]string{a.registryOrigin()}, a.Roster().Origins()...)
	for _, o := range origins {
		sum := originHash(o)
		if hex.EncodeToString(sum[:]) == hash {
			return o, true
		}
	}
	return "", false
}
