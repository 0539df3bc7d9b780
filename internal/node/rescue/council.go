package rescue

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// council decides with a pilot's root keys while the pilot is stopped. The roster checks each entry as
// every reader will.
type council struct {
	Options
	roster  *roster.Roster
	holders []*signingkey.Key
	address string      // of the pilot from now on
	entries [][2][]byte // the new ones, each with its file
}

func (c *council) convene(cfg *config.Config) (err error) {
	c.address = cmp.Or(c.URL, strings.TrimSuffix(cfg.Members[0].URL, "/"))
	c.holders, err = c.RootKeys()
	return err
}

func (c *council) enter(file []byte, err error) error {
	var entry []byte
	if err == nil {
		entry, _, err = c.roster.Entry(file)
	}
	if err == nil {
		_, err = c.roster.Apply(entry, file)
	}
	if err != nil {
		return office.Refusal.Of(err, cmp.Or(c.OtherRootKeys, "nothing was changed; check that secretariat/keys has the root keys of this pilot's newest root.json"))
	}
	c.entries = append(c.entries, [2][]byte{entry, file})
	return nil
}

func (c *council) decide(kind act.Kind, e *registryv1.Member, reason string, end *registryv1.LogHead, keys ...*signingkey.Key) (err error) {
	p := &membership.Paper{What: membership.ActOn(c.User.Now(), c.roster, c.roster.Member(e.GetId()), kind, e, reason)}
	p.What.End = end
	if p.New, p.What.Checkpoint, err = membership.Possession(e.GetOrigin(), keys, c.User.Now()); err == nil {
		err = p.Sign(membership.Signers(c.holders))
	}
	if err != nil {
		return err
	}
	return c.enter(p.Signed.Format(), nil)
}

// serves reports whether a member's log runs in the pilot's own process.
func (c *council) serves(m *roster.Member) bool {
	return !m.Left && m.Entry.GetOperator() == c.roster.Root().Terms.Registry.Operator
}

func (c *council) nextVersion() root.Draft {
	d := membership.NextVersion(c.roster.Root())
	d.Terms.Registry.URL, d.Terms.Witnesses[0].URL = c.address+"/registry", c.address
	return d
}

func (c *council) atAddress(m *roster.Member) *registryv1.Member {
	e := proto.CloneOf(m.Entry)
	if e.Http = new(c.address + "/" + m.ID()); m.ID() == e.GetOperator() {
		e.Http = &c.address
	}
	return e
}

func (c *council) write(ctx context.Context, registry ledger.Offline) error {
	for _, e := range c.entries {
		if err := registry.Append(ctx, e[0], e[1]); err != nil {
			return err
		}
	}
	return nil
}

// keepVersions puts root.json where the node keeps the versions that it has seen.
func (c *council) keepVersions(cfg *config.Config) error {
	return c.writeVersions(filepath.Join(cfg.Members[0].State, "root"), "%d.json")
}

// handOut gives the secretariat the new versions. The next restore finds them in that folder's backup.
func (c *council) handOut(cfg *config.Config) error {
	dir := pilot.Workspace(filepath.Dir(cfg.Cities))
	newest, _ := c.roster.Root().Format() // It has been parsed.
	if err := c.writeVersions(dir, "root.%d.json"); err != nil {
		return err
	}
	if err := c.writeVersions(filepath.Dir(cfg.Members[0].Root), "root.%d.json"); err != nil {
		return err
	}
	return durable.WriteFile(filepath.Join(dir, "root.json"), newest, 0o644)
}

func (c *council) writeVersions(dir, pattern string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	for _, v := range c.roster.Roots() {
		b, _ := v.Format() // It has been parsed.
		if err := durable.WriteFile(filepath.Join(dir, fmt.Sprintf(pattern, v.Version)), b, 0o644); err != nil {
			return err
		}
	}
	return nil
}
