package node

import (
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"
	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// listen opens a public port, its connections counted.
func (n *node) listen(addr string) (net.Listener, error) {
	return n.limit(listenTCP(addr))
}

func (n *node) listenHTTP() (net.Listener, error) {
	if n.heldPort != nil {
		return n.limit(net.FileListener(n.heldPort))
	}
	return n.listen(n.cfg.HTTP.Listen)
}

func (n *node) limit(l net.Listener, err error) (net.Listener, error) {
	if err != nil {
		return nil, err
	}
	return crowd.Listen(l, n.cfg.Limits.Connections), nil
}

func listenTCP(addr string) (net.Listener, error) {
	l, err := net.Listen("tcp", addr)
	if errors.Is(err, syscall.EADDRINUSE) {
		return nil, fmt.Errorf("listening on %s: %w: stop the program that uses this port, or choose another in the configuration", addr, err)
	}
	if err != nil {
		return nil, fmt.Errorf("listening on %s: %w", addr, err)
	}
	return l, nil
}

// listenPrivate opens a port that only this machine can reach: unix:PATH or a
// loopback address, which the configuration has checked.
func listenPrivate(addr string) (net.Listener, error) {
	path, ok := strings.CutPrefix(addr, "unix:")
	if !ok {
		return net.Listen("tcp", addr)
	}
	// Remove a socket that a killed process left behind, but not one that still answers.
	if c, err := net.Dial("unix", path); err == nil {
		_ = c.Close()
		return nil, fmt.Errorf("listening on %s: another process answers there", path)
	}
	if st, err := os.Lstat(path); err == nil && st.Mode()&os.ModeSocket != 0 {
		if err := os.Remove(path); err != nil {
			return nil, fmt.Errorf("listening on %s: %w", path, err)
		}
	}
	l, err := net.Listen("unix", path)
	if err != nil {
		return nil, fmt.Errorf("listening on %s: %w", path, err)
	}
	if err := os.Chmod(path, 0o600); err != nil {
		return nil, errors.Join(fmt.Errorf("listening on %s: %w", path, err), l.Close())
	}
	return l, nil
}

// certificates encrypt the public ports, from files or by ACME; without either
// they stay plain, for a proxy in front.
type certificates struct {
	cfg     config.TLS
	current atomic.Pointer[tls.Certificate]
	config  *tls.Config // nil: plain
}

func newCertificates(cfg config.TLS, logger *slog.Logger) (*certificates, error) {
	c := &certificates{cfg: cfg}
	switch {
	case cfg.Certificate != "":
		c.config = &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"}}
		c.config.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.current.Load(), nil }
		if err := c.reload(); err != nil {
			return nil, err
		}
	case len(cfg.Autocert.Hosts) > 0:
		m := &autocert.Manager{
			Prompt:     autocert.AcceptTOS,
			HostPolicy: autocert.HostWhitelist(cfg.Autocert.Hosts...),
			Cache:      autocert.DirCache(cfg.Autocert.Cache),
			Email:      cfg.Autocert.Email,
		}
		c.config = m.TLSConfig()
		c.config.GetCertificate = reportingFailures(m, logger)
		c.config.MinVersion = tls.VersionTLS12
		c.config.NextProtos = []string{"h2", "http/1.1", acme.ALPNProto}
	}
	return c, nil
}

// reportingFailures logs, at most once a minute, that one of the node's own hosts has no
// certificate. Such an error would otherwise show only as a failed handshake, and those are not
// logged.
func reportingFailures(m *autocert.Manager, logger *slog.Logger) func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	rarely := &rate.Sometimes{Interval: time.Minute}
	return func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		cert, err := m.GetCertificate(hello)
		// Anybody can ask for a token that does not exist.
		challenge := slices.Contains(hello.SupportedProtos, acme.ALPNProto)
		if err != nil && !challenge && m.HostPolicy(hello.Context(), hello.ServerName) == nil {
			rarely.Do(func() {
				logger.Error("getting a TLS certificate", slog.String("host", hello.ServerName), slog.Any("err", err))
			})
		}
		return cert, err
	}
}

// reload reads certificate files again.
func (c *certificates) reload() error {
	if c.cfg.Certificate == "" {
		return nil
	}
	pair, err := folder.ReadKeyPair(c.cfg.Certificate, c.cfg.Key)
	if err != nil {
		return fmt.Errorf("reading TLS certificate: %w", err)
	}
	c.current.Store(&pair)
	return nil
}

func (c *certificates) wrap(l net.Listener) net.Listener {
	if c.config == nil {
		return l
	}
	return tls.NewListener(l, c.config)
}

// openControl opens the control socket. If its path is too long, the node logs a warning and runs
// without it.
func (n *node) openControl(c *admin.Control) (*private, error) {
	path, usable := c.Socket()
	if !usable {
		n.opts.Logger.Warn("no control socket: stop the node for backups, or give its state a shorter path", slog.String("path", path))
		return nil, nil
	}
	l, err := listenPrivate("unix:" + path)
	if err != nil {
		return nil, err
	}
	s := &http.Server{Handler: c.Handler(), ReadHeaderTimeout: 10 * time.Second}
	return &private{l, func(l net.Listener) error { return serveHTTP(s, l) }, func() { _ = s.Close() }}, nil
}
