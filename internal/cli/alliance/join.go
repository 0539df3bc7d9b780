package alliance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// joinFlags holds the flags of join-request.
type joinFlags struct {
	config, city, alliance, name, passphraseFile, out string
	keys, set                                         []string
	plain, yes                                        bool
}

func joinRequestCommand(a *app.App) *cobra.Command {
	var j joinFlags
	cmd := &cobra.Command{
		Use:   "join-request INVITATION --name NAME",
		Short: "Ask to join an alliance",
		Long: `Makes your key and your city's recovery key, asks the secretariat to admit your
city, and shows a number to read aloud on the telephone. Your node's operator
has the INVITATION: cityproof-node init --join or cityproof-node host prints it.
cityproof desk does the same in a browser. The link of a pilot admits your city
at once, without a number, and the command then writes cityproof.yaml if this
folder has none.

Before anything is signed, it says what your city agrees to: what will be
public, the duties with their periods, the licence and the operator's terms.

With --config in place of an invitation, the command reads the node's key files
and writes CITY.join.json, which you hand to the secretariat. It then needs no
network, and makes two officers' keys. Nothing in that file is secret.

The member whose node keeps the registry asks to be the secretariat, and any
other asks to be a city. --set kind=city, region or secretariat says otherwise.
The kind can't be changed once the member is admitted.

Any two of a city's keys can change its entry, so give a second officer a key
soon: cityproof key request. A --key file with "recovery" in its name becomes
the recovery key. Move that one from this machine to a safe place.`,
		Example: `  cityproof join-request 'https://kanaalstad.example/#abcd2345efgh6723' --name "City of Kanaalstad"
  cityproof join-request --config node.yaml --alliance secretariat.example/registry/log --name "City of Kanaalstad"`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case (len(args) == 0) == (j.config == ""):
				return app.Usage(errors.New("which node?"), "give the invitation from your node's operator, or else --config node.yaml")
			case j.config != "":
				return joinByFile(a, &j)
			}
			return joinByNumber(cmd.Context(), a, &j, args[0])
		},
	}
	f := cmd.Flags()
	f.StringVar(&j.config, "config", "", "the node's configuration `file`")
	f.StringVar(&j.city, "city", "", "with --config: which member, where the node has several")
	f.StringVar(&j.alliance, "alliance", "", "with --config: `origin` of the registry (default: of the alliance that cityproof use saved)")
	f.StringVar(&j.name, "name", "", "your city's name")
	f.StringArrayVar(&j.keys, "key", nil, "key `file` of an officer, or for recovery (repeat; default: new ones in your settings folder, or beside --config)")
	f.StringArrayVar(&j.set, "set", nil, "another `field=value`: address, grpc, operator, region, kind (repeat)")
	f.BoolVar(&j.plain, "plain", false, "do not encrypt new keys")
	f.BoolVar(&j.yes, "yes", false, "keep the node's root.json without comparing its fingerprint")
	f.StringVar(&j.passphraseFile, "passphrase-file", "", "read the keys' passphrase from this `file`")
	f.StringVarP(&j.out, "out", "o", "", "`file` to write (default: CITY.join.json)")
	_ = cmd.MarkFlagRequired("name")
	return cmd
}

// joinPilot has the officer compare root.json first, because no telephone call follows.
func joinPilot(ctx context.Context, a *app.App, r *membership.Request, address, language string, yes bool) (err error) {
	if a.Profile().UsesAlliance("", "") {
		err = fetchRoot(ctx, a, address, comparing{yes: yes})
	} else {
		err = confirmRoot(ctx, a, address, r.Root, yes)
	}
	if err != nil {
		return err
	}
	if err := r.Send(ctx, a.Profile()); err != nil {
		return err
	}
	a.Say("%s is a member, and you can publish now.", r.Member.ID())
	return startWorkspace(a, shorthand.Workspace{City: r.Member.ID(), Node: address, Country: r.Member.Entry.GetCountry(), Language: language})
}

