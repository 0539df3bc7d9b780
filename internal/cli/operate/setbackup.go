package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/office"
)

// servedDesks lets package backup save and restore a gate's folder.
func servedDesks() backup.Desks {
	return backup.Desks{
		Stamp: func(dir string) (string, error) { return gate.Folder(dir).Stamp() },
		Snapshot: func(ctx context.Context, dir string, w io.Writer) (cities, leftOut []string, err error) {
			return gate.Folder(dir).Snapshot(ctx, w)
		},
		Restore: func(ctx context.Context, dir, file string) error {
			_, err := gate.Folder(dir).Restore(ctx, file)
			return err
		},
	}
}

// backupFlags give a node the folder into which it backs itself up.
type backupFlags struct {
	folder, sheetFile string
	newSheet          bool
}

// add adds those of the command pilot.
func (b *backupFlags) add(f *pflag.FlagSet) {
	f.StringVar(&b.folder, "backup", "", "`folder` on another disk, into which the pilot backs itself up, or none; it is saved")
	b.sheetFlag(f)
}

func (b *backupFlags) sheetFlag(f *pflag.FlagSet) {
	f.StringVar(&b.sheetFile, "sheet", "", "write the backup's sheet to this new `file` (default: the terminal, or DIR/"+backup.SheetFile+")")
}

// isNews reports whether the flags ask for a folder that the pilot in dir does not have yet. A pilot
// that is started with the same flags again must start even while that disk is away.
func (b *backupFlags) isNews(dir string) bool {
	if b.folder == "" {
		return false
	}
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if b.folder == config.NoBackup {
		return err != nil || !cfg.Backup.IsDeclined
	}
	given, _ := filepath.Abs(b.folder) // backup.Try reports it.
	return err != nil || cfg.Backup.Folder != given
}

// check tries the flags for the pilot in dir, which need not be founded. It changes nothing.
func (b *backupFlags) check(ctx context.Context, dir string) error {
	if !b.isNews(dir) {
		return nil
	}
	return b.try(ctx, dir)
}

func (b *backupFlags) try(ctx context.Context, dir string) error {
	if b.folder == config.NoBackup {
		if b.newSheet || b.sheetFile != "" {
			return app.Usage(errors.New("without a backup there is no sheet"), "nothing was changed; name a folder, or leave the sheet's flags out")
		}
		return nil
	}
	if err := checkServiceReaches(ctx, dir, b.folder); err != nil {
		return err
	}
	err := backup.Try(b.folder, dir)
	if errors.As(err, new(*office.Error)) {
		return err
	}
	if err != nil {
		return app.Refused(err, "nothing was changed; name an empty folder on another disk, which is mounted and which you may write")
	}
	if b.sheetFile == "" {
		return nil
	}
	_, err = os.Lstat(b.sheetFile)
	switch {
	case backup.IsWithin(b.sheetFile, b.folder):
		err = errors.New("the sheet must not lie in the backup that it opens")
	case err == nil:
		err = fmt.Errorf("%s exists, and may be a sheet that you still need", b.sheetFile)
	default:
		if err = durable.WriteFile(b.sheetFile, nil, 0o600); err == nil {
			return os.Remove(b.sheetFile)
		}
	}
	return app.Refused(err, "nothing was changed; give --sheet another file")
}

// apply gives the founded pilot in dir its folder, and hands the sheet over if it has none yet.
func (b *backupFlags) apply(ctx context.Context, a *app.App, dir string) error {
	if !b.isNews(dir) {
		return nil
	}
	return b.setUp(ctx, a, dir)
}

func decline(a *app.App, dir string) error {
	former, err := backup.Decline(dir)
	if errors.As(err, new(*office.Error)) {
		return err
	}
	if err != nil {
		return app.Refused(fmt.Errorf("saving the settings: %w", err), "mend this and run the same command again")
	}

	if former != "" {
		a.Note("%s", term.Hang("warning: ", "the backup in "+former+" stays as it is, and no erasure reaches it any more. Delete it once you don't need it.", a.Width()))
	}
	return nil
}

func (b *backupFlags) setUp(ctx context.Context, a *app.App, dir string) error {
	if b.folder == config.NoBackup {
		return decline(a, dir)
	}
	warn := func(text string) { a.Note("%s", term.Hang("warning: ", text, a.Width())) }
	isHandedOver, sheetFile := false, ""
	give := func(sheet string) (_ string, err error) {
		isHandedOver = true
		sheetFile, err = b.showSheet(a, dir, sheet)
		return sheetFile, err
	}
	lacks, err := backup.SetUp(ctx, backup.Setup{Dir: dir, Folder: b.folder, NewSheet: b.newSheet, HandOver: give, Warn: warn, Desks: servedDesks(), Now: a.Now})
	if errors.As(err, new(*office.Error)) {
		return err
	}
	if err != nil {
		hint := "the backup and its sheet are as they were; mend this and run the command again"
		if isHandedOver && b.showsSheet(a) {
			hint += ". The sheet above does not count"
		}
		return app.Refused(fmt.Errorf("setting up the backup: %w", err), hint)
	}
	if sheetFile != "" {
		a.Say("%s", a.Fit("The backup's sheet is in "+sheetFile+". Print it, and then delete that file. No restore works without the sheet."))
	}
	if !isHandedOver {
		a.NoEffect("sheet", "the node keeps its sheet; cityproof-node set-backup --new-sheet makes another")
	}
	if backup.SharesDisk(b.folder, dir) {
		warn(b.folder + " is on the same disk as the node, so both would be lost together. If another disk belongs there, it is not mounted.")
	}
	if lacks != nil {
		warn(lacks.Error())
		if cfg, unread := config.LoadFile(backup.ConfigFile(dir)); unread == nil {
			awaitCondition(ctx, cfg, condition.BackupFailed, 15*time.Second)
		}
	}
	return nil
}

