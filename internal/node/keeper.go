package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// What follows is the part of the node that keeps the registry.

const (
	// maxSubmitted is the largest file that the registry takes: root.json.
	maxSubmitted = root.MaxFile
	// submitTimeout is how long a file may take to come.
	submitTimeout = 10 * time.Second
)

// enterRoot writes the newest version of root.json into the registry, where it is not there yet: the first one is entry 0, and the
// witnesses of a new one sign no head without it.
func (m *member) enterRoot(ctx context.Context) error {
	if m.lost() {
		return nil
	}
	if err := m.door.Update(ctx); err != nil { // the log may have been brought back since
		return err
	}
	for {
		known := int64(0)
		if v := m.door.Roster().Root(); v != nil {
			known = v.Version
		}
		next := m.alliance.follower.Version(known + 1)
		if next == nil {
			return nil
		}
		b, err := next.Format()
		if err != nil {
			return err
		}
		if _, err := m.door.Submit(ctx, b); err != nil {
			return fmt.Errorf("entering version %d of root.json into the registry: %w", next.Version, err)
		}
	}
}

// submit takes a file into the registry: POST REGISTRY/submit.
func (m *member) submit(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(submitTimeout))
	file, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxSubmitted))
	if err != nil {
		http.Error(w, fmt.Sprintf("the file was cut, or has more than %d bytes", maxSubmitted), http.StatusBadRequest)
		return
	}
	if why := m.ledger.ReadOnly(); why != "" {
		http.Error(w, "the registry takes nothing now: "+why, http.StatusServiceUnavailable)
		return
	}
	select {
	case m.parsing <- struct{}{}:
		defer func() { <-m.parsing }()
	case <-time.After(submitTimeout):
		w.Header().Set("Retry-After", "10")
		http.Error(w, "others are handing in files: try again", http.StatusServiceUnavailable)
		return
	case <-r.Context().Done():
		return
	}
	event, err := m.door.Judge(file)
	if err == nil && event.What == "anchor" { // keys end by the newest anchor: a new one each second would put that off for ever
		err = &registry.RefusedError{Err: errors.New("the registry's node writes the anchors itself")}
	}
	if err == nil && !m.changes.may(event) {
		w.Header().Set("Retry-After", "3600")
		http.Error(w, event.Member+" has changed its entry too often today: try again in an hour", http.StatusTooManyRequests)
		return
	}
	var index uint64
	if err == nil {
		index, err = m.door.Submit(r.Context(), file)
	}
	var refused *registry.RefusedError
	switch {
	case errors.As(err, &refused):
		http.Error(w, refused.Err.Error(), http.StatusUnprocessableEntity)
		return
	case err != nil:
		m.alliance.logger.Error("taking a file into the registry", slog.Any("err", err))
		http.Error(w, "this node has a problem of its own", http.StatusInternalServerError)
		return
	}
	m.wake()
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(client.Submitted{Index: index, What: event.What, Member: event.Member})
}

// changes counts how often members change their entries. All mirrors keep the registry, and one that grows too fast is not final any
// more.
type changes struct {
	mu sync.Mutex // guards of
	of map[string]*rate.Limiter
}

// changesAtOnce is how often a member may change its entry at once; after that it is once an hour.
const changesAtOnce = 30

