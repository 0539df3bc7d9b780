package watch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Options of New. Emit is required, and either Lone or both Root and Open.
type Options struct {
	// Lone is the one log to watch, in place of an alliance.
	Lone *Lone
	// Root is a trusted version of root.json.
	Root *root.Root
	// Members lists the ids of the members to watch. Default: all current members.
	Members []string
	// Kinds narrows the events, except the grave ones. Words narrows those about records.
	Kinds []Kind
	Words interface {
		In(texts ...string) bool
		InBody(*declarationv1.Body) bool
	}
	// Silence, if not 0, is how long a log may show no sign of life before that is an alarm.
	Silence time.Duration
	// Saved is where to go on from. It works with Round and Save, and not with Run.
	Saved *Saved
	// Memory and Cache are the reader's, if any.
	Memory *memory.Heads
	Cache  memory.Cache
	// Open and From are as in audit.AllianceOptions.
	Open func(base string) (client.Getter, error)
	From []string
	// Every is the polling interval for each city; default 5 s.
	Every time.Duration
	// Patience is the timeout of one poll; default 30 s. A replay of the registry may take longer, while it makes progress.
	Patience time.Duration
	// Thresholds of the lag; zero: logtime.Default.
	Thresholds logtime.Thresholds
	// Now is the clock; default time.Now.
	Now func() time.Time
	// Keep, if set, gets the verified versions of root.json, oldest first, whenever there is a new one.
	Keep func([]*root.Root)
	// Emit receives the events, one at a time. Event.Suits says whom each is for.
	Emit func(Event)
}

func (o *Options) setDefaults() {
	if o.Every == 0 {
		o.Every = 5 * time.Second
	}
	if o.Patience == 0 {
		o.Patience = 30 * time.Second
	}
	if o.Thresholds == (logtime.Thresholds{}) {
		o.Thresholds = logtime.Default
	}
	if o.Now == nil {
		o.Now = time.Now
	}
}

// Watcher watches an alliance, or a lone log.
type Watcher struct {
	opts     Options
	open     remote.Opener      // Options.Open as it was given; a Round adds its answers to the one in opts
	follower *registry.Follower // nil for a lone log
	saved    *Saved             // mu guards its Said, Serial, Logs and Erased
	broken   error              // why Options.Saved can't be used

	turn        int            // which other node is asked for the registry next
	known       *roster.Roster // the last one reported; nil at first
	passed      string         // see recall
	current     bool
	unconfirmed bool  // a node has shown a crossing in this look
	kept        int64 // the version that Options.Keep got last

	reading sync.Map // nodes whose evidence is being read

	mu       sync.Mutex // guards the following, and Emit
	cities   map[string]*city
	erasedIn map[string]bool // the cities in which this Round has seen an erasure
	grave    bool
	unsure   bool
	lasting  []string // the texts of this Round's troubles and alarms that were told before
}

// New makes a watcher. No source is read yet.
func New(opts Options) (w *Watcher, err error) {
	opts.setDefaults()
	w = &Watcher{opts: opts, open: opts.Open, saved: cmp.Or(opts.Saved, &Saved{}), cities: map[string]*city{}, erasedIn: map[string]bool{}}
	if opts.Lone == nil {
		if w.follower, err = registry.NewFollower(opts.Root); err != nil {
			return nil, err
		}
		opts.Cache.Load(w.follower)
	}
	return w, w.resume()
}

// Round polls everything once, one city after the other.
func (w *Watcher) Round(ctx context.Context) error {
	if w.keeps() {
		w.grave, w.unsure, w.lasting = false, false, nil
		clear(w.erasedIn)
	}
	if w.opts.Lone != nil {
		w.lone().lookAlone(ctx)
		return cmp.Or(ctx.Err(), w.broken)
	}
	w.opts.Open = w.open
	if w.current = w.registry(ctx); !w.current && w.keeps() { // A reader who is offline hears of it once, and not for each city.
		w.unsure = true
		return cmp.Or(ctx.Err(), w.broken)
	}
	members, err := w.members()
	if err != nil {
		return err
	}
	if len(w.opts.Members) == 0 && len(w.opts.From) == 0 {
		w.opts.Open = remote.AskOnce(ctx, w.follower, w.open)
	}
	for _, m := range members {
		w.city(m.ID()).look(ctx)
	}
	if w.keeps() { // Only then do messages wait.
		w.readLaterErasures(ctx)
	}
	return cmp.Or(ctx.Err(), w.broken)
}

