package child

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

// tempPoll is how often the node looks whether its child's temporary folder is still there.
const tempPoll = 2 * time.Second

var errTempGone = errors.New("its temporary folder was removed")

// tempFolder holds the socket of one run of the child, and the child's own temporary folder. It lies in
// the system's, because a socket's path must be short.
type tempFolder struct{ held *os.File }

// makeTemp also locks the folder. systemd-tmpfiles removes what is unused for ten days, but spares a
// folder that is locked with flock, and all below it (tmpfiles.d(5), "Age").
func makeTemp() (*tempFolder, error) {
	dir, err := os.MkdirTemp("", "gate")
	if err != nil {
		return nil, err
	}
	held, err := os.Open(dir)
	if err != nil {
		return nil, errors.Join(err, os.Remove(dir))
	}
	_, _ = durable.TryLock(held) // Without a lock, awaitLoss still notices a clean-up.
	t := &tempFolder{held}
	if err := os.Mkdir(t.childs(), 0o700); err != nil {
		t.remove()
		return nil, err
	}
	return t, nil
}

func (t *tempFolder) socket() string { return filepath.Join(t.held.Name(), "socket") }

// childs returns the only part in which the child can write. It could otherwise put a link to any
// socket in the place of its own.
func (t *tempFolder) childs() string { return filepath.Join(t.held.Name(), "t") }

func (t *tempFolder) remove() {
	_ = os.RemoveAll(t.held.Name()) // The system clears what is left.
	_ = t.held.Close()              // It was only locked.
}

// awaitLoss returns errTempGone once a part of the folder is gone, or nil when ctx ends. A confined
// child can't use a new folder, so it must then be started anew.
func (t *tempFolder) awaitLoss(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(tempPoll):
		}
		for _, part := range []string{t.socket(), t.childs()} {
			if _, err := os.Lstat(part); errors.Is(err, fs.ErrNotExist) {
				return errTempGone
			}
		}
	}
}
