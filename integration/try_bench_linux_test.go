package integration_test

import (
	"bufio"
	"bytes"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkTryBesideDatasette takes Canada's register from its file to the first page of its rows,
// by turns with cityproof try, and with sqlite-utils insert and Datasette. Below 1 is better.
//
//	go test ./integration -run NONE -bench TryBesideDatasette -benchtime 10x
func BenchmarkTryBesideDatasette(b *testing.B) {
	for _, program := range []string{"datasette", "sqlite-utils"} {
		_, err := exec.LookPath(program)
		testenv.Require(b, program, err == nil, "the program "+program)
	}
	file := testenv.Shared(b, "canada-ai-register/canada-ai.csv")
	var ours, theirs, ourCPU, theirCPU time.Duration
	for b.Loop() {
		dir := b.TempDir()
		took, cpu := untilFirstPage(b, dir, "/en/records", "/records/zz-trial/dep/", cityproof, "try", file)
		ours, ourCPU = ours+took, ourCPU+cpu

		start := time.Now()
		insert := exec.CommandContext(b.Context(), "sqlite-utils", "insert", "canada.db", "systems", file, "--csv")
		insert.Dir = dir
		noError(b, insert.Run())
		theirs += time.Since(start)
		took, cpu = untilFirstPage(b, dir, "/canada/systems", "/canada/systems/1", "datasette", "canada.db", "--port", "0")
		theirs, theirCPU = theirs+took, theirCPU+cpu+spentBy(insert.ProcessState).cpu
	}
	b.ReportMetric(ours.Seconds()/float64(b.N), "try-s")
	b.ReportMetric(theirs.Seconds()/float64(b.N), "datasette-s")
	b.ReportMetric(ours.Seconds()/theirs.Seconds(), "try/datasette")
	b.ReportMetric(ourCPU.Seconds()/theirCPU.Seconds(), "processor-try/datasette")
}

// untilFirstPage starts a server that prints its address, reads one page, and stops the server.
func untilFirstPage(b *testing.B, dir, path, want, program string, args ...string) (took, cpu time.Duration) {
	cmd := exec.CommandContext(b.Context(), program, args...)
	out, err := cmd.StdoutPipe()
	noError(b, err)
	cmd.Dir, cmd.Stderr = dir, cmd.Stdout
	local, address, start := regexp.MustCompile(`http://127\.0\.0\.1:\d+`), "", time.Now()
	noError(b, cmd.Start())
	for lines := bufio.NewScanner(out); address == "" && lines.Scan(); {
		address = local.FindString(lines.Text())
	}
	req, err := http.NewRequestWithContext(b.Context(), http.MethodGet, address+path, nil)
	noError(b, err)
	resp, err := http.DefaultClient.Do(req)
	noError(b, err)
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	took = time.Since(start)
	if err != nil || !bytes.Contains(page, []byte(want)) {
		b.Fatalf("%s shows no row: %v\n%s", program, err, page)
	}
	noError(b, cmd.Process.Signal(os.Interrupt))
	_ = cmd.Wait() // Python may report the signal.
	return took, spentBy(cmd.ProcessState).cpu
}
