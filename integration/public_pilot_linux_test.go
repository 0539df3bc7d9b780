package integration_test

import (
	"context"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/cityproof/cityproof/internal/desk/child"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	publicSite  = "https://register.example"
	publicDesks = "https://desks.register.example"
	publicMail  = "127.0.0.1:587" // on each server
)

// internet is a network with a DNS, Let's Encrypt's test authority and a mail provider.
type internet struct {
	*alliance // without members; it runs the commands
	network   *network
	outside   *host // has the authority, and all visitors
	server    *host // at which the DNS points
	directory string
	roots     *x509.CertPool
	mail      *inbox.Server
}

func newInternet(t *testing.T) *internet {
	program := installed(t, "proxies", "pebble")
	testenv.Require(t, "landlock", child.Check(nil) == nil, "Linux 6.12 with Landlock")
	n := &internet{alliance: &alliance{t: t, dir: t.TempDir()}, network: newNetwork(t, wire{}), mail: inbox.Start(t)}
	n.outside = n.network.hosts[0]
	n.visitor = n.outside
	n.directory = fmt.Sprintf("https://%s:14000/dir", n.outside.addr)
	n.moveToNewServer()
	n.useDNS(n.outside)

	authority := newIssuer(t, n.file("trusted.pem"))
	authority.issue(n.file("pebble.pem"), n.outside.addr.AsSlice())
	const config = `{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "certificate": %q, "privateKey": %[1]q, "httpPort": 80, "tlsPort": 443}}`
	noError(t, os.WriteFile(n.file("pebble.json"), fmt.Appendf(nil, config, n.file("pebble.pem")), 0o600))
	n.keep(n.outside, "env", "PEBBLE_VA_NOSLEEP=1", program, "-config", n.file("pebble.json"))
	n.roots = authority.pool
	var root string
	until(t, "pebble names its root", func() bool {
		root, _ = n.fetch(fmt.Sprintf("https://%s:15000/roots/0", n.outside.addr))
		return n.roots.AppendCertsFromPEM([]byte(root))
	})
	noError(t, os.WriteFile(n.file("trusted.pem"), append(read(t, n.file("trusted.pem")), root...), 0o600))
	n.env = []string{"SSL_CERT_FILE=" + n.file("trusted.pem"), "HTTPS_PROXY=", "https_proxy="}
	return n
}

// moveToNewServer points both names at a new machine, and one more name at another.
func (n *internet) moveToNewServer() {
	n.server = n.network.host()
	records := fmt.Sprintf("127.0.0.1 localhost\n%s register.example desks.register.example\n%s elsewhere.example\n", n.server.addr, n.outside.addr)
	noError(n.t, os.WriteFile(n.file("hosts"), []byte(records), 0o600))
	n.useDNS(n.server)
	var l net.Listener
	n.onThread(n.server, func() (err error) {
		l, err = net.Listen("tcp", publicMail)
		return err
	})
	n.t.Cleanup(func() { _ = l.Close() })
	go relayAll(l, n.mail.Address)
}

// relayAll passes each connection to an address of the test's own machine, until l is closed.
func relayAll(l net.Listener, address string) {
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		_ = to.Close()
	}
	for {
		near, err := l.Accept()
		if err != nil {
			return
		}
		far, err := net.Dial("tcp", address)
		if err != nil {
			_ = near.Close()
			continue
		}
		go pass(far, near)
		go pass(near, far)
	}
}

func (n *internet) onThread(h *host, f func() error) {
	done := make(chan error)
	h.do <- func() { done <- f() }
	noError(n.t, <-done)
}

// useDNS gives a machine's programs the file hosts, in a mount namespace of their own.
func (n *internet) useDNS(h *host) {
	n.onThread(h, func() error { return unix.Unshare(unix.CLONE_NEWNS) })
	n.onThread(h, func() error { return unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, "") })
	n.onThread(h, func() error { return unix.Mount(n.file("hosts"), "/etc/hosts", "", unix.MS_BIND, "") })
}

// keep runs a program until the test ends.
func (n *internet) keep(h *host, program string, args ...string) *exec.Cmd {
	cmd := n.command(program, args...)
	if program == cityproofNode {
		cmd.Stderr = n.t.Output()
	}
	noError(n.t, h.start(cmd))
	n.t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	})
	return cmd
}

// browser trusts only the authority, and follows no redirect.
func (n *internet) browser() *http.Client {
	c := trusting(n.roots)
	c.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	transport := c.Transport.(*http.Transport)
	transport.DisableKeepAlives = true
	transport.ForceAttemptHTTP2 = true
	transport.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		if name, port, _ := net.SplitHostPort(address); net.ParseIP(name) == nil {
			address = net.JoinHostPort(n.server.addr.String(), port)
		}
		return n.outside.dial(ctx, network, address)
	}
	return c
}

// fetch returns a page and the place to which it redirects. Both are empty if there is no answer.
func (n *internet) fetch(address string) (page, location string) {
	req, err := http.NewRequestWithContext(n.t.Context(), http.MethodGet, address, nil)
	noError(n.t, err)
	resp, err := n.browser().Do(req)
	if err != nil {
		return "", ""
	}
	defer resp.Body.Close()
	b, _ := io.ReadAll(resp.Body)
	return string(b), resp.Header.Get("Location")
}

func (n *internet) await(address, text string) {
	n.t.Helper()
	until(n.t, address+" says "+text, func() bool {
		page, _ := n.fetch(address)
		return strings.Contains(page, text)
	})
}

func (n *internet) officer() *guest {
	g := newGuest(n.t.(*testing.T))
	g.gate = publicDesks
	g.client.Transport = n.browser().Transport
	return g
}

