package desk_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// guest is the node of nl-dorp, which nl-regio hosts.
type guest struct {
	t    *testing.T
	args []string
}

// invite has the host make a new invitation at some time.
func (g guest) invite(at time.Time) (printed struct{ Invitation, Config string }) {
	var out bytes.Buffer
	a := &app.App{Out: &out, Err: &out, Now: func() time.Time { return at }, Getenv: func(string) string { return "" }}
	ran{operate.Main(g.t.Context(), a, g.args), out.String()}.exit(g.t, 0)
	must(g.t, json.Unmarshal(out.Bytes(), &printed))
	return printed
}

// startGuest runs the node without its root.json, so that it asks no other node.
func startGuest(t *testing.T) guest {
	var witnesses []*alliancetest.City
	for _, id := range []string{"jp-minato", "kr-busan", "nl-regio", "xx-secretariat"} {
		witnesses = append(witnesses, alliancetest.NewCity(t, id))
	}
	file, err := alliancetest.SignRoot(t, nil, alliancetest.Draft(t, witnesses...), "root 1", "root 2", "root 3").Format()
	must(t, err)
	ports, release, err := demo.FreePorts(1)
	must(t, err)
	t.Cleanup(release)
	dir := t.TempDir()
	write(t, dir, "root.json", file)
	own := write(t, dir, "node.yaml", []byte("members: [{city: nl-regio, url: 'https://regio.example', root: root.json}]"))
	g := guest{t, []string{"host", "nl-dorp", "--url", "http://" + ports[0], "--config", own, "--under", dir, "--new-invitation", "--json"}}
	cfg, err := config.Load(g.invite(time.Now()).Config)
	must(t, err)
	must(t, os.Remove(cfg.Members[0].Root))
	cfg.Members[0].Join = towntest.StartFounder(t).URL
	ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
	down := make(chan error, 1)
	go func() { down <- node.Run(ctx, cfg, node.Options{Logger: slog.New(slog.DiscardHandler)}) }()
	t.Cleanup(func() { stop(); must(t, <-down) })
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		c, err := net.Dial("tcp", ports[0])
		if err == nil || time.Now().After(deadline) {
			must(t, err)
			must(t, c.Close())
			return g
		}
	}
}

func TestAHostsInvitationIsForOneOfficerAndExpires(t *testing.T) {
	t.Parallel()
	g, dir := startGuest(t), t.TempDir()
	b := newTab(t).visit(openDesk(t, t.TempDir(), t.TempDir()))
	open := func(invitation string) *tab { return b.fill(say("start.address"), invitation).press("Continue") }
	request := filepath.Join(dir, "request.json")
	ask := func(invitation, officer string, flags ...string) ran {
		return run(t, append([]string{"join-request", invitation, "--name", "Dorp", "--plain", "--out", request,
			"--key", filepath.Join(dir, officer+".key"), "--key", filepath.Join(dir, "recovery.key")}, flags...)...)
	}
	const wayOut = "cityproof-node host nl-dorp --new-invitation"

	old := g.invite(time.Now().AddDate(0, 0, -31)).Invitation
	ask(old, "first").exit(t, 1, "more than 30 days old", "--new-invitation")
	open(old).shows(say("hosted.invitation.expired"), wayOut)
	invitation := g.invite(time.Now()).Invitation
	ask(old, "first").exit(t, 1, "a newer one", "--new-invitation")
	open(old).shows(say("hosted.invitation.replaced"), wayOut)

	open(invitation).shows("Hosted by nl-regio", say("hosted.can"), say("hosted.cannot")).press("Back")
	for range 2 { // The officer who has used it may ask again.
		ask(invitation, "first").exit(t, 0, "nl-dorp is hosted by nl-regio")
	}
	signed, err := act.Parse(read(t, request))
	must(t, err)
	if got := signed.Member.Entry.GetOperator(); got != "nl-regio" {
		t.Errorf("the request names the operator %s, want nl-regio", got)
	}
	ask(invitation, "first", "--set", "operator=nl-dorp").exit(t, 3, "can't name another operator")

	ask(invitation, "second").exit(t, 1, "used already", "--new-invitation")
	run(t, "keygen", filepath.Join(dir, "second.key"), "--plain").exit(t, 0)
	ask(invitation, "second").exit(t, 1, "used already", "--new-invitation")
	open(invitation).shows(say("hosted.invitation.used"), wayOut)
	ask(g.invite(time.Now()).Invitation, "second").exit(t, 0)
}

// noDNS is a network in which no name has a record.
type noDNS struct{}

func (noDNS) RoundTrip(r *http.Request) (*http.Response, error) {
	return nil, &net.OpError{Op: "dial", Err: &net.DNSError{Err: "no such host", Name: r.URL.Hostname(), IsNotFound: true}}
}

func TestAMissingDNSRecordIsNamed(t *testing.T) {
	t.Parallel()
	const invitation = "https://log.dorp.example/#aaaaaaaaaaaaaaaa"
	settings := map[string]string{"XDG_CONFIG_HOME": t.TempDir()}
	start := func(ctx context.Context, out io.Writer, args ...string) int {
		a := &app.App{Out: out, Err: out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] },
			Nodes: *remote.New(client.HTTPOptions{Transport: noDNS{}})}
		return cli.Main(ctx, a, args)
	}
	var said bytes.Buffer
	ran{start(t.Context(), &said, "join-request", invitation, "--name", "Dorp"), said.String()}.exit(t, 3, "log.dorp.example: the name has no DNS record yet")

	printed, out := io.Pipe()
	dir, done := t.TempDir(), make(chan struct{})
	go func() {
		defer close(done)
		start(t.Context(), out, "desk", dir)
		_ = out.Close()
	}()
	t.Cleanup(func() { <-done })
	var home string
	for lines := bufio.NewScanner(printed); !strings.HasPrefix(home, "http") && lines.Scan(); {
		home = strings.TrimSpace(lines.Text())
	}
	must(t, printed.Close())
	newTab(t).visit(home).fill(say("start.address"), invitation).press("Continue").shows(say("hosted.invitation.dns"))
}
