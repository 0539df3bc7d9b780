package hosting

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/hostname"
	"github.com/cityproof/cityproof/internal/register/publication"
)

const (
	// prefix begins the names of a hosted city's user and folder, as in the packaged service.
	prefix = "cityproof-"
	// maxName keeps the user's name within the 31 characters that systemd takes everywhere.
	maxName = 31 - len(prefix)
)

// Options say which city to host.
type Options struct {
	// Host is the configuration of the host's own node.
	Host *config.Config
	// URL may be empty if the city is hosted already.
	City, URL string
	// Under holds the folders of all hosted cities.
	Under string
	// Name names the folder, the user and the service; empty: City.
	Name string
	// HTTPPort and GRPCPort are where the node listens; 0: the next free ones above the host's.
	HTTPPort, GRPCPort int
	// Remind is that setting of a new node.
	Remind config.Remind
	// NewInvitation ends the city's earlier invitations.
	NewInvitation bool
	// AddUser makes a system user unless it exists; nil: the node gets no user of its own.
	AddUser func(name, home string) error
	// Approve is asked before a new node is made, and may refuse it; nil: yes.
	Approve func(host config.Member, address *url.URL) error
	Now     time.Time
}

// Error is a refusal with a way out.
type Error struct{ What, Hint string }

func (e *Error) Error() string { return e.What }

func refuse(hint, format string, args ...any) error {
	return &Error{fmt.Sprintf(format, args...), hint}
}

// City is a hosted city's node.
type City struct {
	Name, File string // File is its node.yaml
	Config     *config.Config
	// IsNew says that this call has made the node.
	IsNew      bool
	Invitation joining.Issued

	url, hostURL *url.URL
}

// Take makes a city's node, or finds the one that an earlier call has made. It never replaces a
// key, and a call that fails leaves no half of a node behind.
func Take(o Options) (*City, error) {
	own, err := o.ownMember()
	if err != nil {
		return nil, err
	}
	if err := declaration.CheckMemberID(o.City); err != nil {
		return nil, refuse("the id never changes, so agree on it with the city", "%v", err)
	}
	others := o.neighbours()
	c := &City{Name: o.Name}
	for _, other := range others { // An earlier call may have had a name that this one leaves out.
		if c.Name == "" && other.name != "" && other.Members[0].City == o.City {
			c.Name = other.name
		}
	}
	c.Name = cmp.Or(c.Name, o.City)
	if strings.Trim(c.Name, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return nil, refuse("give --name with a-z, 0-9 and hyphens", "%q can't name a user", c.Name)
	}
	home := filepath.Join(o.Under, prefix+c.Name)
	c.File = filepath.Join(home, "node", "node.yaml")
	if _, err = os.Lstat(home); errors.Is(err, fs.ErrNotExist) {
		if !publication.HasCountry(o.City) {
			return nil, refuse("begin it with a code such as nl, or with xx for a body that belongs to no country", "%s begins with no country's code", o.City)
		}
		c.IsNew = true
		err = o.make(own, c.Name, home, others)
	}
	if err != nil {
		return nil, err
	}
	if err := c.open(&o, own); err != nil {
		return nil, err
	}
	if o.NewInvitation && !c.IsNew {
		if err := invite(home, "node", o.Now); err != nil {
			return nil, err
		}
	}
	c.Invitation, err = newestInvitation(c.Config)
	return c, err
}

func newestInvitation(cfg *config.Config) (joining.Issued, error) {
	m := cfg.Members[0]
	n, err := joining.Open(cfg, m, func(file string) (*signingkey.Key, error) {
		return signingkey.ReadFile(file, folder.Passphrase(m.Keys))
	})
	if err != nil {
		return joining.Issued{}, err
	}
	return joining.InvitationsOf(n, m).Newest()
}

// ownMember returns the host's city.
func (o *Options) ownMember() (config.Member, error) {
	i := slices.IndexFunc(o.Host.Members, func(m config.Member) bool { return !m.Registry && m.Root != "" })
	if i < 0 {
		return config.Member{}, refuse("join one first (cityproof-node help joining), or give --config the node.yaml of a member", "your own node is in no alliance")
	}
	own := o.Host.Members[i]
	if own.HostedBy != "" {
		return own, refuse("give --config the node.yaml of "+own.HostedBy, "%s is hosted itself", own.City)
	}
	return own, nil
}

