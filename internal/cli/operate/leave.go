package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// leaveFlags holds the flags of leave-pilot.
type leaveFlags struct {
	joinFlags
	dir, join, passphraseFile string
	httpPort, grpcPort        int
}

func leavePilotCommand(a *app.App) *cobra.Command {
	var l leaveFlags
	cmd := &cobra.Command{
		Use:   "leave-pilot CITY --dir DIR --join URL",
		Short: "Take a city out of a pilot, so that it can join an alliance",
		Long: `Archives the running pilot, ends the city's membership, and makes its folder a
node of its own. The city keeps its whole log and its address, which the pilot
forwards to that node. Before it changes anything, the command names the keys
that the city must bring along. If it is interrupted, run it again.`,
		Example: "  cityproof-node leave-pilot nl-dorp --dir pilot --join https://secretariat.example",
		Args:    cobra.ExactArgs(1),
		RunE:    func(cmd *cobra.Command, args []string) error { return l.run(cmd.Context(), a, args[0]) },
	}
	f := cmd.Flags()
	f.StringVar(&l.dir, "dir", "", "the pilot's `folder`")
	f.StringVar(&l.join, "join", "", "`address` of the node of the alliance's secretariat")
	f.StringVar(&l.fingerprint, "fingerprint", "", "the fingerprint that the alliance's root.json must have")
	f.StringVar(&l.passphraseFile, "passphrase-file", "", "read the passphrase of the pilot's root keys from this `file`")
	f.IntVar(&l.httpPort, "http-port", 0, "local `port` of the city's node (default: a free one)")
	f.IntVar(&l.grpcPort, "grpc-port", 0, "`port` at which other members' nodes reach it (default: a free one)")
	f.BoolVar(&l.yes, "yes", false, "do not ask")
	_ = cmd.MarkFlagRequired("dir")
	_ = cmd.MarkFlagRequired("join")
	return cmd
}

func (l *leaveFlags) run(ctx context.Context, a *app.App, city string) error {
	cfg, err := config.Load(pilot.ConfigFile(l.dir))
	if err != nil {
		return app.Usage(err, "give --dir the folder of cityproof-node pilot")
	}
	if v, err := folder.NewestRoot(cfg.Members[0]); err == nil && v.IsGrown() {
		return app.Refused(errors.New("the pilot has become an alliance"), `see cityproof-node help pilot-to-alliance#a-town-gets-a-node-of-its-own`)
	}
	if i := slices.IndexFunc(cfg.Left, func(c *config.Config) bool { return c.Members[0].City == city }); i >= 0 {
		a.Say("%s has left the pilot already, so nothing was changed.", city)
		return sayDeparture(a, cfg.Left[i], filepath.Join(cfg.Cities, city, "node.yaml"))
	}
	i := slices.IndexFunc(cfg.Members, func(m config.Member) bool { return m.City == city && m.Folder != "" })
	if i < 0 {
		return app.Usage(fmt.Errorf("%q is no city of this pilot", city), "each has a folder in "+cfg.Cities+"; the secretariat starts a new log in the alliance")
	}
	departure, err := hosting.PlanDeparture(cfg, cfg.Members[i], l.join, l.httpPort, l.grpcPort)
	if refusal, ok := errors.AsType[*hosting.Error](err); ok {
		return app.Usage(err, refusal.Hint)
	} else if err != nil {
		return err
	}
	member, err := l.review(ctx, a, cfg.Members[0].URL, city)
	if err != nil {
		return err
	}
	trust, err := receipt.TrustIn(member)
	if err != nil {
		return err
	}
	if err := l.confirm(ctx, a, city); err != nil {
		return err
	}
	if !member.Left {
		if err := l.endMembership(ctx, a, city); err != nil {
			return err
		}
	}
	if err := departure.Write(trust, a.Now()); err != nil {
		return err
	}
	if err := l.writeRoot(departure.Config.Members[0].Root); err != nil {
		return err
	}
	if err := pilot.Release(ctx, cfg, city); err != nil {
		return err
	}
	a.Say("\n%s has left the pilot.", city)
	return sayDeparture(a, departure.Config, departure.File)
}

// review reads the city's log, and says what an admission needs to take it over.
func (l *leaveFlags) review(ctx context.Context, a *app.App, address, city string) (*roster.Member, error) {
	logs, done, err := app.FreshRegister(pilot.NewestRootFile(l.dir), "", nil, nil).FindLogs(ctx, a)
	if err != nil {
		return nil, app.Unknown(err, "the pilot must run, and this machine must reach "+address)
	}
	defer done()
	i := slices.IndexFunc(logs.All, func(log index.Log) bool { return log.City == city })
	if i < 0 {
		return nil, app.Usage(fmt.Errorf("%s has not joined the pilot, so it has no records to take along", city), "it joins the alliance with cityproof-node init --join")
	}
	head, err := checkpoint.Unverified(logs.All[i].Checkpoint) // FindLogs has verified it.
	if err != nil {
		return nil, app.Unknown(fmt.Errorf("the pilot shows no final head of %s", city), "try again later; cityproof audit says what is missing")
	}
	member := logs.Heads.Roster.Member(city)
	return member, sayNeededKeys(ctx, a, member, tile.NewTree(logs.Copies[i], head.Size, head.Root))
}

