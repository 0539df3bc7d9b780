package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/service"
	"github.com/cityproof/cityproof/internal/node/wake"
)

const (
	// startPatience is how long status waits for a service that is starting.
	startPatience = time.Minute
	// refreshTimeout leaves the node the time to give up on its mail server, and to save its list.
	refreshTimeout = 12 * time.Second
)

func statusCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status [--dir DIR | --config FILE]",
		Short: "Say what is wrong with the running node, and what to do",
		Long: `Lists each condition of the node, with the time since when it holds and the next
step. The node's alarms tell of the same list. It also says when the pages,
publishing, the desks, mail, the backup and the certificates were last seen to
work, or that this is not yet known. Run it on the node's machine, as its user
or as root.

It has the node log in to the mail server, unless that has worked within the last
minute, and waits up to a minute for a service that is starting.

It exits with 0 if all is well, with 1 if something is wrong or the node does not
run, and with 3 if it can't tell.`,
		Example: "  cityproof-node status --dir pilot\n  cityproof-node status --config node/node.yaml --json",
		Args:    cobra.NoArgs,
	}
	file := configFlag(cmd)
	dir := cmd.Flags().String("dir", "", "the `folder` of a pilot or a copy (default: this one if it holds a node, or else "+service.Home+")")
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.MarkFlagsMutuallyExclusive("dir", "config")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if !cmd.Flags().Changed("config") {
			*file = configIn(*dir)
		}
		cfg, err := config.LoadFile(*file)
		if errors.Is(err, fs.ErrNotExist) {
			return app.Usage(err, "name the folder of a pilot or a copy with --dir, or any node's node.yaml with --config")
		}
		if err != nil {
			return cannotTell(err)
		}
		awaitStart(cmd.Context(), a, cfg)
		refreshList(cmd.Context(), a.Network, cfg)
		s, err := statusOf(cmd.Context(), a.Network, cfg)
		if err != nil {
			return cannotTell(err)
		}
		if !*asJSON {
			s.print(a)
		} else if err := term.PrintJSON(a.Out, s); err != nil {
			return err
		}
		if s.Well {
			return nil
		}
		return &app.SilentError{Code: s.code}
	}
	return cmd
}

func cannotTell(err error) error {
	if errors.Is(err, fs.ErrPermission) {
		return app.Unknown(err, "run it as the node's user or as root")
	}
	return app.Unknown(err, "cityproof-node check tries the configuration, and the node's own output says what it finds wrong")
}

// isStarting reports whether systemd runs or starts the node's service, and the node keeps no list yet.
func isStarting(ctx context.Context, cfg *config.Config) bool {
	unit := condition.ServerOf(cfg.File()).Unit()
	list, err := condition.Read(cfg.Members[0].State)
	return unit != "" && err == nil && !list.Running && service.IsWanted(ctx, unit)
}

// awaitStart is needed because systemctl returns before the node has opened its logs.
func awaitStart(ctx context.Context, a *app.App, cfg *config.Config) {
	if !isStarting(ctx, cfg) {
		return
	}
	a.Note("The node is starting. Waiting up to a minute for it.")
	ctx, cancel := context.WithTimeout(ctx, startPatience)
	defer cancel()
	for ctx.Err() == nil && isStarting(ctx, cfg) {
		wake.Wait(ctx, time.Second/2, nil)
	}
}

// refreshList has a running node try its login to the mail server.
func refreshList(ctx context.Context, on network.Network, cfg *config.Config) {
	if list, _ := condition.Read(cfg.Members[0].State); !list.Running || list.Stale { // statusOf reports a list that can't be read.
		return
	}
	ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
	defer cancel()
	_ = admin.Refresh(ctx, on, cfg.Members[0]) // Without an answer, the list still says when the login last worked.
}

// nodeStatus is the JSON of status.
type nodeStatus struct {
	Well bool `json:"well"`
	// Summary is the verdict in words, with the next step if the list can't be had.
	Summary string `json:"summary"`
	condition.Status

	code int
}

func statusOf(ctx context.Context, on network.Network, cfg *config.Config) (nodeStatus, error) {
	state, server := cfg.Members[0].State, condition.ServerOf(cfg.File())
	list, err := condition.Read(state)
	s := nodeStatus{Status: list, code: app.ExitFalse}
	switch {
	case err != nil:
		return s, err
	case !s.Running && isStarting(ctx, cfg):
		s.code = app.ExitUnknown
		s.Summary = "The node is starting, so ask again in a moment. If this stays, it waits for something, or ends and is started again and again. " + server.Output()
	case !s.Running && isListening(ctx, on, cfg.HTTP.Listen):
		s.code = app.ExitUnknown
		s.Summary = fmt.Sprintf("The node is not in service, but a program listens on its address %s. It may be starting, wait for root.json, or be of a release without this command. Or another program has taken that port. %s",
			cfg.HTTP.Listen, server.Output())
	case !s.Running:
		s.Summary = "The node does not run."
		if !s.LookedAt.IsZero() {
			s.Summary += " It last ran at " + condition.Time(s.LookedAt) + "."
		}
		s.Summary += " To start it:" + server.Start()
	case s.Stale && s.LookedAt.IsZero():
		s.code = app.ExitUnknown
		s.Summary = fmt.Sprintf("The node runs, but can't write its list of conditions, so more may be wrong than is known here. Make room on the disk of %s, or check that disk. %s", state, server.Output())
	case s.Stale:
		s.code = app.ExitUnknown
		s.Summary = fmt.Sprintf("The node seems to hang: it last looked at itself at %s. If that stays so, %s", condition.Time(s.LookedAt), server.Restart())
	case len(s.Conditions) > 0:
		s.Summary = "The node runs. " + term.Count(len(condition.Groups(s.Conditions)), "thing is", "things are") + " wrong."
	case s.Unsure:
		s.Well, s.Summary = true, "The node runs, and has found nothing wrong so far. Some parts have yet to be seen to work."
	default:
		s.Well, s.Summary = true, "The node runs, and all is well."
	}
	return s, nil
}

// isListening reports whether anything takes connections at the node's own address.
func isListening(ctx context.Context, on network.Network, listen string) bool {
	host, port, _ := net.SplitHostPort(listen) // Package config has checked it.
	dial := network.Dialer(on, &net.Dialer{Timeout: time.Second})
	conn, err := dial(ctx, "tcp", net.JoinHostPort(cmp.Or(host, "localhost"), port))
	if err != nil {
		return false
	}
	_ = conn.Close() // Nothing was written.
	return true
}

func (s nodeStatus) print(a *app.App) {
	sayAdvice(a, "", s.Summary)
	for _, g := range condition.Groups(s.Conditions) {
		a.Say("\n%s", a.Fit(term.Line(g.Heading())))
		sayAdvice(a, "  ", g.Text)
	}
	if len(s.Promises) > 0 {
		a.Say("")
	}
	for _, p := range s.Promises {
		a.Say("%s", term.Hang(fmt.Sprintf("  %-14s", p.Promise), term.Line(p.Text()), a.Width()))
	}
	if len(s.Conditions)+len(s.Promises) > 0 && len(s.Notes) > 0 {
		a.Say("")
	}
	for _, note := range s.Notes {
		a.Say("%s", a.Fit(term.Line(note)))
	}
}

// sayAdvice leaves the lines of commands whole, so that they can be pasted.
func sayAdvice(a *app.App, indent, text string) {
	for line := range strings.SplitSeq(term.Printable(text), "\n") {
		if strings.HasPrefix(line, "  ") {
			a.Say("%s%s", indent, line)
		} else {
			a.Say("%s", a.Fit(indent+line))
		}
	}
}
