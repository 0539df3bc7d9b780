package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// watching holds the flags of watch.
type watching struct {
	root, trust, node string
	lag               app.Thresholds
	every             time.Duration
	once, asJSON      bool
}

func watchCommand(a *app.App) *cobra.Command {
	var v watching
	cmd := &cobra.Command{
		Use:   "watch [CITY…]",
		Short: "Follow an alliance's declarations, outages and forks live",
		Long: `Follows the logs of all members, or of those named, and the registry, from their
nodes and from the copies that others keep, and prints one line for each thing
that happens. Nothing is printed that was not verified first: each head is
proven to continue the one before, each entry and body to be what was signed,
each proof of misbehaviour by itself.

With --node and --trust it follows one log outside any alliance instead, such as
that of an observer.

It prints the current state, then runs until Ctrl-C and reconnects after
outages. With --once it prints the state and exits: with 1 if there is an alarm
or a proof, with 3 if something could not be read, and else with 0. A silent
log is shown, but does not change the exit code.`,
		Example: "  cityproof watch --root root.json\n  cityproof watch --node https://krant.example --trust trust.json\n  cityproof watch nl-kanaalstad --json | jq 'select(.kind == \"weakened\")'",
	}
	app.RootFlag(cmd, &v.root)
	cmd.Flags().StringVar(&v.node, "node", "", "`address` of a log in no alliance")
	cmd.Flags().StringVar(&v.trust, "trust", "", "trust `file` of that log")
	v.lag.Flags(cmd)
	cmd.Flags().DurationVar(&v.every, "every", 5*time.Second, "how often to poll each city")
	cmd.Flags().BoolVar(&v.once, "once", false, "print the current state and exit")
	cmd.Flags().BoolVar(&v.asJSON, "json", false, "print a JSON object on each line")
	cmd.RunE = func(cmd *cobra.Command, args []string) error { return runWatch(cmd.Context(), a, &v, args) }
	return cmd
}

func runWatch(ctx context.Context, a *app.App, v *watching, members []string) error {
	if v.every < 100*time.Millisecond {
		return app.Usage(errors.New("--every is too short"), "give at least 100ms: shorter intervals overload the nodes")
	}
	opts := watch.Options{
		Members: members, Open: a.Nodes.Open, Every: v.every, Thresholds: v.lag.Thresholds, Now: a.Now,
		Emit: func(e watch.Event) { sayEvent(a, e, v.asJSON) },
	}
	done, err := v.findLogs(ctx, a, &opts)
	if err != nil {
		return err
	}
	defer done()
	w, err := watch.New(opts)
	if err != nil {
		return app.Refused(err, "get root.json again through a channel that you trust")
	}
	run := w.Run
	if v.once {
		run = w.Round
	}
	err = run(ctx)
	var none *audit.UnknownMemberError
	switch {
	case errors.As(err, &none):
		return app.Usage(err, "cityproof alliance status lists the members")
	case err != nil || !v.once:
		return err
	}
	switch w.Verdict() {
	case audit.False:
		return app.Refused(errors.New("there is an alarm, or a proof of misbehaviour"), "see the output above, and show it to other cities")
	case audit.CouldNotTell:
		return app.Unknown(errors.New("not everything could be read"), "the output above lists what is missing")
	}
	return nil
}

// findLogs gives opts the alliance or the lone log that the flags name. Call done after use.
func (v *watching) findLogs(ctx context.Context, a *app.App, opts *watch.Options) (done func(), err error) {
	if v.node == "" && v.trust == "" {
		opts.Root, err = a.KnownRoot(v.root)
		return func() {}, err
	}
	if v.root != "" || len(opts.Members) > 0 {
		return nil, app.Usage(errors.New("--node and --trust name one log in no alliance"), "leave out --root and the cities, or leave out both flags")
	}
	ws, err := app.FindWorkspace("", ".")
	if err != nil {
		return nil, err
	}
	place := cmp.Or(v.node, ws.Node)
	if place == "" {
		return nil, app.Usage(errors.New("which log?"), "give its address with --node")
	}
	trust, err := a.NeedTrust(v.trust)
	if err != nil {
		return nil, err
	}
	log, err := app.OpenLog(ctx, place)
	if err != nil {
		return nil, err
	}
	a.CheckTrust(ctx, trust, place)
	opts.Lone = &watch.Lone{Log: log.LogReader, Trust: trust}
	return log.Close, nil
}

// sayEvent prints an event on one line. It ignores write errors, because a closed pipe ends the program with
// SIGPIPE.
func sayEvent(a *app.App, e watch.Event, asJSON bool) {
	if asJSON {
		_ = term.PrintJSONLine(a.Out, e)
		return
	}
	who := e.City
	if who == "" {
		who = "(alliance)"
	}
	text := fmt.Sprintf("%s  %-16s %-9s %s", e.Time.Format(time.RFC3339), who, strings.ToUpper(string(e.Kind)), term.Line(e.Text))
	if e.Kind.Grave() || e.Light == logtime.Red {
		text = a.Red(text)
	}
	a.Say("%s", text)
}
