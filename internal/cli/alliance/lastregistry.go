package alliance

import (
	"cmp"
	"context"
	"errors"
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
	version        *root.Root // that names the witness
	entries, files [][]byte   // beyond the final head; a liar's source may serve them only once
}

// maybeFinal reads the registry as far as it may be final. The registry's node can keep a final head to itself, so this takes the
// newest entries that more witnesses have signed than can lie. versions are those from in's to the newest.
func maybeFinal(ctx context.Context, a *app.App, in *app.Registry, versions []*root.Root) (*roster.Roster, error) {
	signed := signedRegistries(ctx, a, in, versions)
	best := in.Roster
	for _, s := range signed {
		r := in.Clone()
		for i := range sharedSize(s.Roster, signed, in.Size()) - in.Size() {
			if _, err := r.Apply(s.entries[i], s.files[i]); err != nil {
				return nil, err
			}
		}
		if cmp.Or(cmp.Compare(r.Root().Version, best.Root().Version), cmp.Compare(r.Size(), best.Size())) > 0 {
			best = r // A later group of witnesses has checked that nothing final was dropped.
		}
	}
	return best, nil
}

// sharedSize returns the largest size of r that more witnesses of one version have signed than can lie, or least.
// Versions are counted apart, because one operator may run another witness in each.
func sharedSize(r *roster.Roster, signed []signedRegistry, least uint64) uint64 {
	for size := r.Size(); size > least; size-- {
		hash, _ := r.RootAt(size)
		signers := map[*root.Root]int{}
		for _, s := range signed {
			if theirs, ok := s.RootAt(size); ok && theirs == hash {
				if signers[s.version]++; signers[s.version] > s.version.Corrupt() {
					return size
				}
			}
		}
	}
	return least
}

// signedRegistries asks all witnesses of some versions for their last heads of the registry. It warns of each witness that
// fails to answer for any version.
func signedRegistries(ctx context.Context, a *app.App, in *app.Registry, versions []*root.Root) (signed []signedRegistry) {
	ctx, cancel := context.WithTimeout(ctx, signedTimeout)
	defer cancel()
	var g sync.WaitGroup
	var mu sync.Mutex // guards signed and silent
	silent := map[string]bool{}
	for _, v := range versions {
		for _, w := range v.Witnesses {
			g.Go(func() {
				s, err := signedBy(ctx, a, in, v, w.URL)
				mu.Lock()
				defer mu.Unlock()
				if err != nil {
					silent[w.Member] = true
				} else {
					signed = append(signed, s)
				}
			})
		}
	}
	g.Wait()
	if len(silent) > 0 {
		a.Note("%s", a.Fit("warning: no head of the registry came from "+strings.Join(slices.Sorted(maps.Keys(silent)), ", ")+". If such a "+
			"witness is honest, this version can drop the last changes of members' keys. Have each city check its entry afterwards."))
	}
	return signed
}

// signedBy extends in to the last head of v's registry that the witness at a node has signed.
func signedBy(ctx context.Context, a *app.App, in *app.Registry, v *root.Root, node string) (signedRegistry, error) {
	s, origin := signedRegistry{Roster: in.Clone(), version: v}, v.Terms.Registry.Origin
	note, err := headAt(ctx, a, client.WitnessURL(node, origin))
	if client.IsNotFound(err) {
		return s, nil
	} else if err != nil {
		return s, err
	}
	head, err := checkpoint.Unverified(note) // One witness's word decides nothing.
	switch {
	case err != nil || head.Size <= in.Size():
		return s, err
	case head.Size > in.Size()+registry.MaxNews:
		return s, errors.New("its head is far beyond the final one")
	}
	src := slices.Concat(a.RegistrySources(v, origin), a.RegistrySources(in.Newest, origin))
	err = registry.ReplayEach(ctx, s.Roster, src, head, func(entry, file []byte) {
		s.entries, s.files = append(s.entries, entry), append(s.files, file)
	})
	return s, err
}
