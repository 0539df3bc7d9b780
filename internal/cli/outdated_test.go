package cli_test

import (
	"crypto/ed25519"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

func TestEveryCommandNamesAnOutdatedTrustFile(t *testing.T) {
	c := startTown(t, func(cfg *config.Config, _ *node.Options) {
		left := towntest.Colleague().Public().(ed25519.PublicKey)
		_, err := admin.AddPublisher(cfg.Members[0], left)
		must(t, err)
		_, err = admin.EndPublisher(cfg.Members[0], left)
		must(t, err)
	})
	folder := c.copyLog(c.publish("com/1", pledge("faces", texts("nl", "Geen gezichtsherkenning.")), nil))
	t.Chdir(t.TempDir())
	c.ask("receipt", "com/1").exit(t, 0)
	rekey := func(old *receipt.Trust, name string) {
		key := old.Log[0].Key()
		key.Name, key.Key = name, alliancetest.Key("former").Public().(ed25519.PublicKey)
		v, err := checkpoint.ParseVerifier(checkpoint.FormatVKey(key))
		must(t, err)
		old.Origin, old.Log = name, []*checkpoint.Verifier{v}
	}
	witnesses, err := policy.ParseLines([]string{"witness w " + alliancetest.NewCity(t, "jp-minato").Entry.GetWitnessVkey(), "quorum w"})
	must(t, err)
	for _, age := range []struct {
		deed   string
		search int // its exit code; with 0, only the node can tell
		undo   func(*receipt.Trust)
	}{
		{"", 0, func(*receipt.Trust) {}},
		{"added an officer", 3, func(old *receipt.Trust) { old.Publishers = old.Publishers[1:] }},
		{"retired an officer's key", 0, func(old *receipt.Trust) { old.Publishers[1].ToSize = nil }},
		{"replaced the log's keys", 1, func(old *receipt.Trust) { rekey(old, origin) }},
		{"begun a new log", 1, func(old *receipt.Trust) { rekey(old, "former.example/log") }},
		{"changed its witnesses", 3, func(old *receipt.Trust) { old.Policy = witnesses }},
	} {
		old, err := receipt.ParseTrust(read(t, c.trust))
		must(t, err)
		age.undo(old)
		b, err := old.Format()
		must(t, err)
		file := write(t, t.TempDir(), "old.json", b)
		for line := range strings.SplitSeq("show com/1, history com/1, receipt com/1, receipt renew com-1.receipt, search, changes, "+
			"watch --once, filing nl-algorithm-register, audit", ", ") {
			args := append(strings.Fields(line), "--node", c.url)
			if line == "audit" {
				args = []string{line, c.url}
			}
			r := run(t, append(args, "--trust", file)...)
			if warns := strings.Contains(r.err, "is out of date: the node says that the city has "+age.deed); warns != (age.deed != "") {
				t.Errorf("the city has %q, and %s says:\n%s", age.deed, line, r.err)
			}
			if line == "search" {
				r.exit(t, age.search)
			}
		}
		for _, args := range [][]string{{"verify", "com-1.receipt"}, {"search", "--node", folder}, {"audit", folder}} {
			r := run(t, append(args, "--trust", file)...)
			if args[0] == "audit" && r.code != 1 { // It blames nobody then.
				continue
			}
			if strings.Contains(r.err, "get a newer trust.json") != (age.search != 0) {
				t.Errorf("the city has %q, and without its node %s says:\n%s%s", age.deed, args[0], r.out, r.err)
			}
		}
	}
}
