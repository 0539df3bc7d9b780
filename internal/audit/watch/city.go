package watch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// city is one member's log as it is followed. Its methods are called one at a time.
type city struct {
	*Log
	w        *Watcher
	turn     int             // which other node is asked next
	quickest remote.Quickest // which source is asked first for a body

	member *roster.Member // as it was last known; nil for a lone log
	live   *audit.Live
	past   *past
	queue  []audit.Entry // read, and not reported yet
	found  []Event       // of entries; they wait for the end of the reading, which may bring an erasure
	begun  bool          // this process has read the log up to a final head
	first  bool          // the last look was the first ever

	passed  string    // see recall
	texts   []string  // Event.Texts of the present entry
	lacks   bool      // a body for the present entry could not be fetched
	retryAt time.Time // of the unread entries

	named map[string]bool // whether each node named a final head when it was last asked
}

// notYet is Log.News during the first look at a member from before the watch.
const notYet = math.MaxUint64

// firstPatience multiplies the patience of the look that reads all that was ever written.
const firstPatience = 20

// city returns a member's state.
func (w *Watcher) city(id string) *city {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.cities[id] == nil {
		live := audit.NewLive()
		if w.keeps() {
			live, _ = audit.Resume(audit.Position{}) // The empty one is valid.
		}
		w.saved.Logs[id] = &Log{ID: id, News: notYet, Refused: map[uint64]bool{}, Unread: map[uint64]bool{}}
		w.cities[id] = &city{Log: w.saved.Logs[id], w: w, live: live, named: map[string]bool{}}
	}
	return w.cities[id]
}

func (c *city) report(e Event) {
	e.City = c.ID
	c.w.report(e)
}

func (c *city) once(e Event) {
	e.City = c.ID
	c.w.once(e)
}

// restart has the log read from its beginning. What was told is no news again.
func (c *city) restart(origin string) {
	c.live.Restart()
	c.Origin, c.Schema, c.past, c.begun = origin, declaration.Schema, newPast(), false
}

// forgetFrom makes news of the entries beyond a former log's end. Others may have stood there before.
func (c *city) forgetFrom(end uint64) {
	c.News = min(c.News, end)
	maps.DeleteFunc(c.Unread, func(index uint64, _ bool) bool { return index >= end })
}

