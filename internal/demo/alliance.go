package demo

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
)

// The alliance is invented, and so are its members.
const allianceName = "Alliance of Invented Cities"

// people are the members of the story. The secretariat comes first, and the city whose log is forked comes last.
var people = []struct{ id, name string }{
	{secretariatID, "Secretariat"},
	{"nl-kanaalstad", "Kanaalstad"},
	{"om-mina-al-lulu", "Mina al-Lulu"},
	{"jp-tsukimi", "Tsukimi"},
	{"ca-riviere-aux-pins", "Rivière-aux-Pins"},
	{"gb-saltmere", "Saltmere"},
	{"za-port-amaryllis", "Port Amaryllis"},
	{"de-lindenhafen", "Lindenhafen"},
	{"kr-byeolpo", "Byeolpo"},
	{"br-porto-do-farol", "Porto do Farol"},
	{"dk-nordhaven", "Nordhaven"},
	{"tz-bandari-mpya", "Bandari Mpya"},
	{"cl-bahia-clara", "Bahía Clara"},
}

// A demo has from 3 cities, so that every log has a quorum, to as many as root.json has room for, beside the secretariat.
const (
	minCities     = 3
	defaultCities = 12
	maxCities     = 31
)

// person returns the n-th member of a demo with so many cities. The last is always the last of people. Members beyond
// the story's are numbered towns.
func person(n, cities int) (id, name string) {
	last := len(people) - 1
	switch {
	case n == cities:
		return people[last].id, people[last].name
	case n < last:
		return people[n].id, people[n].name
	}
	return fmt.Sprintf("xx-town-%02d", n), "Town " + strconv.Itoa(n)
}

const (
	// rootThreshold is how many root keys must sign.
	rootThreshold = 3
	// witnesses is the most members that act as witnesses. Each head costs work at every one of them.
	witnesses = 7
)

// member is one member with its node.
type member struct {
	id, name, host string
	dir            string              // holds all its files
	http, grpc     string              // addresses
	files          map[string][]string // what it publishes, by date
	process        *process
}

func (m *member) url() string          { return "http://" + m.http }
func (m *member) origin() string       { return m.host + "/log" }
func (m *member) nodeDir() string      { return filepath.Join(m.dir, "node") }
func (m *member) config() string       { return filepath.Join(m.nodeDir(), "node.yaml") }
func (m *member) trust() string        { return filepath.Join(m.nodeDir(), "trust.json") }
func (m *member) officer() string      { return filepath.Join(m.dir, "officer-1.key") }
func (m *member) recovery() string     { return filepath.Join(m.dir, "recovery.key") }
func (m *member) request() string      { return filepath.Join(m.dir, m.id+".join.json") }
func (m *member) declarations() string { return filepath.Join(m.dir, "declarations") }
func (m *member) role() string {
	return map[bool]string{true: "secretariat", false: "city"}[m.id == people[0].id]
}
func (d *demo) rootFile() string { return filepath.Join(d.opts.Dir, "root.json") }
func (d *demo) holders() string  { return filepath.Join(d.opts.Dir, "holders") }

// description is written once the year has been played, and the nodes run on the real clock.
func (d *demo) description() string { return filepath.Join(d.opts.Dir, "demo.json") }

// key returns the path of the n-th "root" or "secretariat" key.
func (d *demo) key(whose string, n int) string {
	return filepath.Join(d.holders(), fmt.Sprintf("%s-%d.key", whose, n))
}

// assemble lists the members and their folders.
func (d *demo) assemble() error {
	n := d.opts.Cities
	if n == 0 {
		n = defaultCities
	}
	if n < minCities || n > maxCities {
		return fmt.Errorf("--cities %d: from %d to %d", n, minCities, maxCities)
	}
	for i := range n + 1 {
		id, name := person(i, n)
		host := id[len("xx-"):] + ".example"
		d.members = append(d.members, &member{id: id, name: name, host: host, dir: filepath.Join(d.opts.Dir, id)})
	}
	return nil
}

