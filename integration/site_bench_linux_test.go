package integration_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// dutchCountry returns a pilot in which the first Dutch towns have published their rows of the national register, and their ids.
func dutchCountry(b *testing.B, towns int) (c *country, ids []string) {
	snapshot := testenv.Shared(b, "nl-algoritmeregister/algoritmes-2026-06-12.json")
	raw, err := os.ReadFile(snapshot)
	noError(b, err)
	var register struct {
		Algoritmes []struct{ Organisatie string }
	}
	noError(b, json.Unmarshal(raw, &register))
	names := map[string]bool{}
	for _, row := range register.Algoritmes {
		if strings.HasPrefix(row.Organisatie, "Gemeente ") {
			names[row.Organisatie] = true
		}
	}
	var rows strings.Builder
	table := csv.NewWriter(&rows)
	for _, name := range slices.Sorted(maps.Keys(names))[:towns] {
		noError(b, table.Write([]string{name, "office@town.example"}))
	}
	table.Flush()

	c = &country{pilotServer: newPilot(b)}
	c.start()
	for _, t := range c.inviteTowns(rows.String()) {
		c.run(t.City, "join-request", t.Link.Invitation, "--name", t.Name, "--plain", "--yes")
		settings := fmt.Sprintf("language: nl\ncountry: NL\naccountable: %q\ncontact: open@town.example\ncity: %s\nnode: %s\n", t.Name, t.City, t.Link.URL)
		noError(b, os.WriteFile(filepath.Join(c.home, t.City, "cityproof.yaml"), []byte(settings), 0o600))
		c.run(t.City, "import", "nl-algorithm-register", snapshot, "--only", t.Name, "--out", "drafts.jsonl")
		c.run(t.City, "publish", "drafts.jsonl", "--yes")
		ids = append(ids, t.City)
	}
	return c, ids
}

// BenchmarkSiteBesideRelease serves the 196 Dutch towns with this program and with release 0.6.0. It
// prints the processor time of the home page and of a city's first tab, and the peak of memory. A
// parameter that the site does not know keeps each page out of its cache.
//
//	go test ./integration -run NONE -bench SiteBesideRelease -benchtime 1x -timeout 1h
func BenchmarkSiteBesideRelease(b *testing.B) {
	released := filepath.Join(buildRelease(b, "6cd1ff18"), "cityproof-node")
	c, ids := dutchCountry(b, testenv.Size(2, 196))
	pages := testenv.Size(4, 2*len(ids))
	milliseconds := func(path func(i int) string) float64 {
		c.await(path(0), "") // It parses the templates, and waits for the rules.
		return 1000 / float64(pages) * c.cost(func() {
			for i := range pages {
				c.await(path(i)+"?uncached=1", "")
			}
		})
	}
	figures := func(program string) map[string]float64 {
		c.program = program
		for range 2 { // The first start dates the records, and builds this program's index.
			c.stop()
			c.start()
			for _, id := range ids {
				c.await("/"+id+"/log/final", "")
			}
			c.settle()
		}
		home := milliseconds(func(int) string { return "/en/" })
		city := milliseconds(func(i int) string { return "/en/cities/" + ids[i%len(ids)] })
		return map[string]float64{"home-ms": home, "city-ms": city, "MiB": c.peakMiB()}
	}
	for b.Loop() {
		ours, theirs := figures(cityproofNode), figures(released)
		for name, value := range ours {
			b.ReportMetric(value, name)
			b.ReportMetric(value/theirs[name], name+"/release")
		}
	}
}
