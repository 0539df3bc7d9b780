package publish

import (
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func revealCommand(a *app.App) *cobra.Command {
	var p Publisher
	var reason, dir string
	cmd := &cobra.Command{
		Use:   "reveal SUBJECT FIELD… --reason TEXT",
		Short: "Publish a withheld value, with proof that it is unchanged",
		Long: `To withhold a value, write it in the declaration as usual, and add:

  withheld: {field_path: deployment.sites, reason: security}

cityproof publish then sends only a salted hash of the value, and saves value
and salt in a file withheld-….secret beside the declaration. This command reads
that file and amends the record. Anybody can then check that the value is the
one that was withheld.`,
		Example: `  cityproof reveal dep/17 deployment.sites --reason "The trial has ended."`,
		Args:    cobra.MinimumNArgs(2),
	}
	p.Flags(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, in the workspace's language")
	cmd.Flags().StringVar(&dir, "dir", ".", "`folder` with the secret, and for the receipt")
	_ = cmd.MarkFlagRequired("reason")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, filepath.Join(dir, shorthand.WorkspaceFile), func(shorthand.Workspace) ([]*office.Source, error) {
			d := p.change(declaration.Amend, args[0], reason)
			for _, path := range args[1:] {
				d.Set = append(d.Set, draft.Change{Action: draft.Reveal, Path: path})
			}
			return []*office.Source{office.Composed(dir, "reveal", args[0], d)}, nil
		})
	}
	return cmd
}
