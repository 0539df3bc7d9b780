package integration_test

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// alliance is an alliance of invented cities, whose nodes are processes of their own, or goroutines in a test that runs inMemory. The first member is the secretariat, which keeps
// the registry.
type alliance struct {
	t            testing.TB
	dir          string
	root         string // the first root.json
	all          []*member
	visitor      machine
	house        func(*member)  // gives a new member a machine and addresses
	settings     string         // of all nodes
	programs     string         // folder of the programs; empty: those of all tests
	hasFirstBook bool           // it is founded as before rule book 2
	env          []string       // of all programs
	authorities  *x509.CertPool // that members' certificates are of; nil: they speak without TLS
	n            atomic.Int64   // declarations of this test

	now func() time.Time // if set, cityproof runs in this process, by this clock
}

// machine is where a member's node runs and its officers work: this one, one of a network (netns_linux_test.go), or one in memory
// (memory_test.go).
type machine interface {
	spawn(cmd *exec.Cmd) (running, error)
	dial(ctx context.Context, network, addr string) (net.Conn, error)
	// reach returns where the test itself reaches an address of the machine.
	reach(addr string) string
}

// running is a program that a machine has started.
type running interface {
	signal(os.Signal) error
	// wait returns the exit code, which is -1 after a kill.
	wait() (code int, err error)
}

// subprocess is a program that runs as a process.
type subprocess struct{ *exec.Cmd }

func (c subprocess) signal(s os.Signal) error { return c.Process.Signal(s) }

func (c subprocess) wait() (int, error) {
	err := c.Wait()
	if _, hasEnded := errors.AsType[*exec.ExitError](err); hasEnded {
		err = nil
	}
	return c.ProcessState.ExitCode(), err
}

// here is the machine that the test runs on.
type here struct{ net.Dialer }

func (here) spawn(cmd *exec.Cmd) (running, error) { return subprocess{cmd}, cmd.Start() }
func (here) reach(addr string) string             { return addr }
func (h here) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	return h.DialContext(ctx, network, addr)
}

// member is a member of an alliance, with its node.
type member struct {
	machine
	a          *alliance
	id         string
	name       string // of its log, without /log
	dir        string
	http       string // where the node listens
	grpc       string
	url        string
	client     *http.Client // on the member's machine
	run        running      // nil: the node does not run
	env, flags []string     // of the node
	workspace  string       // content of cityproof.yaml
}

func (m *member) origin() string       { return m.name + "/log" }
func (m *member) file(s string) string { return filepath.Join(m.dir, s) }
func (m *member) config() string       { return m.file("node/node.yaml") }
func (m *member) request() string      { return m.file("join.json") }
func (m *member) copyOf(o *member) string {
	return client.MirrorURL(m.url, o.origin())
}

func (a *alliance) file(s string) string   { return filepath.Join(a.dir, s) }
func (a *alliance) holder(s string) string { return a.file("holders/" + s + ".key") }

const (
	// quick are settings under which a test need not wait for hours. Every anchor makes work for all
	// nodes: with one every two seconds, five idle nodes take a third of a core.
	quick = "anchor:\n  interval: 15s\npeers:\n  allow_private: true\n  poll: 1s\n  gossip: 1s\n"
	// unhurried are the settings that a node has by default.
	unhurried = "peers:\n  allow_private: true\n"
	// registryLog is the name of the registry's log.
	registryLog = "secretariat.example/registry/log"
	// maxWitnesses is how many members witness all logs, where there are as many.
	maxWitnesses = 13
)

// newAlliance founds an alliance of the secretariat and so many cities on this machine. All nodes run, and all are members.
func newAlliance(t testing.TB, cities int) *alliance {
	t.Helper()
	a := onThisMachine(t, quick)
	a.found(cities)
	a.begin()
	return a
}

// onThisMachine is an alliance without members yet, whose nodes will listen on ports of this machine, or of the test's network in memory.
func onThisMachine(t testing.TB, settings string) *alliance {
	return &alliance{t: t, dir: t.TempDir(), visitor: newMachine(t), settings: settings, house: func(m *member) {
		ports := freePorts(t, 2)
		m.machine, m.http, m.grpc, m.url = newMachine(t), ports[0], ports[1], "http://"+ports[0]
		m.client = clientOn(m.machine)
	}}
}

