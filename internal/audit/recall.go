package audit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/hedge"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Recall compares a head of a member's log, or of the registry if member is empty, with the reader's
// memory, and remembers it if it is final. If it is smaller, Recall asks the log's node and the
// witnesses for a larger one. It uses the options Memory, Open and From.
func Recall(ctx context.Context, opts AllianceOptions, r *roster.Roster, member string, note []byte) Continuation {
	nodes := opts.From
	if len(nodes) == 0 {
		nodes = client.NodesFor(r.Root(), ownNode(r, member))
	}
	return recallAt(ctx, opts, r, member, note, nodes)
}

func ownNode(r *roster.Roster, member string) string {
	if m := r.Member(member); m != nil {
		return m.Entry.GetHttp()
	}
	return r.Root().Terms.Registry.URL
}

func recallAt(ctx context.Context, opts AllianceOptions, r *roster.Roster, member string, note []byte, nodes []string) Continuation {
	if opts.Memory == nil {
		return unremembered(note)
	}
	head, _ := checkpoint.Unverified(note) // l.read refuses what can't be read.
	own := ownNode(r, member)
	l := recollection{log: logIn(opts.Memory, r.Roots()[0], member), member: r.Member(member), roots: r.Roots(), ofCopy: onlyCopies(opts.From, own, head.Origin)}
	l.read = func(note []byte) (*signedHead, error) { return readHead(r, note) }
	for _, node := range nodes {
		places := []string{client.MirrorURL(node, head.Origin), node + "/log"}
		if node == own {
			slices.Reverse(places)
		} else if len(opts.From) == 0 {
			places = places[:1]
		}
		for _, at := range places {
			if get, err := opts.Open(at); err == nil {
				l.copies = append(l.copies, client.NewLogReader(get))
			}
		}
	}
	var larger *client.Final
	l.ask = func(enough func([]byte) bool) {
		for _, node := range opts.From { // The log's own node may go by another name.
			if get, err := opts.Open(node + "/log"); err == nil && l.ofCopy && isAddress(node) {
				shown, _ := client.NewLogReader(get).Checkpoint(ctx) // A mirror need not have a log.
				l.ofCopy = !strings.HasPrefix(string(shown), head.Origin+"\n")
			}
		}
		for told, err := range remote.Finals(ctx, opts.Open, nodes, head.Origin, remote.Limits{AtOnce: atOnce}) {
			if err == nil && enough(told.Checkpoint) {
				larger = told.Final
				return
			}
		}
	}
	c := l.recall(ctx, note)
	c.Member, c.Log, c.larger = member, cmp.Or(member, "the registry"), larger
	if member != "" || c.Loss == nil {
		return c
	}
	for _, id := range l.log.Others() {
		if r.Member(id) == nil {
			c.Says += ". The admission of " + id + " is lost, with all its records"
		}
	}
	return c
}

func logIn(heads *memory.Heads, first *root.Root, member string) memory.Log {
	return heads.Log(first.Terms.Alliance, first.ID.String(), cmp.Or(member, "registry"))
}

// RecallMember is Recall for a reader who has named copies of one member's log, and has not replayed
// the registry. roots are all versions of root.json.
func RecallMember(ctx context.Context, heads *memory.Heads, roots []*root.Root, m *roster.Member, note []byte, copies ...*client.LogReader) Continuation {
	if heads == nil {
		return unremembered(note)
	}
	l := recollection{log: logIn(heads, roots[0], m.ID()), member: m, roots: roots}
	l.read = func(note []byte) (*signedHead, error) {
		keys, err := m.LogKeys(note)
		if err != nil {
			return nil, err
		}
		_, notFinal := roots[len(roots)-1].Final(note, keys[:1])
		return headBy(note, keys[:1], notFinal == nil)
	}
	c := l.recallFrom(ctx, note, copies)
	c.Member, c.Log = m.ID(), m.ID()
	return c
}

// RecallLone is Recall for a log outside any alliance. If it has no witnesses, every head counts.
func RecallLone(ctx context.Context, heads *memory.Heads, trust *receipt.Trust, note []byte, copies ...*client.LogReader) Continuation {
	if heads == nil {
		return unremembered(note)
	}
	keys := KeysOf(trust)
	l := recollection{log: heads.Log(trust.Origin, keys[0].Key().String(), "log"), trust: trust}
	l.read = func(note []byte) (*signedHead, error) {
		if trust.Policy == nil {
			return headBy(note, keys, true)
		}
		tally, err := trust.Policy.Count(note, keys)
		return headBy(note, keys, err == nil && tally.Final)
	}
	c := l.recallFrom(ctx, note, copies)
	c.Log = trust.Origin
	return c
}

