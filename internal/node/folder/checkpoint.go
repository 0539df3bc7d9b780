package folder

import (
	"path/filepath"

	"github.com/cityproof/cityproof/internal/node/config"
)

// CheckpointDir is where releases up to 0.9.0 kept a copy of the data during a backup.
func CheckpointDir(m config.Member) string { return filepath.Clean(m.Data) + ".checkpoint" }

// LostMark returns a file in a state directory that replaces a lost one. It stays until the witnesses
// have named the last signed head. Without it, a restart would treat the log as new.
func LostMark(m config.Member) string { return filepath.Join(m.State, "lost") }
