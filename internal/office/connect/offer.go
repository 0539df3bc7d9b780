package connect

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// Offer is what a node wants to have trusted: its alliance's root.json, or its own trust.json.
type Offer struct {
	Node, City  string
	Alliance    string // its name; empty for a lone log
	Pilot       bool   // its secretariat is the only one to compare with
	Fingerprint string
	// Proven says that nobody need compare the fingerprint, because all of it follows from what
	// is trusted already.
	Proven bool
	// Witnesses are set if the pilot that was trusted so far says that it has become an alliance. They are
	// the names of those that its operator does not run.
	Witnesses []string
	// Changed says that other keys of this node were trusted so far.
	Changed bool
	// Trust saves the keys that have this fingerprint.
	Trust func(context.Context) error `json:"-"`
}

// Groups returns the fingerprint in parts that can be read aloud.
func (o *Offer) Groups() []string { return Groups(o.Fingerprint) }

// Groups returns a fingerprint in parts that can be read aloud.
func Groups(fingerprint string) (groups []string) {
	for group := range slices.Chunk([]byte(fingerprint), 4) {
		groups = append(groups, string(group))
	}
	return groups
}

// trustName returns the name, in the user's settings, of the trust file that was compared for a
// node. It is not kept in the workspace's folder, where colleagues can write.
func trustName(node string) string {
	_, place, _ := strings.Cut(strings.TrimRight(node, "/"), "://")
	return "trust." + url.QueryEscape(place) + ".json"
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// findTrust chooses the trust file, unless the command line has. The one that was compared for this
// node comes first, then what every command would use, and last one that came with the folder.
func (o *Officer) findTrust() {
	if o.trustIsNamed {
		return
	}
	compared := o.user.ConfigFile(trustName(o.ws.Node))
	beside := filepath.Join(filepath.Dir(o.opts.Workspace), "trust.json")
	switch o.opts.Trust = ""; {
	case exists(compared):
		o.opts.Trust = compared
	case o.opts.Workspace != "" && exists(beside) && !o.inAlliance() && !exists(o.user.ConfigFile("trust.json")):
		o.opts.Trust = beside
	}
}

func (o *Officer) inAlliance() bool { return o.user.UsesAlliance(o.opts.Root, o.opts.Trust) }

// InPilot reports whether one operator runs her whole alliance.
func (o *Officer) InPilot() bool { return o.knownRoot().IsPilot() }

// IsGrown reports whether her alliance began as a pilot.
func (o *Officer) IsGrown() bool { return o.knownRoot().IsGrown() }

// knownRoot returns nil outside an alliance.
func (o *Officer) knownRoot() *root.Root {
	if !o.inAlliance() {
		return nil
	}
	v, _ := o.user.KnownRoot(o.opts.Root) // Whatever needs that file reports the error.
	return v
}

// Outdated implements start.Setup.
func (o *Officer) Outdated(officers []ed25519.PublicKey, failed bool) bool {
	if o.trustIsNamed || o.inAlliance() { // An alliance's registry proves each change of keys.
		return o.isCrossing && !o.trustIsNamed
	}
	t, err := o.user.NeedTrust(o.opts.Trust)
	return failed || err != nil || slices.ContainsFunc(officers, func(k ed25519.PublicKey) bool { return !lists(t, k) })
}

func lists(t *receipt.Trust, key ed25519.PublicKey) bool {
	return slices.ContainsFunc(t.Publishers, func(p receipt.Publisher) bool { return p.Key.Equal(key) })
}

// followOwnKey takes the node's trust file if the operator has added the officer's key to it and
// changed nothing else. It reports whether it did.
func (o *Officer) followOwnKey(ctx context.Context, officers []ed25519.PublicKey) bool {
	if !o.Outdated(officers, false) {
		return false
	}
	offer, err := o.Look(ctx, "")
	return err == nil && offer.Proven && offer.Trust(ctx) == nil // If not, the desk asks for a comparison.
}

// Look implements start.Setup.
func (o *Officer) Look(ctx context.Context, address string) (*Offer, error) {
	if address == "" && o.trustIsNamed {
		return nil, nil
	}
	node, city, err := o.findNode(ctx, cmp.Or(address, o.ws.Node))
	if err != nil {
		return nil, err
	}
	web, err := o.user.Nodes.Web(node)
	if err != nil {
		return nil, err
	}
	served, err := client.GetRoot(ctx, web, 0)
	if client.IsNotFound(err) {
		return o.loneOffer(ctx, web, node, city)
	}
	if err != nil {
		return nil, err
	}
	offer, err := o.allianceOffer(ctx, node, served)
	if err != nil {
		return nil, err
	}
	offer.City = city
	if address != "" {
		keep := offer.Trust
		offer.Trust = func(ctx context.Context) error {
			if err := keep(ctx); err != nil {
				return err
			}
			return o.checkMember(ctx, node, city)
		}
	}
	return offer, nil
}

// findNode returns a node's address and its city. People copy the address of any of its pages, so it
// also tries the paths above.
func (o *Officer) findNode(ctx context.Context, address string) (node, city string, err error) {
	u, err := url.Parse(address)
	if err != nil {
		return "", "", err
	}
	u.RawQuery, u.Fragment = "", ""
	for {
		u.Path = strings.TrimRight(u.Path, "/")
		c, err := o.user.Nodes.Dial(ctx, client.Options{Node: u.String(), City: o.ws.City, Now: o.user.Now})
		if err == nil {
			c.Close()
			return u.String(), c.Known().City, nil
		}
		if u.Path == "" || o.opts.Operator != nil || !client.IsNotFound(err) {
			return "", "", err
		}
		u.Path = path.Dir(u.Path)
	}
}

// checkMember refuses a node that only serves a copy of an alliance's root.json, as anybody can.
func (o *Officer) checkMember(ctx context.Context, node, city string) error {
	ws := o.ws
	ws.Node, ws.City = node, city
	c, err := o.user.Dial(ctx, Options{Root: o.user.ConfigFile("root.json")}, ws)
	if err == nil {
		c.Close()
	}
	return err
}

// allianceOffer offers a root.json. If the user follows that alliance already, the served file
// counts for nothing: later versions come from the witnesses, each proven by the one before.
func (o *Officer) allianceOffer(ctx context.Context, node string, served *root.Root) (*Offer, error) {
	if err := served.Verify(); err != nil {
		return nil, fmt.Errorf("what %s serves is no root.json of an alliance: %w", node, err)
	}
	follows := o.user.UsesAlliance("", "")
	if follows {
		known, err := o.user.NewestRoot(ctx, "")
		if errors.Is(err, root.ErrUnconfirmed) && served.IsGrown() {
			return o.crossingOffer(node, known, served), nil
		}
		if err != nil {
			return nil, err
		}
		if known.Terms.Alliance != served.Terms.Alliance {
			return nil, office.Refusal.Of(fmt.Errorf("this computer follows another alliance: %s", known.Terms.Name),
				"if that is over, move "+o.user.ConfigFile("root.json")+" away")
		}
		served = known
	}
	alone := o.user.ConfigFile(trustName(node)) // from before the city joined
	offer := &Offer{Node: node, Alliance: served.Terms.Name, Pilot: served.IsPilot(), Fingerprint: served.ID.String()}
	offer.Proven = follows && !exists(alone) || o.opts.Operator != nil // See followOperator.
	offer.Trust = func(ctx context.Context) error {
		defer o.findTrust()
		if !follows {
			if err := o.user.Confirm(ctx, node, served); err != nil {
				return err
			}
		}
		if err := os.Remove(alone); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	return offer, nil
}

// crossingOffer offers the root.json of the alliance that the user's pilot has become.
func (o *Officer) crossingOffer(node string, pilot, grown *root.Root) *Offer {
	offer := &Offer{Node: node, Alliance: grown.Terms.Name, Fingerprint: grown.ID.String(), Proven: o.opts.Operator != nil}
	for _, w := range grown.Witnesses {
		if w.Operator != pilot.Terms.Registry.Operator {
			offer.Witnesses = append(offer.Witnesses, w.Name)
		}
	}
	offer.Trust = func(ctx context.Context) error {
		_, err := o.user.Cross(ctx, node, pilot, grown) // It follows the pilot's newest version, so there is no rival.
		o.isCrossing = err != nil
		return err
	}
	return offer
}

// fetchTrust returns the trust file of a node that has no root.json, parsed and as it was served.
func fetchTrust(ctx context.Context, web *client.Web, node string) (*receipt.Trust, []byte, error) {
	file, err := web.Get(ctx, "trust.json", receipt.MaxTrust)
	if client.IsNotFound(err) {
		return nil, nil, office.Outage.Of(fmt.Errorf("%s has no root.json and no trust.json", node), "check the address; if its alliance is still being founded, try again when that is done")
	}
	if err != nil {
		return nil, nil, err
	}
	served, err := receipt.ParseTrust(file)
	if err != nil {
		return nil, nil, fmt.Errorf("reading the trust.json of %s: %w", node, err)
	}
	return served, file, nil
}

// loneOffer offers the trust file that a node in no alliance serves.
func (o *Officer) loneOffer(ctx context.Context, web *client.Web, node, city string) (*Offer, error) {
	served, file, err := fetchTrust(ctx, web, node)
	if err != nil {
		return nil, err
	}
	offer := &Offer{Node: node, City: cmp.Or(served.City, city)}
	if offer.Fingerprint, err = served.Fingerprint(); err != nil {
		return nil, err
	}
	known := o.user.ConfigFile(trustName(node))
	if o.trustIsNamed {
		known = o.opts.Trust
	} else if !exists(known) {
		known = "" // the commands' default. A file in the workspace's folder proves nothing.
	}
	if t, err := o.user.NeedTrust(known); err == nil && served.Continues(t.Origin) {
		offer.Proven = addsOnly(t, served, o.Key().Public)
		offer.Changed = !offer.Proven
	}
	offer.Proven = offer.Proven || o.opts.Operator != nil // See followOperator.
	offer.Trust = func(context.Context) error { return o.keepTrust(node, served, file) }
	return offer, nil
}

// addsOnly reports whether served is the known trust file, with at most one more publisher. That
// must be the officer's own key: only she can sign with it, so trusting it gives nobody else a say.
func addsOnly(known, served *receipt.Trust, own ed25519.PublicKey) bool {
	rest := *served
	if !lists(known, own) {
		rest.Publishers = slices.DeleteFunc(slices.Clone(served.Publishers), func(p receipt.Publisher) bool { return p.Key.Equal(own) })
	}
	was, errWas := known.Fingerprint()
	now, errNow := rest.Fingerprint()
	return errWas == nil && errNow == nil && was == now
}

// keepTrust saves a lone node's trust file for the desk. It also becomes the default of the
// commands, unless theirs is about another log.
func (o *Officer) keepTrust(node string, t *receipt.Trust, file []byte) error {
	defer o.findTrust()
	if err := o.user.SaveSetting(trustName(node), file); err != nil {
		return err
	}
	if usual, err := o.user.NeedTrust(""); errors.Is(err, profile.ErrNoTrust) || err == nil && t.Continues(usual.Origin) {
		return o.user.SaveSetting("trust.json", file)
	}
	return nil
}
