package web

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkBesideDatasette serves the same file through this package and through Datasette. The
// file has 10,000 declarations, or with CITYPROOF_LONG=1 100,000.
//
// Before each of our pages a city publishes a system, so no cache has the page. The benchmark fails
// unless that first response shows the system and has current marks. Datasette answers from a file
// that never changes, and has answered the same request before. All times are medians.
//
//	go test ./internal/serve/web -run NONE -bench BesideDatasette -benchtime 15x -v
//	go test ./internal/serve/web -run NONE -bench 'BesideDatasette/(record|search|box)' -benchtime 15x -v
func BenchmarkBesideDatasette(b *testing.B) {
	program, err := exec.LookPath("datasette")
	testenv.Require(b, "datasette", err == nil, "the program datasette")
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // as in a node
	register := citiestest.NewRegister(b, testenv.Size(4, testenv.Pick(20, 200)))
	address, theirTime := startDatasette(b, program, register.Original)
	theirs := address + "/index"
	heapBefore, _ := idleMemory(b)
	ours := startSite(b, register)

	const facets = "/record_revision?_facet=city&_facet=kind&_facet=operation&_facet=provenance"
	word := citiestest.Word(200)
	search := facets + "&_fts_table=search&_fts_pk=id&_search=" + word
	// Datasette is told the other words, which our search must find out.
	widened := facets + "&_fts_table=search&_fts_pk=id&_searchmode=raw&_search=" + url.QueryEscape("parking OR parkeer* OR stationnement")
	for _, c := range []struct {
		name, ours, theirs string
		goal               float64 // times as fast
	}{
		{"list", "/records", facets, 8},
		{"search", "/records?q=" + word, search, 4},
		{"box", "/search?q=" + word, search, 4},
		{"widened", "/records?q=parking", widened, 2},
		{"record", "/records/KEY", "/record_revision/" + ours.someID(b), 2},
		{"home", "/", facets, 5},
		{"city", "/cities/nl-city1", facets, 5},
		{"compare", "/compare", facets, 5},
		{"shared", "/shared", "?sql=" + url.QueryEscape(sharedNamesSQL), 5},
	} {
		b.Run(c.name, func(b *testing.B) {
			word := word
			if c.theirs == widened {
				word = "parking"
			}
			timedGet(b, theirs+c.theirs)
			ours.afterWrite(b, c.ours, word) // A process parses templates and messages only once.
			var our, used, their, theyUsed, visible []time.Duration
			for b.Loop() {
				t := ours.afterWrite(b, c.ours, word)
				before := theirTime()
				_, took := timedGet(b, theirs+c.theirs)
				theyUsed = append(theyUsed, theirTime()-before)
				our, used = append(our, t.response), append(used, t.processor)
				their, visible = append(their, took), append(visible, t.sinceWrite)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(medianMS(our), "ours-ms")
			b.ReportMetric(medianMS(used), "ours-cpu-ms")
			b.ReportMetric(medianMS(their), "datasette-ms")
			b.ReportMetric(medianMS(theyUsed), "datasette-cpu-ms")
			b.ReportMetric(medianMS(their)/medianMS(our), "times-as-fast")
			b.ReportMetric(c.goal, "times-wanted")
			b.ReportMetric(medianMS(visible), "visible-after-ms")
		})
	}
	heap, resident := idleMemory(b)
	b.Logf("idle: the index and the site hold %.1f MiB of heap, and the process has %.0f MiB resident", heap-heapBefore, resident)
}

// sharedNamesSQL gives the first part of /shared: a city answers by its systems that are nearest to use,
// and each name comes with its commonest spelling and description. It leaves out the page's totals.
const sharedNamesSQL = `WITH system AS MATERIALIZED (
  SELECT k.id, k.name_key, k.description_key, r.city, r.name,
    CASE WHEN instr(a.facets, '|status=IN_USE|') OR instr(a.facets, '|status=PILOT|') THEN 0 WHEN instr(a.facets, '|status=RETIRED|') THEN 2 ELSE 1 END AS stage,
    CASE WHEN instr(a.facets, '|assessed=NO|') THEN 0 WHEN instr(a.facets, '|assessed=YES|') THEN 2 ELSE 1 END AS assessed
  FROM likeness k CROSS JOIN answer a ON a.kind = 'deployment' AND a.id = k.id CROSS JOIN record_revision r ON r.id = k.id
  WHERE a.known_until = '9999-12-31' AND k.name_key IS NOT NULL
), speaker AS (SELECT name_key, min(stage * 3 + assessed) % 3 AS assessed FROM system GROUP BY name_key, city
), shared AS (
  SELECT name_key, count(*) AS cities, sum(assessed = 2) AS yes, sum(assessed = 0) AS no, sum(assessed = 1) AS not_said
  FROM speaker GROUP BY name_key HAVING cities > 1 ORDER BY cities DESC, name_key LIMIT 20
)
SELECT (SELECT name FROM system s WHERE s.name_key = shared.name_key GROUP BY name ORDER BY count(DISTINCT city) DESC LIMIT 1) AS name,
  cities, yes AS assessed_yes, no AS assessed_no, not_said AS assessed_not_said,
  (SELECT substr(CAST(json AS TEXT) ->> '$.deployment.summary.texts[0].value', 1, 220) FROM body WHERE id = (
    SELECT min(id) FROM system s WHERE s.name_key = shared.name_key GROUP BY description_key ORDER BY count(DISTINCT city) DESC LIMIT 1)) AS description
FROM shared`

// busySite is the site of a register in which a city keeps publishing.
type busySite struct {
	*Site
	register *citiestest.Register
	url      string
	writes   int
	judged   chan struct{} // has an element when the judge has finished some work
}

// startSite wires an index, its judge and a site as a node does.
func startSite(b *testing.B, r *citiestest.Register) *busySite {
	x := index.Open(r.Dir, r.Options())
	judge := rulebook.New(x, rulebook.Options{Limit: JudgingLimit})
	members := func() *roster.Roster { return r.Logs[0].Roster }
	site := New(x, Options{City: "nl-city1", Root: members().Root, Roster: members, Judge: judge, Now: r.Options().Now})
	s := &busySite{Site: site, register: r, judged: make(chan struct{}, 1)}
	var keeper sync.WaitGroup
	keeper.Go(func() {
		judge.Keep(b.Context(), func(context.Context, time.Duration) {
			select {
			case s.judged <- struct{}{}:
			default:
			}
		})
	})
	server := httptest.NewServer(s.Site)
	b.Cleanup(func() {
		server.Close()
		keeper.Wait()
		_ = x.Close()
	})
	s.url = server.URL
	start := time.Now()
	s.catchUp(b)
	b.Logf("after the start, all marks took %.1f s", time.Since(start).Seconds())
	timedGet(b, s.url+duties.TrendPattern+"?city=nl-city1") // This waits for the trend that the city's page shows.
	return s
}

// catchUp does what a node does when a log has news, and waits for the marks. A node also pauses for
// 0.2 s after each such step, so a write that closely follows another shows that much later.
func (s *busySite) catchUp(b *testing.B) {
	for more := true; more; {
		var err error
		if more, err = s.index.Step(b.Context(), s.register.Logs); err != nil {
			b.Fatal(err)
		}
	}
	s.judge.Tell()
	for {
		report, err := s.judge.Kept(b.Context(), glance)
		if err != nil {
			b.Fatal(err)
		}
		if !report.Stale && !report.Unfinished {
			return
		}
		<-s.judged
		time.Sleep(time.Millisecond) // While a costly account rests, the judge returns at once.
	}
}

// someID returns the id of a deployment's revision.
func (s *busySite) someID(b *testing.B) (id string) {
	err := s.index.Read(b.Context(), "", func(v *index.View) error {
		r, err := v.Record(b.Context(), "nl-city3/dep/17")
		if err == nil {
			id = strconv.FormatInt(r.ID, 10)
		}
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return id
}

// timing is what the first response after a write took.
type timing struct {
	response, processor time.Duration
	sinceWrite          time.Duration // with indexing and judging
}

// afterWrite publishes a system with a word in its name, and asks for a page. In the path, KEY
// stands for the new record.
func (s *busySite) afterWrite(b *testing.B, path, word string) timing {
	s.writes++
	name := fmt.Sprintf("%s system%d", strings.Repeat(word+" ", 3), s.writes)
	key := s.register.Publish(name)
	start := time.Now()
	s.catchUp(b)
	used := processorTime()
	page, response := timedGet(b, s.url+strings.ReplaceAll(path, "KEY", key))
	t := timing{response, processorTime() - used, time.Since(start)}
	shown := fmt.Sprint("system", s.writes)
	if path == "/compare" { // It has only the number of systems, which is the new record's.
		shown = ">" + key[strings.LastIndexByte(key, '/')+1:] + "<"
	}
	systems, _ := strconv.Atoi(key[strings.LastIndexByte(key, '/')+1:])
	switch path { // These pages count the new system, and need not list it.
	case "/", "/shared": // Every log began with as many systems as the first.
		shown = words.English().Number((systems-s.writes)*len(s.register.Logs)+s.writes) + " systems"
	case "/cities/nl-city1":
		shown = words.English().Number(systems) + " systems"
	}
	if !bytes.Contains(page, []byte(shown)) {
		b.Fatalf("%s does not show %q", path, shown)
	}
	if bytes.Contains(page, []byte(`id="counting"`)) {
		b.Fatalf("the marks of %s are behind the index", path)
	}
	return t
}

// startDatasette serves a file, and returns the server's address and a clock of its processor time.
func startDatasette(b *testing.B, program, file string) (string, func() time.Duration) {
	server := exec.CommandContext(b.Context(), program, "serve", "--immutable", file, "--port", "0",
		"--setting", "suggest_facets", "off",
		"--setting", "facet_time_limit_ms", "20000", // It would leave out a facet after 200 ms.
		"--setting", "sql_time_limit_ms", "20000")
	messages, err := server.StderrPipe()
	if err == nil {
		err = server.Start()
	}
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = server.Wait() }) // The context has ended it.
	used := func() time.Duration {
		var t unix.Timespec
		clock := int32(^server.Process.Pid<<3 | 2) // as clock_getcpuclockid(3) makes it
		if err := unix.ClockGettime(clock, &t); err != nil {
			b.Error(err)
		}
		return time.Duration(t.Nano())
	}
	var said string
	for lines := bufio.NewScanner(messages); lines.Scan(); {
		if address := regexp.MustCompile(`http://127\.0\.0\.1:\d+`).FindString(lines.Text()); address != "" {
			return address, used
		}
		said += lines.Text() + "\n"
	}
	b.Fatalf("datasette did not start:\n%s", said)
	return "", nil
}

// timedGet returns a page, and the time until its last byte was unpacked.
func timedGet(b *testing.B, address string) ([]byte, time.Duration) {
	request, err := http.NewRequestWithContext(b.Context(), http.MethodGet, address, nil)
	if err != nil {
		b.Fatal(err)
	}
	start := time.Now()
	r, err := http.DefaultClient.Do(request)
	if err != nil {
		b.Fatal(err)
	}
	defer r.Body.Close()
	page, err := io.ReadAll(r.Body)
	took := time.Since(start)
	if err != nil || r.StatusCode != http.StatusOK {
		b.Fatalf("GET %s = %s, %v", address, r.Status, err)
	}
	return page, took
}

func medianMS(times []time.Duration) float64 {
	return slices.Sorted(slices.Values(times))[len(times)/2].Seconds() * 1000
}

// idleMemory returns the live heap and the resident memory in MiB.
func idleMemory(b *testing.B) (heap, resident float64) {
	runtime.GC() // A sync.Pool is empty only after the second collection.
	debug.FreeOSMemory()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	status, err := os.ReadFile("/proc/self/status")
	if err == nil {
		_, line, _ := strings.Cut(string(status), "VmRSS:")
		_, err = fmt.Sscan(line, &resident)
	}
	if err != nil {
		b.Fatal(err)
	}
	return float64(stats.HeapAlloc) / (1 << 20), resident / (1 << 10)
}
