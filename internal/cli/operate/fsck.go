package operate

import (
	"fmt"
	"log/slog"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/admin"
)

func fsckCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "fsck [--config FILE]",
		Short: "Check the stored log for damage (the node must be stopped)",
		Long: `Check what is stored. The node must be stopped.

By default it checks the tiles up to the root, the positions of the entries, the
sizes of the indexes and the last signed checkpoint. That takes seconds, because
it reads no entries or bodies.

With --deep it also reads everything, on all cores: every entry, body and
attachment is hashed, each entry is looked up in the indexes, and the live
records are made again from the log and compared. A running node does the
hashing by itself (scrub: in the configuration).

Nothing is changed. The exit code is 0 if all is good, and 1 if anything is
damaged or could not be checked.`,
		Args: cobra.NoArgs,
	}
	file, city := guessedConfigFlag(cmd), cityFlag(cmd)
	deep := cmd.Flags().Bool("deep", false, "read and hash everything")
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		var damages []string
		report, end := a.Progress("checking", progressbar.OptionShowBytes(true))
		result, err := admin.Fsck(cmd.Context(), m, *deep, func(d string) {
			damages = append(damages, d)
			if !*asJSON {
				fmt.Fprintln(a.Out, "damaged:", d)
			}
		}, report, slog.New(slog.DiscardHandler))
		end()
		if err != nil {
			return err
		}
		if *asJSON {
			if err := term.PrintJSON(a.Out, map[string]any{
				"deep": *deep, "bytes": result.Bytes,
				"size": result.Size, "root": result.Root.String(), "tiles": result.Tiles, "bodies": result.Bodies, "damages": damages,
			}); err != nil {
				return err
			}
		}
		if result.Damages > 0 {
			return fmt.Errorf("%d damages in a log of %d entries: move the data aside and start the node, which refills them from its backup or the mirrors; keep this copy until then", result.Damages, result.Size)
		}
		switch {
		case *asJSON:
		case *deep:
			a.Say("good: a log of size %d, root %s; full tiles %d, bodies and attachments %d", result.Size, result.Root, result.Tiles, result.Bodies)
		default:
			a.Say("good: the tree of size %d, root %s; full tiles %d; --deep reads the entries and bodies too", result.Size, result.Root, result.Tiles)
		}
		return nil
	}
	return cmd
}
