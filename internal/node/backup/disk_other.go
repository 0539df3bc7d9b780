//go:build !unix

package backup

// SharesDisk is false, because a node does not run here.
func SharesDisk(_, _ string) bool { return false }
