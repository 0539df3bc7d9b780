package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// citiesPoll is how often a pilot looks into its folder of cities.
const citiesPoll = 500 * time.Millisecond

// runPilot runs a node whose cities come and go. After each change it closes all members and opens
// them again, so nothing else in a node has to expect a new one. The web port stays open meanwhile, and
// visitors wait in the kernel's queue.
func runPilot(ctx context.Context, cfg *config.Config, opts Options) error {
	l, err := listenTCP(cfg.HTTP.Listen)
	if err != nil {
		return err
	}
	port, err := l.(*net.TCPListener).File()
	if err = errors.Join(err, l.Close()); err != nil {
		return err
	}
	defer func() { _ = port.Close() }() // Nothing is written to it.
	self := newOwnPort(l.Addr(), cfg.TLS.Certificate != "" || len(cfg.TLS.Autocert.Hosts) > 0)
	if public, err := url.Parse(cfg.Members[0].URL); err == nil {
		self.transport.TLSClientConfig.ServerName = public.Hostname() // Autocert needs a name.
	}
	for {
		n := newNode(cfg, opts)
		n.heldPort, n.self = port, self
		serving, stop := context.WithCancel(ctx)
		var next *config.Config
		var g sync.WaitGroup
		g.Go(func() {
			next = n.awaitCities(serving)
			stop()
		})
		err := n.run(serving, nil)
		stop()
		g.Wait()
		self.transport.CloseIdleConnections()
		if errors.Is(err, context.Canceled) { // It was stopped while it opened its logs.
			err = nil
		}
		if next == nil || ctx.Err() != nil {
			return err
		}
		if err != nil {
			opts.Logger.Warn("closing the logs for a change of cities", slog.Any("err", err))
		}
		cfg = next
	}
}

// awaitCities returns the configuration once the folder has other cities than the node, or nil when
// ctx has ended without that. A folder that can't be used interrupts nobody.
func (n *node) awaitCities(ctx context.Context) *config.Config {
	var served []string
	for _, m := range n.cfg.Members {
		if m.Folder != "" {
			served = append(served, m.Folder)
		}
	}
	for said := ""; ctx.Err() == nil; {
		wake.Wait(ctx, citiesPoll, nil)
		if folders, _, err := n.cfg.CityFolders(); err == nil && slices.Equal(folders, served) && !n.edited.Load() {
			continue
		}
		next, err := n.cfg.WithCities()
		if err == nil {
			err = admin.Check(next)
		}
		if err == nil {
			return next
		}
		if err.Error() != said {
			said = err.Error()
			n.opts.Logger.Error("the pilot goes on with the cities that it had", slog.Any("err", err))
		}
	}
	return nil
}

// RoundTrip sends a request to the node's own port, whatever host it names. A pilot's witness and
// mirror thus need neither its proxy nor its name in the DNS.
func (p *ownPort) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.Scheme, r.URL.Host = p.url.Scheme, p.url.Host
	return p.transport.RoundTrip(r)
}

func dialNobody(context.Context, string, string) (net.Conn, error) {
	return nil, errors.New("a pilot has no other node to gossip with")
}

// admitSecretariat ends the founding of a pilot: its secretariat's admission follows root.json in
// the registry.
func (r *registryRole) admitSecretariat(ctx context.Context) error {
	if size, _ := r.log.Head(); size != 1 || r.whole.Cities == "" || r.lost() {
		return nil
	}
	file, err := os.ReadFile(pilot.AdmissionFile(r.cfg.Root))
	if err != nil {
		return fmt.Errorf("admitting the secretariat: %w", err)
	}
	return r.keeper.Append(ctx, file)
}
