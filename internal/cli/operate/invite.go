package operate

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/service"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// inviteFlags holds the flags of invite.
type inviteFlags struct {
	req                      client.InviteRequest
	dir, table, country, out string
	encoding                 string
	list, yes, asJSON        bool
}

func inviteCommand(a *app.App) *cobra.Command {
	var f inviteFlags
	cmd := &cobra.Command{
		Use:   "invite [CITY | --table FILE | --list] [--dir DIR]",
		Short: "Add a city to a running pilot, and print the link for its officer",
		Long: `Adds a city to the pilot that runs in DIR. Whoever first brings the link to a
desk, or to cityproof join-request, becomes the city's officer and can publish
at once. The secretariat's desk makes such links too.

CITY is the city's id. It is part of the log's name for ever.

--table invites all towns of a spreadsheet or a CSV file with their names and
mail addresses. Columns "id" and "language" are optional. It names every bad row
before it makes anything, and skips the towns that the pilot knows.

--list says who is invited, who has joined and who has published.`,
		Example: "  cityproof-node invite nl-dorp --dir pilot\n  cityproof-node invite nl-dorp --dir pilot --new-invitation\n" +
			"  cityproof-node invite --table towns.csv --country nl --send --dir pilot",
		Args: cobra.MaximumNArgs(1),
	}
	dirFlag(cmd, &f.dir)
	cmd.Flags().BoolVar(&f.req.Replace, "new-invitation", false, "make a new link for an invited city, and end the earlier one")
	remindFlags(cmd, &f.req.Remind, &f.req.Language)
	cmd.Flags().BoolVar(&f.req.Send, "send", false, "have the pilot mail each link to its officers")
	cmd.Flags().StringVar(&f.table, "table", "", "invite the towns in this `file`")
	app.EncodingFlag(cmd, &f.encoding)
	cmd.Flags().StringVar(&f.country, "country", "", "the country's `code`, for the ids that a table lacks")
	cmd.Flags().StringVar(&f.out, "out", invitees.LinksFile, "add a table's links to this `file`")
	cmd.Flags().BoolVar(&f.yes, "yes", false, "take a table's ids without asking")
	cmd.Flags().BoolVar(&f.list, "list", false, "list all towns, and how far they have got")
	cmd.Flags().BoolVar(&f.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		run, err := f.choose(cmd, args)
		if err != nil {
			return err
		}
		s, err := openSecretary(a, f.dir)
		if err != nil {
			return err
		}
		s.awaitService(cmd.Context(), f.dir)
		return run(cmd.Context(), a, s)
	}
	return cmd
}

// choose checks the arguments, and returns the job that they ask for.
func (f *inviteFlags) choose(cmd *cobra.Command, args []string) (run func(context.Context, *app.App, *secretary) error, err error) {
	var job, foreign string
	switch {
	case len(args) == 1:
		run, job, foreign = f.inviteOne, "one city", "table list encoding country out yes"
		f.req.City = args[0]
		if err := declaration.CheckMemberID(f.req.City); err != nil {
			return nil, app.Usage(err, "the id never changes, so agree on it with the city")
		}
	case f.table != "":
		run, job, foreign = f.inviteTable, "--table", "list remind new-invitation"
	case f.list:
		run, job, foreign = f.listInvitees, "--list", "remind new-invitation lang send encoding country out yes"
	default:
		return nil, app.Usage(errors.New("nobody is named"), "give a city's id, --table FILE or --list")
	}
	for flag := range strings.FieldsSeq(foreign) {
		if cmd.Flags().Changed(flag) {
			return nil, app.Usage(fmt.Errorf("--%s does not go with %s", flag, job), "leave it out")
		}
	}
	if f.req.Send && f.table == "" && len(f.req.Remind) == 0 {
		return nil, app.Usage(errors.New("--send has no address"), "add --remind officer@dorp.example")
	}
	if err := (config.Remind{To: f.req.Remind, Language: f.req.Language}).Check(); err != nil {
		return nil, app.Usage(err, "write it like --remind officer@dorp.example --lang nl")
	}
	return run, nil
}

// secretary asks the running pilot, which knows its members and must own the new files.
type secretary struct {
	invitees.Secretary
	url     string
	isGrown bool
}

func openSecretary(a *app.App, dir string) (*secretary, error) {
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if err == nil && cfg.Cities == "" {
		err = fmt.Errorf("%s holds no pilot", dir)
	}
	if err != nil {
		return nil, app.Usage(err, "give the --dir of cityproof-node pilot, as a user who may read it. In an alliance, use cityproof-node host")
	}
	own := cfg.Members[0]
	origin, _ := own.Origin() // LoadFile has checked it.
	file := hosting.AdmissionKeys(cfg)[0]
	v, err := folder.NewestRoot(own)
	if err != nil {
		return nil, err
	}
	if v.IsGrown() { // That key has ended with the pilot.
		file = own.Keys.Node
	}
	key, err := a.ReadKey(file, own.Keys.PassphraseFile)
	if err != nil {
		return nil, err
	}
	web, err := a.Nodes.Web(own.URL)
	return &secretary{invitees.Secretary{Pilot: web, Log: origin, Key: key.Signer(), Now: a.Now}, own.URL, v.IsGrown()}, err
}

