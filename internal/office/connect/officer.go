package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
)

// OfficerOptions configure an Officer. The zero value takes everything from the user's settings.
type OfficerOptions struct {
	Options
	// Key names her key's file.
	Key string
	// Passphrase, if set, opens that file, so that she is never asked.
	Passphrase signingkey.Passphrase
	// Movable says that nobody has named a folder: the one that the settings remember is opened.
	Movable bool
	// Operator is nil on her own computer.
	Operator *Operator
}

// Officer is one officer's key, folder and trust, for as long as her desk is open. She may change each
// of them meanwhile. Call one method at a time.
type Officer struct {
	user         *Session
	opts         OfficerOptions
	ws           shorthand.Workspace
	trustIsNamed bool     // by an option, so that no other may be chosen
	isCrossing   bool     // the last Dial has met a crossing that is not confirmed
	isServable   bool     // see followOperator
	copies       []string // see allowCopies
	index        local.Held
	judged       keptMarks
	held         *Connection // see Connect
}

// NewOfficer returns an officer without a folder; see OpenFolder. With an operator, it restricts the
// session's Nodes to that operator's addresses. The caller closes her.
func NewOfficer(user *Session, opts OfficerOptions) *Officer {
	o := &Officer{user: user, opts: opts, trustIsNamed: opts.Trust != "" || opts.Root != ""}
	user.Replica = cmp.Or(user.Replica, &client.Replica{})
	if opts.Operator != nil {
		o.opts.Node = opts.Operator.Node
		user.Nodes.Allowed = o.mayCall
	}
	return o
}

// Close closes the index and the connection, which stay open between calls.
func (o *Officer) Close() {
	o.index.Close()
	o.Disconnect()
}

// BroughtFolder is that of her profile.
func (o *Officer) BroughtFolder() string { return o.user.BroughtFolder() }

func (o *Officer) nodeAddress() string { return cmp.Or(o.opts.Node, o.ws.Node) }

// UncheckedError is what Officer.Dial returns if the node answers, but no checked connection can be
// made, for example because the trust file is missing.
type UncheckedError struct{ Err error }

func (e *UncheckedError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *UncheckedError) Unwrap() error { return e.Err }

// Dial connects to the city's node, to read. The caller closes the connection.
func (o *Officer) Dial(ctx context.Context) (*client.Client, error) {
	if err := o.followOperator(ctx); err != nil {
		return nil, err
	}
	c, err := o.user.Dial(ctx, o.opts.Options, o.ws)
	o.isCrossing = errors.Is(err, root.ErrUnconfirmed)
	if o.isCrossing && o.opts.Operator != nil && o.trustOperator(ctx) == nil {
		c, err = o.user.Dial(ctx, o.opts.Options, o.ws)
	}
	if err == nil {
		if err := office.CheckBack(ctx, c); err != nil {
			c.Close()
			return nil, err
		}
	}
	if err == nil && o.followOwnKey(ctx, c.Known().Publishers) {
		c.Close()
		c, err = o.user.Dial(ctx, o.opts.Options, o.ws)
	}
	if err == nil || errors.As(err, new(*url.Error)) {
		return c, err
	}
	// Only asking again, without anything to trust, tells the node's silence from a fault here.
	if bare, silence := o.user.Nodes.Dial(ctx, client.Options{Node: o.ws.Node}); silence == nil {
		bare.Close()
		err = &UncheckedError{Err: err}
	}
	return nil, err
}

// Open opens the key and connects. It returns signingkey.ErrPassphrase for a wrong passphrase.
// The caller closes the office's Node.
func (o *Officer) Open(ctx context.Context, passphrase string) (*office.Office, error) {
	key, err := o.openKey(passphrase)
	if err != nil {
		return nil, err
	}
	node, err := o.Dial(ctx)
	if err != nil {
		return nil, err
	}
	return o.user.Office(node, key, o.opts.Options, o.ws), nil
}

