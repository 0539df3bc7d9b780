package integration_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// installed finds a program from Debian's packages.
func installed(t *testing.T, requirement, name string) string {
	program, err := exec.LookPath(name)
	if err != nil {
		program, err = exec.LookPath("/usr/sbin/" + name)
	}
	testenv.Require(t, requirement, err == nil, "the program "+name)
	return program
}

// startNginx starts nginx with a site in a folder, and waits until it listens.
func startNginx(t *testing.T, dir, site, addr string) *service {
	site = strings.Replace(site, "/var/lib/nginx/cityproof", dir+"/cache", 1)
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		site += fmt.Sprintf("%s_temp_path %s/%[1]s;\n", kind, dir)
	}
	noError(t, os.WriteFile(dir+"/nginx.conf", fmt.Appendf(nil, "daemon off; master_process off; pid %s/pid; events {} http { access_log off; %s }", dir, site), 0o600))
	return startService(t, addr, installed(t, "proxies", "nginx"), "-e", dir+"/error.log", "-c", dir+"/nginx.conf")
}

// behindNginx starts nginx with deploy/nginx.conf, without TLS, in front of some machines. It returns its address as a member's.
func behindNginx(t *testing.T, machines ...*member) *member {
	m, ports := machines[0], freePorts(t, 2)
	var servers string
	for _, o := range machines {
		servers += "server " + o.http + " max_fails=0;\n"
	}
	site := regexp.MustCompile(`(?m)^ *ssl_.*\n`).ReplaceAllString(string(read(t, "../deploy/nginx.conf")), "")
	site = strings.NewReplacer("443 ssl", ports[0], "listen 80;", "listen "+ports[1]+";", "server 127.0.0.1:8080 max_fails=0;", servers).Replace(site)
	startNginx(t, t.TempDir(), site, ports[0])
	return &member{a: m.a, id: m.id, dir: m.dir, machine: m.machine, url: "http://" + ports[0], client: m.client}
}

// Every member's node holds the whole alliance, so a balancer may send a reader to any of them.
func TestBalancerServesAnAllianceFromAnyNode(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := newAlliance(t, 3)
	author, readers := a.all[1], []*member{a.all[0], a.all[2], a.all[3]}
	author.declare(0, patience)
	answer, _, err := author.get(author, "/api/v1/receipts/"+indexOf(t, author))
	noError(t, err)
	noError(t, os.WriteFile(a.file("answer.json"), answer, 0o600))
	a.verify(0, a.file("answer.json"))
	a.renew(a.file("answer.json"))
	const record = "/en/records/" + city + "/not/1"
	for _, m := range readers {
		until(t, m.id+" shows the record", func() bool { _, code, _ := m.get(m, record); return code == http.StatusOK })
		until(t, m.id+" has a final head over it", func() bool { // It keeps the one before for ten seconds.
			receipt, _, _ := m.get(m, "/api/v1/receipts/"+city+"/"+indexOf(t, author)+".receipt")
			return strings.Contains(string(receipt), `"authority"`)
		})
	}
	front, asked := behindNginx(t, readers...), 0
	get := func(path string) string {
		asked++ // Each request misses the cache.
		body, code, err := front.get(front, fmt.Sprintf("%s?n=%d", path, asked))
		if err != nil || code != http.StatusOK {
			t.Fatalf("%s: status %d, %v", path, code, err)
		}
		return string(body)
	}
	for _, lost := range readers {
		for range readers {
			contains(t, get(record), "Report 0.")
		}
		for range readers {
			contains(t, get("/en/records.json"), city+"/not/1")
		}
		for range readers {
			noError(t, os.WriteFile(a.file("read.receipt"), []byte(get("/api/v1/receipts/"+city+"/"+indexOf(t, author)+".receipt")), 0o600))
			a.verify(0, a.file("read.receipt"))
		}
		lost.kill()
	}
}

