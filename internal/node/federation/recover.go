package federation

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/recovery"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Copies describes the member's own log with other nodes' mirrors as its sources. For a moved log
// these include the copies of its predecessors.
func (l *Local) Copies() mirror.Log {
	a := l.alliance
	var log mirror.Log
	origins := []string{l.origin}
	if own := l.Entry(); own != nil {
		log = a.describeForMirror(own)
		for _, e := range slices.Backward(own.Earlier) {
			origins = append(origins, e.Origin)
		}
	}
	if l.cfg.Registry {
		for _, v := range slices.Backward(a.follower.Versions()) {
			if o := v.Terms.Registry.Origin; !slices.Contains(origins, o) {
				origins = append(origins, o)
			}
		}
	}
	for _, src := range a.CopiesOf(origins...) {
		log.Sources = append(log.Sources, src)
	}
	return log
}

// ErrOtherKeys says that the registry knows this log, but not with the keys that this node has.
var ErrOtherKeys = errors.New("the registry has this log with other keys than this node's. If the city has made new ones, enter them " +
	"(cityproof member change; a host submits its recovery.json). If it never joined, tell the root holders, and remove the root setting to run it alone")

// WitnessesToAsk returns the witnesses to ask for the log's last signed head. keys returns the log
// keys that may have signed a note.
func (l *Local) WitnessesToAsk(keys func(note []byte) ([]*checkpoint.Verifier, error)) (*recovery.Witnesses, error) {
	a := l.alliance
	v := a.follower.Root()
	e := a.follower.Newest().ByOrigin(l.origin)
	unconfirmed := a.Freshness().KnowsNewestRoot()
	switch {
	case a.gossip == nil:
		return nil, errors.New("without its TLS key this node can ask nobody: put it back, or change the city's entry (cityproof member change)")
	case unconfirmed != nil:
		return nil, unconfirmed
	case e != nil && !l.SignedFor(e):
		return nil, ErrOtherKeys
	}
	out := &recovery.Witnesses{Quorum: v.Terms.Quorum, Corrupt: v.Corrupt(), Keys: keys, Instead: a.headAtEnd}
	for _, w := range v.Witnesses {
		if !a.local.hasCity(w.Member) { // what this node's own witness knew is lost as well
			out.Members = append(out.Members, w.Member)
		}
	}
	return out, nil
}

// headAtEnd replaces a head by a stopped key with the final head at which that key ended. Anybody
// may have the key by now.
func (a *Alliance) headAtEnd(key checkpoint.VKey, c checkpoint.Checkpoint) (checkpoint.Checkpoint, error) {
	m := a.follower.Newest().ByOrigin(c.Origin)
	if m == nil || m.Log[0].Equal(key) {
		return c, nil
	}
	for _, s := range m.Stopped {
		if s.Log != nil && s.Log[0].Equal(key) && s.End != nil {
			return checkpoint.Checkpoint{Origin: c.Origin, Size: *s.End, Root: s.EndRoot}, nil
		}
	}
	return c, recovery.ErrNoEnd
}

// AskLastSigned asks one of WitnessesToAsk for the head of this log that it signed last.
func (l *Local) AskLastSigned(ctx context.Context, member string) ([]byte, error) {
	return l.alliance.askHead(ctx, member, l.origin, l.alliance.follower.Root().Version, nil)
}

// resumeLostRegistry starts the registry's own node from the witnesses' largest final head, if it has
// lost its disk and root.json already names its new keys. No head by those keys can exist before the
// registry is back, and to bring it back the node needs the witnesses' addresses and its former keys.
// Every other node waits for a head by the new keys.
func resumeLostRegistry(ctx context.Context, follower *registry.Follower, nodes *remote.Nodes, witnesses []string, copies []*client.LogReader) {
	if follower.State().Note != nil {
		return
	}
	v := follower.Root()
	origin := v.Terms.Registry.Origin
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	var heads []recovery.Named
	for f, err := range remote.Finals(ctx, nodes.Web, witnesses, origin, remote.Limits{Timeout: askTimeout}) {
		if err != nil {
			continue
		}
		if head, err := checkpoint.Unverified(f.Checkpoint); err == nil && head.Origin == origin {
			heads = append(heads, recovery.Named{Checkpoint: head, Note: f.Checkpoint})
		}
	}
	if len(heads) < v.Terms.Quorum { // Fewer could all show an old one, and the node resumes only once.
		return
	}
	slices.SortFunc(heads, func(x, y recovery.Named) int { return cmp.Compare(y.Size, x.Size) })
	var mirrors registry.Sources
	for _, src := range copies {
		mirrors = append(mirrors, src)
	}
	for _, head := range heads {
		if follower.Resume(ctx, mirrors, head.Note) == nil {
			return
		}
	}
}