func headBy(note []byte, keys []*checkpoint.Verifier, final bool) (*signedHead, error) {
	v, err := checkpoint.Verify(note, keys, nil)
	if err != nil {
		return nil, err
	}
	return &signedHead{Checkpoint: v.Checkpoint, note: note, keys: keys, final: final}, nil
}

func unremembered(note []byte) Continuation {
	return Continuation{Outcome: NotCompared, Verdict: True, Note: note}
}

// recollection holds one log against the memory.
type recollection struct {
	log    memory.Log
	member *roster.Member // nil for the registry and for a lone log
	roots  []*root.Root   // nil for a lone log
	trust  *receipt.Trust // of a lone log
	ofCopy bool           // see Continuation.OfCopy
	copies tileCopies
	read   func(note []byte) (*signedHead, error)
	// ask fetches the sources' heads anew, until one is enough.
	ask func(enough func(note []byte) bool)
}

// recallFrom is recall with the named copies as the only sources.
func (l *recollection) recallFrom(ctx context.Context, note []byte, copies []*client.LogReader) Continuation {
	head, _ := checkpoint.Unverified(note) // l.read refuses what can't be read.
	l.ofCopy = len(copies) > 0
	for _, c := range copies {
		l.copies = append(l.copies, c)
		l.ofCopy = l.ofCopy && (!isAddress(c.String()) || strings.Contains(c.String(), client.MirrorURL("", head.Origin)))
	}
	l.ask = func(enough func([]byte) bool) {
		for _, c := range copies {
			for _, get := range []func(context.Context) ([]byte, error){c.Checkpoint, c.Final} {
				if shown, err := get(ctx); err == nil && enough(shown) {
					return
				}
			}
		}
	}
	return l.recall(ctx, note)
}

func (l *recollection) recall(ctx context.Context, note []byte) (c Continuation) {
	now, err := l.read(note)
	if err != nil {
		return Continuation{Outcome: Unproven, Verdict: CouldNotTell, Says: "its head does not verify: " + err.Error(), Folder: l.log.Dir}
	}
	// A fork is settled with new keys, so its proof counts as long as the log has these.
	name := fmt.Sprintf("%08x", now.keys[0].Key().ID())
	fork, unread := l.log.Fork(name)
	known, err := l.log.Read()
	if l.trust != nil && !l.log.Alarmed() {
		for _, e := range slices.Backward(l.trust.Earlier) {
			if known == nil && l.trust.Losses(e.Origin) != nil {
				known = l.log.Under(e.Origin)
			}
		}
	}
	switch err = cmp.Or(err, unread); {
	case fork != nil:
		c = Continuation{Outcome: Forked, Says: "the log signed two histories, as an earlier command found", Evidence: fork.Format(), Proof: l.log.ForkFile(name)}
		c.Says += l.member.Operators(now.keys[0].Key()).Remark()
	case err != nil:
		c = Continuation{Outcome: Damaged, Says: "its remembered head can't be read: " + err.Error()}
	default:
		c = l.compare(ctx, known, now)
	}
	if c.Outcome == Behind {
		// Ask even the same source again: another command may have seen the log grow meanwhile.
		l.ask(func(shown []byte) bool {
			h, err := l.read(shown)
			if err != nil || h.Origin != now.Origin || h.Size < c.Size || now.final && !h.final {
				return false
			}
			now, c = h, l.compare(ctx, known, h)
			return true
		})
	}
	if c.Outcome == Forked && c.Proof == "" {
		if !now.final { // A thief may have signed it, so it must not stop those who read final heads.
			name += "-not-final"
		}
		if l.log.KeepFork(name, c.Evidence, now.note) {
			c.Proof = l.log.ForkFile(name)
		}
	}
	c.Folder, c.OfCopy, c.Verdict = l.log.Dir, l.ofCopy, c.Outcome.verdict(l.ofCopy)
	if c.Verdict != True {
		l.log.KeepAlarm()
	}
	if c.Verdict == True || c.Outcome == Behind {
		c.Note, c.head = now.note, now
	}
	return c
}

