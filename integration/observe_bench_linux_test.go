package integration_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkObserveGrowth observes 1,500 and 15,000 rows twice, with the real command and a real
// node. It prints how many times the processor time grows with ten times the rows, and the
// command's peak memory for 15,000.
//
//	go test ./integration -run xxx -bench ObserveGrowth -benchtime 1x
func BenchmarkObserveGrowth(b *testing.B) {
	for _, format := range []string{"nl-algorithm-register", "table"} {
		b.Run(format, func(b *testing.B) {
			for b.Loop() {
				rows := testenv.Size(60, 1_500)
				small, large := observeTwice(b, format, rows), observeTwice(b, format, 10*rows)
				for i, reading := range []string{"first", "second"} {
					b.ReportMetric(large[i].cpu.Seconds()/small[i].cpu.Seconds(), reading+"-growth")
					b.ReportMetric(large[i].cpu.Seconds(), reading+"-cpu-s")
					b.ReportMetric(float64(large[i].peak)/1e6, reading+"-peak-MB")
				}
			}
		})
	}
}

// spent is what one run of a command took.
type spent struct {
	cpu  time.Duration
	peak int64 // bytes
}

func spentBy(state *os.ProcessState) spent {
	return spent{state.UserTime() + state.SystemTime(), state.SysUsage().(*syscall.Rusage).Maxrss << 10}
}

// observeTwice publishes a register in a new log. Then it reads it again, with ten rows changed.
func observeTwice(b *testing.B, format string, rows int) [2]spent {
	dir := b.TempDir()
	command := func(program string, args ...string) *exec.Cmd {
		cmd := exec.CommandContext(b.Context(), program, args...)
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "HOME="+dir, "XDG_CONFIG_HOME="+filepath.Join(dir, "settings"))
		return cmd
	}
	run := func(want, program string, args ...string) (string, spent) {
		cmd := command(program, args...)
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), want) {
			b.Fatalf("%q: %v, want %q in\n%s", args, err, want, out)
		}
		return strings.TrimSpace(string(out)), spentBy(cmd.ProcessState)
	}
	run("", cityproof, "keygen", "observer.key", "--plain")
	public, _ := run("", cityproof, "keygen", "observer.key", "--public")
	run("", cityproofNode, "init", "--city", "nl-observer", "--url", "https://observer.example", "--dir", "node",
		"--http", "127.0.0.1:0", "--grpc", "127.0.0.1:0", "--publisher", public)
	node := command(cityproofNode, "run", "--config", "node/node.yaml", "--addresses", "addresses.json")
	if err := node.Start(); err != nil {
		b.Fatal(err)
	}
	defer func() {
		_ = node.Process.Kill()
		_ = node.Wait() // it was killed
	}()
	var addresses struct{ HTTP string }
	until(b, "the node listens", func() bool {
		data, _ := os.ReadFile(filepath.Join(dir, "addresses.json"))
		return json.Unmarshal(data, &addresses) == nil
	})
	observe := []string{"observe", "run", "--node", "http://" + addresses.HTTP, "--trust", "node/trust.json", "--key", "observer.key", "--yes"}

	writeRegister(b, filepath.Join(dir, "rows"), format, rows, 0)
	run("", cityproof, "observe", "add", format, "rows", "--licence", "CC0-1.0", "--name", "De Stadskrant", "--contact", "info@stadskrant.example")
	_, first := run(fmt.Sprintf("In the log: %d records", rows+1), cityproof, observe...)
	changed := testenv.Size(1, 10) // A change in many of few rows would be held.
	writeRegister(b, filepath.Join(dir, "rows"), format, rows, changed)
	_, second := run(fmt.Sprintf("0 new. %d changed.", changed), cityproof, observe...)
	return [2]spent{first, second}
}

// writeRegister writes invented rows of 1.2 KB, as long as those of the Dutch register.
func writeRegister(b *testing.B, file, format string, rows, changed int) {
	f, err := os.Create(file)
	if err != nil {
		b.Fatal(err)
	}
	w := bufio.NewWriter(f)
	random := rand.New(rand.NewPCG(1, 2))
	words := strings.Fields("de gemeente telt fietsen en bussen op straat om het verkeer beter te plannen met een model")
	text := func(n int) string {
		var s strings.Builder
		for s.Len() < n {
			s.WriteString(words[random.IntN(len(words))] + " ")
		}
		return s.String()
	}
	head, row, between, end := "id,name,agency,status,purpose,legal basis\n", "A-%d,Teller %[1]d,Dorp %d,In use,%s,%s", "\n", "\n"
	if format != "table" {
		head, between, end = "[", ",\n", "]"
		row = `{"id": "%d", "title": "Teller %[1]d", "organisatie": "Dorp %d", "status": "in_gebruik", "doel": %q, "juridische_basis": %q,
			"impactassessment": "Ja", "geregistreerd": "2026-01-01", "url": "https://register.example/%[1]d"}`
	}
	for i := range rows {
		purpose := text(700)
		if i < changed {
			purpose += fmt.Sprint("in wijk ", i)
		}
		fmt.Fprintf(w, head+row, i, i%300, purpose, text(300))
		head = between
	}
	fmt.Fprint(w, end)
	if err := w.Flush(); err != nil {
		b.Fatal(err)
	}
	if err := f.Close(); err != nil {
		b.Fatal(err)
	}
}
