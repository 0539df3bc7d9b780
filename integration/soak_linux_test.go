package integration_test

import (
	"crypto/tls"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// soak is an alliance that publishes while one fault follows the other.
type soak struct {
	*cities
	random   *rand.Rand
	faults   []fault
	rounds   int
	retries  int
	receipts []string
	// steady are a witness and the last member. They are never restarted, so that a leak shows.
	steady [2]*member
	debug  [2]*member
	memory [2][]float64            // of each after each round, in MiB
	held   [2]map[string][]float64 // the same by heldMetrics
}

// heldMetrics tell a leak from a cache that fills, or from memory that the runtime has not given back.
var heldMetrics = []string{"go_memstats_next_gc_bytes", "go_goroutines", "process_open_fds"}

// A fault harms a member, and returns what heals it.
type fault func(s *soak, m *member) (heal func())

// losing kills a node and deletes some of its folders.
func losing(folders ...string) fault {
	return func(s *soak, m *member) func() {
		if slices.Contains(folders, "data") {
			m.killFinal() // After losing an anchor that no mirror holds, the log would wait for new keys.
		} else {
			m.kill()
		}
		for _, dir := range folders {
			noError(s.t, os.RemoveAll(m.file("node/"+dir)))
		}
		return m.launch
	}
}

var soakFaults = []fault{
	losing(), losing("data"), losing("mirror", "data-index"),
	func(_ *soak, m *member) func() { m.stop(); return m.launch },
	func(s *soak, m *member) func() {
		noError(s.t, m.run.signal(syscall.SIGSTOP))
		return func() { noError(s.t, m.run.signal(syscall.SIGCONT)) }
	},
	func(s *soak, m *member) func() { s.net.part(hostOf(m)); return s.net.heal },
	func(s *soak, m *member) func() { return m.floodGossip(s.steady[:]...).end },
	(*soak).strangers,
}

// strangers send the steady nodes junk, and requests that they never finish.
func (s *soak) strangers(from *member) (heal func()) {
	var open []io.Closer
	for _, m := range s.steady {
		for i := range 100 {
			c, err := from.dial(s.t.Context(), "tcp", []string{m.http, m.grpc}[i%2])
			noError(s.t, err)
			_, _ = io.WriteString(c, "\x16\x03\x01\x20\x00 the start of a TLS record") // The node may have closed it.
			open = append(open, c)
			path := []string{"/witness/add-checkpoint", "/api/v1/declarations", "/api/v1/complaints"}[i%3]
			if code, _ := callBy(s.t, from.client, http.MethodPost, m.url+path, []byte(strings.Repeat("junk\n", i))); code < 400 {
				s.t.Errorf("%s answers junk at %s with %d", m.id, path, code)
			}
			_, _, _ = from.get(m, fmt.Sprintf("/en/records?q=%d", s.random.Uint64())) // It may refuse a flood.
		}
	}
	return func() {
		for _, c := range open {
			_ = c.Close()
		}
	}
}

// rudeFaults has a stranger be rude to the steady witness, which publishes meanwhile. The stranger has
// a machine of its own, because a node limits each address.
func (s *soak) rudeFaults() (faults []fault) {
	target, stranger := s.steady[0], s.net.host()
	for _, r := range rudenesses {
		addr, protocol := target.http, "http/1.1"
		if r.grpc {
			addr, protocol = target.grpc, "h2"
		}
		secure := &tls.Config{
			RootCAs: s.authorities, ServerName: hostOf(target).addr.String(), NextProtos: []string{protocol}, MinVersion: tls.VersionTLS13,
		}
		faults = append(faults, func(s *soak, _ *member) func() {
			leave := r.against(s.t, func() (net.Conn, error) {
				c, err := stranger.dial(s.t.Context(), "tcp", addr)
				return tls.Client(c, secure), err
			})
			s.declare(target)
			return leave
		})
	}
	return faults
}

func newSoak(c *cities) *soak {
	seed := rand.Uint64()
	c.t.Logf("seed %d", seed)
	s := &soak{cities: c, faults: soakFaults, random: rand.New(rand.NewPCG(seed, 0)), steady: [2]*member{c.all[1], c.all[len(c.all)-1]}}
	for i, m := range s.steady {
		s.debug[i], s.held[i] = m.withMetrics(), map[string][]float64{}
	}
	c.beginGently()
	return s
}

// declare publishes until one declaration is final. Thirty nodes on a busy machine can be slower than the command waits.
func (s *soak) declare(m *member) {
	for tries := 1; ; tries++ {
		receipt, code, out := m.sign(m.file("officer.key"), patience)
		if code == 0 {
			s.receipts = append(s.receipts, receipt)
			return
		}
		if s.retries++; code != 3 || tries == 5 {
			s.t.Fatalf("%s declares: exit code %d\n%s", m.id, code, out)
		}
	}
}

// round harms one member, and meanwhile has some others publish until it is final. during is called before the harm is healed.
func (s *soak) round(publishers int, during func()) {
	others := slices.Clone(s.all)
	s.random.Shuffle(len(others), func(i, j int) { others[i], others[j] = others[j], others[i] })
	i := slices.IndexFunc(others, func(m *member) bool { return !slices.Contains(s.steady[:], m) })
	victim := others[i]
	others = slices.Delete(others, i, i+1)
	s.declare(victim)
	heal := s.faults[s.rounds%len(s.faults)](s, victim)
	for _, m := range others[:publishers] {
		s.declare(m)
	}
	during()
	heal()
	victim.awaitReady()
	s.rounds++
	for i, m := range s.steady {
		s.memory[i] = append(s.memory[i], m.memory("RssAnon"))
		for _, name := range heldMetrics {
			s.held[i][name] = append(s.held[i][name], m.metric(s.debug[i], name))
		}
	}
}

// end checks that nothing is lost and that all nodes agree. It returns the steady nodes' largest ratio of the memory in
// the last third to that in the second. In the first third the caches fill.
func (s *soak) end() (growth float64) {
	s.t.Logf("%d publications had to be tried again", s.retries)
	for i, all := range s.memory {
		first, second, last := thirds(all)
		s.t.Logf("%s after %d rounds and %d declarations: %.0f, %.0f and %.0f MiB by thirds, at most %.0f", s.steady[i].id, s.rounds, len(s.receipts), first, second, last, slices.Max(all))
		s.t.Logf("after each round: %.0f", all)
		growth = max(growth, last/second)
		for _, name := range heldMetrics {
			first, second, last := thirds(s.held[i][name])
			s.t.Logf("%s: %.0f, %.0f and %.0f by thirds", name, first, second, last)
		}
	}
	for _, m := range s.all {
		m.awaitFinal()
	}
	s.awaitEverywhere(s.sizes())
	for _, o := range s.all {
		until(s.t, "all nodes have the same head of "+o.id, func() bool {
			own := o.head("/log/checkpoint")
			return !slices.ContainsFunc(s.all, func(m *member) bool { return m != o && m.holds(o).Root != own.Root })
		})
		contains(s.t, o.evidence(), "no proof against anybody")
	}
	s.renew(s.receipts...) // This finds each entry in today's log.
	begun := time.Now()
	s.audit(s.all...)
	s.t.Logf("the audit of %d logs took %.0f s", len(s.all), time.Since(begun).Seconds())
	return growth
}

// thirds returns the median of each third of a series.
func thirds(all []float64) (first, second, last float64) {
	median := func(v []float64) float64 { return slices.Sorted(slices.Values(v))[len(v)/2] }
	return median(all[:len(all)/3]), median(all[len(all)/3 : 2*len(all)/3]), median(all[2*len(all)/3:])
}

// soakDay plays some hours by the test's clock, with one fault in each.
func soakDay(t testing.TB, number, hours int, settings string) (growth float64) {
	c := newCities(t, number, wire{}, settings)
	clock := c.ownClock()
	s := newSoak(c)
	for hour := range hours {
		s.round(1, func() { clock.ahead(time.Duration(hour+1) * time.Hour) })
	}
	// Timers don't follow the test's clock, so the registry would look silent for a day unless a fault had restarted it.
	c.all[0].stop()
	c.all[0].start()
	return s.end()
}

// hurried are the default settings, with short waits between the nodes.
const hurried = unhurried + "  poll: 1s\n  gossip: 1s\n"

func TestI1DayOfFaultsLosesNothing(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	soakDay(t, 4, 24, hurried)
}

// BenchmarkSoakDay is the same day with 30 nodes and their default settings. Run it with -benchtime=1x.
func BenchmarkSoakDay(b *testing.B) {
	b.ReportMetric(soakDay(b, testenv.Size(4, 29), testenv.Size(3, 24), testenv.Size(hurried, unhurried)), "memory-last/second-third")
}

// BenchmarkSoak runs 30 nodes in real time, and adds rude strangers to the faults. Each fault lasts at least 30 seconds.
//
//	CITYPROOF_LONG=1 go test ./integration -run NONE -bench 'Soak$' -benchtime 1h -timeout 2h -v
func BenchmarkSoak(b *testing.B) {
	s := newSoak(newCities(b, testenv.Size(4, 29), wire{}, testenv.Size(hurried, unhurried)))
	s.faults = append(s.rudeFaults(), s.faults...)
	round := func() {
		end := time.After(testenv.Size(0, 30*time.Second))
		s.round(1, func() { <-end })
	}
	for b.Loop() {
		round()
	}
	for s.rounds < 3 { // Fewer have no thirds to compare.
		round()
	}
	b.ReportMetric(s.end(), "memory-last/second-third")
}
