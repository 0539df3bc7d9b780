package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/alliance"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/cli/help"
	"github.com/cityproof/cityproof/internal/cli/oversee"
	"github.com/cityproof/cityproof/internal/cli/publish"
)

// Main runs cityproof with args, which exclude the program's name, and returns the exit code.
func Main(ctx context.Context, a *app.App, args []string) int {
	program := rootCommand(a)
	app.Complete(program, args, completions)
	return a.Execute(ctx, program, args, app.Explain, modes()...)
}

func rootCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cityproof",
		Short: "Publish a city's declarations, and check anybody's",
		Long: `cityproof publishes a city's signed declarations, of what it deploys and which
data it uses, in the city's public log. It also checks any city's log without
trusting the server.

Exit codes: 0 true or done, 1 verification failed or refused, 2 usage, 3 could
not tell.` + app.AboutManual,
		Example: `  cityproof try register.xlsx
  cityproof publish camera.yaml
  cityproof use log.kanaalstad.example
  cityproof search camera`,
	}
	cmd.SetHelpCommand(help.Command(a))
	cmd.AddCommand(publish.Commands(a)...)
	cmd.AddCommand(check.Commands(a, oversee.Score)...)
	cmd.AddCommand(oversee.Commands(a)...)
	cmd.AddCommand(check.ComplaintCommand(a, publish.ComplaintCommands(a)...))
	cmd.AddCommand(alliance.Commands(a, oversee.ReportCommand(a))...)
	cmd.AddCommand(manCommand())
	a.ListCommands(cmd)
	before(a, cmd, (*commandLine).takeUsedCity)
	before(a, cmd, (*commandLine).takeAddresses)
	before(a, cmd, (*commandLine).takeSecretariat)
	return cmd
}
