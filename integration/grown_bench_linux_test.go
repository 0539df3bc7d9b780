package integration_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// untilFinal returns the median time from an officer's command until the host has a final head over her record.
func (c *country) untilFinal(fingerprint string) float64 {
	var all []float64
	for i := range min(c.towns, 9) {
		town := fmt.Sprint("nl-town-", i+1)
		c.run(town, "use", c.url, "--fingerprint", fingerprint)
		// Her first command reads the registry, and later ones only what is new there.
		for _, word := range []string{"first", "timed"} {
			noError(c.t, os.WriteFile(filepath.Join(c.home, town, word+".yaml"), []byte(notice("Report on the "+word+".")), 0o600))
		}
		c.run(town, "publish", "first.yaml", "--yes", "--final")
		time.Sleep(time.Second)
		begun := time.Now()
		c.run(town, "publish", "timed.yaml", "--yes", "--final")
		all = append(all, time.Since(begun).Seconds())
	}
	slices.Sort(all)
	return all[len(all)/2]
}

func grownFigures(b *testing.B, towns int) map[string]float64 {
	c := &country{pilotServer: newPilot(b)}
	c.start()
	c.grow(towns)
	g := c.findPartners()
	g.draft(0)
	g.complete()
	witness := &country{pilotServer: g.partners[0].pilotServer}
	rest := testenv.Size(time.Second, time.Minute)
	time.Sleep(rest)
	figures := map[string]float64{"idle-cores": witness.cost(func() { time.Sleep(rest) }) / rest.Seconds()}
	figures["final-s"] = c.untilFinal(g.fingerprint())
	figures["witness-MiB"], figures["host-MiB"] = witness.peakMiB(), c.peakMiB()
	c.kill()
	for _, f := range g.partners {
		f.kill()
	}
	return figures
}

// BenchmarkGrownCountry makes pilots of 10 and of 200 towns alliances with four witnesses. It prints the
// larger one's figures, and their ratios to those of the smaller.
func BenchmarkGrownCountry(b *testing.B) {
	for b.Loop() {
		small := grownFigures(b, testenv.Size(1, 10))
		for name, value := range grownFigures(b, testenv.Size(2, 200)) {
			b.ReportMetric(value, name)
			b.ReportMetric(value/small[name], name+"-growth")
		}
	}
}
