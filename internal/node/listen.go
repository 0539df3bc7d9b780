package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/https"
	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// listen opens a public port, its connections counted.
func (n *node) listen(ctx context.Context, addr string) (net.Listener, error) {
	l, err := listenTCP(ctx, n.opts.Network, addr)
	if err != nil {
		return nil, err
	}
	return crowd.Listen(l, n.cfg.Limits.Connections), nil
}

func (n *node) listenHTTP(ctx context.Context) (net.Listener, error) {
	if n.heldPort != nil {
		return crowd.Listen(n.heldPort.lend(), n.cfg.Limits.Connections), nil
	}
	return n.listen(ctx, n.cfg.HTTP.Listen)
}

func listenTCP(ctx context.Context, on network.Network, addr string) (net.Listener, error) {
	l, err := network.Listen(context.WithoutCancel(ctx), on, "tcp", addr) // A node that is told to stop meanwhile ends in order.
	if errors.Is(err, syscall.EADDRINUSE) {
		return nil, fmt.Errorf("listening on %s: %w: stop the program that uses this port, or choose another in the configuration", addr, err)
	}
	if errors.Is(err, syscall.EACCES) {
		return nil, fmt.Errorf("listening on %s: %w: a port below 1024 needs CAP_NET_BIND_SERVICE. For the packaged pilot, run cityproof-node pilot --no-start as root", addr, err)
	}
	if err != nil {
		return nil, fmt.Errorf("listening on %s: %w", addr, err)
	}
	return l, nil
}

// listenPrivate opens a port that only this machine can reach: unix:PATH or a
// loopback address, which the configuration has checked.
func listenPrivate(ctx context.Context, on network.Network, addr string) (net.Listener, error) {
	path, ok := strings.CutPrefix(addr, "unix:")
	if !ok {
		return network.Listen(ctx, on, "tcp", addr)
	}
	// Remove a socket that a killed process left behind, but not one that still answers.
	if c, err := network.Dial(context.WithoutCancel(ctx), on, "unix", path); err == nil {
		_ = c.Close()
		return nil, fmt.Errorf("listening on %s: another process answers there", path)
	}
	if st, err := os.Lstat(path); err == nil && st.Mode()&os.ModeSocket != 0 {
		if err := os.Remove(path); err != nil {
			return nil, fmt.Errorf("listening on %s: %w", path, err)
		}
	}
	l, err := network.Listen(ctx, on, "unix", path)
	if err != nil {
		return nil, fmt.Errorf("listening on %s: %w", path, err)
	}
	if err := os.Chmod(path, 0o600); err != nil {
		return nil, errors.Join(fmt.Errorf("listening on %s: %w", path, err), l.Close())
	}
	return l, nil
}

// openCertificates keeps those of a pilot that opens its logs again, because each set renews itself for ever.
func (n *node) openCertificates() (err error) {
	if n.tls == nil {
		n.tls, err = https.Open(n.cfg.TLS, n.opts.Logger)
	}
	return err
}

// openRedirect opens the port that sends plain HTTP on to https.
func (n *node) openRedirect(ctx context.Context) (private, error) {
	l, err := n.listen(ctx, n.cfg.TLS.Autocert.Redirect)
	if err != nil {
		return private{}, err
	}
	s := n.httpServer(n.tls.Redirect())
	return private{l, func(l net.Listener) error { return serveHTTP(s, l) }, func() { _ = s.Close() }}, nil
}

// openControl opens the control socket. If its path is too long, the node logs a warning and runs
// without it.
func (n *node) openControl(ctx context.Context, m config.Member) (*private, error) {
	path, usable := admin.ControlSocket(m)
	if !usable {
		n.opts.Logger.Warn("no control socket, so status can't hurry the node: give its state a shorter path", slog.String("path", path))
		return nil, nil
	}
	handler, err := admin.ControlHandler(m, n.refreshConditions)
	if err != nil {
		n.opts.Logger.Warn("no control socket, so status can't hurry the node: restart it once it can write its state", slog.Any("err", err))
		return nil, nil
	}
	l, err := listenPrivate(ctx, n.opts.Network, "unix:"+path)
	if err != nil {
		return nil, err
	}
	s := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	return &private{l, func(l net.Listener) error { return serveHTTP(s, l) }, func() { _ = s.Close() }}, nil
}