// Open is like Options.Open, but does not ask a pilot again what the last Round has asked.
func (w *Watcher) Open(base string) (client.Getter, error) { return w.opts.Open(base) }

// Current reports whether the last Round could read the registry, or the lone log.
func (w *Watcher) Current() bool { return w.current }

// Run watches until ctx ends. It polls each city separately, so a slow one delays no other. It returns an error only if
// a requested id is not a member.
func (w *Watcher) Run(ctx context.Context) error {
	if w.opts.Lone != nil {
		w.repeat(ctx, w.lone().lookAlone)
		return nil
	}
	w.opts.Open = w.open
	var g sync.WaitGroup
	defer g.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	watched := map[string]bool{}
	for {
		w.registry(ctx)
		members, err := w.members()
		if err != nil {
			return err
		}
		for _, m := range members {
			if !watched[m.ID()] {
				watched[m.ID()] = true
				c := w.city(m.ID())
				g.Go(func() { w.repeat(ctx, c.look) })
			}
		}
		if !w.pause(ctx) {
			return nil
		}
	}
}

func (w *Watcher) repeat(ctx context.Context, look func(context.Context)) {
	for {
		look(ctx)
		if !w.pause(ctx) {
			return
		}
	}
}

// pause waits for the next look; false once ctx has ended.
func (w *Watcher) pause(ctx context.Context) bool {
	t := time.NewTimer(w.opts.Every)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-t.C:
		return true
	}
}

// Verdict sums up what was seen so far: false where there is proof or an alarm, could not tell where something can't be read.
// It is about the watched logs and the registry, and with Options.Saved about the last Round.
func (w *Watcher) Verdict() audit.Verdict {
	forked := w.follower != nil && (w.accused("", w.follower.Root().Log[0]) ||
		slices.ContainsFunc(w.follower.Roster().Members(), func(m *roster.Member) bool { return w.watches(m.ID()) && w.forked(m) }))
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.grave || forked:
		return audit.False
	case w.unsure:
		return audit.CouldNotTell
	}
	return audit.True
}

// members returns the watched members from the roster that was last reported.
func (w *Watcher) members() (out []*roster.Member, err error) {
	r := cmp.Or(w.known, w.follower.Roster())
	for _, id := range w.opts.Members {
		if r.Size() > 0 && r.Member(id) == nil && w.saved.Logs[id] == nil { // A loss can take an admission.
			return nil, &audit.UnknownMemberError{ID: id}
		}
	}
	for _, m := range r.Members() {
		last := w.saved.Logs[m.ID()] // A member may have declared something just before it left.
		if slices.Contains(w.opts.Members, m.ID()) || len(w.opts.Members) == 0 && (!m.Left || w.keeps() && last != nil && !last.Left) {
			at := len(out)
			if m.InDoubt() { // a fork comes first
				at = 0
			}
			out = slices.Insert(out, at, m)
		}
	}
	return out, nil
}

// nodes returns the nodes that serve a log, its own first.
func (w *Watcher) nodes(own string) []string {
	if len(w.opts.From) > 0 {
		return w.opts.From
	}
	return client.NodesFor(w.follower.Root(), own)
}

