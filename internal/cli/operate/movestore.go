package operate

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
)

func moveStoreCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "move-store --to trillian|embedded --config FILE",
		Short: "Move the node's logs into Trillian, or back to this disk",
		Long: `Moves all logs of a stopped node. The configuration's store setting must name
the database and Trillian (cityproof-node help high-availability).

A move compares the roots on both sides and runs fsck --deep before it takes
effect. If it is interrupted, run it again.

Moving back deletes the logs in the store. Stop every standby first.`,
		Args: cobra.NoArgs,
	}
	file := configFlag(cmd)
	to := cmd.Flags().String("to", "", "`where` the logs go: trillian or embedded")
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		move, next := node.MoveToStore, "Start the node. Any other machine with this configuration is then a standby."
		switch *to {
		case "trillian":
		case "embedded":
			move, next = node.MoveFromStore, "Remove the store setting, and start the node. Never start a former standby again."
		default:
			return app.Usage(fmt.Errorf("--to %q: there is no such store", *to), "give --to trillian or --to embedded")
		}
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if !cfg.Store.IsSet() {
			return app.Usage(errors.New("the configuration names no store"), "set store.database and store.trillian: see cityproof-node help high-availability")
		}
		report, end := a.Progress("checking", progressbar.OptionShowBytes(true))
		heads, err := move(cmd.Context(), cfg, report, slog.New(slog.DiscardHandler))
		if end(); err != nil {
			return err
		}
		if *asJSON {
			moved := []map[string]any{}
			for _, h := range heads {
				moved = append(moved, map[string]any{"origin": h.Origin, "size": h.Size, "root": h.Root.String()})
			}
			return term.PrintJSON(a.Out, moved)
		}
		if len(heads) == 0 {
			a.Say("Every log is in the store already. Nothing was changed.")
			return nil
		}
		for _, h := range heads {
			a.Say("Moved %s: size %d, and on both sides the root\n  %s", h.Origin, h.Size, h.Root)
		}
		a.Say("%s", next)
		return nil
	}
	return cmd
}
