package cli_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// BenchmarkQuietYear reads 13 cities of 200 declarations each, which then publish nothing for a
// year. Run it with -benchtime 1x. It prints the cost of each command as it goes, and reports:
//
//	search-aged/young   processor time of a later search, after the year and after two days
//	dossier/audit-bytes bytes fetched for a dossier about one city, and for a whole audit
//	audit-quiet/hourly  processor time of an audit, with two anchors a day and with 24
//	requests            of an audit of one log with 2,000 records
//	memory-year/tenth   peak memory of an audit, after the year and after a tenth of it
//	heap-year/tenth     the same for the heap alone, because the test's program is larger than the real one
//
// Each command has a process of its own, so its figures leave out the server. That does not compress.
func BenchmarkQuietYear(b *testing.B) {
	if job := os.Getenv(agedJobVar); job != "" {
		os.Exit(runAgedJob(b, job))
	}
	requests := requestsOfAnAudit(b)
	w := newAgedWorld(b, testenv.Size(4, 13))
	w.fill(w.Witnesses(), testenv.Size(50, 200))
	year := time.Duration(testenv.Size(100, 8760)) * time.Hour
	ask := func(name, home string, args ...string) agedCost {
		return w.measure(name, home, append(args, "--root", w.in("root.json"))...)
	}
	laterSearch := func(age string) agedCost {
		home := b.TempDir()
		ask("first search, "+age, home, "search", "camera")
		return ask("later search, "+age, home, "search", "camera")
	}

	w.pass(48 * time.Hour)
	ask("audit, young", b.TempDir(), "audit")
	young := laterSearch("young")
	for origin, l := range w.logs {
		w.quiet[origin] = l.GoOn(l.City, uint64(len(l.Entries)))
	}
	w.pass(year / 10)
	tenth := ask("audit, a tenth", b.TempDir(), "audit")
	w.pass(year - year/10)
	w.swap()
	quiet := ask("audit, quiet year", b.TempDir(), "audit")
	w.swap()
	hourly := ask("audit, hourly year", b.TempDir(), "audit")
	day := w.Now.AddDate(0, 0, -1).Format(time.DateOnly)
	dossier := ask("dossier, hourly year", b.TempDir(), "dossier", "nl-city1", "--absent", "gunshot detection", "--on", day, "--out", w.in("d.html"))
	aged := laterSearch("hourly year")

	b.ReportMetric(0, "ns/op")
	b.ReportMetric(aged.seconds/young.seconds, "search-aged/young")
	b.ReportMetric(dossier.megabytes/hourly.megabytes, "dossier/audit-bytes")
	b.ReportMetric(quiet.seconds/hourly.seconds, "audit-quiet/hourly")
	b.ReportMetric(requests, "requests")
	b.ReportMetric(hourly.peakKiB/tenth.peakKiB, "memory-year/tenth")
	b.ReportMetric(hourly.heapKiB/tenth.heapKiB, "heap-year/tenth")
}

var beside = flag.String("beside", "", "the `commit` that benchmarks take for the last release")

// BenchmarkQuietYearBesideRelease has the last release and this code read the hourly year of
// BenchmarkQuietYear by turns, each time with an empty cache. Run it with -benchtime 1x. It reports
// ratios of processor time, so below 1 is better.
func BenchmarkQuietYearBesideRelease(b *testing.B) {
	release := buildReleaseTests(b)
	w := newAgedWorld(b, testenv.Size(4, 13))
	w.fill(w.Witnesses(), testenv.Size(50, 200))
	w.pass(time.Duration(testenv.Size(100, 8760)) * time.Hour)

	b.ReportMetric(0, "ns/op")
	yesterday := w.Now.AddDate(0, 0, -1).Format(time.DateOnly)
	for _, job := range []struct {
		name string
		args []string
	}{
		{"audit", []string{"audit"}},
		{"dossier", []string{"dossier", "nl-city1/dep/1"}},
		{"absence", []string{"dossier", "nl-city1", "--absent", "gunshot detection", "--on", yesterday}},
		{"search", []string{"search", "camera"}},
		{"scores", []string{"scores"}},
	} {
		name := job.name
		args := func() []string {
			all := slices.Concat(job.args, []string{"--root", w.in("root.json")})
			if all[0] == "dossier" {
				all = append(all, "--out", filepath.Join(b.TempDir(), "d.html"))
			}
			return all
		}
		before := w.measureIn(release, name+", last release", b.TempDir(), args()...)
		now := w.measure(name+", this code", b.TempDir(), args()...)
		b.ReportMetric(now.seconds/before.seconds, name+"/release")
	}
}

