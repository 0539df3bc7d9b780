package durable

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"syscall"
)

// IsFull reports whether a file could not be made or written for lack of room. It is false for a failed
// sync, whatever its cause: the kernel may have dropped data that it had taken.
func IsFull(err error) bool {
	failed, ok := errors.AsType[*fs.PathError](err)
	if !ok || !slices.Contains([]string{"open", "openat", "mkdir", "write"}, failed.Op) {
		return false
	}
	return errors.Is(failed, syscall.ENOSPC) || errors.Is(failed, syscall.EDQUOT) || errors.Is(failed, syscall.EFBIG)
}

// TryWrite returns an error unless a new file in dir takes size bytes. It leaves nothing there. Free
// space does not tell that, because quotas and limits of the process count too.
func TryWrite(dir string, size int) error {
	f, err := os.CreateTemp(dir, ".room-*")
	if err != nil {
		return err
	}
	_, err = f.Write(make([]byte, size))
	return errors.Join(err, f.Close(), os.Remove(f.Name()))
}