// open reads the node, and refuses one that differs from what the options ask for.
func (c *City) open(o *Options, own config.Member) (err error) {
	c.Config, err = config.Load(c.File)
	if errors.Is(err, fs.ErrNotExist) {
		return refuse("choose another with --name", "the name %s is taken: its folder exists, and has no %s", c.Name, c.File)
	}
	if err != nil {
		return err
	}
	m := c.Config.Members[0]
	switch {
	case m.City != o.City:
		return refuse("choose another with --name", "the name %s is taken by the node of %s", c.Name, m.City)
	case m.HostedBy != own.City:
		return refuse("if you run it, add \"hosted_by: "+own.City+"\" under its member, and restart it", "%s does not name you as its host", c.File)
	case o.URL != "" && strings.TrimSuffix(o.URL, "/") != strings.TrimSuffix(m.URL, "/"):
		return refuse("the address names the log for ever. If the city has never asked to join, stop its node and remove its folder to start again",
			"%s is hosted at %s already", m.City, m.URL)
	case o.HTTPPort != 0 && o.HTTPPort != portOf(c.Config.HTTP.Listen), o.GRPCPort != 0 && o.GRPCPort != portOf(c.Config.GRPC.Listen):
		return refuse("leave out the ports, or change them in "+c.File, "%s listens on %s and %s already", m.City, c.Config.HTTP.Listen, c.Config.GRPC.Listen)
	}
	if c.url, err = url.Parse(strings.TrimSuffix(m.URL, "/")); err != nil {
		return err
	}
	c.hostURL, err = url.Parse(own.URL)
	return err
}

// make writes the node into a hidden folder, and then renames that to home.
func (o *Options) make(own config.Member, name, home string, others []neighbour) error {
	u, err := o.address()
	if err != nil {
		return err
	}
	v, err := trustedRoot(own)
	if err != nil {
		return fmt.Errorf("the root.json of your own node: %w", err)
	}
	if v.IsPilot() {
		return refuse("run cityproof-node invite "+o.City+" --dir DIR", "a pilot serves its cities itself")
	}
	if err := o.checkNames(u, v, others); err != nil {
		return err
	}
	node, err := o.listeners(u, others)
	if err != nil {
		return err
	}
	if o.AddUser != nil && len(name) > maxName {
		return refuse(fmt.Sprintf("give --name with at most %d characters; the city keeps its id", maxName), "%s is too long for a user's name", prefix+name)
	}
	if o.Approve != nil {
		if err := o.Approve(own, u); err != nil {
			return err
		}
	}
	draft, err := os.MkdirTemp(o.Under, "."+prefix)
	if errors.Is(err, fs.ErrNotExist) {
		return refuse("make it, or give --under another folder", "the folder %s does not exist", o.Under)
	}
	if err != nil {
		return refuse("run this as root, or give --under a folder that you can write", "making the node's folder: %v", err)
	}
	defer func() { _ = os.RemoveAll(draft) }() // It is gone after the rename.
	node.City, node.URL, node.Dir = o.City, u.String(), filepath.Join(draft, "node")
	node.HostedBy, node.AllowPrivate = own.City, o.Host.Peers.AllowPrivate
	node.Join = strings.TrimSuffix(v.Terms.Registry.URL, "/registry")
	node.Remind = o.Remind
	made, err := admin.Init(node)
	if mail := o.Host.Alerts.Mail; err == nil && o.Remind.To != nil { // A login is the host's secret, and is not passed on.
		err = config.Edit(made.Config, map[string]any{"alerts.mail.server": mail.Server, "alerts.mail.from": mail.From})
	}
	if err != nil {
		return err
	}
	file, err := v.Format()
	if err != nil {
		return err
	}
	if err := durable.WriteFile(filepath.Join(node.Dir, "root.json"), file, 0o600); err != nil {
		return err
	}
	if err := invite(draft, "node", o.Now); err != nil {
		return err
	}
	if o.AddUser != nil { // The service's StateDirectory gives the folder to this user when it starts.
		if err := o.AddUser(prefix+name, home); err != nil {
			return refuse("if that name is taken, choose another with --name", "making the user %s: %v", prefix+name, err)
		}
	}
	if err := os.Rename(draft, home); err != nil {
		return err
	}
	return durable.SyncDir(o.Under)
}

