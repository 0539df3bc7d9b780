package node

import (
	"cmp"
	"fmt"
	"math"

	"github.com/cockroachdb/pebble/v2/vfs" //nolint:depguard // only for the free disk space, on every platform

	"github.com/cityproof/cityproof/internal/node/condition"
)

// lowDisk is the free space in bytes below which a disk is nearly full, as in deploy/alerts.yaml.
const lowDisk = 1 << 30

// folders returns those that the member writes to. They may lie on several disks, and some exist only in an alliance.
func (m *member) folders() []string {
	return []string{m.cfg.Data, m.cfg.State, m.cfg.Mirror, m.cfg.Index, m.cfg.Tray}
}

// freeBytes returns the free space on the fullest disk that the member writes to.
func (m *member) freeBytes() uint64 {
	_, free := fullest(m.folders())
	return free
}

// fullest returns the first of the folders with the least free space.
func fullest(dirs []string) (dir string, free uint64) {
	free = math.MaxUint64
	for _, d := range dirs {
		if usage, err := vfs.Default.GetDiskUsage(d); err == nil && usage.AvailBytes < free {
			dir, free = d, usage.AvailBytes
		}
	}
	return dir, free
}

// sharedFolders returns those that the node writes to, but for the folders of single towns.
func (ms *members) sharedFolders() []string {
	dirs := []string{ms.cfg.Cities}
	for _, m := range ms.all.All() {
		if m.cfg.Folder == "" { // A pilot's towns are all in Cities.
			dirs = append(dirs, m.folders()...)
		}
	}
	return dirs
}

// diskSource returns the source that watches the node's disks.
func (ms *members) diskSource() condition.Source {
	dirs := ms.sharedFolders()
	return lowDiskSource(func() (string, uint64) { return fullest(dirs) })
}

func lowDiskSource(measure func() (dir string, free uint64)) condition.Source {
	low := "" // the folder that is named while it lasts
	return func(r *condition.Report) {
		dir, free := measure()
		if free < lowDisk {
			low = cmp.Or(low, dir)
		} else if free > lowDisk+lowDisk/8 { // A disk that hovers at the limit is one condition.
			low = ""
		}
		if low != "" {
			r.Add(condition.DiskLow, "", fmt.Sprintf("Free space on the disk of %s has fallen below 1 GiB. The pages stop at %d MiB, and publishing stops when it is full. "+
				"Enlarge it, or delete other files, until 2 GiB are free. Delete nothing in the node's folders.", low, indexReserve>>20))
		} else if dir != "" {
			r.Note(fmt.Sprintf("The node's own folders have at least %d GiB free.", free>>30))
		}
	}
}

// roomIn returns how many more bytes an index in dir may take.
func roomIn(dir string) int64 {
	usage, err := vfs.Default.GetDiskUsage(dir)
	if err != nil {
		return math.MaxInt64 // If the disk is full, the next write fails.
	}
	return int64(usage.AvailBytes) - int64(min(indexReserve, usage.TotalBytes/4)) //nolint:gosec // far below 2^63
}
