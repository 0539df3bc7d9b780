package connect

import (
	"context"
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Operator is whoever runs a served desk. All addresses come from there, and none from the officer's files.
type Operator struct {
	City      string
	Node, Map string // addresses
	Workspace string // the city's folder
	// WithKey runs what opens or encrypts a key, and returns its error.
	WithKey func(func() error) error
	// Sent keeps a request to join, and Joined forgets it.
	Sent   func(*Asked) error
	Joined func() error
}

// ErrSecretariat refuses to serve the secretariat's desk.
var ErrSecretariat = office.Refusal.Of(errors.New("the secretariat's desk is never served"), "it runs on the secretary's own computer")

func (o *Officer) withKey(f func() error) error {
	if o.opts.Operator == nil {
		return f()
	}
	return o.opts.Operator.WithKey(f)
}

// mayCall allows the operator's node, and those that its root.json names. A city writes its own
// address into the registry, so that could lead anywhere.
func (o *Officer) mayCall(server string) bool {
	named := append([]string{o.opts.Operator.Node}, o.copies...)
	if v, err := profile.ReadRoot(o.user.ConfigFile("root.json")); err == nil {
		named = append(named, client.NodesFor(v, v.Terms.Registry.URL)...)
	}
	return slices.ContainsFunc(named, func(address string) bool { s, _ := client.Server(address); return s == server })
}

// allowCopies lets a served desk call the followers that its operator has listed.
func (o *Officer) allowCopies(ctx context.Context) (err error) {
	if o.opts.Operator != nil {
		o.copies, err = office.ListedCopies(ctx, o.user.Nodes.Open, o.opts.Operator.Node)
	}
	return err
}

// seatWorkspace reads the city's defaults, and takes all addresses from the operator.
func (o *Officer) seatWorkspace() (ws shorthand.Workspace, err error) {
	file := filepath.Join(o.opts.Operator.Workspace, shorthand.WorkspaceFile)
	if !exists(file) {
		return ws, nil
	}
	ws, err = FindWorkspace(file, "")
	ws.City, ws.Node, ws.Map = o.opts.Operator.City, o.opts.Operator.Node, o.opts.Operator.Map
	o.ws = ws
	o.findTrust()
	return ws, err
}

// followOperator trusts what the operator's node serves, unless the person trusts something already.
// A comparison would prove nothing on that operator's own pages.
func (o *Officer) followOperator(ctx context.Context) error {
	if o.opts.Operator == nil || o.isServable {
		return nil
	}
	if o.Outdated(nil, false) || o.InPilot() { // A pilot may have grown.
		if err := o.trustOperator(ctx); err != nil {
			return err
		}
	}
	if o.inAlliance() {
		in, err := o.user.ReadRegistry(ctx, "")
		if err != nil {
			return err
		}
		if m := in.Member(o.opts.Operator.City); m != nil && m.Entry.GetKind() == membership.SecretariatKind {
			return ErrSecretariat
		}
	}
	o.isServable = true
	return nil
}

func (o *Officer) trustOperator(ctx context.Context) error {
	offer, err := o.Look(ctx, "")
	if err != nil {
		return err
	}
	return offer.Trust(ctx)
}

// seatKeys returns the first officer's key, and a recovery key that is written nowhere.
func (o *Officer) seatKeys(ctx context.Context, invitation, passphrase string) ([]*signingkey.Key, error) {
	invited, err := o.Invited(ctx, invitation)
	if err != nil {
		return nil, err
	}
	var own *signingkey.Key
	// An earlier attempt has tied the invitation to her key. After a pilot's restore, that key has also signed her receipts.
	if o.keyVersion() != "" && (invited.State != client.InvitationOpen || exists(filepath.Join(o.opts.Operator.Workspace, shorthand.WorkspaceFile))) {
		own, err = o.Unlock(passphrase)
	} else if own, err = signingkey.Generate(signingkey.Publisher, act.ServedLabel+"1", signingkey.Ed25519); err == nil {
		err = o.Keep(own, passphrase)
	}
	if err != nil {
		return nil, err
	}
	own.Label = act.ServedLabel + "1"
	spare, err := signingkey.Generate(signingkey.Recovery, "recovery", signingkey.Ed25519)
	return []*signingkey.Key{own, spare}, err
}

// KeyIn returns the id of the key in a served person's home, or "".
func KeyIn(home string) string {
	var note keyNote
	if b, err := workspace.Folder(home).Read(".config/cityproof/"+keyNoteName, maxSetting); err != nil || json.Unmarshal(b, &note) != nil {
		return ""
	}
	return declaration.KeyIDOf(note.Public).String()
}
