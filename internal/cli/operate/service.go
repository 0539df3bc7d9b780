package operate

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/service"
)

// serviceForRoot returns the packaged service if root works in its folder, and otherwise nil.
func serviceForRoot(dir string) *service.Service {
	if os.Geteuid() != 0 {
		return nil
	}
	return service.Find(dir)
}

// isForService reports whether root has set up a pilot that the packaged service must run. Root would
// otherwise serve the public itself, and leave files that the service can't read. A pilot with none of
// these settings runs under whoever starts it.
func isForService(dir string, cfg *config.Config) bool {
	return serviceForRoot(dir) != nil && (cfg.TLS.Autocert.OwnHosts || cfg.DesksFolder != "" || cfg.Backup.Folder != "")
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

// handOver follows each command that writes a pilot's folder. If that is the packaged service's, it gives
// the service the files and the rights that the pilot needs, or warns that only root can.
func handOver(ctx context.Context, a *app.App, dir string) error {
	packaged := service.Find(dir)
	if packaged == nil {
		return nil
	}
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if err != nil {
		return err
	}
	const again = "cityproof-node pilot --dir " + service.Home + " --no-start"
	hadRights := packaged.HasRights(cfg)
	if os.Geteuid() != 0 {
		if !hadRights {
			a.Note("warning: the service lacks rights that this pilot needs. Run this as root, and then restart the service:\n  %s", again)
		}
		return nil
	}
	if err := packaged.HandOver(ctx, cfg); err != nil {
		return app.Refused(fmt.Errorf("handing the pilot to the service: %w", err), "all else is done. Mend this, and run: "+again)
	}
	if !hadRights && packaged.IsRunning(ctx) {
		a.Note("The service was restarted, because it has new rights.")
	}
	return nil
}