// indexOf returns the index of a member's first notice.
func indexOf(t *testing.T, m *member) string {
	body, _, err := m.get(m, "/api/v1/declaration?subject=not/1")
	noError(t, err)
	var answer struct{ Declaration struct{ Index string } }
	noError(t, json.Unmarshal(body, &answer))
	return cmp.Or(answer.Declaration.Index, "0")
}

func TestCacheServesPagesAndTilesOfAWriterAndItsStandby(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	m.loneOfficer(1).declare(256)
	m.pledge("secret", "open_data")
	standby := m.another("standby")
	standby.launch()
	standby.servesAs(m.served())
	front := behindNginx(t, standby, m)
	get := func(path, language string) (cache, contentLanguage string) {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, front.url+path, nil)
		noError(t, err)
		req.Header.Set("Accept-Language", language)
		resp, err := front.client.Do(req)
		noError(t, err)
		defer resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			return resp.Status, ""
		}
		return resp.Header.Get("X-Cache"), resp.Header.Get("Content-Language")
	}
	const page = "/en/records/" + city + "/com/1"
	for _, path := range []string{"/log/checkpoint", "/log/tile/0/000", "/log/tile/entries/000", "/", "/en/records", "/en/changes.atom", page} {
		until(t, path+" comes from the cache", func() bool { cache, _ := get(path, "en"); return cache == "HIT" })
	}
	if _, language := get("/", "nl"); language != "nl" {
		t.Errorf("a Dutch reader gets the page in %q", language)
	}
	for range 4 {
		if cache, _ := get("/readyz", "en"); cache != "MISS" {
			t.Errorf("/readyz: %s", cache)
		}
	}
	shows := func() bool {
		body, _, _ := front.get(front, page)
		return strings.Contains(string(body), "The secret words")
	}
	if !shows() {
		t.Fatal("the page does not show the pledge")
	}
	m.erase("com/1")
	until(t, "the erased text leaves the cache", func() bool { return !shows() })
}

// Mirrors fetch an entry at once. If a standby that lags said 404, they would accuse the log of withholding it.
func TestStandbyLeavesNewFilesToTheWriter(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	standby := m.another("standby")
	standby.launch()
	standby.servesAs(m.served())
	front, officer := behindNginx(t, standby, m), m.loneOfficer(1)
	want := func(at *member, path string, status int) {
		t.Helper()
		if _, code, err := at.get(at, path); err != nil || code != status {
			t.Errorf("%s: status %d, %v, want %d", path, code, err, status)
		}
	}
	for range 5 {
		officer.declare(1)
		for n := range 2 { // The balancer takes the machines in turn.
			want(front, fmt.Sprintf("/log/tile/entries/000.p/%d?n=%d", m.head("/log/checkpoint").Size, n), http.StatusOK)
		}
	}
	for _, path := range []string{"/log/tile/0/001", "/log/bodies/" + strings.Repeat("0", 64), "/log/attachments/" + strings.Repeat("0", 64), "/log/final"} {
		want(standby, path, http.StatusServiceUnavailable)
		want(front, path+"?n=1", http.StatusNotFound)
		want(front, path+"?n=2", http.StatusNotFound)
	}
}

// A machine without power does not refuse connections. It drops them, as a socket with a full queue does.
func TestBalancerPassesOverAMachineThatIsOff(t *testing.T) {
	t.Parallel()
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	noError(t, err)
	defer syscall.Close(socket)
	noError(t, syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}))
	noError(t, syscall.Listen(socket, 0))
	bound, err := syscall.Getsockname(socket)
	noError(t, err)
	off := &member{http: fmt.Sprint("127.0.0.1:", bound.(*syscall.SockaddrInet4).Port)}
	queued, err := net.Dial("tcp", off.http)
	noError(t, err)
	defer queued.Close()

	front := behindNginx(t, lone(t), off)
	for range 4 {
		if _, code, err := front.get(front, "/readyz"); code != http.StatusOK {
			t.Errorf("status %d, %v", code, err)
		}
	}
}
