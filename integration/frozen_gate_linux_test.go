package integration_test

import (
	"context"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The served city of a frozen pilot.
const (
	frozenGate       = "http://" + frozenHost + ":17998"
	servedID         = "nl-zee"
	servedOfficer    = "officer@zee.example"
	servedColleague  = "colleague@zee.example"
	servedPassphrase = "a throwaway passphrase"
	servedDraft      = "Harbour cameras"
)

// guest is a browser at a gate, usually the frozen one.
type guest struct {
	t      *testing.T
	client *http.Client
	gate   string
	page   string // the last that it got
}

func newGuest(t *testing.T) *guest {
	jar, err := cookiejar.New(nil)
	noError(t, err)
	return &guest{t: t, gate: frozenGate, client: &http.Client{Jar: jar, Timeout: 3 * patience}}
}

func (g *guest) ask(method, address string, form url.Values) string {
	g.t.Helper()
	req, err := http.NewRequestWithContext(g.t.Context(), method, address, strings.NewReader(form.Encode()))
	noError(g.t, err)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Origin", g.gate)
	req.Close = true // The next gate has the same address.
	resp, err := g.client.Do(req)
	noError(g.t, err)
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	noError(g.t, err)
	g.page = string(page)
	return g.page
}

func (g *guest) open(path string) string { return g.ask(http.MethodGet, g.gate+"/"+servedID+path, nil) }

// submit sends some answers, with the values that the last page has handed out.
func (g *guest) submit(path string, form url.Values) string {
	for _, field := range regexp.MustCompile(`name="(was:[^"]+|number|compared)" value="([^"]*)"`).FindAllStringSubmatch(g.page, -1) {
		form.Set(field[1], html.UnescapeString(field[2]))
	}
	return g.ask(http.MethodPost, g.gate+"/"+servedID+path, form)
}

// startGate runs the program as the gate of a folder.
func startGate(t *testing.T, dir, node string) (stop func()) {
	cmd := exec.Command(cityproof, "desks", "--url", frozenGate, "--pilot", node, "--dir", dir)
	cmd.Env = []string{"HOME=" + t.TempDir()}
	cmd.Stderr = t.Output()
	noError(t, cmd.Start())
	stop = func() {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Wait()
	}
	t.Cleanup(stop)
	awaitPage(t, frozenGate, "<h1")
	return stop
}

// joinAndDraft has an invited officer bring her city into a pilot, add a colleague, and begin a draft.
func (g *guest) joinAndDraft(p *pilotServer) {
	invitation := p.invite(0, servedID, "--remind", servedOfficer)
	p.await("/nl-zee/api/v1/log", "")
	g.submit("/join", url.Values{"address": {servedOfficer}, "code": {invitation}})
	g.submit("/start", url.Values{"answer": {"ask"}, "name": {"Zee"}, "language": {"en"}, "passphrase": {servedPassphrase}, "again": {servedPassphrase}})
	g.submit("/start", url.Values{"answer": {"printed"}})
	contains(g.t, g.submit("/start", url.Values{"answer": {"same"}, "language": {"en"}}), "My desk")
	p.await("/nl-zee/log/final", "")
	contains(g.t, g.submit("/people", url.Values{"address": {servedColleague}, "role": {"colleague"}}), servedColleague)
	g.open("/new/camera")
	g.submit("/new/camera", url.Values{"deployment.name": {servedDraft}})
	contains(g.t, g.open("/"), servedDraft)
}

// playGate leaves a gate's folder with an officer, her key, a colleague and a draft. Beside it are
// its backup, and a link that the officer has not used.
func playGate(t *testing.T, p *pilotServer) {
	stop := startGate(t, filepath.Join(p.home, "desks"), p.url)
	newGuest(t).joinAndDraft(p)

	link := p.must(0, cityproof, "desks", "link", servedID, servedOfficer)
	noError(t, os.WriteFile(filepath.Join(p.home, "link.txt"), []byte(strings.TrimSpace(link)), 0o600))
	p.must(0, cityproof, "desks", "backup", "desks.zip")
	stop()
	noError(t, os.RemoveAll(filepath.Join(p.home, "desks", "cache")))
}

// gateGoesOn needs no node. A desk's process has the real clock, by which the pilot may have expired.
func gateGoesOn(n *thawed) {
	t := n.t
	contains(t, n.cityproof(0, "desks restore ./desks.zip --dir ./unpacked"), servedOfficer+" (officer)", servedColleague)
	if diff := cmp.Diff(sumsIn(t, n.file("desks/cities")), sumsIn(t, n.file("unpacked/cities"))); diff != "" {
		t.Errorf("the backup does not give the gate's cities back (-folder +backup):\n%s", diff)
	}
	n.oldLinkLogsIn()

	startGate(t, n.file("desks"), n.url)
	for _, person := range []string{servedOfficer, servedColleague} {
		link := n.must(0, cityproof, "desks", "link", servedID, person, "--dir", n.file("desks"))
		contains(t, newGuest(t).ask(http.MethodPost, strings.TrimSpace(link), nil), servedDraft)
	}
}

// oldLinkLogsIn runs the gate in this process, by the thawed clock. It opens only the gate's own pages.
func (n *thawed) oldLinkLogsIn() {
	ctx, cancel := context.WithCancel(n.t.Context())
	ended := make(chan int)
	go func() { ended <- n.main(ctx, n.t.Output(), "desks --dir ./desks --url "+frozenGate+" --pilot "+n.url) }()
	defer func() {
		cancel()
		<-ended
	}()
	awaitPage(n.t, frozenGate, "<h1")
	officer := newGuest(n.t)
	officer.client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	officer.ask(http.MethodPost, string(read(n.t, n.file("link.txt"))), nil)
	contains(n.t, officer.open("/people"), servedColleague)
}
