package publish

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/interview"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/serve/desk"
)

func deskCommand(a *app.App) *cobra.Command {
	o := &office{a: a}
	var port int
	cmd := &cobra.Command{
		Use:   "desk [FOLDER]",
		Short: "Write, check and sign declarations in your browser",
		Long: `Opens a web page that only this computer can reach. It asks what must be known
about a system, shows the public page as it will look, and signs with your key.
It also lists what your city owes. Drafts are YAML files in FOLDER (default:
this one), so cityproof publish can send them too.

In a folder without cityproof.yaml, the desk asks to join an alliance.

It runs until you press Ctrl-C. Keep its address to yourself.`,
		Example: "  cityproof desk --key officer-1.key",
		Args:    cobra.MaximumNArgs(1),
	}
	o.p.Connection.Flags(cmd)
	o.p.keyFlags.flags(cmd)
	cmd.Flags().IntVar(&port, "port", 0, "`number` of the port (default: any free one)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		dir := cmp.Or(strings.Join(args, ""), ".")
		if err := o.open(dir); err != nil {
			return err
		}
		listener, err := new(net.ListenConfig).Listen(cmd.Context(), "tcp", fmt.Sprint("127.0.0.1:", port))
		if err != nil {
			return app.Usage(err, "give another --port, or none")
		}
		opts := desk.Options{Host: listener.Addr().String(), Folder: dir, Workspace: o.p.ws, Office: o, Now: a.Now}
		if o.p.ws.Node == "" {
			opts.Joiner = &joiner{office: o, dir: dir}
		}
		return o.serve(cmd.Context(), listener, desk.New(opts))
	}
	return cmd
}

// office implements desk.Office with the code of the commands. The desk calls one method at a time.
type office struct {
	a        *app.App
	p        publisher
	officers []ed25519.PublicKey // as the node last named them
	printed  bytes.Buffer        // what that code prints
}

// open reads the workspace, and checks that there is a key.
func (o *office) open(dir string) (err error) {
	if _, err := os.ReadDir(dir); err != nil {
		return app.Usage(err, "name the folder that is to hold the drafts")
	}
	o.p.Workspace = cmp.Or(o.p.Workspace, app.NearestWorkspace(dir))
	if o.p.ws, err = app.FindWorkspace(o.p.Workspace, dir); err != nil {
		return err
	}
	if o.p.Workspace == "" && o.p.Node == "" {
		return nil // The desk asks for an invitation.
	}
	if o.p.ws.Node = cmp.Or(o.p.Node, o.p.ws.Node); o.p.ws.Node == "" || o.p.ws.Language == "" {
		return app.Usage(errors.New("the desk must know your city's node and language"),
			"write a file cityproof.yaml here with two lines, such as node: https://register.town.example and language: en")
	}
	if _, err = o.Locked(); errors.Is(err, fs.ErrNotExist) && o.p.file == "" {
		return app.Usage(errors.New("you have no key yet"), "give --key FILE if you have one. In an alliance, a new officer runs cityproof use "+
			o.p.ws.Node+" and then cityproof key request --label officer-2; otherwise cityproof keygen")
	}
	return err
}

func (o *office) serve(ctx context.Context, listener net.Listener, d *desk.Desk) error {
	a := o.a
	a.Say("Your desk is open at\n\n  %s\n\nPress Ctrl-C to close it. Every page that you have sent is saved.", d.URL())
	if a.Terminal {
		// Other users can see a program's arguments, so the browser gets the address in a file that only this user can read.
		f, err := os.CreateTemp("", "cityproof-desk-*.html")
		if err != nil {
			return err
		}
		defer func() { _ = os.Remove(f.Name()) }()
		_, err = fmt.Fprintf(f, `<!doctype html><meta http-equiv="refresh" content="0;url=%s"><title>Cityproof</title>`, html.EscapeString(d.URL()))
		if errors.Join(err, f.Close()) == nil {
			app.OpenBrowser((&url.URL{Scheme: "file", Path: filepath.ToSlash(f.Name())}).String())
		}
	}
	out, errs := a.Out, a.Err
	a.Out, a.Err, a.Terminal = &o.printed, &o.printed, false
	defer func() { a.Out, a.Err = out, errs }()
	server := &http.Server{Handler: d, ReadHeaderTimeout: 10 * time.Second, ReadTimeout: 5 * time.Minute, IdleTimeout: time.Minute}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	select {
	case err := <-failed:
		return errors.Join(err, server.Shutdown(ctx))
	case <-ctx.Done():
		return server.Shutdown(context.WithoutCancel(ctx)) // It waits for a publication that is under way.
	}
}

