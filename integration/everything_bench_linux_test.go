package integration_test

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkEverything does the jobs of walkFile in a pilot whose largest town has 2,000 systems, and in one
// with 200. Each job is a sub-benchmark that is done once. At the end it prints their costs, worst first.
//
//	go test ./integration -run NONE -bench Everything -benchtime 1x -timeout 1h
//	go test ./integration -run NONE -bench 'Everything/^2000$/town/GET_records$' -benchtime 1x
func BenchmarkEverything(b *testing.B) {
	plan := readWalkPlan(b)

	var walks []*walker
	for _, systems := range testenv.Size([]int{10}, []int{2000, 200}) {
		b.Run(fmt.Sprint(systems), func(b *testing.B) {
			w := newWalker(b, plan, systems)
			walks = append(walks, w)
			w.walk(plan)
		})
	}
	printCosts(b, walks)
}

func (e effort) total() time.Duration { return e.own + e.node }

// printCosts sorts the jobs by the most processor time that they have taken.
func printCosts(b *testing.B, walks []*walker) {
	worst := map[string]time.Duration{}
	for _, w := range walks {
		for name, cost := range w.costs {
			worst[name] = max(worst[name], cost.total())
		}
	}
	names := slices.SortedFunc(maps.Keys(worst), func(x, y string) int {
		return cmp.Or(cmp.Compare(worst[y], worst[x]), cmp.Compare(x, y))
	})

	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', tabwriter.AlignRight)
	for _, w := range walks {
		fmt.Fprintf(table, "s at %d\tnode's\trequests\tMiB\t", w.rows)
	}
	fmt.Fprintln(table, "  job")
	for _, name := range names {
		for _, w := range walks {
			if cost, ok := w.costs[name]; ok {
				fmt.Fprintf(table, "%.2f\t%.2f\t%d\t%d\t", cost.total().Seconds(), cost.node.Seconds(), cost.requests, cost.peak>>20)
			} else {
				fmt.Fprint(table, "-\t-\t-\t-\t")
			}
		}
		fmt.Fprintln(table, "  "+name)
	}
	noError(b, table.Flush())
}

// walk reads the site before any errand changes the register.
func (w *walker) walk(plan *walkPlan) {
	for _, page := range plan.Site {
		w.readSite(page)
	}
	for _, e := range plan.Errands {
		w.runErrand(e)
	}
}

// offer makes a sub-benchmark of a job, and reports whether -bench has chosen it and whether it then went well.
func (w *walker) offer(name string, job func() effort) (isChosen, ok bool) {
	ok = w.bench.Run(name, func(b *testing.B) {
		if !isChosen { // Most jobs can't be repeated.
			isChosen = true
			w.t = b
			defer func() { w.t = w.bench }()
			w.costs[name] = job()
		}

		cost := w.costs[name]
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(cost.total().Seconds(), "cpu-s")
		b.ReportMetric(float64(cost.requests), "requests")
		b.ReportMetric(float64(cost.peak>>20), "MiB")
	})
	return isChosen, ok
}

// runErrand measures the chosen jobs. Those that a chosen one needs are done before it, and don't count.
func (w *walker) runErrand(e errand) {
	who := w.people[e.Who]
	var skipped []walkJob
	for _, j := range e.Jobs {
		isChosen, ok := w.offer(j.name(e.Who), func() effort {
			for _, needed := range slices.Concat(who.skippedFirst, skipped) {
				w.doJob(who, needed)
			}
			who.skippedFirst = nil
			skipped = nil
			return w.doJob(who, j)
		})
		if !ok {
			return
		}
		if !isChosen {
			skipped = append(skipped, j)
		}
	}
	if e.First {
		who.skippedFirst = append(who.skippedFirst, skipped...)
	}
}

// doJob returns what a job has cost.
func (w *walker) doJob(who *walkPerson, j walkJob) effort {
	if j.Run != "" {
		return w.measure(0, func() spent { return w.runCommand(who, j) })
	}
	w.openDesk(who)
	return w.measure(who.deskProcess, func() spent {
		w.useDesk(who, j)
		return spent{}
	})
}

// measure returns the cost of some work, with all that the pilot does because of it. server is the id of the
// desk or the pilot that answers. For a command it is 0, and work returns what the command has spent.
func (w *walker) measure(server int, work func() spent) effort {
	atDesk := func() time.Duration {
		if server == 0 || server == w.process().Pid {
			return 0
		}
		return processorTime(w.t, server)
	}
	if server != 0 { // This starts the peak of its memory anew.
		noError(w.t, os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", server), []byte("5"), 0o600))
	}

	heads := w.heads()
	before := effort{own: atDesk(), node: w.used(), requests: w.requests.Load()}
	command := work()
	isBusy := w.heads() != heads || w.used()-before.node > 300*time.Millisecond
	if isBusy && !testing.Short() {
		w.settle() // The pilot indexes what was published, and goes on judging after a page has given up.
	}

	cost := effort{
		own:      command.cpu + atDesk() - before.own,
		node:     w.used() - before.node,
		requests: w.requests.Load() - before.requests,
		peak:     command.peak,
	}
	if server != 0 {
		cost.peak = peakOf(server)
	}
	return cost
}

// heads changes when somebody publishes.
func (w *walker) heads() string {
	town, _ := w.get("/" + w.id + "/log/checkpoint")
	secretariat, _ := w.get("/log/checkpoint")
	return town + secretariat
}

// peakOf returns the most bytes of memory that a process has had, or 0 if it has ended.
func peakOf(pid int) (bytes int64) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	_, _ = fmt.Sscan(rest, &bytes)
	return bytes << 10
}
