package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

type pilotFlags struct {
	book                                            int
	name, url, dir, id, http, desks, passphraseFile string
	copies                                          []string
	plain                                           bool
}

func pilotCommand(a *app.App) *cobra.Command {
	var p pilotFlags
	cmd := &cobra.Command{
		Use:   "pilot --name NAME --url URL --dir DIR",
		Short: "Found and run a pilot: a whole alliance on this one server",
		Long: `Founds a pilot in an empty folder, and runs it until you interrupt it. The same
command goes on with it later, and then needs only --dir.

A pilot has the registry, the pages and the rules of an alliance, with each city
at URL/CITY. One operator runs all of it, so nobody independent witnesses its
logs. Its pages and checks say so, but feeds, CSV and other data files don't.
It can grow into a real alliance in place. For an https address, put a
proxy in front: see docs/pilot.md.

A passphrase protects only the keys in DIR/secretariat. The nodes' keys, and the
two in DIR/node/keys that admit cities, are unencrypted even without --plain.`,
		Example: `  cityproof-node pilot --name "Harbour towns" --url https://pilot.example --dir /srv/pilot
  cityproof-node pilot --name "Harbour towns" --url http://localhost:8080 --dir pilot --plain`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return p.run(cmd.Context(), a) },
	}
	f := cmd.Flags()
	f.StringVar(&p.name, "name", "", "the pilot's name")
	f.StringVar(&p.url, "url", "", "public `address`; it is part of the name of every log")
	f.StringVar(&p.dir, "dir", "", "the pilot's `folder`")
	f.StringVar(&p.id, "id", "", "the secretariat's member `id` (default xx-secretariat)")
	f.StringVar(&p.http, "http", "", "`address` to listen on (default: as at the founding; there 127.0.0.1:8080, or that of an http URL)")
	f.StringArrayVar(&p.copies, "copy", nil, "`address` of somebody's copy; it is saved, and officers ask it about erased texts")
	f.StringVar(&p.desks, "desks", "", "`address` at which you run cityproof desks; it is saved, and invitations lead there")
	f.IntVar(&p.book, "book", rulebook.Newest, "at the founding: `number` of the rule book, 2 or 3; see cityproof rules")
	f.BoolVar(&p.plain, "plain", false, "at the founding: do not encrypt the keys in DIR/secretariat")
	f.StringVar(&p.passphraseFile, "passphrase-file", "", "at the founding: read their passphrase from this `file`")
	_ = cmd.MarkFlagRequired("dir")
	return cmd
}

func (p *pilotFlags) run(ctx context.Context, a *app.App) error {
	p.url = strings.TrimRight(p.url, "/")
	var founding pilot.Founding
	var err error
	if !pilot.IsFounded(p.dir) {
		if founding, err = p.prepare(a, a.ChoosePassphrase(p.plain, p.passphraseFile)); err != nil {
			return err
		}
	} else {
		a.NoEffect("book", "the pilot is founded; cityproof alliance next-root changes its rule book")
	}
	lock, err := pilot.Lock(p.dir)
	if err != nil {
		return err
	}
	defer func() { _ = lock.Close() }() // only locked
	if founding.Dir != "" {
		if err := pilot.Found(founding); err != nil {
			return app.Refused(fmt.Errorf("founding the pilot: %w", err), "nothing was published; mend this and run the command again")
		}
		debug.FreeOSMemory() // Encrypting the keys takes several times what the node needs.
	}
	cfg, v, err := p.load()
	if err == nil && p.copies != nil {
		cfg.Copies = slices.Compact(slices.Sorted(slices.Values(append(cfg.Copies, p.copies...))))
		err = config.Edit(pilot.ConfigFile(p.dir), map[string]any{"copies": cfg.Copies})
	}
	if err == nil && p.desks != "" {
		cfg.Desks = strings.TrimRight(p.desks, "/")
		err = config.Edit(pilot.ConfigFile(p.dir), map[string]any{"desks": cfg.Desks})
	}
	if err != nil {
		return err
	}
	var said sync.Once
	return runNodeWith(ctx, a, cfg, node.Options{Ready: func(at node.Addresses) error {
		said.Do(func() { p.sayRunning(a, v, cfg.Members[0].URL, at.HTTP) })
		return nil
	}})
}

