package publish

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
)

func newCommand(a *app.App) *cobra.Command {
	var c app.Connection
	var from string
	cmd := &cobra.Command{
		Use:   "new CASE [FILE]",
		Short: "Write a commented template to fill in",
		Long: `Writes a template in shorthand for one case. Questions are marked with ?; what
the workspace answers is filled in. Beside FILE it writes the schema for editors.

With --from there is no CASE. The draft starts from another city's assessment,
commitment or system, or from a published template, which is read verified. It
keeps the method, criteria and risks, and none of that city's facts or results.

Cases: ` + strings.Join(shorthand.Cases(), ", "),
		Example:   "  cityproof new camera plaza-cameras.yaml\n  cityproof new --from jp-tsukimi/asm/3 our-assessment.yaml",
		ValidArgs: shorthand.Cases(),
	}
	c.Flags(cmd)
	cmd.Flags().StringVar(&from, "from", "", "start from this `record`, or from the address of its page")
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("from") {
			return cobra.MaximumNArgs(1)(cmd, args)
		}
		return cobra.RangeArgs(1, 2)(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("from") {
			return newFrom(cmd.Context(), a, c, from, cmp.Or(args...))
		}
		ws, err := app.FindWorkspace(c.Workspace, ".")
		if err != nil {
			return err
		}
		written, questions, filled, err := shorthand.Template(args[0], ws)
		if err != nil {
			return app.Usage(err, "the cases are "+strings.Join(shorthand.Cases(), ", "))
		}
		if len(args) == 1 {
			_, err := fmt.Fprint(a.Out, written)
			return err
		}
		out := args[1]
		if err := writeNew(out, written); err != nil {
			return err
		}
		a.Say("Wrote %s: %d questions (marked ?), %d filled from %s.", out, questions, filled, shorthand.WorkspaceFile)
		a.Say("Fill it in, then: cityproof validate %s", out)
		return nil
	}
	return cmd
}

// writeNew writes a file that must not exist yet, and the schema for editors beside it.
func writeNew(out, text string) error {
	f, err := os.OpenFile(out, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644) //nolint:gosec // it is meant to be published
	if errors.Is(err, fs.ErrExist) {
		return app.Usage(fmt.Errorf("%s exists already", out), "choose another name; nothing was changed")
	}
	if err != nil {
		return err
	}
	_, err = f.WriteString(schemaLine + text)
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	return writeSchemaBeside(out)
}
