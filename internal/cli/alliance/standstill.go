package alliance

import (
	"context"
	"fmt"
	"slices"
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The root holders must be able to write the next root.json while nothing becomes final, because that is when they need it.

// lastRegistry is remote.Nodes.LastRegistry for the alliance that root.json names.
func lastRegistry(ctx context.Context, a *app.App, rootFile string) (in *remote.Registry, then *roster.Roster, err error) {
	newest, err := a.Profile().NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, nil, err
	}
	all, err := a.Profile().AllRoots(ctx, newest)
	if err != nil {
		return nil, nil, err
	}
	return a.Nodes.LastRegistry(ctx, all)
}

// compareEnd tells a signer what a named end drops. The city can hide its final head or replay an old one, and a witness may
// help it. Only a quorum of other witnesses that show this very head rule out a larger final one.
func compareEnd(ctx context.Context, a *app.App, in *remote.Registry, end *registryv1.LogHead) {
	m := in.ByOrigin(end.GetOrigin())
	if m == nil {
		return // The rules refuse such a move.
	}
	heads := a.Nodes.Witnessed(ctx, in.Newest, m, end.GetOrigin())
	same := len(slices.DeleteFunc(slices.Clone(heads), func(h checkpoint.Checkpoint) bool {
		return h.Size == 0 || h.Size != end.GetSize() || h.Root != proof.Hash(end.GetRoot())
	}))
	if since := int(in.Newest.Terms.WitnessesSince); since > 1 && since-2 < len(in.Roots()) { // The new witnesses may not have this log yet.
		heads = append(heads, a.Nodes.Witnessed(ctx, in.Roots()[since-2], m, end.GetOrigin())...)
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
func lastHeads(ctx context.Context, a *app.App, in *remote.Registry, versions []*root.Root, only []string) ([]root.Head, error) {
	last, silent, err := a.Nodes.MaybeFinal(ctx, in, versions[in.Root().Version-1:])
	if len(silent) > 0 {
		a.Note("%s", a.Fit("warning: no head of the registry came from "+strings.Join(silent, ", ")+". If such a "+
			"witness is honest, this version can drop the last changes of members' keys. Have each city check its entry afterwards."))
	}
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
	out := []root.Head{root.HeadAt(in.Newest.Terms.Registry.Origin, last.Size(), last.TreeRoot())}
	for _, m := range members {
		h, err := a.Nodes.LastHead(ctx, in, m)
		if err != nil {
			return nil, err
		}
		if crossing := root.Crossing(versions); crossing != nil && crossing.HeadOf(m.Origin()) != nil && !root.IsBeyondSeal(versions, h) {
			h = crossing.HeadOf(m.Origin()).Checkpoint()
		}
		out = append(out, root.HeadAt(m.Origin(), h.Size, h.Root))
	}
	a.Note("%s", a.Fit("warning: these heads rest on the witnesses that are left. Have each city compare its own before you sign."))
	return out, nil
}

// witnessEntry returns a member's entry. name is its id, or a file with a change that the registry would accept. The file
// lets a witness return with new keys while no change can become final. With heads, it may be a newcomer's request to join.
func witnessEntry(in *remote.Registry, name string, heads bool) (*act.Member, error) {
	if m := in.Member(name); m != nil && !m.Left {
		return m.Member, nil
	}
	if !strings.HasSuffix(name, ".json") {
		return nil, app.Usage(fmt.Errorf("the witness %s is no member", name), "name all witnesses from now on: "+membership.ReplaceWitnesses(in)+
			". If nothing becomes final, so that nobody can be admitted, give --heads, and the file of a newcomer's request to join as --witness")
	}
	p, err := readActFile(name, act.Change, act.Admit)
	if err != nil {
		return nil, err
	}
	if p.Signed.Kind() == act.Admit {
		return p.Signed.Member, checkNewcomer(in, p, heads)
	}
	if _, _, err := in.Entry(p.Signed.Format()); err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", name, err), "the city writes it with cityproof member change --no-submit, and two of its keys")
	}
	return p.Signed.Member, nil
}

// checkNewcomer checks the request to join of a witness that is no member yet.
func checkNewcomer(in *remote.Registry, p *membership.Paper, heads bool) error {
	id := p.Signed.Member.ID()
	if in.Member(id) != nil {
		return app.Usage(fmt.Errorf("%s: %s is or was a member", p.File, id), "name a member by its id")
	}
	if !heads { // Former witnesses tell only members where a log stands.
		return app.Usage(fmt.Errorf("%s is no member yet", id), "admit it first, and name it by its id. If nothing becomes final any more, add --heads")
	}
	return checkRequest(p, in.Newest.Terms.Alliance)
}

// nextWitnesses returns the witnesses of the next version. One that stays keeps its keys and address unless --update names
// it. Otherwise a witness could turn a renewal into a change of witnesses by changing its own entry.
func nextWitnesses(in *remote.Registry, v *version) ([]root.Party, error) {
	var out []root.Party
	if len(v.witnesses) == 0 {
		out = slices.Clone(in.Newest.Terms.Witnesses)
	}
	for _, name := range v.witnesses {
		if w := in.Newest.Witness(name); w != nil {
			out = append(out, w.Party)
			continue
		}
		m, err := witnessEntry(in, name, v.heads || v.headsOf != nil)
		if err != nil {
			return nil, err
		}
		out = append(out, membership.PartyOf(m))
	}
	for _, name := range v.updates {
		m, err := witnessEntry(in, name, v.heads || v.headsOf != nil)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(out, func(p root.Party) bool { return p.Member == m.Entry.GetId() })
		if i < 0 {
			return nil, app.Usage(fmt.Errorf("%s is no witness", m.Entry.GetId()), "to add one, name all witnesses with --witness")
		}
		out[i] = membership.PartyOf(m)
	}
	return out, nil
}
