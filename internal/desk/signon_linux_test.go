package desk_test

import (
	"crypto/rand"
	"io"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/provider"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/traces"
)

// behindSignOn puts oauth2-proxy at the gate's address. Its settings are the shipped ones, but for addresses and folders.
func (g *servedPilot) behindSignOn(inner string) {
	t, dir := g.t, g.t.TempDir()
	handler, err := provider.New()
	must(t, err)
	idp := httptest.NewServer(handler)
	t.Cleanup(idp.Close)
	here := strings.NewReplacer("https://login.example.org", idp.URL, "login.example.org", idp.Listener.Addr().String(), "https://desks.example.org", g.url,
		"127.0.0.1:4180", strings.TrimPrefix(g.url, "http://"), "127.0.0.1:8070", inner, "/etc/oauth2-proxy", dir)
	shipped := func(name string) string {
		return write(t, dir, name, []byte(here.Replace(string(read(t, "../../deploy/"+name)))))
	}
	for _, name := range []string{"client-secret", "cookie-secret", "desks-secret"} {
		write(t, dir, name, []byte((rand.Text() + rand.Text())[:32]))
	}
	end(g.process)
	g.process, _ = g.launch(g.dir, "desks", "--url", g.url, "--dir", g.dir, "--pilot", g.node, "--http", inner, "--login-header", "X-Forwarded-Email",
		"--proxy-secret-file", dir+"/desks-secret", "--logout-url", "/oauth2/sign_out?rd="+idp.URL+"/logout")
	proxy := exec.Command("oauth2-proxy", "--config", shipped("desks-oauth2-proxy.cfg"), "--alpha-config", shipped("desks-oauth2-proxy.yaml"))
	proxy.Stdout, proxy.Stderr = t.Output(), t.Output()
	must(t, proxy.Start())
	t.Cleanup(func() { end(proxy) })
	awaitServer(t, g.url, "ping")
}

func awaitServer(t testing.TB, address, path string) {
	web, err := client.NewWeb(address, client.HTTPOptions{Tries: 1})
	must(t, err)
	eventually(t, address, func() bool { _, err := web.Get(t.Context(), path, 1<<20); return err == nil })
}

// follow keeps a copy of the pilot at an address, and returns its folder.
func (g *servedPilot) follow(address string) string {
	dir, down := filepath.Join(g.t.TempDir(), "copy"), make(chan int, 1)
	a := &app.App{Out: io.Discard, Err: io.Discard, Now: time.Now, Rand: rand.Reader, Getenv: func(string) string { return "" }}
	go func() {
		down <- operate.Main(g.t.Context(), a, []string{"follow", g.node, "--dir", dir, "--url", address, "--yes"})
	}()
	g.t.Cleanup(func() { <-down })
	awaitServer(g.t, address, "root.json")
	return dir
}

func TestOfficerOfThreeTownsErasesANameBehindSingleSignOn(t *testing.T) {
	inBrowser := testenv.Browser(t)
	_, err := exec.LookPath("oauth2-proxy")
	testenv.Require(t, "oauth2-proxy", err == nil, "the program oauth2-proxy")
	t.Parallel()
	ports, release, err := demo.FreePorts(2)
	must(t, err)
	t.Cleanup(release)
	const address = "privacy@region.example"
	name, follower := traces.Word("resident"), "http://"+ports[0]
	g := servePilot(t, "--copy", follower)
	for _, city := range []string{"nl-beek", "nl-zee", "nl-dorp"} {
		if b, _ := g.join(city); city == "nl-dorp" {
			b.draftPromise(dorp, "We move the camera of Mrs "+name+".").typePassphrase(passphrase).sign()
		}
		run(t, "desks", "change-address", "officer@"+city+".example", address, "--dir", g.dir).exit(t, 0)
	}
	copied := g.follow(follower)
	newTab(t).awaits(follower+"/en/records/nl-dorp/com/1", name)
	run(t, "complaint", "send", "nl-dorp/com/1", "--text", "It names me, "+name+".", "--out", t.TempDir()+"/my.ticket", "--root", pilot.RootFile(g.pilot)).exit(t, 0)

	g.behindSignOn(ports[1])
	inBrowser(t, "signon.js", map[string]any{
		"gate": g.url, "address": address, "passphrase": passphrase, "name": name, "follower": follower, "invitation": g.invite("nl-veen"),
	})
	for _, dir := range []string{copied, g.dir + "/cache"} {
		eventually(t, "the name to leave "+dir, func() bool { return t.Failed() || traces.InFolder(t, dir, name) == nil })
	}
}
