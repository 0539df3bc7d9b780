package backup

import (
	"fmt"
	"maps"
	"path"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// A copy names each file by its path in the node's home. That is the folder with node.yaml, except for a pilot or a
// grown host, whose home has the folders node, cities and secretariat.

// settingsFile is the name of a node's settings.
const settingsFile = "node.yaml"

// ConfigFile returns the settings of the node that --dir names: a pilot's, or those that lie directly in the folder.
func ConfigFile(dir string) string {
	if own := filepath.Join(dir, settingsFile); exists(own) && !exists(pilot.ConfigFile(dir)) {
		return own
	}
	return pilot.ConfigFile(dir)
}

func hostsTowns(cfg *config.Config) bool { return cfg.Cities != "" }

// Home returns the folder whose files the backup of a node saves.
func Home(cfg *config.Config) string {
	if hostsTowns(cfg) {
		return filepath.Dir(filepath.Dir(cfg.File()))
	}
	return filepath.Dir(cfg.File())
}

// ownName returns what a copy calls the folder with the node's own node.yaml.
func ownName(cfg *config.Config) string {
	if hostsTowns(cfg) {
		return "node"
	}
	return "."
}

// identityFiles maps the settings for keys, trust.json and root.json to their paths. Only a node that is no pilot may
// have them elsewhere than in the folders that are saved anyway.
func identityFiles(cfg *config.Config) map[string]string {
	all := map[string]string{}
	if hostsTowns(cfg) {
		return all
	}

	for i, m := range cfg.Members {
		for setting, file := range map[string]string{
			"trust": m.Trust, "root": m.Root,
			"keys.log_ed25519": m.Keys.LogEd25519, "keys.log_mldsa44": m.Keys.LogMLDSA44,
			"keys.witness": m.Keys.Witness, "keys.mirror": m.Keys.Mirror, "keys.node": m.Keys.Node, "keys.tls": m.Keys.TLS,
			"keys.next_log_ed25519": m.Keys.NextLogEd25519, "keys.next_log_mldsa44": m.Keys.NextLogMLDSA44,
		} {
			all[fmt.Sprintf("members.%d.%s", i, setting)] = file
		}
	}
	maps.DeleteFunc(all, func(_, file string) bool { return file == "" })
	return all
}

// addVersions adds the later versions of root.json that the node has adopted. They are public, and a restore must
// know the newest. Nothing else of state/ is taken.
func (f files) addVersions(cfg *config.Config) {
	own := cfg.Members[0]
	for version := int64(2); exists(folder.KeptVersionFile(own, version)); version++ {
		f[path.Join(ownName(cfg), versionName(version))] = folder.KeptVersionFile(own, version)
	}
}

func versionName(version int64) string { return fmt.Sprintf("root.%d.json", version) }
