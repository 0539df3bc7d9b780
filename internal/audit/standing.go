package audit

import (
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// takeStanding gives h the standing of the replayed registry, because a node may serve a head with
// the authority of the day when it became final. Nodes hold the signatures of different quorums, so
// it tries each answer that had the same head.
func (h *FinalHead) takeStanding(replayed *registry.State) {
	r := replayed.Roster
	if h.Authority == nil || !h.Authority.IsOutdated(r, h.Member) {
		return
	}
	chosen, _ := checkpoint.Unverified(h.Checkpoint) // usableHead has read all these heads.
	for _, f := range append(h.answers, &client.Final{Checkpoint: h.Checkpoint, Authority: h.Authority}) {
		head, _ := checkpoint.Unverified(f.Checkpoint)
		if head.Size != chosen.Size || head.Root != chosen.Root {
			continue
		}
		f, _ = f.WithStanding(replayed, r.Root()) // NewestAuthority reports what stays outdated.
		if !f.Authority.IsOutdated(r, h.Member) {
			h.Checkpoint, h.Authority = f.Checkpoint, f.Authority
			return
		}
	}
}

// NewestAuthority returns the authority for the head of Members[i] with the newest standing that the
// reader has verified, in this run or an earlier one. With an error it returns an older one. That is
// true, but lacks what the error names, so it must go into no new proof.
func (h *FinalHeads) NewestAuthority(i int) (*authority.Authority, error) {
	served := &client.Final{Checkpoint: h.Members[i].Checkpoint, Authority: h.Members[i].Authority}
	f, err := served.WithStanding(h.newest, h.Roster.Root())
	return f.Authority, err
}

// newestRegistry returns the replayed registry, or that of an earlier run if it goes on from there.
func (a *allianceAuditor) newestRegistry() *registry.State {
	replayed, cached := a.follower.State(), a.follower.Cached()
	size := replayed.Roster.Size()
	if hash, _ := cached.RootAt(size); cached.Size() > size && hash == replayed.Roster.TreeRoot() {
		return withRememberedHead(cached, a.opts.Memory)
	}
	return replayed
}

// RememberedRegistry returns the registry that a reader has replayed last, or nil. Its Note is nil
// unless heads has the final head of that very size. It asks no node, and heads may be nil.
func RememberedRegistry(v *root.Root, cache memory.Cache, heads *memory.Heads) *registry.State {
	r := cache.Roster(v)
	if r.Root() == nil {
		return nil
	}
	return withRememberedHead(r, heads)
}

func withRememberedHead(r *roster.Roster, heads *memory.Heads) *registry.State {
	state := &registry.State{Roster: r}
	if heads == nil {
		return state
	}
	known, _ := logIn(heads, r.Roots()[0], "").Read() // Without a head, the roster still tells what a proof lacks.
	for _, h := range known {
		if h.Root == r.TreeRoot() {
			state.Note = []byte(h.Note)
		}
	}
	return state
}