// startWorkspace writes cityproof.yaml into the current folder. If that has a workspace or can't be
// written, it prints the lines, because the city has joined all the same.
func startWorkspace(a *app.App, ws shorthand.Workspace) error {
	text, err := connect.WorkspaceText(ws)
	if err != nil {
		return err
	}
	lines := "    " + strings.ReplaceAll(strings.TrimSpace(string(text)), "\n", "\n    ")
	if app.NearestWorkspace(".") == "" {
		err := app.WriteFile(shorthand.WorkspaceFile, text)
		if err == nil {
			a.Say("Wrote cityproof.yaml. Change its language if you write in another,\nand keep it beside your drafts:\n\n%s", lines)
			return nil
		}
		a.Note("warning: %v", err)
	}
	a.Say("Put these lines, with your own language, into the file cityproof.yaml\nbeside your drafts:\n\n%s", lines)
	return nil
}

func (j *joinFlags) applicant(a *app.App) *membership.Applicant {
	return &membership.Applicant{Name: j.name, Keys: j.keys, Choose: a.ChoosePassphrase(j.plain, j.passphraseFile), Open: a.Passphrase(j.passphraseFile), Set: j.set, Made: a.Made}
}

func joinByNumber(ctx context.Context, a *app.App, j *joinFlags, text string) error {
	invitation, err := membership.ParseInvitation(text)
	if err != nil {
		return app.Usage(err, "copy all of it, and put it in quotes")
	}
	p := j.applicant(a)
	invited, err := p.Look(ctx, a.Profile(), invitation)
	if err != nil {
		return err
	}
	if p.Host = invited.Host; p.Host != "" {
		sayHost(a, invited)
	}
	sayTerms(a, invited.Terms, invitation.URL)
	if p.Host != "" {
		if err := a.Confirm(j.yes || !a.Terminal, "Ask to join with this host?", "", "nothing was signed"); err != nil {
			return err
		}
	}
	r, err := p.Sign(ctx, a.Profile(), invitation)
	if err != nil {
		return err
	}
	if j.out != "" {
		return handOver(a, j.out, r.Act)
	}
	if r.Root.IsPilot() {
		return joinPilot(ctx, a, r, invitation.URL, invitedIn(invited.Terms), j.yes)
	}
	if err := r.Send(ctx, a.Profile()); err != nil {
		return app.Unknown(err, "run the same command again later, or with --out FILE to hand the request over as a file")
	}
	sayKind(a, r.Member)
	groups := r.Number().Groups()
	a.Say("%s asks to join %s.\nCall the secretariat and read this number aloud:\n\n    %s\n    %s\n",
		r.Member.ID(), term.Line(r.Message.GetAlliance()), strings.Join(groups[:3], " "), strings.Join(groups[3:], " "))
	a.Say("Take their telephone number from a signed letter, never from an e-mail.")
	if r.Root != nil && !a.Profile().UsesAlliance("", "") && (a.Terminal || j.yes) {
		return confirmRoot(ctx, a, invitation.URL, r.Root, j.yes) // The number covers this file, and not a second download.
	}
	a.Say("Before you publish, run\n  cityproof use %s\nand compare the fingerprint with two other cities.", invitation.URL)
	return nil
}

func joinByFile(a *app.App, j *joinFlags) error {
	if j.alliance == "" {
		v, err := a.Profile().KnownRoot("")
		if err != nil {
			return app.Usage(errors.New("which alliance?"), "give --alliance, the origin of its registry, for example secretariat.example/registry/log")
		}
		j.alliance = v.Terms.Alliance
	}
	file, err := readNode(j.config, j.city)
	if err != nil {
		return err
	}
	node, err := file.open(a)
	if err != nil {
		return err
	}
	if dir := filepath.Dir(j.config); len(j.keys) == 0 {
		j.keys = []string{filepath.Join(dir, "officer-1.key"), filepath.Join(dir, "officer-2.key"), filepath.Join(dir, "recovery.key")}
	}
	wish, keys, err := j.applicant(a).Wish(a.Profile())
	if err != nil {
		return err
	}
	if wish.Kind == nil && file.keepsRegistry() {
		wish.Kind = membership.SecretariatKind.Enum()
	}
	request, err := node.Request(j.alliance, wish, a.Now())
	if err == nil {
		request, err = request.Countersign(membership.Signers(keys)...)
	}
	if err != nil {
		return app.Usage(err, "fix this and run the command again")
	}
	return handOver(a, cmp.Or(j.out, node.City+".join.json"), request)
}

