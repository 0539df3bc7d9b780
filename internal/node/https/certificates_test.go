package https

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/acme"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

func TestMissingCertificateIsLoggedOnceAndListed(t *testing.T) {
	authority := httptest.NewServer(http.NotFoundHandler())
	defer authority.Close()
	var logged bytes.Buffer
	c, err := Open(config.TLS{Autocert: config.Autocert{Hosts: []string{"log.example"}, Cache: t.TempDir(), Directory: authority.URL}}, slog.New(slog.NewTextHandler(&logged, nil)))
	if err != nil {
		t.Fatal(err)
	}
	for _, hello := range []*tls.ClientHelloInfo{{ServerName: "log.example", SupportedProtos: []string{acme.ALPNProto}}, {ServerName: "stranger.example"}} {
		if _, err := c.Config.GetCertificate(hello); err == nil {
			t.Errorf("%+v gets a certificate", hello)
		}
	}
	if found, _ := conditiontest.Look(c.Report); found != nil || logged.Len() > 0 {
		t.Errorf("strangers have caused %v, and the log has %q", found, &logged)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		c.Keep(ctx)
		close(ended)
	}()
	var found []condition.Condition
	for ; found == nil; time.Sleep(time.Millisecond) {
		found, _ = conditiontest.Look(c.Report)
	}
	stop()
	<-ended
	if len(found) != 1 || found[0].Subject != "log.example" || !strings.Contains(found[0].Text, authority.URL) {
		t.Errorf("the conditions are %+v", found)
	}
	if got := logged.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, "host=log.example") {
		t.Errorf("want one line about the node's own host:\n%s", got)
	}
}

func TestARenewalIsLateAtHalfItsLead(t *testing.T) {
	const day = 24 * time.Hour
	begin := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		life, age time.Duration
		want      string
	}{
		{90 * day, 74 * day, ""}, {90 * day, 76 * day, "was not renewed"}, {90 * day, 91 * day, "expired"},
		{6 * day, 4 * day, ""}, {6 * day, 5*day + time.Hour, "was not renewed"},
		{398 * day, 380 * day, ""}, {398 * day, 384 * day, "was not renewed"},
	} {
		leaf := &x509.Certificate{NotBefore: begin, NotAfter: begin.Add(c.life)}
		found, _ := conditiontest.Look(func(r *condition.Report) { reportLeaf(r, "log.example", leaf, "Renew it.", begin.Add(c.age)) })
		if (found != nil) != (c.want != "") || found != nil && !strings.Contains(found[0].Text, c.want) {
			t.Errorf("after %v of %v, the conditions are %+v, want %q", c.age, c.life, found, c.want)
		}
	}
}

func TestANameThatLeadsToAnotherProgramIsRefused(t *testing.T) {
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	port := other.URL[strings.LastIndexByte(other.URL, ':')+1:]
	for listen, want := range map[string]string{"127.0.0.1:0": "another program answers", "127.0.0.1:" + port: "in use"} {
		err := Try(t.Context(), config.Autocert{Hosts: []string{"127.0.0.1"}, Directory: other.URL}, listen, port)
		if !errors.As(err, new(*TrialError)) || !strings.Contains(err.Error(), want) {
			t.Errorf("Try on %s = %v, want %q", listen, err, want)
		}
	}
}
