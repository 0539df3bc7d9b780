package integration_test

import (
	"crypto/ed25519"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	formatsnote "github.com/transparency-dev/formats/note"
	formatspolicy "github.com/transparency-dev/formats/policy"
	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// buildOthers builds the programs of the module in witnesses/, once, beside ours.
var buildOthers = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "build", "-C", "witnesses", "-ldflags=-w", "-o", filepath.Dir(cityproof)+string(filepath.Separator), "tool", "./feed").CombinedOutput()
})

// theirs returns the path of litewitness, witnessctl, omniwitness or feed.
func theirs(t *testing.T, program string) string {
	t.Helper()
	if out, err := buildOthers(); err != nil {
		t.Fatalf("building other people's witnesses: %v\n%s", err, out)
	}
	return filepath.Join(filepath.Dir(cityproof), program)
}

// outsider is a witness that somebody else wrote. It keeps its heads from one start to the next.
type outsider struct {
	t          *testing.T
	vkey, addr string
	command    []string
	stop       func()
}

func newOutsider(t *testing.T, name string, key ed25519.PrivateKey) *outsider {
	t.Helper()
	vkey, err := checkpoint.NewVKey(name, checkpoint.TypeEd25519Cosignature, key.Public().(ed25519.PublicKey))
	if err != nil {
		t.Fatal(err)
	}
	return &outsider{t: t, vkey: checkpoint.FormatVKey(vkey), addr: freePorts(t, 1)[0]}
}

func (o *outsider) start() {
	o.t.Helper()
	cmd := exec.Command(o.command[0], o.command[1:]...)
	cmd.Stderr = o.t.Output()
	if err := cmd.Start(); err != nil {
		o.t.Fatal(err)
	}
	o.stop = sync.OnceFunc(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	o.t.Cleanup(o.stop)
	until(o.t, o.command[0]+" listens", func() bool {
		c, err := net.Dial("tcp", o.addr)
		return err == nil && c.Close() == nil
	})
}

// litewitness starts a litewitness that takes its logs from a list. It wants its key in an SSH agent.
func (p *place) litewitness(list string) *outsider {
	t := p.t
	t.Helper()
	_, key, _ := ed25519.GenerateKey(nil)
	ring := agent.NewKeyring()
	public, err := ssh.NewPublicKey(key.Public())
	if err == nil {
		err = ring.Add(agent.AddedKey{PrivateKey: key})
	}
	if err != nil {
		t.Fatal(err)
	}
	socket, db := filepath.Join(p.dir, "agent"), filepath.Join(p.dir, "lite.db")
	l, err := net.Listen("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	var g sync.WaitGroup
	t.Cleanup(func() { _ = l.Close(); g.Wait() })
	g.Go(func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			_ = agent.ServeAgent(ring, c) // until litewitness ends
			_ = c.Close()
		}
	})
	p.must(0, theirs(t, "witnessctl"), "pull-logs", "-db", db, "-source", p.write("logs.list", list))
	o := newOutsider(t, "lite.example/w", key)
	o.command = []string{theirs(t, "litewitness"), "-name", "lite.example/w", "-db", db, "-ssh-agent", socket, "-key", ssh.FingerprintSHA256(public), "-listen", o.addr}
	o.start()
	return o
}

// omniwitness starts an omniwitness that takes its logs from a list, and signs with ML-DSA-44.
func (p *place) omniwitness(list string) *outsider {
	t := p.t
	t.Helper()
	private, vkey, err := formatsnote.GenerateMLDSAKey("omni.example/w")
	if err != nil {
		t.Fatal(err)
	}
	o := &outsider{t: t, vkey: vkey, addr: freePorts(t, 1)[0]}
	o.command = []string{
		theirs(t, "omniwitness"), "-listen", o.addr, "-metrics_listen", "", "-db_file", filepath.Join(p.dir, "omni.db"),
		"-private_key_path", p.write("omni.key", private), "-public_witness_config_url", serveList(t, list),
	}
	o.start()
	return o
}

