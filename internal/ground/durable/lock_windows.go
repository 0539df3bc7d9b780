package durable

import (
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

// TryLock locks a file until it is closed. It returns false if another process has the lock.
func TryLock(f *os.File) (bool, error) { return tryLockFile(f, windows.LOCKFILE_EXCLUSIVE_LOCK) }

// tryShare is TryLock for a lock that readers share.
func tryShare(f *os.File) (bool, error) { return tryLockFile(f, 0) }

func tryLockFile(f *os.File, flags uint32) (bool, error) {
	err := windows.LockFileEx(windows.Handle(f.Fd()), flags|windows.LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, new(windows.Overlapped))
	if errors.Is(err, windows.ERROR_LOCK_VIOLATION) {
		return false, nil
	}
	return err == nil, err
}

// CloseLocked closes a file that TryLock may have locked, and frees the lock.
func CloseLocked(f *os.File) error { return f.Close() }
