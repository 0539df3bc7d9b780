package integration_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// sharedMiB returns the memory of some processes. A page that several of them map counts once.
func sharedMiB(t testing.TB, pids ...int) (mib float64) {
	for _, pid := range pids {
		_, rest, _ := strings.Cut(string(read(t, fmt.Sprintf("/proc/%d/smaps_rollup", pid))), "\nPss:")
		var kib float64
		_, err := fmt.Sscan(rest, &kib)
		noError(t, err)
		mib += kib / 1024
	}
	return mib
}

// childrenOf returns the processes that any thread of another has started.
func childrenOf(pid int) (children []int) {
	all, _ := filepath.Glob("/proc/[0-9]*/status")
	for _, file := range all {
		status, _ := os.ReadFile(file) // It may have ended.
		if strings.Contains(string(status), fmt.Sprintf("\nPPid:\t%d\n", pid)) {
			child, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			children = append(children, child)
		}
	}
	return children
}

// withGate returns the processes of a pilot that serves its desks.
func (c *country) withGate() []int {
	pid := c.process().Pid
	pids := append(childrenOf(pid), pid)
	if len(pids) != 2 {
		c.t.Fatalf("the pilot and its gate are the processes %v", pids)
	}
	return pids
}

// usedWithGate returns the processor seconds of both since their start.
func (c *country) usedWithGate() (seconds float64) {
	for _, pid := range c.withGate() {
		seconds += processorTime(c.t, pid).Seconds()
	}
	return seconds
}

// foundWithDesks starts a pilot of 196 towns that serves their desks, each with 20 drafts.
func (c *country) foundWithDesks() {
	c.flags = append(c.flags, "--desks", strings.Replace(c.url, "127.0.0.1", "desks.localhost", 1), "--serve-desks")
	c.start()
	c.grow(testenv.Size(1, 196))
	c.must(0, "bash", "-c", `for town in pilot/cities/*; do d=pilot/desks/cities/${town##*/}/workspace; mkdir -p $d; for i in {1..20}; do printf 'name: %04000d\n' $i >$d/$i.yaml; done; done`)
	c.restart() // It dates the new records.
}

// BenchmarkIdleCountry lets two pilots of 196 towns idle side by side, both with served desks and
// their own backups. One runs the last release. It prints this program's mean memory and its
// processor time for ten minutes, and their ratios to the release's.
//
//	go test ./integration -run NONE -bench IdleCountry -benchtime 1x -timeout 1h
func BenchmarkIdleCountry(b *testing.B) {
	ours, theirs := &country{pilotServer: newPilot(b)}, &country{pilotServer: newPilot(b)}
	theirs.program = filepath.Join(buildLastRelease(b), "cityproof-node")
	sideBySide(b, []*country{ours, theirs}, (*country).foundWithDesks)
	for _, c := range []*country{ours, theirs} {
		c.must(0, c.program, "set-backup", "saved", "--dir", c.dir)
		c.awaitGoodBackup()
	}
	// The founding and the first backup are no part of a quiet day.
	sideBySide(b, []*country{ours, theirs}, func(c *country) { c.restart() })
	// Go collects garbage every two minutes in an idle program, so both do that three times.
	const samples = 36
	period := testenv.Size(time.Second, 6*time.Minute)
	time.Sleep(period / 6)
	for b.Loop() {
		oursBefore, theirsBefore := ours.usedWithGate(), theirs.usedWithGate()
		var oursMiB, theirsMiB float64
		for range samples {
			time.Sleep(period / samples)
			oursMiB += sharedMiB(b, ours.withGate()...) / samples
			theirsMiB += sharedMiB(b, theirs.withGate()...) / samples
		}
		oursUsed, theirsUsed := ours.usedWithGate()-oursBefore, theirs.usedWithGate()-theirsBefore
		b.ReportMetric(oursUsed*float64(10*time.Minute)/float64(period), "cpu-s")
		b.ReportMetric(oursUsed/max(theirsUsed, 0.01), "cpu/release")
		b.ReportMetric(oursMiB, "MiB")
		b.ReportMetric(oursMiB/theirsMiB, "MiB/release")
	}
	ours.awaitGoodBackup() // A backup that had failed would cost nothing.
	theirs.awaitGoodBackup()
}
