package https

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/acme"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/register/hostname"
)

// fetchEvery is the pause between two looks at the certificates. Let's Encrypt allows a name five failed
// challenges in an hour, and one try makes two.
const fetchEvery = 30 * time.Minute

// Certificates are those of one node.
type Certificates struct {
	// Config is nil if the ports are plain.
	Config *tls.Config

	cfg       config.TLS
	logger    *slog.Logger
	fromFiles atomic.Pointer[tls.Certificate]
	hosts     []*host // none without ACME
}

// Open reads the certificate's files, if there are any. It asks no authority yet.
func Open(cfg config.TLS, logger *slog.Logger) (*Certificates, error) {
	c := &Certificates{cfg: cfg, logger: logger}
	if !cfg.IsSet() {
		return c, nil
	}
	c.Config = &tls.Config{MinVersion: tls.VersionTLS12, CipherSuites: aeadSuites(), NextProtos: []string{"h2", "http/1.1"}}
	if cfg.Certificate != "" {
		c.Config.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.fromFiles.Load(), nil }
		return c, c.Reload()
	}
	for _, name := range cfg.Autocert.Hosts {
		c.hosts = append(c.hosts, newHost(hostname.Spell("", name), cfg.Autocert))
	}
	c.Config.GetCertificate = c.fromAuthority
	c.Config.NextProtos = append(c.Config.NextProtos, acme.ALPNProto)
	return c, nil
}

// aeadSuites returns the suites for TLS 1.2. Go's default also has those with CBC and SHA-1.
func aeadSuites() []uint16 {
	return []uint16{
		tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
		tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, tls.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
		tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, tls.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
	}
}

// hostFor returns the first host for a name that is none of them. Its manager refuses that name.
func (c *Certificates) hostFor(name string) *host {
	name = hostname.Spell("", name)
	for _, h := range c.hosts {
		if h.name == name {
			return h
		}
	}
	return c.hosts[0]
}

func (c *Certificates) fromAuthority(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	if hello.ServerName == "" { // The node calls itself by its address.
		hello.ServerName = c.hosts[0].name
	}
	return c.hostFor(hello.ServerName).certificate(hello)
}

// Keep gets each host's certificate before a visitor asks for it, until ctx ends. autocert renews only
// those that it has served. The ports must answer meanwhile.
func (c *Certificates) Keep(ctx context.Context) {
	for ; ctx.Err() == nil; wake.Wait(ctx, fetchEvery, nil) {
		for _, h := range c.hosts {
			err := h.fetch(ctx)
			if err != nil && ctx.Err() == nil {
				reasons, _ := h.authority.explain(err)
				c.logger.Error("getting a TLS certificate", slog.String("host", h.name), slog.String("err", reasons))
				h.note(fetched{err: err})
			}
		}
	}
}

// Reload reads the certificate's files again.
func (c *Certificates) Reload() error {
	if c.cfg.Certificate == "" {
		return nil
	}
	pair, err := folder.ReadKeyPair(c.cfg.Certificate, c.cfg.Key)
	if err != nil {
		return fmt.Errorf("reading TLS certificate: %w", err)
	}
	c.fromFiles.Store(&pair)
	return nil
}

// Wrap encrypts a port, unless the ports are plain.
func (c *Certificates) Wrap(l net.Listener) net.Listener {
	if c.Config == nil {
		return l
	}
	return tls.NewListener(l, c.Config)
}

// Redirect returns the handler of tls.autocert.redirect. It answers the authority's challenges, and sends
// all others to https.
func (c *Certificates) Redirect() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { c.hostFor(r.Host).redirect.ServeHTTP(w, r) })
}
