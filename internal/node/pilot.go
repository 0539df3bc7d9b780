package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"os"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/https"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// runPilot runs a node whose cities come and go. When one has gone, it closes all members and opens
// them again. The web port stays open meanwhile, and visitors wait in the kernel's queue.
func runPilot(ctx context.Context, cfg *config.Config, opts Options) error {
	l, err := listenTCP(ctx, opts.Network, cfg.HTTP.Listen)
	if err != nil {
		return err
	}
	port := holdPort(l)
	defer port.close()
	self := newOwnPort(opts.Network, l.Addr(), cfg.TLS.IsSet())
	if public, err := url.Parse(cfg.Members[0].URL); err == nil {
		self.public = public.Host
		self.transport.TLSClientConfig.ServerName = public.Hostname() // Autocert needs a name.
	}
	certificates, err := https.Open(cfg.TLS, opts.Logger)
	if err != nil {
		return err
	}
	for {
		n := newNode(cfg.WithoutCities(), opts)
		n.tls = certificates
		n.heldPort, n.self = port, self
		err := n.run(ctx, nil)
		self.transport.CloseIdleConnections()
		if errors.Is(err, context.Canceled) { // It was stopped while it opened its logs.
			return nil
		}
		if !errors.Is(err, errTownGone) {
			return err
		}
		opts.Logger.Info("the pilot opens its logs again", slog.Any("why", err))
		cfg, err = cfg.WithCities()
		if err != nil {
			return err
		}
	}
}

// hostTransport sends a host's requests for its own logs to its own port, so that its witness and mirror
// need neither its proxy nor its name in the DNS. A pilot has no other logs.
type hostTransport struct {
	own     *ownPort
	others  http.RoundTripper
	isPilot func() bool
}

// RoundTrip implements http.RoundTripper.
func (t hostTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Host != t.own.public && !t.isPilot() {
		return t.others.RoundTrip(r)
	}
	r = r.Clone(r.Context())
	r.URL.Scheme, r.URL.Host = t.own.url.Scheme, t.own.url.Host
	return t.own.transport.RoundTrip(r)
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
