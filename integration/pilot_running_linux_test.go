package integration_test

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func (p *pilotServer) wantIn(out, text string) {
	p.t.Helper()
	if !strings.Contains(strings.Join(strings.Fields(out), " "), text) {
		p.t.Errorf("want %q in:\n%s", text, out)
	}
}

// putBehindProxy gives the pilot an https address, whose certificate only the other commands trust.
func (p *pilotServer) putBehindProxy() {
	target, err := url.Parse(p.direct)
	noError(p.t, err)
	l, err := net.Listen("tcp", freePorts(p.t, 1)[0])
	noError(p.t, err)
	proxy := &httptest.Server{Listener: l, Config: &http.Server{Handler: httputil.NewSingleHostReverseProxy(target), ReadHeaderTimeout: patience}}
	proxy.StartTLS()
	p.t.Cleanup(proxy.Close)
	authority := filepath.Join(p.home, "authority.pem")
	noError(p.t, os.WriteFile(authority, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw}), 0o600))
	p.url, p.flags, p.env = proxy.URL, append(p.flags, "--http", target.Host), []string{"SSL_CERT_FILE=" + authority}
}

func TestPilotBehindAProxy(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.putBehindProxy()
	p.start()
	first := read(t, p.root)
	p.publish(0, pilotCity{dir: pilot.Workspace(p.dir), key: pilot.KeyFile(p.dir, "officer-1")}, "quays")
	dorp := p.addCity("nl-dorp")
	p.publish(0, dorp, "ferries")
	p.must(0, cityproofNode, "invite", "nl-later", "--dir", p.dir)
	stad := p.addCity("nl-stad")
	p.await("/nl-stad/en/records/nl-dorp/not/1", "ferries")
	if out := p.output(); strings.Count(out, "\n") > 24 || strings.Contains(out, "level=") {
		t.Error("the pilot has printed more than its one screen")
	}
	for _, costly := range []string{"data-index", "mirror"} {
		if _, err := os.Stat(filepath.Join(p.dir, "cities", dorp.id, costly)); err == nil {
			t.Errorf("a city has its own %s", costly)
		}
	}

	// Neither another city nor the secretariat can sign for a city.
	for i, key := range []string{dorp.key, pilot.KeyFile(p.dir, "officer-1")} {
		p.wantIn(p.publish(1, pilotCity{dir: stad.dir, key: key}, fmt.Sprint("forgery", i)), "a key that may not sign here")
	}
	p.publish(0, stad, "bridges")
	p.await("/en/records/nl-stad/not/1", "bridges")
	p.await("/nl-later/", "Your city is invited")
	p.await("/en/scores.csv", stad.id)
	if scores, _ := p.get("/en/scores.csv"); strings.Contains(scores, "nl-later") {
		t.Errorf("a city that is only invited has a score:\n%s", scores)
	}

	stray := filepath.Join(p.dir, "cities", "photos")
	noError(t, os.Mkdir(stray, 0o700))
	until(t, "the pilot names the stray folder", func() bool { return strings.Contains(p.output(), stray) })
	p.await("/readyz", "")
	noError(t, os.Remove(stray))

	p.wantIn(p.must(1, cityproofNode, "pilot", "--dir", p.dir), "running already")
	p.kill()
	for flag, value := range map[string]string{"--name": "Hill towns", "--url": "https://other.example", "--id": "xx-office"} {
		p.wantIn(p.must(1, cityproofNode, "pilot", "--dir", p.dir, flag, value), "was founded with "+flag)
	}
	noError(t, os.RemoveAll(filepath.Join(p.dir, "cities", dorp.id, "data"))) // The mirror refills it.
	p.start()
	p.await("/readyz", "")
	if !bytes.Equal(first, read(t, p.root)) {
		t.Error("the second run has another root.json")
	}
	p.publish(0, dorp, "locks")
	p.awaitFinal(stad.id)
	p.must(0, cityproof, "audit", "--root", p.root)
	p.await(client.MirrorURL("/nl-stad", strings.TrimPrefix(dorp.url, "https://")+"/log")+"/checkpoint", "nl-dorp")

	cfg, err := config.Load(p.config)
	noError(t, err)
	noError(t, pilot.Release(t.Context(), cfg, stad.id))
	p.await("/nl-dorp/log/final", "")
	p.publish(0, dorp, "dykes")
	p.await("/en/records/nl-stad/not/1", "bridges")
	p.stop()
}

