package node

import (
	"math"

	"github.com/cockroachdb/pebble/v2/vfs" //nolint:depguard // only for the free disk space, on every platform
)

// freeBytes returns the free space on the fullest disk that the member writes to. Its folders may lie on several disks,
// and some exist only in an alliance.
func (m *member) freeBytes() uint64 {
	least := uint64(math.MaxUint64)
	for _, dir := range []string{m.cfg.Data, m.cfg.State, m.cfg.Mirror, m.cfg.Index, m.cfg.Tray} {
		if usage, err := vfs.Default.GetDiskUsage(dir); err == nil {
			least = min(least, usage.AvailBytes)
		}
	}
	return least
}

// roomIn returns how many more bytes an index in dir may take.
func roomIn(dir string) int64 {
	usage, err := vfs.Default.GetDiskUsage(dir)
	if err != nil {
		return math.MaxInt64 // If the disk is full, the next write fails.
	}
	return int64(usage.AvailBytes) - int64(min(indexReserve, usage.TotalBytes/4)) //nolint:gosec // far below 2^63
}