// look takes one city's news.
func (c *city) look(ctx context.Context) {
	m := c.w.follower.Roster().Member(c.ID)
	if m == nil { // Its admission is lost.
		return
	}
	if c.member = m; c.Origin != m.Origin() { // A moved log begins with the old one's entries, which are no news.
		c.Moved, c.Told = c.Origin != "", false
		if i := slices.IndexFunc(m.Earlier, func(e roster.Earlier) bool { return e.Origin == c.Origin && e.Named }); i >= 0 {
			c.forgetFrom(m.Earlier[i].End.Size)
		}
	}
	if c.Origin != m.Origin() || c.Schema != declaration.Schema {
		c.restart(m.Origin())
	}
	c.first = c.News == notYet
	patience := c.w.opts.Patience
	if !c.begun {
		patience *= firstPatience
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	own, reached := m.Entry.GetHttp(), false
	var ownHead []byte
	final, errs := c.live.Size(), map[string]error{}
	answered := c.w.ask(limited, own, &c.turn, c.confirmed, func(node string) bool {
		turn, cancel := context.WithTimeout(limited, patience/3)
		defer cancel()
		log, note, err := client.LogAt(turn, c.w.opts.Open, node, c.Origin)
		if node == own && !errors.Is(err, context.Canceled) {
			var bad *client.DamagedError
			if c.Away = c.Away && !m.Left; !m.Left { // A former member may switch off.
				c.presence(err != nil && !client.IsNotFound(err) && !errors.As(err, &bad))
			}
			ownHead = note
		}
		if err == nil {
			// An entry is reported only once, so the search for its bodies may outlast this node's turn.
			c.retry(ctx, log)
			reached, err = true, c.read(turn, node, log, client.GetFinal, func(e audit.Entry) { c.take(ctx, log, e) })
			c.drain(ctx, log, 0)
		}
		c.named[node], errs[node] = err == nil, err
		c.begun = c.begun || err == nil
		return err == nil
	})
	if !c.confirmed() && !c.w.forked(m) {
		c.readKept(ctx, own)
	}
	if ownHead != nil && !c.w.forked(m) {
		c.checkOwn(limited, ownHead, final)
	}
	for _, node := range slices.Sorted(maps.Keys(errs)) {
		c.trouble(m, node, errs[node])
	}
	empty := c.isEmpty(own, ownHead, errs)
	whole := (answered || empty) && !c.live.Behind()
	c.conclude(ctx, m, reached, whole)
	c.Left = m.Left && (c.Left || whole && len(c.Unread) == 0 && (empty || c.confirmed()))
}

// isEmpty reports whether a look found nothing because nothing was written yet. errs are its results by node.
func (c *city) isEmpty(own string, ownHead []byte, errs map[string]error) bool {
	for node, err := range errs {
		if node != own && !client.IsNotFound(err) {
			return false
		}
	}
	head, _ := checkpoint.Unverified(ownHead) // No head has no entries.
	return len(errs) > 1 && head.Size == 0 && c.live.Size() == 0
}

// conclude tells what follows from a look. Only a whole one, which has read up to the final head,
// shows when the log last lived, and where a monitor's news begins.
func (c *city) conclude(ctx context.Context, m *roster.Member, reached, whole bool) {
	if c.w.keeps() {
		c.sayDoubts()
	}
	settled := whole || !c.w.keeps()
	if reached && (settled || c.w.forked(m)) {
		c.sayLag(m)
	}
	if ctx.Err() == nil && !c.w.forked(m) { // Otherwise these only follow from what was told.
		if c.begun || !c.first { // The first state says it if there is no head at all.
			c.sayUnconfirmed()
		}
		if c.first && !settled && !c.live.Behind() {
			c.once(Event{Kind: Trouble, Text: "its log could not be read yet, and is watched from the first run that reads it"})
		}
		var clock logtime.Clock
		if whole {
			clock = *c.live.Clock()
		}
		if !m.Left {
			c.w.saySilence(c.ID, "its log", &c.Presence, clock)
		}
	}
	if c.first && settled || c.News < c.live.Size() { // Whatever could not be read now is reported when it can.
		c.News = c.live.Size()
	}
	if c.live.Behind() && ctx.Err() == nil {
		c.once(Event{Kind: Trouble, Text: fmt.Sprintf("entry %d is final, but could not be read yet", c.live.Size())})
	}
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	c.w.unsure = c.w.unsure || !c.begun || c.w.keeps() && (c.Away || len(c.Unread) > 0 || !c.confirmed())
}

// confirmed reports whether enough witnesses named a final head when each was last asked.
func (c *city) confirmed() bool {
	v, n := c.w.follower.Root(), 0
	for _, w := range v.Witnesses {
		if c.named[w.URL] {
			n++
		}
	}
	return audit.Confirmed(v, c.w.opts.From, n)
}

// graceLooks is how many looks in a row may end unconfirmed. Witnesses lag for a moment after a change of the registry.
const graceLooks = 3

// sayUnconfirmed reports when too few witnesses confirm the head. The first look may be the only one, so it has no grace.
func (c *city) sayUnconfirmed() {
	switch {
	case c.confirmed():
		c.Unconfirmed = 0
	case c.News == notYet:
		c.Unconfirmed = graceLooks + 1
	default:
		c.Unconfirmed++
	}
	if c.Unconfirmed == graceLooks+1 {
		c.report(Event{Kind: Trouble, Text: "too few witnesses confirm its head, so later records may be hidden"})
	}
}

// readKept reads what was final before the witnesses stopped. It confirms nothing, so its errors don't count.
func (c *city) readKept(ctx context.Context, own string) {
	for kept, err := range remote.LastFinals(ctx, c.w.opts.Open, c.w.nodes(own), c.Origin) {
		if err != nil {
			continue
		}
		if head, _ := checkpoint.Unverified(kept.Checkpoint); head.Size <= c.live.Size() {
			continue
		}
		turn, cancel := context.WithTimeout(ctx, c.w.opts.Patience)
		if log, _, err := client.LogAt(turn, c.w.opts.Open, kept.From, c.Origin); err == nil {
			_ = c.read(turn, kept.From, log, client.GetLastFinal, func(e audit.Entry) { c.take(ctx, log, e) })
			c.drain(ctx, log, 0)
		}
		cancel()
	}
}

// finalGetter is client.GetFinal or client.GetLastFinal.
type finalGetter func(ctx context.Context, node client.Getter, origin string) (*client.Final, error)

// read takes a node's evidence, and reads the log up to the node's final head.
func (c *city) read(ctx context.Context, node string, log *client.LogReader, getFinal finalGetter, each func(audit.Entry)) error {
	get, err := c.w.opts.Open(node)
	if err != nil {
		return err
	}
	c.w.readEvidence(ctx, node, get)
	final, err := getFinal(ctx, get, c.Origin)
	if err != nil {
		return err
	}
	r, err := c.w.rosterFor(ctx, node, final)
	if err != nil { // The head may still prove a fork.
		r = c.w.follower.Roster()
		return cmp.Or(c.live.Compare(ctx, r, cmp.Or(r.Member(c.ID), c.member), log, final.Checkpoint), err)
	}
	m := r.Member(c.ID)
	if m == nil || m.Origin() != c.Origin {
		return errors.New("the log has moved")
	}
	c.member = m
	if err := c.w.recall(ctx, c.ID, final.Checkpoint, &c.passed); err != nil {
		return err
	}
	if from := m.From(c.Origin); c.Moved && from != nil && from.End != nil {
		c.Moved = false
		c.forgetFrom(from.End.Size)
	}
	return c.live.Update(ctx, r, m, log, final.Checkpoint, each)
}

// readEvidence reports the proofs that a node keeps, unless another city's poll is reading them now.
func (w *Watcher) readEvidence(ctx context.Context, node string, get client.Getter) {
	if _, busy := w.reading.LoadOrStore(node, true); busy {
		return
	}
	defer w.reading.Delete(node)
	known, _ := client.Evidence(ctx, get) // Other nodes keep the same proofs.
	for _, k := range known {
		if e, err := evidence.Parse(k.Evidence); err == nil {
			w.proven(e)
		}
	}
}

// rosterFor returns a roster that is no older than a final head. By an older one, a new officer's entries would look
// forged and a stopped key's would count.
func (w *Watcher) rosterFor(ctx context.Context, node string, final *client.Final) (*roster.Roster, error) {
	if final.Authority == nil {
		return nil, errors.New("the final head has no authority")
	}
	verified, err := final.Verify(w.follower.Root())
	if err != nil {
		return nil, err
	}
	known := verified.City
	if w.follower.Roster().Size() < known.Registry.Head.Size {
		err = audit.FollowRegistry(ctx, w.follower, w.opts.Open, node)
	}
	r := w.follower.Roster()
	if r.Size() < known.Registry.Head.Size {
		return nil, errors.Join(errors.New("its registry is older than the final head"), err)
	}
	return r, nil
}

// rawBody fetches a statement's body from src or else from a mirror, so that a city can't hide a change by withholding it.
// It returns errErased only for an erasure that is proven.
func (c *city) rawBody(ctx context.Context, src *client.LogReader, s *declaration.Statement) ([]byte, error) {
	sources := []*client.LogReader{src}
	var nodes []string
	if c.w.follower != nil {
		nodes = c.w.nodes(c.member.Entry.GetHttp())
	}
	for _, node := range nodes {
		if get, err := c.w.opts.Open(client.MirrorURL(node, c.Origin)); err == nil {
			sources = append(sources, client.NewLogReader(get))
		}
	}
	var gone error // A source that proves an erasure tells more than one that does not answer.
	raw, err := c.quickest.Get(ctx, len(sources), c.w.opts.Patience/6, func(ctx context.Context, i int) ([]byte, error) {
		raw, err := sources[i].Body(ctx, s.BodySHA256, s.BodySize)
		if claim, ok := errors.AsType[*client.GoneError](err); ok && c.checkGone(claim, s) == nil {
			gone = errErased
			c.noteErased(s.BodySHA256)
		}
		return raw, err
	})
	if err != nil {
		return nil, cmp.Or(gone, err)
	}
	return raw, nil
}

var errErased = errors.New("it is erased")

func (c *city) checkGone(claim *client.GoneError, s *declaration.Statement) (err error) {
	var trust *receipt.Trust
	if lone := c.w.opts.Lone; lone != nil {
		trust = lone.Trust
	} else if trust, err = receipt.TrustIn(c.member); err != nil {
		return err
	}
	_, _, err = client.CheckGone(claim.Answer, trust, s, c.past.leaves[s.BodySHA256])
	return err
}

// presence reports once when the city's node becomes unreachable and once when it returns.
func (c *city) presence(away bool) {
	switch {
	case away == c.Away:
	case away:
		c.report(Event{Kind: Away, Text: "its node does not answer; its log is followed from the copies that others keep"})
	default:
		c.report(Event{Kind: Back, Text: "its node answers again"})
	}
	c.Away = away
}

// trouble reports a source that serves a fork or unsigned data.
func (c *city) trouble(m *roster.Member, node string, err error) {
	var two *audit.TwoHistoriesError
	var bad *client.DamagedError
	switch {
	case errors.As(err, &two):
		c.w.proven(two.Evidence)
	case errors.As(err, &bad) && !c.w.forked(m):
		c.once(Event{Kind: Trouble, name: "damaged " + node, Text: fmt.Sprintf("%s: %v", node, err)})
	}
}

// sayLag reports the log's state when it is first seen and whenever its light changes.
func (c *city) sayLag(m *roster.Member) {
	lag := c.live.Clock().Lag(c.w.opts.Now().Unix(), c.w.opts.Thresholds)
	if c.Told {
		if c.w.forked(m) { // signs of life do not turn it green again
			return
		}
		c.w.sayLag(c.ID, "its log", c.Light, lag)
	} else {
		c.Told = true
		state := Event{Kind: State, Size: c.live.Size(), Light: lag.Light, Text: c.state(m, lag)}
		if c.w.forked(m) {
			state.Light = logtime.Red
		}
		c.report(state)
	}
	c.Light = lag.Light
}

func (c *city) entries() string {
	if c.live.Size() == 1 {
		return "1 entry"
	}
	return fmt.Sprintf("%d entries", c.live.Size())
}

// state describes a log when watching begins.
func (c *city) state(m *roster.Member, lag logtime.Lag) string {
	size := c.entries()
	text := fmt.Sprintf("%s: %s, %s, %s", c.Origin, size, lag.Light, heartbeat(lag))
	if !c.begun {
		text = c.Origin + ": no head was seen that enough witnesses signed"
	}
	if c.w.forked(m) { // that it shows signs of life is no comfort
		text = fmt.Sprintf("%s: RED, there is proof that it signed two histories%s; %s", c.Origin, m.ForkOperators().Remark(), size)
	}
	if m.Left {
		text += ", has left the alliance"
	}
	return text
}
