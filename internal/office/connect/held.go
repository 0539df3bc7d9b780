package connect

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// This file lets a desk learn with one request that nothing has changed since its last page.

const (
	// heldFor is how long a Connection serves at most, because some checks depend on the time.
	heldFor = 10 * time.Minute
	// statePatience bounds the question whether anything has changed. Without an answer, everything is asked for.
	statePatience = 5 * time.Second
)

// Connection is a checked connection to the city's node. It belongs to the Officer, who closes it.
type Connection struct {
	*client.Client

	// Heads is a hash of the final heads that the node had at the last call of Connect.
	Heads [sha256.Size]byte

	keys   string // see nodeState
	dialed time.Time
}

// Connect returns the same Connection as the last time if nothing that it was checked against has changed.
// Otherwise it dials, and closes the last one. So whatever was worked out from the register holds for as
// long as the Connection, its Heads and the head of the city's own log are the same.
//
// Only a pilot or a lone node can say that nothing has changed. Among independent witnesses no one
// node's word counts, so each call dials.
func (o *Officer) Connect(ctx context.Context) (*Connection, error) {
	keys, heads := o.nodeState(ctx) // It is read first, so that it is never newer than the connection.
	if c := o.held; c != nil && keys != "" && keys == c.keys && o.user.Now().Sub(c.dialed).Abs() < heldFor {
		c.Heads = sha256.Sum256(heads)
		return c, nil
	}

	o.Disconnect()
	node, err := o.Dial(ctx)
	if err != nil {
		return nil, err
	}
	if node.Known().ReadOnly != "" { // It may be waiting for its log.
		keys = ""
	}
	o.held = &Connection{Client: node, Heads: sha256.Sum256(heads), keys: keys, dialed: o.user.Now()}
	return o.held, nil
}

// Disconnect closes the Connection, so that the next call of Connect dials.
func (o *Officer) Disconnect() {
	if o.held != nil {
		o.held.Close()
		o.held = nil
	}
}

// Replica returns her copy of the city's log, which all her connections share.
func (o *Officer) Replica() *client.Replica { return o.user.Replica }

// OpenAt is Open with a Connection, which the caller does not close. Its clock and its limits may be
// some minutes old, so it is for reading the tray.
func (o *Officer) OpenAt(c *Connection, passphrase string) (*office.Office, error) {
	key, err := o.openKey(passphrase)
	if err != nil {
		return nil, err
	}
	return o.user.Office(c.Client, key, o.opts.Options, o.ws), nil
}

// nodeState returns a text that changes with what she trusts and with the keys that the node names, or ""
// if that is unknown. heads has the node's final heads. Nothing is verified with them: they only say when
// to verify again.
func (o *Officer) nodeState(ctx context.Context) (keys string, heads []byte) {
	ctx, cancel := context.WithTimeout(ctx, statePatience)
	defer cancel()

	ask := o.loneState
	if o.inAlliance() {
		ask = o.pilotState
	}
	said, heads := ask(ctx)
	if said == nil {
		return "", nil
	}
	return fmt.Sprintf("%q %q %q %x", o.opts.Options, o.ws.Node, o.ws.City, sha256.Sum256(said)), heads
}

func (o *Officer) pilotState(ctx context.Context) (keys, heads []byte) {
	v := o.knownRoot()
	if !v.IsPilot() {
		return nil, nil
	}
	pilot, err := o.user.Nodes.Web(v.Witnesses[0].URL)
	if err != nil {
		return nil, nil
	}
	own, err := client.GetOwnHeads(ctx, pilot)
	if err != nil || own.Alliance == "" {
		return nil, nil
	}

	trusted, _ := v.Format()          // It has been parsed.
	heads, _ = json.Marshal(own.Logs) // They are only texts.
	return slices.Concat(trusted, []byte(own.Alliance)), heads
}

func (o *Officer) loneState(ctx context.Context) (keys, heads []byte) {
	t, _ := o.user.Trust(o.opts.Trust) // Dial says why it can't be read.
	node, err := o.user.Nodes.Web(o.nodeAddress())
	if t == nil || err != nil {
		return nil, nil
	}
	served, err := node.Get(ctx, "trust.json", receipt.MaxTrust)
	if err == nil && t.Policy != nil {
		heads, err = node.Get(ctx, "log/final", checkpoint.MaxNoteSize)
	}
	if err != nil {
		return nil, nil
	}

	trusted, _ := t.Format() // It has been parsed.
	return slices.Concat(trusted, served), heads
}
