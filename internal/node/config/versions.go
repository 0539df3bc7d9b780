package config

import (
	"fmt"
	"path/filepath"
)

// KeptVersionFile returns where a member's node keeps a version of root.json that it has adopted.
func (m Member) KeptVersionFile(version int64) string {
	return filepath.Join(m.State, "root", fmt.Sprintf("%d.json", version))
}