// ask calls look for a log's own node and for one other node in rotation, so a stale node can't hide entries for long.
// It tries further nodes until one has answered and enough is true, and reports whether any answered. look must
// give up on its node after a third of the time that ctx allows.
func (w *Watcher) ask(ctx context.Context, own string, turn *int, enough func() bool, look func(node string) bool) (answered bool) {
	nodes := w.nodes(own)
	answered = look(nodes[0])
	for range nodes[1:] {
		*turn++
		answered = look(nodes[1+*turn%(len(nodes)-1)]) || answered
		if answered && enough() || ctx.Err() != nil {
			break
		}
	}
	return answered
}

// registryReplaced reports whether any node shows a newer root.json with other keys for the registry.
func (w *Watcher) registryReplaced(ctx context.Context) bool {
	v := w.follower.Root()
	var g sync.WaitGroup
	for _, node := range w.nodes(v.Terms.Registry.URL) {
		g.Go(func() { _ = audit.FollowRegistry(ctx, w.follower, w.opts.Open, node) }) // One answer is enough.
	}
	g.Wait()
	return !w.follower.Root().Log[0].Equal(v.Log[0])
}

// readRegistry fetches new registry entries. sure says that it has reached enough witnesses.
func (w *Watcher) readRegistry(ctx context.Context) (read, sure bool) {
	look, cancel := untilSilent(ctx, w.opts.Patience, w.follower.Steps)
	defer cancel()
	v, witnesses := w.follower.Root(), 0
	enough := func() bool { // The first look may be the only one, so it must reach an honest witness.
		return w.known != nil || audit.Confirmed(v, w.opts.From, witnesses)
	}
	read = w.ask(look, v.Terms.Registry.URL, &w.turn, enough, func(node string) bool {
		ctx, cancel := untilSilent(look, w.opts.Patience/3, w.follower.Steps)
		defer cancel()
		err := audit.FollowRegistry(ctx, w.follower, w.opts.Open, node, w.nodes(node)...)
		var fork *registry.ForkError
		var invalid *registry.InvalidError
		var bad *client.DamagedError
		switch {
		case errors.Is(err, root.ErrUnconfirmed):
			w.unconfirmed = true
		case errors.As(err, &fork), errors.As(err, &invalid):
			if !w.registryReplaced(ctx) {
				w.once(Event{Kind: Alarm, name: "invalid " + w.follower.Root().Log[0].String(), Text: fmt.Sprintf("the registry's keys signed an invalid history: %v", err)})
			}
			return true
		case errors.As(err, &bad):
			w.once(Event{Kind: Trouble, Text: err.Error()})
		case err == nil && v.IsWitnessAt(node):
			witnesses++
		}
		return err == nil
	})
	return read, witnesses > 0 && enough()
}

// registry follows root.json and the registry, and reports whether the roster is up to date.
func (w *Watcher) registry(ctx context.Context) bool {
	v := w.follower.Root()
	w.unconfirmed = false
	read, sure := w.readRegistry(ctx)
	if w.unconfirmed {
		w.sayUnconfirmed()
		return false
	}
	if (!sure || w.saved.Registry.Light == logtime.Red) && len(w.opts.From) == 0 {
		if remote.FollowMembers(ctx, w.follower, w.opts.Open, w.otherMembers()); !w.follower.Root().Same(v) {
			read, _ = w.readRegistry(ctx)
		}
	}
	switch {
	case ctx.Err() != nil:
		return false // nobody waits for an answer any more
	case read && w.saved.Registry.Away:
		w.report(Event{Kind: Back, Text: "the registry can be read again"})
	case !read && !w.saved.Registry.Away:
		w.report(Event{Kind: Away, Text: "the registry can't be read anywhere: using the last known members and keys. " + remote.StrandedAdvice + ". Then start the monitor again"})
	}
	w.saved.Registry.Away = !read
	usable := w.checkRegistry(ctx)
	if newest := w.follower.Root().Version; newest > w.kept && w.opts.Keep != nil && w.broken == nil {
		w.kept = newest
		w.opts.Keep(w.follower.Versions())
	}
	var clock logtime.Clock
	if usable {
		w.opts.Cache.Save(w.follower)
		w.registryNews()
		clock = w.known.Clock()
	}
	w.saySilence("", "the registry", &w.saved.Registry, clock)
	if w.broken == nil && w.saved.Size > 0 {
		w.sayExpiry()
	}
	return read && usable
}

