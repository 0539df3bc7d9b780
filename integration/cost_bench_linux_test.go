package integration_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkTestsBesideRelease compares the processor time of go test ./... in the last release and
// in this code. Each run has Go's default settings, and a build cache that holds only the programs.
// The two run at the same time, because a shared machine's speed drifts from one minute to the next.
//
//	go test ./integration -run NONE -bench TestsBesideRelease -benchtime 1x -timeout 2h -v
func BenchmarkTestsBesideRelease(b *testing.B) {
	programs := testenv.Size("./internal/tlog/proof", "./cmd/...")
	tests := testenv.Size("./internal/tlog/policy", "./...")
	today := testenv.Root(b)
	release := testenv.Source(b, lastRelease(b))
	noError(b, os.Symlink(filepath.Join(today, "../shared"), filepath.Join(release, "../shared"))) // Both get the same data.

	goCommand := func(source, cache string, args ...string) float64 {
		cmd := exec.CommandContext(b.Context(), "go", args...)
		cmd.Dir = source
		cmd.Env = append(cmd.Environ(), "GOCACHE="+cache, testenv.VariantsVar+"=",
			"GOFLAGS=-buildvcs=false", "CGO_ENABLED=", testenv.LongVar+"=", testenv.RequireVar+"=")
		begun := time.Now()
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Errorf("go %s in %s: %v\n%s", args, source, err, out)
		}
		used := (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
		b.Logf("go %s in %s: %.0f processor seconds in %.0f s", args, source, used, time.Since(begun).Seconds())
		return used
	}
	built := b.TempDir()
	goCommand(today, built, "build", programs)
	goCommand(release, built, "build", programs)
	withPrograms := func() string {
		cache := b.TempDir()
		noError(b, os.CopyFS(cache, os.DirFS(built)))
		return cache
	}
	var before, quick float64
	for b.Loop() {
		releaseCache, todayCache := withPrograms(), withPrograms()
		var both sync.WaitGroup
		both.Go(func() { before += goCommand(release, releaseCache, "test", tests) })
		both.Go(func() { quick += goCommand(today, todayCache, "test", tests) })
		both.Wait()
	}
	b.ReportMetric(quick/before, "quick/release")
}
