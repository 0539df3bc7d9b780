package integration_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// checkDemoHasAPast checks that the witnesses gave every statement of a stopped demo the day that the story names,
// and that the admissions came first.
func checkDemoHasAPast(t *testing.T, dir string) {
	t.Helper()
	x := index.Open(filepath.Join(dir, "xx-secretariat", "node", "data-index"), index.Options{})
	defer x.Close()
	const query = `SELECT min(logged_on = effective_on), count(DISTINCT logged_on) > 10,
		(SELECT max(logged_on) FROM membership WHERE n = 0) <= min(logged_on) FROM record_revision`
	if got, err := x.Query(t.Context(), "", query, 1); err != nil || fmt.Sprint(got.Rows) != "[[1 1 1]]" {
		t.Errorf("%s = %v, %v, want three times 1", query, got, err)
	}
}

// BenchmarkDemo runs the whole demo with go run. It also stops the nodes, so the home page is up a little earlier.
func BenchmarkDemo(b *testing.B) {
	run := func(args ...string) *exec.Cmd {
		cmd := exec.CommandContext(b.Context(), "go", append([]string{"run", "../cmd/cityproof-node"}, args...)...)
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %v\n%s", cmd, err, out)
		}
		return cmd
	}
	run("version") // This warms the build cache.
	for b.Loop() {
		used := run("demo", "--once").ProcessState
		b.ReportMetric((used.UserTime() + used.SystemTime()).Seconds(), "cpu-s/op")
	}
}
