package operate

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/hosting"
)

// packagedState is where the Debian package's services keep their folders.
const packagedState = "/var/lib"

// hosted is what host --json prints.
type hosted struct {
	City            string                 `json:"city"`
	Host            string                 `json:"host"`
	URL             string                 `json:"url"`
	Made            bool                   `json:"made"` // by this run
	Config          string                 `json:"config"`
	HTTP            string                 `json:"http"`
	GRPCPort        int                    `json:"grpc_port"`
	DNS             string                 `json:"dns"`
	Caddy           string                 `json:"caddy"`
	Nginx           string                 `json:"nginx"`
	Start           []string               `json:"start"` // a command and its arguments
	Invitation      string                 `json:"invitation"`
	InvitationState client.InvitationState `json:"invitation_state"`
	Expires         time.Time              `json:"expires,omitzero"`
}

func hostCommand(a *app.App) *cobra.Command {
	var opts hosting.Options
	cmd := &cobra.Command{
		Use:   "host CITY --url URL",
		Short: "Make the node of a city that you host, and invite its officer",
		Long: `Makes a node for another city, with your own node's root.json, free ports and a
system user of its own. It prints the DNS record that the city sets, the entry
for your proxy, the command that starts the node, and an invitation that the
city's officer opens in the desk. The city's request names you as its host.

Run it as root. Running it again changes nothing, and prints the same.`,
		Example: "  cityproof-node host nl-dorp --url https://log.dorp.example\n  cityproof-node host nl-dorp --new-invitation",
		Args:    cobra.ExactArgs(1),
	}
	f := cmd.Flags()
	file := f.String("config", packagedState+"/cityproof/node/node.yaml", "configuration `file` of your own node")
	f.StringVar(&opts.URL, "url", "", "the city's public `address`, in its own domain or below your own; it fixes the log's name for ever")
	f.StringVar(&opts.Under, "under", packagedState, "`folder` for all hosted cities; with another one, no user is made and no service is used")
	f.StringVar(&opts.Name, "name", "", "`name` of the folder, the user and the service (default: CITY)")
	f.IntVar(&opts.HTTPPort, "http-port", 0, "`port` behind your proxy (default: the next free one above your own)")
	f.IntVar(&opts.GRPCPort, "grpc-port", 0, "`port` for other members' nodes (default: the next free one above your own)")
	f.BoolVar(&opts.NewInvitation, "new-invitation", false, "make a new invitation, and end the earlier ones")
	remindFlags(cmd, &opts.Remind.To, &opts.Remind.Language)
	asJSON := f.Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if opts.Host, err = config.Load(*file); err != nil {
			return app.Usage(err, "run this as root, and give --config the node.yaml of your own node")
		}
		if opts.Under, err = filepath.Abs(opts.Under); err != nil {
			return err
		}
		opts.City, opts.Now = args[0], a.Now()
		isPackaged := opts.Under == packagedState
		if isPackaged {
			opts.AddUser = func(name, home string) error { return addUser(cmd.Context(), name, home) }
		}
		opts.Approve = func(host config.Member, address *url.URL) error {
			isTaken, err := index.HasMember(cmd.Context(), host.Index, opts.City)
			if isTaken {
				return app.Usage(fmt.Errorf("the id %s is taken: a member has or had it", opts.City), "agree on another id with the city")
			}
			if err != nil && !*asJSON {
				a.Note("warning: your node's index can't be read, so see at /cities that no member has the id %s", opts.City)
			}
			return confirmPath(a, address)
		}
		c, err := hosting.Take(opts)
		if refusal, ok := errors.AsType[*hosting.Error](err); ok {
			return app.Usage(err, refusal.Hint)
		}
		if err != nil {
			return err
		}
		if !c.IsNew && !slices.Equal(opts.Remind.To, c.Config.Members[0].Remind.To) {
			a.NoEffect("remind", "the city has its node.yaml: change remind there, and restart the node")
		}
		h := describeHosted(c, isPackaged, opts.Now)
		if *asJSON {
			return term.PrintJSON(a.Out, h)
		}
		sayHosted(a, h)
		return nil
	}
	return cmd
}

// confirmPath says what an address with a path costs the city, and asks if somebody can answer.
func confirmPath(a *app.App, address *url.URL) error {
	if address.Path == "" {
		return nil
	}
	a.Note("%s", a.Fit(fmt.Sprintf("%s is part of the log's name for ever, and of every receipt and street sign. "+
		"If the city moves out, %s must go on passing this path to it.", address, address.Hostname())))
	return a.Confirm(!a.Terminal, "Take this address?", "", "nothing was made")
}

// addUser makes a user as the package's postinst does. It succeeds if that system user exists.
func addUser(ctx context.Context, name, home string) error {
	out, err := exec.CommandContext(ctx, "adduser", "--quiet", "--system", "--group", "--no-create-home", "--home", home, name).CombinedOutput() //nolint:gosec // hosting.Take has checked the name
	if err != nil {
		return fmt.Errorf("adduser: %w: %s", err, term.Line(string(out)))
	}
	return nil
}

func describeHosted(c *hosting.City, isPackaged bool, now time.Time) hosted {
	m := c.Config.Members[0]
	start := []string{"cityproof-node", "run", "--config", c.File}
	if isPackaged {
		start = []string{"systemctl", "enable", "--now", "cityproof-node@" + c.Name}
	}
	return hosted{
		City: m.City, Host: m.HostedBy, URL: m.URL, Made: c.IsNew, Config: c.File,
		HTTP: c.Config.HTTP.Listen, GRPCPort: c.GRPCPort(),
		DNS: c.DNS(), Caddy: c.Caddy(), Nginx: c.Nginx(), Start: start,
		Invitation: c.Invitation.String(), InvitationState: c.Invitation.State("", now), Expires: c.Invitation.Expires,
	}
}

func sayHosted(a *app.App, h hosted) {
	block := func(title, text string) {
		if text != "" {
			a.Say("\n%s\n\n    %s", a.Fit(title), strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n    "))
		}
	}
	dir := filepath.Dir(h.Config)
	if h.Made {
		a.Say("Made the node of %s, hosted by %s.", h.City, h.Host)
	} else {
		a.Say("The node of %s, hosted by %s, is in %s.", h.City, h.Host, dir)
	}
	a.Say("Give it a backup, as its own user:\n  cityproof-node set-backup FOLDER --dir %s", app.ShellWord(dir))
	block("The city must set this record in its DNS:", h.DNS)
	block("If your proxy is Caddy, add this, and reload it:", h.Caddy)
	block("If it is nginx, add this instead:", h.Nginx)
	if h.Caddy != "" {
		a.Say("\nLet other members reach the TCP port %d directly.", h.GRPCPort)
	}
	block("Start the node:", strings.Join(h.Start, " "))
	again := "cityproof-node host " + h.City + " --new-invitation"
	switch {
	case h.InvitationState == client.InvitationUsed:
		block("The invitation was used. If the city is no member yet and needs another, run:", again)
	case h.InvitationState == client.InvitationExpired:
		block("The invitation has expired. Make a new one:", again)
	default:
		block("Give this invitation to the city's officer, and to nobody else. They open it in the desk:", h.Invitation)
		if !h.Expires.IsZero() {
			a.Say("\nIt is for one officer, and holds until %s.", h.Expires.Format("2 January 2006, 15:04 MST"))
		}
	}
}
