//go:build unix

package hosting

import (
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// ownLike gives a file the owner of another. It leaves one alone who is right, because the packaged
// service may not call chown at all.
func ownLike(f *os.File, other fs.FileInfo) error {
	want := other.Sys().(*syscall.Stat_t).Uid
	if info, err := f.Stat(); err != nil || info.Sys().(*syscall.Stat_t).Uid == want {
		return err
	}
	return f.Chown(int(want), -1)
}

// CheckOwner returns an error if a node's folder is another user's, who could not read the keys that
// this process would write.
func CheckOwner(dir string) error {
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	if int(info.Sys().(*syscall.Stat_t).Uid) != os.Geteuid() {
		return fmt.Errorf("%s belongs to another user", dir)
	}
	return nil
}
