package node

import (
	"bytes"
	"crypto/tls"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"
)

func TestMissingCertificateIsLoggedOnce(t *testing.T) {
	authority := httptest.NewServer(http.NotFoundHandler())
	defer authority.Close()
	var logged bytes.Buffer
	get := reportingFailures(&autocert.Manager{
		Prompt: autocert.AcceptTOS, HostPolicy: autocert.HostWhitelist("log.example"), Client: &acme.Client{DirectoryURL: authority.URL},
	}, slog.New(slog.NewTextHandler(&logged, nil)))
	if _, err := get(&tls.ClientHelloInfo{ServerName: "log.example", SupportedProtos: []string{acme.ALPNProto}}); err == nil || logged.Len() > 0 {
		t.Errorf("a stranger asks for a token: %v, and the log has %q", err, &logged)
	}
	for _, host := range []string{"stranger.example", "log.example", "log.example"} {
		if _, err := get(&tls.ClientHelloInfo{ServerName: host}); err == nil {
			t.Errorf("%s has a certificate", host)
		}
	}
	if got := logged.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, "host=log.example") {
		t.Errorf("want one line about the node's own host:\n%s", got)
	}
}