// prepare makes all nodes and founds the alliance, unless the folder holds them already.
func (d *demo) prepare(ctx context.Context) error {
	if err := d.assemble(); err != nil {
		return err
	}
	if _, err := os.Stat(d.description()); err == nil {
		if d.progress("Going on with the alliance in %s.", d.opts.Dir); d.opts.Port != 0 || len(d.opts.Import)+len(d.opts.ExtraLogs) > 0 {
			d.progress("note: --port, --import and --witness-extra-log count only in a new folder.")
		}
		return d.readAddresses()
	}
	if _, err := os.Stat(d.members[0].pastConfig()); err == nil {
		return app.Refused(fmt.Errorf("the demo in %s has not played its year to the end", d.opts.Dir),
			"unless it is still running, delete that folder or give --dir a new one")
	}
	if _, err := os.Stat(d.rootFile()); err == nil {
		return app.Refused(fmt.Errorf("%s is not the demo's own", d.rootFile()), "nothing was changed in it; give --dir a new folder")
	}
	d.fresh = true
	d.progress("Founding an alliance of %d invented cities.", len(d.members)-1)
	var both errgroup.Group
	both.Go(func() error { return writeStreets(d.opts.Dir) })
	both.Go(func() error { return d.makeAlliance(ctx) })
	return both.Wait()
}

func (d *demo) makeAlliance(ctx context.Context) error {
	if err := d.openClock(d.today.AddDate(0, 0, -storyDays)); err != nil {
		return err
	}
	if err := d.chooseAddresses(); err != nil {
		return err
	}
	for _, m := range d.members {
		if err := d.makeNode(m); err != nil {
			return err
		}
	}
	d.say("Made the nodes of %s and %d cities, with keys for their officers.", d.members[0].id, len(d.members)-1)
	return d.found(ctx)
}

// chooseAddresses takes the ports asked for, or free ones.
func (d *demo) chooseAddresses() (err error) {
	addrs := make([]string, 2*len(d.members))
	for i := range addrs {
		addrs[i] = fmt.Sprintf("127.0.0.1:%d", d.opts.Port+i)
	}
	if d.opts.Port == 0 {
		if addrs, d.release, err = FreePorts(len(addrs)); err != nil {
			return err
		}
	}
	for i, m := range d.members {
		m.http, m.grpc = addrs[2*i], addrs[2*i+1]
	}
	return nil
}

// readAddresses finds where the members of an earlier demo are reached.
func (d *demo) readAddresses() error {
	for _, m := range d.members {
		e, err := m.entry()
		if err != nil {
			return fmt.Errorf("the alliance in %s has other cities: give --cities as you did then: %w", d.opts.Dir, err)
		}
		m.http, m.grpc = strings.TrimPrefix(e.GetHttp(), "http://"), e.GetGrpc()
	}
	return nil
}

// entry returns the entry in the member's join request.
func (m *member) entry() (*registryv1.Member, error) {
	b, err := os.ReadFile(m.request())
	if err != nil {
		return nil, err
	}
	a, err := act.Parse(b)
	if err != nil {
		return nil, err
	}
	return a.Member.Entry, nil
}

// makeNode makes a member's folder: node, officer's key, recovery key.
func (d *demo) makeNode(m *member) error {
	if err := os.MkdirAll(m.dir, 0o700); err != nil {
		return err
	}
	officer, err := newKey(m.officer(), signingkey.Publisher, "officer-1")
	if err != nil {
		return err
	}
	if _, err := newKey(m.recovery(), signingkey.Recovery, "recovery"); err != nil {
		return err
	}
	if _, err = admin.Init(admin.InitOptions{
		City: m.id, URL: "https://" + m.host, Dir: m.nodeDir(), HTTP: m.http, GRPC: m.grpc, Publishers: []ed25519.PublicKey{officer},
		Alliance: true, Registry: m == d.members[0],
	}); err != nil {
		return err
	}
	if m.files, err = writeStory(m.id, m.declarations(), d.today); err != nil {
		return err
	}
	base, err := os.ReadFile(m.config())
	if err != nil {
		return err
	}
	return errors.Join(
		app.WriteFile(m.config(), []byte(withStreets(string(base))+d.settings())),
		app.WriteFile(m.pastConfig(), []byte(withStreets(string(base))+pastSettings())),
	)
}

// pace returns the factor by which intervals grow with the number of nodes. They share one machine, and each
// works for each other, so the factor grows with the square.
func (d *demo) pace() int { return len(d.members) * len(d.members) / 16 }

