package integration_test

import (
	"bytes"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkPublishBesideRelease publishes 10,000 systems of a table, the most that a file holds, by turns with the command
// and the node of the last release and with those of this code. It prints the processor time of both. Below 1 is better.
//
//	go test ./integration -run NONE -bench PublishBesideRelease -benchtime 6x -timeout 30m
func BenchmarkPublishBesideRelease(b *testing.B) {
	programs := [2]string{buildLastRelease(b), ""}
	var commands, nodes [2]float64
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i := (round + turn) % 2
			command, node := measurePublishing(b, programs[i], testenv.Size(30, 10_000))
			b.Logf("%s: %.2f s for the command, and %.2f s for the node", [2]string{"the release", "now"}[i], command.Seconds(), node.Seconds())
			commands[i] += command.Seconds()
			nodes[i] += node.Seconds()
		}
	}
	b.ReportMetric(commands[1]/float64(b.N), "command-cpu-s")
	b.ReportMetric(nodes[1]/float64(b.N), "node-cpu-s")
	b.ReportMetric(commands[1]/commands[0], "command-now/release")
	b.ReportMetric(nodes[1]/nodes[0], "node-now/release")
	b.ReportMetric((commands[1]+nodes[1])/(commands[0]+nodes[0]), "processor-now/release")
}

// measurePublishing returns the processor time of the command that publishes so many systems, and that of a new node until
// it lists them and rests.
func measurePublishing(b *testing.B, programs string, rows int) (command, node time.Duration) {
	m := loneWith(b, programs)
	defer m.stop()
	repeatRow("Name,Status,Purpose,Vendor", "In use,Letting plots,Oak Ltd")(b, m.a.file("rows.csv"), rows)
	noError(b, os.WriteFile(m.a.file("cityproof.yaml"), []byte("city: "+city+"\nlanguage: en\ncountry: NL\naccountable: The city\n"), 0o600))
	noError(b, os.WriteFile(m.a.file("public.yaml"), []byte(allRows), 0o600))
	m.must(0, cityproof, "import", "table", "rows.csv", "--mapping", "public.yaml")

	awaitRest(b, m.process().Pid)
	before := m.cpu()
	cmd := m.a.command(cityproof, "publish", "rows.drafts.jsonl", "--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key"), "--yes")
	cmd.Env = append(cmd.Env, "GOGC=", "GOMAXPROCS=") // as an officer runs it
	if out, err := cmd.CombinedOutput(); err != nil || m.head("/log/checkpoint").Size != uint64(rows) {
		b.Fatalf("%v:\n%s", err, out)
	}
	awaitRest(b, m.process().Pid)
	until(b, "the node lists all systems", func() bool {
		list, _, _ := m.get(m, "/en/records.json")
		return bytes.Contains(list, fmt.Appendf(nil, `"total":%d`, rows))
	})
	awaitRest(b, m.process().Pid)
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), m.cpu() - before
}
