package operate

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/backup"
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

// nodeDirFlag is dirFlag for a command that takes every kind of node.
func nodeDirFlag(cmd *cobra.Command, dir *string) {
	cmd.Flags().StringVar(dir, "dir", "", "the `folder` of the node or the pilot (default: this one if it holds one, or else "+service.Home+")")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if *dir != "" {
			return nil
		}
		for _, guess := range []string{".", service.Home} {
			_, err := os.Lstat(backup.ConfigFile(guess))
			if errors.Is(err, fs.ErrPermission) {
				return app.Usage(errors.New("there is no node in this folder, and you may not look into "+service.Home), "run the command as root, or give --dir")
			}
			if err == nil {
				*dir = guess
				return nil
			}
		}
		return app.Usage(errors.New("there is no node in this folder, or in "+service.Home), "name its folder with --dir")
	}
}

// serviceDir returns service.Home if dir is the folder with the packaged node's node.yaml, and otherwise dir.
func serviceDir(dir string) string {
	own, _ := filepath.Abs(dir) // It fails only without a working directory.
	if above := filepath.Dir(own); filepath.Base(own) == "node" && service.Find(above) != nil {
		return above
	}
	return dir
}

// guessedConfigFlag adds --config to a command that may guess it as status does. A command that starts a
// node, or that destroys or overwrites anything, has configFlag instead.
func guessedConfigFlag(cmd *cobra.Command) *string {
	file := cmd.Flags().String("config", "node.yaml", "configuration `file`; if the default is missing, that of the pilot in this folder, or else in "+service.Home)
	isMissing := func(path string) bool {
		_, err := os.Lstat(path)
		return errors.Is(err, fs.ErrNotExist)
	}
	cmd.PreRun = func(*cobra.Command, []string) {
		if found := configIn(""); !cmd.Flags().Changed("config") && isMissing(*file) && !isMissing(found) {
			*file = found
		}
	}
	return file
}

// configIn returns the node.yaml of a pilot's folder, or else of a node's. Without a folder it tries the
// current one, and then takes the packaged node's, which need not be a pilot.
func configIn(dir string) string {
	files := []string{pilot.ConfigFile(dir), filepath.Join(dir, "node.yaml")}
	for _, file := range files {
		if _, err := os.Stat(file); err == nil {
			return file
		}
	}
	return pilot.ConfigFile(cmp.Or(dir, service.Home))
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
