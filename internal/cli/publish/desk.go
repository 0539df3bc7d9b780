package publish

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
)

func deskCommand(a *app.App) *cobra.Command {
	o := &access{a: a}
	var port int
	cmd := &cobra.Command{
		Use:   "desk [FOLDER]",
		Short: "Write, check and sign declarations in your browser",
		Long: `Opens a web page that only this computer can reach. It asks what must be known
about a system, shows the public page as it will look, and signs with your key.
It also lists what your city owes. Drafts are YAML files in FOLDER (default:
this one), so cityproof publish can send them too.

In a folder without cityproof.yaml, the desk asks for your node's address, or
for an invitation to join an alliance. It can also make your key, or show a
table as cityproof try does.

On Windows and macOS, a double-click on this program does the same as --last.

It runs until you close it on its page, or press Ctrl-C. Keep its address to
yourself.`,
		Example: "  cityproof desk\n  cityproof desk --key officer-1.key",
		Args:    cobra.MaximumNArgs(1),
	}
	o.p.Connection.Flags(cmd)
	o.p.keyFlags.flags(cmd)
	cmd.Flags().IntVar(&port, "port", 0, "`number` of the port (default: any free one)")
	cmd.Flags().BoolVar(&o.last, "last", false, "open the folder that the desk remembers, or the desk that runs there")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, stop := untilHangUp(cmd.Context())
		defer stop()
		defer o.index.Close()
		opts, err := o.options(strings.Join(args, ""))
		if err != nil {
			return err
		}
		if o.last {
			lock, err := o.claimDesk(ctx)
			if lock == nil {
				return err
			}
			defer func() { _ = lock.Close() }() // only locked
		}
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprint("127.0.0.1:", port))
		if err != nil {
			return app.Usage(err, "give another --port, or none")
		}
		opts.Host, opts.Close = listener.Addr().String(), stop
		return o.serve(ctx, listener, desk.New(opts))
	}
	return cmd
}

// access implements desk.Access, start.Setup and start.Keyring with the command's flags and the user's
// settings. The desk calls one method at a time.
type access struct {
	a            *app.App
	p            Publisher
	last         bool       // the desk chooses its folder
	trustIsNamed bool       // by a flag, so that the desk must not choose another
	seat         *gate.Seat // nil on the officer's own computer
	isCrossing   bool       // the last Dial has met a crossing that is not confirmed
	isServable   bool       // see followOperator
	copies       []string   // see allowCopies
	index        local.Held
}

// options finds the folder and its workspace.
func (o *access) options(folder string) (opts desk.Options, err error) {
	o.trustIsNamed = o.p.Trust != "" || o.p.Root != ""
	opts = desk.Options{Access: o, Setup: o, Keyring: o, Secretary: secretary{o}, IsPilot: o.inPilot, IsGrown: o.isGrown, Now: o.a.Now, Movable: o.last}
	if o.last {
		if folder != "" {
			return opts, app.Usage(errors.New("--last chooses the folder"), "leave out the folder, or --last")
		}
		opts.Folder, opts.Gone = o.lastFolder()
		opts.Workspace, err = o.Folder(opts.Folder)
		if errors.As(err, new(*fs.PathError)) { // The first page lets the officer name another.
			err = nil
		}
		return opts, err
	}
	if opts.Folder, err = filepath.Abs(folder); err == nil {
		_, err = os.ReadDir(opts.Folder)
	}
	if err != nil {
		return opts, app.Usage(err, "name the folder that is to hold the drafts")
	}
	if err := o.readWorkspace(opts.Folder); err != nil {
		return opts, err
	}
	opts.Workspace = o.p.ws
	if o.p.file != "" && o.p.ws.Node != "" && !o.Key().Locked { // A mistyped name must not lead to a new key.
		_, err = openKey(o.a, o.p.keyFlags)
	}
	return opts, err
}

func (o *access) serve(ctx context.Context, listener net.Listener, d *desk.Desk) error {
	a := o.a
	if a.Terminal || o.last {
		page, err := o.writePage(d.URL())
		defer func() { _ = os.Remove(page) }()
		if err != nil {
			return errors.Join(err, listener.Close())
		}
		o.browse(page)
	}
	a.Say("Your desk is open at\n\n  %s\n\nPress Ctrl-C to close it. Your drafts are saved, but not a page that you are still filling in.", d.URL())
	if a.Clicked {
		a.Say("Leave this window open while you work in your browser.")
	}
	// The officer looks at the browser, so warnings go there, and nobody would answer a question here.
	a.Show, a.Terminal = d.Warn, false
	return errors.Join(serveLocally(ctx, listener, d), d.Close())
}

// serveLocally serves the officer's own browser, or a proxy, until ctx ends.
func serveLocally(ctx context.Context, listener net.Listener, pages http.Handler) error {
	server := &http.Server{Handler: pages, ReadHeaderTimeout: 10 * time.Second, ReadTimeout: 5 * time.Minute, IdleTimeout: time.Minute}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	select {
	case err := <-failed:
		return errors.Join(err, server.Shutdown(ctx))
	case <-ctx.Done():
		return server.Shutdown(context.WithoutCancel(ctx)) // It waits for a publication that is under way.
	}
}

// with returns a publisher that opens the key with a passphrase from the browser.
func (o *access) with(passphrase string) *Publisher {
	p := o.p
	if p.passphraseFile == "" {
		p.ask = func(string) (string, error) {
			if passphrase == "" {
				return "", signingkey.ErrPassphrase
			}
			return passphrase, nil
		}
	}
	return &p
}

