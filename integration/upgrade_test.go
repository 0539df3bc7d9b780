package integration_test

import (
	"net/http"
	"os/exec"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// buildRelease builds both programs of an earlier commit, and returns their folder. It lies in the
// commit's source. With -trimpath the build cache knows that source again in the next run.
func buildRelease(t testing.TB, commit string) string {
	dir := testenv.Source(t, commit)
	if out, err := exec.Command("go", "-C", dir, "build", "-trimpath", "-buildvcs=false", "-ldflags=-w", "-o", "bin/", "./cmd/...").CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", commit, err, out)
	}
	return dir + "/bin"
}

// The last release founds an alliance. Its nodes are upgraded one by one, and then go back. At each step the officers
// and readers of both versions use nodes of both.
func TestRollingUpgradeAndDowngrade(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const current = ""
	old := buildRelease(t, frozenRelease(t))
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
