package backup

import (
	"fmt"
	"os"
	"path"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/intact"
)

// savedTray is the folder, beside a node.yaml, under which a city's tray is saved.
// It is the default of the setting tray, so a copy that is unpacked by hand is in its place.
const savedTray = "data-tray"

// servedTrays maps the name under which each city's tray is saved to that city. A town that has left a pilot has a
// backup of its own.
func servedTrays(cfg *config.Config) map[string]config.Member {
	all := map[string]config.Member{}
	for place, m := range cfg.WithoutCities().Members {
		if !m.Registry {
			all[path.Join(ownName(cfg), trayName(place, m))] = m
		}
	}

	folders, _ := cfg.CityFolders() // flatFolders fails too, or the node has none.
	for _, dir := range folders.Served {
		m := config.Member{City: filepath.Base(dir), Tray: filepath.Join(dir, savedTray)} // while its settings are damaged
		if own, err := config.LoadFile(filepath.Join(dir, settingsFile)); err == nil {
			m = own.Members[0]
		}
		all[path.Join("cities", filepath.Base(dir), savedTray)] = m
	}
	return all
}

// trayName tells the trays of the members in one node.yaml apart.
func trayName(place int, m config.Member) string {
	if place == 0 {
		return savedTray
	}
	return savedTray + "-" + m.City
}

// watchTrays has w watch every place where addTrays looks.
func watchTrays(w *watch, cfg *config.Config) {
	for _, m := range servedTrays(cfg) {
		w.add(m.Tray)
		w.add(cardfile.InTray(m.Tray, m.City).Path)
	}
}

// addTrays adds each city's cards and stop list, whatever their size. Complaints are a part of their own,
// and waiting changes are left out.
func (f files) addTrays(cfg *config.Config, damage intact.DamageError) {
	for tray, m := range servedTrays(cfg) {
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

// findTrays points each city whose tray lay elsewhere at the saved one, unless its own has outlived the loss.
func (r *restore) findTrays(dir string) error {
	file := filepath.Join(dir, settingsFile)
	cfg, err := config.LoadFile(file)
	if err != nil {
		return nil //nolint:nilerr // Package rescue reports it, if the town is served.
	}

	for place, m := range cfg.Members {
		saved := filepath.Join(dir, trayName(place, m))
		held, _ := userfile.ReadOwnDir(m.Tray) // It is usually missing.
		switch {
		case m.Registry || !exists(saved) || IsWithin(m.Tray, saved):
		case len(held) > 0:
			err = os.RemoveAll(saved)
		default:
			r.warn("file-elsewhere", "%s has no cards and no stop list on this machine, so tray in %s names their saved copy.", m.Tray, file)
			err = config.Edit(file, map[string]any{fmt.Sprintf("members.%d.tray", place): filepath.Base(saved)})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
