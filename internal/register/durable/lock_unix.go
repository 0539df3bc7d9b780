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
