package signingkey

import (
	"errors"
	"os"
)

// lockIdentity fails, because a state must be able to sync its directory and Windows can't.
func lockIdentity(*os.File) (identity, error) {
	return identity{}, errors.New("a node does not run on Windows: use Linux")
}
