package alliance

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// version holds the flags of the commands that write a version of root.json.
type version struct {
	roots, secretariat  []string // public keys
	years               int
	given               *pflag.FlagSet
	registry, root, out string
	witnesses, updates  []string // ids or files
	heads               bool
	headsOf             []string
	rules, from         string // a folder, and its first day
	book                int    // the number of a book that comes with the program
}

func (v *version) flags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringArrayVar(&v.roots, "root-key", nil, "public `key` of a holder (repeat: all of them, usually 5)")
	f.StringArrayVar(&v.secretariat, "secretariat-key", nil, "public `key` of the secretariat (repeat: all of them, usually 3)")
	v.given = f
	f.IntVar(&v.years, "years", 1, "years until the file expires; without this, a later expiry stays")
	f.StringVarP(&v.out, "out", "o", "", "`file` to write")
}

func allianceInitCommand(a *app.App) *cobra.Command {
	var v version
	var name, keyDir string
	cmd := &cobra.Command{
		Use:   "init --config SECRETARIAT/node.yaml --name NAME NUMBER|FILE…",
		Short: "Found an alliance: write its first root.json",
		Long: `Writes the first root.json of an alliance, for the holders of the root keys to
sign. The founders are its witnesses: 4 to 14 members, each with a node of its
own. The one whose node keeps the registry is the secretariat.

 1. Each founder:     cityproof-node init --join …  (secretariat: and --registry)
                      cityproof join-request …, and reads you its number
 2. Five people of different cities make a root key each, on machines that are
    never on a network, and three of the secretariat a key as well:
                      cityproof keygen FILE --role root  (or secretariat)
 3. The secretariat:  cityproof alliance init …  with the numbers and public keys
 4. Three holders:    cityproof alliance sign root.json --key ROOT.key
 5. The secretariat puts root.json beside its node.yaml. Each founder's init
    then fetches it, and has the operator compare its fingerprint.
 6. The secretariat:  cityproof alliance admit NUMBER… --root root.json …
 7. Outsiders compare the file's fingerprint with two other members:
                      cityproof use HOST

--make-keys makes the keys of step 2 in a folder: for a trial, or to be handed
out. A founder may also send its request as a file, and get root.json by hand.

The alliance is judged by the newest rule book from its first day.`,
		Example: `  cityproof alliance init --config secretariat/node.yaml --name "Harbour alliance" --make-keys keys *.join.json`,
		Args:    cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			rules, err := rulebook.Newest().Terms(a.Now().UTC().Format(time.DateOnly))
			if err != nil {
				return err
			}
			registry, err := registryOf(v.registry)
			if err != nil {
				return err
			}
			requests, err := readActs(cmd.Context(), a, nil, registry.URL, args, act.Admit)
			if err != nil {
				return err
			}
			if len(requests) < root.MinWitnesses {
				return app.Refused(fmt.Errorf("an alliance needs at least %d founders, not %d", root.MinWitnesses, len(requests)), "the secretariat can be one of them, with its own request to join")
			}
			if keyDir != "" {
				if err := makeKeys(a, &v, keyDir); err != nil {
					return err
				}
			}
			return foundAlliance(a, &v, root.Terms{Alliance: registry.Origin, Name: name, Registry: registry, Rules: rules}, requests)
		},
	}
	v.flags(cmd)
	cmd.Flags().StringVar(&v.registry, "config", "", "configuration `file` of the node that keeps the registry")
	cmd.Flags().StringVar(&name, "name", "", "the alliance's name")
	cmd.Flags().StringVar(&keyDir, "make-keys", "", "make five root keys and three of the secretariat in this `folder`, not encrypted")
	_ = cmd.MarkFlagRequired("config")
	_ = cmd.MarkFlagRequired("name")
	return cmd
}

