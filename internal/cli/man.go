package cli

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/manpage"
)

func manCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "man DIR",
		Short: "Write the man pages into a folder",
		Args:  cobra.ExactArgs(1),
		// For those who package the program; completions: cityproof completion.
		Hidden: true,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := os.MkdirAll(args[0], 0o755); err != nil { //nolint:gosec // man pages are for everybody
				return err
			}
			return manpage.Write(args[0], cmd.Root())
		},
	}
}
