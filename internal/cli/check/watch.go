package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// watching holds the flags of watch.
type watching struct {
	root, trust, node, state string
	kinds, words             []string
	lag                      app.Thresholds
	every, silence           time.Duration
	once, asJSON, test       bool
	notifying                notifying

	outdated string // the warning that the node has a newer trust file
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

With --node and --trust, or after cityproof use of a city in no alliance, it
follows that one log instead. It may be an observer's.

It prints the current state, then runs until Ctrl-C and reconnects after
outages. With --once it prints the state and exits: with 1 if there is an alarm
or a proof, with 3 if something could not be read, and else with 0. A silent
log is shown, but does not change the exit code unless you give --silence.

With --state it is a monitor for cron or a timer. It tells only what happened
since its last run, overdue and contradicted commitments too, and else nothing.
It can send each event to a program, a webhook and by mail, and sends it again
until that works. cityproof help monitoring is the guide.`,
		Example: "  cityproof watch --root root.json\n  cityproof watch --once --state ~/cityproof-watch --mail you@example.org\n  cityproof watch --node https://krant.example --trust trust.json\n  cityproof watch nl-kanaalstad --json | jq 'select(.kind == \"weakened\")'",
	}
	app.RootFlag(cmd, &v.root)
	cmd.Flags().StringVar(&v.node, "node", "", "`address` of a log in no alliance")
	cmd.Flags().StringVar(&v.trust, "trust", "", "trust `file` of that log")
	v.lag.Flags(cmd)
	cmd.Flags().DurationVar(&v.every, "every", 5*time.Second, "how often to poll each city")
	cmd.Flags().BoolVar(&v.once, "once", false, "print the current state and exit")
	cmd.Flags().BoolVar(&v.asJSON, "json", false, "print a JSON object on each line")
	cmd.Flags().StringVar(&v.state, "state", "", "`folder` that lets a run go on where the last one stopped")
	cmd.Flags().StringSliceVar(&v.kinds, "kind", nil, "tell only alarms, proofs and these `kinds` of event, such as weakened,overdue")
	cmd.Flags().StringArrayVar(&v.words, "word", nil, "tell only of records with this `word`; repeat it for others")
	cmd.Flags().DurationVar(&v.silence, "silence", 0, "raise an alarm if a log is silent or out of reach for so long, such as 48h")
	cmd.Flags().BoolVar(&v.test, "test", false, "send a sample through each channel, and exit")
	v.notifying.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if v.test {
			return v.notifying.sendSample(cmd.Context(), a)
		}
		if v.state != "" && !v.once {
			if err := a.RefuseRoot(v.state); err != nil {
				return err
			}
		}
		if err := a.EndInOrder(); err != nil { // It notes what it has sent, so that it sends nothing twice.
			return err
		}
		err := runWatch(cmd.Context(), a, &v, args)
		if _, ok := errors.AsType[*audit.UnknownMemberError](err); ok {
			return app.Usage(err, "cityproof alliance status lists the members")
		}
		return err
	}
	return cmd
}

// check validates the flags, and narrows opts by them.
func (v *watching) check(opts *watch.Options) (err error) {
	if v.every < 100*time.Millisecond {
		return app.Usage(errors.New("--every is too short"), "give at least 100ms: shorter intervals overload the nodes")
	}
	if v.silence < 0 {
		return app.Usage(errors.New("--silence is negative"), "write it like 48h")
	}
	for _, name := range v.kinds {
		kind := watch.Kind(strings.ToLower(strings.TrimSpace(name)))
		if !slices.Contains(watch.Kinds(), kind) {
			return app.Usage(fmt.Errorf("there is no kind of event %q", name), "the kinds are: "+strings.Trim(fmt.Sprint(watch.Kinds()), "[]"))
		}
		opts.Kinds = append(opts.Kinds, kind)
	}
	if n := v.notifying; v.state == "" && (n.command != "" || n.webhook != "" || n.format != "" || len(n.mail.To) > 0 || slices.Contains(opts.Kinds, watch.Overdue)) {
		return app.Usage(errors.New("--command, --webhook, --mail and --kind overdue need --state"), "name a folder with --state, which keeps what was told and what is still to be sent")
	}
	if len(v.words) > 0 {
		if opts.Words, err = index.NewAlert(v.words...); err != nil {
			return app.Usage(fmt.Errorf("--word %w", err), "give a word or a name, such as --word 'camera*'")
		}
	}
	return nil
}

func runWatch(ctx context.Context, a *app.App, v *watching, members []string) error {
	opts := watch.Options{
		Members: members, Open: a.Nodes.Open, Every: v.every, Thresholds: v.lag.Thresholds, Now: a.Now,
		Silence: v.silence, Memory: a.Session().Heads(), Cache: a.Nodes.Cache,
		Emit: func(e watch.Event) {
			if e.Suits(v.asJSON) {
				_ = sayEvent(a, v.withSources(e), v.asJSON) // A closed pipe ends the program with SIGPIPE.
			}
		},
	}
	if err := v.check(&opts); err != nil {
		return err
	}
	done, err := v.findLogs(ctx, a, &opts)
	if err != nil {
		return err
	}
	defer done()
	if v.state != "" {
		return v.monitor(ctx, a, opts)
	}
	w, err := watch.New(opts)
	if err != nil {
		return app.Refused(err, "get root.json again through a channel that you trust")
	}
	if !v.once {
		return w.Run(ctx)
	}
	if err := w.Round(ctx); err != nil {
		return err
	}
	return verdictOf(w)
}

func verdictOf(w *watch.Watcher) error {
	switch w.Verdict() {
	case audit.False:
		return app.Refused(errors.New("there is an alarm, or a proof of misbehaviour"), "see the output above, and show it to other cities")
	case audit.CouldNotTell:
		return app.Unknown(errors.New("not everything could be read"), "the output above lists what is missing")
	}
	return nil
}

// findLogs gives opts the alliance or the lone log that the flags name, or else the one that cityproof use saved. Call done after use.
func (v *watching) findLogs(ctx context.Context, a *app.App, opts *watch.Options) (done func(), err error) {
	if v.node == "" && v.trust == "" && (v.root != "" || a.Session().UsedCity() == "") {
		known, err := a.Profile().KnownRoot(v.root)
		opts.Root, opts.Keep = known, func(all []*root.Root) { a.Profile().KeepNewer(v.root, known, all) }
		return func() {}, err
	}
	if v.root != "" {
		return nil, app.Usage(errors.New("--node and --trust name one log in no alliance"), "leave out --root, or leave out both flags")
	}
	ws, err := app.FindWorkspace("", ".")
	if err != nil {
		return nil, err
	}
	if v.node = cmp.Or(v.node, ws.Node, a.Session().UsedCity()); v.node == "" {
		return nil, app.Usage(errors.New("which log?"), "give its address with --node")
	}
	trust, err := a.Profile().NeedTrust(v.trust)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(opts.Members, func(id string) bool { return id != trust.City }) {
		return nil, app.Usage(fmt.Errorf("%s is one log in no alliance, so it has no other cities", term.Line(v.node)),
			"leave out the cities; or, for an alliance, give only --root root.json")
	}
	opts.Members = nil
	closeLog := func() {}
	opts.Lone = &watch.Lone{Trust: trust, Place: v.node, Find: func(ctx context.Context) (*client.LogReader, error) {
		log, err := connect.OpenLog(ctx, a.Network, v.node)
		if err != nil {
			return nil, err
		}
		closeLog()
		closeLog = log.Close
		return log.LogReader, nil
	}}
	if opts.Lone.Log, err = opts.Lone.Find(ctx); err != nil {
		// To a monitor, a log that has vanished is an event.
		if code, _ := app.Explain(err); v.state == "" || code != app.ExitUnknown {
			return nil, err
		}
	}
	if v.state != "" { // So is this warning, which cron would otherwise mail at every run.
		v.outdated = a.Session().CompareTrust(ctx, trust, v.node)
	} else {
		a.Session().CheckTrust(ctx, trust, v.node)
	}
	return func() { closeLog() }, nil
}

// withSources completes an event's command, so that it works in any folder.
func (v *watching) withSources(e watch.Event) watch.Event {
	for _, flag := range [][2]string{{"--root", v.root}, {"--node", v.node}, {"--trust", v.trust}} {
		if e.Check != "" && flag[1] != "" && (e.Proof == nil || flag[0] != "--node") { // A proof needs only the keys.
			e.Check += " " + flag[0] + " " + app.ShellWord(absolute(flag[1]))
		}
	}
	return e
}

// absolute returns the full path of a file, and an address as it is.
func absolute(place string) string {
	if full, err := filepath.Abs(place); err == nil && !strings.Contains(place, "://") {
		return full
	}
	return place
}

// sayEvent prints an event on one line.
func sayEvent(a *app.App, e watch.Event, asJSON bool) error {
	if asJSON {
		return term.PrintJSONLine(a.Out, e)
	}
	if e.Check != "" {
		e.Text += "; for the evidence, run: " + e.Check
	}
	who := e.City
	if who == "" {
		who = "(alliance)"
	}
	text := fmt.Sprintf("%s  %-16s %-9s %s", e.Time.Format(time.RFC3339), who, strings.ToUpper(string(e.Kind)), term.Line(e.Text))
	if e.Kind.Grave() || e.Light == logtime.Red {
		text = a.Red(text)
	}
	_, err := fmt.Fprintln(a.Out, text)
	return err
}
