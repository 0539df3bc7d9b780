package durable

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
)

func TestFailedReplaceLeavesTheOldFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "file")
	if err := WriteFile(path, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	err := Replace(path, 0o600, func(w io.Writer) error {
		fmt.Fprint(w, "half")
		return io.ErrShortWrite
	})
	got, _ := os.ReadFile(path)
	if left, _ := os.ReadDir(dir); !errors.Is(err, io.ErrShortWrite) || string(got) != "old" || len(left) != 1 {
		t.Errorf("Replace = %v, and left %q and %v", err, got, left)
	}
}
