package integration_test

import (
	"context"
	"flag"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	networking "github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/testkit/memnet"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var (
	withProcesses = flag.Bool("processes", false, "run the tests that are written for inMemory with real processes, sockets and timers")
	networkSeed   = flag.Uint64("network-seed", 1, "chooses the delays of the network in memory, and so the order of events")
)

// latency is the longest that a write takes between two machines in memory, unless a test delays it.
const latency = 2 * time.Millisecond

// inMemory runs a test beside others, with its nodes and commands as goroutines on a network in
// memory. Its clock jumps whenever all of them wait, so time.Sleep(time.Hour) takes only the work
// of that hour. The test must not call t.Run or t.Parallel, or wait on a real socket.
func inMemory(t *testing.T, test func(*testing.T)) {
	t.Helper()
	testenv.Variant(t)
	t.Parallel()
	if *withProcesses {
		test(t)
		return
	}
	simulate(t, *networkSeed, test)
}

// networks holds the *memnet.Network of each test that runs in memory, by its testing.TB.
var networks sync.Map

// simulate runs a test under testing/synctest, on a network whose delays a seed chooses.
func simulate(t *testing.T, seed uint64, test func(*testing.T)) {
	t.Helper()
	today := time.Now()
	watch := new(clockWatch)
	defer watch.start(t.Name())()
	isSkipped := false
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { isSkipped = t.Skipped() })
		time.Sleep(time.Until(today)) // The fake clock begins in 2000, and files get the real time.
		go watch.feed(t.Context())
		n := memnet.New(seed, latency)
		networks.Store(t, n)
		t.Cleanup(func() {
			networks.Delete(t)
			n.Close()
			time.Sleep(time.Minute) // The clock stops with the test, and a goroutine that still waits then fails it.
		})
		test(t)
	})
	if isSkipped { // It would count as passed.
		t.SkipNow()
	}
}

// simulated is a machine in memory. Its node has a host of its own, so that it can hang or die
// while the machine's officers and the test go on calling.
type simulated struct {
	t          testing.TB
	network    *memnet.Network
	node, rest *memnet.Host
}

// newMachine returns a machine of the test's network in memory, or else the one that the test runs on.
func newMachine(t testing.TB) machine {
	found, ok := networks.Load(t)
	if !ok {
		return here{}
	}
	n := found.(*memnet.Network)
	return &simulated{t: t, network: n, node: n.NewHost(), rest: n.NewHost()}
}

func (s *simulated) reach(addr string) string { return addr }

func (s *simulated) dial(ctx context.Context, kind, addr string) (net.Conn, error) {
	return s.rest.DialContext(ctx, kind, addr)
}

// networkOf returns what to give as Network to a client that works on a machine.
func networkOf(m machine) networking.Network {
	if s, ok := m.(*simulated); ok {
		return s.rest
	}
	return nil
}

// clientOn returns an HTTP client that calls from a machine.
func clientOn(m machine) *http.Client {
	if _, ok := m.(here); ok {
		return http.DefaultClient
	}
	return &http.Client{Transport: &http.Transport{DialContext: m.dial}, Timeout: patience}
}

// listenOn opens a port on a machine, until the test ends.
func listenOn(t testing.TB, m machine, addr string) net.Listener {
	t.Helper()
	l, err := networking.Listen(t.Context(), networkOf(m), "tcp", addr)
	noError(t, err)
	t.Cleanup(func() { _ = l.Close() }) // Its server may have closed it.
	return l
}

// serveOn is httptest.NewServer on a machine, until the test ends.
func serveOn(t testing.TB, m machine, h http.Handler) *httptest.Server {
	t.Helper()
	s := &httptest.Server{Listener: listenOn(t, m, "127.0.0.1:0"), Config: &http.Server{Handler: h, ReadHeaderTimeout: patience}}
	s.Start()
	t.Cleanup(s.Close)
	return s
}

// divide lets nothing pass between some members and all others, visitors included, until mend is
// called. Like the next three, it needs an alliance in memory, and leaves the members' own officers with them.
func (a *alliance) divide(side ...*member) (mend func()) {
	return a.faultyNetwork().Divide(hostsOf(side)...)
}

// refuse resets and refuses the connections between some members and all others.
func (a *alliance) refuse(side ...*member) (mend func()) {
	return a.faultyNetwork().Refuse(hostsOf(side)...)
}

// hang lets calls between some members and all others connect, and never be answered.
func (a *alliance) hang(side ...*member) (mend func()) {
	return a.faultyNetwork().Hang(hostsOf(side)...)
}

// delay holds up each write between some members and all others for a drawn time, at most the longest.
func (a *alliance) delay(longest time.Duration, side ...*member) (mend func()) {
	return a.faultyNetwork().Delay(longest, hostsOf(side)...)
}

func (a *alliance) faultyNetwork() *memnet.Network {
	a.t.Helper()
	s, ok := a.visitor.(*simulated)
	if !ok && *withProcesses {
		a.t.Skip("only the network in memory has faults")
	}
	if !ok {
		a.t.Fatal("only the network in memory has faults: run the test with inMemory")
	}
	return s.network
}

func hostsOf(members []*member) (hosts []*memnet.Host) {
	for _, m := range members {
		s := m.machine.(*simulated)
		hosts = append(hosts, s.node, s.rest)
	}
	return hosts
}
