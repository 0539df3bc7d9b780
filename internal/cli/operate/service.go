package operate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/service"
)

// handOverAgain returns the command that repeats handOver.
func handOverAgain(cfg *config.Config) string {
	if cfg.Cities == "" {
		return "cityproof-node set-backup --dir " + service.Home
	}
	return "cityproof-node pilot --dir " + service.Home + " --no-start"
}

// serviceForRoot returns the packaged service if root works in its folder, and otherwise nil.
func serviceForRoot(dir string) *service.Service {
	if os.Geteuid() != 0 {
		return nil
	}
	return service.Find(dir)
}

// startCommand returns the command that starts the pilot in dir.
func startCommand(dir string) string {
	if service.Find(dir) != nil {
		return "systemctl enable --now cityproof-node"
	}
	return "cityproof-node pilot --dir " + app.ShellWord(dir)
}

// checkServiceReaches refuses a backup's folder that the packaged service could not use, if dir is its folder.
func checkServiceReaches(ctx context.Context, dir, backup string) error {
	packaged := service.Find(dir)
	if packaged == nil {
		return nil
	}
	backup, err := filepath.Abs(backup)
	if err != nil {
		return err
	}
	if err := packaged.CheckBackup(ctx, backup); err != nil {
		return app.Refused(err, "nothing was changed; mount the backup's disk below /mnt, where every user may enter")
	}
	return nil
}

// handOver gives the packaged service the files and the rights that its node needs, if dir is its folder,
// or warns that only root can. A running service has new rights only after a restart.
func handOver(ctx context.Context, a *app.App, dir string) (hasNewRights bool, _ error) {
	packaged := service.Find(dir)
	if packaged == nil {
		return false, nil
	}
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if err != nil {
		return false, err
	}
	hadRights := packaged.HasRights(cfg)
	if os.Geteuid() != 0 {
		if !hadRights && !packaged.NeedsOnlyItsUnit(cfg) {
			a.Note("warning: the service lacks rights that this node needs. Run this as root:\n  %s", handOverAgain(cfg))
		}
		return false, nil
	}
	err = packaged.HandOver(ctx, cfg)
	if unwritable, ok := errors.AsType[*service.UnwritableError](err); ok {
		a.Note("%s", term.Hang("warning: ", term.Line(unwritable.Error())+". The node can run, but makes no backup. "+unwritable.Advice+" Then run:", a.Width()))
		a.Note("  %s\n  systemctl try-restart cityproof-node", handOverAgain(cfg))
	} else if err != nil {
		return false, app.Refused(fmt.Errorf("handing the node to the service: %w", err), "all else is done. Mend this, and run: "+handOverAgain(cfg))
	}
	return !hadRights, nil
}
