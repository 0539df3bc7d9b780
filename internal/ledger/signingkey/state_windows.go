package signingkey

import (
	"errors"
	"os"
	"time"
)

// lockIdentity fails, because a state must be able to sync its directory and Windows can't.
func lockIdentity(*os.File) (identity, error) {
	return identity{}, errors.New("a node does not run on Windows: use Linux")
}

// changedAfter returns 0, because the creation time is read only on Linux.
func changedAfter(*os.File) (time.Duration, error) { return 0, nil }
