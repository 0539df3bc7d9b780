package operate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func inviteCommand(a *app.App) *cobra.Command {
	var req client.InviteRequest
	cmd := &cobra.Command{
		Use:   "invite CITY --dir DIR",
		Short: "Add a city to a running pilot, and print the link for its officer",
		Long: `Adds a city to the pilot that runs in DIR. Whoever first brings the link to a
desk, or to cityproof join-request, becomes the city's officer and can publish
at once. The secretariat's desk makes such links too.

CITY is the city's id. It is part of the log's name for ever.`,
		Example: "  cityproof-node invite nl-dorp --dir pilot\n  cityproof-node invite nl-dorp --dir pilot --new-invitation",
		Args:    cobra.ExactArgs(1),
	}
	dir := cmd.Flags().String("dir", "", "the pilot's `folder`")
	_ = cmd.MarkFlagRequired("dir")
	cmd.Flags().BoolVar(&req.Replace, "new-invitation", false, "make a new link for an invited city, and end the earlier one")
	remindFlags(cmd, &req.Remind, &req.Language)
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		req.City, req.At = args[0], a.Now()
		link, err := invite(cmd.Context(), a, *dir, req)
		if err != nil {
			return err
		}
		if *asJSON {
			return term.PrintJSON(a.Out, link)
		}
		a.Say("Send this link to the officer of %s, and to nobody else:\n\n    %s\n", req.City, term.Line(link.Invitation))
		a.Say("Whoever uses it first publishes for the city. It holds until %s.", link.Expires.Format("2 January 2006"))
		a.Say("Give them the pilot's fingerprint too, by telephone, in person or on signed paper:\n\n    %s", term.Line(link.Fingerprint))
		return nil
	}
	return cmd
}

// invite asks the running pilot, which knows its members and must own the new files.
func invite(ctx context.Context, a *app.App, dir string, req client.InviteRequest) (*client.Link, error) {
	if err := declaration.CheckMemberID(req.City); err != nil {
		return nil, app.Usage(err, "the id never changes, so agree on it with the city")
	}
	if err := (config.Remind{To: req.Remind, Language: req.Language}).Check(); err != nil {
		return nil, app.Usage(err, "write it like --remind officer@dorp.example --lang nl")
	}
	cfg, err := config.Load(pilot.ConfigFile(dir))
	if err == nil && cfg.Cities == "" {
		err = fmt.Errorf("%s holds no pilot", dir)
	}
	if err != nil {
		return nil, app.Usage(err, "give the --dir of cityproof-node pilot, as a user who may read it. In an alliance, use cityproof-node host")
	}
	own := cfg.Members[0]
	req.Log, _ = own.Origin() // Load has checked it.
	key, keyErr := a.ReadKey(hosting.AdmissionKeys(cfg)[0], own.Keys.PassphraseFile)
	web, err := a.Nodes.Web(own.URL)
	if err := errors.Join(keyErr, err); err != nil {
		return nil, err
	}
	link, err := client.Invite(ctx, web, req, key.Signer())
	if err != nil {
		return nil, explainInvite(err, req.City, own.URL)
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for ; ctx.Err() == nil; wake.Wait(ctx, 100*time.Millisecond, nil) { // A script uses the link at once.
		if _, err := web.Get(ctx, req.City+"/api/v1/log", 1<<20); err == nil {
			return link, nil
		}
	}
	a.Note("warning: %s does not answer yet; see what the pilot prints before you send the link", term.Line(link.URL))
	return link, nil
}

func explainInvite(err error, city, address string) error {
	if refused, ok := errors.AsType[*client.RefusedError](err); ok {
		switch refused.Reason {
		case client.InviteTaken:
			return app.Usage(fmt.Errorf("the id %s is taken: a member has or had it", city), "another city needs another id; a further officer of this one runs cityproof key request")
		case client.InviteWaiting:
			return app.Usage(fmt.Errorf("the id %s is taken: that city is invited already", city), "if its link is lost or has expired, add --new-invitation; another city needs another id")
		case client.InviteAbsent:
			return app.Usage(fmt.Errorf("%s was never invited", city), "check the id, or leave out --new-invitation")
		}
	}
	return app.Unknown(err, "cityproof-node pilot must be running, and this machine must reach it at "+address)
}