// TestPilotKilledWhileItIsFounded complements the test of package pilot, which stops between the
// steps. Here a real process dies within them, and while it writes the registry's first entries.
func TestPilotKilledWhileItIsFounded(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, file := range []string{
		"node/keys/log-ed25519.key", "secretariat/keys/root-1.key", "secretariat/root.json", "node/root.json",
		"node/data", "node/state/lastsigned", "node/mirror", "node/registry/data", "node/registry/state/lastsigned",
	} {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			p := newPilot(t)
			p.launch()
			for begun := time.Now(); ; time.Sleep(100 * time.Microsecond) {
				if _, err := os.Stat(filepath.Join(p.dir, file)); err == nil {
					break
				} else if time.Since(begun) > patience {
					t.Fatal(err)
				}
			}
			p.kill()
			p.start()
			p.must(0, cityproof, "audit", "--root", p.root)
		})
	}
}

func TestGuidesOfAPilot(t *testing.T) {
	t.Parallel()
	r := newGuideReader(t)
	ports := freePorts(t, 3)
	r.swap("localhost:8070", ports[1])
	r.swap("localhost:8082", ports[2])
	r.swap("localhost:8080", ports[0])
	r.follow(typedGuides.pilot, nil)
}

func TestPilotRefusesBeforeItWrites(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPilot(t)
	taken, err := net.Listen("tcp", freePorts(t, 1)[0])
	noError(t, err)
	defer func() { _ = taken.Close() }()
	noError(t, os.WriteFile(filepath.Join(p.home, "notes.txt"), nil, 0o600))
	for _, tc := range []struct {
		flag, want string
		code       int
	}{
		{"--url=http://" + taken.Addr().String(), "already in use", 1},
		{"--dir=" + p.home, "holds notes.txt", 1},
		{"--url=http://pilot.example", "use https", 2},
		{"--url=" + p.url + "/towns", "no path", 2},
		{"--id=Office", "member id", 2},
		{"--name=", "give --name", 2},
		{"--plain=false", "--passphrase-file", 2},
	} {
		p.wantIn(p.must(tc.code, cityproofNode, "pilot", "--name", "Harbour towns", "--url", p.url, "--dir", p.dir, "--plain", tc.flag), tc.want)
		if left, _ := os.ReadDir(p.home); len(left) != 1 {
			t.Fatalf("%s has left %v", tc.flag, left)
		}
	}
}

// BenchmarkIdlePilot measures one process with one city, and again after it has grown to 20. Each
// city has published a notice and shown its first page. Run it with -benchtime=1x.
func BenchmarkIdlePilot(b *testing.B) {
	p := newPilot(b)
	p.start()
	process := &member{a: &alliance{t: b}, run: p.node}
	rest := testenv.Size(100*time.Millisecond, time.Minute)
	var cities []pilotCity
	var memory []float64
	for _, size := range []int{1, testenv.Size(2, 20)} {
		for len(cities) < size {
			c := p.addCity(fmt.Sprint("nl-town-", len(cities)))
			p.publish(0, c, "ferries")
			cities = append(cities, c)
		}
		for _, c := range cities {
			p.await("/"+c.id+"/en/", "")
		}
		time.Sleep(rest)
		before, begun := process.cpu(), time.Now()
		time.Sleep(rest)
		b.ReportMetric(100*(process.cpu()-before).Seconds()/time.Since(begun).Seconds(), fmt.Sprint("idle-%-with-", size))
		memory = append(memory, process.memory("VmRSS"))
		b.ReportMetric(memory[len(memory)-1], fmt.Sprint("MiB-with-", size))
	}
	b.ReportMetric(memory[1]/memory[0], "times-the-memory")
}
