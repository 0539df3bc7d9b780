//go:build unix && !linux

package signingkey

import (
	"fmt"
	"os"
	"syscall"
	"time"
)

// lockIdentity returns the properties of an open file that no user can set. It omits the creation time, which is read
// only on Linux, where nodes run.
func lockIdentity(f *os.File) (identity, error) {
	st, err := f.Stat()
	if err != nil {
		return identity{}, err
	}
	sys, ok := st.Sys().(*syscall.Stat_t)
	if !ok {
		return identity{}, fmt.Errorf("looking at %s: the system tells no inode", f.Name())
	}
	return identity{inode: fmt.Sprint(sys.Ino), born: unknown, device: fmt.Sprint(sys.Dev)}, nil
}

// changedAfter returns 0, because the creation time is read only on Linux.
func changedAfter(*os.File) (time.Duration, error) { return 0, nil }
