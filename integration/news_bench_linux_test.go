package integration_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// newsPages are the pages that show updates. A parameter that the site does not know keeps each out of its cache.
var newsPages = map[string]string{"home": "/en/?uncached=1", "new": "/en/new?uncached=1"}

// BenchmarkNewsBesideRelease prints the processor time of the home page and of /new, and its ratio to
// that of the last release. Below 1 is better. The part "towns" serves the 196 Dutch towns with both
// programs. In the part "update", each has a node of its own, and has updated 3,000 systems there.
//
//	go test ./integration -run NONE -bench NewsBesideRelease -benchtime 1x -timeout 2h
func BenchmarkNewsBesideRelease(b *testing.B) {
	released, loads := buildLastRelease(b), testenv.Size(2, 1_000)
	compare := func(b *testing.B, ready func(i int) (cost func(path string) time.Duration)) {
		spent := [2]map[string]time.Duration{{}, {}}
		for b.Loop() {
			for i := range spent {
				cost := ready(i)
				for name, path := range newsPages {
					spent[i][name] += max(cost(path), time.Millisecond)
				}
			}
		}
		for name := range newsPages {
			b.ReportMetric(1000*spent[1][name].Seconds()/float64(b.N*loads), name+"-ms")
			b.ReportMetric(spent[1][name].Seconds()/spent[0][name].Seconds(), name+"-now/release")
		}
	}
	measure := func(pid int, load func()) time.Duration {
		load() // It parses the templates.
		awaitRest(b, pid)
		before := processorTime(b, pid)
		for range loads {
			load()
		}
		return processorTime(b, pid) - before
	}

	b.Run("towns", func(part *testing.B) {
		c, ids := dutchCountry(part, testenv.Size(2, 196))
		compare(part, func(i int) func(string) time.Duration {
			c.program = []string{filepath.Join(released, "cityproof-node"), cityproofNode}[i]
			for range 2 { // The first start dates the records, and builds this program's index.
				c.stop()
				c.start()
				for _, id := range ids {
					c.await("/"+id+"/log/final", "")
				}
				c.settle()
			}
			return func(path string) time.Duration { return measure(c.process().Pid, func() { c.await(path, "") }) }
		})
	})
	b.Run("update", func(part *testing.B) {
		nodes := []*member{updateLongSystems(part, released), updateLongSystems(part, "")}
		compare(part, func(i int) func(string) time.Duration {
			m := nodes[i]
			return func(path string) time.Duration {
				return measure(m.process().Pid, func() { awaitPage(part, m.url+path, "</main>") })
			}
		})
	})
}

// updateLongSystems returns a new node on which every row of a table has been reworded.
func updateLongSystems(b *testing.B, programs string) *member {
	m, table := loneWith(b, programs), longSystems(testenv.Size(30, 3_000))
	for name, text := range map[string]string{
		"cityproof.yaml": "city: " + city + "\nlanguage: en\ncountry: NL\naccountable: The city\n",
		"written.yaml":   longSystemsMapping,
		"systems.csv":    table,
	} {
		noError(b, os.WriteFile(m.a.file(name), []byte(text), 0o600))
	}
	update := []string{"import", "table", "systems.csv", "--update", "--reason", "The yearly review."}
	m.loneCommand(slices.Concat(update, []string{"--mapping", "written.yaml"})...)

	noError(b, os.WriteFile(m.a.file("systems.csv"), []byte(strings.ReplaceAll(table, ".,In use", " and more.,In use")), 0o600))
	m.loneCommand(update...)
	awaitRest(b, m.process().Pid)
	return m
}
