package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The root holders must be able to write the next root.json while nothing becomes final, because
// that is when they need it. This file reads the registry and the logs' heads at such a time.

// ErrNoHead means that the witnesses that are left do not say where a log stands.
var ErrNoHead = errors.New("no witness shows a head")

// LastRegistry reads the registry at its last final head, under any version of root.json. versions
// are all of them, oldest first. It also returns the roster as it will be once the later versions
// are entered.
func (n *Nodes) LastRegistry(ctx context.Context, versions []*root.Root) (in *Registry, then *roster.Roster, err error) {
	var later []*root.Root // newest first
	for _, v := range slices.Backward(versions) {
		if in == nil {
			if in, err = n.finalUnder(ctx, v, later); err != nil {
				return nil, nil, err
			}
		}
		if in != nil && in.Root().Version >= v.Version {
			break
		}
		later = append(later, v)
	}
	if in == nil {
		return nil, nil, fmt.Errorf("%w of the registry that is final", ErrNoHead)
	}
	then = in.Clone()
	for _, v := range slices.Backward(later) {
		file, _ := v.Format() // It was parsed from these bytes.
		entry, _, err := then.Entry(file)
		if err == nil {
			_, err = then.Apply(entry, file)
		}
		if err != nil {
			return nil, nil, fmt.Errorf("version %d of root.json does not fit the registry: %w", v.Version, err)
		}
	}
	return in, then, nil
}

// finalUnder reads the registry up to the largest head that the witnesses of v made final. later
// are the versions after v, newest first. It returns nil if the newest witnesses know no such head.
func (n *Nodes) finalUnder(ctx context.Context, v *root.Root, later []*root.Root) (*Registry, error) {
	origin := v.Terms.Registry.Origin
	if len(later) == 0 {
		head, _ := n.NewestFinal(ctx, v, origin)
		if head == nil {
			return nil, nil
		}
		return n.replay(ctx, v, head)
	}
	if next := later[len(later)-1]; next.IsCrossing() {
		return n.sealedRegistry(ctx, next, later[0])
	}
	f, err := registry.NewFollower(v)
	if err != nil {
		return nil, err
	}
	newest := later[0]
	finals, _ := AskWitnesses(ctx, newest, func(ctx context.Context, node string) (*client.Final, error) {
		// A node serves its last final head under the newest name of the registry that it knows.
		final, err := FinalAt(ctx, n.Web, node, origin)
		for i := len(later) - 1; i >= 0 && err != nil; i-- {
			final, err = FinalAt(ctx, n.Web, node, later[i].Terms.Registry.Origin)
		}
		return final, err
	})
	src := slices.Concat(n.registrySources(newest, origin), n.registrySources(v, origin))
	for _, final := range finals {
		_ = f.Resume(ctx, src, final.Checkpoint) // It may be of an earlier version, or a lie.
	}
	if f.State().Note == nil {
		return nil, nil
	}
	return &Registry{Roster: f.Roster(), Newest: newest}, nil
}

// sealedRegistry reads the registry up to its seal. The pilot's witness is not asked.
func (n *Nodes) sealedRegistry(ctx context.Context, crossing, newest *root.Root) (*Registry, error) {
	sealed := crossing.HeadOf(crossing.Terms.Registry.Origin)
	if sealed == nil {
		return nil, fmt.Errorf("%w of the registry, and the seal names none", ErrNoHead)
	}
	r := new(roster.Roster)
	src := slices.Concat(n.registrySources(newest, sealed.Origin), n.registrySources(crossing, sealed.Origin))
	return &Registry{Roster: r, Newest: newest}, registry.Replay(ctx, r, src, sealed.Checkpoint())
}

// LastHead returns the largest head of a member's log that a remaining witness has signed.
func (n *Nodes) LastHead(ctx context.Context, in *Registry, m *roster.Member) (checkpoint.Checkpoint, error) {
	heads := n.Witnessed(ctx, in.Newest, m, m.Origin())
	if !in.Root().SameWitnesses(in.Newest) && !(in.Root().IsPilot() && in.Newest.IsGrown()) { // The newest witnesses may never have begun.
		heads = append(heads, n.Witnessed(ctx, in.Root(), m, m.Origin())...)
	}
	if len(heads) == 0 {
		return checkpoint.Checkpoint{}, fmt.Errorf("%w of %s, apart from that city's own", ErrNoHead, m.Origin())
	}
	last := m.LastEnd()
	for _, h := range heads {
		if h.Size > last.Size {
			last = h
		}
	}
	if last.Size == 0 {
		last.Root = proof.EmptyRoot()
	}
	return last, nil
}

