package integration_test

import (
	"bufio"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// checkDemoHasAPast checks that the witnesses gave every statement of a stopped demo the day that the story names,
// and that the admissions came first.
func checkDemoHasAPast(t *testing.T, dir string) {
	t.Helper()
	x := index.Open(filepath.Join(dir, "xx-secretariat", "node", "data-index"), index.Options{})
	defer x.Close()
	const query = `SELECT min(logged_on = effective_on), count(DISTINCT logged_on) > 10,
		(SELECT max(logged_on) FROM membership WHERE n = 0) <= min(logged_on) FROM record_revision
		WHERE provenance = 'CITY_OWN'` // What --import adds today has no day until the next anchor.
	if got, err := x.Query(t.Context(), "", query, 1); err != nil || fmt.Sprint(got.Rows) != "[[1 1 1]]" {
		t.Errorf("%s = %v, %v, want three times 1", query, got, err)
	}
}

// watchedDemo is a demo whose lines are read as they come.
type watchedDemo struct {
	t     testing.TB
	cmd   *exec.Cmd
	lines *bufio.Scanner
}

func startDemo(t testing.TB, flags ...string) *watchedDemo {
	cmd := exec.CommandContext(t.Context(), cityproofNode, append([]string{"demo"}, flags...)...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay, cmd.Stderr = patience, t.Output()
	out, err := cmd.StdoutPipe()
	noError(t, err)
	noError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	return &watchedDemo{t, cmd, bufio.NewScanner(out)}
}

// prints waits for a line with a pattern, and returns the match.
func (d *watchedDemo) prints(pattern string) string {
	d.t.Helper()
	var said []string
	for ; d.lines.Scan(); said = append(said, d.lines.Text()) {
		if found := regexp.MustCompile(pattern).FindString(d.lines.Text()); found != "" {
			return found
		}
	}
	d.t.Fatalf("the demo ended without %q: %q", pattern, said)
	return ""
}

// stop presses Ctrl-C.
func (d *watchedDemo) stop(want int) {
	d.t.Helper()
	noError(d.t, d.cmd.Cancel())
	if err := d.cmd.Wait(); d.cmd.ProcessState.ExitCode() != want {
		d.t.Fatalf("the demo ended with %v, want exit code %d", err, want)
	}
}

const demoAddress, linkToRecord = `http://\S+`, `href="/en/records/`

func TestDemoShowsItsSiteWhileTheYearPlays(t *testing.T) {
	testenv.Long(t)
	flags, begun := []string{"--cities", "3", "--dir", t.TempDir()}, time.Now()
	d := startDemo(t, flags...)
	_, _, page := fetch(t, http.MethodGet, d.prints(demoAddress)+"en/records")
	contains(t, string(page), linkToRecord)
	day, err := time.Parse(time.DateOnly, string(regexp.MustCompile(`<time datetime="(.*?)"`).FindSubmatch(page)[1]))
	noError(t, err)
	daysTo := func(now time.Time) int { return int(now.Sub(day).Hours() / 24) }
	if want := fmt.Sprintf(`Days to go: (%d|%d)\.`, daysTo(begun), daysTo(time.Now())); !regexp.MustCompile(want).Match(page) {
		t.Errorf("the page of %v does not say %s", day, want)
	}
	d.stop(1)
	newPlace(t).refused([]string{"has not played its year to the end", "--dir"}, append([]string{"demo"}, flags...)...)
}

// checkDemoOutlivesAFailedCheck damages a receipt of a stopped demo of three cities.
func checkDemoOutlivesAFailedCheck(t *testing.T, dir string) {
	noError(t, os.WriteFile(filepath.Join(dir, "damaged.receipt"), []byte("{"), 0o600))
	newPlace(t).refused([]string{"damaged.receipt"}, "demo", "--once", "--cities", "3", "--dir", dir)
	d := startDemo(t, "--cities", "3", "--dir", dir)
	d.prints("A closing check FAILED")
	d.prints("Its home page is")
	if page := awaitPage(t, d.prints(demoAddress)+"en/records", "(?s).*"+linkToRecord); strings.Contains(page, "Days to go") {
		t.Error("the site says that the year still plays")
	}
	d.stop(1)
}