// Dial implements desk.Access.
func (o *access) Dial(ctx context.Context) (*client.Client, error) {
	if err := o.followOperator(ctx); err != nil {
		return nil, err
	}
	c, err := o.a.Dial(ctx, o.p.Connection, o.p.ws)
	o.isCrossing = errors.Is(err, root.ErrUnconfirmed)
	if o.isCrossing && o.seat != nil && o.trustOperator(ctx) == nil {
		c, err = o.a.Dial(ctx, o.p.Connection, o.p.ws)
	}
	if err == nil {
		if err := office.CheckBack(ctx, c); err != nil {
			c.Close()
			return nil, err
		}
	}
	if err == nil && o.followOwnKey(ctx, c.Known().Publishers) {
		c.Close()
		c, err = o.a.Dial(ctx, o.p.Connection, o.p.ws)
	}
	if err == nil || errors.As(err, new(*url.Error)) {
		return c, err
	}
	// Only asking again, without anything to trust, tells the node's silence from a fault here.
	if bare, silence := client.Dial(ctx, client.Options{Node: o.p.ws.Node}); silence == nil {
		bare.Close()
		err = &desk.UncheckedError{Err: err}
	}
	return nil, err
}

// Open implements desk.Access.
func (o *access) Open(ctx context.Context, passphrase string) (_ *office.Office, err error) {
	p := o.with(passphrase)
	if p.key, err = o.openKey(passphrase); err != nil {
		return nil, err
	}
	if p.client, err = o.Dial(ctx); err != nil {
		return nil, err
	}
	return p.office(o.a), nil
}

// Duties implements desk.Access.
func (o *access) Duties(ctx context.Context, city string, read func(*index.View, []rulebook.Mark) error) (marks []rulebook.Mark, book *rulebook.Book, err error) {
	err = o.Judge(ctx, city, func(r *finding.Register) (err error) {
		if book, _, err = r.Judge.Book(ctx, ""); err == nil {
			marks, err = r.Judge.Marks(ctx, "", []string{city}, "", 0)
		}
		if err == nil {
			err = r.Index.Read(ctx, "", func(v *index.View) error { return read(v, marks) })
		}
		// Without marks, only a log that was read in full owes nothing. Another city's gap changes
		// nothing here.
		if gaps := r.Logs.GapsByCity(); err == nil && len(marks) == 0 && (gaps[city] != nil || gaps[""] != nil) {
			err = app.Unknown(fmt.Errorf("the answer may be incomplete: %w", errors.Join(append(gaps[""], gaps[city]...)...)), "try again later")
		}
		return err
	})
	if len(marks) == 0 && err == nil && o.a.Profile().UsesAlliance(o.p.Root, o.p.Trust) {
		if in, unread := o.a.Profile().ReadRegistry(ctx, o.p.Root); unread == nil && in.Member(city) == nil {
			err = fmt.Errorf("%s is no member yet: the secretariat must admit it first", city)
		}
	}
	return marks, book, err
}

// Judge implements desk.Access.
func (o *access) Judge(ctx context.Context, city string, f func(*finding.Register) error) error {
	if err := o.followOperator(ctx); err != nil {
		return err
	}
	source, done := app.RegisterAt(o.a, o.p.Connection), false
	source.Only(city)
	source.Held = &o.index
	err := source.UseLogs(ctx, o.a, func(x *index.Index, logs *local.Logs) error {
		err := f(&finding.Register{Index: x, Judge: rulebook.New(x, rulebook.Options{}), Logs: logs, Open: o.a.Nodes.Open, Now: o.a.Now})
		done = err == nil
		return err
	})
	if done { // The error only lists the gaps, which f has seen.
		return nil
	}
	return err
}

// AwaitWitnesses implements desk.Access.
func (o *access) AwaitWitnesses(ctx context.Context, receipts []string) bool {
	if len(receipts) == 1 && o.isTrue(receipts[0]) { // A renewal would give it a later time.
		return true
	}
	p := o.p
	p.wait = 15 * time.Second
	return o.a.Session().HasWitnesses(p.Root, p.Trust) && p.awaitWitnesses(ctx, o.a, receipts) == nil
}

func (o *access) isTrue(file string) bool {
	v := o.knownRoot()
	r, err := office.ReadReceipt(file)
	if err != nil || v == nil {
		return false
	}
	_, err = receipt.VerifyIn(r, v)
	return err == nil
}

// Spell implements desk.Access.
func (*access) Spell(r client.Proposed) string {
	const columns = 80
	return describeSigned(r) + "\n" + allFields(r.Body, columns)
}

// Hint implements desk.Access. The commands' hints name commands and flags. Where a page can do the
// same, it names that page, and it leaves the others to the operator.
func (o *access) Hint(err error) string {
	_, hint := app.Explain(office.AdviseTrust(err))
	refusal, refused := errors.AsType[*client.NodeError](err)
	switch {
	case refused && refusal.Refusal == client.Forbidden:
		return "open My key, which says whether your key is accepted"
	case !o.trustIsNamed && (errors.Is(err, profile.ErrNoTrust) || strings.HasPrefix(hint, office.UnlistedKeyHint)):
		return "open My key, and compare the fingerprint. Anything that you sent may have arrived"
	case strings.Contains(hint, "cityproof ") || strings.Contains(hint, "cityproof-node") || strings.Contains(hint, "--"):
		return "for your operator: " + hint
	}
	return hint
}