// settings returns what the demo appends to each node.yaml. It shortens intervals from hours to seconds.
func (d *demo) settings() string {
	pace := d.pace()
	text := fmt.Sprintf("anchor:\n  interval: %ds\npeers:\n  allow_private: true\n  poll: %dms\n  gossip: %dms\n", 5*pace, 500*pace, 500*pace)
	if len(d.opts.ExtraLogs) > 0 {
		text += "witness:\n  demo_shares_key: true\n  extra_logs:\n"
		for _, vkey := range d.opts.ExtraLogs {
			text += "    - " + vkey + "\n"
		}
	}
	return text
}

func newKey(file string, role signingkey.Role, label string) (ed25519.PublicKey, error) {
	key, err := signingkey.Generate(role, label, signingkey.Ed25519)
	if err != nil {
		return nil, err
	}
	return key.Public(), signingkey.WriteFile(file, key.Format())
}

// found writes root.json with the commands that people use, and gives it to all nodes.
func (d *demo) found(ctx context.Context) error {
	secretariat := d.members[0]
	init := []string{"alliance", "init", "--config", secretariat.config(), "--name", allianceName, "--years", "3", "--make-keys", d.holders(), "--out", d.rootFile()}
	for i, m := range d.members {
		if err := d.quiet(ctx, "join-request", "--config", m.config(), "--alliance", secretariat.host+"/registry/log", "--name", m.name,
			"--set", "kind="+m.role(), "--set", "address="+m.url(), "--set", "grpc="+m.grpc, "--key", m.officer(), "--key", m.recovery(), "--out", m.request()); err != nil {
			return err
		}
		if i < witnesses {
			init = append(init, m.request())
		}
	}
	if err := d.quiet(ctx, init...); err != nil {
		return err
	}
	d.say("A year ago, three of the five holders of root keys signed root.json.")
	for n := 1; n <= rootThreshold; n++ {
		if err := d.quiet(ctx, "alliance", "sign", d.rootFile(), "--key", d.key("root", n), "--yes"); err != nil {
			return err
		}
	}
	b, err := os.ReadFile(d.rootFile())
	if err != nil {
		return err
	}
	for _, m := range d.members {
		if err := os.WriteFile(filepath.Join(m.nodeDir(), "root.json"), b, 0o600); err != nil { //nolint:gosec // in the demo's own folder
			return err
		}
	}
	return nil
}

// admit lets all members in: each has signed its request with all its keys, and the secretariat signs them.
func (d *demo) admit(ctx context.Context) error {
	d.say("\nThe secretariat admits all who asked, with two of its three keys.")
	args := []string{"alliance", "admit", "--root", d.rootFile(), "--key", d.key("secretariat", 1), "--key", d.key("secretariat", 2), "--yes"}
	for _, m := range d.members {
		args = append(args, m.request())
	}
	return d.quiet(ctx, args...)
}

// Description is demo.json: where everything is, for other programs.
type Description struct {
	Nodes []NodeDescription `json:"nodes"`
	Root  string            `json:"root"`
}

// NodeDescription is one node of demo.json.
type NodeDescription struct {
	Name        string `json:"name"`
	Role        string `json:"role"`
	Origin      string `json:"origin"`
	LogVKey     string `json:"log_vkey"` // Ed25519: what any C2SP tool checks
	WitnessVKey string `json:"witness_vkey"`
	MirrorVKey  string `json:"mirror_vkey"`
	HTTP        string `json:"http"`
	GRPC        string `json:"grpc"`
	Config      string `json:"config"`
}

// describe writes demo.json.
func (d *demo) describe() error {
	out := Description{Root: d.rootFile()}
	for _, m := range d.members {
		e, err := m.entry()
		if err != nil {
			return err
		}
		out.Nodes = append(out.Nodes, NodeDescription{
			Name: m.id, Role: m.role(), Origin: e.GetOrigin(), LogVKey: e.GetLogVkeys()[0], WitnessVKey: e.GetWitnessVkey(), MirrorVKey: e.GetMirrorVkey(),
			HTTP: m.url(), GRPC: m.grpc, Config: m.config(),
		})
	}
	b, err := json.MarshalIndent(out, "", "  ")
	if err != nil {
		return err
	}
	return app.WriteFile(d.description(), append(b, '\n'))
}