// checkRegistry reports whether the registry continues what was seen before.
func (w *Watcher) checkRegistry(ctx context.Context) bool {
	now := w.follower.State()
	if now.Roster.Size() == 0 {
		return false
	}
	if w.checkRoot(now.Roster.Roots()[0]); w.broken != nil || w.recall(ctx, "", now.Note, &w.passed) != nil {
		return false
	}
	w.cross(now.Roster)
	if cmp.Or(len(now.Roster.Roots())-len(w.saved.Roots), cmp.Compare(now.Roster.Size(), w.saved.Size)) < 0 {
		w.once(Event{Kind: Trouble, Text: "the nodes that answer show less of the registry than was read before"})
		return false
	}
	return true
}

// registryNews reports the registry's state and its changes since the last call.
func (w *Watcher) registryNews() {
	r := w.follower.Roster()
	clock := r.Clock()
	lag := clock.Lag(w.opts.Now().Unix(), w.opts.Thresholds.Hourly())
	if w.saved.Size == 0 {
		w.report(Event{Kind: State, Size: r.Size(), Light: lag.Light, Text: fmt.Sprintf("%s: registry of %d entries, %d members, root.json version %d, %s",
			r.Root().Terms.Name, r.Size(), len(r.Members()), r.Root().Version, heartbeat(lag))})
	} else {
		w.sayLag("", "the registry", w.saved.Registry.Light, lag)
	}
	if r != w.known {
		w.changes(r)
	}
	w.known, w.saved.Registry.Light = r, lag.Light
}

// sayLag reports when a log falls silent or resumes.
func (w *Watcher) sayLag(city, log string, before logtime.Light, now logtime.Lag) {
	switch {
	case before == now.Light:
	case now.Light == logtime.Green:
		w.report(Event{City: city, Kind: Lag, Light: now.Light, Text: log + " lives again: " + heartbeat(now)})
	default:
		w.report(Event{City: city, Kind: Lag, Light: now.Light, Text: fmt.Sprintf("%s is silent (%s): %s", log, now.Light, heartbeat(now))})
	}
}

func heartbeat(l logtime.Lag) string {
	if !l.Known {
		return "no anchor"
	}
	return "last anchor " + time.Unix(l.Last.Time, 0).UTC().Format(time.RFC3339)
}

// proven reports the first valid proof against a key. Its owner could make any number of them.
func (w *Watcher) proven(e *evidence.Evidence) {
	r := w.follower.Roster()
	f, err := e.Verify(r.EvidenceKeys())
	if err != nil {
		return
	}
	out := Event{City: audit.Accused(r, f), Kind: Evidence, name: proofName(f.Keys[0]), Text: fmt.Sprintf("there is proof (%s): %s", f.Kind, f), Proof: e.Format()}
	if f.Accused == evidence.AccusedKey { // A stopped key says nothing against its owner.
		out.Kind, out.name = Member, "stopped "+out.name
	}
	if !w.watches(out.City) || w.accused(out.City, f.Keys[0]) {
		return
	}
	w.once(out)
	w.mu.Lock()
	defer w.mu.Unlock()
	if out.Kind == Evidence {
		w.saved.Said[digest(out.City, proofName(f.Keys[len(f.Keys)-1]))] = 0 // A proof may accuse two keys.
	}
}

// accused reports whether a proof against one of a city's keys was told.
func (w *Watcher) accused(city string, keys ...checkpoint.VKey) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.ContainsFunc(keys, func(key checkpoint.VKey) bool {
		_, said := w.saved.Said[digest(city, proofName(key))]
		return said
	})
}

// forked reports whether there is proof that m's log signed two histories, in the registry or not.
func (w *Watcher) forked(m *roster.Member) bool { return m.InDoubt() || w.accused(m.ID(), m.Log[:]...) }