// buildReleaseTests builds this package's tests at the last release. They can run a command by
// the world's clock, which the release's own programs can't.
func buildReleaseTests(b *testing.B) (program string) {
	commit := *beside
	if commit == "" {
		surfaces, err := filepath.Glob(filepath.Join(testenv.Root(b), "integration/testdata/frozen/release-*/surface"))
		if err != nil || len(surfaces) != 1 {
			b.Fatalf("the last release's surface = %q, %v, want one", surfaces, err)
		}
		commit = strings.TrimPrefix(filepath.Base(filepath.Dir(surfaces[0])), "release-")
	}

	program = filepath.Join(b.TempDir(), "release.test")
	build := exec.CommandContext(b.Context(), "go", "-C", testenv.Source(b, commit), "test", "-c", "-trimpath", "-buildvcs=false",
		"-vet=off", "-ldflags=-w", "-o", program, "./internal/cli")
	if out, err := build.CombinedOutput(); err != nil {
		b.Fatalf("building %s: %v\n%s", commit, err, out)
	}
	return program
}

func requestsOfAnAudit(b *testing.B) float64 {
	w := newAgedWorld(b, 4)
	w.fill(w.Witnesses()[:1], testenv.Size(50, 2000))
	trust, err := receipt.TrustIn(w.Roster.Member("nl-city1"))
	must(b, err)
	file, err := trust.Format()
	must(b, err)
	return w.measure("audit, one log", b.TempDir(), "audit", w.url+"/nl-city1", "--trust", write(b, w.dir, "trust.json", file)).requests
}

// agedWorld is a world that serves bundles of bodies, and counts what it serves.
type agedWorld struct {
	*world
	quiet          map[string]*alliancetest.Log // the same logs, had they set anchor.quiet
	sent, requests atomic.Int64
}

func newAgedWorld(b *testing.B, cities int) *agedWorld {
	w := &agedWorld{world: &world{t: b, dir: b.TempDir(), logs: map[string]*alliancetest.Log{}}, quiet: map[string]*alliancetest.Log{}}
	server := httptest.NewServer(w)
	b.Cleanup(server.Close)
	w.url = server.URL
	var members []*alliancetest.City
	for i := range cities {
		members = append(members, w.city(fmt.Sprint("nl-city", i+1)))
	}
	w.Alliance = alliancetest.Found(b, members...)
	w.Next(func(d *root.Draft) { d.Terms.Registry.URL = w.url + "/registry" })
	file, err := w.Root.Format()
	must(b, err)
	write(b, w.dir, "root.json", file)
	return w
}

func (w *agedWorld) fill(cities []*alliancetest.City, each int) {
	for _, l := range citiestest.Fill(w.t, w.Alliance, cities, each) {
		w.logs[w.Cities[l.City].Origin] = l.Source.(*alliancetest.Log)
	}
}

func (w *agedWorld) swap() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.logs, w.quiet = w.quiet, w.logs
}

func (w *agedWorld) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	answer := httptest.NewRecorder()
	if prefix, name, ok := strings.Cut(r.URL.Path, "/bodies/bundle/"); ok {
		_, _ = answer.Write(w.bodies(prefix, name))
	} else {
		w.world.ServeHTTP(answer, r)
	}
	w.requests.Add(1)
	w.sent.Add(int64(answer.Body.Len()))
	maps.Copy(rw.Header(), answer.Header())
	rw.WriteHeader(answer.Code)
	_, _ = answer.Body.WriteTo(rw)
}

// bodies returns a bundle of bodies of the log below a prefix. It is empty if there is none.
func (w *agedWorld) bodies(prefix, name string) []byte {
	w.mu.Lock()
	defer w.mu.Unlock()
	log := w.Registry
	for origin, l := range w.logs {
		if prefix == "/"+l.City.ID+"/log" || strings.HasSuffix(prefix, client.MirrorURL("", origin)) {
			log = l
		}
	}
	id, _ := tile.ParsePath("tile/entries/" + name)
	entries, _ := log.Bundle(w.t.Context(), id.Index, id.Width)
	return entry.Bundled(entries, func(f entry.File) []byte { return log.Files[f.Sum] })
}

