package integration_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// country is a pilot of invented towns, each of which has published five records.
type country struct {
	*pilotServer
	towns int
}

func (c *country) used() time.Duration { return processorTime(c.t, c.process().Pid) }

func (c *country) settle() { awaitRest(c.t, c.process().Pid) }

// cost returns the pilot's processor seconds for some work.
func (c *country) cost(work func()) float64 {
	c.settle()
	before := c.used()
	work()
	return max(c.used()-before, time.Millisecond).Seconds()
}

// run runs a command on somebody's own computer, and returns its processor seconds.
func (c *country) run(who string, args ...string) float64 {
	own := &place{dir: filepath.Join(c.home, who)}
	noError(c.t, os.MkdirAll(own.dir, 0o700))
	cmd := own.command(c.t.Context(), filepath.Join(filepath.Dir(c.program), "cityproof"), args...)
	if out, err := cmd.CombinedOutput(); err != nil {
		c.t.Fatalf("%q: %v\n%s", args, err, out)
	}
	return spentBy(cmd.ProcessState).cpu.Seconds()
}

// sideBySide does some work for each item, four at a time. It ends the test if any has failed.
func sideBySide[T any](t testing.TB, items []T, work func(T)) {
	var group errgroup.Group
	group.SetLimit(4)
	for _, item := range items {
		group.Go(func() error {
			if !t.Failed() {
				work(item)
			}
			return nil
		})
	}
	_ = group.Wait() // A failure is in t.
	if t.Failed() {
		t.FailNow()
	}
}

// grow adds towns, and returns what the invitation of one has cost the pilot.
func (c *country) grow(to int) float64 {
	var rows strings.Builder
	for ; c.towns < to; c.towns++ {
		fmt.Fprintf(&rows, "Town %d,office@town.example\n", c.towns+1)
	}
	var towns []invitees.Town
	cost := c.cost(func() { towns = c.inviteTowns(rows.String()) })
	sideBySide(c.t, towns, func(t invitees.Town) {
		c.run(t.City, "join-request", t.Link.Invitation, "--name", t.Name, "--plain", "--yes")
		settings := "language: en\ncountry: NL\naccountable: " + t.Name + "\ncontact: open@town.example\ncity: " + t.City + "\nnode: " + t.Link.URL + "\n"
		noError(c.t, os.WriteFile(filepath.Join(c.home, t.City, "cityproof.yaml"), []byte(settings), 0o600))
	})
	sideBySide(c.t, towns, func(t invitees.Town) { c.publishRows(t.City, "Meters", 5) })
	return cost / float64(len(towns))
}

func (c *country) publishRows(town, name string, n int) {
	rows := bytes.NewBufferString("Name,Status,Purpose,Vendor\n")
	for i := range n {
		fmt.Fprintf(rows, "%s %d,In use,Measuring the air in street %d,Oak Ltd\n", name, i, i)
	}
	noError(c.t, os.WriteFile(filepath.Join(c.home, town, name+".csv"), rows.Bytes(), 0o600))
	noError(c.t, os.WriteFile(filepath.Join(c.home, town, "public.yaml"), []byte(allRows), 0o600))
	c.run(town, "import", "table", name+".csv", "--mapping", "public.yaml", "--out", name)
	c.run(town, "publish", name, "--yes")
}

// restart returns the processor seconds until all towns are final again.
func (c *country) restart() float64 {
	c.stop()
	c.start()
	for i := range c.towns {
		c.await(fmt.Sprintf("/nl-town-%d/log/final", i+1), "")
	}
	c.settle()
	return c.used().Seconds()
}

// pages reads 30 pages that are in no cache.
func (c *country) pages(pattern string) float64 {
	return c.cost(func() {
		for i := range 30 {
			c.await(fmt.Sprintf(pattern, i%c.towns+1), "")
		}
	})
}

// quickPages reads 30 such pages in each language, so that one run of the garbage collector does not decide.
func (c *country) quickPages(pattern string) (seconds float64) {
	for language := range strings.FieldsSeq("en nl fr es ja ko zh ar") {
		c.await(fmt.Sprintf("/"+language+pattern, c.towns), "") // It loads the language.
		seconds += c.pages("/" + language + pattern)
	}
	return seconds
}

// peakMiB returns the most memory that the pilot has had.
func (c *country) peakMiB() (mib float64) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", c.process().Pid))
	noError(c.t, err)
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	_, err = fmt.Sscan(rest, &mib)
	noError(c.t, err)
	return mib / 1024
}

func (c *country) figures() map[string]float64 {
	c.restart() // It dates the new records.
	return map[string]float64{
		"start":  c.restart(),
		"board":  c.pages("/nl-town-%d/en/board"),
		"record": c.quickPages("/records/nl-town-%d/dep/1"),
		"town":   c.quickPages("/cities/nl-town-%d"),
		"audit":  c.run(fmt.Sprint("stranger", c.towns), "audit", "--root", c.root),
	}
}

// BenchmarkCountry prints how the processor time grows from 35 to 350 towns, and that of an
// invitation from around the 10th to the last ten. It ends with the memory after a crawl.
//
//	go test ./integration -run NONE -bench 'Country$' -benchtime 1x -timeout 1h
func BenchmarkCountry(b *testing.B) {
	for b.Loop() {
		c := &country{pilotServer: newPilot(b)}
		c.start()
		c.grow(testenv.Size(1, 5))
		early := c.grow(testenv.Size(2, 15))
		c.grow(testenv.Size(3, 35))
		small := c.figures()
		c.grow(testenv.Size(4, 340))
		b.ReportMetric(c.grow(testenv.Size(5, 350))/early, "invitation-growth")
		for name, seconds := range c.figures() {
			b.ReportMetric(seconds/small[name], name+"-growth")
			b.ReportMetric(seconds, name+"-s")
		}
		for i := range c.towns {
			for _, page := range []string{"sitemap.xml", "en/", "r/dep/1"} {
				c.await(fmt.Sprintf("/nl-town-%d/%s", i+1, page), "")
			}
		}
		b.ReportMetric(c.peakMiB(), "crawled-MiB")
	}
}