// awaitService gives a packaged pilot half a minute to open its logs, because systemctl returns before that.
func (s *secretary) awaitService(ctx context.Context, dir string) {
	packaged := service.Find(dir)
	if packaged == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	for ; packaged.IsRunning(ctx); wake.Wait(ctx, 500*time.Millisecond, nil) {
		if _, err := s.Pilot.Get(ctx, "log/final", 1<<20); err == nil {
			return
		}
	}
}

func (f *inviteFlags) inviteOne(ctx context.Context, a *app.App, s *secretary) error {
	link, err := s.invite(ctx, f.req)
	if err != nil {
		return err
	}
	if len(f.req.Remind) > 0 {
		f.remember(a, f.req)
	}
	if f.asJSON {
		return term.PrintJSON(a.Out, link)
	}
	how := "Send"
	if f.req.Send {
		how = "The pilot now mails"
	}
	a.Say("%s this link to the officer of %s, and to nobody else:\n\n    %s\n", how, f.req.City, term.Line(link.Invitation))
	a.Say("Whoever uses it first publishes for the city. It holds until %s.", link.Expires.Format("2 January 2006"))
	s.sayNext(a, link)
	return nil
}

// remember keeps the addresses for the secretariat's letters, if her workspace is still in the
// pilot's folder, and she could read what this user writes.
func (f *inviteFlags) remember(a *app.App, made ...client.InviteRequest) {
	if len(made) == 0 {
		return
	}
	workspace := pilot.Workspace(f.dir)
	if err := rememberIn(workspace, serviceForRoot(f.dir), made); err != nil {
		a.Note("%s", a.Fit(fmt.Sprintf("warning: the secretariat's letters will not use what you gave here: %s. Add it to %s in her workspace, which has the columns id, mail and language.",
			term.Line(err.Error()), invitees.MemoryFile)))
	}
}

// rememberIn lets root write into the packaged service's workspace, and anybody else only into their own.
func rememberIn(workspace string, packaged *service.Service, made []client.InviteRequest) error {
	if err := owner.Check(workspace); err != nil && (packaged == nil || errors.Is(err, fs.ErrNotExist)) {
		return err
	}
	if err := invitees.Remember(workspace, made...); err != nil || packaged == nil {
		return err
	}
	_, err := packaged.Own(workspace, packaged.IsOwnerOf)
	return err
}

// sayNext says how an invited officer comes to trust root.json.
func (s *secretary) sayNext(a *app.App, link *client.Link) {
	if s.isGrown {
		a.Say("The officer compares the fingerprint with two partners, and reads you a number.\nTwo people then admit the town: cityproof alliance admit NUMBER")
		return
	}
	a.Say("Give them the pilot's fingerprint too, by telephone, in person or on signed paper:\n\n    %s", term.Line(link.Fingerprint))
}

func (s *secretary) invite(ctx context.Context, req client.InviteRequest) (*client.Link, error) {
	req.Log, req.At = s.Log, s.Now()
	link, err := client.Invite(ctx, s.Pilot, req, s.Key)
	if err != nil {
		return nil, explainInvite(err, req.City, s.url)
	}
	return link, nil
}

func explainInvite(err error, city, address string) error {
	if refused, ok := errors.AsType[*client.RefusedError](err); ok {
		switch refused.Reason {
		case client.InviteTaken:
			return app.Usage(fmt.Errorf("the id %s is taken: a member has or had it", city), "another city needs another id; a further officer of this one runs cityproof key request")
		case client.InviteWaiting:
			return app.Usage(fmt.Errorf("the id %s is taken: that city is invited already", city), "if its link is lost or has expired, add --new-invitation; another city needs another id")
		case client.InviteCountry:
			return app.Usage(fmt.Errorf("%s begins with no country's code", city), "begin it with a code such as nl, or with xx for a body that belongs to no country")
		case client.InviteSealed:
			return app.Refused(err, "cityproof-node grow ends that, with --finish or --thaw")
		case client.InviteAbsent:
			return app.Usage(fmt.Errorf("%s was never invited", city), "check the id, or leave out --new-invitation")
		}
		if strings.HasPrefix(refused.Reason, client.InviteFull) {
			return app.Refused(err, "cityproof-node invite --list shows who has not joined")
		}
	}
	return app.Unknown(err, "cityproof-node pilot must be running, and this machine must reach it at "+address)
}
