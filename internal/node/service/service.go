package service

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ledger/durable"
)

// Home is the folder whose node the packaged service runs.
const Home = "/var/lib/cityproof"

// Service is the packaged service on this machine.
type Service struct {
	Home     string
	DropIn   string // a file
	UID, GID int    // of Home
}

// Find returns the service if dir is its folder, and otherwise nil.
func Find(dir string) *Service {
	home, err := os.Stat(Home)
	if err != nil {
		return nil
	}
	given, err := os.Stat(dir)
	if err != nil || !os.SameFile(home, given) {
		return nil
	}
	if _, err := os.Stat("/lib/systemd/system/cityproof-node.service"); err != nil { // The container image has only the folder.
		return nil
	}
	s := &Service{Home: Home, DropIn: "/etc/systemd/system/cityproof-node.service.d/pilot.conf"}
	s.UID, s.GID = ownerOf(home)
	return s
}

// Own gives the service's user a file, or a folder and all in it. It follows no link out of that folder.
func (s *Service) Own(path string) error {
	root, err := os.OpenRoot(path)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }() // Nothing is written through it.
	return fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = s.ownOne(root, name)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // A running node removes files meanwhile.
			return fmt.Errorf("giving %s to the service's user: %w", filepath.Join(path, name), err)
		}
		return nil
	})
}

func (s *Service) ownOne(root *os.Root, name string) error {
	info, err := root.Lstat(name)
	if err != nil {
		return err
	}
	if uid, _ := ownerOf(info); uid == s.UID {
		return nil
	}
	return root.Lchown(name, s.UID, s.GID)
}

// HandOver gives the service's user all in Home, and makes dropIn the unit's drop-in. It needs root.
func (s *Service) HandOver(ctx context.Context, dropIn string) error {
	if err := s.Own(s.Home); err != nil {
		return err
	}
	if s.Has(dropIn) {
		return nil
	}
	if err := s.write(dropIn); err != nil {
		return fmt.Errorf("writing the service's rights: %w", err)
	}
	if _, err := os.Stat("/run/systemd/system"); err != nil {
		return nil //nolint:nilerr // systemd does not run, and reads the file when it starts.
	}
	if out, err := exec.CommandContext(ctx, "systemctl", "daemon-reload").CombinedOutput(); err != nil {
		return fmt.Errorf("systemctl daemon-reload: %w: %s", err, out)
	}
	return nil
}

// Has reports whether the unit's drop-in is this one. The empty text stands for none.
func (s *Service) Has(dropIn string) bool {
	b, _ := os.ReadFile(s.DropIn) // There may be none.
	return string(b) == dropIn
}

func (s *Service) write(dropIn string) error {
	if dropIn == "" {
		return os.Remove(s.DropIn)
	}
	if err := os.MkdirAll(filepath.Dir(s.DropIn), 0o755); err != nil { //nolint:gosec // Units are public.
		return err
	}
	return durable.WriteFile(s.DropIn, []byte(dropIn), 0o644)
}
