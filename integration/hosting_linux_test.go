package integration_test

import (
	"bufio"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// welcome takes one hosted city in, and notes what each person has to do for it.
type welcome struct {
	*alliance
	t        *testing.T
	id       string
	commands map[string]int // by who types them
	calls    []string       // whom the officer speaks to
	desk     string
	page     string
}

// printedForHost is what cityproof-node host --json prints.
type printedForHost struct {
	Caddy, Nginx, Invitation string
	Start                    []string
}

func (w *welcome) types(who, program string, args ...string) string {
	w.t.Helper()
	w.commands[who]++
	return w.wants(here{}, 0, program, args...)
}

// background starts a program with the officer's settings, and returns what it prints.
func (w *welcome) background(program string, args ...string) io.Reader {
	cmd := w.command(program, args...)
	cmd.Env = append(cmd.Env, "XDG_CONFIG_HOME="+w.file(w.id+".officer"))
	out, err := cmd.StdoutPipe()
	noError(w.t, err)
	noError(w.t, cmd.Start())
	w.t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	return out
}

// opensDesk stands for the officer's double-click.
func (w *welcome) opensDesk() {
	noError(w.t, os.MkdirAll(w.file(w.id), 0o700))
	lines := bufio.NewScanner(w.background(cityproof, "desk", w.file(w.id)))
	for w.desk = ""; !strings.HasPrefix(w.desk, "http"); w.desk = strings.TrimSpace(lines.Text()) {
		if !lines.Scan() {
			w.t.Fatal("the desk did not start")
		}
	}
}

// answers sends the desk's form, given as pairs of name and value. Without any it loads the page.
func (w *welcome) answers(pairs ...string) string {
	w.t.Helper()
	form, method := url.Values{}, http.MethodGet
	for pair := range slices.Chunk(pairs, 2) {
		form.Set(pair[0], pair[1])
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(w.t.Context(), method, w.desk+"start", strings.NewReader(form.Encode()))
	noError(w.t, err)
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Origin", "http://"+r.Host)
	answer, err := http.DefaultClient.Do(r)
	noError(w.t, err)
	defer answer.Body.Close()
	page, err := io.ReadAll(answer.Body)
	noError(w.t, err)
	w.page = string(page)
	text := html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(w.page, ""))
	// Each command that a page of the desk names is one that the officer would have to type.
	w.commands["officer"] += len(regexp.MustCompile(`\bcityproof(-node)? [a-z]`).FindAllString(text, -1))
	return text
}

// telephones makes each call that the desk's page asks for, and returns the fingerprint heard.
func (w *welcome) telephones(text string, host *member) (number, fingerprint string) {
	w.t.Helper()
	if strings.Contains(text, "Call the secretariat") {
		w.calls = append(w.calls, w.all[0].id)
		number = unwrap(regexp.MustCompile(`(\d{5}\s+){6}`).FindString(text))
	}
	asked := regexp.MustCompile(`call (\w+) other cit`).FindStringSubmatch(text)
	if asked == nil {
		w.t.Fatalf("the desk has nobody compare the fingerprint:\n%s", text)
	}
	cities := slices.DeleteFunc(slices.Clone(w.all[1:]), func(m *member) bool { return m == host })
	for _, m := range cities[:slices.Index([]string{"no", "one", "two"}, asked[1])] {
		w.calls = append(w.calls, m.id)
		theirs := w.must(0, "alliance", "status", "--root", m.file("node/root.json"))
		fingerprint = regexp.MustCompile(`name="compared" value="(\w+)"`).FindStringSubmatch(w.page)[1]
		contains(w.t, theirs, fingerprint)
	}
	return number, fingerprint
}

// startProxy runs the entry that the command has printed, with a certificate for this machine.
func (w *welcome) startProxy(proxy string, p printedForHost, addr, certificate string) {
	dir := w.t.TempDir()
	if proxy == "nginx" {
		_, port, _ := strings.Cut(addr, ":")
		site := regexp.MustCompile(`/etc/letsencrypt/\S+\.pem`).ReplaceAllString(p.Nginx, certificate)
		site = strings.NewReplacer("listen 80;", "listen "+freePorts(w.t, 1)[0]+";", "listen "+port, "listen "+addr).Replace(site)
		startNginx(w.t, dir, site, addr)
		return
	}
	const global = "{\nadmin off\nauto_https off\nservers {\nprotocols h1 h2\n}\n}\n"
	site := strings.Replace(p.Caddy, "{\n", fmt.Sprintf("{\nbind 127.0.0.1\ntls %s %[1]s\n", certificate), 1)
	noError(w.t, os.WriteFile(dir+"/Caddyfile", []byte(global+site), 0o600))
	startService(w.t, addr, "env", "XDG_DATA_HOME="+dir, "XDG_CONFIG_HOME="+dir, installed(w.t, "proxies", "caddy"),
		"run", "--config", dir+"/Caddyfile", "--adapter", "caddyfile")
}

// loopbackCertificate writes net/http's certificate for tests, with its key, into one file.
func loopbackCertificate(t *testing.T) (file string, trusting *http.Client) {
	s := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(s.Close)
	key, err := x509.MarshalPKCS8PrivateKey(s.TLS.Certificates[0].PrivateKey)
	noError(t, err)
	file = filepath.Join(t.TempDir(), "tls.pem")
	noError(t, os.WriteFile(file, slices.Concat(
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})), 0o600))
	return file, s.Client()
}

