package durable

import (
	"errors"
	"io/fs"
	"os"
)

// Lock is a file that TryLock has locked, for a caller who only has to close it.
type Lock struct{ File *os.File }

// Close is CloseLocked.
func (l Lock) Close() error { return CloseLocked(l.File) }

// IsLocked reports whether somebody holds TryLock on a file. It makes no file. A TryLock at the same
// instant may fail, so the holder must try again.
func IsLocked(path string) (bool, error) {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	isFree, err := tryShare(f)
	return !isFree && err == nil, errors.Join(err, f.Close())
}