// operator runs cityproof-node on the server, and returns its words in one line.
func (n *internet) operator(want int, args ...string) string {
	n.t.Helper()
	return unwrap(n.wants(n.server, want, cityproofNode, args...))
}

func (n *internet) founding(more ...string) []string {
	return append([]string{
		"pilot", "--name", "Harbour towns", "--url", publicSite, "--https", "--acme", n.directory, "--desks", publicDesks, "--serve-desks",
		"--mail-to", "ops@example.org", "--mail-server", publicMail, "--backup", n.file("disk"), "--sheet", n.file("sheet.txt"),
		"--dir", n.file("pilot"), "--plain", "--no-start",
	}, more...)
}

func (n *internet) awaitAllWell(dir string) {
	n.t.Helper()
	until(n.t, "status finds nothing", func() bool {
		out, code := n.on(n.server, cityproofNode, "status", "--dir", dir)
		return code == 0 && strings.Count(unwrap(out), "is valid until") == 2
	})
}

func TestAFoundingSaysWhatToMend(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	n := newInternet(t)
	noError(t, os.Mkdir(n.file("disk"), 0o700))
	for _, c := range []struct {
		flag, want string
		code       int
	}{
		{"--accept-terms=false", "add --accept-terms", 2},
		{"--url=https://regsiter.example", "regsiter.example is not in the DNS", 1},
		{"--desks=https://elsewhere.example", "is not this server's", 1},
		{"--desks=" + publicSite, "a host name of its own", 2},
		{"--desks=" + publicDesks + ":8443", "only in its host name", 2},
		{"--mail-server=127.0.0.1:25", "check --mail-server", 3},
		{"--mail-to=closed@example.org", "check the login", 3},
		{"--acme=https://127.0.0.1:1/dir", "asking the certificate authority", 3},
		{"--backup=" + n.file("hosts") + "/below", "nothing was changed", 1},
	} {
		contains(t, n.operator(c.code, n.founding("--accept-terms", c.flag)...), c.want)
		saved, _ := os.ReadDir(n.file("disk"))
		if _, err := os.Stat(n.file("pilot")); err == nil || len(saved) > 0 {
			t.Fatalf("%s has left a pilot, or %v in the backup's folder", c.flag, saved)
		}
	}
}

func TestAPublicPilotOutlivesItsServer(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	n := newInternet(t)
	noError(t, os.Mkdir(n.file("disk"), 0o700))
	noError(t, os.WriteFile(n.file("login"), []byte("post@register.example\nsecret\n"), 0o600))
	n.operator(0, n.founding("--accept-terms", "--mail-login-file", n.file("login"))...)
	n.mail.Next(t, "a sample", "post@register.example", "ops@example.org")
	noError(t, os.Remove(n.file("login")))

	pilot := n.keep(n.server, cityproofNode, "run", "--config", n.file("pilot/node/node.yaml"))
	n.await(publicSite+"/log/final", "register.example/log\n")
	if page, _ := n.fetch(publicSite + "/readyz"); page != "ready\n" {
		t.Errorf("/readyz says %q", page)
	}
	if _, to := n.fetch("http://desks.register.example/nl-zee/"); to != publicDesks+"/nl-zee/" {
		t.Errorf("port 80 leads to %q", to)
	}
	n.operator(0, "invite", servedID, "--remind", servedOfficer, "--send", "--dir", n.file("pilot"))
	invitation := regexp.MustCompile(`https://\S+#\w+`).FindString(n.mail.Next(t, servedOfficer))
	officer := n.officer()
	officer.submit("/join", url.Values{"address": {servedOfficer}, "code": {invitation}})
	officer.submit("/start", url.Values{"answer": {"ask"}, "name": {"Zee"}, "language": {"en"}, "passphrase": {servedPassphrase}, "again": {servedPassphrase}})
	officer.submit("/start", url.Values{"answer": {"printed"}})
	contains(t, officer.submit("/start", url.Values{"answer": {"same"}, "language": {"en"}}), "My desk")
	officer.open("/new/camera")
	officer.submit("/new/camera", url.Values{"deployment.name": {servedDraft}})
	n.await(publicSite+"/nl-zee/log/final", "\n— register.example/nl-zee/")
	n.awaitAllWell(n.file("pilot"))

	// An orderly stop saves what is new. The disk is lost afterwards.
	noError(t, pilot.Process.Signal(syscall.SIGTERM))
	noError(t, pilot.Wait())
	noError(t, os.RemoveAll(n.file("pilot")))
	n.moveToNewServer()
	n.operator(0, "restore", n.file("disk"), "--sheet", n.file("sheet.txt"), "--dir", n.file("restored"))
	n.keep(n.server, cityproofNode, "pilot", "--dir", n.file("restored"))
	n.await(publicSite+"/nl-zee/log/final", "\n— register.example/nl-zee/")
	n.awaitAllWell(n.file("restored"))

	officer = n.officer()
	officer.submit("/login", url.Values{"address": {servedOfficer}})
	var link string
	for link == "" { // A reminder may come first.
		link = regexp.MustCompile(`https://\S+enter\S+`).FindString(n.mail.Next(t))
	}
	contains(t, officer.ask(http.MethodPost, link, nil), servedDraft, "restored from a backup")
	n.must(0, "use", publicSite, "--yes")
	verdict := n.must(0, "audit")
	if !slices.ContainsFunc(strings.Split(verdict, "\n"), func(line string) bool { return strings.HasPrefix(line, "TRUE") }) {
		t.Errorf("the audit says:\n%s", verdict)
	}
	contains(t, unwrap(verdict), "restored from a backup")
}