// signedTimeout is how long the witnesses may take to show the registry that they signed.
const signedTimeout = 30 * time.Second

// signedRegistry is a registry up to a head that a witness says it has signed.
type signedRegistry struct {
	*roster.Roster
	witness        root.Witness
	version        *root.Root // that names the witness
	entries, files [][]byte   // beyond the final head; a liar's source may serve them only once
}

// MaybeFinal reads the registry as far as it may be final. The registry's node can keep a final
// head to itself, so this takes the newest entries that more witnesses have signed than can lie.
// versions are those from in's to the newest. silent names the witnesses that failed to answer for
// any version; if one of them is honest, the result can lack final entries.
func (n *Nodes) MaybeFinal(ctx context.Context, in *Registry, versions []*root.Root) (best *roster.Roster, silent []string, err error) {
	signed, silent := n.signedRegistries(ctx, in, versions)
	best = in.Roster
	for _, s := range signed {
		r := in.Clone()
		for i := range sharedSize(s.Roster, signed, in.Size()) - in.Size() {
			if _, err := r.Apply(s.entries[i], s.files[i]); err != nil {
				return nil, silent, err
			}
		}
		if cmp.Or(cmp.Compare(r.Root().Version, best.Root().Version), cmp.Compare(r.Size(), best.Size())) > 0 {
			best = r // A later group of witnesses has checked that nothing final was dropped.
		}
	}
	return best, silent, nil
}

// sharedSize returns the largest size of r that more witnesses of one version have signed than can
// lie, or least. Versions are counted apart, because one operator may run another witness in each.
func sharedSize(r *roster.Roster, signed []signedRegistry, least uint64) uint64 {
	for size := r.Size(); size > least; size-- {
		hash, _ := r.RootAt(size)
		signers := map[*root.Root]int{}
		for _, s := range signed {
			if theirs, ok := s.RootAt(size); ok && theirs == hash {
				signers[s.version]++
				if signers[s.version] > s.version.Corrupt() {
					return size
				}
			}
		}
	}
	return least
}

// signedRegistries asks all witnesses of some versions for their last heads of the registry.
func (n *Nodes) signedRegistries(ctx context.Context, in *Registry, versions []*root.Root) (signed []signedRegistry, silent []string) {
	var all []*signedRegistry
	for _, v := range versions {
		if v.IsPilot() && in.Newest.IsGrown() { // The seal is its last word.
			continue
		}
		for _, w := range v.Witnesses {
			all = append(all, &signedRegistry{Roster: in.Clone(), witness: w, version: v})
		}
	}
	for s, err := range Ask(ctx, all, Limits{Timeout: signedTimeout}, func(ctx context.Context, s *signedRegistry) (*signedRegistry, error) {
		return s, n.extend(ctx, s, in.Newest)
	}) {
		if err != nil {
			silent = append(silent, s.witness.Member)
		} else {
			signed = append(signed, *s)
		}
	}
	slices.Sort(silent)
	return signed, slices.Compact(silent)
}

// extend replays s up to the last head that its witness has signed.
func (n *Nodes) extend(ctx context.Context, s *signedRegistry, newest *root.Root) error {
	origin := s.version.Terms.Registry.Origin
	note, err := n.HeadAt(ctx, client.WitnessURL(s.witness.URL, origin))
	if client.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	head, err := checkpoint.Unverified(note) // One witness's word decides nothing.
	switch {
	case err != nil || head.Size <= s.Size():
		return err
	case head.Size > s.Size()+registry.MaxNews:
		return errors.New("its head is far beyond the final one")
	}
	src := slices.Concat(n.registrySources(s.version, origin), n.registrySources(newest, origin))
	return registry.ReplayEach(ctx, s.Roster, src, head, func(entry, file []byte) {
		s.entries = append(s.entries, entry)
		s.files = append(s.files, file)
	})
}
