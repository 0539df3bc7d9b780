package audit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
)

// AllianceOptions say which alliance to audit, from where, and as of when.
type AllianceOptions struct {
	// Root is a trusted version of root.json. Required.
	Root *root.Root
	// Members lists the ids of the members to audit. Default: all, also those that have left.
	Members []string
	// Open returns the files below a node's address or an element of From. It must be safe for concurrent use.
	// Required.
	Open func(base string) (client.Getter, error)
	// From restricts the sources to these node addresses, or folders if Open supports them. Default: all nodes that
	// root.json and the registry name.
	From []string
	// About tells Heads that the answer is about one city, so that the heads of other towns may stay unconfirmed.
	About string
	// AsOf is the time at which lag, the registry's age and the expiry of root.json are evaluated. Required.
	AsOf time.Time
	// Thresholds rate the lag; default logtime.Default. A red registry is too old to support a verdict.
	Thresholds logtime.Thresholds
	// Since holds heads that the registry and the audited logs must continue, or is nil.
	Since *Saved
	// Memory holds the heads that the reader has seen, or is nil.
	Memory *memory.Heads
	// Cache spares Heads the replay of the registry. Alliance takes only addresses from it.
	Cache memory.Cache
	// WithoutBodies is as in Options.
	WithoutBodies bool
	// SkipIdle is for a reader who signs nothing. Alliance takes it as in Options, and still verifies
	// every anchor of the registry. Heads skips the registry's idle anchors below a final head.
	SkipIdle bool
	// Verified is as in Options.
	Verified *Verified
	// Progress, if set, returns the callbacks that report the progress and the end of one log's audit. log names
	// it for a person.
	Progress func(log string) (report func(done, total uint64), end func())
}

// UnknownMemberError reports that a requested id is not a member.
type UnknownMemberError struct{ ID string }

func (e *UnknownMemberError) Error() string { return e.ID + " is no member of the alliance" }

