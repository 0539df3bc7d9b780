package integration_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkPublishBesideRelease publishes 10,000 systems of a table, the most that a file holds, by turns
// with the command of 4945b231 and with this one. Both get the drafts of that release's import, and
// a new node of this code. It prints the command's processor time. Below 1 is better.
//
//	go test ./integration -run NONE -bench PublishBesideRelease -benchtime 2x -timeout 30m
func BenchmarkPublishBesideRelease(b *testing.B) {
	programs := [2]string{filepath.Join(buildRelease(b, "4945b231"), "cityproof"), cityproof}
	rows := testenv.Size(30, 10_000)
	var user, system [2]float64
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i, m := (round+turn)%2, lone(b)
			repeatRow("Name,Status,Purpose,Vendor", "In use,Letting plots,Oak Ltd")(b, m.a.file("rows.csv"), rows)
			noError(b, os.WriteFile(m.a.file("cityproof.yaml"), []byte("city: "+city+"\nlanguage: en\ncountry: NL\naccountable: The city\n"), 0o600))
			m.must(0, programs[0], "import", "table", "rows.csv")
			cmd := m.a.command(programs[i], "publish", "rows.drafts.jsonl", "--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key"), "--yes")
			cmd.Env = append(cmd.Env, "GOGC=", "GOMAXPROCS=") // as an officer runs it
			if out, err := cmd.CombinedOutput(); err != nil || m.head("/log/checkpoint").Size != uint64(rows) {
				b.Fatalf("%v:\n%s", err, out)
			}
			user[i] += cmd.ProcessState.UserTime().Seconds()
			system[i] += cmd.ProcessState.SystemTime().Seconds()
			m.stop()
		}
	}
	b.ReportMetric((user[0]+system[0])/float64(b.N), "release-cpu-s")
	b.ReportMetric((user[1]+system[1])/float64(b.N), "cpu-s")
	b.ReportMetric(system[1]/float64(b.N), "kernel-s")
	b.ReportMetric((user[1]+system[1])/(user[0]+system[0]), "processor-now/release")
}
