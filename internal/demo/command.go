package demo

import (
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
)

// Command returns the command "cityproof-node demo".
func Command() *cobra.Command {
	var opts Options
	cmd := &cobra.Command{
		Use:   "demo",
		Short: "Run a sample alliance on this machine",
		Long: `Founds an alliance of a secretariat and twelve invented cities, one process
each, and plays their last year: they publish, amend and withdraw declarations,
and copy and cosign each other's logs. The demo verifies every receipt and
audits a log. Then it forks one city's log, and the others prove that.

It prints its site's address as soon as the first records are final, and opens
it if you are at a terminal. The site stays until you stop the demo, even if a
closing check fails. With the same --dir, a demo that has played its year comes
back without playing it again. The file story.txt in its folder has every step,
with the commands and what they printed.`,
		Args:    cobra.NoArgs,
		Example: "  cityproof-node demo --once\n  cityproof-node demo --dir demo --port 8080 --import nl-algorithm-register=algoritmes.json",
	}
	cmd.Flags().BoolVar(&opts.Once, "once", false, "end when everything is verified; exit 0 only then")
	cmd.Flags().StringVar(&opts.Dir, "dir", "", "keep the data in this `folder` (default: a temporary one)")
	cmd.Flags().IntVar(&opts.Port, "port", 0, "first port, of two for each node (default: free ones)")
	cmd.Flags().IntVar(&opts.Cities, "cities", defaultCities, "how many cities beside the secretariat")
	cmd.Flags().StringArrayVar(&opts.ExtraLogs, "witness-extra-log", nil, "let every node witness the log with this `VKEY` too (repeat for more)")
	cmd.Flags().StringArrayVar(&opts.Import, "import", nil, "publish this register too, as `FORMAT=FILE` (repeat for more)")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		opts.Out = cmd.OutOrStdout()
		opts.Open = app.Process().Terminal
		return Run(cmd.Context(), opts)
	}
	return cmd
}
