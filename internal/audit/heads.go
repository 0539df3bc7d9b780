package audit

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/remote"
)

// FinalHeads is an alliance's registry with a final head of each member's log.
type FinalHeads struct {
	// Registry says whether the registry is valid and recent. If it could not be read at all, there are no Members.
	Registry Findings
	Roster   *roster.Roster
	Members  []FinalHead
	// Checkpoint is the registry's final head, and Nodes may serve the registry.
	Checkpoint []byte
	Nodes      []string
	// Proofs are the verified proofs of misbehaviour that nodes showed.
	Proofs []Proof
	// Recalled compares the registry and each head that was found with the memory.
	Recalled []Continuation
	// Obstacle is the first error that a proxy, a certificate or a crossing caused while the registry was read, or nil.
	Obstacle error
	// Late has the addresses of the nodes that were not waited for, because most witnesses had answered.
	Late []string

	newest *registry.State // see NewestAuthority
}

// Time returns when the witnesses signed the newest of the members' heads, or the Unix time 0 if there is none.
func (h *FinalHeads) Time() time.Time {
	v := h.Roster.Root()
	var newest int64
	for _, m := range h.Members {
		if m.Authority == nil {
			continue
		}
		if proven, err := m.Authority.Verify(v); err == nil { // It was signed after the member's head.
			newest = max(newest, proven.Registry.Time())
		}
	}
	return time.Unix(newest, 0).UTC()
}

// FinalHead is a verified final head of a member's log.
type FinalHead struct {
	Member *roster.Member
	// Checkpoint is nil if no node shows a final head, or if the memory speaks against it.
	Checkpoint []byte
	// Authority proves the city's keys for Checkpoint. It has the standing of Member, if the witnesses' signatures allow that.
	Authority *authority.Authority
	// Empty says that a quorum of witnesses knows no final head: the member has published nothing yet.
	Empty bool
	// Unconfirmed says that too few witnesses vouch for Checkpoint as the newest, so the city may be hiding final entries.
	Unconfirmed bool
	// Kept is set if Checkpoint is only the last one that a node has kept. It says so, with its time.
	Kept string
	// Nodes are the addresses that may serve the log.
	Nodes []string
	// InDoubt says that the registry or a node has proof that the log signed two histories.
	InDoubt bool
	// Recalled compares the head with the memory. It is zero if no node shows one.
	Recalled Continuation

	answers []*client.Final // the verified ones, of which Checkpoint was chosen
}

// How long to wait for more final heads of a log after the first.
const (
	secondOpinion = 3 * time.Second  // once enough witnesses have answered
	confirmation  = 15 * time.Second // until then
)

// Heads replays the registry as Alliance does, and finds the members' final heads without auditing their logs. It uses the
// options Root, Open, From, About, AsOf, Memory, Cache and SkipIdle.
func Heads(ctx context.Context, opts AllianceOptions) (*FinalHeads, error) {
	a, err := newAllianceAuditor(opts)
	if err != nil {
		return nil, err
	}
	a.follower.Skim = opts.SkipIdle
	opts.Cache.Load(a.follower)
	if a.registry(ctx); a.follower.State().Note != nil {
		a.rememberRegistry(ctx)
	}
	opts.Cache.Save(a.follower)
	if len(opts.From) == 0 {
		a.opts.Open = remote.AskOnce(ctx, a.follower, opts.Open)
	}
	a.evidence(ctx)
	r := a.follower.Roster()
	a.against("", &a.report.Registry.Findings)
	members := r.Members()
	out := &FinalHeads{
		Registry: a.report.Registry.Findings, Roster: r, Members: make([]FinalHead, len(members)),
		Checkpoint: a.follower.State().Note, Nodes: a.nodes(a.follower.Root().Terms.Registry.URL), Obstacle: a.obstacle,
		Late: a.late, newest: a.newestRegistry(),
	}
	for _, id := range slices.Sorted(maps.Keys(a.accused)) {
		out.Proofs = append(out.Proofs, a.accused[id]...)
	}
	sideBySide(len(members), func(i int) {
		m, proven := members[i], Findings{}
		a.against(m.ID(), &proven)
		h := FinalHead{Member: m, Nodes: a.nodes(m.Entry.GetHttp()), InDoubt: m.InDoubt() || proven.Verdict == False}
		if a.findFinal(ctx, r, &h); h.Checkpoint != nil {
			a.rememberFinal(ctx, r, &h)
		}
		h.takeStanding(a.follower.State())
		h.answers = nil
		out.Members[i] = h
	})
	out.Recalled = a.report.Recalled
	for _, h := range out.Members {
		if h.Recalled.Outcome != "" {
			out.Recalled = append(out.Recalled, h.Recalled)
		}
	}
	return out, ctx.Err()
}

// rememberFinal holds h against the memory, which may replace its head or take it away.
func (a *allianceAuditor) rememberFinal(ctx context.Context, r *roster.Roster, h *FinalHead) {
	h.Recalled = a.remember(ctx, h.Member.ID(), h.Checkpoint)
	switch head, proven := usableHead(r, h.Recalled.larger); {
	case h.Recalled.Note == nil:
		h.Checkpoint, h.Authority = nil, nil
	case head != nil:
		h.Checkpoint, h.Authority = head.note, proven
	case h.Recalled.larger != nil:
		h.Unconfirmed, h.Recalled.Accepted = true, false
	}
}

