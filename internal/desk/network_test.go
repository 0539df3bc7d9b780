package desk_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestDeskNamesTheCertificate(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	server := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(server.Close)
	newTab(t).visit(openDesk(t, t.TempDir(), t.TempDir())).fill(say("start.address"), server.URL).press("Continue").
		shows(say("network.certificate"), say("network.certificate.help"))

	o, dir := startDesk(t, false), t.TempDir()
	write(t, dir, "cityproof.yaml", []byte("language: en\nnode: "+server.URL+"\n"))
	newTab(t).visit(openDesk(t, t.TempDir(), dir, "--key", o.key, "--trust", o.Trust)).shows(say("network.certificate"))
}
