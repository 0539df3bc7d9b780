//go:build unix

package backup

import "syscall"

// SharesDisk reports whether two folders are on one file system.
func SharesDisk(a, b string) bool {
	var first, second syscall.Stat_t
	return syscall.Stat(a, &first) == nil && syscall.Stat(b, &second) == nil && first.Dev == second.Dev
}
