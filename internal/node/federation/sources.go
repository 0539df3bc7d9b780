package federation

import (
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// placesOf returns the URLs of a log: its own node, then the witnesses' mirrors. Their order varies
// by node and log to spread the load.
func (a *Alliance) placesOf(origin string) []string {
	v := a.follower.Root()
	var urls []string
	if origin == v.Terms.Registry.Origin {
		urls = append(urls, v.Terms.Registry.URL+"/log")
	} else if m := a.follower.Newest().ByOrigin(origin); m != nil && m.Origin() == origin {
		urls = append(urls, m.Entry.GetHttp()+"/log")
	}
	first := int(originHash(a.local.All()[0].cfg.City + origin)[0]) % len(v.Witnesses)
	for _, w := range slices.Concat(v.Witnesses[first:], v.Witnesses[:first]) {
		if !a.local.hasCity(w.Member) {
			urls = append(urls, client.MirrorURL(w.URL, origin))
		}
	}
	return urls
}

// everWitnesses returns the current witnesses, and then the former ones.
func (a *Alliance) everWitnesses() (out []root.Witness) {
	for _, v := range slices.Backward(a.follower.Versions()) {
		out = append(out, v.Witnesses...)
	}
	return distinctURLs(out)
}

func distinctURLs(all []root.Witness) (out []root.Witness) {
	for _, w := range all {
		if !slices.ContainsFunc(out, func(o root.Witness) bool { return o.URL == w.URL }) {
			out = append(out, w)
		}
	}
	return out
}

// registries returns the last version of root.json that names each registry, the newest first.
func (a *Alliance) registries() []*root.Root {
	all := slices.Clone(a.follower.Versions())
	slices.Reverse(all)
	return slices.CompactFunc(all, func(x, y *root.Root) bool { return x.Terms.Registry.Origin == y.Terms.Registry.Origin })
}

// CopiesOf returns the current and former witnesses' mirrors of logs.
func (a *Alliance) CopiesOf(origins ...string) (out []*client.LogReader) {
	for _, o := range origins {
		for _, w := range a.everWitnesses() {
			if a.local.hasCity(w.Member) && !a.Root().IsPilot() { // A pilot has no other mirror.
				continue
			}
			if r, err := a.nodes.Reader(client.MirrorURL(w.URL, o)); err == nil {
				out = append(out, r)
			}
		}
	}
	return out
}

// tilesOf returns the sources of a log's tiles, this node's disk first. Mirrors are listed even for
// a local log: they may hold what a clone signed.
func (a *Alliance) tilesOf(origin string) (out []tile.Source) {
	if src, err := a.local.log(origin); err == nil {
		out = append(out, src)
	}
	for _, url := range a.placesOf(origin) {
		if r, err := a.nodes.Reader(url); err == nil {
			out = append(out, r)
		}
	}
	return out
}

// registrySource reads the registry from this node's disk, then from the witnesses' mirrors, and
// last from the registry's own node.
func (a *Alliance) registrySource() registry.Sources { return a.registryOf(a.follower.Root()) }

// registryOf reads the registry that a version of root.json names.
func (a *Alliance) registryOf(v *root.Root) registry.Sources {
	out := registry.Sources{}
	origin := v.Terms.Registry.Origin
	if log, err := a.local.log(origin); err == nil {
		out = append(out, storedLog{log})
	}
	var urls []string
	for _, w := range distinctURLs(slices.Concat(a.follower.Root().Witnesses, v.Witnesses)) {
		urls = append(urls, client.MirrorURL(w.URL, origin))
	}
	for _, url := range append(urls, v.Terms.Registry.URL+"/log") {
		if r, err := a.nodes.Reader(url); err == nil {
			out = append(out, r)
		}
	}
	return out
}

// storedLog reads a log from this node's disk.
type storedLog struct{ ledger.Stored }

// File implements registry.Source.
func (s storedLog) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return s.Body(sum)
}

// tilesProver proves that a log only grew, from its tiles.
type tilesProver struct{ tile.Source }

// ConsistencyProof implements cosigning.Prover.
func (p tilesProver) ConsistencyProof(ctx context.Context, old, size uint64) ([]proof.Hash, error) {
	return tile.ConsistencyProof(ctx, p.Source, old, size)
}

// askTimeout bounds a small question to another node.
const askTimeout = 5 * time.Second

// remoteURLs returns the addresses of the witnesses that don't run on this node.
func (a *Alliance) remoteURLs(witnesses []root.Witness) (urls []string) {
	for _, w := range witnesses {
		if !a.local.hasCity(w.Member) {
			urls = append(urls, w.URL)
		}
	}
	return urls
}

// detach returns a context for work that others wait for too. It ends with the timeout or the node,
// but not with ctx.
func (a *Alliance) detach(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	go func() {
		select {
		case <-a.stopped:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// StoredLog returns a log from this node's disk: the original, or else a copy.
func (a *Alliance) StoredLog(origin string) (ledger.Stored, error) { return a.local.log(origin) }

// StoredHead returns the newest signed head up to which StoredLog is complete, or nil.
func (a *Alliance) StoredHead(origin string) []byte { return a.local.note(origin) }

// ShownLog says which log and head stand for a member on the pages. A mirror's head may lie beyond
// its keys' end, and a moved log may not have begun. toEnd then says to read up to the member's
// LastEnd, so that nothing final disappears.
func (a *Alliance) ShownLog(m *roster.Member) (origin string, note []byte, toEnd bool) {
	origin = m.Origin()
	if from := m.From(origin); from != nil && from.End == nil {
		origin = from.Origin
	}
	note = a.local.note(origin)
	end := m.LastEnd()
	if end.Size == 0 {
		return origin, note, false
	}
	head, _ := checkpoint.Unverified(note)
	if _, err := m.LogKeys(note); err != nil || head.Size < end.Size {
		if root, err := a.local.rootAt(context.Background(), end.Origin, end.Size); err == nil && root == end.Root {
			return end.Origin, nil, true
		}
		if head.Size == 0 { // This copy of the former log is behind its end.
			return end.Origin, a.local.note(end.Origin), false
		}
	}
	return origin, note, false
}