// This follows docs/hosting.md, once behind each proxy, and counts what everybody has to do.
func TestHostedCityJoinsByInvitation(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	installed(t, "proxies", "nginx")
	installed(t, "proxies", "caddy")
	certificate, trusting := loopbackCertificate(t)
	a := onThisMachine(t, quick)
	a.env = []string{"SSL_CERT_FILE=" + certificate}
	a.found(3)
	a.begin()
	for _, proxy := range []string{"nginx", "caddy"} {
		w := &welcome{alliance: a, t: t, id: "nl-" + proxy, commands: map[string]int{}}
		w.takesIn(proxy, certificate, trusting)
		t.Logf("behind %s: commands %v, calls to %v", proxy, w.commands, w.calls)
		// docs/hosting.md says why two calls would weaken the comparison of root.json.
		if w.commands["host"] > 2 || w.commands["officer"] > 0 || len(w.calls) != 3 {
			t.Errorf("commands %v and calls to %v, want at most 2 of the host, none of the officer, and 3 calls", w.commands, w.calls)
		}
	}
}

func (w *welcome) takesIn(proxy, certificate string, trusting *http.Client) {
	t, host, ports := w.t, w.all[2], freePorts(w.t, 3)
	village := &member{a: w.alliance, id: w.id, url: "https://" + ports[0], client: trusting}
	portOf := func(addr string) string { return addr[strings.LastIndex(addr, ":")+1:] }
	var printed printedForHost
	noError(t, json.Unmarshal([]byte(w.types("host", cityproofNode, "host", w.id, "--url", village.url, "--config", host.config(),
		"--under", w.dir, "--http-port", portOf(ports[1]), "--grpc-port", portOf(ports[2]), "--json")), &printed))
	w.startProxy(proxy, printed, ports[0], certificate)
	w.commands["host"]++
	w.background(cityproofNode, printed.Start[1:]...)
	until(t, "the hosted node knows its host", func() bool {
		page, _, _ := village.get(village, "/en/cities")
		return strings.Contains(string(page), host.id)
	})

	w.opensDesk()
	contains(t, w.answers("answer", "address", "address", printed.Invitation, "language", "en"), "Hosted by "+host.id, "read residents' complaints")
	const passphrase = "four words for testing"
	contains(t, w.answers("answer", "ask", "name", "Dorp behind "+proxy, "passphrase", passphrase, "again", passphrase), "Recovery sheet")
	number, fingerprint := w.telephones(w.answers(), host)
	shown := regexp.MustCompile(`name="number" value="([^"]+)"`).FindStringSubmatch(w.page)[1]
	admitted := w.types("secretariat", cityproof, "alliance", "admit", number, "--root", w.root,
		"--key", w.holder("secretariat-1"), "--key", w.holder("secretariat-2"))
	says(t, admitted, "run by "+host.id, "grpc "+ports[2], "Done, as entry")
	contains(t, w.answers("answer", "same", "number", shown, "compared", fingerprint), "My desk")

	// The city has joined. What follows shows that it can work, and is not counted.
	until(t, "the city's log is final", func() bool { _, code, _ := village.get(village, "/log/final"); return code == http.StatusOK })
	file, secret := w.file(w.id+"/bridge.yaml"), w.file("passphrase")
	noError(t, os.WriteFile(file, []byte(notice("A bridge is planned.")), 0o600))
	noError(t, os.WriteFile(secret, []byte(passphrase), 0o600))
	w.must(0, "publish", file, "--final", "--yes", "--root", w.root, "--passphrase-file", secret, "--key", w.file(w.id+".officer/cityproof/publisher.key"))
	w.must(0, "show", "not/1", "--node", village.url, "--grpc", ports[0], "--root", w.root) // the way of older commands
	until(t, "the city's page names its host", func() bool {
		page, _, _ := host.get(w.all[1], "/en/cities/"+w.id)
		return strings.Contains(string(page), "another member runs") && strings.Contains(string(page), "/cities/"+host.id)
	})
	contains(t, w.must(3, "join-request", printed.Invitation, "--name", "Dorp", "--plain"), w.id+" is a member already", "key request")
}
