package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestFailedCommitKeepsTheLastBackup(t *testing.T) {
	b := &backupDir{t.TempDir()}
	kept := b.at("data/entries")
	if err := errors.Join(os.Mkdir(b.at("data"), 0o700), os.WriteFile(kept, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if b.commit(kept) == nil {
		t.Error("commit succeeded without new data")
	}
	if _, err := os.Stat(filepath.Join(b.current(), "entries")); err != nil {
		t.Errorf("the last backup is gone: %v", err)
	}
}
