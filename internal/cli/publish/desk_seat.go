package publish

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

var errSecretariat = app.Refused(errors.New("the secretariat's desk is never served"), "it runs on the secretary's own computer")

// runSeat is the desk of one person behind a gate.
func runSeat(ctx context.Context, a *app.App) error {
	seat, err := gate.TakeSeat(a.In)
	if err != nil {
		return err
	}
	// It ends with its input and not at a signal, so that the gate can first answer what is under way.
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	go func() { _, _ = io.Copy(io.Discard, a.In); stop() }()
	listener, err := new(net.ListenConfig).Listen(ctx, "unix", seat.Socket())
	if err != nil {
		return err
	}
	o := &access{a: a, seat: seat}
	defer o.index.Close()
	o.p.Node = seat.Node
	d := desk.New(desk.Options{Served: &seat.Served, Asked: seat.Asked, Folder: seat.Workspace, Access: o, Setup: o, Keyring: o, IsPilot: o.inPilot, IsGrown: o.isGrown, Now: a.Now})
	a.Show, a.Nodes.Allowed = d.Warn, o.mayCall
	a.Say("listening")
	return serveLocally(ctx, listener, d)
}

// mayCall allows the operator's node, and those that its root.json names. A city writes its own
// address into the registry, so that could lead anywhere.
func (o *access) mayCall(server string) bool {
	named := append([]string{o.seat.Node}, o.copies...)
	if v, err := profile.ReadRoot(o.a.Profile().ConfigFile("root.json")); err == nil {
		named = append(named, client.NodesFor(v, v.Terms.Registry.URL)...)
	}
	return slices.ContainsFunc(named, func(address string) bool { s, _ := client.Server(address); return s == server })
}

// allowCopies lets a served desk call the followers that its operator has listed.
func (o *access) allowCopies(ctx context.Context) (err error) {
	if o.seat != nil {
		o.copies, err = office.ListedCopies(ctx, o.a.Nodes.Open, o.seat.Node)
	}
	return err
}

// seatWorkspace reads the city's defaults, and takes all addresses from the operator.
func (o *access) seatWorkspace() (ws shorthand.Workspace, err error) {
	file := filepath.Join(o.seat.Workspace, shorthand.WorkspaceFile)
	if !exists(file) {
		return ws, nil
	}
	ws, err = app.FindWorkspace(file, "")
	ws.City, ws.Node, ws.Map = o.seat.City, o.seat.Node, o.seat.Map
	o.p.ws = ws
	o.findTrust()
	return ws, err
}

// followOperator trusts what the operator's node serves, unless the person trusts something already.
// A comparison would prove nothing on that operator's own pages.
func (o *access) followOperator(ctx context.Context) error {
	if o.seat == nil || o.isServable {
		return nil
	}
	if o.Outdated(nil, false) || o.inPilot() { // A pilot may have grown.
		if err := o.trustOperator(ctx); err != nil {
			return err
		}
	}
	if o.inAlliance() {
		in, err := o.a.Profile().ReadRegistry(ctx, "")
		if err != nil {
			return err
		}
		if m := in.Member(o.seat.City); m != nil && m.Entry.GetKind() == membership.SecretariatKind {
			return errSecretariat
		}
	}
	o.isServable = true
	return nil
}

func (o *access) trustOperator(ctx context.Context) error {
	offer, err := o.Look(ctx, "")
	if err != nil {
		return err
	}
	return offer.Trust(ctx)
}

// seatKeys returns the first officer's key, and a recovery key that is written nowhere.
func (o *access) seatKeys(ctx context.Context, invitation, passphrase string) ([]*signingkey.Key, error) {
	invited, err := o.Invited(ctx, invitation)
	if err != nil {
		return nil, err
	}
	var own *signingkey.Key
	// An earlier attempt has tied the invitation to her key. After a pilot's restore, that key has also signed her receipts.
	if o.keyVersion() != "" && (invited.State != client.InvitationOpen || exists(filepath.Join(o.seat.Workspace, shorthand.WorkspaceFile))) {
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

// keyIn returns the id of the key in a served person's home, or "".
func keyIn(home string) string {
	var note keyNote
	if b, err := workspace.Folder(home).Read(".config/cityproof/"+keyNoteName, maxSetting); err != nil || json.Unmarshal(b, &note) != nil {
		return ""
	}
	return declaration.KeyIDOf(note.Public).String()
}