// explain adds to an error what the command would have printed with it.
func (o *office) explain(err error) error {
	defer o.printed.Reset()
	_, silent := errors.AsType[*app.SilentError](err)
	switch _, hint := app.Explain(err); {
	case err == nil:
		return nil
	case errors.Is(err, signingkey.ErrPassphrase):
		return desk.ErrPassphrase
	case errors.Is(err, client.ErrWaiting):
		return desk.ErrWaiting
	case silent:
		return errors.New(o.printed.String())
	default:
		return fmt.Errorf("%w\n%s", err, hint)
	}
}

// with returns a publisher that opens the key with a passphrase from the browser.
func (o *office) with(passphrase string) *publisher {
	p := o.p
	if p.yes = true; p.passphraseFile == "" {
		p.ask = func(string) (string, error) {
			if passphrase == "" {
				return "", signingkey.ErrPassphrase
			}
			return passphrase, nil
		}
	}
	return &p
}

// Locked implements desk.Office.
func (o *office) Locked() (bool, error) {
	if o.p.passphraseFile == "" && signingkey.IsEncrypted(cmp.Or(o.p.file, o.a.ConfigFile("publisher.key"))) {
		return true, nil
	}
	key, err := openKey(o.a, o.with("").keyFlags)
	if err == nil && o.officers != nil && !slices.ContainsFunc(o.officers, func(k ed25519.PublicKey) bool { return k.Equal(key.Signer().Public()) }) {
		err = fmt.Errorf("%s is not among the keys that your city's node takes.\nIf you have another key file, start the desk with --key FILE. If this one is new, it must be approved first",
			cmp.Or(o.p.file, o.a.ConfigFile("publisher.key")))
	}
	return false, err
}

// Records implements desk.Office.
func (o *office) Records(ctx context.Context) (city string, records []interview.Record, err error) {
	c, err := o.a.Dial(ctx, o.p.Connection, o.p.ws)
	if err != nil {
		return "", nil, o.explain(err)
	}
	defer c.Close()
	o.officers = c.Known().Publishers
	var all []*client.Record
	err = c.List(ctx, "", true, func(r *client.Record) error {
		all = append(all, r)
		return nil
	})
	slices.SortFunc(all, func(a, b *client.Record) int { return cmp.Compare(a.Index, b.Index) })
	for _, r := range all {
		records = append(records, interview.Record{Record: publication.Record{Statement: r.Statement, Body: r.Body}, Leaf: r.Hash})
	}
	return c.Known().City, records, o.explain(err)
}

// Attachment implements desk.Office.
func (o *office) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	c, err := o.a.Dial(ctx, o.p.Connection, o.p.ws)
	if err != nil {
		return nil, o.explain(err)
	}
	defer c.Close()
	files, err := c.Files()
	if err != nil {
		return nil, o.explain(err)
	}
	content, err := files.Attachment(ctx, sum)
	return content, o.explain(err)
}