// handOver writes a request to join into a file.
func handOver(a *app.App, file string, request *act.Act) error {
	if err := app.WriteFile(file, request.Format()); err != nil {
		return err
	}
	sayKind(a, request.Member)
	a.Say("Wrote %s: %s asks to join %s.\nThe secretariat will compare these fingerprints with you by telephone:", file, request.Member.ID(), term.Line(request.Message.GetAlliance()))
	keys := slices.DeleteFunc(membership.Facts(request.Member), func(f membership.Fact) bool {
		return f.Field != membership.FieldKey && f.Field != membership.FieldOfficer
	})
	term.Table(a.Out, membership.Rows(keys), a.Width())
	a.Say("Hand it to the secretariat, which runs\n  cityproof alliance admit %s --key SECRETARIAT.key", file)
	return nil
}

// nodeFile is a city in a node's configuration.
type nodeFile struct {
	config.Member
	whole  *config.Config
	origin string
}

// readNode returns a city from a node's configuration. city may be empty if the node has only one.
func readNode(file, city string) (*nodeFile, error) {
	cfg, err := config.Load(file)
	if err != nil {
		return nil, app.Usage(err, "give the node's own node.yaml")
	}
	cities := slices.DeleteFunc(slices.Clone(cfg.Members), func(m config.Member) bool { return m.Registry || city != "" && m.City != city })
	if len(cities) != 1 {
		return nil, app.Usage(errors.New("which member of this node?"), "name it with --city")
	}
	origin, err := cities[0].Origin()
	return &nodeFile{cities[0], cfg, origin}, err
}

// open reads the node's keys.
func (n *nodeFile) open(a *app.App) (*joining.Node, error) {
	node, err := joining.Open(n.whole, n.Member, func(file string) (*signingkey.Key, error) { return a.ReadKey(file, n.Keys.PassphraseFile) })
	if err != nil {
		return nil, app.Usage(fmt.Errorf("the node's keys: %w", err), "run this on the machine with the node's keys, as a user who may read them")
	}
	return node, nil
}

// sayHost says what the desk says before the officer of a hosted city signs.
func sayHost(a *app.App, invited *client.Invited) {
	host := invited.Host
	if invited.HostName != "" {
		host += " (" + term.Line(invited.HostName) + ")"
	}
	a.Say("%s is hosted by %s.", invited.City, host)
	ids := []string{"hosted.cannot", "hosted.can", "hosted.public", "hosted.compare"}
	if invited.Pilot {
		ids = []string{"invite.host", "hosted.can"}
	}
	for _, id := range ids {
		a.Say("%s", a.Fit(words.English().Text(id)))
	}
}

// moveHere writes the node into an entry, and returns its keys. If the entry names a log from before a
// restore, it also returns where that ended, as the running node shows it.
func (n *nodeFile) moveHere(ctx context.Context, a *app.App, e *registryv1.Member) (_ []*signingkey.Key, end *registryv1.LogHead, err error) {
	node, err := n.open(a)
	if err == nil {
		node, err = node.After(e.GetOrigin())
	}
	if err != nil {
		return nil, nil, err
	}
	for _, earlier := range node.Earlier {
		if earlier.Origin != e.GetOrigin() {
			continue
		}
		var hash proof.Hash
		log, err := a.Nodes.Reader(node.URL + "/log")
		if err == nil {
			hash, err = tile.Root(ctx, log, earlier.Size)
		}
		if err != nil {
			return nil, nil, app.Unknown(err, "the city's node must run")
		}
		end = &registryv1.LogHead{Origin: &earlier.Origin, Size: &earlier.Size, Root: hash[:]}
	}
	return node.Keys, end, node.Enter(e)
}