// Duties returns the city's marks of today, and the rule book that gave them. It also lets read see the register.
// progress, unless nil, is told how many of the log's new entries are indexed.
func (o *Officer) Duties(ctx context.Context, city string, progress func(done, total uint64), read func(*index.View, *local.Logs, []rulebook.Mark) error) (marks []rulebook.Mark, book *rulebook.Book, err error) {
	err = o.judge(ctx, city, progress, func(r *finding.Register) (err error) {
		if book, _, err = r.Judge.Book(ctx, ""); err == nil {
			marks, err = o.judged.of(ctx, r, city)
		}
		if err == nil {
			err = r.Index.Read(ctx, "", func(v *index.View) error { return read(v, r.Logs, marks) })
		}
		// Without marks, only a log that was read in full owes nothing. Another city's gap changes
		// nothing here.
		if gaps := r.Logs.GapsByCity(); err == nil && len(marks) == 0 && (gaps[city] != nil || gaps[""] != nil) {
			err = office.Outage.With(office.Retry, fmt.Errorf("the answer may be incomplete: %w", errors.Join(append(gaps[""], gaps[city]...)...)), "try again later")
		}
		return err
	})
	if len(marks) == 0 && err == nil && o.user.UsesAlliance(o.opts.Root, o.opts.Trust) {
		if in, unread := o.user.ReadRegistry(ctx, o.opts.Root); unread == nil && in.Member(city) == nil {
			err = fmt.Errorf("%s is no member yet: the secretariat must admit it first", city)
		}
	}
	return marks, book, err
}

// Judge calls f with the verified register. Gaps in the logs are no error: f finds them in the
// register's Logs. If a city is given, it may leave out those of others.
func (o *Officer) Judge(ctx context.Context, city string, f func(*finding.Register) error) error {
	return o.judge(ctx, city, nil, f)
}

func (o *Officer) judge(ctx context.Context, city string, progress func(done, total uint64), f func(*finding.Register) error) error {
	if err := o.followOperator(ctx); err != nil {
		return err
	}
	source, done := o.user.RegisterAt(o.opts.Options), false
	source.Only(city)
	source.Held = &o.index
	err := source.UseLogs(ctx, o.telling(progress), func(x *index.Index, logs *local.Logs) error {
		err := f(&finding.Register{Index: x, Judge: rulebook.New(x, rulebook.Options{}), Logs: logs, Open: o.user.Nodes.Open, Now: o.user.Now})
		done = err == nil
		return err
	})
	if done { // The error only lists the gaps, which f has seen.
		return nil
	}
	return err
}

// AwaitWitnesses waits a short while for the witnesses, and reports whether their signatures
// are in the receipts. progress, unless nil, is told how many have them.
func (o *Officer) AwaitWitnesses(ctx context.Context, receipts []string, progress func(done, total uint64)) bool {
	if len(receipts) == 1 && o.isTrue(receipts[0]) { // A renewal would give it a later time.
		return true
	}
	if !o.user.HasWitnesses(o.opts.Root, o.opts.Trust) {
		return false
	}

	if progress != nil {
		progress(0, uint64(len(receipts)))
	}
	_, err := o.telling(progress).AwaitWitnesses(ctx, o.opts.Options, o.ws, 15*time.Second, receipts)
	return err == nil
}

// telling returns the officer's session, which reports to progress unless that is nil.
func (o *Officer) telling(progress func(done, total uint64)) *Session {
	if progress == nil {
		return o.user
	}
	user := *o.user
	user.Progress = func(string) (func(done, total uint64), func()) { return progress, func() {} }
	return &user
}

func (o *Officer) isTrue(file string) bool {
	v := o.knownRoot()
	r, err := office.ReadReceipt(file)
	if err != nil || v == nil {
		return false
	}
	_, err = receipt.VerifyIn(r, v)
	return err == nil
}

// Erased returns the city's erased texts, with what the nodes that copy its log, and any in more, answer about each.
func (o *Officer) Erased(ctx context.Context, c *client.Client, more ...string) ([]*office.Erased, error) {
	all, err := office.ReadErased(ctx, c)
	if err != nil || len(all) == 0 {
		return all, err
	}
	var members *roster.Roster
	if o.inAlliance() {
		in, err := o.user.ReadRegistry(ctx, o.opts.Root)
		if err != nil {
			return nil, err
		}
		members = in.Roster
	}
	if err := o.allowCopies(ctx); err != nil {
		return nil, err
	}
	holders, err := office.FindHolders(ctx, o.user.Nodes.Open, o.nodeAddress(), c.Known(), members, more)
	if err != nil {
		return nil, err
	}
	office.AskHolders(ctx, o.user.Nodes.Open, holders, all)
	return all, ctx.Err()
}
