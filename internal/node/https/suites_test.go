package https

import (
	"crypto/tls"
	"log/slog"
	"net"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
)

func TestOnlySuitesWithAEADAreTaken(t *testing.T) {
	c, err := Open(config.TLS{Autocert: config.Autocert{Hosts: []string{"log.example"}, Cache: t.TempDir()}}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	lender := httptest.NewTLSServer(nil) // of a certificate with an RSA key
	lender.Close()
	c.Config.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &lender.TLS.Certificates[0], nil }

	for _, suite := range slices.Concat(tls.CipherSuites(), tls.InsecureCipherSuites()) {
		isAEAD := strings.Contains(suite.Name, "_GCM_") || strings.Contains(suite.Name, "_POLY1305")
		if !isAEAD && slices.Contains(c.Config.CipherSuites, suite.ID) {
			t.Errorf("%s is offered", suite.Name)
		}

		err := shakeHands(t, c.Config, suite.ID)
		if want := isAEAD && strings.HasPrefix(suite.Name, "TLS_ECDHE_RSA_"); (err == nil) != want {
			t.Errorf("a handshake with %s = %v, want it taken: %v", suite.Name, err, want)
		}
	}
}

func shakeHands(t *testing.T, server *tls.Config, suite uint16) error {
	near, far := net.Pipe()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = tls.Server(far, server).HandshakeContext(t.Context())
		_ = far.Close()
	}()

	client := &tls.Config{InsecureSkipVerify: true, MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{suite}} //nolint:gosec // Only the suite is tried, over a pipe.
	err := tls.Client(near, client).HandshakeContext(t.Context())
	_ = near.Close()
	<-ended
	return err
}
