package towntest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
)

// SaveAsEarlierRelease fills a folder as the command backup did up to 0.9.0, with the data, trust.json, cards and stop
// list of a stopped node's first member. The frozen stores have folders that those releases have written themselves.
func SaveAsEarlierRelease(t testing.TB, file, dir string) {
	t.Helper()
	cfg, err := config.LoadFile(file)
	must(t, err)
	m := cfg.Members[0]

	must(t, os.RemoveAll(dir))
	must(t, os.CopyFS(filepath.Join(dir, "data"), os.DirFS(m.Data)))
	trust, err := os.ReadFile(m.Trust)
	must(t, err)
	must(t, os.WriteFile(filepath.Join(dir, "trust.json"), trust, 0o600)) //nolint:gosec // the test's own folder
	SaveTrayAsEarlierRelease(t, m, dir)
}

// SaveTrayAsEarlierRelease saves only the cards and the stop list. The node may run.
func SaveTrayAsEarlierRelease(t testing.TB, m config.Member, dir string) {
	t.Helper()
	saved := filepath.Join(dir, "tray")
	must(t, os.MkdirAll(saved, 0o700))

	cards := cardfile.InTray(m.Tray, m.City).Path
	if _, err := os.Stat(cards); err == nil {
		must(t, os.CopyFS(cardfile.InTray(saved, m.City).Path, os.DirFS(cards)))
	}
	if list, err := os.ReadFile(stopfile.InTray(m.Tray, m.City).Path); err == nil {
		must(t, os.WriteFile(stopfile.InTray(saved, m.City).Path, list, 0o600)) //nolint:gosec // the test's own folder
	}
}
