package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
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

// backupFlags give a pilot the folder into which it backs itself up.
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
	if err := backup.Try(b.folder, dir); err != nil {
		return app.Refused(err, "nothing was changed; name an empty folder on another disk, which is mounted and which you may write")
	}
	if b.sheetFile == "" {
		return nil
	}
	_, err := os.Lstat(b.sheetFile)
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

// decline saves the operator's no. The sheet stays valid, for what is saved and for a later folder.
func decline(a *app.App, dir string) error {
	file := pilot.ConfigFile(dir)
	before, err := config.LoadFile(file)
	if err == nil {
		err = config.Edit(file, map[string]any{"backup.folder": config.NoBackup})
	}
	if err != nil {
		return app.Refused(fmt.Errorf("saving the settings: %w", err), "mend this and run the same command again")
	}

	if before.Backup.Folder != "" {
		a.Note("%s", term.Hang("warning: ", "the backup in "+before.Backup.Folder+" stays as it is, and no erasure reaches it any more. Delete it once you don't need it.", a.Width()))
	}
	return nil
}

func (b *backupFlags) setUp(ctx context.Context, a *app.App, dir string) error {
	if b.folder == config.NoBackup {
		return decline(a, dir)
	}
	isHandedOver, sheetFile := false, ""
	give := func(sheet string) (_ string, err error) {
		isHandedOver = true
		sheetFile, err = b.showSheet(a, dir, sheet)
		return sheetFile, err
	}
	lacks, err := backup.SetUp(ctx, backup.Setup{Dir: dir, Folder: b.folder, NewSheet: b.newSheet, HandOver: give, Desks: servedDesks(), Now: a.Now})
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
		a.NoEffect("sheet", "the pilot keeps its sheet; cityproof-node set-backup --new-sheet makes another")
	}
	warn := func(text string) { a.Note("%s", term.Hang("warning: ", text, a.Width())) }
	if backup.SharesDisk(b.folder, dir) {
		warn(b.folder + " is on the same disk as the pilot, so both would be lost together. If another disk belongs there, it is not mounted.")
	}
	if lacks != nil {
		warn(lacks.Error())
		if cfg, unread := config.LoadFile(pilot.ConfigFile(dir)); unread == nil {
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
	return cmp.Or(b.sheetFile, filepath.Join(dir, backup.SheetFile)), nil
}

func setBackupCommand(a *app.App) *cobra.Command {
	var b backupFlags
	cmd := &cobra.Command{
		Use:   "set-backup [FOLDER] [--dir DIR]",
		Short: "Give a pilot a folder to back itself up into, or a new sheet",
		Long: `The pilot then keeps its logs, keys, settings and served desks in that folder.
It may run meanwhile. Keys and desks are encrypted, and only the sheet that this
command hands over once can open them. Another folder keeps the same sheet.

The word none, in place of the folder, says that the pilot shall not back itself
up. At a public address, status otherwise lists a missing backup as a fault.

--new-sheet is for a sheet that is lost. The copies are encrypted anew, and older
ones are deleted. Root keys that have left the server must come back for that.`,
		Example: "  cityproof-node set-backup /mnt/other-disk --dir pilot\n  cityproof-node set-backup --new-sheet --dir pilot",
		Args:    cobra.MaximumNArgs(1),
	}
	dir := new(string)
	dirFlag(cmd, dir)
	cmd.Flags().BoolVar(&b.newSheet, "new-sheet", false, "make a new sheet, which ends the earlier one")
	b.sheetFlag(cmd.Flags())
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		cfg, err := config.Load(pilot.ConfigFile(*dir))
		if err != nil {
			return app.Usage(err, "give the --dir of cityproof-node pilot, as the user who runs it")
		}
		if err := owner.Check(filepath.Dir(pilot.ConfigFile(*dir))); err != nil && serviceForRoot(*dir) == nil {
			return app.Refused(err, "nothing was changed")
		}
		b.folder = cfg.Backup.Folder
		if len(args) > 0 {
			b.folder = args[0]
		}
		if b.folder == "" || cfg.Cities == "" {
			return app.Usage(errors.New("this needs a pilot, and a folder for its backup"), "cityproof-node set-backup --help has examples")
		}
		if err := b.try(cmd.Context(), *dir); err != nil {
			return err
		}
		changing := beginPilotChange(*dir)
		failure := b.setUp(cmd.Context(), a, *dir)
		// Root may have written files before a failure, and the service may be running.
		if err := errors.Join(failure, changing.putInForce(cmd.Context(), a)); err != nil {
			return err
		}
		if b.folder == config.NoBackup {
			a.Say("The pilot does not back itself up, as you have chosen.")
			return nil
		}
		a.Say("While it runs, the pilot backs itself up into %s.\nTo see that it does: cityproof-node check-backups --dir %s", b.folder, app.ShellWord(*dir))
		return nil
	}
	return cmd
}