// freePorts are addresses for nodes of this test: nobody else gets them before its end.
func freePorts(t testing.TB, n int) []string {
	t.Helper()
	ports, release, err := demo.FreePorts(n)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
	return ports
}

// found makes all nodes and root.json, as the founders' ceremony says. No node runs before.
func (a *alliance) found(cities int) {
	a.t.Helper()
	a.root = a.file("root.json")
	a.newMember("xx-secretariat", "secretariat.example", "--registry")
	a.newMember(city, strings.TrimSuffix(origin, "/log"))
	for i := 2; i <= cities; i++ {
		a.newMember(fmt.Sprintf("xx-town-%02d", i), fmt.Sprintf("town-%02d.example", i))
	}
	args := []string{"alliance", "init", "--config", a.all[0].config(), "--name", "Alliance of Invented Cities", "--make-keys", a.file("holders"), "--out", a.root}
	for _, m := range a.all[:min(len(a.all), maxWitnesses)] {
		args = append(args, m.request())
	}
	a.must(0, args...)
	if a.hasFirstBook { // Book 1 is in force wherever none is named.
		noError(a.t, os.WriteFile(a.root, withRules(a.t, a.root, nil), 0o600))
	}
	for _, key := range []string{"root-1", "root-3", "root-5"} {
		a.must(0, "alliance", "sign", a.root, "--key", a.holder(key))
	}
	for _, m := range a.all {
		m.takesRoot()
	}
}

// withRules returns the first root.json in a file with another rule book, as an earlier release has founded it.
func withRules(t testing.TB, file string, rules *root.Rules, holders ...*signingkey.Key) []byte {
	t.Helper()
	v, err := root.Parse(read(t, file))
	noError(t, err)

	d := root.Draft{Version: 1, Expires: v.Expires, Keys: v.Keys, Threshold: v.Threshold, Terms: v.Terms}
	d.Terms.Rules = rules
	signed, err := membership.SignVersion(d, holders)
	noError(t, err)

	return signed
}

// takesRoot puts root.json beside the node's configuration.
func (m *member) takesRoot() {
	m.a.t.Helper()
	copyAll(m.a.t, m.a.root, m.file("node/root.json"))
}

// newMember makes the node of a city and its request to join.
func (a *alliance) newMember(id, name string, initFlags ...string) *member {
	a.t.Helper()
	m := &member{a: a, id: id, name: name, dir: a.file(id)}
	m.workspace = fmt.Sprintf("city: %s\nlanguage: en\ncountry: CH\naccountable: The city\ncontact: digital@city.example\nstored: {where: city_cloud, country: CH, operator: The city}\n", id)
	m.make("https://"+name, initFlags...)
	kind := "kind=city"
	if len(a.all) == 0 {
		kind = "kind=secretariat"
	}
	m.must(0, cityproof, "join-request", "--config", m.config(), "--alliance", registryLog, "--name", id, "--set", kind, "--set", "address="+m.url, "--set", "grpc="+m.grpc,
		"--key", m.file("officer.key"), "--key", m.file("recovery.key"), "--plain", "--out", m.request())
	a.all = append(a.all, m)
	return m
}

// make makes the node's folder. The URL names the log.
func (m *member) make(url string, initFlags ...string) {
	m.a.t.Helper()
	if m.machine == nil {
		m.a.house(m)
	}
	m.a.t.Cleanup(m.end)
	if err := os.MkdirAll(m.dir, 0o700); err != nil {
		m.a.t.Fatal(err)
	}
	m.must(0, cityproofNode, append([]string{"init", "--city", m.id, "--url", url, "--dir", m.file("node"), "--http", m.http, "--grpc", m.grpc, "--alliance"}, initFlags...)...)
	if m.a.settings == noAnchors { // A quiet log has fixed times of day for its anchors, which may fall into the test.
		m.configure(strings.NewReplacer("anchor:\n  quiet: 12h\n", "").Replace)
	}
	m.configure(func(text string) string { return strings.TrimSuffix(text, unhurried) + m.a.settings }) // init writes that for a URL of this machine
}

// begin starts all nodes and admits all who asked.
func (a *alliance) begin() {
	a.t.Helper()
	a.startAll()
	a.admit(a.all...)
}

