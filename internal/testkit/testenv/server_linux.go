package testenv

import (
	"os"
	"os/user"
	"strconv"
	"syscall"
	"testing"
)

// ServerDir makes a folder for a server that must not run as root. It also returns the user to run it as, or nil for the current one.
func ServerDir(t testing.TB) (dir string, owner *syscall.Credential) {
	t.Helper()
	dir, err := os.MkdirTemp("", "db") //nolint:usetesting // a socket's path is short, and another user must reach it
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if os.Geteuid() != 0 {
		return dir, nil
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		t.Fatal(err)
	}
	id, _ := strconv.ParseUint(nobody.Uid, 10, 32)
	owner = &syscall.Credential{Uid: uint32(id), Gid: uint32(id)}
	if err := os.Chown(dir, int(owner.Uid), int(owner.Gid)); err != nil {
		t.Fatal(err)
	}
	return dir, owner
}
