package alliance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The root holders must be able to write the next root.json while nothing becomes final, because that is when they need it.

// lastRegistry is like ReadRegistry. If no head is final under the newest root.json, it reads what the mirrors hold.
func lastRegistry(ctx context.Context, a *app.App, rootFile string) (*app.Registry, error) {
	newest, err := a.NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	if head, _ := a.AskFinal(ctx, newest, newest.Terms.Registry.Origin); head != nil || newest.Version == 1 {
		return a.AwaitRegistry(ctx, newest, 1)
	}
	chain := []*root.Root{newest}
	for v := newest; v.Version > 1; {
		before, _ := app.AskWitnesses(ctx, newest, func(ctx context.Context, node string) (*root.Root, error) { return rootBefore(ctx, a, node, v) })
		if len(before) == 0 {
			break
		}
		v = before[0]
		chain = append(chain, v)
	}
	for _, v := range chain {
		if r := mirroredRegistry(ctx, a, v); r.Root() != nil && slices.ContainsFunc(chain, r.Root().Same) {
			a.Note("%s", a.Fit("warning: no head of the registry is final, so the members are as the mirrors have them. Compare every new key with its city."))
			return &app.Registry{Roster: r, Newest: newest}, nil
		}
	}
	return nil, app.Unknown(errors.New("too few witnesses have a copy of the registry"), "start their nodes, and try again")
}

// rootBefore fetches the version that v follows.
func rootBefore(ctx context.Context, a *app.App, address string, v *root.Root) (*root.Root, error) {
	node, err := a.Nodes.Open(address)
	if err != nil {
		return nil, err
	}
	before, err := client.GetRoot(ctx, node, v.Version-1)
	if err == nil && !v.Follows(before) {
		err = fmt.Errorf("version %d does not follow it", v.Version)
	}
	return before, err
}

// mirroredRegistry replays the valid entries of v's registry, up to a head that at least one honest mirror has. The
// roster is empty if there is none.
func mirroredRegistry(ctx context.Context, a *app.App, v *root.Root) *roster.Roster {
	origin, r := v.Terms.Registry.Origin, &roster.Roster{}
	heads := headsAt(ctx, a, v, client.MirrorURL, origin, func([]byte) ([]*checkpoint.Verifier, error) { return act.Verifiers(v.Log[:]...) })
	for _, h := range heads {
		others := slices.DeleteFunc(slices.Clone(heads), func(o checkpoint.Checkpoint) bool { return o.Size != h.Size || o.Root != h.Root })
		if len(others) > v.Corrupt() {
			err := registry.Replay(ctx, r, a.RegistrySources(v, origin), h)
			if _, invalid := errors.AsType[*registry.InvalidError](err); err == nil || invalid {
				return r
			}
			break
		}
	}
	return &roster.Roster{}
}

// headsAt returns the heads of a log that the witnesses' nodes show and the log has signed, the largest first. A node that
// knows none gives the empty head.
func headsAt(ctx context.Context, a *app.App, v *root.Root, place func(node, origin string) string, origin string,
	keysOf func(note []byte) ([]*checkpoint.Verifier, error)) []checkpoint.Checkpoint {
	heads, _ := app.AskWitnesses(ctx, v, func(ctx context.Context, node string) (checkpoint.Checkpoint, error) {
		empty := checkpoint.Checkpoint{Origin: origin, Root: proof.EmptyRoot()}
		note, err := headAt(ctx, a, place(node, origin))
		if client.IsNotFound(err) {
			return empty, nil
		}
		keys, unknown := keysOf(note)
		if err = cmp.Or(err, unknown); err != nil {
			return empty, err
		}
		signed, err := checkpoint.Verify(note, keys, nil)
		if err != nil || signed.Checkpoint.Origin != origin {
			return empty, errors.Join(err, fmt.Errorf("%s shows no head of %s", node, origin))
		}
		return signed.Checkpoint, nil
	})
	slices.SortFunc(heads, func(x, y checkpoint.Checkpoint) int { return cmp.Compare(y.Size, x.Size) })
	return heads
}

// lastHeads returns the largest head of each log that a remaining witness has signed.
func lastHeads(ctx context.Context, a *app.App, in *app.Registry) ([]root.Head, error) {
	named := func(origin string, size uint64, hash proof.Hash) root.Head {
		return root.Head{Origin: origin, Size: int64(size), Root: hash[:]} //nolint:gosec // package checkpoint bounds it
	}
	out := []root.Head{named(in.Newest.Terms.Registry.Origin, in.Size(), in.TreeRoot())}
	for _, m := range in.Members() {
		heads := headsAt(ctx, a, in.Newest, client.WitnessURL, m.Origin(), m.LogKeys)
		if !in.Root().SameWitnesses(in.Newest) { // The newest witnesses may never have begun.
			heads = append(heads, headsAt(ctx, a, in.Root(), client.WitnessURL, m.Origin(), m.LogKeys)...)
		}
		if len(heads) == 0 {
			return nil, app.Unknown(fmt.Errorf("no witness tells where %s stands", m.Origin()), "start their nodes, and try again")
		}
		h := slices.MaxFunc(append([]checkpoint.Checkpoint{m.LastEnd()}, heads...), func(x, y checkpoint.Checkpoint) int { return cmp.Compare(x.Size, y.Size) })
		if h.Size == 0 {
			h.Root = proof.EmptyRoot()
		}
		out = append(out, named(m.Origin(), h.Size, h.Root))
	}
	a.Note("%s", a.Fit("warning: these heads rest on the witnesses that are left. Have each city compare its own before you sign."))
	return out, nil
}
