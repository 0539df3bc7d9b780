package durable

import (
	"errors"
	"io/fs"
	"os"
)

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
