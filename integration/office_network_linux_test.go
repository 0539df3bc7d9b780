package integration_test

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// behindOfficeCertificate serves a node with a certificate that nobody knows, and writes that to
// office.pem. It returns host and port. Programs bypass a proxy only for "localhost" in lower case.
func behindOfficeCertificate(t *testing.T, m *member) string {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{DNSNames: []string{"localhost"}, NotAfter: time.Now().Add(time.Hour), SerialNumber: big.NewInt(1)}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	noError(t, err)
	noError(t, os.WriteFile(m.file("office.pem"), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600))
	s := httptest.NewUnstartedServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: m.http}))
	s.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, MinVersion: tls.VersionTLS13}
	s.StartTLS()
	t.Cleanup(s.Close)
	return strings.Replace(s.Listener.Addr().String(), "127.0.0.1", "LOCALHOST", 1)
}

// officeProxy opens tunnels to one address for one user, and returns its own address.
func officeProxy(t *testing.T, user, to string) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != to || r.Header.Get("Proxy-Authorization") != "Basic "+base64.StdEncoding.EncodeToString([]byte(user)) {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		back, err := new(net.Dialer).DialContext(r.Context(), "tcp", to)
		if err != nil {
			return
		}
		defer back.Close()
		if c, _, err := http.NewResponseController(w).Hijack(); err == nil {
			_, _ = io.WriteString(c, "HTTP/1.1 200 OK\r\n\r\n")
			go func() { _, _ = io.Copy(c, back); _ = c.Close() }()
			_, _ = io.Copy(back, c)
		}
	}))
	t.Cleanup(s.Close)
	return s.Listener.Addr().String()
}

func TestOfficerNeedsOnlyTheWebPort(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	m := lone(t)
	web := behindOfficeCertificate(t, m)
	proxy := officeProxy(t, "anna:secret#1", web)
	m.url = "https://" + web
	for setting, hint := range map[string]string{
		"anna:secret%231@" + proxy:          "SSL_CERT_FILE",
		"anna:secret@" + proxy:              "NO_PROXY",
		"anna:secret@" + freePorts(t, 1)[0]: "NO_PROXY",
		proxy + "#secret@" + proxy:          "percent-encode",
	} {
		m.a.env = []string{"NO_PROXY=", "no_proxy=", "HTTPS_PROXY=http://" + setting}
		if out := m.must(3, cityproof, "show", "com/1", "--node", m.url); !strings.Contains(out, hint) || strings.Contains(out, "secret") {
			t.Errorf("with the proxy %s, want %s and no password:\n%s", setting, hint, out)
		}
	}
	m.a.env = []string{"NO_PROXY=", "no_proxy=", "HTTPS_PROXY=http://anna:secret%231@" + proxy, "SSL_CERT_FILE=" + m.file("office.pem")}
	m.pledge("first", "open_data")
	m.erase("com/1")
}
