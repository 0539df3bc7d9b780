package backup

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// runningFile is locked for as long as a node backs itself up into the folder. The folder's own lock lasts for one round.
const runningFile = "running"

var errOtherNode = errors.New("another node is running with this backup")

// presence is a node's lock on runningFile. The zero value holds none.
type presence struct{ file *os.File }

// hold takes the lock in a backup's folder, unless it has it. Where the file can't be made or locked, it does without:
// the next write says what is wrong with that disk.
func (p *presence) hold(ctx context.Context, dir string) error {
	if p.isIn(dir) {
		return nil
	}
	p.release()
	if !IsFolder(dir) { // Its disk may not be mounted.
		return nil
	}

	file, err := openRunningFile(dir)
	if err != nil {
		return nil //nolint:nilerr // as said above
	}
	const tries = 5 // isRunning has the lock for an instant.
	for range tries {
		isOurs, err := durable.TryLock(file)
		if isOurs || err != nil {
			p.file = file
			return nil
		}
		wake.Wait(ctx, 20*time.Millisecond, nil)
	}
	return errors.Join(errOtherNode, file.Close())
}

// openRunningFile follows no link out of the folder.
func openRunningFile(dir string) (*os.File, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = root.Close() }() // only opened
	return root.OpenFile(runningFile, os.O_RDWR|os.O_CREATE, 0o600)
}

func (p *presence) isIn(dir string) bool {
	if p.file == nil {
		return false
	}
	held, err1 := p.file.Stat()
	there, err2 := os.Lstat(filepath.Join(dir, runningFile))
	return err1 == nil && err2 == nil && os.SameFile(held, there)
}

func (p *presence) release() {
	if p.file != nil {
		_ = durable.CloseLocked(p.file) // only locked
		p.file = nil
	}
}

// isRunning reports whether a node holds the lock in a backup's folder.
func isRunning(dir string) bool {
	file := filepath.Join(dir, runningFile)
	if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() {
		return false
	}
	isLocked, _ := durable.IsLocked(file) // Some shares have no locks.
	return isLocked
}
