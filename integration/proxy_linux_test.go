package integration_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// behindNginx starts nginx with deploy/nginx.conf, without TLS, in front of some machines. It returns its address as a member's.
func behindNginx(t *testing.T, machines ...*member) *member {
	program, err := exec.LookPath("nginx")
	if err != nil {
		program, err = exec.LookPath("/usr/sbin/nginx")
	}
	testenv.Require(t, "nginx", err == nil, "the program nginx")
	m, dir, addr := machines[0], t.TempDir(), freePorts(t, 1)[0]
	var servers string
	for _, o := range machines {
		servers += "server " + o.http + " max_fails=0;\n"
	}
	site := regexp.MustCompile(`(?m)^ *ssl_.*\n`).ReplaceAllString(string(read(t, "../deploy/nginx.conf")), "")
	site = strings.NewReplacer("/var/lib/nginx/cityproof", dir+"/cache", "443 ssl", addr, "server 127.0.0.1:8080 max_fails=0;", servers).Replace(site)
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		site += fmt.Sprintf("%s_temp_path %s/%[1]s;\n", kind, dir)
	}
	noError(t, os.WriteFile(dir+"/nginx.conf", fmt.Appendf(nil, "daemon off; master_process off; pid %s/pid; events {} http { access_log off; %s }", dir, site), 0o600))
	startService(t, addr, program, "-e", dir+"/error.log", "-c", dir+"/nginx.conf")
	return &member{a: m.a, id: m.id, dir: m.dir, machine: m.machine, url: "http://" + addr, client: m.client}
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
