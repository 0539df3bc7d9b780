package help

import (
	"debug/buildinfo"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// stubs replace the files through which the program reaches the manual. An empty one removes its file.
var stubs = map[string]string{
	"internal/cli/help/command.go": `package help
		import "github.com/spf13/cobra"
		func Command(any) *cobra.Command { return nil }`,
	"internal/cli/help/complete.go": "",
	"internal/cli/help/printer.go":  "",
	"internal/serve/help/answer.go": `package help
		func (Place) Answer(string, any) Answer { return Answer{} }`,
	"internal/serve/help/article.go": "",
}

// BenchmarkStartWithManual builds cityproof with and without the manual and goldmark, and runs
// "version" of both in turns. It reports the medians and their ratios, which should be at most 1.05.
func BenchmarkStartWithManual(b *testing.B) {
	programs := [2]string{build(b, nil), build(b, stubs)}
	var wall, cpu [2][]time.Duration
	for round := 0; b.Loop(); round++ {
		for _, i := range []int{round % 2, 1 - round%2} {
			cmd := exec.CommandContext(b.Context(), programs[i], "version")
			began := time.Now()
			if err := cmd.Run(); err != nil {
				b.Fatal(err)
			}
			wall[i] = append(wall[i], time.Since(began))
			cpu[i] = append(cpu[i], cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
		}
	}
	for name, times := range map[string][2][]time.Duration{"wall": wall, "cpu": cpu} {
		with, without := medianMillis(times[0]), medianMillis(times[1])
		b.ReportMetric(with, name+"-ms-with")
		b.ReportMetric(without, name+"-ms-without")
		b.ReportMetric(with/without, name+"-ratio")
	}
}

func medianMillis(times []time.Duration) float64 {
	slices.Sort(times)
	return times[len(times)/2].Seconds() * 1000
}

// build returns the path of cityproof, built as for a release but with some files replaced.
func build(b *testing.B, replaced map[string]string) string {
	b.Helper()
	program := filepath.Join(b.TempDir(), "cityproof.exe")
	cmd := exec.CommandContext(b.Context(), "go", "build", "-overlay", overlay(b, replaced), "-ldflags=-s -w", "-o", program, "./cmd/cityproof")
	cmd.Dir = testenv.Root(b)
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("go build: %v\n%s", err, out)
	}
	info, err := buildinfo.ReadFile(program)
	if err != nil {
		b.Fatal(err)
	}
	if got, want := strings.Contains(info.String(), "goldmark"), replaced == nil; got != want {
		b.Fatalf("the program links goldmark: %v, want %v", got, want)
	}
	return program
}

// overlay returns the path of a file for the flag -overlay of go build.
func overlay(b *testing.B, replaced map[string]string) string {
	b.Helper()
	paths := map[string]string{}
	for name, source := range replaced {
		paths[name] = ""
		if source != "" {
			paths[name] = temporary(b, []byte(source))
		}
	}
	content, err := json.Marshal(map[string]any{"Replace": paths})
	if err != nil {
		b.Fatal(err)
	}
	return temporary(b, content)
}

func temporary(b *testing.B, content []byte) string {
	b.Helper()
	name := filepath.Join(b.TempDir(), "file")
	if err := os.WriteFile(name, content, 0o600); err != nil {
		b.Fatal(err)
	}
	return name
}
