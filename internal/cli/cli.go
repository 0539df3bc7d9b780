package cli

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/buildinfo"
	"github.com/cityproof/cityproof/internal/cli/alliance"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/cli/publish"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// Main runs the command line args (without the program's name) and returns the
// exit code.
func Main(ctx context.Context, a *app.App, args []string) int {
	defer a.Nodes.Close()
	root := rootCommand(a)
	root.SetArgs(args)
	root.SetIn(a.In)
	root.SetOut(a.Out)
	root.SetErr(a.Err)
	understood := false // set once a command starts
	root.PersistentPreRun = func(*cobra.Command, []string) { understood = true }
	cmd, err := root.ExecuteContextC(ctx)
	if err == nil {
		return app.ExitTrue
	}
	code, hint := app.Explain(err)
	if !understood {
		code = app.ExitUsage
		hint = cmp.Or(hint, cmd.CommandPath()+" --help shows how it is used")
	}
	if msg := err.Error(); msg != "" {
		fmt.Fprintln(a.Err, "error:", term.Printable(msg))
	}
	if hint != "" {
		fmt.Fprintln(a.Err, "hint:", hint)
	}
	return code
}

func rootCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cityproof",
		Short: "Publish a city's declarations, and check anybody's",
		Long: `cityproof publishes signed declarations of what a city deploys and which data it
uses, into the city's public log, and checks what stands there without believing
anybody's server.

To publish:   keygen  key  new  codes  validate  publish  amend  withdraw  reinstate  erase
To check:     show  history  verify  receipt  audit  watch
To move data: import  export
An alliance:  use  join-request  member  alliance  evidence

Exit codes: 0 true or done, 1 verification failed or refused, 2 usage, 3 could not tell.`,
		SilenceErrors: true,
		SilenceUsage:  true,
		Version:       buildinfo.Version(),
	}
	cmd.SetFlagErrorFunc(func(c *cobra.Command, err error) error {
		return app.Usage(err, c.CommandPath()+" --help shows the options")
	})
	cmd.AddCommand(publish.Commands(a)...)
	cmd.AddCommand(check.Commands(a)...)
	cmd.AddCommand(alliance.Commands(a)...)
	cmd.AddCommand(manCommand(), versionCommand(a))
	return cmd
}

func versionCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			_, err := fmt.Fprintln(a.Out, "cityproof", buildinfo.Version())
			return err
		},
	}
}
