package rescue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const moving = "move-pilot"

// Move gives a stopped pilot the address Options.URL. Its logs keep their origins and keys, so every
// receipt stays as good as it was. It returns the newest root.json.
func Move(ctx context.Context, o Options) (_ *root.Root, err error) {
	cfg, err := config.LoadFile(o.File)
	if err != nil || cfg.Cities == "" || config.Unfinished(o.File) == restoring {
		return nil, office.Misuse.Of(cmp.Or(err, fmt.Errorf("%s is not that of a whole pilot", o.File)), "give --dir the folder of cityproof-node pilot")
	}
	if v, err := folder.NewestRoot(cfg.Members[0]); err == nil && v.IsGrown() {
		return nil, office.Refusal.Of(errGrown, "keep the address, and point it at the new server")
	}
	if folder.CrossingOf(cfg.Members[0]).Stage() != folder.Open {
		return nil, office.Refusal.Of(errors.New("the pilot is sealed"), "open it first, with cityproof-node grow --thaw")
	}
	state, err := signingkey.OpenState(cfg.Members[1].State)
	if err != nil {
		return nil, office.Refusal.Of(err, "stop the pilot first")
	}
	defer func() { err = errors.Join(err, state.Close()) }()
	signed, err := checkpoint.Unverified(state.Last())
	if err = cmp.Or(state.Foreign(), err); err != nil {
		return nil, office.Refusal.Of(err, "on a new machine, run cityproof-node adopt first. After a lost disk, give --url to cityproof-node restore")
	}
	c := &council{Options: o, roster: new(roster.Roster)}
	err = ledger.WithOffline(cfg.Members[1].Data, func(data ledger.Offline) error {
		size, hash := data.Head()
		if size < max(signed.Size, 2) {
			return errors.New("the registry's data are not whole: run the pilot until it is ready, and try again")
		}
		if err := registry.Replay(ctx, c.roster, data, checkpoint.Checkpoint{Size: size, Root: hash}); err != nil {
			return err
		}
		if err := c.convene(cfg); err != nil {
			return err
		}
		if err := c.announce(); err != nil {
			return err
		}
		return o.whileMarked(moving, func() error { return c.write(ctx, data) }, func() error { return c.keepVersions(cfg) },
			func() error { return o.readdress(cfg) }, func() error { return c.handOut(cfg) })
	})
	return c.roster.Root(), err
}

// announce enters the address wherever the registry has another.
func (c *council) announce() (err error) {
	if !c.roster.Root().IsWitnessAt(c.address) {
		err = c.enter(membership.SignVersion(c.nextVersion(), c.holders))
	}
	for _, m := range c.roster.Members() {
		if e := c.atAddress(m); err == nil && c.serves(m) && !proto.Equal(e, m.Entry) {
			err = c.decide(act.Change, e, "The pilot has a new address.", nil)
		}
	}
	return err
}

// readdress writes the address into all settings, and keeps each log's origin. The node's own file comes
// last, so a run that is repeated without a new address takes all back to the old one.
func (o Options) readdress(cfg *config.Config) error {
	address := cmp.Or(o.URL, strings.TrimSuffix(cfg.Members[0].URL, "/"))
	folders, _ := cfg.CityFolders() // A lone node has none.
	for _, dir := range folders.Served {
		if err := setAddress(filepath.Join(dir, "node.yaml"), address+"/"+filepath.Base(dir), map[string]any{"members.0.join": address}); err != nil {
			return err
		}
	}
	workspace := filepath.Join(pilot.Workspace(filepath.Dir(cfg.Cities)), shorthand.WorkspaceFile)
	if b, err := os.ReadFile(workspace); err == nil && cfg.Cities != "" {
		if err := durable.WriteFile(workspace, regexp.MustCompile(`(?m)^node:.*`).ReplaceAllLiteral(b, []byte("node: "+address)), 0o644); err != nil {
			return err
		}
	}
	settings := map[string]any{}
	if u, _ := url.Parse(o.URL); u.Scheme == "http" { // No proxy stands before such an address.
		settings["http.listen"] = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "80"))
	} else if u.Scheme == "https" && cfg.TLS.Autocert.Hosts != nil {
		settings["tls.autocert.hosts"] = []string{u.Hostname()}
	}
	return setAddress(o.File, address, settings)
}

func setAddress(file, address string, settings map[string]any) error {
	cfg, err := config.LoadFile(file)
	if err != nil || cfg.Members[0].URL == address {
		return err
	}
	for i, m := range cfg.Members {
		at := fmt.Sprintf("members.%d.", i)
		settings[at+"origin"], _ = m.Origin() // LoadFile has checked it.
		if settings[at+"url"] = address; m.Registry {
			settings[at+"url"] = address + "/registry"
		}
	}
	return config.Edit(file, settings)
}