func serveList(t *testing.T, list string) (url string) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, list) }))
	t.Cleanup(s.Close)
	return s.URL
}

// requestedList returns the list that the network's maintainers would make of the log's request.
func (p *place) requestedList() string {
	p.t.Helper()
	mail := p.must(0, cityproofNode, "witnesses", "--config", p.config, "--request", "--contact", "digital@kanaalstad.example")
	list := "logs/v0\n"
	for _, line := range regexp.MustCompile(`(?m)^    (.*\n)`).FindAllStringSubmatch(mail, -1) {
		list += line[1]
	}
	says(p.t, list, "vkey "+origin+"+", "\nqpd 100\n", "\ncontact digital@kanaalstad.example\n")
	return list
}

// settle appends to the node's configuration.
func (p *place) settle(settings string) {
	p.t.Helper()
	if err := os.WriteFile(p.config, append(read(p.t, p.config), settings...), 0o600); err != nil {
		p.t.Fatal(err)
	}
}

// says wants each of the words in a text, however its lines are broken.
func says(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), strings.Join(strings.Fields(w), " ")) {
			t.Errorf("want %q in:\n%s", w, text)
		}
	}
}

// TestLoneLogIsFinalByOthersWitnesses runs litewitness and omniwitness unchanged. Both learn of the log from its request.
func TestLoneLogIsFinalByOthersWitnesses(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPlace(t)
	list := p.requestedList()
	lite, omni := p.litewitness(list), p.omniwitness(list)
	oldTrust := p.write("old-trust.json", string(read(t, p.trust)))
	p.settle("witnesses:\n  policy: " + p.write("witnesses.policy",
		fmt.Sprintf("# Ours\nwitness lite %s http://%s/\nwitness omni %s http://%s\ngroup both all lite omni\nquorum both\n", lite.vkey, lite.addr, omni.vkey, omni.addr)) + "\n")
	says(t, p.must(0, cityproofNode, "witnesses", "--config", p.config), "final by 2 of (lite.example/w, omni.example/w)")
	n := p.start(true)
	t.Cleanup(func() { n.kill(); t.Log(&n.log) }) // It says why a witness refuses.
	if _, served := call(t, http.MethodGet, n.http+"/trust.json", nil); served != string(read(t, p.trust)) || !strings.Contains(served, lite.vkey) {
		t.Errorf("the node serves a trust.json without the policy, or another one than it wrote:\n%s", served)
	}
	_, about := call(t, http.MethodGet, n.http+"/en/about", nil)
	says(t, about, "It asks outside witnesses", "lite.example/w, omni.example/w")
	const both = "2 of 2 outside witnesses (lite.example/w, omni.example/w)"
	says(t, p.publish(n, "--final", p.write("first.yaml", notice("A bridge is planned."))), "Final: "+both)
	says(t, p.must(0, cityproof, "verify", "--trust", p.trust, "first.receipt"), both+" saw this very log")
	p.must(0, cityproof, "verify", "--trust", oldTrust, "first.receipt")

	omni.stop()
	p.publish(n, p.write("second.yaml", notice("The bridge is built.")))
	says(t, p.must(3, cityproof, "verify", "--trust", p.trust, "second.receipt"), "it is not final")
	p.must(3, cityproof, "receipt", "renew", "--trust", p.trust, "--node", n.http, "second.receipt")
	says(t, p.must(0, cityproof, "audit", "--trust", p.trust, n.http), "Final: 1 of 2 entries, seen by "+both, "1 entry is not final")
	p.must(0, cityproof, "dossier", "--trust", p.trust, "--node", n.http, city, "--absent", "face recognition", "--out", "dossier.html")
	says(t, p.must(0, cityproof, "verify", "--trust", p.trust, "dossier.html"), "TRUE")
	t.Run("browser", func(t *testing.T) {
		run, records := testenv.Browser(t), n.http+"/en/records/"+city
		awaitPage(t, records+"/not/2", `id="proof"`)
		run(t, "outside.js", map[string]any{"final": records + "/not/1", "early": records + "/not/2"})
	})

	// After a restart the node has forgotten where the witnesses stand. They answer 409, and then get a proof.
	n.stop()
	omni.start()
	n = p.start(true)
	says(t, p.publish(n, "--final", p.write("third.yaml", notice("The bridge is open."))), "Final: "+both)
	says(t, p.must(0, cityproof, "receipt", "renew", "--trust", p.trust, "--node", n.http, "second.receipt"), "Final: "+both)
	p.must(0, cityproof, "receipt", "renew", "--trust", p.trust, "--node", n.http, "first.receipt")
	p.must(0, cityproof, "verify", "--trust", p.trust, "first.receipt", "first.receipt.old", "second.receipt", "third.receipt")
	says(t, p.must(0, cityproof, "audit", "--trust", p.trust, n.http), "Final: 3 of 3 entries")

	// A setting that was lost must not pass for a decision.
	n.stop()
	p.configure("  policy:", "  # policy:")
	p.refused([]string{"witnesses.policy is not set"}, "run", "--config", p.config)
}