// showsSheet is true only on a terminal. Any other output may be a journal, or be read by nobody.
func (b *backupFlags) showsSheet(a *app.App) bool {
	return b.sheetFile == "" && a.Terminal && a.Columns > 0
}

// showSheet is backup.Setup.HandOver.
func (b *backupFlags) showSheet(a *app.App, dir, sheet string) (file string, _ error) {
	if b.showsSheet(a) {
		a.Say("\n%s", sheet)
		isKept, err := a.Agrees("This sheet is shown only once. Have you printed it, or written it down?")
		if err != nil || isKept {
			return "", err
		}
	}
	return cmp.Or(b.sheetFile, filepath.Join(homeIn(dir), backup.SheetFile)), nil
}

func setBackupCommand(a *app.App) *cobra.Command {
	var b backupFlags
	cmd := &cobra.Command{
		Use:   "set-backup [FOLDER] [--dir DIR]",
		Short: "Give a node a folder to back itself up into, or a new sheet",
		Long: `The node then keeps its logs, keys, settings, complaints and served desks in that
folder. It may run meanwhile. All but the logs is encrypted, and only the sheet
that this command hands over once can open it.

Another folder moves the backup there, and empties the former one. The sheet
stays. The folder of an earlier release's backup loses its old files once the new
ones are whole.

The word none, in place of the folder, says that the node shall not back itself
up. At a public address, status otherwise lists a missing backup as a fault.

--new-sheet is for a sheet that is lost. The copies are encrypted anew, and older
ones are deleted. Root keys that have left the server must come back for that.`,
		Example: "  cityproof-node set-backup /mnt/other-disk --dir node\n  cityproof-node set-backup --new-sheet --dir pilot",
		Args:    cobra.MaximumNArgs(1),
	}
	dir := new(string)
	nodeDirFlag(cmd, dir)
	cmd.Flags().BoolVar(&b.newSheet, "new-sheet", false, "make a new sheet, which ends the earlier one")
	b.sheetFlag(cmd.Flags())
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 {
			b.folder = args[0]
		}
		return b.run(cmd.Context(), a, serviceDir(*dir))
	}
	return cmd
}

// run is the command set-backup.
func (b *backupFlags) run(ctx context.Context, a *app.App, dir string) error {
	file := backup.ConfigFile(dir)
	cfg, err := config.Load(file)
	if err != nil {
		return app.Usage(err, "give --dir the folder with the node's node.yaml, or that of the pilot, as the user who runs it")
	}
	if err := owner.Check(filepath.Dir(file)); err != nil && serviceForRoot(dir) == nil {
		return app.Refused(err, "nothing was changed")
	}
	if host := hostOfTown(cfg); host != "" {
		return app.Usage(fmt.Errorf("%s is a town of a pilot, whose backup has it", cfg.Members[0].City), "give --dir "+app.ShellWord(host))
	}
	b.folder = cmp.Or(b.folder, cfg.Backup.Folder)
	if b.folder == "" {
		return app.Usage(errors.New("this needs a folder for the backup"), "cityproof-node set-backup --help has examples")
	}
	if err := b.try(ctx, dir); err != nil {
		return err
	}

	changing := beginChange(dir, file)
	failure := b.setUp(ctx, a, dir)
	// Root may have written files before a failure, and the service may be running.
	if err := errors.Join(failure, changing.putInForce(ctx, a)); err != nil {
		return err
	}
	if b.folder == config.NoBackup {
		a.Say("The node does not back itself up, as you have chosen.")
		return nil
	}

	a.Say("While it runs, the node backs itself up into %s.\nTo see that it does: cityproof-node check-backups --dir %s", b.folder, app.ShellWord(dir))
	if cfg.Store.IsSet() {
		a.Say("%s", a.Fit("Only the writer saves. Give each other machine this folder, the setting backup of this node.yaml, and the file keys/backup.key."))
	}
	sayOfEarlierBackup(ctx, a, cfg, b.folder)
	return nil
}

// homeIn returns backup.Home of the node that --dir names, in the words of that flag where it can.
func homeIn(dir string) string {
	cfg, err := config.LoadFile(backup.ConfigFile(dir))
	if err != nil || backup.IsWithin(dir, backup.Home(cfg)) && backup.IsWithin(backup.Home(cfg), dir) {
		return dir
	}
	return backup.Home(cfg)
}

// hostOfTown returns the folder of the pilot that serves a node's folder as one of its towns, or "".
func hostOfTown(cfg *config.Config) string {
	own := filepath.Dir(cfg.File())
	above := filepath.Dir(filepath.Dir(own))
	host, err := config.LoadFile(pilot.ConfigFile(above))
	if err != nil {
		return ""
	}

	folders, _ := host.CityFolders() // It may be no pilot.
	if !slices.Contains(folders.Served, own) {
		return ""
	}
	return above
}

// sayOfEarlierBackup waits a while for a running node to replace the backup of an earlier release.
func sayOfEarlierBackup(ctx context.Context, a *app.App, cfg *config.Config, dir string) {
	if admin.EarlierBackupFiles(dir) == nil {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for ; ctx.Err() == nil && isRunning(cfg); wake.Wait(ctx, time.Second/5, nil) {
		if admin.EarlierBackupFiles(dir) == nil {
			a.Say("The new backup is whole, so the files of the earlier one are deleted.")
			return
		}
	}
	a.Say("%s", a.Fit("The files of the earlier backup stay until the node has run, and has saved everything. It then deletes them."))
}
