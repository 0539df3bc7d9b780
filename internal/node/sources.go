package node

import (
	"context"
	"crypto/sha256"
	"iter"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// places caches an HTTP getter for each URL of another node.
type places struct {
	transport http.RoundTripper

	mu   sync.Mutex // guards webs
	webs map[string]*client.Web
}

// web gets the files below a URL.
func (p *places) web(url string) (*client.Web, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if w := p.webs[url]; w != nil {
		return w, nil
	}
	w, err := client.NewWeb(url, client.HTTPOptions{Transport: p.transport, Tries: 1})
	if err != nil {
		return nil, err
	}
	p.webs[url] = w
	return w, nil
}

// reader reads the log at a URL.
func (p *places) reader(url string) (*client.LogReader, error) {
	w, err := p.web(url)
	if err != nil {
		return nil, err
	}
	return client.NewLogReader(w), nil
}

// placesOf returns the URLs of a log: its own node, then the witnesses' mirrors. Their order varies by node and log to
// spread the load.
func (a *alliance) placesOf(origin string) []string {
	v := a.follower.Root()
	var urls []string
	if origin == v.Terms.Registry.Origin {
		urls = append(urls, v.Terms.Registry.URL+"/log")
	} else if m := a.follower.Newest().ByOrigin(origin); m != nil && m.Origin() == origin {
		urls = append(urls, m.Entry.GetHttp()+"/log")
	}
	first := int(originHash(a.local[0].cfg.City + origin)[0]) % len(v.Witnesses)
	for _, w := range slices.Concat(v.Witnesses[first:], v.Witnesses[:first]) {
		if !a.local.hasCity(w.Member) {
			urls = append(urls, client.MirrorURL(w.URL, origin))
		}
	}
	return urls
}

// everWitnesses returns the current witnesses, and then the former ones.
func (a *alliance) everWitnesses() (out []root.Witness) {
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
func (a *alliance) registries() []*root.Root {
	all := slices.Clone(a.follower.Versions())
	slices.Reverse(all)
	return slices.CompactFunc(all, func(x, y *root.Root) bool { return x.Terms.Registry.Origin == y.Terms.Registry.Origin })
}

// copiesOf returns the current and former witnesses' mirrors of logs.
func (a *alliance) copiesOf(origins ...string) (out []*client.LogReader) {
	for _, o := range origins {
		for _, w := range a.everWitnesses() {
			if a.local.hasCity(w.Member) {
				continue
			}
			if r, err := a.places.reader(client.MirrorURL(w.URL, o)); err == nil {
				out = append(out, r)
			}
		}
	}
	return out
}

// tilesOf returns the sources of a log's tiles, this node's disk first. Mirrors are listed even for a local log: they
// may hold what a clone signed.
func (a *alliance) tilesOf(origin string) (out []tile.Source) {
	if src, err := a.local.log(origin); err == nil {
		out = append(out, src)
	}
	for _, url := range a.placesOf(origin) {
		if r, err := a.places.reader(url); err == nil {
			out = append(out, r)
		}
	}
	return out
}

// registrySource reads the registry from this node's disk, then from the witnesses' mirrors, and last from
// the registry's own node.
func (a *alliance) registrySource() registry.Sources { return a.registryOf(a.follower.Root()) }

// registryOf reads the registry that a version of root.json names.
func (a *alliance) registryOf(v *root.Root) registry.Sources {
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
		if r, err := a.places.reader(url); err == nil {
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

// askAll puts a question to several nodes at once, and yields their answers as they arrive.
func askAll[T any](ctx context.Context, p *places, urls []string, ask func(context.Context, *client.Web) (T, error)) iter.Seq2[T, error] {
	type answer struct {
		value T
		err   error
	}
	return func(yield func(T, error) bool) {
		var g sync.WaitGroup
		defer g.Wait()
		limited, cancel := context.WithTimeout(ctx, askTimeout)
		defer cancel()
		answers := make(chan answer, len(urls))
		for _, url := range urls {
			g.Go(func() {
				var value T
				web, err := p.web(url)
				if err == nil {
					value, err = ask(limited, web)
				}
				answers <- answer{value, err}
			})
		}
		for range urls {
			if a := <-answers; !yield(a.value, a.err) {
				return
			}
		}
	}
}

// remoteURLs returns the addresses of the witnesses that don't run on this node.
func (a *alliance) remoteURLs(witnesses []root.Witness) (urls []string) {
	for _, w := range witnesses {
		if !a.local.hasCity(w.Member) {
			urls = append(urls, w.URL)
		}
	}
	return urls
}

// detach returns a context for work that others wait for too. It ends with the timeout or the node, but not with ctx.
func (a *alliance) detach(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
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