// address checks the city's URL. It goes into a proxy's configuration, so it may hold nothing but
// the characters of an origin.
func (o *Options) address() (*url.URL, error) {
	const hint = "give --url a name in the city's own domain, such as https://log.dorp.example"
	if o.URL == "" {
		return nil, refuse(hint, "%s is not hosted under %s yet", o.City, o.Under)
	}
	if _, err := (&config.Member{URL: o.URL}).Origin(); err != nil {
		return nil, refuse(hint, "%v", err)
	}
	u, err := url.Parse(strings.TrimSuffix(o.URL, "/"))
	switch {
	case err != nil:
		return nil, err
	case !isLocal(u) && (u.Scheme != "https" || u.Port() != "" || net.ParseIP(u.Hostname()) != nil):
		return nil, refuse(hint, "%s is not https with a name and without a port", o.URL)
	}
	return u, nil
}

func isLocal(u *url.URL) bool {
	return u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
}

// checkNames refuses an id or an address that is known to be another node's.
func (o *Options) checkNames(u *url.URL, v *root.Root, others []neighbour) error {
	const otherID = "agree on another id with the city"
	for _, other := range others {
		for _, m := range other.Members {
			if m.City == o.City {
				return refuse(otherID+", or leave out --name if it is that city", "the id %s is taken by %s", o.City, other)
			}
			theirs, err := url.Parse(strings.TrimSuffix(m.URL, "/"))
			if err == nil && hostname.Spell(theirs.Scheme, theirs.Host) == hostname.Spell(u.Scheme, u.Host) && (hides(u.Path, o.City, theirs.Path) || hides(theirs.Path, m.City, u.Path)) {
				return refuse("ask the city for a name in its own domain, or give --url "+u.Scheme+"://"+u.Host+"/"+o.City,
					"the address %s is taken by %s", u.Host+u.Path, other)
			}
		}
	}
	if v.Witness(o.City) != nil {
		return refuse(otherID, "the id %s is taken by a witness of the alliance", o.City)
	}
	return nil
}

// hides reports whether a city at a path might take addresses from the node at another. Below a
// node, only a member's id is sure to name none of its pages, in later releases too.
func hides(path, city, other string) bool {
	return strings.HasPrefix(path+"/", other+"/") && path != other+"/"+city
}

// trustedRoot returns the newest root.json that the host's node has accepted. The node keeps each
// version after the configured one in its state, once the one before has proven it.
func trustedRoot(own config.Member) (*root.Root, error) {
	v, err := folder.ReadRoot(own.Root)
	if err != nil {
		return nil, err
	}
	for {
		next, err := folder.ReadRoot(filepath.Join(own.State, "root", fmt.Sprintf("%d.json", v.Version+1)))
		if errors.Is(err, fs.ErrNotExist) {
			return v, v.Verify()
		}
		if err != nil {
			return nil, err
		}
		if next.Version != v.Version+1 {
			return nil, fmt.Errorf("%s keeps version %d in the place of %d", own.State, next.Version, v.Version+1)
		}
		v = next
	}
}

// invite makes a new invitation for the node in a folder of home. That belongs to the city's user
// while this may run as root, so no link may lead out of it, and a new file gets the keys' owner.
func invite(home, node string, now time.Time) error {
	dir, err := os.OpenRoot(home)
	if err != nil {
		return err
	}
	defer dir.Close()
	keys, err := dir.Stat(filepath.Join(node, "keys"))
	if err != nil {
		return err
	}
	f, err := dir.OpenFile(filepath.Join(node, "keys", joining.InvitationsFile), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return fmt.Errorf("making an invitation: %w", err)
	}
	_, err = f.WriteString(joining.MadeLine(now))
	return errors.Join(err, ownLike(f, keys), f.Sync(), f.Close())
}
