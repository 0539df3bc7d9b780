package backup

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

// undo takes back what a SetUp that fails has written. Each method is called before the write.
type undo struct{ steps []func() error }

// file notes a file's content, or that there is none.
func (u *undo) file(path string) error {
	before, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	isNew := err != nil
	u.steps = append(u.steps, func() error {
		if isNew {
			return removeIfThere(path)
		}
		if now, err := os.ReadFile(path); err == nil && bytes.Equal(now, before) {
			return nil
		}
		return durable.WriteFile(path, before, 0o600)
	})
	return nil
}

// folder notes that a folder has no list and no copies, and may be missing.
func (u *undo) folder(dir string) {
	isNew := !exists(dir)
	u.steps = append(u.steps, func() error {
		err := removeBackup(dir)
		if err != nil || !isNew {
			return err
		}
		return removeIfThere(dir)
	})
}

// run stops at a step that fails, because a list must not outlast the key that has signed it.
func (u *undo) run() error {
	for _, step := range slices.Backward(u.steps) {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func removeIfThere(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
