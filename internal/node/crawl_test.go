package node_test

import (
	"cmp"
	"crypto/ed25519"
	"html"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const counters = `deployment: counters
name: Bicycle counters
summary: Placed by the town.
type: sensor_network
sector: city_management
status: in_use
starts_on: 2020-01
space: public_space
senses_people: no
impact: low
purpose: safety_security
purpose_text: Planning
accountable: City of Kanaalstad
contact: open@kanaalstad.example
`

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// placement says where a town's node stands.
type placement struct {
	name       string
	host       string // of the proxy and of the node
	path, base string // of the node's URL, and its base_path
	strip      string // what the proxy takes off each path
}

// start runs a node behind a proxy, and publishes one record through that. It returns the node's
// public URL.
func (p placement) start(t *testing.T, setup ...towntest.Setup) string {
	t.Helper()
	anyPort := net.JoinHostPort(p.host, "0")
	l, err := net.Listen("tcp", anyPort)
	if err != nil {
		t.Skipf("this machine lacks the address: %v", err)
	}
	public := "http://" + l.Addr().String() + p.path
	made, err := admin.Init(admin.InitOptions{
		City: towntest.City, URL: public, Dir: t.TempDir(), HTTP: anyPort, GRPC: anyPort,
		Publishers: []ed25519.PublicKey{towntest.Officer().Public().(ed25519.PublicKey)},
	})
	check(t, err)
	setup = append(setup, func(cfg *config.Config, _ *node.Options) { cfg.Members[0].BasePath = p.base })
	inner, err := url.Parse(towntest.Run(t, made.Config, setup...))
	check(t, err)
	forward := httputil.NewSingleHostReverseProxy(inner)
	proxy := &httptest.Server{Listener: l, Config: &http.Server{Handler: http.StripPrefix(p.strip, forward), ReadHeaderTimeout: time.Minute}}
	proxy.Start()
	t.Cleanup(proxy.Close)

	file, err := os.ReadFile(made.Trust)
	check(t, err)
	trust, err := receipt.ParseTrust(file)
	check(t, err)
	town := &towntest.Town{URL: public}
	town.Client, err = client.Dial(t.Context(), client.Options{Node: public, Trust: trust})
	check(t, err)
	t.Cleanup(town.Client.Close)
	clerk := town.Office(t, towntest.Officer())
	draft := filepath.Join(t.TempDir(), "counters.yaml")
	check(t, os.WriteFile(draft, []byte(counters), 0o600))
	sources, err := office.Load([]string{draft}, clerk.Workspace)
	check(t, err)
	plan, err := clerk.Prepare(t.Context(), sources...)
	check(t, err)
	_, err = clerk.Send(t.Context(), plan, nil)
	check(t, err)
	return public
}

// get does not follow redirects. It returns their target as a link.
func get(t *testing.T, address string) (status int, body string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	check(t, err)
	answer, err := http.DefaultTransport.RoundTrip(request)
	check(t, err)
	defer answer.Body.Close()
	if to := answer.Header.Get("Location"); to != "" {
		return http.StatusOK, `href="` + to + `"`
	}
	b, err := io.ReadAll(answer.Body)
	check(t, err)
	return answer.StatusCode, string(b)
}

// crawl follows the links of a site to English pages and to files, and returns the paths that it
// saw. Links are all paths in attributes, and the site's own URLs wherever they stand.
func crawl(t *testing.T, site *url.URL, queue ...string) map[string]bool {
	t.Helper()
	server := "http://" + site.Host
	links := regexp.MustCompile(`(?:="|url\("?)(/[^")]*)|` + regexp.QuoteMeta(server) + `([^\s"<,&]*)`)
	otherLanguage := regexp.MustCompile(`^/([a-df-z][a-z]|e[^n])/`)
	seen := map[string]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		path, _, _ := strings.Cut(queue[0], "?")
		if seen[path] || otherLanguage.MatchString(path) {
			continue
		}
		seen[path] = true
		if strings.HasPrefix(path, "/outside/witness") {
			continue // It is the address for logs that ask the witness, with POST.
		}
		status, body := get(t, site.String()+queue[0])
		if status != http.StatusOK {
			t.Errorf("%s answers %d", queue[0], status)
		}
		if strings.HasSuffix(path, ".js") || strings.HasSuffix(path, ".sqlite") || path == "/verifier.html" {
			continue // They hold patterns and bytes that only look like links.
		}
		body = strings.ReplaceAll(body, `data-label="`, "") // A column's header may begin with a slash.
		for _, found := range links.FindAllStringSubmatch(body, -1) {
			link, _, _ := strings.Cut(html.UnescapeString(cmp.Or(found[1], found[2])), "#")
			rest, ok := strings.CutPrefix(link, site.Path)
			if !ok || rest != "" && rest[0] != '/' {
				t.Errorf("%s leads out of %s, to %q", path, site.Path, link)
				continue
			}
			queue = append(queue, cmp.Or(rest, "/"))
		}
	}
	return seen
}

func TestSiteStaysBelowThePathOfItsURL(t *testing.T) {
	testenv.Variant(t)
	for _, p := range []placement{
		{name: "the proxy passes the path on", host: "127.0.0.1", path: "/open/register"},
		{name: "the proxy strips the path", host: "127.0.0.1", path: "/register", strip: "/register"},
		{name: "the proxy strips all but the base path", host: "127.0.0.1", path: "/open/town", base: "/town", strip: "/open"},
		{name: "IPv6, and a path that is a page's too", host: "::1", path: "/records"},
	} {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			site, err := url.Parse(p.start(t))
			check(t, err)
			const record = "/en/records/" + towntest.City + "/dep/1"
			for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
				if status, _ := get(t, site.String()+record); status == http.StatusOK {
					break
				}
			}
			seen := crawl(t, site, "/", "/r/dep/1", "/log/checkpoint", "/log/tile/0/000.p/1", "/witness/about", "/en//about")
			for _, path := range []string{
				record, record + "/sign", "/en/new.atom", "/en/records.csv", "/register.sqlite",
				"/outside/witness/add-checkpoint", "/help", "/help/reference/api",
				"/api/v1/receipts/" + towntest.City + "/0.receipt",
			} {
				if !seen[path] {
					t.Errorf("no link leads to %s", path)
				}
			}
			_, description := get(t, site.String()+"/api/v1/openapi.json")
			if !strings.Contains(description, `"basePath": "`+p.path+`"`) {
				t.Errorf("the API's description does not name %s", p.path)
			}
		})
	}
}
