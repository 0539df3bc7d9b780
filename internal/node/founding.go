package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/config"
)

// foundingPoll is how often a founder's node looks for root.json.
const foundingPoll = time.Second

// awaitRoot returns when each city that is to join has a signed root.json. Until then the node has no log open. It only signs
// its city's request and, for a secretariat, keeps the founders' requests.
func (n *node) awaitRoot(ctx context.Context) error {
	if n.findRoots(ctx) == nil {
		return nil
	}
	handler, err := n.foundingHandler()
	if err != nil {
		return err
	}
	if n.tls, err = newCertificates(n.cfg.TLS); err != nil {
		return err
	}
	l, err := n.listen(n.cfg.HTTP.Listen)
	if err != nil {
		return err
	}
	server := n.httpServer(handler)
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return serveHTTP(server, n.tls.wrap(l)) })
	g.Go(func() error {
		var said time.Time
		for err := n.findRoots(ctx); err != nil && ctx.Err() == nil; err = n.findRoots(ctx) {
			if time.Since(said) > repeatWarning {
				n.opts.Logger.Info("waiting for root.json", slog.String("http", l.Addr().String()), slog.Any("why", err))
				said = time.Now()
			}
			waitFor(ctx, foundingPoll, nil)
		}
		stop, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		_ = server.Shutdown(stop) // Close ends what is left.
		return server.Close()
	})
	return g.Wait()
}

// findRoots fetches the files that are missing, and says why one can't be used yet.
func (n *node) findRoots(ctx context.Context) error {
	for _, m := range n.cfg.Members {
		if m.Join == "" {
			continue
		}
		v, err := readRoot(m.Root)
		switch {
		case errors.Is(err, fs.ErrNotExist) && !n.mayFetchRoot(m):
			err = fmt.Errorf("put the signed file at %s, after you have compared its fingerprint", m.Root)
		case errors.Is(err, fs.ErrNotExist):
			if v, err = fetchRoot(ctx, n.cfg.Peers, m.Join); err == nil {
				n.opts.Logger.Info("fetched root.json; compare its fingerprint with another city", slog.String("fingerprint", v.ID.String()))
				err = writeRoot(m.Root, v)
			}
		case err == nil:
			err = v.Verify() // The holders may sign it in place.
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// mayFetchRoot reports whether a city has never had a root.json, and is not the secretariat. A member that has lost its disk
// must not take the file from the secretariat, which could then invent witnesses and make it sign a second history.
func (n *node) mayFetchRoot(m config.Member) bool {
	_, lost := os.Stat(m.State)
	_, had := os.Stat(filepath.Join(m.State, "root"))
	return lost == nil && errors.Is(had, fs.ErrNotExist) &&
		!slices.ContainsFunc(n.cfg.Members, func(o config.Member) bool { return o.Registry && o.Root == m.Root })
}

func (n *node) foundingHandler() (http.Handler, error) {
	mux := http.NewServeMux()
	for _, m := range n.cfg.Members {
		if err := routeJoin(mux, n.cfg, m, nil); err != nil {
			return nil, err
		}
		mux.Handle("GET "+m.BasePath+"/root.json", http.NotFoundHandler())
		if !m.Registry {
			continue
		}
		origin, err := m.Origin()
		if err != nil {
			return nil, err
		}
		check := func(a *act.Act) (root.Hash, error) { return root.Hash{}, checkFounder(a, origin) }
		newRequests(m, n.cfg.Now, check, n.opts.Logger).routes(mux, m.BasePath)
		mux.HandleFunc("GET "+m.BasePath+"/founding", func(w http.ResponseWriter, _ *http.Request) { writePrivate(w, origin) })
	}
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "This node waits for its alliance to be founded.", http.StatusServiceUnavailable)
	})
	return mux, nil
}

// checkFounder checks a request to join an alliance that has no registry yet.
func checkFounder(a *act.Act, alliance string) error {
	if a.Kind() != act.Admit || a.Message.GetAlliance() != alliance {
		return errors.New("this is no request to join " + alliance)
	}
	var keys []ed25519.PublicKey
	for _, k := range a.Member.Keys() {
		if k.Ed25519() {
			keys = append(keys, k.Raw)
		}
	}
	return errors.Join(a.Verify(keys...), a.VerifyPossession(nil))
}
