package publish

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func amendCommand(a *app.App) *cobra.Command {
	var p Publisher
	cmd := &cobra.Command{
		Use:   "amend FILE…",
		Short: "Change what a record says, with a reason",
		Long: `Reads amendments:

  amend: plaza-video            # or use/31
  reason: Reports come in after five weeks on average.
  set:
    keeps[blurred video]: 60 days

The current record is fetched and verified, the changes are applied and shown,
and a notice of the change is published in the same batch.`,
		Args: cobra.MinimumNArgs(1),
	}
	p.flagsWithJSON(cmd)
	p.flagConfirm(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, args[0], func(ws shorthand.Workspace) ([]*office.Source, error) {
			return loadOnly(args, ws, declaration.Amend)
		})
	}
	return cmd
}

func withdrawCommand(a *app.App) *cobra.Command {
	cmd := retireCommand(a, "withdraw", "Withdraw a record, with a reason; it stays in the log", declaration.Withdraw)
	cmd.Long = `Withdraws a record, with a reason. It stays in the log.

An assessment that covers nothing else is withdrawn with it, and one that also
covers other records is amended. The command shows that before it signs.`
	return cmd
}

func reinstateCommand(a *app.App) *cobra.Command {
	cmd := retireCommand(a, "reinstate", "Take back a withdrawal, with a reason", declaration.Reinstate)
	cmd.Long = "Takes back a withdrawal, with a reason. The withdrawn assessments that a system\nnames come back with it."
	return cmd
}

// retireCommand returns the command withdraw or reinstate. Both take files, or one subject and a reason.
func retireCommand(a *app.App, verb, short string, op declaration.Operation) *cobra.Command {
	var p Publisher
	var reason string
	cmd := &cobra.Command{
		Use:     verb + " FILE… | SUBJECT --reason TEXT",
		Short:   short,
		Args:    cobra.MinimumNArgs(1),
		Example: fmt.Sprintf("  cityproof %s plaza-cameras --reason \"The square is rebuilt.\"", verb),
	}
	p.flagsWithJSON(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, in the workspace's language")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, nearFile(args[0]), func(ws shorthand.Workspace) ([]*office.Source, error) {
			if isFile(args[0]) {
				return loadOnly(args, ws, op)
			}
			if len(args) > 1 {
				return nil, app.Usage(errors.New("one subject at a time"), "write a file with several to have them published together")
			}
			if reason == "" {
				return nil, app.Usage(fmt.Errorf("%s needs a reason", verb), "give --reason \"…\": it is published with the record")
			}
			s := office.Composed(".", verb, args[0], p.change(op, args[0], reason))
			s.TakesAlong = true
			return []*office.Source{s}, nil
		})
	}
	return cmd
}

// nearFile returns where to start looking for the workspace: name if it is a file, else the current folder.
func nearFile(name string) string {
	if isFile(name) {
		return name
	}
	return "."
}

// loadOnly is like load, but fails if a draft has an operation other than op.
func loadOnly(paths []string, ws shorthand.Workspace, op declaration.Operation) ([]*office.Source, error) {
	sources, err := load(paths, ws)
	if err != nil {
		return nil, err
	}
	for _, s := range sources {
		s.TakesAlong = op != declaration.Amend
		for _, d := range s.Drafts {
			if d.Operation != op {
				return nil, app.Usage(fmt.Errorf("%s holds a %s", s.File, d.Operation), "cityproof publish takes any file of declarations")
			}
		}
	}
	return sources, nil
}

func isFile(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// change returns the draft of an operation on a published record, with the user's reason.
func (p *Publisher) change(op declaration.Operation, target, reason string) *draft.Draft {
	d := p.Draft(&declarationv1.Body{Reason: p.Text(reason)})
	d.Operation, d.Target = op, target
	return d
}