// makeKeys creates the root keys and the secretariat's keys in dir.
func makeKeys(a *app.App, v *version, dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	for _, k := range []struct {
		name string
		n    int
		role signingkey.Role
		into *[]string
	}{{"root", 5, signingkey.Root, &v.roots}, {"secretariat", 3, signingkey.Secretariat, &v.secretariat}} {
		for i := range k.n {
			label := fmt.Sprintf("%s-%d", k.name, i+1)
			file := filepath.Join(dir, label+".key")
			key, err := a.ReadKey(file, "")
			if errors.Is(err, fs.ErrNotExist) {
				key, err = a.MakeKey(file, k.role, label, signingkey.Ed25519, nil)
			}
			if err != nil {
				return err
			}
			*k.into = append(*k.into, base64.StdEncoding.EncodeToString(key.Public()))
		}
	}
	return nil
}

func foundAlliance(a *app.App, v *version, terms root.Terms, requests []*membership.Paper) error {
	registry := &terms.Registry
	for _, p := range requests {
		if err := checkRequest(p, registry.Origin); err != nil {
			return err
		}
		if e := p.Signed.Member.Entry; e.GetId() == registry.Operator {
			registry.URL = registryURL(e)
		}
		terms.Witnesses = append(terms.Witnesses, membership.PartyOf(p.Signed.Member))
	}
	sayFoundersSecretariat(a, requests, registry.Operator)
	return writeVersion(a, v, &root.Draft{Version: 1, Terms: terms}, nil)
}

// checkRequest checks that a request to join is for this alliance, and signed by all keys that it names.
func checkRequest(p *membership.Paper, alliance string) error {
	err := p.Signed.VerifyPossession(nil)
	if got := p.What.GetAlliance(); got != alliance {
		err = fmt.Errorf("it asks to join %s, and this alliance is %s", term.Line(got), alliance)
	}
	if err != nil {
		return app.Refused(fmt.Errorf("%s: %w", p.Signed.Member.ID(), err), "the city runs cityproof join-request --alliance "+alliance+" again")
	}
	return nil
}

// registryURL returns the URL of the registry on a member's node. It may differ from the registry's origin.
func registryURL(e *registryv1.Member) string { return e.GetHttp() + "/registry" }

// registryOf reads the registry's origin, URL and keys from a node's configuration.
func registryOf(file string) (out root.Registry, err error) {
	cfg, err := config.Load(file)
	if err != nil {
		return out, app.Usage(err, "give the node.yaml of the node that keeps the registry")
	}
	i := slices.IndexFunc(cfg.Members, func(m config.Member) bool { return m.Registry })
	if i < 0 {
		return out, app.Usage(fmt.Errorf("%s has no member with registry: true", file), "make the secretariat's node with cityproof-node init --alliance --registry")
	}
	return joining.Registry(cfg.Members[i])
}

// writeVersion writes an unsigned root.json. in is nil for a new alliance.
func writeVersion(a *app.App, v *version, d *root.Draft, in *roster.Roster) error {
	var prev *root.Root
	if in != nil {
		prev = in.Root()
	}
	out := cmp.Or(v.out, map[bool]string{true: "root.json", false: fmt.Sprintf("root.%d.json", d.Version)}[prev == nil])
	if _, err := os.Lstat(out); !errors.Is(err, fs.ErrNotExist) {
		return app.Usage(fmt.Errorf("%s exists already", out), "somebody may have signed it: choose another file with --out")
	}
	if err := v.enterKeys(d); err != nil {
		return err
	}
	d.Expires, d.Terms.WitnessesSince = a.Now().UTC().AddDate(v.years, 0, 0), d.Version
	if prev != nil && prev.Expires.After(d.Expires) && !v.given.Changed("years") {
		d.Expires = prev.Expires
	}
	d.Terms.Quorum = root.Quorum(len(d.Terms.Witnesses))
	root.SortWitnesses(d.Terms.Witnesses)
	r, err := root.New(*d)
	if err == nil && prev != nil && prev.SameWitnesses(r) {
		d.Terms.WitnessesSince = prev.Terms.WitnessesSince
		r, err = root.New(*d)
	}
	if err == nil && prev != nil {
		err = prev.CheckNext(r)
	}
	if err == nil && prev != nil {
		err = in.CheckDraft(r)
	}
	if err != nil {
		return app.Refused(err, "root.json was not written; cityproof alliance init --help says what is needed, and from whom")
	}
	b, err := r.Format()
	if err != nil {
		return err
	}
	rootsummary.SayVersion(a, r)
	if prev != nil {
		rootsummary.SayChanges(a, prev, r, knownHolders(a, v.root, in))
	}
	saySigned(a, out, r, prev)
	return app.WriteFile(out, b)
}

