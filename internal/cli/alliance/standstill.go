package alliance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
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

// lastRegistry reads the registry at its last final head, under any version of root.json. It also returns the roster as
// it will be once the later versions are entered.
func lastRegistry(ctx context.Context, a *app.App, rootFile string) (in *app.Registry, then *roster.Roster, err error) {
	newest, err := a.NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, nil, err
	}
	all, err := a.AllRoots(ctx, newest)
	if err != nil {
		return nil, nil, err
	}
	var later []*root.Root // newest first
	for _, v := range slices.Backward(all) {
		if in == nil {
			if in, err = finalUnder(ctx, a, v, later); err != nil {
				return nil, nil, err
			}
		}
		if in != nil && in.Root().Version >= v.Version {
			break
		}
		later = append(later, v)
	}
	if in == nil {
		return nil, nil, app.Unknown(errors.New("no witness shows a final head of the registry"), "start their nodes, and try again")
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

// finalUnder reads the registry up to the largest head that the witnesses of v made final. later are the versions after v,
// newest first. It returns nil if the newest witnesses know no such head.
func finalUnder(ctx context.Context, a *app.App, v *root.Root, later []*root.Root) (*app.Registry, error) {
	if len(later) == 0 {
		if head, _ := a.AskFinal(ctx, v, v.Terms.Registry.Origin); head == nil {
			return nil, nil
		}
		return a.AwaitRegistry(ctx, v, 1)
	}
	f, err := registry.NewFollower(v)
	if err != nil {
		return nil, err
	}
	newest := later[0]
	finals, _ := app.AskWitnesses(ctx, newest, func(ctx context.Context, address string) (*client.Final, error) {
		node, err := a.Nodes.Open(address)
		if err != nil {
			return nil, err
		}
		// A node serves its last final head under the newest name of the registry that it knows.
		final, err := client.GetFinal(ctx, node, v.Terms.Registry.Origin)
		for i := len(later) - 1; i >= 0 && err != nil; i-- {
			final, err = client.GetFinal(ctx, node, later[i].Terms.Registry.Origin)
		}
		return final, err
	})
	src := slices.Concat(a.RegistrySources(newest, v.Terms.Registry.Origin), a.RegistrySources(v, v.Terms.Registry.Origin))
	for _, final := range finals {
		_ = f.Resume(ctx, src, final.Checkpoint) // It may be of an earlier version, or a lie.
	}
	if f.State().Note == nil {
		return nil, nil
	}
	return &app.Registry{Roster: f.Roster(), Newest: newest}, nil
}

// witnessed returns the last heads of a member's log at the other witnesses of v. The member itself could sign any.
func witnessed(ctx context.Context, a *app.App, v *root.Root, m *roster.Member, origin string) []checkpoint.Checkpoint {
	own := v.Witness(m.ID())
	heads, _ := app.AskWitnesses(ctx, v, func(ctx context.Context, node string) (checkpoint.Checkpoint, error) {
		empty := checkpoint.Checkpoint{Origin: origin}
		if own != nil && own.URL == node {
			return empty, errors.New("it is the log's own node")
		}
		note, err := headAt(ctx, a, client.WitnessURL(node, origin))
		if client.IsNotFound(err) {
			return empty, nil
		}
		keys, unknown := m.LogKeys(note)
		if err = cmp.Or(err, unknown); err != nil {
			return empty, err
		}
		signed, err := checkpoint.Verify(note, keys, nil)
		if err != nil || signed.Checkpoint.Origin != origin || signed.Checkpoint.Size > root.MaxHeadSize {
			return empty, errors.Join(err, fmt.Errorf("%s shows no head of %s", node, origin))
		}
		return signed.Checkpoint, nil
	})
	return heads
}

// compareEnd tells a signer what a named end drops. The city can hide its final head or replay an old one, and a witness may
// help it. Only a quorum of other witnesses that show this very head rule out a larger final one.
func compareEnd(ctx context.Context, a *app.App, in *app.Registry, end *registryv1.LogHead) {
	m := in.ByOrigin(end.GetOrigin())
	if m == nil {
		return // The rules refuse such a move.
	}
	heads := witnessed(ctx, a, in.Newest, m, end.GetOrigin())
	same := len(slices.DeleteFunc(slices.Clone(heads), func(h checkpoint.Checkpoint) bool {
		return h.Size == 0 || h.Size != end.GetSize() || h.Root != proof.Hash(end.GetRoot())
	}))
	if since := int(in.Newest.Terms.WitnessesSince); since > 1 && since-2 < len(in.Roots()) { // The new witnesses may not have this log yet.
		heads = append(heads, witnessed(ctx, a, in.Roots()[since-2], m, end.GetOrigin())...)
	}
	if from := m.From(end.GetOrigin()); from != nil && from.End != nil {
		a.Say("That log was to begin at size %d, with the root\n  %v", from.End.Size, from.End.Root)
		heads = append(heads, checkpoint.Checkpoint{Size: from.End.Size})
	}
	var largest uint64
	for _, h := range heads {
		largest = max(largest, h.Size)
	}
	switch {
	case largest > end.GetSize():
		a.Say("THIS END DROPS ENTRIES THAT MAY BE FINAL: the log has reached size %d.", largest)
	case same < in.Newest.Terms.Quorum:
		a.Say("NOTHING CONFIRMS THIS END. It may drop or replace final entries: only %d of the\nother witnesses show it as their last head, and a quorum is %d.", same, in.Newest.Terms.Quorum)
	default:
		a.Say("A quorum of the witnesses shows this very head as their last. What the city\npublishes before this move is entered will be dropped.")
	}
}

// lastHeads returns the largest head of each log that a remaining witness has signed. If only is not empty, it leaves out the
// logs of other members. versions are all versions of root.json.
func lastHeads(ctx context.Context, a *app.App, in *app.Registry, versions []*root.Root, only []string) ([]root.Head, error) {
	last, err := maybeFinal(ctx, a, in, versions[in.Root().Version-1:])
	if err != nil {
		return nil, err
	}
	members := last.Members()
	if only != nil {
		members = slices.DeleteFunc(slices.Clone(members), func(m *roster.Member) bool { return !slices.Contains(only, m.ID()) })
		if i := slices.IndexFunc(only, func(id string) bool { return last.Member(id) == nil }); i >= 0 {
			return nil, app.Usage(fmt.Errorf("%s is no member", only[i]), "cityproof alliance status lists the members")
		}
		a.Note("%s", a.Fit("warning: the logs that you leave out stand still until you move them: cityproof alliance move --help"))
	}
	if len(members) >= root.MaxHeads {
		return nil, app.Usage(fmt.Errorf("root.json has no room for the heads of %d logs", len(members)), "choose the members whose logs go on first, with --heads-of")
	}
	named := func(origin string, size uint64, hash proof.Hash) root.Head {
		return root.Head{Origin: origin, Size: int64(size), Root: hash[:]} //nolint:gosec // package checkpoint bounds it
	}
	out := []root.Head{named(in.Newest.Terms.Registry.Origin, last.Size(), last.TreeRoot())}
	for _, m := range members {
		heads := witnessed(ctx, a, in.Newest, m, m.Origin())
		if !in.Root().SameWitnesses(in.Newest) { // The newest witnesses may never have begun.
			heads = append(heads, witnessed(ctx, a, in.Root(), m, m.Origin())...)
		}
		if len(heads) == 0 {
			return nil, app.Unknown(fmt.Errorf("no other witness tells where %s stands", m.Origin()), "start their nodes, and try again")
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

// witnessEntry returns a member's entry. name is its id, or a file with a change that the registry would accept. The file
// lets a witness return with new keys while no change can become final.
func witnessEntry(in *app.Registry, name string) (*act.Member, error) {
	if m := in.Member(name); m != nil && !m.Left {
		return m.Member, nil
	}
	if !strings.HasSuffix(name, ".json") {
		return nil, app.Usage(fmt.Errorf("the witness %s is no member", name), "name all witnesses from now on: "+replaceWitnesses(in))
	}
	p, err := readActFile(name, act.Change)
	if err != nil {
		return nil, err
	}
	if _, _, err := in.Entry(p.signed.Format()); err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", name, err), "the city writes it with cityproof member change --no-submit, and two of its keys")
	}
	return p.signed.Member, nil
}

// nextWitnesses returns the witnesses of the next version. One that stays keeps its keys and address unless --update names
// it. Otherwise a witness could turn a renewal into a change of witnesses by changing its own entry.
func nextWitnesses(in *app.Registry, v *version) ([]root.Party, error) {
	var out []root.Party
	if len(v.witnesses) == 0 {
		out = slices.Clone(in.Newest.Terms.Witnesses)
	}
	for _, name := range v.witnesses {
		if w := in.Newest.Witness(name); w != nil {
			out = append(out, w.Party)
			continue
		}
		m, err := witnessEntry(in, name)
		if err != nil {
			return nil, err
		}
		out = append(out, partyOf(m))
	}
	for _, name := range v.updates {
		m, err := witnessEntry(in, name)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(out, func(p root.Party) bool { return p.Member == m.Entry.GetId() })
		if i < 0 {
			return nil, app.Usage(fmt.Errorf("%s is no witness", m.Entry.GetId()), "to add one, name all witnesses with --witness")
		}
		out[i] = partyOf(m)
	}
	return out, nil
}

func partyOf(m *act.Member) root.Party {
	e := m.Entry
	return root.Party{Member: e.GetId(), Operator: e.GetOperator(), Name: e.GetName(), Witness: e.GetWitnessVkey(), Mirror: e.GetMirrorVkey(), URL: e.GetHttp()}
}