// findFinal sets h.Checkpoint, h.Authority, h.Empty and h.Unconfirmed. It asks a few nodes at a time, so that a slow one delays nothing.
func (a *allianceAuditor) findFinal(ctx context.Context, r *roster.Roster, h *FinalHead) {
	if a.takeHostsWord(ctx, r, h) {
		return
	}
	asking, cancel := context.WithCancel(ctx)
	defer cancel()
	var heads []sighting
	var shown, none int // witnesses with a head, and without
	own := h.Member.Entry.GetHttp()
	waiting := slices.Contains(h.Nodes, own)
	// One of so many witnesses is honest, so a city can't hide its newest entries.
	v := r.Root()
	enough := v.Corrupt() + 1
	limits := remote.Limits{AtOnce: enough + 1, Timeout: a.finalPatience()}
	if host := v.Witness(h.Member.Entry.GetOperator()); a.isHosted(h.Member) && host != nil {
		// The host answers from memory. Each other witness asks all the rest first, for each of hundreds of towns.
		h.Nodes, limits.Spare = inFront(h.Nodes, own, host.URL), secondOpinion
	}
	for told, err := range remote.Finals(asking, a.opts.Open, h.Nodes, h.Member.Origin(), limits) {
		waiting = waiting && told.From != own
		witness := v.IsWitnessAt(told.From)
		if client.IsNotFound(err) && witness {
			none++
		} else if head, proven := usableHead(r, told.Final); head != nil && head.Origin == h.Member.Origin() {
			heads = append(heads, sighting{head, told.From})
			h.answers = append(h.answers, &client.Final{Checkpoint: head.note, Authority: proven})
			if newestOf(heads) == head {
				h.Checkpoint, h.Authority = head.note, proven
			}
			if witness {
				shown++
			}
			time.AfterFunc(confirmation, cancel)
		}
		if shown >= enough {
			time.AfterFunc(secondOpinion, cancel)
		}
		if shown >= enough && !waiting { // The witnesses hear of a final head seconds after its own node.
			cancel()
		}
	}
	h.Unconfirmed = heads != nil && !Confirmed(v, a.opts.From, shown)
	if heads == nil || h.Unconfirmed {
		if kept, proven := a.lastFinal(ctx, h.Nodes, h.Member.Origin(), newestOf(heads)); kept != nil {
			h.Checkpoint, h.Authority, h.Unconfirmed, h.Kept = kept.note, proven, true, keptSince(v, kept.signedHead)
			return
		}
	}
	h.Empty = heads == nil && none >= v.Terms.Quorum && len(h.Member.Earlier) == 0 && h.Member.LastEnd().Size == 0
	if h.Empty && a.opts.Memory != nil {
		known, err := logIn(a.opts.Memory, r.Roots()[0], h.Member.ID()).Read()
		h.Empty = err == nil && !slices.ContainsFunc(known, func(k memory.Head) bool { return k.Size > 0 })
	}
}

// isHosted reports whether a member is a town in the process of a grown alliance's host, and the reader has named no sources.
func (a *allianceAuditor) isHosted(m *roster.Member) bool {
	return m.SharesProcess && a.follower.Root().IsGrown() && len(a.opts.From) == 0
}

// inFront moves some nodes to the beginning of a list that has them.
func inFront(nodes []string, some ...string) []string {
	var front, rest []string
	for _, node := range nodes {
		if slices.Contains(some, node) {
			front = append(front, node)
		} else {
			rest = append(rest, node)
		}
	}
	return append(front, rest...)
}

// takeHostsWord asks no witness about a hosted town that the answer is not about. Its head is final, but may not be the newest.
func (a *allianceAuditor) takeHostsWord(ctx context.Context, r *roster.Roster, h *FinalHead) bool {
	if a.opts.About == "" || a.opts.About == h.Member.ID() || !a.isHosted(h.Member) {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, secondOpinion)
	defer cancel()
	told, err := remote.FinalAt(ctx, a.opts.Open, h.Member.Entry.GetHttp(), h.Member.Origin())
	if err != nil {
		return false
	}
	if head, proven := usableHead(r, told); head != nil && head.Origin == h.Member.Origin() {
		h.Checkpoint, h.Authority, h.Unconfirmed = head.note, proven, true
	}
	return h.Checkpoint != nil
}

// usableHead verifies a node's final head of a member's log. It returns nil if there is none, or if
// the entries below it can't be judged by r.
func usableHead(r *roster.Roster, told *client.Final) (*signedHead, *authority.Authority) {
	if told == nil {
		return nil, nil
	}
	verified, err := told.Verify(r.Root())
	if err != nil || canJudge(r, verified.City) != nil {
		return nil, nil
	}
	head, err := readHead(r, verified.Trimmed.Checkpoint)
	if err != nil {
		return nil, nil
	}
	return head, verified.Trimmed.Authority
}

// canJudge returns an error if a member's standing has changed since r was read. By r, a new officer's entries would then look
// forged, and those of an ended key would count.
func canJudge(r *roster.Roster, city *authority.Verified) error {
	if city == nil {
		return errors.New("the final head has no authority")
	}
	if city.Registry.Head.Size <= r.Size() {
		return nil
	}
	m := r.Member(city.Member.ID())
	if m == nil {
		return errors.New("the head is of a new member")
	}
	was, err1 := m.Format()
	now, err2 := city.Member.Format()
	if !bytes.Equal(was, now) {
		return errors.New("the member's keys have changed meanwhile")
	}
	return errors.Join(err1, err2)
}

// Confirmed reports whether an honest witness is among so many that named a log's final head. A city can split the witnesses so
// that they name nothing, and then show an old head. A reader who names the sources in from has only their word.
func Confirmed(v *root.Root, from []string, witnesses int) bool {
	return len(from) > 0 || witnesses > v.Corrupt()
}