// enterKeys replaces the keys of d with those from the flags, and sets each threshold to a majority.
func (v *version) enterKeys(d *root.Draft) error {
	for _, k := range []struct {
		texts []string
		enter func(keys [][]byte, threshold int)
	}{
		{v.secretariat, func(keys [][]byte, n int) { d.Terms.Secretariat = root.Secretariat{Keys: keys, Threshold: n} }},
		{v.roots, func(keys [][]byte, n int) {
			d.Keys, d.Threshold = nil, n
			for _, k := range keys {
				d.Keys = append(d.Keys, ed25519.PublicKey(k))
			}
		}},
	} {
		var keys [][]byte
		for _, text := range k.texts {
			b, err := publicKey(text)
			if err != nil {
				return err
			}
			keys = append(keys, b)
		}
		if len(keys) > 0 {
			slices.SortFunc(keys, bytes.Compare)
			k.enter(keys, max(root.MinKeys, len(keys)/2+1))
		}
	}
	return nil
}

func allianceNextRootCommand(a *app.App) *cobra.Command {
	var v version
	cmd := &cobra.Command{
		Use:   "next-root",
		Short: "Write the next root.json, for the root key holders to sign",
		Long: `Writes the next version of root.json, valid for another year. It changes only
what the flags name. The holders of both the old and the new root keys sign it.
Then run cityproof alliance submit. To change a witness that holds a root key,
use cityproof alliance replace.

If the registry has forked or its node is lost, move it to another node: name
that node's configuration with --registry-config. cityproof-node init --registry
creates one, even for a member that already has a node. Such a version keeps the
same witnesses. They stop signing the old registry and tell the new node where
it ended. Start that node with the present root.json, and submit the new one.
If nothing becomes final after that, see "The registry does not go on" in
cityproof help root-json.`,
		Example: "  cityproof alliance next-root\n  cityproof alliance next-root --book 3\n  cityproof alliance next-root --witness nl-kanaalstad --witness jp-minato --witness kr-busan --witness fr-lyon",
		Args:    cobra.NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return nextVersion(cmd.Context(), a, &v) },
	}
	v.flags(cmd)
	app.RootFlag(cmd, &v.root)
	f := cmd.Flags()
	f.StringArrayVar(&v.witnesses, "witness", nil, "`id` of a witness from now on, or with --heads the file of a newcomer's request to join (repeat: all of them)")
	f.StringArrayVar(&v.updates, "update", nil, "take the new keys or address of the witness with this `id`, or from the file of its signed change")
	f.StringVar(&v.registry, "registry-config", "", "configuration `file` of the node that the registry moves to")
	f.BoolVar(&v.heads, "heads", false, "name each log's last head, if too few old witnesses remain to report it")
	f.StringSliceVar(&v.headsOf, "heads-of", nil, "like --heads, but only for the members with these `ids`, if the file has no room for all")
	f.StringVar(&v.rules, "rules", "", "`folder` with a new rule book; see cityproof rules")
	f.IntVar(&v.book, "book", 0, "adopt the rule book with this `number`, 1 to 3, which comes with this program")
	f.StringVar(&v.from, "from", "", "the first `day` of that book (default: in 45 days)")
	return cmd
}

func nextVersion(ctx context.Context, a *app.App, v *version) error {
	in, then, err := lastRegistry(ctx, a, v.root)
	if err != nil {
		return err
	}
	d := membership.NextVersion(in.Newest)
	if d.Terms.Rules, err = newRules(ctx, a, v); err != nil {
		return err
	}
	if d.Terms.Witnesses, err = nextWitnesses(in, v); err != nil {
		return err
	}
	for _, w := range d.Terms.Witnesses {
		if m := in.Member(w.Member); m != nil && (m.Left || m.InDoubt()) {
			a.Note("%s", a.Fit("warning: "+w.Member+" has left, was removed or is in doubt, but stays a witness. To replace it, name all witnesses with --witness."))
		}
	}
	if v.registry != "" {
		if d.Terms.Registry, err = registryOf(v.registry); err != nil {
			return err
		}
		name, _, _ := strings.Cut(d.Terms.Registry.Origin, "/")
		if m := in.Member(d.Terms.Registry.Operator); m != nil && strings.HasPrefix(m.Origin(), name+"/") { // else it is at a node of its own
			d.Terms.Registry.URL = registryURL(m.Entry)
		}
	}
	if v.heads || v.headsOf != nil {
		if d.Terms.Heads, err = lastHeads(ctx, a, in, then.Roots(), v.headsOf); err != nil {
			return err
		}
	}
	root.SortHeads(d.Terms.Heads)
	return writeVersion(a, v, &d, then)
}

