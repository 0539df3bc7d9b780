package operate

import (
	"errors"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/service"
)

// dirFlag adds --dir to a command that may guess it. A command that makes a pilot, or that can't be undone,
// requires its --dir instead.
func dirFlag(cmd *cobra.Command, dir *string) {
	cmd.Flags().StringVar(dir, "dir", "", "the pilot's `folder` (default: this one if it holds a pilot, or else "+service.Home+")")
	cmd.PreRunE = func(*cobra.Command, []string) (err error) {
		if *dir == "" {
			*dir, err = defaultDir()
		}
		return err
	}
}

// defaultDir returns the current folder if it holds a pilot, and otherwise the package's.
func defaultDir() (string, error) {
	if pilot.IsFounded(".") {
		return ".", nil
	}
	_, err := os.Lstat(pilot.RootFile(service.Home))
	if errors.Is(err, fs.ErrPermission) {
		return "", app.Usage(errors.New("there is no pilot in this folder, and you may not look into "+service.Home), "run the command as root, or give --dir")
	}
	if err != nil {
		return "", app.Usage(errors.New("there is no pilot in this folder, or in "+service.Home), "name its folder with --dir")
	}
	return service.Home, nil
}
