package folder

import (
	"path/filepath"

	"github.com/cityproof/cityproof/internal/node/config"
)

// CheckpointDir is where a checkpoint lies while it is copied: on the same disk, so that its tables
// are links.
func CheckpointDir(m config.Member) string { return filepath.Clean(m.Data) + ".checkpoint" }

// LostMark returns a file in a state directory that replaces a lost one. It stays until the witnesses
// have named the last signed head. Without it, a restart would treat the log as new.
func LostMark(m config.Member) string { return filepath.Join(m.State, "lost") }
