package integration_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// cities is an alliance whose members have a machine each, joined by a network. They speak TLS, with certificates of an authority that the
// test makes.
type cities struct {
	*alliance
	net    *network
	issuer *issuer
}

// newCities founds an alliance of the secretariat and so many cities. No node runs yet: begin starts them.
func newCities(t testing.TB, number int, each wire, settings string) *cities {
	t.Helper()
	c := &cities{alliance: &alliance{t: t, dir: t.TempDir(), settings: settings}, net: newNetwork(t, each)}
	c.visitor, c.issuer = c.net.hosts[0], newIssuer(t, c.file("authority.pem"))
	c.env, c.authorities = []string{"SSL_CERT_FILE=" + c.file("authority.pem")}, c.issuer.pool
	c.settings += "tls:\n  certificate: public.pem\n  key: public.pem\n"
	c.house = func(m *member) { c.move(m, c.net.host()) }
	c.found(number)
	return c
}

// move gives a member a machine.
func (c *cities) move(m *member, to *host) {
	addr := to.addr.String()
	m.machine, m.http, m.grpc, m.url, m.client = to, addr+":443", addr+":9090", "https://"+addr, c.web(to)
	if err := os.MkdirAll(m.file("node"), 0o700); err != nil {
		c.t.Fatal(err)
	}
	c.issuer.issue(m.file("node/public.pem"), to.addr.AsSlice())
}

// web is a client on a host.
func (c *cities) web(h *host) *http.Client {
	return &http.Client{Timeout: patience, Transport: &http.Transport{
		DialContext: h.dial, TLSClientConfig: &tls.Config{RootCAs: c.issuer.pool, MinVersion: tls.VersionTLS13}, MaxIdleConnsPerHost: 4,
	}}
}

// hostOf is a member's machine.
func hostOf(m *member) *host { return m.machine.(*host) }

// hosts are the machines of members.
func hosts(of []*member) (out []*host) {
	for _, m := range of {
		out = append(out, hostOf(m))
	}
	return out
}

// verifyOffline checks receipts on a machine without any network.
func (c *cities) verifyOffline(receipts ...string) {
	c.t.Helper()
	h := c.net.host()
	c.net.part(h)
	c.net.set(h, c.net.hosts[0], wire{cut: true})
	c.wants(h, 0, cityproof, append([]string{"verify", "--root", c.root}, receipts...)...)
}

// clone copies the whole machine of a member whose node does not run, and has an operator say that the copy may sign.
func (c *cities) clone(m *member, at *host) *member {
	t := c.t
	t.Helper()
	copied := *m
	copied.dir = fmt.Sprintf("%s-clone-%d", m.dir, c.n.Add(1))
	if err := os.CopyFS(copied.dir, os.DirFS(m.dir)); err != nil {
		t.Fatal(err)
	}
	if err := filepath.WalkDir(copied.dir, func(path string, e fs.DirEntry, err error) error { // keys that others may read are refused
		if err == nil && !e.IsDir() {
			err = os.Chmod(path, 0o600)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	c.move(&copied, at)
	copied.configure(func(text string) string { return strings.ReplaceAll(text, hostOf(m).addr.String(), at.addr.String()) })
	copied.must(0, cityproofNode, "adopt", "--config", copied.config(), "--yes-the-other-copy-is-destroyed")
	t.Cleanup(copied.end)
	return &copied
}

// reach opens a port of the test's own machine that leads to an address of the host, as if the test ran there.
func (h *host) reach(addr string) string {
	return relay(h.net.t, func(ctx context.Context) (net.Conn, error) { return h.dial(ctx, "tcp", addr) })
}

// relay opens a port on loopback, and joins each connection to one that it dials.
func relay(t testing.TB, dial func(context.Context) (net.Conn, error)) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for {
			in, err := l.Accept()
			if err != nil {
				return
			}
			go pipe(in, dial)
		}
	}()
	return l.Addr().String()
}

func pipe(in net.Conn, dial func(context.Context) (net.Conn, error)) {
	defer in.Close()
	out, err := dial(context.Background())
	if err != nil {
		return
	}
	defer out.Close()
	go func() {
		_, _ = io.Copy(out, in)
		_ = out.Close()
	}()
	_, _ = io.Copy(in, out)
}
