package audit_test

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func (n *internet) finalNote() []byte {
	size, hash := n.Logs[busan].Head()
	return n.Signed(n.Logs[busan].City, size, hash)
}

func (n *internet) recall(dir string, note []byte, want audit.Outcome) audit.Continuation {
	n.t.Helper()
	c := audit.Recall(n.t.Context(), audit.AllianceOptions{Open: n.Open, Memory: &memory.Heads{Dir: dir}}, n.Roster, busan, note)
	if c.Outcome != want {
		n.t.Errorf("Recall = %s (%s), want %s", c.Outcome, c.Says, want)
	}
	return c
}

func TestCommandsAtOnceKeepTheLargestHead(t *testing.T) {
	testenv.Variant(t)
	n, dir := alive(t), t.TempDir()
	n.recall(dir, n.finalNote(), audit.NotCompared)
	var notes [][]byte
	for range 6 {
		n.Logs[busan].Declare(1, "officer-1")
		notes = append(notes, n.finalNote(), n.finalNote())
	}
	var g sync.WaitGroup
	for _, note := range notes {
		g.Go(func() { n.recall(dir, note, audit.Continues) })
	}
	g.Wait()
	rewrite(9, 0)(n)
	n.recall(dir, n.finalNote(), audit.Behind)
}

// Two commands at once saw two histories, and a third was killed while it wrote.
func TestI5HeadsSideBySideProveAForkUntilItIsSettled(t *testing.T) {
	n, dir := alive(t), t.TempDir()
	folder := n.recall(dir, n.finalNote(), audit.NotCompared).Folder
	rewrite(2, 3)(n)
	must(t, os.CopyFS(folder, os.DirFS(n.recall(t.TempDir(), n.finalNote(), audit.NotCompared).Folder)))
	must(t, os.WriteFile(filepath.Join(folder, "1.new"), []byte("{"), 0o600))
	n.recall(dir, n.finalNote(), audit.Forked)
	move(n, true)
	n.recall(dir, n.finalNote(), audit.Dropped)
	n.recall(dir, n.finalNote(), audit.Continues)
}

func TestHeadWithoutWitnessesBindsNoReader(t *testing.T) {
	n, dir := alive(t), t.TempDir()
	n.recall(dir, n.Lie(n.Cities[busan], 9), audit.NotCompared)
	n.recall(dir, n.finalNote(), audit.NotCompared)
	n.recall(dir, n.Lie(n.Cities[busan], 4), audit.Forked)
	n.recall(dir, n.finalNote(), audit.Continues)
}

func TestFalseTilesAccuseNobody(t *testing.T) {
	n, dir := alive(t), t.TempDir()
	n.recall(dir, n.finalNote(), audit.NotCompared)
	rewrite(4, 2)(n)
	n.Instead[n.Cities[busan].Entry.GetHttp()+"/log/tile/0/000.p/6"] = make([]byte, 6*32)
	n.recall(dir, n.finalNote(), audit.Continues)
	rewrite(4, 0)(n)
	n.Logs[busan].Declare(1, "officer-1")
	n.recall(dir, n.finalNote(), audit.Forked) // A mirror's tiles were kept.
}

func TestNamesakeIsRememberedAnew(t *testing.T) {
	n, said := alive(t), ""
	opts := audit.AllianceOptions{Open: n.Open, Memory: &memory.Heads{Dir: t.TempDir(), Note: func(line string) { said += line }}}
	other := alliancetest.Found(t, append(n.Witnesses()[:3], alliancetest.NewCity(t, "fr-lyon"))...)
	for i, a := range []*alliancetest.Alliance{n.Alliance, other} {
		c := audit.Recall(t.Context(), opts, a.Roster, "", a.RegistryNote())
		if c.Outcome != audit.NotCompared || strings.Count(said, "remembered anew") != i {
			t.Errorf("alliance %d: %s, with the notes %q", i, c.Outcome, said)
		}
	}
}