// TestOthersFeederUsesOurWitness has omniwitness's feeder show a log to a node that knows it only from a list.
func TestOthersFeederUsesOurWitness(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPlace(t)
	a := p.start(true)
	list := serveList(t, p.requestedList())
	q := &place{t: t, dir: t.TempDir()}
	q.nodeDir, q.config = filepath.Join(q.dir, "node"), filepath.Join(q.dir, "node", "node.yaml")
	q.must(0, cityproofNode, "init", "--city", "jp-tsukuba", "--url", "https://tsukuba.example", "--dir", q.nodeDir, "--http", "127.0.0.1:0", "--grpc", "127.0.0.1:0")
	q.settle("witness:\n  operator: City of Tsukuba\n  log_lists: [" + list + "]\n")
	b := q.start(true)
	var about string
	until(t, "the list is read", func() bool {
		_, about = call(t, http.MethodGet, b.http+"/witness/about", nil)
		return strings.Contains(about, "Logs taken over: 1 ")
	})
	says(t, about, "operator City of Tsukuba", "vkey "+checkpoint.FormatVKey(q.witnessKey().Key()), "address https://tsukuba.example/outside/witness/add-checkpoint", "list "+list)
	policy := "log " + p.logVKeys()[0] + "\n" + regexp.MustCompile(`(?m)^witness jp-tsukuba .*\n`).FindString(about) + "quorum jp-tsukuba\n"
	var byMLDSA formatspolicy.TLogPolicy
	_, second, _ := strings.Cut(regexp.MustCompile(`(?m)^ml-dsa-44 .*`).FindString(about), " ")
	noError(t, byMLDSA.Unmarshal([]byte("witness w "+second+"\nquorum w\n")))
	says(t, q.must(0, cityproofNode, "keys", "--config", q.config, "--json"), second)
	for size := 1; size <= 2; size++ { // The second head needs a 409 and a proof.
		p.publish(a, p.write(fmt.Sprintf("notice-%d.yaml", size), notice(fmt.Sprint("Bridge number ", size, " is planned."))))
		out := p.must(0, theirs(t, "feed"), a.http+"/log/", p.logVKeys()[0], b.http+"/witness", policy)
		says(t, out, fmt.Sprintf("%s\n%d\n", origin, size), "— tsukuba.example/outside-witness ")
		cosigned := regexp.MustCompile(`(?m)^` + origin + `\n.*\n.*\n\n(— .*\n)+`).FindString(out) // without the feeder's log
		if !byMLDSA.Satisfied([]byte(cosigned)) {
			t.Errorf("no ML-DSA-44 cosignature by the key on /witness/about in:\n%s", out)
		}
	}
}

