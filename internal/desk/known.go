package desk

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file keeps what the desk knows of the city's log. The officer's client.Replica has all revisions.

// known is what the node last said.
type known struct {
	city        string
	name        string // in the alliance's registry, or empty
	records     []interview.Record
	owned       map[declaration.Subject]bool // see changes.History.WasOwn
	assessments map[string]string            // see assessmentsOf
	officers    []ed25519.PublicKey
	edition     edition // of records
	drops       uint64  // see client.Replica.Drops
	erasures    *int    // how many the log has ordered; nil until it was read
	at          time.Time
	err         error
	stale       bool // the officer must compare a fingerprint
}

// edition is the same for as long as the whole register is. See connect.Officer.Connect.
type edition struct {
	connection *connect.Connection
	head       client.Head
	finalHeads [sha256.Size]byte
}

// Ages at which the node is asked again for the city's head.
const (
	whileWriting = 2 * time.Minute
	atOnce       = 0
)

// city returns the city's records as the node told them at most age ago. If the node does not answer, it returns the last
// ones that it knows, so that the officer can go on writing.
func (v *visit) city(age time.Duration) *interview.City {
	d := v.desk
	if k := &d.known; !v.NeedsSetup() && (k.at.IsZero() || time.Since(k.at) >= age) {
		if v.Posted() { // The form may have changed whom she trusts.
			v.connection = nil
		}
		v.connection = d.refresh(v.R.Context(), v.connection)
	}
	ws := d.opts.Workspace
	ws.Language = cmp.Or(ws.Language, v.Tag()) // A trial has no workspace.
	if ws.City == "" {
		ws.City = d.known.city
	}
	return &interview.City{Workspace: ws, Now: d.opts.Now(), Records: d.known.records, Attachment: v.attachment, WasOwn: v.wasOwn, SayFinding: v.sayFinding}
}

// refresh reads what is new in the city's log, through node unless that is nil. It returns the
// connection that has worked, or nil.
func (d *Desk) refresh(ctx context.Context, node *connect.Connection) *connect.Connection {
	ctx, cancel := context.WithTimeout(ctx, frame.NodePatience)
	defer cancel()
	k := &d.known

	last := k.edition.connection
	node, err := d.load(ctx, node)
	if err != nil && node != nil && node == last { // Dialling tells better what is wrong.
		d.opts.Access.Disconnect()
		node, err = d.load(ctx, nil)
	}
	k.err = d.hinted(err)
	if err == nil && k.name == "" {
		entry, _ := d.opts.Access.Entry(ctx, k.city) // It is asked for again the next time.
		k.name = entry.GetName()
	}
	k.at = time.Now()
	k.stale = d.opts.Access.Outdated(k.officers, isUnchecked(k.err))

	if err != nil {
		d.forgetErased()
		return nil
	}
	return node
}

// load takes the newest revision of each of the city's records, the oldest first. It also returns the
// connection with an error, if it has made one.
func (d *Desk) load(ctx context.Context, node *connect.Connection) (_ *connect.Connection, err error) {
	if node == nil {
		if node, err = d.opts.Access.Connect(ctx); err != nil {
			return nil, err
		}
	}
	k := &d.known
	k.officers = append([]ed25519.PublicKey{}, node.Known().Publishers...) // nil would stand for any key
	log, err := node.ReadAll(ctx, nil)
	if err != nil {
		return node, err
	}

	d.forgetErased()
	now := edition{node, d.opts.Access.Replica().Head(), node.Heads}
	if k.records == nil || now.head != k.edition.head || now.head.Size == 0 { // Over gRPC alone the replica stays empty.
		if err := k.take(ctx, node.Client, log); err != nil {
			return node, err
		}
		d.warnOfKept(d.brought().removeOld())
		d.dropErasedSheets(k.records)
	}
	k.city = node.Known().City
	k.edition = now
	if d.owed != nil && d.owed.of.edition != now { // It may quote a text that another city has erased.
		d.owed = nil
	}
	return node, nil
}

// take replaces the records, and all that is worked out from them alone.
func (k *known) take(ctx context.Context, node *client.Client, log client.Records) error {
	city, err := office.CityIn(ctx, node, log)
	if err != nil {
		return err
	}

	k.records = city.Records
	k.assessments = assessmentsOf(k.records)
	k.owned = make(map[declaration.Subject]bool, len(k.records))
	for _, r := range k.records {
		if own := city.WasOwn(r.Statement.Subject); city.Err() == nil { // Otherwise wasOwn asks, and tells why it fails.
			k.owned[r.Statement.Subject] = own
		}
	}
	return nil
}

// forgetErased drops all that was made of the city's records, if the replica has given up a text since.
func (d *Desk) forgetErased() {
	drops := d.opts.Access.Replica().Drops()
	if drops == d.known.drops {
		return
	}
	d.known.drops = drops
	d.known.records = nil
	d.known.at = time.Time{}
	d.kept = nil
	d.owed = nil
	d.charges = nil // They hold the city's disputes.
	clear(d.names)
}

// lookEvery is how often a desk that nobody uses asks for the city's head.
const lookEvery = 5 * time.Minute

// Watch reads what is new in the city's log now and then, until ctx ends. Otherwise a desk that is left
// open would keep an erased text in memory until its next page.
func (d *Desk) Watch(ctx context.Context) {
	ticker := time.NewTicker(lookEvery)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			d.look(ctx)
		}
	}
}

// look is one round of Watch. It is brief, because a page would wait for it.
func (d *Desk) look(ctx context.Context) {
	const patience = 5 * time.Second
	if !d.mu.TryLock() {
		return
	}
	defer d.mu.Unlock()

	d.warnOfKept(d.brought().removeOld())
	if d.known.edition.connection != nil {
		brief, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		_, _ = d.load(brief, nil) // The next page asks again, and says what is wrong.
		d.forgetErased()
	}
}

// read calls f with a connection to the city's node. One request makes only one.
func (v *visit) read(ctx context.Context, f func(*client.Client) error) (err error) {
	if v.connection == nil {
		if v.connection, err = v.desk.opts.Access.Connect(ctx); err != nil {
			return v.desk.hinted(err)
		}
	}
	return v.desk.hinted(f(v.connection.Client))
}

// wasOwn is changes.History.WasOwn. If the node does not answer, the desk counts as offline, so that
// nothing is signed that rests on a guess.
func (v *visit) wasOwn(subject declaration.Subject) bool {
	k := &v.desk.known
	own, known := k.owned[subject]
	if known || k.err != nil {
		return own
	}
	ctx, cancel := context.WithTimeout(v.R.Context(), frame.NodePatience)
	defer cancel()
	k.err = v.read(ctx, func(node *client.Client) error {
		log := office.NewHistory(ctx, node)
		own = log.WasOwn(subject)
		return log.Err()
	})
	if k.err == nil {
		k.owned[subject] = own
	}
	return own
}

// attachment returns a published attachment. One page compares a list of places several times.
func (v *visit) attachment(sum [sha256.Size]byte) ([]byte, error) {
	if content, ok := v.fetched[sum]; ok {
		return content, nil
	}
	ctx, cancel := context.WithTimeout(v.R.Context(), frame.NodePatience)
	defer cancel()
	var content []byte
	err := v.read(ctx, func(node *client.Client) (err error) {
		content, err = office.NewHistory(ctx, node).Attachment(sum)
		return err
	})
	if err == nil {
		v.fetched[sum] = content
	}
	return content, err
}
