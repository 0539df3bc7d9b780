package alliance

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// signedTimeout is how long the witnesses may take to show the registry that they signed.
const signedTimeout = 30 * time.Second

// signedRegistry is a registry up to a head that a witness says it has signed.
type signedRegistry struct {
	*roster.Roster
	version *root.Root // that names the witness
	src     registry.Sources
}

// maybeFinal reads the registry as far as it may be final. The registry's node can keep a final head to itself, so this takes the
// newest entries that more witnesses have signed than can lie. versions are those from in's to the newest.
func maybeFinal(ctx context.Context, a *app.App, in *app.Registry, versions []*root.Root) (*roster.Roster, error) {
	signed := signedRegistries(ctx, a, in, versions)
	var src registry.Sources // A liar's own sources may serve the entries only once.
	for _, s := range signed {
		src = append(src, s.src...)
	}
	best := in.Roster
	for _, s := range signed {
		r := in.Clone()
		if err := registry.Replay(ctx, r, src, sharedHead(s.Roster, signed, in.Size())); err != nil {
			return nil, err
		}
		if cmp.Or(cmp.Compare(r.Root().Version, best.Root().Version), cmp.Compare(r.Size(), best.Size())) > 0 {
			best = r // A later group of witnesses has checked that nothing final was dropped.
		}
	}
	return best, nil
}

// sharedHead returns the largest head of r that more witnesses of one version have signed than can lie, or that of the size least.
// Versions are counted apart, because one operator may run another witness in each.
func sharedHead(r *roster.Roster, signed []signedRegistry, least uint64) checkpoint.Checkpoint {
	for size := r.Size(); ; size-- {
		hash, _ := r.RootAt(size)
		signers, enough := map[*root.Root]int{}, size == least
		for _, s := range signed {
			if theirs, ok := s.RootAt(size); ok && theirs == hash {
				signers[s.version]++
				enough = enough || signers[s.version] > s.version.Corrupt()
			}
		}
		if enough {
			return checkpoint.Checkpoint{Size: size, Root: hash}
		}
	}
}

// signedRegistries asks all witnesses of some versions for their last heads of the registry, and replays those that extend in.
// It warns of each witness that shows none.
func signedRegistries(ctx context.Context, a *app.App, in *app.Registry, versions []*root.Root) (signed []signedRegistry) {
	ctx, cancel := context.WithTimeout(ctx, signedTimeout)
	defer cancel()
	var g sync.WaitGroup
	var mu sync.Mutex // guards signed and answered
	asked, answered := map[string]bool{}, map[string]bool{}
	for _, v := range versions {
		origin := v.Terms.Registry.Origin
		src := slices.Concat(a.RegistrySources(v, origin), a.RegistrySources(in.Newest, origin))
		for _, w := range v.Witnesses {
			asked[w.Member] = true
			g.Go(func() {
				note, err := headAt(ctx, a, client.WitnessURL(w.URL, origin))
				head, _ := checkpoint.Unverified(note) // One witness's word decides nothing.
				r := in.Clone()
				if head.Size > r.Size() && head.Size <= r.Size()+registry.MaxNews {
					err = registry.Replay(ctx, r, src, head)
				}
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					signed = append(signed, signedRegistry{r, v, src})
				}
				answered[w.Member] = answered[w.Member] || err == nil || client.IsNotFound(err) && note == nil
			})
		}
	}
	g.Wait()
	if silent := slices.DeleteFunc(slices.Sorted(maps.Keys(asked)), func(id string) bool { return answered[id] }); len(silent) > 0 {
		a.Note("%s", a.Fit("warning: no head of the registry came from "+strings.Join(silent, ", ")+". If such a witness is honest, "+
			"this version can drop the last changes of members' keys. Have each city check its entry afterwards."))
	}
	return signed
}