// compare returns the gravest outcome for any known head. If all is well, now takes their place.
func (l *recollection) compare(ctx context.Context, known []memory.Head, now *signedHead) Continuation {
	var sources []tile.Source
	var tiles memory.Tiles
	news := len(known) == 0
	next := memory.Head{Note: string(now.note), Accepted: news && l.log.Alarmed()}
	for _, h := range known {
		sources, tiles, next.Accepted = append(sources, h.Tiles), h.Tiles, next.Accepted || h.Accepted
		news = news || h.Size < now.Size || h.Origin != now.Origin || h.Tiles == nil
	}
	if news {
		next.Tiles = l.copies.extend(ctx, tiles, now.Checkpoint)
	}
	sources = append(append(sources, next.Tiles, l.copies), l.copies...)
	gravity := []Outcome{NotCompared, Continues, Dropped, Behind, Unproven, Forked}
	worst := Continuation{Outcome: NotCompared}
	for _, h := range known {
		loss := root.LossSince(l.roots, []byte(h.Note))
		if l.trust != nil {
			loss = root.Span(l.trust.Losses(h.Origin))
		}
		// If other keys signed it, no evidence can be built with these.
		old := &signedHead{Checkpoint: h.Checkpoint, note: []byte(h.Note), keys: now.keys, unsealed: isUnsealed(l.roots, l.member, []byte(h.Note))}
		c, _ := continuation(ctx, l.member, loss, sources, old, now, nil)
		if c.Outcome == Dropped {
			l.log.KeepDropped(h)
		}
		if cmp.Or(slices.Index(gravity, c.Outcome)-slices.Index(gravity, worst.Outcome), cmp.Compare(c.Size, worst.Size)) > 0 {
			worst = c
		}
	}
	if now.final && worst.Outcome.verdict(false) == True {
		// An equal head stays, or two commands could each remove the other's file.
		replaced := slices.DeleteFunc(slices.Clone(known), func(h memory.Head) bool {
			return h.Origin == now.Origin && h.Size == now.Size && (h.Tiles != nil || next.Tiles == nil)
		})
		worst.Kept = len(known) > 0 && len(replaced) == 0 || l.log.Keep(next, replaced)
		worst.Accepted = worst.Kept && next.Accepted
	}
	return worst
}

// tileCopies are the copies of one log.
type tileCopies []tile.Source

// Tile implements tile.Source with the quickest copy, which may lie.
func (all tileCopies) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	return hedge.First(ctx, all, confirmation, func(ctx context.Context, src tile.Source) ([]proof.Hash, error) {
		return src.Tile(ctx, level, index, width)
	})
}

// extend returns the tiles of a head, or nil if no copy has them. The head alone is still worth keeping.
func (all tileCopies) extend(ctx context.Context, known memory.Tiles, head checkpoint.Checkpoint) memory.Tiles {
	get := func(ctx context.Context, src tile.Source) (memory.Tiles, error) { return known.Extend(ctx, src, head) }
	tiles, err := get(ctx, all)
	if errors.Is(err, proof.ErrMismatch) {
		tiles, _ = hedge.First(ctx, all, confirmation, get)
	}
	return tiles
}

func isAddress(place string) bool { return strings.Contains(place, "://") }

// onlyCopies reports whether the user has named places, and all are folders or mirrors. A log's own
// node is at the address own, or at the one that its origin spells.
func onlyCopies(named []string, own, origin string) bool {
	bare := func(place string) string {
		if _, rest, ok := strings.Cut(place, "://"); ok {
			place = rest
		}
		return strings.TrimSuffix(strings.TrimRight(place, "/"), "/log")
	}
	return len(named) > 0 && !slices.ContainsFunc(named, func(place string) bool {
		return isAddress(place) && (bare(place) == bare(own) || bare(place) == bare(origin))
	})
}

// AcceptHint says how to give up what a folder holds against a log.
func AcceptHint(folder string) string {
	return "If its operator has restored the log from a backup and you accept the loss, move the folder " + folder + " elsewhere"
}

// Hint returns the way out of a comparison with the memory whose verdict is not true.
func (c Continuation) Hint() string {
	accept := AcceptHint(c.Folder)
	switch {
	case c.WayOut != "":
		return c.WayOut
	case c.Outcome == Damaged:
		return "restore the folder " + c.Folder + " from a backup, or move it elsewhere to start anew without what you saw before"
	case c.Outcome != Forked:
		return "try again later, or name another copy of the log. " + accept
	case c.Proof != "":
		return "both heads and the proof are saved: show them to whoever runs the log, to its city and to others who audit it. " + accept
	}
	return "the proof could not be saved, so keep a copy of the log as it is served now. " + accept
}

// remember is Recall with the auditor's nodes.
func (a *allianceAuditor) remember(ctx context.Context, member string, note []byte) Continuation {
	r := a.follower.Roster()
	return recallAt(ctx, a.opts, r, member, note, a.nodes(ownNode(r, member)))
}

// rememberRegistry holds the replayed registry against the memory.
func (a *allianceAuditor) rememberRegistry(ctx context.Context) {
	c := a.remember(ctx, "", a.follower.State().Note)
	if c.larger != nil && c.Verdict == True {
		own := a.follower.Root().Terms.Registry
		// If that fails, no head that needs the new entries is used.
		_ = a.follower.Follow(ctx, client.RegistryAt(a.opts.Open, a.nodes(own.URL), own.Origin), c.Note)
	}
	a.report.Recalled = append(a.report.Recalled, c)
}
