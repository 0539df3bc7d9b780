package operate

import (
	"context"
	"os"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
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
	return serviceForRoot(dir) != nil && (cfg.TLS.Autocert.OwnHosts || cfg.DesksFolder != "")
}

// startCommand returns the command that starts the pilot in dir. If that is the packaged service, it gives
// the service the pilot's files and the rights that they need, or warns that only root can.
func startCommand(ctx context.Context, a *app.App, dir string, cfg *config.Config) (string, error) {
	packaged := service.Find(dir)
	if packaged == nil {
		return "cityproof-node pilot --dir " + app.ShellWord(dir), nil
	}
	const start = "systemctl enable --now cityproof-node"
	dropIn := service.DropIn(cfg, "")
	if os.Geteuid() != 0 {
		if !packaged.Has(dropIn) {
			a.Note("warning: the service lacks rights that this pilot needs. First run, as root:\n  cityproof-node pilot --dir %s --no-start", packaged.Home)
		}
		return start, nil
	}
	const again = "the pilot is saved. Mend this, and run: cityproof-node pilot --dir " + service.Home + " --no-start"
	if err := packaged.HandOver(ctx, dropIn); err != nil {
		return "", app.Refused(err, again)
	}
	return start, nil
}
