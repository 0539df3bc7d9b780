package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/service"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// behindProxy is where a pilot listens for a proxy on its machine.
const behindProxy = "127.0.0.1:8080"

type pilotFlags struct {
	name, url, dir, id, http, passphraseFile string
	copies                                   []string
	plain, noStart, wasAsked                 bool

	operator operatorFlags
	https    httpsFlags
	desks    desksFlags
	mail     mailFlags
	backup   backupFlags
	flags    *pflag.FlagSet
}

func pilotCommand(a *app.App) *cobra.Command {
	var p pilotFlags
	cmd := &cobra.Command{
		Use:   "pilot --name NAME --url URL --dir DIR",
		Short: "Found and run a pilot: a whole alliance on this one server",
		Long: `Founds a pilot in an empty folder, and runs it until you interrupt it. In a
terminal it asks for what is missing. It tries the names, the mail and the
backup's folder before it writes anything. At a public address it needs --backup
FOLDER, or --backup none. Without either, status lists a fault.

All settings are saved, so later starts need no flags. Give a flag again to
change its setting, or write --https=false or --serve-desks=false to end one.
The packaged service is then restarted. Any other running node needs a restart.

Say who you are with --operator. The pages of the pilot, its towns and its desks
link to --site, --contact, --privacy, --accessibility, --terms and --licence.
The value none removes such a link.

A pilot has the registry, the pages and the rules of an alliance, with each city
at URL/CITY. One operator runs all of it, so nobody independent witnesses its
logs. Its pages, checks, JSON and GeoJSON say so, but feeds and CSV files don't.
It can grow into a real alliance in place. Without --https, an https address
needs a proxy in front: see cityproof-node help reverse-proxy.

With the Debian package, run it as root with --dir /var/lib/cityproof and
--no-start. It then hands the pilot to the service, with the rights it needs.

A passphrase protects only the keys in DIR/secretariat. The nodes' keys, and the
two in DIR/node/keys that admit cities, are unencrypted even without --plain.`,
		Example: `  cityproof-node pilot --name "Harbour towns" --url https://register.example --https \
      --operator "Harbour League" --contact register@league.example \
      --desks https://desks.register.example --serve-desks \
      --mail-to ops@example.org --mail-server smtp.example.org:587 \
      --backup /mnt/other-disk/pilot --dir /var/lib/cityproof --no-start
  cityproof-node pilot --name "Harbour towns" --url http://localhost:8080 --dir pilot --plain`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return p.run(cmd.Context(), a) },
	}
	f := cmd.Flags()
	p.flags = f
	f.StringVar(&p.name, "name", "", "the pilot's name")
	f.StringVar(&p.url, "url", "", "public `address`; it is part of the name of every log")
	f.StringVar(&p.dir, "dir", "", "the pilot's `folder`; after the founding, the default is this one or else "+service.Home)
	f.StringVar(&p.id, "id", "", "the secretariat's member `id` (default xx-secretariat)")
	f.StringVar(&p.http, "http", "", "`address` to listen on (default: as at the founding; there 127.0.0.1:8080, or the URL's port with --https or an http URL)")
	f.StringArrayVar(&p.copies, "copy", nil, "`address` of somebody's copy; it is saved, and officers ask it about erased texts")
	f.BoolVar(&p.plain, "plain", false, "at the founding: do not encrypt the keys in DIR/secretariat")
	f.StringVar(&p.passphraseFile, "passphrase-file", "", "at the founding: read their passphrase from this `file`")
	f.BoolVar(&p.noStart, "no-start", false, "end once the pilot is founded or changed, so that a service can run it")
	p.operator.add(f)
	p.https.add(f)
	p.desks.add(f)
	p.mail.add(f)
	p.backup.add(f)
	return cmd
}

func (p *pilotFlags) run(ctx context.Context, a *app.App) error {
	if err := p.complete(a); err != nil {
		return err
	}
	if err := p.operator.check(); err != nil {
		p.sayAnswers(a)
		return err
	}
	open := p.change
	if !pilot.IsFounded(p.dir) {
		open = p.found
	}
	lock, err := open(ctx, a)
	if err != nil {
		p.sayAnswers(a)
		return err
	}
	defer func() { _ = lock.Close() }() // only locked
	cfg, v, err := p.load()
	if err != nil {
		return err
	}
	if p.leavesStart() {
		p.sayFounded(a, cfg, v)
		return nil
	}
	cfg.HTTP.Listen = cmp.Or(p.http, cfg.HTTP.Listen)
	var said sync.Once
	return runNodeWith(ctx, a, cfg, node.Options{Ready: func(at node.Addresses) error {
		said.Do(func() { p.sayRunning(a, cfg, v, at.HTTP) })
		return nil
	}})
}

// leavesStart reports whether a service is to run the pilot. Root must not run it in that service's folder.
func (p *pilotFlags) leavesStart() bool { return p.noStart || serviceForRoot(p.dir) != nil }

// complete finds the folder of an existing pilot, or asks for what a founding lacks.
func (p *pilotFlags) complete(a *app.App) error {
	var unfound error
	if p.dir == "" && p.name+p.url == "" {
		p.dir, unfound = defaultDir()
	}
	if (p.dir == "" || !pilot.IsFounded(p.dir)) && p.asksAtFounding(a) {
		if err := p.ask(a); err != nil {
			return err
		}
	}
	p.url = strings.TrimRight(p.url, "/")
	if p.dir == "" && unfound != nil {
		return app.Usage(unfound, "name its folder with --dir; to found one, give --name, --url and --dir")
	}
	if p.dir == "" {
		return app.Usage(errors.New("a founding needs --dir"), "name a new or empty folder; the packaged service runs "+service.Home)
	}
	return p.askBackup(a)
}