// admit has the secretariat let members in.
func (a *alliance) admit(of ...*member) {
	a.t.Helper()
	args := []string{"admit"}
	for _, m := range of {
		args = append(args, m.request())
	}
	a.decide(0, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, args...)
	for _, m := range of {
		until(a.t, "the node of "+m.id+" knows that it is a member", func() bool { _, code, err := m.get(m, "/log/final"); return err == nil && code == http.StatusOK })
	}
}

// decide runs a verb of cityproof alliance that signs with keys, and wants its exit code.
func (a *alliance) decide(want int, keys []string, args ...string) string {
	a.t.Helper()
	args = append([]string{"alliance"}, args...)
	for _, k := range keys {
		args = append(args, "--key", k)
	}
	return a.must(want, append(args, "--root", a.root)...)
}

// holders has three holders of root keys decide.
func (a *alliance) holders(want int, args ...string) string {
	a.t.Helper()
	return a.decide(want, []string{a.holder("root-1"), a.holder("root-2"), a.holder("root-3")}, args...)
}

func (a *alliance) startAll() {
	a.t.Helper()
	for _, m := range a.all {
		m.launch()
	}
	for _, m := range a.all {
		m.awaitReady()
	}
}

// on runs a program on a machine and returns what it printed and its exit code.
func (a *alliance) on(h machine, program string, args ...string) (string, int) {
	a.t.Helper()
	if a.now != nil && program == cityproof {
		return a.as("clerk", args...)
	}
	return runOn(a.t, h, a.command(program, args...))
}

// runOn runs a command on a machine, and returns what it printed and its exit code. It kills one that does not end.
func runOn(t testing.TB, h machine, cmd *exec.Cmd) (string, int) {
	t.Helper()
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	started, err := h.spawn(cmd)
	if err != nil {
		t.Fatal(err)
	}
	late := time.AfterFunc(3*patience, func() { _ = started.signal(os.Kill) }) // An archive draws a thousand pages, while other tests share the cores.
	defer late.Stop()
	code, err := started.wait()
	if err != nil {
		t.Fatalf("running %s %q: %v", filepath.Base(cmd.Path), cmd.Args[1:], err)
	}
	return out.String(), code
}

func (a *alliance) command(program string, args ...string) *exec.Cmd {
	if a.programs != "" {
		program = filepath.Join(a.programs, filepath.Base(program))
	}
	cmd := exec.Command(program, args...)
	cmd.Dir = a.dir // what a verb writes without being told where
	cmd.Env = append(append(os.Environ(), "HOME="+a.dir, "XDG_CONFIG_HOME="+a.file("settings")), a.env...)
	if _, isTest := a.t.(*testing.T); isTest {
		cmd.Env = append(cmd.Env, thrifty...)
	}
	return cmd
}

// thrifty are settings of Go's runtime under which dozens of processes share few cores. They save about a
// quarter of the processor time, and cost memory. Benchmarks and lone nodes run without them.
var thrifty = []string{"GOGC=400", "GOMAXPROCS=1"}

func (a *alliance) wants(h machine, want int, program string, args ...string) string {
	a.t.Helper()
	out, code := a.on(h, program, args...)
	if code != want {
		a.t.Fatalf("%s %q: exit code %d, want %d\n%s", filepath.Base(program), args, code, want, out)
	}
	return out
}

// must runs the command cityproof as a visitor does, and wants its exit code.
func (a *alliance) must(want int, args ...string) string {
	a.t.Helper()
	return a.wants(a.visitor, want, cityproof, args...)
}

// must runs a program on the member's machine, and wants its exit code.
func (m *member) must(want int, program string, args ...string) string {
	m.a.t.Helper()
	return m.a.wants(m.machine, want, program, args...)
}

