package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/alliance"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/cli/oversee"
	"github.com/cityproof/cityproof/internal/cli/publish"
	"github.com/cityproof/cityproof/internal/cli/retired"
)

// Main runs cityproof with args, which exclude the program's name, and returns the exit code.
func Main(ctx context.Context, a *app.App, args []string) int {
	return a.Execute(ctx, rootCommand(a), args, app.Explain, modes()...)
}

func rootCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cityproof",
		Short: "Publish a city's declarations, and check anybody's",
		Long: `cityproof publishes a city's signed declarations, of what it deploys and which
data it uses, in the city's public log. It also checks any city's log without
trusting the server.

To begin:     try
To publish:   desk  keygen  key  new  codes  validate  publish  amend
              withdraw  reinstate  erase  resend  desks
To check:     show  history  verify  receipt  audit  watch
To ask:       search  changes  diff  query  dossier
To oversee:   commitments  findings  scores  rules
To complain:  complaint
To move data: import  export  archive  observe
An alliance:  use  join-request  member  alliance  evidence

Exit codes: 0 true or done, 1 verification failed or refused, 2 usage, 3 could
not tell.`,
	}
	cmd.AddCommand(publish.Commands(a)...)
	cmd.AddCommand(check.Commands(a, oversee.Score)...)
	cmd.AddCommand(oversee.Commands(a)...)
	cmd.AddCommand(check.ComplaintCommand(a, publish.ComplaintCommands(a)...))
	cmd.AddCommand(alliance.Commands(a, oversee.ReportCommand(a))...)
	cmd.AddCommand(manCommand())
	takeAddresses(a, cmd)
	retired.Apply(a, cmd)
	return cmd
}
