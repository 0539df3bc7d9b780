package integration_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkMyDeskBesideRelease loads the home page of two desks by turns, for a pilot's town with
// one record. It compares the processor time of the desks.
//
//	go test ./integration -run NONE -bench MyDeskBesideRelease -benchtime 100x
func BenchmarkMyDeskBesideRelease(b *testing.B) {
	programs := []string{filepath.Join(buildLastRelease(b), "cityproof"), cityproof}
	p := newPilot(b)
	p.flags = append(p.flags, "--book", "2") // The release can judge by no later one.
	p.start()
	town := p.addCity("nl-dorp")
	p.publish(0, town, "bridges")
	var load [2]func() time.Duration
	for i, program := range programs {
		cmd := exec.CommandContext(b.Context(), program, "desk", town.dir, "--root", p.root, "--key", town.key)
		cmd.Env = []string{"HOME=" + b.TempDir()}
		printed, err := cmd.StdoutPipe()
		noError(b, err)
		noError(b, cmd.Start())
		b.Cleanup(func() { _ = cmd.Wait() })
		address := deskAddress(b, printed)
		load[i] = func() time.Duration {
			awaitPage(b, address+"/", `(?s)Nothing is late.*Report on bridges`) // That title needs the rules.
			return processorTime(b, cmd.Process.Pid)
		}
	}
	first := [2]time.Duration{load[0](), load[1]()}
	var used [2]time.Duration
	for b.Loop() {
		for i := range used {
			used[i] = load[i]() - first[i]
		}
	}
	b.ReportMetric(1000*used[0].Seconds()/float64(b.N), "release-ms")
	b.ReportMetric(1000*used[1].Seconds()/float64(b.N), "now-ms")
	b.ReportMetric(used[1].Seconds()/used[0].Seconds(), "now/release")
}

// BenchmarkTestsBesideRelease compares the processor time of go test ./... in the last release and
// in this code. Each run has Go's default settings, and a build
// cache that holds only the programs.
//
//	go test ./integration -run NONE -bench TestsBesideRelease -benchtime 1x -timeout 2h -v
func BenchmarkTestsBesideRelease(b *testing.B) {
	programs := testenv.Size("./internal/register/lazy", "./cmd/...")
	tests := testenv.Size("./internal/register/textfile", "./...")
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
	test := func(source string) float64 {
		cache := b.TempDir()
		noError(b, os.CopyFS(cache, os.DirFS(built)))
		return goCommand(source, cache, "test", tests)
	}
	var before, quick float64
	for b.Loop() {
		before += test(release)
		quick += test(today)
	}
	b.ReportMetric(quick/before, "quick/release")
}
