package integration_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// backup saves a stopped node as the command backup did up to 0.9.0.
func (p *place) backup(dir string) {
	p.t.Helper()
	if !filepath.IsAbs(dir) {
		dir = filepath.Join(p.dir, dir)
	}
	towntest.SaveAsEarlierRelease(p.t, p.config, dir)
}

// saveAsEarlierRelease does the same for a member, which it stops meanwhile.
func (m *member) saveAsEarlierRelease(dir string) {
	m.a.t.Helper()
	m.stop()
	towntest.SaveAsEarlierRelease(m.a.t, m.config(), dir)
	m.start()
}

func TestSetBackupReplacesTheBackupOfAnEarlierRelease(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	m, other := lone(t), lone(t)
	saved := m.a.file("saved")
	setBackup := func(m *member, want int) string {
		return unwrap(m.must(want, cityproofNode, "set-backup", saved, "--dir", m.file("node")))
	}
	m.loneOfficer(1).declare(2)
	m.saveAsEarlierRelease(saved)
	contains(t, m.must(2, cityproofNode, "backup", saved, "--config", m.config()), "set-backup")
	contains(t, setBackup(other, 1), "entries that this node lacks") // Both logs have one name.

	// Until the node has saved everything, the old files stay, and still restore.
	m.stop()
	contains(t, setBackup(m, 0), "stay until the node has run")
	m.loses("data")
	m.must(0, cityproofNode, "restore", saved, "--config", m.config())
	m.start()
	until(t, "the old files are gone", func() bool { return admin.EarlierBackupFiles(saved) == nil })
	m.awaitGoodBackup()
}

func TestRestoreRefusesADamagedCopy(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPlace(t)
	n, dir := p.start(true), filepath.Join(t.TempDir(), "backup")
	o := p.dial(n)
	_, err := o.client.Publish(t.Context(), o.notices(300))
	noError(t, err)
	n.stop()
	p.backup(dir)
	noError(t, errors.Join(rotByte(filepath.Join(dir, "data/entries/000000000.bundles")), os.RemoveAll(filepath.Join(p.nodeDir, "data"))))
	contains(t, p.must(1, cityproofNode, "restore", dir, "--config", p.config), "the copy is damaged")
}

func TestRestoreRefusesABackupThatIsBeingWritten(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPlace(t)
	p.start(true).stop()
	p.backup("saved")
	lock, err := os.Create(filepath.Join(p.dir, "saved", "LOCK"))
	noError(t, err)
	defer lock.Close()
	_, err = durable.TryLock(lock)
	noError(t, errors.Join(err, os.RemoveAll(filepath.Join(p.nodeDir, "data"))))
	contains(t, p.must(1, cityproofNode, "restore", "saved", "--config", p.config), "a backup is writing")
}

func TestRestoreRefusesEntriesThatWereNeverSigned(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPlace(t)
	n, dir, state := p.start(true), filepath.Join(t.TempDir(), "backup"), filepath.Join(p.nodeDir, "state/lastsigned")
	before, o := read(t, state), p.dial(n)
	_, err := o.client.Publish(t.Context(), o.notices(1))
	noError(t, err)
	n.stop()
	p.backup(dir)
	noError(t, errors.Join(os.WriteFile(state, before, 0o600), os.RemoveAll(filepath.Join(p.nodeDir, "data"))))
	contains(t, p.must(2, cityproofNode, "restore", dir, "--config", p.config), "never signed")
	contains(t, p.must(0, cityproofNode, "restore", dir, "--config", p.config, "--take-unsigned"), "size 1")
}

func TestRestoreRefusesAnotherHistory(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	mine, other, dir := newPlace(t), newPlace(t), filepath.Join(t.TempDir(), "backup")
	for _, p := range []*place{mine, other} {
		n := p.start(true)
		o := p.dial(n)
		_, err := o.client.Publish(t.Context(), o.notices(1))
		noError(t, err)
		n.stop()
	}
	other.backup(dir)
	noError(t, os.RemoveAll(filepath.Join(mine.nodeDir, "data")))
	contains(t, mine.must(1, cityproofNode, "restore", dir, "--config", mine.config, "--take-unsigned"), "other entries than this log has signed")
}
