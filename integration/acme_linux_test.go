package integration_test

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// acme is pebble, the ACME server that Let's Encrypt makes for tests. It validates the name localhost for real.
type acme struct {
	*member           // a lone city
	directory  string // its URL
	own        string // the file of the authority that vouches for pebble itself
	plain, tls string // the proxy's ports
	root       []byte // of the certificates that it issues
}

func startACME(t *testing.T) *acme {
	testenv.Long(t)
	t.Parallel()
	program, m, ports := installed(t, "proxies", "pebble"), lone(t), freePorts(t, 4)
	port := func(i int) string { _, p, _ := net.SplitHostPort(ports[i]); return p }
	s := &acme{member: m, directory: "https://" + ports[0] + "/dir", own: m.file("pebble-ca.pem"), plain: port(2), tls: port(3)}
	authority := newIssuer(t, s.own)
	authority.issue(m.file("pebble.pem"), net.IPv4(127, 0, 0, 1))
	const config = `{"pebble": {"listenAddress": %q, "managementListenAddress": %q, "certificate": %q, "privateKey": %[3]q, "httpPort": %s, "tlsPort": %s}}`
	noError(t, os.WriteFile(m.file("pebble.json"), fmt.Appendf(nil, config, ports[0], ports[1], m.file("pebble.pem"), s.plain, s.tls), 0o600))
	startService(t, ports[0], "env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", program, "-config", m.file("pebble.json"))
	manager := &member{url: "https://" + ports[1], a: m.a, client: trusting(authority.pool)}
	until(t, "pebble names its root", func() bool { s.root, _, _ = manager.get(manager, "/roots/0"); return len(s.root) > 0 })
	return s
}

func trusting(roots *x509.CertPool) *http.Client {
	return &http.Client{Timeout: patience, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}}}
}

// servesAll checks that a reader who trusts only pebble's root can read and audit the log through the proxy.
func (s *acme) servesAll(t *testing.T) {
	s.pledge("public", "open_data")
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(s.root)
	front := &member{url: "https://localhost:" + s.tls, a: s.a, client: trusting(roots)}
	until(t, "the proxy shows the pledge", func() bool {
		page, _, _ := front.get(front, "/en/records/"+city+"/com/1")
		return strings.Contains(string(page), "The public words")
	})
	audit := []string{"audit", front.url, "--trust", s.file("node/trust.json")}
	contains(t, s.must(3, cityproof, audit...), "certificate")
	noError(t, os.WriteFile(s.file("root.pem"), s.root, 0o600))
	s.a.env = []string{"SSL_CERT_FILE=" + s.file("root.pem")}
	s.must(0, cityproof, audit...)
}

func TestBehindCaddyWithACME(t *testing.T) {
	s := startACME(t)
	site := strings.NewReplacer("127.0.0.1:8080", s.http, "log.example.org {", fmt.Sprintf("localhost {\ntls {\nissuer acme {\ndir %s\ntrusted_roots %s\n}\n}", s.directory, s.own)).
		Replace(string(read(t, "../deploy/Caddyfile")))
	_, site, _ = strings.Cut(site, "\n{\n") // Our options join its first block.
	// HTTP/3 is off, because freePorts holds the UDP port.
	noError(t, os.WriteFile(s.file("Caddyfile"), fmt.Appendf(nil, "{\nadmin off\nservers {\nprotocols h1 h2\n}\nhttp_port %s\nhttps_port %s\n%s", s.plain, s.tls, site), 0o600))
	startService(t, "127.0.0.1:"+s.tls, "env", "XDG_DATA_HOME="+s.dir, "XDG_CONFIG_HOME="+s.dir, installed(t, "proxies", "caddy"), "run", "--config", s.file("Caddyfile"), "--adapter", "caddyfile")
	s.servesAll(t)
}

func TestBehindNginxWithACME(t *testing.T) {
	s, dir := startACME(t), t.TempDir()
	site := strings.NewReplacer("127.0.0.1:8080", s.http, "log.example.org", "localhost", "listen 80;", "listen "+s.plain+";", "listen 443", "listen "+s.tls,
		"/var/www/acme", dir, "/etc/letsencrypt", dir).Replace(string(read(t, "../deploy/nginx.conf")))
	first := startNginx(t, dir, site[:strings.LastIndex(site, "server {")], "127.0.0.1:"+s.plain)
	s.must(0, "env", "REQUESTS_CA_BUNDLE="+s.own, installed(t, "proxies", "certbot"), "certonly", "--webroot", "-w", dir, "-d", "localhost", "--server", s.directory,
		"--config-dir", dir, "--work-dir", dir+"/work", "--logs-dir", dir+"/logs", "--non-interactive", "--agree-tos", "--register-unsafely-without-email")
	first.kill()
	startNginx(t, dir, site, "127.0.0.1:"+s.tls)
	s.servesAll(t)
}