// TestWitnessedLoneLogJoinsAnAlliance starts a city alone. Its witnesses are members of an alliance that read a list, and the
// city then joins them.
func TestWitnessedLoneLogJoinsAnAlliance(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, quick)
	a.found(3)
	founders := a.all
	m := a.newMember("xx-lone", "lone.example")
	thief, _, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	// The list also claims a member's log and the registry for a thief's key.
	trust, inAlliance := m.file("node/trust.json"), string(read(t, m.config()))
	list := "logs/v0\nvkey " + regexp.MustCompile(`lone\.example/log\+[^"]+`).FindString(string(read(t, trust))) + "\nqpd 100\n"
	for _, claimed := range []string{origin, registryLog} {
		key, err := checkpoint.NewVKey(claimed, checkpoint.TypeEd25519, thief)
		if err != nil {
			t.Fatal(err)
		}
		list += "vkey " + checkpoint.FormatVKey(key) + "\nqpd 100\n"
	}
	policy, url := "", serveList(t, list)
	for _, w := range founders {
		w.configure(func(text string) string { return text + "witness:\n  log_lists: [" + url + "]\n" })
		w.start()
		about, _, _ := w.get(w, "/witness/about")
		policy += regexp.MustCompile(`(?m)^witness \S+ \S+ `).FindString(string(about)) + w.url + "/outside/witness\n"
	}
	a.admit(founders...)
	policy += "group most 3 xx-secretariat " + city + " xx-town-02 xx-town-03\nquorum most\n"
	if err := os.WriteFile(m.file("node/witnesses.policy"), []byte(policy), 0o600); err != nil {
		t.Fatal(err)
	}
	const setting = "witnesses:\n  policy: witnesses.policy\n"
	m.configure(func(text string) string {
		return regexp.MustCompile(`(?m)^ +root: .*\n`).ReplaceAllString(text, "") + setting
	})
	m.must(0, cityproofNode, "publisher", "add", "--config", m.config(), strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public")))
	m.start()
	publish := func(m *member, name string, flags ...string) string {
		for file, text := range map[string]string{"cityproof.yaml": m.workspace, name + ".yaml": notice("The " + name + " bridge is planned.")} {
			if err := os.WriteFile(m.file(file), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return m.must(0, cityproof, append([]string{"publish", "--final", "--yes", "--node", m.url, "--key", m.file("officer.key"), m.file(name + ".yaml")}, flags...)...)
	}
	says(t, publish(m, "old", "--trust", trust), "of 4 outside witnesses")
	v, err := root.Parse(read(t, a.root))
	noError(t, err)
	for _, w := range v.Witnesses { // No mirror has seen that head, so it must not count in the alliance once the city has joined.
		if key := checkpoint.FormatVKey(w.Key.Key()); strings.Contains(policy, key[len(key)-44:]) {
			t.Errorf("%s signs outside logs with the key that root.json names", w.Member)
		}
	}
	old, oldTrust := m.file("old.receipt"), m.file("old-trust.json")
	copyAll(t, trust, oldTrust)

	// The admission alone takes no witness from a log that still runs by itself.
	a.decide(0, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "admit", m.request())
	says(t, publish(m, "admitted", "--trust", trust), "of 4 outside witnesses")

	m.stop()
	m.configure(func(string) string { return inAlliance + setting })
	m.takesRoot()
	m.start()
	until(t, "the alliance has made a head of the log final", func() bool {
		_, code, _ := m.get(m, "/"+client.FinalPath(m.origin()))
		return code == http.StatusOK
	})
	publish(m, "new", "--root", a.root)
	publish(founders[1], "claimed", "--root", a.root) // The list has displaced neither this log nor the registry.
	says(t, a.must(0, "verify", "--trust", oldTrust, old), "of 4 outside witnesses")
	a.must(0, "receipt", "renew", "--root", a.root, "--node", m.url, old)
	says(t, a.must(0, "verify", "--root", a.root, old, m.file("new.receipt")), "is entry 0 of lone.example/log")
	a.must(0, "audit", "--root", a.root, m.id)
}
