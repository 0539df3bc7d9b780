package operate

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/config"
)

// backupCommand tells a timer or a script of an earlier release what has taken its place.
func backupCommand() *cobra.Command {
	return &cobra.Command{
		Use:                "backup",
		Short:              "Every node backs itself up: see set-backup",
		Hidden:             true,
		DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return app.Usage(errors.New("a node backs itself up, so this command saves nothing"),
				"run cityproof-node set-backup FOLDER --dir DIR once, and switch off the job that runs this. FOLDER may be the one that it has written to")
		},
	}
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

const restoreHelp = `Bring back a node whose disk is lost, from its backup's folder and its printed
sheet. It checks everything first, and can be run again. It refuses while the
node runs: check-backups is the rehearsal.

Every log gets new keys. A lone node or a pilot gets its logs from the backup,
under new names, and declares in public which period is lost. A member or a
grown host gets them from the mirrors, once people have entered the new keys.

A backup may hold texts that were erased after it was made. Give --erasures-from
each officer's whole folder: it shows later erasures, retired keys, and decisions
about tables.

If only data/ is lost, move it aside and start the node instead.

--config is for the backups of releases up to 0.9.0, which have no keys. Put
those back first. It restores data/, or with --after-loss declares the loss.`

func restoreCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "restore FOLDER {--dir NEW | --config FILE}",
		Short:   "Bring a node back from its backup",
		Long:    restoreHelp,
		Example: "  cityproof-node restore /mnt/other-disk --dir node\n  cityproof-node restore /mnt/other-disk --dir pilot --sheet sheet.txt --erasures-from dorp",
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
		isEarlier := admin.IsEarlierBackup(args[0])
		if whole.dir != "" && isEarlier && !backup.IsFolder(args[0]) {
			return app.Usage(fmt.Errorf("%s is the backup of an earlier release, which has no keys and no sheet", args[0]),
				"restore it with --config, as cityproof-node help backups#backups-of-earlier-releases says")
		}
		if whole.dir != "" || backup.IsFolder(args[0]) && !isEarlier {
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