// Duties implements desk.Office.
func (o *office) Duties(ctx context.Context, city string, read func(*index.View, []rulebook.Mark) error) (marks []rulebook.Mark, book *rulebook.Book, err error) {
	source, judged := check.RegisterAt(o.a, o.p.Connection), false
	source.Only(city)
	err = source.Use(ctx, o.a, func(x *index.Index) (err error) {
		judge := rulebook.New(x, rulebook.Options{})
		if book, _, err = judge.Book(ctx, ""); err == nil {
			marks, err = judge.Marks(ctx, "", []string{city}, "", 0)
		}
		if err == nil {
			err = x.Read(ctx, "", func(v *index.View) error { return read(v, marks) })
		}
		judged = err == nil && len(marks) > 0
		return err
	})
	if !judged && err == nil && o.a.UsesAlliance(o.p.Root, o.p.Trust) {
		if in, unread := o.a.ReadRegistry(ctx, o.p.Root); unread == nil && in.Member(city) == nil {
			err = fmt.Errorf("%s is no member yet: the secretariat must admit it first", city)
		}
	}
	if judged { // Another city's log may be unreadable. That changes nothing here.
		err = nil
	}
	return marks, book, o.explain(err)
}

// Judge implements desk.Office.
func (o *office) Judge(ctx context.Context, city string, f func(*index.Index, *rulebook.Judge) error) error {
	source, done := check.RegisterAt(o.a, o.p.Connection), false
	source.Only(city)
	err := source.Use(ctx, o.a, func(x *index.Index) error {
		err := f(x, rulebook.New(x, rulebook.Options{}))
		done = err == nil
		return err
	})
	if done && city == "" { // One unreadable log must not hide all other members.
		err = nil
	}
	return o.explain(err)
}

// Letters implements desk.Office.
func (o *office) Letters(ctx context.Context, passphrase string) ([]ticket.Letter, error) {
	letters, err := o.with(passphrase).askTray(ctx, o.a, ticket.TrayRequest{})
	return letters, o.explain(err)
}

// withWaiting connects, and calls f with the batches in the node's tray.
func (o *office) withWaiting(ctx context.Context, passphrase string, f func(*publisher, []*batch) error) error {
	p := o.with(passphrase)
	if err := p.connect(ctx, o.a); err != nil {
		return o.explain(err)
	}
	defer p.client.Close()
	all, err := p.waiting(ctx, o.a)
	if err == nil {
		err = f(p, all)
	}
	return o.explain(err)
}

// Waiting implements desk.Office.
func (o *office) Waiting(ctx context.Context, passphrase string) (out []desk.Batch, err error) {
	err = o.withWaiting(ctx, passphrase, func(_ *publisher, all []*batch) error {
		for _, b := range all {
			o.printed.Reset()
			b.print(o.a, true)
			shown := desk.Batch{ID: b.id, Changes: slices.Concat(b.changes...), Erases: b.erases, Text: o.printed.String(), Stuck: b.stuck}
			for _, r := range b.records {
				if r.Body.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE || len(b.records) == 1 { // It only repeats the others.
					shown.Bodies = append(shown.Bodies, r.Body)
				}
			}
			out = append(out, shown)
		}
		return nil
	})
	return out, err
}

// Approve implements desk.Office.
func (o *office) Approve(ctx context.Context, id string, reject bool, passphrase string) error {
	return o.withWaiting(ctx, passphrase, func(p *publisher, all []*batch) error {
		b, err := findBatch(all, id)
		switch {
		case err != nil:
			return err
		case reject:
			return p.reject(ctx, o.a, b)
		}
		return p.approve(ctx, o.a, b)
	})
}

// Publish implements desk.Office.
func (o *office) Publish(ctx context.Context, file string, content []byte, shown []*draft.Draft, passphrase string) (final bool, err error) {
	p := o.with(passphrase)
	p.final, p.wait = o.a.HasWitnesses(p.Root, p.Trust), 15*time.Second
	s := &source{file: file, name: strings.TrimSuffix(file, filepath.Ext(file)), data: content, drafts: shown, files: folder{filepath.Dir(file)}}
	if s.resend = shown == nil; s.resend {
		s.drafts, err = parse(s, p.ws)
	}
	if err == nil {
		err = p.connect(ctx, o.a)
	}
	if err != nil {
		return false, o.explain(err)
	}
	defer p.client.Close()
	err = p.publish(ctx, o.a, []*source{s})
	return p.final && err == nil, o.explain(err)
}