// Alliance audits an alliance's registry and logs from all reachable nodes and mirrors, and compares their heads. It
// returns an error only for an unknown member (*UnknownMemberError), for ErrSaved, or when ctx ends.
func Alliance(ctx context.Context, opts AllianceOptions) (*AllianceReport, error) {
	a, err := newAllianceAuditor(opts)
	if err != nil {
		return nil, err
	}
	f := a.follower
	if a.registry(ctx); f.State().Note != nil {
		for _, id := range opts.Members {
			if f.Roster().Member(id) == nil {
				return nil, &UnknownMemberError{id}
			}
		}
		if err := a.recall(); err != nil {
			return nil, err
		}
		opts.Cache.Save(f)
		a.evidence(ctx)
		a.registryHeads(ctx)
		a.rememberRegistry(ctx)
		for _, m := range f.Roster().Members() {
			if a.audits(m) {
				if err := a.member(ctx, m); err != nil {
					return nil, err
				}
			}
		}
		a.verifiers(ctx)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	a.report.Roots, a.report.Losses = f.Versions(), root.Losses(f.Roster().Roots())
	a.report.finish()
	return a.report, nil
}

type allianceAuditor struct {
	opts     AllianceOptions
	follower *registry.Follower
	report   *AllianceReport
	away     map[string]bool    // nodes that do not answer: they are asked no more
	late     []string           // see FinalHeads.Late
	accused  map[string][]Proof // by id of the member; empty: the registry
	obstacle error              // see FinalHeads.Obstacle

	lookedFurther bool
	survivors     []string // members of the last known registry that answered while the witnesses did not
}

func newAllianceAuditor(opts AllianceOptions) (*allianceAuditor, error) {
	if opts.Thresholds == (logtime.Thresholds{}) {
		opts.Thresholds = logtime.Default
	}
	if opts.Progress == nil {
		opts.Progress = func(string) (func(uint64, uint64), func()) { return func(uint64, uint64) {}, func() {} }
	}
	f, err := registry.NewFollower(opts.Root)
	if err != nil {
		return nil, fmt.Errorf("auditing alliance: %w", err)
	}
	return &allianceAuditor{opts: opts, follower: f, away: map[string]bool{}, accused: map[string][]Proof{}, report: &AllianceReport{
		Version: 1, Alliance: opts.Root.Terms.Alliance, Name: opts.Root.Terms.Name, AsOf: timeOf(opts.AsOf.Unix()),
	}}, nil
}

func (a *allianceAuditor) audits(m *roster.Member) bool {
	return slices.Contains(a.opts.Members, m.ID()) || len(a.opts.Members) == 0
}

// logCount is the number of members to audit.
func (a *allianceAuditor) logCount() (n int) {
	for _, m := range a.follower.Roster().Members() {
		if a.audits(m) {
			n++
		}
	}
	return n
}

// smallAlliance is the largest number of members at which every node mirrors every log.
const smallAlliance = 100

// nodes returns the nodes that serve a log, its own first: all nodes in a small alliance, otherwise the witnesses.
// A pilot's cities keep no copies.
func (a *allianceAuditor) nodes(own string) (out []string) {
	all := a.opts.From
	if len(all) == 0 {
		all = client.NodesFor(a.follower.Root(), own)
		if members := a.follower.Roster().Members(); len(members) <= smallAlliance && !a.follower.Root().IsPilot() {
			for _, m := range members {
				if !m.Left && !m.SharesProcess {
					all = append(all, m.Entry.GetHttp())
				}
			}
		}
		all = append(all, a.survivors...)
	}
	for _, node := range all {
		if node = strings.TrimSuffix(node, "/"); !a.away[node] && !slices.Contains(out, node) {
			out = append(out, node)
		}
	}
	return out
}

// observe records a problem with a node. A node that does not answer is not asked again.
func (a *allianceAuditor) observe(member, node string, err error) {
	list(&a.report.Observed.Troubles, MemberObservation{member, Observation{From: node, Problem: err.Error()}})
	a.away[node] = a.away[node] || client.IsAway(err)
}

// registry replays the registry up to the newest head that any node serves, so a stale node can't hide entries (T-32).
func (a *allianceAuditor) registry(ctx context.Context) {
	out := &a.report.Registry
	report, end := a.opts.Progress("the registry")
	a.follower.Progress = report
	defer func() {
		a.follower.Progress = nil
		end()
	}()
	var roll remote.RollCall
	asked := map[string]bool{}
	faults := map[string]error{} // by the key that signed; a later node may show that it was replaced
	for more := true; more; {    // The loop repeats if the registry names more nodes.
		nodes := slices.DeleteFunc(a.nodes(a.follower.Root().Terms.Registry.URL), func(node string) bool { return asked[node] })
		for _, node := range nodes {
			asked[node] = true
		}
		a.followNodes(ctx, &roll, nodes, faults)
		more = len(nodes) > 0
		if !more && len(a.opts.From) == 0 && (a.follower.State().Note == nil || a.finalPatience() > 0) {
			more = a.lookFurther(ctx)
		}
	}
	if invalid := faults[a.follower.Root().Terms.Registry.VKeys[0]]; invalid != nil {
		out.fail(fmt.Sprintf("the registry's keys signed an invalid entry: %v", invalid))
	}
	if a.report.Unconfirmed = errors.Is(a.obstacle, root.ErrUnconfirmed); a.report.Unconfirmed {
		out.unknown(root.ErrUnconfirmed.Error())
	}
	a.report.Grown = a.follower.Root().GrownNotice()
	r := a.follower.Roster()
	out.Origin = a.follower.Root().Terms.Registry.Origin
	if r.Root() == nil {
		out.unknown("no reachable source shows a registry that its witnesses signed")
		return
	}
	clock := r.Clock()
	lag := clock.Lag(a.opts.AsOf.Unix(), a.opts.Thresholds.Hourly())
	out.Size, out.Root, out.RootVersion, out.Lag = r.Size(), r.TreeRoot().String(), r.Root().Version, lagOf(lag)
	switch {
	case !lag.Known:
		out.unknown("the registry has no anchor, so nobody can tell how old it is")
	case lag.Light == logtime.Red:
		out.unknown(fmt.Sprintf("the newest available registry is from %s, so later members and changes of keys are unknown", out.Lag.Heartbeat))
	}
	if v := a.follower.Root(); v.Terms.WitnessesSince != r.Root().Terms.WitnessesSince {
		out.unknown(fmt.Sprintf("version %d of root.json names new witnesses, and no reachable source shows a registry that they signed", v.Version))
	}
	if r.Root().ExpiredAt(a.opts.AsOf) {
		out.unknown(fmt.Sprintf("version %d of root.json had expired on %s", r.Root().Version, r.Root().Expires.UTC().Format(time.DateOnly)))
	}
}

// followNodes asks nodes for the registry's head at once, and then follows their answers in the
// order of nodes, so that the report does not depend on who was quicker. It adds to faults.
func (a *allianceAuditor) followNodes(ctx context.Context, roll *remote.RollCall, nodes []string, faults map[string]error) {
	v := a.follower.Root()
	replies := remote.CallRoll(ctx, roll, v, nodes, func(ctx context.Context, node string) (*shownRegistry, error) {
		return askRegistry(ctx, a.opts.Open, node, v)
	})
	for _, reply := range replies { // The replay must not take a silent node's mirror.
		a.away[reply.Node] = client.IsAway(reply.Err)
		if errors.Is(reply.Err, remote.ErrLate) {
			a.late = append(a.late, reply.Node)
		}
	}

	for _, reply := range replies {
		node, err := reply.Node, reply.Err
		isOutdated := !a.follower.Root().Same(v) || err == nil && reply.Value == nil
		switch {
		case a.away[node]:
		case isOutdated: // A later root.json may name another registry.
			err = FollowRegistry(ctx, a.follower, a.opts.Open, node, a.nodes(node)...)
		case err == nil:
			err = reply.Value.follow(ctx, a.follower, a.opts.Open, a.nodes(node))
		}

		if invalid, ok := errors.AsType[*registry.InvalidError](err); ok {
			faults[a.follower.Root().Terms.Registry.VKeys[0]] = invalid
		}
		if err != nil && ctx.Err() == nil {
			a.observe("", node, err)
		}
		if a.obstacle == nil && client.ObstacleOf(err) != "" || errors.Is(err, root.ErrUnconfirmed) {
			a.obstacle = err
		}
	}
}

// lookFurther asks the members of the last known registry, once, and reports whether any answered.
func (a *allianceAuditor) lookFurther(ctx context.Context) bool {
	if a.lookedFurther {
		return false
	}
	a.lookedFurther = true
	known := slices.Concat(a.follower.Roster().Addresses(), a.opts.Cache.Addresses(a.follower.Root()))
	a.survivors = remote.FollowMembers(ctx, a.follower, a.opts.Open, slices.DeleteFunc(known, func(node string) bool { return a.away[node] }))
	return len(a.survivors) > 0
}

// registryHeads compares what the nodes show of the registry with what was replayed.
func (a *allianceAuditor) registryHeads(ctx context.Context) {
	out := &a.report.Registry
	st := a.follower.State()
	own, err := readHead(st.Roster, st.Note)
	if err != nil {
		out.unknown(err.Error())
		return
	}
	logs, heads, _ := a.sightings(ctx, "", st.Roster.Root().Terms.Registry.URL, own.Origin)
	a.compare(ctx, "", &out.Findings, logs, own, heads)
	a.report.Heads.Registry = a.since(ctx, "", a.report.Heads.Registry, &out.Findings, logs, own, heads)
	out.Evidence = a.against("", &out.Findings)
}

// evidence fetches the evidence of all nodes and keeps what verifies.
func (a *allianceAuditor) evidence(ctx context.Context) {
	nodes := a.nodes(a.follower.Root().Terms.Registry.URL)
	answers := make([][]client.KnownEvidence, len(nodes))
	errs := make([]error, len(nodes))
	sideBySide(len(nodes), func(i int) {
		get, err := a.opts.Open(nodes[i])
		if err == nil {
			answers[i], err = client.Evidence(ctx, get)
		}
		errs[i] = err
	})
	for i, node := range nodes {
		if errs[i] != nil {
			a.observe("", node, errs[i])
		}
		for _, k := range answers[i] {
			if e, err := evidence.Parse(k.Evidence); err == nil {
				a.accuse(e)
			}
		}
	}
}

// maxProofs bounds the proofs that are listed for one member, who can make any number against itself.
const maxProofs = 16

// accuse records evidence under the accused member, without duplicates.
func (a *allianceAuditor) accuse(e *evidence.Evidence) {
	r := a.follower.Roster()
	f, err := e.Verify(r.EvidenceKeys())
	if err != nil {
		return // Invalid evidence is ignored.
	}
	p := Proof{Kind: f.Kind.String(), Accused: f.Accused.String(), Says: f.String(), Evidence: e.Format()}
	who := Accused(r, f)
	if !slices.ContainsFunc(a.accused[who], func(o Proof) bool {
		return o.Says == p.Says || o.Accused == p.Accused && len(a.accused[who]) >= maxProofs
	}) {
		a.accused[who] = append(a.accused[who], p)
		slices.SortFunc(a.accused[who], func(x, y Proof) int { return slices.Compare(x.Evidence, y.Evidence) })
	}
}

// Accused returns the id of the member whose log, witness or key a finding accuses, or "" for the registry.
func Accused(r *roster.Roster, f *evidence.Finding) string {
	if f.Kind != evidence.WitnessFault {
		if m := r.ByOrigin(f.Origin); m != nil {
			return m.ID()
		}
		return ""
	}
	for _, v := range r.Roots() {
		for _, w := range v.Witnesses {
			if w.Key.Key().Equal(f.Keys[0]) || w.MirrorKey.Key().Equal(f.Keys[0]) {
				return w.Member
			}
		}
	}
	return ""
}

// against lists the proofs against a member or the registry. A proof against a log makes its verdict false.
func (a *allianceAuditor) against(member string, out *Findings) []Proof {
	for _, p := range a.accused[member] {
		if p.Accused == evidence.AccusedLog.String() {
			out.fail("there is proof: " + p.Says)
		}
	}
	return a.accused[member]
}

// member audits one member's log, up to the newest head that is final.
func (a *allianceAuditor) member(ctx context.Context, m *roster.Member) error {
	out := MemberReport{ID: m.ID(), Name: m.Entry.GetName(), Origin: m.Origin(), Left: m.Left}
	out.Apart = m.Left && len(a.opts.Members) == 0
	for _, e := range m.Earlier {
		if out.GoesOnFrom = append(out.GoesOnFrom, e.Origin); e.Named {
			out.EndedByHolders = append(out.EndedByHolders, e.Origin)
		}
	}
	if m.InDoubt() {
		out.fail("the registry holds a proof that its log signed two histories, and that is not settled" + m.ForkOperators().Remark())
	}
	logs, heads, named := a.sightings(ctx, m.ID(), a.homeOf(m), m.Origin())
	if err := ctx.Err(); err != nil {
		return err
	}
	newest := newestOf(heads)
	if newest == nil || !newest.final || !Confirmed(a.follower.Root(), a.opts.From, named) {
		if kept, _ := a.lastFinal(ctx, a.nodes(a.homeOf(m)), m.Origin(), newest); kept != nil {
			newest, heads = kept.signedHead, append(heads, *kept)
			out.unknown(keptSince(a.follower.Roster().Root(), newest))
		}
	}
	if newest != nil {
		c := a.remember(ctx, m.ID(), newest.note)
		if newest = cmp.Or(c.head, newest); !out.Apart {
			a.report.Recalled = append(a.report.Recalled, c)
		}
	}
	switch {
	case newest == nil && out.Apart:
		a.report.Skipped = append(a.report.Skipped, m.ID())
		if a.report.Heads.Members[m.ID()] != "" {
			a.report.Since = append(a.report.Since, Continuation{Member: m.ID(), Outcome: NotCompared, Says: "it has left, and no source shows its log"})
		}
		return nil
	case newest == nil:
		out.unknown("no reachable source shows a head that the log's keys signed")
	case newest.final:
		out.Final = newest.Size
		if !Confirmed(a.follower.Root(), a.opts.From, named) && slices.ContainsFunc(heads, func(h sighting) bool { return h.Size > newest.Size }) {
			out.unknown("the log has signed a larger head, and too few witnesses confirm that it is not final")
		}
	default:
		out.unknown("no reachable source shows a head that enough witnesses signed: no entry is final")
	}
	if newest != nil {
		if err := a.log(ctx, a.refresh(ctx, m), &out, logs, newest); err != nil {
			return err
		}
		a.compare(ctx, m.ID(), &out.Findings, logs, newest, heads)
		saved := a.report.Heads.Members
		saved[m.ID()] = a.since(ctx, m.ID(), saved[m.ID()], &out.Findings, logs, newest, heads)
	}
	out.Evidence = a.against(out.ID, &out.Findings)
	a.report.Members = append(a.report.Members, out)
	return nil
}

// homeOf returns the node to ask first about a member's log. A former member need not run one.
func (a *allianceAuditor) homeOf(m *roster.Member) string {
	if m.Left && len(a.opts.Members) == 0 {
		return a.follower.Root().Witnesses[0].URL
	}
	return m.Entry.GetHttp()
}

// refresh returns a member's standing as its node, or else another, shows it now. The city may have added an officer since the audit
// began, whose entries would otherwise look forged.
func (a *allianceAuditor) refresh(ctx context.Context, m *roster.Member) *roster.Member {
	nodes := a.nodes(a.homeOf(m))
	for i, node := range nodes {
		if FollowRegistry(ctx, a.follower, a.opts.Open, node, nodes[i+1:]...) == nil { // The first reading has reported the nodes' faults.
			break
		}
	}
	if now := a.follower.Roster().Member(m.ID()); now.Origin() == m.Origin() {
		return now
	}
	return m
}

// log audits a member's log at one head.
func (a *allianceAuditor) log(ctx context.Context, m *roster.Member, out *MemberReport, logs []*client.LogReader, head *signedHead) error {
	if len(logs) == 0 {
		out.unknown("no reachable source has a copy of the log")
		return nil
	}
	trust, err := receipt.TrustIn(m)
	if err != nil {
		return err
	}
	trust.Log = head.keys
	opts := Options{Trust: trust, Roster: a.follower.Roster(), Sources: logs, Checkpoint: head.note, WithoutBodies: a.opts.WithoutBodies}
	opts.SkipIdle = a.opts.SkipIdle
	opts.AsOf = a.opts.AsOf
	if n := len(m.Earlier); n > 0 && m.Earlier[n-1].End != nil {
		end := m.Earlier[n-1].End
		opts.Since = &client.Head{Origin: m.Origin(), Size: end.Size, Root: end.Root}
	}
	report, end := a.opts.Progress(fmt.Sprintf("%s (%d of %d)", m.ID(), len(a.report.Members)+1, a.logCount()))
	opts.Progress, opts.Verified = report, a.opts.Verified
	rep, err := Run(ctx, opts)
	end()
	if err != nil {
		return err
	}
	for _, o := range rep.Observed {
		list(&a.report.Observed.Troubles, MemberObservation{m.ID(), o})
	}
	rep.Observed, out.Log = nil, rep
	out.Lag = lagOf(rep.Clock().Lag(a.opts.AsOf.Unix(), a.opts.Thresholds))
	rep.clock = rep.clock.Newest(logtime.Recent) // Memory would otherwise grow with every log's anchors.
	out.add(rep.Findings)
	return nil
}

// atOnce is how many nodes are asked side by side, and how many heads are compared.
const atOnce = 16

// sideBySide calls f for each index below n, atOnce of them at a time. Each keeps its own result and error.
func sideBySide(n int, f func(i int)) {
	var group errgroup.Group
	group.SetLimit(atOnce)
	for i := range n {
		group.Go(func() error {
			f(i)
			return nil
		})
	}
	_ = group.Wait()
}