// prepare checks the flags, the folder and the port, and asks for a passphrase. It writes nothing.
func (p *pilotFlags) prepare(a *app.App, choose func() (string, error)) (f pilot.Founding, err error) {
	if err := pilot.CheckEmpty(p.dir); err != nil {
		return f, app.Refused(err, "nothing was changed; give --dir a new folder, or that of your pilot")
	}
	if p.name == "" || p.url == "" || p.dir == "" {
		return f, app.Usage(fmt.Errorf("there is no pilot in %q", p.dir), "to found one, give --name, --url and --dir")
	}
	if f.Node, err = p.secretariat(a); err != nil {
		return f, app.Usage(err, "nothing was changed; cityproof-node pilot --help has examples")
	}
	book, err := rulebook.Numbered(p.book)
	if err != nil || book == rulebook.Shipped() {
		return f, app.Usage(fmt.Errorf("a pilot can't begin with rule book %d", p.book), "give --book 2 or --book 3")
	}
	if book.RanksDuties() {
		a.Note("%s", a.Fit(fmt.Sprintf("note: the pilot gets rule book %d. %s", p.book, rulebook.UpgradeAdvice)))
	}
	probe, err := net.Listen("tcp", f.Node.HTTP)
	if err != nil {
		return f, app.Refused(err, "nothing was changed; stop the program that uses this port, or name another: in an http --url, or behind a proxy with --http")
	}
	if err = probe.Close(); err == nil && choose != nil {
		_, err = choose()
	}
	f.Dir = p.dir
	f.Sign = func() ([]byte, []byte, error) {
		cfg, err := config.Load(pilot.ConfigFile(p.dir))
		if err != nil {
			return nil, nil, err
		}
		own, unread := joining.Open(cfg, cfg.Members[0], func(file string) (*signingkey.Key, error) { return signingkey.ReadFile(file, nil) })
		registry, err := joining.Registry(cfg.Members[1])
		if err := errors.Join(unread, err); err != nil {
			return nil, nil, err
		}
		keyFile := func(name string) string { return pilot.KeyFile(p.dir, name) }
		return membership.Founder{Name: p.name, Book: book, Registry: registry, Request: own.Request, KeyFile: keyFile, Choose: choose}.Found(a.Profile())
	}
	return f, err
}

// secretariat returns the id and the addresses of the pilot's own node.
func (p *pilotFlags) secretariat(a *app.App) (admin.InitOptions, error) {
	o := admin.InitOptions{City: cmp.Or(p.id, "xx-secretariat"), URL: p.url, GRPC: "127.0.0.1:0"}
	_, unreachable := a.Nodes.Web(p.url)
	_, unnamed := (&config.Member{URL: p.url}).Origin()
	u, err := url.Parse(p.url)
	if err := cmp.Or(unreachable, unnamed, err, declaration.CheckMemberID(o.City)); err != nil {
		return o, err
	}
	if u.Path != "" || u.Port() == "0" {
		return o, errors.New("a pilot needs a host name of its own, with no path, and not port 0")
	}
	// An entry must name an address for gossip, although nobody dials it in a pilot.
	o.Gossip, o.HTTP = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "443")), cmp.Or(p.http, "127.0.0.1:8080")
	if u.Scheme == "http" {
		o.HTTP = cmp.Or(p.http, net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "80")))
	}
	return o, nil
}

// load reads the pilot, and refuses one that differs from what the flags say.
func (p *pilotFlags) load() (*config.Config, *root.Root, error) {
	cfg, err := config.Load(pilot.ConfigFile(p.dir))
	if err != nil {
		return nil, nil, err
	}
	v, err := profile.ReadRoot(pilot.NewestRootFile(p.dir))
	if err != nil {
		return nil, nil, err
	}
	if !v.IsPilot() && !v.IsGrown() || cfg.Cities == "" {
		return nil, nil, app.Refused(fmt.Errorf("%s holds a node that is no pilot", p.dir), "start it with cityproof-node run, or give --dir a new folder")
	}
	own := cfg.Members[0]
	for _, f := range []struct{ flag, given, founded string }{{"name", p.name, v.Terms.Name}, {"url", p.url, own.URL}, {"id", p.id, own.City}} {
		if f.given != "" && f.given != f.founded {
			return nil, nil, app.Refused(fmt.Errorf("the pilot in %s was founded with --%s %q", p.dir, f.flag, f.founded),
				"nothing was changed; leave the flag out to go on, or give --dir a new folder for another pilot. cityproof-node move-pilot changes the address")
		}
	}
	cfg.HTTP.Listen = cmp.Or(p.http, cfg.HTTP.Listen)
	return cfg, v, nil
}

func (p *pilotFlags) sayRunning(a *app.App, v *root.Root, address, listening string) {
	dir := app.ShellWord(filepath.Clean(p.dir))
	a.Say("%s runs at %s (listening on %s).\n%s", term.Line(v.Terms.Name), address, listening, a.Fit(cmp.Or(v.GrownNotice(), root.PilotNotice)))
	a.Say(`Fingerprint: %[2]s

Add a city, and send its officer the link:
  cityproof-node invite CITY --dir %[1]s
Open the secretariat's desk, here or in a copy of that folder:
  cd %[1]s/secretariat
  cityproof desk --root root.json --key keys/officer-1.key

Back up the keys and settings in %[1]s, now and when they change:
  secretariat  node/registry/keys  {node,cities/*}/{keys,*.yaml,*.json}`, dir, v.ID)
	if v.IsGrown() {
		a.Say("With those, the partners' copies bring a lost disk back: see docs/growing.md.\n\nCtrl-C stops the host. To go on: cityproof-node pilot --dir %s", dir)
		return
	}
	a.Say(`Save its records on another disk every few minutes:
  cityproof-node backup FOLDER --config %[1]s/node/node.yaml
With both, the pilot can go on after a lost disk: see docs/pilot.md.

Ctrl-C stops the pilot. To go on: cityproof-node pilot --dir %[1]s`, dir)
}
