//go:build unix

package desk_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// BenchmarkDeskTable takes a spreadsheet from the upload to the page where one signs, and answers
// every question once for all rows. It prints the desk's processor time as a multiple of what
// validate takes for the same drafts (at most 10), and what ten times the rows cost (at most 12).
func BenchmarkDeskTable(b *testing.B) {
	rows := testenv.Size(3, 300)
	for _, kind := range []string{"algorithm", "camera"} {
		b.Run(kind, func(b *testing.B) {
			completeTable(b, kind, 3) // This loads the messages, templates and terms.
			var few, many deskCost
			for b.Loop() {
				few = completeTable(b, kind, rows)
				many = completeTable(b, kind, 10*rows)
			}
			b.ReportMetric(few.desk.Seconds(), "cpu-s/300-rows")
			b.ReportMetric(few.desk.Seconds()/few.validate.Seconds(), "x-validate/300-rows")
			b.ReportMetric(many.desk.Seconds()/many.validate.Seconds(), "x-validate/3000-rows")
			b.ReportMetric(many.desk.Seconds()/few.desk.Seconds(), "x-time/10x-rows")
		})
	}
}

// BenchmarkTablePage uploads a table of nine columns, and reads the page about it. It prints the
// processor time for 10,000 rows as a multiple of that for 1,000 (at most 10), and the page's bytes.
func BenchmarkTablePage(b *testing.B) {
	rows := testenv.Size(30, 1000)
	showTable(b, 30) // This loads the messages, templates and terms.
	var few, many time.Duration
	var fewBytes, manyBytes int
	for b.Loop() {
		used, size := showTable(b, rows)
		few += used
		fewBytes = size
		used, size = showTable(b, 10*rows)
		many += used
		manyBytes = size
	}
	b.ReportMetric(few.Seconds()/float64(b.N), "cpu-s/1000-rows")
	b.ReportMetric(many.Seconds()/few.Seconds(), "x-time/10x-rows")
	b.ReportMetric(float64(fewBytes), "bytes/1000-rows")
	b.ReportMetric(float64(manyBytes), "bytes/10000-rows")
}

func showTable(b *testing.B, rows int) (used time.Duration, size int) {
	meter, _ := startMeteredDesk(b)
	page := meter.open("bring").attach("Choose a file", "list.csv", nineColumns(rows))
	before := meter.used
	page.press("Continue").shows("Harbour Ltd", "Rows read")
	return meter.used - before, meter.lastSize
}

// deskCost is processor time.
type deskCost struct{ desk, validate time.Duration }

func completeTable(b *testing.B, kind string, rows int) (cost deskCost) {
	var sheet strings.Builder
	sheet.WriteString("Name;Summary;Start\n")
	for i := range rows {
		fmt.Fprintf(&sheet, "System %d;It serves district %d.;%d\n", i, i, 2000+i%20)
	}
	meter, dir := startMeteredDesk(b)
	meter.open("bring").attach("Choose a file", "list.csv", sheet.String()).press("Continue").
		fill("What kind of system", kind).press("Continue").finishTable().
		shows(say("desk.sign.button"))

	var out bytes.Buffer
	a := &app.App{Out: &out, Err: &out, Now: time.Now, Getenv: func(string) string { return dir }}
	const runs = 3 // One run is too short to be measured well.
	for range runs {
		cost.validate += processorTimeOf(b, func() {
			if cli.Main(b.Context(), a, []string{"validate", dir + "/list.yaml"}) != 0 {
				b.Fatal(&out)
			}
		}) / runs
	}
	cost.desk = meter.used
	return cost
}

// meteredDesk hands requests to a desk, and counts its processor time without the browser's.
type meteredDesk struct {
	b    *testing.B
	desk *desk.Desk
	used time.Duration
	// lastSize is how many bytes the last answer had.
	lastSize int
}

func startMeteredDesk(b *testing.B) (_ *meteredDesk, dir string) {
	dir = b.TempDir()
	write(b, dir, "cityproof.yaml", []byte("language: en\ncountry: NL\ncity: nl-kanaalstad\n"))
	town := towntest.Start(b)
	key := write(b, b.TempDir(), "officer.key", towntest.KeyFile(towntest.Officer()))
	d := desk.New(desk.Options{
		Host:      "desk.example",
		Folder:    dir,
		Access:    newOfficer(b, b.TempDir(), connect.OfficerOptions{Options: connect.Options{Node: town.URL, Trust: town.Trust}, Key: key}, nil),
		Workspace: shorthand.Workspace{City: "nl-kanaalstad", Language: "en", Country: "NL", Node: "https://node.example"},
	})
	return &meteredDesk{b: b, desk: d}, dir
}

func (m *meteredDesk) open(address string) *tab {
	page := &tab{t: m.b, url: &url.URL{}, client: &http.Client{Transport: m}}
	return page.visit(m.desk.URL() + address)
}

func (m *meteredDesk) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	sent := r.Clone(r.Context())
	sent.Host = r.URL.Host
	used := processorTimeOf(m.b, func() { m.desk.ServeHTTP(w, sent) })
	m.used += used
	m.lastSize = w.Body.Len()
	if testing.Verbose() {
		m.b.Log(r.Method, r.URL.Path[strings.LastIndex(r.URL.Path, "/"):], used, w.Body.Len(), "bytes")
	}
	answer := w.Result()
	answer.Request = r
	return answer, nil
}

func processorTimeOf(b *testing.B, f func()) time.Duration {
	now := func() time.Duration {
		var u syscall.Rusage
		must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	runtime.GC() // What came before must not be collected at the cost of f.
	before := now()
	f()
	return now() - before
}
