package integration_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkOfficerBesideRelease measures what the officer of a town with 3,000 systems waits for, with the
// last release and with this code. Each has a pilot of its own. It prints the processor time of the desk or
// the command together with the pilot's, and its ratio to that of the release. Below 1 is better.
//
//	go test ./integration -run NONE -bench OfficerBesideRelease -benchtime 3x -timeout 1h
func BenchmarkOfficerBesideRelease(b *testing.B) {
	rows := testenv.Size(10, 3_000)
	towns := [2]*largeTown{emptyTown(b, buildLastRelease(b), rows), emptyTown(b, "", rows)}
	isSigned := false
	b.Run("signing", func(b *testing.B) {
		for b.Loop() {
			if !isSigned { // A town signs its table only once.
				towns[0].signAtDesk()
				towns[1].signAtDesk()
			}
			isSigned = true
		}
		reportEfforts(b, [2]effort{towns[0].signing, towns[1].signing}, 1)
	})
	if !isSigned { // That part was left out, and this way is quicker.
		towns[0].signByCommand()
		towns[1].signByCommand()
	}

	byTurns := func(name string, work func(town *largeTown, round int) effort) {
		b.Run(name, func(b *testing.B) {
			var sums [2]effort
			for round := 0; b.Loop(); round++ {
				for turn := range 2 {
					i := (round + turn) % 2
					sums[i].add(work(towns[i], round))
				}
			}
			reportEfforts(b, sums, b.N)
		})
	}

	// On a busy machine the release's desk gives up on its node. What it has spent until then counts.
	click := func(town *largeTown, page, want string) effort {
		if town == towns[0] {
			want = ""
		}
		return town.click(page, want)
	}
	home := func(town *largeTown, _ int) effort { return click(town, "/", "Nothing is late") }
	for _, town := range towns {
		home(town, 0) // The first click builds the index.
	}
	byTurns("my-desk", home)
	byTurns("change-page", func(town *largeTown, round int) effort {
		n := round%rows + 1
		return click(town, fmt.Sprint("/change/dep/", n), nameInRow(n))
	})
	byTurns("unchanged-update", func(town *largeTown, _ int) effort {
		return town.byCommand(fmt.Sprintf(" %d unchanged", rows), "import", "table", largeTable, "--update", "--yes")
	})

	erased := map[*largeTown]int{}
	byTurns("erasing-words", func(town *largeTown, _ int) effort {
		erased[town]++
		return town.byCommand("The erasure is in the log", "erase", fmt.Sprint("dep/", erased[town]), "--keep-without", nameInRow(erased[town]),
			"--all-revisions", "--ground", "personal_data", "--authority", "Privacy office", "--reason", "It named a resident.", "--yes")
	})
}

// nameInRow returns the words of a row's name that no other row has. The first row is 1.
func nameInRow(n int) string {
	name, _, _ := strings.Cut(strings.Split(longSystems(n), "\n")[n], ",")
	return strings.TrimPrefix(name, "Check ")
}

func (e *effort) add(more effort) {
	e.own += more.own
	e.node += more.node
	e.requests += more.requests
	e.peak = max(e.peak, more.peak)
}

// reportEfforts prints the sums of some rounds with the release and with this code.
func reportEfforts(b *testing.B, sums [2]effort, rounds int) {
	n := float64(rounds)
	release, now := (sums[0].own + sums[0].node).Seconds(), (sums[1].own + sums[1].node).Seconds()
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(now/max(release, 0.01), "processor-now/release")
	b.ReportMetric(now/n, "cpu-s")
	b.ReportMetric(sums[1].node.Seconds()/n, "node-cpu-s")
	b.ReportMetric(release/n, "release-cpu-s")
	b.ReportMetric(float64(sums[1].requests)/n, "requests")
	b.ReportMetric(float64(sums[0].requests)/n, "release-requests")
	if sums[1].peak > 0 {
		b.ReportMetric(float64(sums[1].peak>>20), "peak-MiB")
	}
}
