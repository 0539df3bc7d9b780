package service

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/config"
)

// Home is the folder whose node the packaged service runs.
const Home = "/var/lib/cityproof"

const unit = "cityproof-node"

// usualBackups is the folder in the ReadWritePaths of the unit.
const usualBackups = "/var/backups/cityproof"

// Service is the packaged service on this machine.
type Service struct {
	owner.Service
	DropIn string // a file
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
	for _, s := range owner.Services() {
		if s.Home == Home {
			return &Service{Service: s, DropIn: "/etc/systemd/system/cityproof-node.service.d/pilot.conf"}
		}
	}
	return nil
}

// UnwritableError says that the service has all else, but can't write its backup.
type UnwritableError struct {
	Folder, Cause string
	// Advice is a sentence with the way out.
	Advice string
}

func (e *UnwritableError) Error() string {
	return fmt.Sprintf("the service's user can't write in %s: %s", e.Folder, e.Cause)
}

// HandOver writes the unit's drop-in, and gives the service's user all in Home and in the backup. It needs
// root. The backup comes last, so after an *UnwritableError the service can start.
func (s *Service) HandOver(ctx context.Context, cfg *config.Config) error {
	_, notGiven := s.OwnHome()
	if err := errors.Join(notGiven, s.giveRights(ctx, cfg)); err != nil {
		return err
	}
	if cfg.Backup.Folder == "" || !backup.IsFolder(cfg.Backup.Folder) { // If its disk is away, the node will say so.
		return nil
	}
	// The service's user can name any folder in node.yaml, so only a backup is given away. A disk may
	// have no owners and still let everybody write, so only the trial counts.
	_, _ = s.Own(cfg.Backup.Folder, backup.IsIn)
	return s.tryBackup(ctx, cfg.Backup.Folder)
}

func (s *Service) giveRights(ctx context.Context, cfg *config.Config) error {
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
	return systemctl(ctx, "daemon-reload")
}

// tryBackup has the service's user read a backup's list, and make a file beside it.
func (s *Service) tryBackup(ctx context.Context, dir string) error {
	const trial = `cd "$1" && true <list && true >.cityproof-probe && rm .cityproof-probe`
	cmd := s.asUser(exec.CommandContext(ctx, "sh", "-c", trial, "sh", dir)) //nolint:gosec // The shell does not read the path as a command.
	out, err := cmd.CombinedOutput()
	if !errors.As(err, new(*exec.ExitError)) {
		return err
	}
	said := strings.TrimSpace(string(out))
	return &UnwritableError{Folder: dir, Cause: strings.TrimSpace(said[strings.LastIndexByte(said, ':')+1:]),
		Advice: fmt.Sprintf("Mount that disk for writing; one without owners, such as exFAT, needs the options uid=%d,gid=%d. Or name another folder with cityproof-node set-backup.", s.UID, s.GID)}
}

// Restart restarts the service if it runs. It returns before the node has opened its logs.
func (*Service) Restart(ctx context.Context) error { return systemctl(ctx, "try-restart", unit) }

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

// NeedsOnlyItsUnit reports whether a node does without a drop-in, because the unit may write to its backup's folder anyway.
func (*Service) NeedsOnlyItsUnit(cfg *config.Config) bool {
	withoutBackup := *cfg
	withoutBackup.Backup = config.Backup{}
	return dropIn(&withoutBackup) == "" && backup.IsWithin(cfg.Backup.Folder, usualBackups)
}

// IsRunning reports whether systemd runs the service now.
func (*Service) IsRunning(ctx context.Context) bool {
	return systemctl(ctx, "is-active", "--quiet", unit) == nil
}

// IsWanted reports whether systemd runs a unit, or is about to start it.
func IsWanted(ctx context.Context, name string) bool {
	state, err := exec.CommandContext(ctx, "systemctl", "is-active", name).Output() //nolint:gosec // It names a unit of the package, and no shell reads it.
	return err == nil || strings.TrimSpace(string(state)) == "activating"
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