// sayNeededKeys lists the keys that have published in a log. An admission names only keys that sign
// it.
func sayNeededKeys(ctx context.Context, a *app.App, m *roster.Member, log *tile.Tree) error {
	const anew = "the city must publish its records anew, in a new log: cityproof-node init --join"
	labels, seen := map[declaration.KeyID]string{}, map[declaration.KeyID]bool{}
	for _, p := range m.Entry.GetPublishers() {
		labels[declaration.KeyIDOf(p.GetKey())] = p.GetLabel()
	}
	a.Say("Each key that has published for %s must sign its request to join:", m.ID())
	for e, err := range log.Entries(ctx, 0) {
		if err != nil {
			return err
		}
		envelope, err := declaration.ParseEnvelope(e.Bytes)
		if err != nil { // No officer signs anchors and lists of complaints.
			continue
		}
		for _, s := range envelope.Signatures {
			if !seen[s.KeyID] {
				a.Say("  %s  %s", s.KeyID, cmp.Or(labels[s.KeyID], "RETIRED: it would count again, until the city retires it in the alliance"))
			}
			seen[s.KeyID] = true
		}
	}
	a.Say("%s\n", a.Fit("Ask the city first. If one is lost or stolen, stop here: "+anew+"."))
	return nil
}

// confirm fetches the alliance's root.json, if there is one yet, and asks whether to go on.
func (l *leaveFlags) confirm(ctx context.Context, a *app.App, city string) error {
	switch err := l.fetchRoot(ctx, a, l.join); {
	case errors.Is(err, errNotFounded):
		a.NoEffect("fingerprint", err.Error())
		a.Say("The alliance is not founded yet. The city's address shows no pages until you\nput the signed root.json beside its node.yaml.")
	case err != nil:
		return err
	case l.root.IsPilot():
		return app.Usage(fmt.Errorf("%s is a pilot", l.join), "give --join the secretariat of an alliance with independent witnesses")
	}
	return a.Confirm(l.yes, "Take "+city+" out of the pilot?", "this ends its membership", "nothing was changed")
}

// endMembership archives the pilot and removes the city.
func (l *leaveFlags) endMembership(ctx context.Context, a *app.App, city string) error {
	holders, err := rootKeys(l.dir, a.SharedPassphrase(l.passphraseFile))
	if err != nil {
		return err
	}
	archive := filepath.Join(l.dir, "archives", a.Now().UTC().Format("2006-01-02-150405-")+city)
	if err := os.MkdirAll(filepath.Dir(archive), 0o700); err != nil {
		return err
	}
	if err := check.Archive(ctx, a, pilot.NewestRootFile(l.dir), archive); err != nil {
		return fmt.Errorf("archiving the pilot: %w", err)
	}
	in, m, err := membership.FindMember(ctx, a.Profile(), pilot.NewestRootFile(l.dir), city)
	if err != nil {
		return err
	}
	p := &membership.Paper{What: membership.ActOn(a.Now(), in.Roster, m, act.Remove, m.Entry, "The city leaves the pilot to join an alliance.")}
	p.Warn(a.Profile(), in)
	entered, err := p.Advance(ctx, a.Profile(), in, holders...)
	if err == nil && !entered { // A later root.json may ask for more keys.
		return app.Refused(fmt.Errorf("%s is still a member", city), "have the holders of root keys run cityproof alliance remove, and run this again")
	}
	return err
}

// rootKeys opens the root keys in the folder of a pilot's secretariat.
func rootKeys(dir string, passphrase signingkey.Passphrase) (keys []*signingkey.Key, err error) {
	for n := 1; ; n++ {
		key, err := signingkey.ReadFile(pilot.KeyFile(dir, fmt.Sprint("root-", n)), passphrase)
		switch {
		case errors.Is(err, fs.ErrNotExist) && n > root.MinKeys:
			return keys, nil
		case errors.Is(err, fs.ErrNotExist):
			return nil, app.Refused(err, "this needs the pilot's root keys: put the folder secretariat back from its safe copy")
		case err != nil:
			return nil, err
		}
		keys = append(keys, key)
	}
}

func sayDeparture(a *app.App, cfg *config.Config, file string) error {
	m := cfg.Members[0]
	a.Say("Start its node, and let other members reach %s:\n  cityproof-node run --config %s", cfg.GRPC.Public, app.ShellWord(file))
	a.Say("The pilot forwards %s to %s.\nIf you end the pilot, your proxy must do that.\n", m.URL, cfg.HTTP.Listen)
	a.Say("Its officers move the pilot's root.json out of their settings folder first.\nOnce the city is admitted, they run cityproof receipt renew on their receipts.")
	if t, err := folder.ReadTrust(m.Trust); err == nil && t.Earlier != nil {
		a.Say("Its log has had other names, so it needs %s after the admission, each by\n  cityproof member change --config %s --root ALLIANCE.json\nThe alliance's root holders sign with --accept-end: see cityproof-node help leaving.",
			term.Count(len(t.Earlier), "move", "moves"), app.ShellWord(file))
	}
	return sayInvitation(a, cfg, m)
}
