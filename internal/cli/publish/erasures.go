package publish

import (
	"cmp"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
)

func erasuresCommand(a *app.App) *cobra.Command {
	var connection app.Connection
	cmd := &cobra.Command{
		Use:   "erasures",
		Short: "Ask which nodes still serve your city's erased texts",
		Long: `Asks for each erased text at your own node, at every other member's, and at the
copies that your node's operator has listed. Anybody can keep a copy without
telling, so name others with --copy.

This shows what is served. It can't prove that anybody has deleted a text.

Exit codes: 0 no node serves any, 1 a node does, 3 a node did not answer.`,
		Example: "  cityproof erasures\n  cityproof erasures --copy https://copy.library.example",
		Args:    cobra.NoArgs,
	}
	connection.Flags(cmd)
	copies := cmd.Flags().StringArray("copy", nil, "`address` of a further node to ask; repeat it for others")
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		for _, address := range *copies {
			if _, err := client.Server(address); err != nil {
				return app.Usage(err, "write --copy like https://copy.library.example")
			}
		}
		ws, err := app.FindWorkspace(connection.Workspace, ".")
		if err != nil {
			return err
		}
		c, err := a.Dial(cmd.Context(), connection, ws)
		if err != nil {
			return err
		}
		defer c.Close()
		connection.Node = cmp.Or(connection.Node, ws.Node)
		officer := connect.NewOfficer(a.Session(), connect.OfficerOptions{Options: connect.Options(connection)})
		all, err := officer.Erased(cmd.Context(), c, *copies...)
		if err != nil {
			return err
		}
		if *asJSON {
			err = term.PrintJSON(a.Out, map[string]any{"erasures": all})
		} else {
			sayErased(a, all)
		}
		return cmp.Or(err, verdictOnErased(all))
	}
	return cmd
}

func sayErased(a *app.App, all []*office.Erased) {
	if len(all) == 0 {
		a.Say("Your city has erased no text.")
		return
	}
	states := map[office.Serving]string{
		office.Stopped: "has stopped serving it", office.NoCopy: "has no copy of it", office.NoAnswer: "DID NOT ANSWER", office.Serves: "STILL SERVES IT",
	}
	for _, e := range all {
		a.Say("%s, revision %d, erased by %s on %s:", e.Subject, e.Revision, e.Notice, e.OrderedOn)
		var rows [][]string
		for _, h := range e.Holders {
			rows = append(rows, []string{states[h.Serving], term.Line(h.URL), term.Line(h.Name)})
		}
		term.Columns(a.Out, rows)
		if e.KeptUntil != "" && office.Worst([]*office.Erased{e}) == office.Serves {
			a.Say("On this ground, copies serve it until %s at least.", e.KeptUntil)
		}
		a.Say("")
	}
	if office.Worst(all) == office.Stopped {
		a.Say("None of these nodes serves an erased text.")
	}
	a.Say("This proves no deletion, and others may keep copies that are not listed here.")
}

func verdictOnErased(all []*office.Erased) error {
	switch office.Worst(all) {
	case office.Serves:
		return app.Refused(errors.New("an erased text is still served"), "nodes need a minute to obey; after that, tell the node's operator")
	case office.NoAnswer:
		last := all[len(all)-1].Holders // Whoever has failed once was not asked again.
		silent := last[slices.IndexFunc(last, func(h office.Holder) bool { return h.Serving == office.NoAnswer })]
		return app.Unknown(errors.New("not every node has answered: "+term.Line(silent.Why)), "run this again later")
	default:
		return nil
	}
}
