package operate

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/config"
)

func backupCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "backup DIR --config FILE",
		Short: "Copy the log, trust.json and cards, but no keys or state",
		Long: `Copy the log, bodies, trust.json, the cards of tables and the stop list into a
folder, never keys or state. The node may run meanwhile. The cards and the list
are private, and are not encrypted there.

If the folder holds an earlier backup of this log, only new data is copied. The
new backup replaces the old one when it is complete, so an interruption leaves
the old one intact. Bodies that were erased on the node are removed from the
backup too.

A pilot backs itself up instead: see set-backup.`,
		Args:    cobra.ExactArgs(1),
		Example: "  cityproof-node backup /mnt/backup/cityproof --config /srv/cityproof/node.yaml",
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if cfg.Cities != "" && *city == "" {
			return app.Usage(errors.New("a pilot backs itself up"),
				"nothing was saved; give it an empty folder with cityproof-node set-backup FOLDER --dir "+app.ShellWord(filepath.Dir(filepath.Dir(*file))))
		}
		m, err := memberIn(cfg, *city)
		if err != nil {
			return err
		}
		report, end := a.Progress("copying", progressbar.OptionShowBytes(true))
		got, err := admin.Backup(cmd.Context(), a.Network, m, args[0], report, slog.New(slog.DiscardHandler))
		end()
		if err != nil {
			return err
		}
		if *asJSON {
			return term.PrintJSON(a.Out, got)
		}
		a.Say("Backed up a log of size %d to %s: %s copied, %s there already.\nKeys are not in it; keep their safe copy apart.",
			got.Size, args[0], size(got.Copied), size(got.Kept))
		return nil
	}
	return cmd
}

// size formats a number of bytes.
func size(n int64) string {
	switch {
	case n < 1<<10:
		return fmt.Sprintf("%d bytes", n)
	case n < 1<<20:
		return fmt.Sprintf("%.1f KiB", float64(n)/(1<<10))
	case n < 1<<30:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30))
}

// sayRestoreRisks tells what a restore has done about later erasures, and what it can't know.
func sayRestoreRisks(a *app.App, m config.Member, got *admin.Restored, inStore bool) {
	warn := func(text string) { a.Note("%s", term.Hang("warning: ", text, a.Width())) }
	if got.Erased > 0 {
		a.Note("Left out %s erased since. The backup itself is unchanged.", term.Count(got.Erased, "text that was", "texts that were"))
	}
	for _, err := range got.Troubles {
		warn(term.Line(err.Error()))
	}
	if got.IsUnverified {
		warn("the keys in trust.json have not signed this backup. Unless the log has had other keys, use another backup. Run cityproof audit once the node runs.")
	}
	const risk = "erased text may come back, because the backup may lack erasures that this disk does not know of. "
	switch {
	case !got.MayLackErasures:
	case inStore:
		warn("erased text may come back until the node has caught up with its store.")
	case m.Root != "":
		warn(risk + "The node erases it again when it has fetched the later entries from the mirrors.")
	default:
		warn(risk + "Ask the officers before you start the node. If they have erased more, move the data away, and restore again with --erasures-from and their whole folders.")
	}
}

const restoreHelp = `Restore lost data from a backup.

--dir is for a pilot that has backed itself up. From that folder and its printed
sheet it restores keys, settings, logs and served desks, and declares the loss as
--after-loss does. It checks everything first, and can be run again.

A backup may hold texts that were erased after it was made. They are left out if
state/ lists them, or the old data do, in a folder like data.broken beside
data/. With --erasures-from, name old data that lie elsewhere, a newer backup,
or, for a lone log, each officer's whole folder, with its hidden files.

--after-loss is for a lone node whose disk is gone, or a pilot whose backup was
made by hand. Put its keys and settings back first. Its logs then go on from the
backup under new names and keys, and the period since the backup is declared
lost, in public and for good.
It needs a pilot's root keys, and no network. If it is interrupted, run it again.
Give --erasures-from each officer's folder: it shows later erasures, retired
keys, and decisions about tables. A pilot can also be restored from an archive.`

func restoreCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "restore FOLDER {--dir NEW | --config FILE}",
		Short:   "Restore lost data from a backup",
		Long:    restoreHelp,
		Example: "  cityproof-node restore /mnt/other-disk --dir pilot\n  cityproof-node restore /mnt/backup/cityproof --config node/node.yaml --after-loss",
		Args:    cobra.ExactArgs(1),
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	var opts admin.RestoreOptions
	cmd.Flags().BoolVar(&opts.TakeUnsigned, "take-unsigned", false, "also take entries that the log has not signed yet")
	cmd.Flags().StringArrayVar(&opts.ErasuresFrom, "erasures-from", nil, "`path` of data, or of an officer's folder, with later erasures")
	afterLoss := cmd.Flags().Bool("after-loss", false, "go on without what came after the backup, and declare that loss")
	var r rescuing
	r.flags(cmd)
	var whole folderRestore
	whole.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if whole.dir != "" || backup.IsFolder(args[0]) {
			return whole.run(cmd.Context(), a, &r, args[0], opts.ErasuresFrom)
		}
		if *afterLoss {
			return r.restore(cmd.Context(), a, *file, args[0], opts.ErasuresFrom)
		}
		if _, err := os.Stat(filepath.Join(args[0], "heads")); err == nil {
			return app.Usage(fmt.Errorf("%s is the backup of a whole pilot", args[0]), "if its disk is lost, add --after-loss: see cityproof-node help backups")
		}
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if opts.InStore = cfg.Store.IsSet(); opts.InStore && opts.ErasuresFrom != nil {
			return app.Usage(errors.New("a log in a store takes its erasures from the store"), "leave out --erasures-from; if the store is lost, first take it out of node.yaml")
		}
		m, err := memberIn(cfg, *city)
		if err != nil {
			return err
		}
		got, err := admin.Restore(cmd.Context(), m, args[0], opts, slog.New(slog.DiscardHandler))
		if got != nil && !m.Registry {
			defer sayRestoreRisks(a, m, got, opts.InStore)
		}
		if errors.Is(err, admin.ErrErasuresFrom) {
			return app.Usage(err, "nothing was restored; correct --erasures-from, or leave it out")
		}
		if errors.Is(err, admin.ErrUnsigned) {
			return app.Usage(err, "if the node died while it published, and nobody else can write to the backup, add --take-unsigned. Otherwise use another backup")
		}
		if err != nil {
			return err
		}
		a.Say("Restored a log of size %d.", got.Size)
		switch {
		case got.MayLackErasures && got.Signed == 0 && m.Root == "" && !opts.InStore:
			a.Note("Without its state the node only serves readers. If that is lost for good, remove\nthe restored data, and restore again with --after-loss.")
		case got.Size >= got.Signed:
		case m.Root == "":
			return fmt.Errorf("this backup is too old, because size %d is signed. The node will only serve readers until you restore a newer one. If there is none, see --after-loss. "+
				"Do not delete state/, or the log could sign a second history", got.Signed)
		default:
			a.Say("Size %d is signed already. Start the node: it gets the rest from the mirrors.\n"+
				"If they lack its newest entries, the log needs new keys (cityproof-node help runbook#when-something-is-lost).\nDo not delete state/, or the log could sign a second history.", got.Signed)
		}
		return nil
	}
	return cmd
}
