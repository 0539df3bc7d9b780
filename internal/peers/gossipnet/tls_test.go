package gossipnet_test

import (
	"crypto/tls"
	"slices"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// A member's certificate is public. Whoever shows it without its key, or beside his own, is no member.
func TestAMembersCertificateAloneOpensNothing(t *testing.T) {
	w := newWorld(t)
	victim, err := gossipnet.Certificate(w.tlsKey(w.cities[1]))
	if err != nil {
		t.Fatal(err)
	}
	stranger := alliancetest.Key("a stranger")
	own, err := gossipnet.Certificate(stranger)
	if err != nil {
		t.Fatal(err)
	}
	chain := func(certs ...tls.Certificate) tls.Certificate {
		out := tls.Certificate{PrivateKey: stranger}
		for _, c := range certs {
			out.Certificate = slices.Concat(out.Certificate, c.Certificate)
		}
		return out
	}
	for name, c := range map[string]struct {
		shown tls.Certificate
		want  codes.Code
	}{
		"the member itself is answered":       {victim, codes.OK},
		"its certificate needs its key":       {chain(victim), codes.Unavailable},
		"it counts not behind one's own":      {chain(own, victim), codes.Unavailable},
		"it counts not with one's own behind": {chain(victim, own), codes.Unavailable},
	} {
		creds := credentials.NewTLS(&tls.Config{
			MinVersion: tls.VersionTLS13, ServerName: "gossip.cityproof.invalid", NextProtos: []string{"h2"},
			InsecureSkipVerify:   true, //nolint:gosec // the caller is tested, not the server
			GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &c.shown, nil },
		})
		if _, err := w.call(creds).GetHead(t.Context(), &gossipv1.GetHeadRequest{Origin: w.cities[1].Origin}); status.Code(err) != c.want {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}
