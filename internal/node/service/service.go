package service

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/config"
)

// Home is the folder whose node the packaged service runs.
const Home = "/var/lib/cityproof"

const unit = "cityproof-node"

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

// Own gives the service's user a folder and all in it. It follows no link out of that folder.
func (s *Service) Own(path string) error {
	root, err := os.OpenRoot(path)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }() // Nothing is written through it.
	return s.ownAll(root)
}

// ownBackup gives away a folder only if it is a backup, because the service's user can name any in node.yaml.
func (s *Service) ownBackup(path string) error {
	root, err := os.OpenRoot(path)
	if err != nil {
		return nil //nolint:nilerr // It has none, or the disk is away and the node will say so.
	}
	defer func() { _ = root.Close() }() // Nothing is written through it.
	if !backup.IsIn(root) {
		return nil
	}
	return s.ownAll(root)
}

func (s *Service) ownAll(root *os.Root) error {
	return fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = s.ownOne(root, name)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // A running node removes files meanwhile.
			return fmt.Errorf("giving %s to the service's user: %w", filepath.Join(root.Name(), name), err)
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

// HandOver gives the service's user all in Home and in the backup, and writes the unit's drop-in. If that
// changes, a running service is restarted. It needs root.
func (s *Service) HandOver(ctx context.Context, cfg *config.Config) error {
	if err := s.Own(s.Home); err != nil {
		return err
	}
	if err := s.ownBackup(cfg.Backup.Folder); err != nil {
		return err
	}
	if s.HasRights(cfg) {
		return nil
	}
	if err := checkVisible(cfg.Backup.Folder); err != nil {
		return err
	}
	if err := s.write(dropIn(cfg)); err != nil {
		return fmt.Errorf("writing the service's rights: %w", err)
	}
	if _, err := os.Stat("/run/systemd/system"); err != nil {
		return nil //nolint:nilerr // systemd does not run, and reads the file when it starts.
	}
	if err := systemctl(ctx, "daemon-reload"); err != nil {
		return err
	}
	return systemctl(ctx, "try-restart", unit) // A running node has the rights of its start.
}

func systemctl(ctx context.Context, args ...string) error {
	if out, err := exec.CommandContext(ctx, "systemctl", args...).CombinedOutput(); err != nil { //nolint:gosec // They are constants.
		return fmt.Errorf("systemctl %s: %w: %s", strings.Join(args, " "), err, out)
	}
	return nil
}

// HasRights reports whether the unit's drop-in is the one that a node needs.
func (s *Service) HasRights(cfg *config.Config) bool {
	b, _ := os.ReadFile(s.DropIn) // There may be none.
	return string(b) == dropIn(cfg)
}

// IsRunning reports whether systemd runs the service now.
func (*Service) IsRunning(ctx context.Context) bool {
	return systemctl(ctx, "is-active", "--quiet", unit) == nil
}

// CheckBackup refuses the whole path of a folder that the service could not reach. It need not exist yet.
func (s *Service) CheckBackup(ctx context.Context, path string) error {
	if err := checkVisible(path); err != nil {
		return err
	}
	above := filepath.Dir(path)
	if _, err := os.Stat(above); err != nil || os.Geteuid() != 0 {
		return nil //nolint:nilerr // Trying the folder finds what is wrong then.
	}
	if s.asUser(exec.CommandContext(ctx, "test", "-x", above)).Run() != nil { //nolint:gosec // It is a whole path, and no shell reads it.
		return fmt.Errorf("the service's user may not enter %s", above)
	}
	return nil
}

func (s *Service) write(text string) error {
	if text == "" {
		return os.Remove(s.DropIn)
	}
	if err := os.MkdirAll(filepath.Dir(s.DropIn), 0o755); err != nil { //nolint:gosec // Units are public.
		return err
	}
	return durable.WriteFile(s.DropIn, []byte(text), 0o644)
}