// found makes the pilot once all its settings have passed. It returns the lock of its folder.
func (p *pilotFlags) found(ctx context.Context, a *app.App) (io.Closer, error) {
	choose := a.ChoosePassphrase(p.plain, p.passphraseFile)
	founding, err := p.prepare(ctx, a, choose)
	if err != nil {
		return nil, err
	}
	if choose != nil { // It comes before the certificates, of which an authority gives only a few in a week.
		if _, err := choose(); err != nil {
			return nil, err
		}
	}
	planned := &config.Config{Members: []config.Member{{City: founding.Node.City, URL: p.url}}, Cities: filepath.Join(p.dir, "cities")}
	s, err := newSetup(p.dir, planned, p.flags)
	if err != nil {
		return nil, err
	}
	defer s.close()
	if err := p.plan(ctx, a, s); err != nil {
		return nil, err
	}
	lock, err := pilot.Lock(p.dir)
	if err != nil {
		return nil, err
	}
	if err := pilot.Found(founding); err != nil {
		_ = lock.Close() // only locked
		return nil, app.Refused(fmt.Errorf("founding the pilot: %w", err), "nothing was published; mend this and run the command again")
	}
	debug.FreeOSMemory() // Encrypting the keys takes several times what the node needs.
	if err := p.save(ctx, a, s); err != nil {
		_ = lock.Close() // only locked
		return nil, err
	}
	return lock, nil
}

// change saves what the flags change in a pilot. It returns the lock of its folder.
func (p *pilotFlags) change(ctx context.Context, a *app.App) (io.Closer, error) {
	lock, err := pilot.Lock(p.dir)
	if err != nil {
		return nil, err
	}
	if err := p.changeLocked(ctx, a); err != nil {
		_ = lock.Close() // only locked
		return nil, err
	}
	return lock, nil
}

func (p *pilotFlags) changeLocked(ctx context.Context, a *app.App) error {
	cfg, _, err := p.load()
	if err != nil {
		return err
	}
	if err := p.operator.checkSameName(cfg); err != nil {
		return err
	}
	s, err := newSetup(p.dir, cfg, p.flags)
	if err != nil {
		return err
	}
	defer s.close()
	if p.http != "" && p.leavesStart() { // Otherwise it holds for this one run.
		s.set("http.listen", p.http)
	}
	if err := p.plan(ctx, a, s); err != nil {
		return err
	}
	if err := p.save(ctx, a, s); err != nil {
		return err
	}
	p.operator.noteNewLicence(a, cfg)
	return nil
}

// plan tries each part of the set-up, the quick ones first. It writes nothing into the pilot's folder.
func (p *pilotFlags) plan(ctx context.Context, a *app.App, s *setup) error {
	if p.copies != nil {
		s.set("copies", slices.Compact(slices.Sorted(slices.Values(append(s.cfg.Copies, p.copies...)))))
	}
	p.operator.plan(s)
	if err := p.backup.check(ctx, p.dir); err != nil {
		return err
	}
	if err := p.desks.plan(a, s); err != nil {
		return err
	}
	if err := p.mail.plan(ctx, a, s); err != nil {
		return err
	}
	return p.https.plan(ctx, a, s, p.http)
}

// save writes what plan has tried, and puts it in force.
func (p *pilotFlags) save(ctx context.Context, a *app.App, s *setup) error {
	changing := beginPilotChange(p.dir)
	err := s.save()
	if err != nil {
		err = app.Refused(fmt.Errorf("saving the settings: %w", err), "mend this and run the same command again")
	} else {
		err = p.backup.apply(ctx, a, p.dir)
	}
	return errors.Join(err, changing.putInForce(ctx, a))
}

// prepare checks the flags, the folder and the port. It writes nothing.
func (p *pilotFlags) prepare(ctx context.Context, a *app.App, choose func() (string, error)) (f pilot.Founding, err error) {
	if err := pilot.CheckEmpty(p.dir); err != nil {
		return f, app.Refused(err, "nothing was changed; give --dir a new folder, or that of your pilot")
	}
	if p.name == "" || p.url == "" {
		return f, app.Usage(fmt.Errorf("there is no pilot in %q", p.dir), "to found one, give --name, --url and --dir")
	}
	if f.Node, err = p.secretariat(a); err != nil {
		return f, app.Usage(err, "nothing was changed; cityproof-node pilot --help has examples")
	}
	if err := p.tryPort(ctx, a.Network, f.Node.HTTP); err != nil {
		return f, app.Refused(err, "nothing was changed; stop the program that uses this port, or name another: in an http --url, or behind a proxy with --http")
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
		founder := membership.Founder{Name: p.name, Operator: p.operator.name, Registry: registry, Request: own.Request, KeyFile: keyFile, Choose: choose}
		return founder.Found(a.Profile())
	}
	return f, nil
}

func (p *pilotFlags) tryPort(ctx context.Context, on network.Network, address string) error {
	if p.https.on { // That has ports of its own.
		return nil
	}
	probe, err := network.Listen(ctx, on, "tcp", address)
	if err != nil {
		return err
	}
	return probe.Close()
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
	o.Gossip, o.HTTP = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "443")), cmp.Or(p.http, behindProxy)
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
	return cfg, v, nil
}