// read returns what is in a file.
func read(t testing.TB, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// configure changes the text of a node's configuration.
func (m *member) configure(change func(string) string) {
	m.a.t.Helper()
	b, err := os.ReadFile(m.config())
	if err == nil {
		err = os.WriteFile(m.config(), []byte(change(string(b))), 0o600)
	}
	if err != nil {
		m.a.t.Fatal(err)
	}
}

// launch starts the member's node.
func (m *member) launch() {
	t := m.a.t
	t.Helper()
	log, err := os.OpenFile(m.file("node.log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	cmd := m.a.command(cityproofNode, "run", "--config", m.config())
	cmd.Stderr, cmd.Env, cmd.Args = log, append(cmd.Env, m.env...), append(cmd.Args, m.flags...)
	started, err := m.spawn(cmd)
	if err = errors.Join(err, log.Close()); err != nil {
		t.Fatal(err)
	}
	m.run = started
}

// start starts the member's node and waits until it is ready.
func (m *member) start() {
	m.a.t.Helper()
	m.launch()
	m.awaitReady()
}

func (m *member) awaitReady() {
	m.a.t.Helper()
	until(m.a.t, m.id+" is ready", func() bool { _, ok := m.ready(); return ok })
}

// ready asks the node whether it is ready, and why not.
func (m *member) ready() (why string, ok bool) {
	b, code, err := m.get(m, "/readyz")
	return fmt.Sprint(string(b), err), err == nil && code == http.StatusOK
}

// says waits until the node is not ready for a reason with these words.
func (m *member) says(words string) {
	m.a.t.Helper()
	until(m.a.t, m.id+" says "+words, func() bool { why, ok := m.ready(); return !ok && strings.Contains(why, words) })
}

// logged waits until the node has written these words to its log.
func (m *member) logged(words string) {
	m.a.t.Helper()
	until(m.a.t, m.id+" logs "+words, func() bool {
		b, err := os.ReadFile(m.file("node.log"))
		return err == nil && bytes.Contains(b, []byte(words))
	})
}

// until waits for a condition.
func until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	for begun := time.Now(); !holds(); time.Sleep(min(20*time.Millisecond+time.Since(begun)/10, 250*time.Millisecond)) {
		if time.Since(begun) > patience {
			t.Fatalf("waited %v in vain until %s", patience, what)
		}
	}
}

// kill ends the node as a crash does. Unlike after a power failure, what it has written without a sync stays.
func (m *member) kill() {
	if m.run != nil {
		_ = m.run.signal(os.Kill) // It may have ended.
		_, err := m.run.wait()
		if err != nil {
			m.a.t.Errorf("killing %s: %v", m.id, err)
		}
		m.run = nil
	}
}

// end kills the node, and shows the end of its log after a failure.
func (m *member) end() {
	m.kill()
	if b, err := os.ReadFile(m.file("node.log")); err == nil && m.a.t.Failed() {
		if len(b) > 3000 {
			_, b, _ = bytes.Cut(b[len(b)-3000:], []byte("\n"))
		}
		m.a.t.Logf("%s:\n%s", m.id, b)
	}
}

// stop ends the node in an orderly way, which must be a success.
func (m *member) stop() {
	m.a.t.Helper()
	_ = m.run.signal(syscall.SIGTERM)
	if code := m.awaitExit(); code != 0 {
		m.a.t.Fatalf("%s stops with exit code %d", m.id, code)
	}
}

// awaitExit waits until the node ends, and returns its exit code. It kills one that goes on.
func (m *member) awaitExit() int {
	m.a.t.Helper()
	node := m.run
	m.run = nil
	late := time.AfterFunc(patience, func() { _ = node.signal(os.Kill) })
	defer late.Stop()
	code, err := node.wait()
	noError(m.a.t, err)
	return code
}

// process is the node's, in a test that does not run in memory.
func (m *member) process() *os.Process {
	return m.run.(subprocess).Process
}

// get fetches from another member's node, from this member's machine.
func (m *member) get(from *member, path string) (body []byte, code int, err error) {
	req, err := http.NewRequestWithContext(m.a.t.Context(), http.MethodGet, from.url+path, nil)
	if err != nil {
		return nil, 0, err
	}
	resp, err := m.client.Do(req)
	if err != nil {
		return nil, 0, err
	}
	defer resp.Body.Close()
	body, err = io.ReadAll(resp.Body)
	return body, resp.StatusCode, err
}

// head is what a member's node shows at a path as a head of some log; its size is 0 where it shows none.
func (m *member) head(path string) (c checkpoint.Checkpoint) {
	m.a.t.Helper()
	note, code, err := m.get(m, path)
	if err != nil || code != http.StatusOK {
		return c
	}
	if c, err = checkpoint.Unverified(note); err != nil {
		m.a.t.Fatalf("%s shows at %s what is no head: %v", m.id, path, err)
	}
	return c
}
