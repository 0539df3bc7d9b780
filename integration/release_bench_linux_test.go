package integration_test

import (
	"bufio"
	"cmp"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var beside = flag.String("beside", "", "the `commit` that benchmarks take for the last release")

func lastRelease(b *testing.B) string {
	return cmp.Or(*beside, frozenRelease(b))
}

// buildLastRelease returns the folder of the last release's programs.
func buildLastRelease(b *testing.B) string { return buildRelease(b, lastRelease(b)) }

// BenchmarkFinalBesideRelease runs two alliances of 15 nodes, one of the last release and one of
// this code. They publish by turns, so that both meet the same machine. Below 1 is better.
//
//	go test ./integration -run NONE -bench FinalBesideRelease -benchtime 300x
func BenchmarkFinalBesideRelease(b *testing.B) {
	finalBesideRelease(b, func(programs string) *alliance {
		a := onThisMachine(b, unhurried)
		a.programs = programs
		a.found(testenv.Size(3, 14))
		return a
	})
}

// BenchmarkFarApartBesideRelease is the same with TLS, and round trips of 100 ms between all nodes.
func BenchmarkFarApartBesideRelease(b *testing.B) {
	finalBesideRelease(b, func(programs string) *alliance {
		a := newCities(b, testenv.Size(3, 14), wire{delay: 50 * time.Millisecond}, unhurried).alliance
		a.programs = programs
		return a
	})
}

func finalBesideRelease(b *testing.B, found func(programs string) *alliance) {
	var alliances [2]*alliance
	var publish [2]func() time.Duration
	for i, programs := range []string{buildLastRelease(b), ""} {
		a := found(programs)
		a.begin()
		alliances[i], publish[i] = a, a.timedPublisher(b)
	}
	var took [2][]time.Duration
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i := (round + turn) % 2
			took[i] = append(took[i], publish[i]())
		}
	}
	for _, p := range []int{50, 99} {
		before, now := percentile(took[0], p), percentile(took[1], p)
		b.Logf("p%d: %v in the release, %v now", p, before, now)
		b.ReportMetric(float64(now)/float64(before), fmt.Sprintf("p%d-now/release", p))
	}
	b.ReportMetric(alliances[1].memory()/alliances[0].memory(), "memory-now/release")
}

// BenchmarkEngineBesideRelease runs the program in bench/ of the last release and of this code by
// turns, and prints the ratio of the medians of each figure of the engine and the node.
//
//	go test ./integration -run NONE -bench EngineBesideRelease -benchtime 5x -timeout 30m
func BenchmarkEngineBesideRelease(b *testing.B) {
	var programs [2]string
	for i, source := range []string{filepath.Join(buildLastRelease(b), "../integration/bench"), "bench"} {
		programs[i] = filepath.Join(b.TempDir(), "bench")
		if out, err := exec.Command("go", "-C", source, "build", "-trimpath", "-o", programs[i]).CombinedOutput(); err != nil {
			b.Fatalf("building %s: %v\n%s", source, err, out)
		}
	}
	var names []string
	figures := [2]map[string][]float64{{}, {}}
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i := (round + turn) % 2
			size := testenv.Size("-leaves 1024 -window 50ms -signed 640", "-leaves 300000")
			out, err := exec.Command(programs[i], strings.Fields("-subjects engine,node -rounds 1 -over 0 "+size)...).Output()
			noError(b, err)
			eachFigure(string(out), func(name string, value float64) {
				if !slices.Contains(names, name) {
					names = append(names, name)
				}
				figures[i][name] = append(figures[i][name], value)
			})
		}
	}
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\nfigure\trelease\tnow\tnow/release")
	for _, name := range names {
		if len(figures[0][name]) > 0 && len(figures[1][name]) > 0 {
			before, now := percentile(figures[0][name], 50), percentile(figures[1][name], 50)
			fmt.Fprintf(table, "%s\t%.6g\t%.6g\t%.2f\n", name, before, now, now/before)
		}
	}
	noError(b, table.Flush())
}

// BenchmarkIndexBesideRelease compares how long BenchmarkRegister takes to build its index, in the
// last release and in this code. It has 10,000 declarations, or with CITYPROOF_LONG=1 100,000.
//
//	go test ./integration -run NONE -bench IndexBesideRelease -benchtime 3x
func BenchmarkIndexBesideRelease(b *testing.B) {
	sources := [2]string{filepath.Join(buildLastRelease(b), "../internal/answers/index"), "../internal/answers/index"}
	var programs [2]string
	for i, source := range sources {
		programs[i] = filepath.Join(b.TempDir(), "index.test")
		if out, err := exec.Command("go", "-C", source, "test", "-c", "-vet=off", "-trimpath", "-o", programs[i]).CombinedOutput(); err != nil {
			b.Fatalf("building %s: %v\n%s", source, err, out)
		}
	}
	var took, used [2]float64
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i := (round + turn) % 2
			clock, processor := timeIndex(b, programs[i], sources[i])
			took[i], used[i] = took[i]+clock, used[i]+processor
		}
	}
	b.Logf("in all rounds: %.1f s in the release, %.1f s now", took[0], took[1])
	b.ReportMetric(took[1]/took[0], "time-now/release")
	b.ReportMetric(used[1]/used[0], "processor-now/release")
}

// timeIndex runs BenchmarkRegister only until it says in how many seconds it has built its index.
func timeIndex(b *testing.B, program, dir string) (clock, processor float64) {
	cmd := exec.Command(program, "-test.run=NONE", "-test.bench=Register$", "-test.v", fmt.Sprint("-test.short=", testing.Short()))
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "TMPDIR="+b.TempDir())
	out, err := cmd.StdoutPipe()
	noError(b, err)
	noError(b, cmd.Start())
	defer func() { _, _ = cmd.Process.Kill(), cmd.Wait() }()
	var said []string
	for lines := bufio.NewScanner(out); lines.Scan(); said = append(said, lines.Text()) {
		_, times, _ := strings.Cut(lines.Text(), "build: ")
		if _, err := fmt.Sscanf(times, "%f s, %f s", &clock, &processor); err == nil {
			return clock, processor
		}
	}
	b.Fatalf("the benchmark in %s built no index: %q", dir, said)
	return 0, 0
}

// eachFigure finds the first number in each row of bench's main table. Times are in milliseconds.
// A row that begins with a dash says more about the row above it, and gets that one's name too.
func eachFigure(report string, found func(name string, value float64)) {
	_, table, _ := strings.Cut(report, "## The table")
	table, _, _ = strings.Cut(table, "\n## ")
	row := regexp.MustCompile(`(?m)^\| (.+?) \|(?: – \|)? \**([\d,.]+)( µs)?`)
	above := ""
	for _, m := range row.FindAllStringSubmatch(table, -1) {
		name := m[1]
		if strings.HasPrefix(name, "–") {
			name = above + " " + name
		} else {
			above = name
		}
		value, err := strconv.ParseFloat(strings.ReplaceAll(m[2], ",", ""), 64)
		if err != nil {
			continue
		}
		if m[3] != "" {
			value /= 1000
		}
		found(name, value)
	}
}
