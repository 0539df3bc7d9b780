package backup

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// resolved returns an absolute path without links, as far as it exists.
func resolved(path string) string {
	path, _ = filepath.Abs(path) // It fails only without a working directory.
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(resolved(parent), filepath.Base(path))
	}
	return path
}

// IsWithin reports whether a path is a folder, or lies below it. Neither need exist.
func IsWithin(path, dir string) bool {
	below, err := filepath.Rel(resolved(dir), resolved(path))
	return err == nil && filepath.IsLocal(below)
}

// unmounted returns a mount point above a path that a file like /etc/fstab names, and that has nothing mounted.
func unmounted(path, fstab string) string {
	text, _ := userfile.Read(fstab, 1<<20) // There may be none.
	mounts, err := os.ReadFile("/proc/self/mounts")
	if err != nil {
		return ""
	}
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if len(fields) < 2 || strings.HasPrefix(fields[0], "#") || !strings.HasPrefix(fields[1], "/") {
			continue
		}
		point := resolved(strings.ReplaceAll(fields[1], `\040`, " "))
		if point != "/" && IsWithin(path, point) && !strings.Contains(string(mounts), " "+strings.ReplaceAll(point, " ", `\040`)+" ") {
			return point
		}
	}
	return ""
}
