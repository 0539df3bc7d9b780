package integration_test

import (
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// releases are the commits from which an alliance must be able to upgrade, oldest first.
func releases(t testing.TB) (commits []string) {
	for line := range strings.Lines(string(read(t, "testdata/releases.txt"))) {
		if !strings.HasPrefix(line, "#") {
			commits = append(commits, strings.TrimSpace(line))
		}
	}
	return commits
}

// buildRelease builds both programs of an earlier commit, and returns their folder. It lies in the
// commit's source. With -trimpath the build cache knows that source again in the next run.
func buildRelease(t testing.TB, commit string) string {
	dir := testenv.Source(t, commit)
	if out, err := exec.Command("go", "-C", dir, "build", "-trimpath", "-buildvcs=false", "-ldflags=-w", "-o", "bin/", "./cmd/...").CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", commit, err, out)
	}
	return dir + "/bin"
}

// An earlier release founds an alliance. Its nodes are upgraded one by one, and then go back. At each step the officers
// and readers of both versions use nodes of both.
func TestRollingUpgradeAndDowngrade(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, commit := range releases(t) {
		t.Run(commit, func(t *testing.T) { rollFrom(t, commit) })
	}
}

// declareWords publishes a data use that stands alone, and waits until it is final. If the node takes
// words, two revisions follow that an older program sees no change in. The last is of an old schema again.
func (m *member) declareWords(takesWords bool) (receipts []string) {
	m.a.t.Helper()
	name := fmt.Sprint("plots-", m.a.n.Load())
	texts := []string{fmt.Sprintf("use: %s\nsource_id: %[1]s\nname: %[1]s\nprovenance: imported_by_city\n", name) +
		"words: {head: Kept, meaning: retention, value: Until the audit}\n"}
	if amend := "amend: " + name + "\nreason: A review.\n"; takesWords {
		texts = append(texts, amend+"set:\n  words[Kept].value: Until the next audit\n", amend+"remove: [words]\n")
	}
	for _, text := range texts {
		receipt, code, out := m.publish(m.file("officer.key"), patience, map[string]string{"use.yaml": text}, "use.yaml")
		if code != 0 || strings.Contains(unwrap(out), "node is too old for") == takesWords {
			m.a.t.Fatalf("publishing %q where the node takes words is %v: exit code %d\n%s", text, takesWords, code, out)
		}
		receipts = append(receipts, receipt)
	}
	return receipts
}

func rollFrom(t *testing.T, commit string) {
	const current = ""
	old, lacksWords := buildRelease(t, commit), commit == "38863a5" || commit == "4945b231"
	a := onThisMachine(t, quick)
	a.programs = old
	a.found(3)
	a.begin()
	receipts := []string{a.all[1].declare(0, patience)}
	for _, version := range []string{current, old} {
		for i, m := range a.all {
			m.stop()
			a.programs = version
			m.must(0, cityproofNode, "check", "--config", m.config())
			m.start()
			if a.programs = current; i == 1 { // On the way up, the next member still runs the release.
				receipts = append(receipts, m.declareWords(version == current || !lacksWords)...)
				a.awaitEverywhere(a.sizes())
			}
			for _, a.programs = range []string{old, current} {
				receipts = append(receipts, m.declare(0, patience), a.all[(i+1)%len(a.all)].declare(0, patience))
				a.verify(0, receipts...)
			}
			until(t, m.id+" shows its pages", func() bool { _, code, _ := m.get(m, "/en/records/"+city+"/not/1"); return code == http.StatusOK })
		}
		a.awaitEverywhere(a.sizes())
		for _, a.programs = range []string{old, current} {
			a.audit(a.all...)
		}
	}
	a.renew(receipts...)
}