// pass lets all logs write their anchors for a time, side by side. A bare quorum signs the cities'.
func (w *agedWorld) pass(d time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	from, to := w.Now, w.Now.Add(d)
	var all sync.WaitGroup
	anchor := func(l *alliancetest.Log, quiet time.Duration, by []*alliancetest.City, add func([]byte)) {
		signers := l.City.Log(w.t)[:1]
		for _, c := range by {
			signers = append(signers, c.Witness(w.t))
		}
		s := logtime.Schedule{Origin: l.City.Origin, Interval: time.Hour, Quiet: quiet}
		all.Go(func() {
			for at := s.Next(from, from, false); !at.After(to); at = s.Next(at, at, false) {
				add(w.sign(l, at, signers))
			}
		})
	}
	anchor(w.Registry, 0, w.Witnesses(), func(note []byte) { w.Put(note) })
	for quiet, logs := range map[time.Duration]map[string]*alliancetest.Log{0: w.logs, logtime.MaxQuiet: w.quiet} {
		for _, l := range logs {
			anchor(l, quiet, w.Witnesses()[:w.Root.Terms.Quorum], func(note []byte) { l.Append(note) })
		}
	}
	all.Wait()
	w.Now = to
}

// sign is Alliance.Final without the cost of making keys and an ML-DSA signature each time.
func (w *agedWorld) sign(l *alliancetest.Log, at time.Time, signers []*checkpoint.Signer) []byte {
	size, hash := l.Head()
	text, err := checkpoint.FormatCheckpoint(checkpoint.Checkpoint{Origin: l.City.Origin, Size: size, Root: hash})
	note := &checkpoint.Note{Text: text, Sigs: make([]checkpoint.Signature, len(signers))}
	for i := 0; i < len(signers) && err == nil; i++ {
		note.Sigs[i], err = signers[i].Sign(text, at)
	}
	must(w.t, err)
	b, err := checkpoint.FormatNote(note)
	must(w.t, err)
	return b
}

// agedJobVar holds an agedJob, as JSON, in the process that runs it.
const agedJobVar = "CITYPROOF_AGED_JOB"

type agedJob struct {
	Args          []string
	Now           time.Time
	Home, Figures string
}

type agedCost struct{ seconds, heapKiB, peakKiB, megabytes, requests float64 }

// measure runs a command, which must succeed, and prints its cost.
func (w *agedWorld) measure(name, home string, args ...string) agedCost {
	self, err := os.Executable()
	must(w.t, err)
	return w.measureIn(self, name, home, args...)
}

// measureIn is measure with the program of this package's tests at any commit.
func (w *agedWorld) measureIn(program, name, home string, args ...string) (c agedCost) {
	figures := filepath.Join(w.t.TempDir(), "figures")
	job, err := json.Marshal(agedJob{args, w.Now, home, figures})
	must(w.t, err)
	cmd := exec.CommandContext(w.t.Context(), program, "-test.run=NONE", "-test.bench=^BenchmarkQuietYear$")
	cmd.Env = append(os.Environ(), agedJobVar+"="+string(job), "TMPDIR="+w.t.TempDir())
	if out, err := cmd.CombinedOutput(); err != nil {
		w.t.Fatalf("%s: %v\n%s", name, err, out)
	}
	text, err := os.ReadFile(figures)
	must(w.t, err)
	_, err = fmt.Sscan(string(text), &c.seconds, &c.heapKiB, &c.peakKiB)
	must(w.t, err)
	c.megabytes, c.requests = float64(w.sent.Swap(0))/1e6, float64(w.requests.Swap(0))
	entries := 0
	for _, l := range w.logs {
		entries += len(l.Entries)
	}
	fmt.Printf("%-26s %7.2f s %7.2f MB %5.0f requests %4.0f MiB (heap %.0f); entries: %d of cities, %d of the registry\n",
		name, c.seconds, c.megabytes, c.requests, c.peakKiB/1024, c.heapKiB/1024, entries, w.Roster.Size())
	return c
}

// runAgedJob runs a command, and writes down its processor time and its peak memory.
func runAgedJob(b *testing.B, text string) (code int) {
	var job agedJob
	must(b, json.Unmarshal([]byte(text), &job))
	debug.SetGCPercent(100) // as in the real command
	used := func() float64 {
		var u syscall.Rusage
		must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return float64(u.Utime.Nano()+u.Stime.Nano()) / 1e9
	}
	a := &app.App{Out: os.Stdout, Err: os.Stderr, Now: func() time.Time { return job.Now }, Getenv: func(name string) string {
		if name == "HOME" || strings.HasPrefix(name, "XDG_") {
			return job.Home
		}
		return ""
	}}
	before := used()
	code = cli.Main(b.Context(), a, job.Args)
	status, err := os.ReadFile("/proc/self/status") // The peak of Getrusage includes the parent's.
	must(b, err)
	_, peak, _ := bytes.Cut(status, []byte("VmHWM:"))
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	must(b, os.WriteFile(job.Figures, fmt.Appendf(nil, "%f %d %s", used()-before, memory.HeapSys>>10, peak), 0o600))
	return code
}
