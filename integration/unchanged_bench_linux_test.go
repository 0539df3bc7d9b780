package integration_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkUnchangedUpdateBesideRelease updates a table of 3,000 systems with long texts in which nothing
// has changed, by turns with the last release and with this code. Each has published it to a node of its
// own. It prints the processor time of the command, and that of the command with its node. Below 1 is better.
//
//	go test ./integration -run NONE -bench UnchangedUpdateBesideRelease -benchtime 5x -timeout 30m
func BenchmarkUnchangedUpdateBesideRelease(b *testing.B) {
	rows := testenv.Size(30, 3_000)
	var updates [2]func() (command, node time.Duration)
	for i, programs := range []string{buildLastRelease(b), ""} {
		updates[i] = publishLongSystems(b, programs, rows)
	}

	var commands, nodes [2]float64
	for round := 0; b.Loop(); round++ {
		for turn := range 2 {
			i := (round + turn) % 2
			command, node := updates[i]()
			commands[i] += command.Seconds()
			nodes[i] += node.Seconds()
		}
	}

	b.ReportMetric(commands[1]/float64(b.N), "command-cpu-s")
	b.ReportMetric(commands[1]/commands[0], "command-now/release")
	b.ReportMetric((commands[1]+nodes[1])/(commands[0]+nodes[0]), "processor-now/release")
}

const longSystemsMapping = `rows: systems
ours: yes
public: yes
have: yes
columns:
  Name: name
  Description: summary
  Purpose: purpose
  Status: status
  Legal basis: legal_basis
`

// publishLongSystems publishes a table to a new node. The function that it returns runs an update with
// the same file, and gives the processor time that the command and the node took for it.
func publishLongSystems(b *testing.B, programs string, rows int) func() (command, node time.Duration) {
	m := loneWith(b, programs)
	for name, text := range map[string]string{
		"cityproof.yaml": "city: " + city + "\nlanguage: en\ncountry: NL\naccountable: The city\n",
		"written.yaml":   longSystemsMapping,
		"systems.csv":    longSystems(rows),
	} {
		noError(b, os.WriteFile(m.a.file(name), []byte(text), 0o600))
	}

	update := []string{"import", "table", "systems.csv", "--update", "--yes",
		"--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key")}
	m.must(0, cityproof, slices.Concat(update, []string{"--mapping", "written.yaml"})...)
	awaitRest(b, m.process().Pid)
	size := m.head("/log/checkpoint").Size

	return func() (command, node time.Duration) {
		before := m.cpu()
		cmd := m.a.command(cityproof, update...)
		cmd.Env = append(cmd.Env, "GOGC=", "GOMAXPROCS=") // as an officer runs it
		out, err := cmd.CombinedOutput()
		node = m.cpu() - before

		if err != nil || !strings.Contains(string(out), fmt.Sprintf(" %d unchanged", rows)) || m.head("/log/checkpoint").Size != size {
			b.Fatalf("the update did not find %d unchanged rows, or has published something: %v\n%s", rows, err, out)
		}
		return spentBy(cmd.ProcessState).cpu, node
	}
}

// longSystems returns a table whose rows have about 2,400 bytes of invented prose each. A row becomes
// a system and a data use.
func longSystems(rows int) string {
	random := rand.New(rand.NewPCG(1, 2))
	syllables := strings.Fields("ba ke mo ri tu sa len dor vik pra")
	word := func() string {
		return syllables[random.IntN(len(syllables))] + syllables[random.IntN(len(syllables))] + syllables[random.IntN(len(syllables))]
	}
	prose := func(sentences int) string {
		all := make([]string, sentences)
		for i := range all {
			all[i] = "The"
			for range 12 {
				all[i] += " " + word()
			}
		}
		return strings.Join(all, ". ") + "."
	}

	var table strings.Builder
	table.WriteString("Name,Description,Purpose,Status,Legal basis\n")
	for i := range rows {
		fmt.Fprintf(&table, "Check %s %d,%s,%s,In use,%s\n", word(), i+1, prose(15), prose(6), prose(2))
	}
	return table.String()
}
