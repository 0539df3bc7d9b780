package testenv

import (
	"os/exec"
	"testing"
)

// Source returns a temporary folder with the files of an earlier commit.
func Source(t testing.TB, commit string) string {
	t.Helper()
	dir := t.TempDir()
	shell := func(script string) ([]byte, error) {
		return exec.Command("sh", "-c", script, "sh", Root(t), commit, dir).CombinedOutput() //nolint:gosec // The test names the commit.
	}
	_, err := shell(`git -C "$1" cat-file -e "$2"`)
	Require(t, "git", err == nil, "git, and a clone that has the commit "+commit)
	if out, err := shell(`git -C "$1" archive "$2" | tar -x -C "$3"`); err != nil {
		t.Fatalf("unpacking %s: %v\n%s", commit, err, out)
	}
	return dir
}
