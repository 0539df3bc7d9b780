package backup

import (
	"os"
	"path"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/intact"
)

// savedTray is the folder, beside a node.yaml, under which a city's cards and stop list are saved.
// It is the default of the setting tray, so a copy that is unpacked by hand is in its place.
const savedTray = "data-tray"

// servedCities maps the name of each folder with a node.yaml to its city, unless that has left the
// pilot and so has a backup of its own.
func servedCities(cfg *config.Config) map[string]config.Member {
	all := map[string]config.Member{"node": cfg.Members[0]}

	folders, _ := cfg.CityFolders() // flatFolders fails too.
	for _, dir := range folders.Served {
		m := config.Member{City: filepath.Base(dir), Tray: filepath.Join(dir, savedTray)} // while its settings are damaged
		if own, err := config.LoadFile(filepath.Join(dir, "node.yaml")); err == nil {
			m = own.Members[0]
		}
		all["cities/"+filepath.Base(dir)] = m
	}
	return all
}

// watchTrays has w watch every place where addTrays looks.
func watchTrays(w *watch, cfg *config.Config) {
	for _, m := range servedCities(cfg) {
		w.add(m.Tray)
		w.add(cardfile.InTray(m.Tray, m.City).Path)
	}
}

// addTrays adds each city's cards and stop list, whatever their size. Complaints and waiting changes
// are left out, because they must not outlive their terms.
func (f files) addTrays(cfg *config.Config, damage intact.DamageError) {
	for name, m := range servedCities(cfg) {
		tray := path.Join(name, savedTray)
		if list := stopfile.InTray(m.Tray, m.City).Path; exists(list) {
			f[filepath.ToSlash(stopfile.InTray(tray, m.City).Path)] = list
		}

		cards := cardfile.InTray(m.Tray, m.City)
		ids, unlisted := cards.IDs()
		for _, id := range ids {
			f[filepath.ToSlash(cardfile.InTray(tray, m.City).File(id))] = cards.File(id)
		}
		if unlisted != nil { // Nor can it be told whether there is a stop list.
			damage[tray] = unlisted
		}
	}
}

// findTray points a city whose tray lay elsewhere at the saved one, unless its own has outlived the loss.
func (r *restore) findTray(dir string) error {
	file := filepath.Join(dir, "node.yaml")
	saved := filepath.Join(dir, savedTray)
	cfg, err := config.LoadFile(file)
	if err != nil {
		return nil //nolint:nilerr // Package rescue reports it, if the town is served.
	}

	m := cfg.Members[0]
	switch {
	case !exists(saved) || IsWithin(m.Tray, saved):
		return nil
	case exists(stopfile.InTray(m.Tray, m.City).Path) || exists(cardfile.InTray(m.Tray, m.City).Path):
		return os.RemoveAll(saved)
	}

	r.warn("file-elsewhere", "%s has no cards and no stop list on this machine, so tray in %s names their saved copy.", m.Tray, file)
	return config.Edit(file, map[string]any{"members.0.tray": savedTray})
}
