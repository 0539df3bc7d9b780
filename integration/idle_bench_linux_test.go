package integration_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// cpu returns the processor time that the node has used. Linux counts it in hundredths of a second.
func (m *member) cpu() time.Duration { return processorTime(m.a.t, m.process().Pid) }

func processorTime(t testing.TB, pid int) time.Duration {
	_, fields, _ := strings.Cut(string(read(t, fmt.Sprintf("/proc/%d/stat", pid))), ") ")
	var user, system time.Duration
	_, err := fmt.Sscan(strings.Join(strings.Fields(fields)[11:13], " "), &user, &system)
	noError(t, err)
	return (user + system) * 10 * time.Millisecond
}

// awaitRest waits until a process uses less than a fifth of a core, also on a busy machine.
func awaitRest(t testing.TB, pid int) {
	for before := time.Duration(-1); before < 0 || wantedTime(t, pid)-before > 100*time.Millisecond; {
		before = wantedTime(t, pid)
		time.Sleep(500 * time.Millisecond)
	}
}

// wantedTime returns how long the threads of a process have run or waited for a core.
func wantedTime(t testing.TB, pid int) (sum time.Duration) {
	threads, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
	noError(t, err)
	for _, file := range threads {
		var ran, waited time.Duration
		text, _ := os.ReadFile(file) // A thread may have ended.
		_, _ = fmt.Sscan(string(text), &ran, &waited)
		sum += ran + min(waited, 2*ran)
	}
	return sum
}

// awaitJudged waits until the node has judged all of an author's log. It puts a costly log off, and
// that work would count as the cost of a later head.
func (m *member) awaitJudged(author *member) {
	until(m.a.t, m.id+" has judged "+author.id, func() bool {
		time.Sleep(time.Second)
		page, code, _ := m.get(m, "/en/records/"+author.id+"/not/1")
		return code == http.StatusOK && !strings.Contains(string(page), `id="counting"`)
	})
}

// BenchmarkCost measures a witness and a plain member in an alliance of real nodes with default settings. Each of the two has
// 2,000 declarations. They are idle for three minutes, and then every other city publishes one. Run it with -benchtime=1x.
func BenchmarkCost(b *testing.B) {
	for _, size := range testenv.Size([]int{4}, []int{10, 30, 100}) {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			for unit, value := range measureCost(b, "", size, testenv.Size(100*time.Millisecond, time.Minute)) {
				b.ReportMetric(value, unit)
			}
		})
	}
}

// BenchmarkCostBesideRelease is BenchmarkCost for ten members and with a shorter rest, first for the
// last release and then for this code. Run it with -benchtime=1x.
func BenchmarkCostBesideRelease(b *testing.B) {
	size, rest := testenv.Size(4, 10), testenv.Size(100*time.Millisecond, 5*time.Second)
	before, now := measureCost(b, buildLastRelease(b), size, rest), measureCost(b, "", size, rest)
	b.Logf("the release: %v\nnow: %v", before, now)
	for _, unit := range []string{"ms/head", "MiB"} { // Among ten, both are witnesses.
		b.ReportMetric((now["witness-"+unit]+now["last-"+unit])/(before["witness-"+unit]+before["last-"+unit]), unit+"-now/release")
	}
}

// measureCost returns the figures of BenchmarkCost by their units.
func measureCost(b *testing.B, programs string, size int, rest time.Duration) map[string]float64 {
	defer func(usual time.Duration) { patience = usual }(patience)
	patience = 10 * time.Minute // A hundred nodes make ten thousand copies on the same cores.
	a := onThisMachine(b, unhurried)
	a.programs = programs
	a.found(size - 1)
	a.beginGently()
	measured := map[string]*member{"witness": a.all[1], "last": a.all[size-1]}
	for _, author := range measured {
		o := author.dialOfficer()
		for n := 250; n <= testenv.Size(250, 2000); n += 250 { // All nodes copy and index them on the same two cores.
			o.declare(250)
			for _, m := range a.all {
				until(b, m.id+" has indexed "+author.id, func() bool {
					_, code, _ := m.get(m, fmt.Sprintf("/en/records/%s/not/%d", author.id, n))
					return code == http.StatusOK
				})
			}
		}
	}
	used := func(f func()) (by map[string]time.Duration, in time.Duration) {
		by, begun := map[string]time.Duration{}, time.Now()
		for name, m := range measured {
			by[name] = -m.cpu()
		}
		f()
		for name, m := range measured {
			by[name] += m.cpu()
		}
		return by, time.Since(begun)
	}
	figures := map[string]float64{}
	for _, m := range measured {
		for _, author := range measured {
			m.awaitJudged(author)
		}
	}
	time.Sleep(rest)
	idle, idleFor := used(func() { time.Sleep(3 * rest) })
	for name, m := range measured {
		figures[name+"-idle-%"] = 100 * idle[name].Seconds() / idleFor.Seconds()
		figures[name+"-MiB"] = m.memory("VmRSS")
		// A failure below would drop the metrics.
		b.Logf("%s: %.2f %% of a core, %.0f MiB", name, 100*idle[name].Seconds()/idleFor.Seconds(), m.memory("VmRSS"))
	}
	busy, busyFor := used(func() {
		for _, m := range a.all[2 : size-1] {
			m.declare(0, patience)
		}
		a.awaitEverywhere(a.sizes())
	})
	for name := range measured {
		figures[name+"-ms/head"] = (busy[name].Seconds() - idle[name].Seconds()*busyFor.Seconds()/idleFor.Seconds()) * 1000 / float64(size-3)
	}
	for _, m := range a.all {
		m.kill()
	}
	return figures
}
