package integration_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
)

// newPortal serves a list of cameras, and returns its address and a function that makes the list longer.
func newPortal(t *testing.T) (address string, addCamera func()) {
	t.Helper()
	var added atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/traffic.csv" {
			http.NotFound(w, r)
			return
		}
		_, _ = fmt.Fprintln(w, "Camera,Location,Latitude,Longitude,Last modified")
		for n := range 3 + added.Load() {
			_, _ = fmt.Fprintf(w, "T-%d,Ring road %[1]d,52.35%[1]d,4.85%[1]d,2026-11-02\n", n+1)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL, func() { added.Add(1) }
}

// runTimers runs the commands of the guide's crontab and of its unit as those would: from another folder, without a
// terminal, and with hardly any environment. Each must publish a new camera, and give cron nothing to mail.
func (r *guideReader) runTimers(addCamera func()) {
	blocks, _ := readPage(r.t, "docs/keeping-current.md")
	command, ran := regexp.MustCompile(`(?m)^(?:(?:[\d*]+ ){5}|ExecStart=)(.+)$`), 0
	for _, b := range blocks {
		found := command.FindStringSubmatch(b.text)
		if found == nil {
			continue
		}
		addCamera()
		ran++

		for range 2 { // The second night changes nothing.
			job := exec.CommandContext(r.t.Context(), "/bin/sh", "-c", strings.ReplaceAll(found[1], "/srv/cameras", r.dir))
			job.Dir = "/"
			job.Env = []string{"PATH=" + filepath.Dir(cityproof) + ":/usr/bin:/bin", "HOME=" + r.t.TempDir()}
			if said, err := job.CombinedOutput(); err != nil || b.kind == "crontab" && len(said) > 0 {
				r.t.Errorf("%s: %s ends with %v, and writes\n%s", b.where, found[1], err, said)
			}
		}
		r.enter(b.where, typed{script: "cityproof show traffic-cameras --json --trust node/trust.json", answer: []string{fmt.Sprint("Ring road ", 3+ran)}}, "")
	}
	if ran != 2 {
		r.t.Errorf("the guide has %d recipes, want one for cron and one for systemd", ran)
	}
}
