//go:build unix

package durable

import (
	"errors"
	"os"
	"syscall"
)

// TryLock locks a file until it is closed. It returns false if another process has the lock.
func TryLock(f *os.File) (bool, error) { return tryFlock(f, syscall.LOCK_EX) }

func tryFlock(f *os.File, how int) (bool, error) {
	err := syscall.Flock(int(f.Fd()), how|syscall.LOCK_NB)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return false, nil
	}
	return err == nil, err
}

// tryShare is TryLock for a lock that readers share.
func tryShare(f *os.File) (bool, error) { return tryFlock(f, syscall.LOCK_SH) }

// CloseLocked closes a file that TryLock may have locked, and frees the lock at once. Closing alone
// would leave it held while a child that this process is just starting still has the file.
func CloseLocked(f *os.File) error {
	_ = syscall.Flock(int(f.Fd()), syscall.LOCK_UN) // Closing frees it too, if a moment later.
	return f.Close()
}
