package https

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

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
	manager   *autocert.Manager // nil without ACME
	redirect  http.Handler      // likewise

	mu     sync.Mutex // guards latest
	latest map[string]fetched
}

// fetched is what the authority has last given for a host.
type fetched struct {
	leaf *x509.Certificate
	err  error
}

// Open reads the certificate's files, if there are any. It asks no authority yet.
func Open(cfg config.TLS, logger *slog.Logger) (*Certificates, error) {
	c := &Certificates{cfg: cfg, logger: logger, latest: map[string]fetched{}}
	if !cfg.IsSet() {
		return c, nil
	}
	c.Config = &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"}}
	if cfg.Certificate != "" {
		c.Config.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.fromFiles.Load(), nil }
		return c, c.Reload()
	}
	c.manager = &autocert.Manager{
		Prompt:     autocert.AcceptTOS, // Whoever sets tls.autocert has accepted them.
		HostPolicy: autocert.HostWhitelist(cfg.Autocert.Hosts...),
		Cache:      autocert.DirCache(cfg.Autocert.Cache),
		Email:      cfg.Autocert.Email,
		Client:     newClient(cfg.Autocert),
	}
	if cfg.Autocert.Redirect != "" {
		c.redirect = c.manager.HTTPHandler(nil)
	}
	c.Config.GetCertificate = c.fromAuthority
	c.Config.NextProtos = append(c.Config.NextProtos, acme.ALPNProto)
	return c, nil
}

// newClient gives up after a few refusals. The default one repeats a request for minutes, and then hides
// the authority's reason behind a timeout.
func newClient(cfg config.Autocert) *acme.Client {
	return &acme.Client{
		DirectoryURL: cfg.Authority(),
		HTTPClient:   &http.Client{Timeout: 30 * time.Second},
		RetryBackoff: func(tries int, _ *http.Request, _ *http.Response) time.Duration {
			if tries > 5 {
				return 0
			}
			return time.Second
		},
	}
}

// fromAuthority answers a handshake, and notes the result for Report.
func (c *Certificates) fromAuthority(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	hosts := c.cfg.Autocert.Hosts
	if hello.ServerName == "" { // The node calls itself by its address.
		hello.ServerName = hosts[0]
	}
	cert, err := c.manager.GetCertificate(hello)
	host := hostname.Spell("", hello.ServerName)
	isChallenge := slices.Contains(hello.SupportedProtos, acme.ALPNProto)
	if err == nil && !isChallenge && cert.Leaf.PublicKeyAlgorithm == x509.ECDSA { // A stranger's odd handshake says nothing.
		c.note(host, fetched{leaf: cert.Leaf})
	}
	return cert, err
}

func (c *Certificates) note(host string, f fetched) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.latest[host] = f
}

// fetch gets a host's certificate, from the cache if that has a valid one.
func (c *Certificates) fetch(ctx context.Context, host string) error {
	done := make(chan error, 1)
	go func() { // autocert takes no context. It ends by itself within five minutes.
		_, err := c.fromAuthority(&tls.ClientHelloInfo{ServerName: host, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256}})
		done <- err
	}()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Keep gets each host's certificate before a visitor asks for it, until ctx ends. autocert renews only
// those that it has served. The ports must answer meanwhile.
func (c *Certificates) Keep(ctx context.Context) {
	for ; ctx.Err() == nil; wake.Wait(ctx, fetchEvery, nil) {
		for _, host := range c.cfg.Autocert.Hosts {
			err := c.fetch(ctx, host)
			if err != nil && ctx.Err() == nil {
				c.logger.Error("getting a TLS certificate", slog.String("host", host), slog.Any("err", err))
				c.note(host, fetched{err: err})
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
func (c *Certificates) Redirect() http.Handler { return c.redirect }
