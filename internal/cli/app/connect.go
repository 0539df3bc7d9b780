package app

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// Connection holds the flags of a command that talks to a node.
type Connection connect.Options

// Flags adds the flags to cmd.
func (c *Connection) Flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&c.Node, "node", "", "`address` of the city's node (default: the workspace's)")
	cmd.Flags().StringVar(&c.GRPC, "grpc", "", "host:port of its gRPC service (default: use its web port)")
	cmd.Flags().StringVar(&c.Trust, "trust", "", "trust `file` of a city in no alliance (default: trust.json in your settings folder)")
	cmd.Flags().StringVar(&c.Workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	RootFlag(cmd, &c.Root)
}

// RootFlag adds the flag --root to cmd.
func RootFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "root", "", "root.json of the alliance (default: the one that cityproof use saved)")
}

// Session returns the user's way to the nodes, which tells on standard error what it notices.
func (a *App) Session() *connect.Session {
	s := &connect.Session{
		Profile:      a.Profile(),
		Note:         func(line string) { a.Note("%s", a.Fit(term.Line(line))) },
		Progress:     func(what string) (func(done, total uint64), func()) { return a.Progress(what) },
		Used:         a.use,
		UsedAlliance: a.noteGrown,
		ProofCommand: a.proofCommand,
	}
	if a.call != nil {
		s.Checks = &a.call.trust
		s.Replica = &a.call.replica
		s.City = a.call.city
		s.Visits = a.call.visits
	}
	return s
}

// proofCommand returns the command that checks a proof with the keys that this one trusts.
func (a *App) proofCommand(file string) string {
	command := "cityproof evidence verify " + ShellWord(file)
	for _, flag := range []string{"root", "trust"} {
		if a.call != nil && a.call.Has(flag) {
			command += " --" + flag + " " + ShellWord(a.call.Value(flag))
		}
	}
	return command
}

// Dial is connect.Session.Dial for a command's flags.
func (a *App) Dial(ctx context.Context, c Connection, ws shorthand.Workspace) (*client.Client, error) {
	return a.Session().Dial(ctx, connect.Options(c), ws)
}

// SayRenewed prints the result of renewing receipts, or returns its error.
func (a *App) SayRenewed(seen string, err error) error {
	switch {
	case err != nil:
		return err
	case seen == "":
		a.Say("Renewed. Only the city vouches for this log.")
	default:
		a.Say("Final: %s.", term.Line(seen))
	}
	return nil
}

// FindWorkspace is connect.FindWorkspace.
func FindWorkspace(file, dir string) (shorthand.Workspace, error) {
	return connect.FindWorkspace(file, dir)
}

// NearestWorkspace is connect.NearestWorkspace.
func NearestWorkspace(dir string) string { return connect.NearestWorkspace(dir) }