// may reports whether a member may do what a file does, and counts it.
func (c *changes) may(e roster.Event) bool {
	if e.What != act.Word(act.Change) {
		return true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.of == nil {
		c.of = map[string]*rate.Limiter{}
	}
	if c.of[e.Member] == nil {
		c.of[e.Member] = rate.NewLimiter(rate.Every(time.Hour), changesAtOnce)
	}
	return c.of[e.Member].Allow()
}

const (
	// retryEnds is how long after the first try in which a stopped key got no end the next begins. Each next one waits twice as long, up to
	// maxRetryEnds: the log may be gone, and each try costs an anchor.
	retryEnds    = time.Minute
	maxRetryEnds = time.Hour
	// endTimeout is how long a member's newest head may take to be read and signed.
	endTimeout = 30 * time.Second
	// parsing is how many files of strangers are looked at side by side: some take a hundred times their size in memory.
	parsing = 4
)

// endTry is when the end of a stopped key was looked for last, and how long after that it is looked for again.
type endTry struct {
	at   time.Time
	wait time.Duration
}

func (t endTry) next() time.Time { return t.at.Add(t.wait) }

// endStopped looks for the ends of keys that were stopped, and of logs that moved: it anchors the registry's head over the stop, and then has
// the witnesses of the anchor sign the newest head of the member's log. It reports whether it entered an anchor.
func (m *member) endStopped(ctx context.Context) (anchored bool, err error) {
	r := m.door.Roster()
	defer m.planEnds(r)
	due := slices.DeleteFunc(r.Waiting(), func(of *roster.Member) bool { return time.Now().Before(m.tried[of.LastAct].next()) })
	if len(due) == 0 || m.ledger.Final().Checkpoint.Size < r.Size() { // the anchor must cover the stop
		return false, nil
	}
	v := m.alliance.follower.Root()
	// After a try that failed there is a new anchor: perhaps not all honest witnesses have signed the last one.
	if slices.ContainsFunc(due, func(of *roster.Member) bool { return m.tried[of.LastAct].wait > 0 || !r.Anchored(of) }) {
		if err := m.anchorStop(ctx, v); err != nil {
			return false, err
		}
		anchored = true
	}
	signers := m.door.Roster().Anchor().Times
	var again []cosigning.Witness
	for i, w := range witnessesOf(v) {
		if _, ok := signers[v.Witnesses[i].Member]; ok {
			again = append(again, w)
		}
	}
	for _, of := range due {
		m.tried[of.LastAct] = endTry{time.Now(), min(max(2*m.tried[of.LastAct].wait, retryEnds), maxRetryEnds)}
		m.ending.Go(func() { // a city whose node hangs holds up nobody
			limited, cancel := context.WithTimeout(ctx, endTimeout)
			defer cancel()
			if err := m.end(limited, v, again, of); err != nil {
				m.alliance.logger.Warn("a stopped key has no end yet", slog.String("member", of.ID()), slog.Any("err", err))
			}
			m.wake()
		})
	}
	return anchored, nil
}

// planEnds sets when endStopped is called again, and forgets the tries for what has its end.
func (m *member) planEnds(r *roster.Roster) {
	waiting := r.Waiting()
	maps.DeleteFunc(m.tried, func(stop act.Hash, _ endTry) bool {
		return !slices.ContainsFunc(waiting, func(of *roster.Member) bool { return of.LastAct == stop })
	})
	m.ends = time.Now().Add(maxRetryEnds)
	for _, of := range waiting {
		if next := m.tried[of.LastAct].next(); next.Before(m.ends) {
			m.ends = next
		}
	}
	if soonest := time.Now().Add(retryRound); m.ends.Before(soonest) {
		m.ends = soonest
	}
}

// anchorStop writes an anchor over what was stopped, signed by all witnesses that answer: one of them may refuse to sign the city's head.
func (m *member) anchorStop(ctx context.Context, v *root.Root) error {
	head := cosigning.Head{Note: m.ledger.Final().Note, Prover: ownLog{m.ledger}}
	anchor, err := m.signedBy(ctx, v, witnessesOf(v), len(v.Witnesses), head, v.Log[:])
	if err == nil {
		_, err = m.door.Submit(ctx, anchor)
	}
	if err != nil {
		return fmt.Errorf("the anchor over a stopped key: %w", err)
	}
	m.anchored.Store(time.Now().Unix())
	select { // the city's head must be signed in a later second than the anchor
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(time.Second):
		return nil
	}
}

// end has witnesses sign the newest head of a member's log, or of the one that it moved from, and enters it.
func (m *member) end(ctx context.Context, v *root.Root, witnesses []cosigning.Witness, of *roster.Member) error {
	origin := of.Origin()
	for _, e := range of.Earlier {
		if e.End == nil {
			origin = e.Origin
		}
	}
	note, src, err := m.alliance.newestHead(ctx, origin)
	if err != nil {
		return err
	}
	keys, err := of.LogKeys(note)
	if err != nil {
		return err
	}
	head, err := m.signedBy(ctx, v, witnesses, v.Terms.Quorum, cosigning.Head{Note: note, Prover: tilesProver{src}}, []checkpoint.VKey{keys[0].Key(), keys[1].Key()}, of.ID(), of.Entry.GetOperator())
	if err != nil {
		return err
	}
	_, err = m.door.Submit(ctx, head)
	return err
}

// signedBy has want of these witnesses sign a head that a log's keys signed, and returns it with the log's first line. A quorum is enough
// at the end of a round. besides are whose mirrors don't count.
func (m *member) signedBy(ctx context.Context, v *root.Root, witnesses []cosigning.Witness, want int, head cosigning.Head, keys []checkpoint.VKey, besides ...string) (note []byte, err error) {
	if head.Note, err = checkpoint.OnlyBy(head.Note, keys...); err != nil {
		return nil, err
	}
	if head, err = m.alliance.mirrored(ctx, v, head, besides...); err != nil {
		return nil, err
	}
	signed, err := m.alliance.collect(ctx, witnesses, want, v.Terms.Quorum, head)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", root.ErrNotFinal, err)
	}
	return v.Trim(signed[0], keys[0])
}