// showVersion shows a holder what they are to sign, and returns the version before it, if any.
func showVersion(ctx context.Context, a *app.App, s *signing, file string, v *root.Root) (prev *root.Root, err error) {
	rootsummary.SayVersion(a, v)
	if v.Version > 1 { // nobody signs without seeing what changes
		if prev, err = shownBefore(ctx, a, s, file, v); err != nil {
			return nil, err
		}
		rootsummary.SayChanges(a, prev, v, knownHolders(a, s.root, nil))
	}
	if v.IsCrossing() {
		a.Say("This ends the pilot. Sign only after cityproof-node vouch has accepted this very\nfingerprint at your own organisation's copy.")
	}
	return prev, checkRules(ctx, v)
}

// shownBefore returns the version against which a signer is shown the one in file.
func shownBefore(ctx context.Context, a *app.App, s *signing, file string, v *root.Root) (*root.Root, error) {
	prev, err := versionBefore(ctx, a, s.root, v)
	if err != nil {
		return nil, app.Usage(fmt.Errorf("what %s changes can't be shown: %w", file, err),
			fmt.Sprintf("run cityproof use HOST once, where HOST is a witness's node, and leave out --root. Without a network, name version %d with --root", v.Version-1))
	}
	return prev, nil
}

// signRoot signs a version of root.json.
func signRoot(ctx context.Context, a *app.App, s *signing, file string, v *root.Root) error {
	prev, err := showVersion(ctx, a, s, file, v)
	if err != nil {
		return err
	}
	signers, err := confirmSigners(a, s)
	if err != nil {
		return err
	}
	for _, k := range signers {
		if v, err = v.Sign(prev, k); err != nil {
			return app.Refused(err, "is this the key whose public half was given for root.json?")
		}
	}
	b, err := v.Format()
	if err != nil {
		return err
	}
	saySigned(a, file, v, prev)
	return app.WriteFile(file, b)
}

// saySigned prints how many signatures a version has and needs, and the next step.
func saySigned(a *app.App, file string, v, prev *root.Root) {
	have, want := v.Signed(nil)
	a.Say("%s: signed by %d of its root keys; %d must.", file, have, want)
	missing := have < want
	if prev != nil {
		have, want = v.Signed(prev)
		a.Say("Signed by %d root keys of the version before; %d must.", have, want)
		missing = missing || have < want
	}
	switch {
	case missing && prev != nil:
		a.Say("The next holder compares the fingerprint by telephone, then runs\n  cityproof alliance sign %s --key ROOT.key\n"+
			"One who has never run cityproof use, or has no network, adds --root OLD.json.\nOLD.json is version %d of root.json.", file, prev.Version)
	case missing:
		a.Say("The next holder compares the fingerprint by telephone, then runs\n  cityproof alliance sign %s --key ROOT.key", file)
	case v.IsCrossing():
		a.Say("Next, the pilot's operator runs\n  cityproof-node grow --dir DIR --finish %s", file)
	case v.Version > 1:
		a.Say("Next:\n  cityproof alliance submit %s", file)
	default:
		if client.QuorumIsPrivate(v) {
			a.Say("%s", term.Hang("", profile.PrivateHint, a.Width()))
		}
		a.Say("Put it beside the secretariat's node.yaml. A founder whose init --join still\nwaits in a terminal gets it from there; the others need a copy.\nWhen all of them run:\n  cityproof alliance admit NUMBER|FILE… --root %s --key SECRETARIAT.key", file)
	}
}
