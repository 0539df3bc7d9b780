package publish

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/office/connect"
)

func deskCommand(a *app.App) *cobra.Command {
	o := &deskWindow{a: a}
	var connection app.Connection
	var key keyFlags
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
	connection.Flags(cmd)
	key.flags(cmd)
	cmd.Flags().IntVar(&port, "port", 0, "`number` of the port (default: any free one)")
	cmd.Flags().BoolVar(&o.last, "last", false, "open the folder that the desk remembers, or the desk that runs there")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := a.EndInOrder(); err != nil {
			return err
		}
		ctx, stop := untilHangUp(cmd.Context())
		defer stop()
		opts := connect.OfficerOptions{Options: connect.Options(connection), Key: key.file, Movable: o.last}
		if key.passphraseFile != "" {
			opts.Passphrase = a.Passphrase(key.passphraseFile)
		}
		officer := connect.NewOfficer(a.Session(), opts)
		defer officer.Close()
		folder, err := officer.OpenFolder(strings.Join(args, ""))
		if err != nil {
			return err
		}
		if err := a.RefuseRoot(folder.Path); err != nil {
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
		return o.serve(ctx, listener, desk.New(desk.Options{
			Host: listener.Addr().String(), Folder: folder.Path, Workspace: folder.Workspace, Movable: o.last, Gone: folder.Remembered,
			Access: officer, Spell: Spell, Close: stop, Now: a.Now,
		}))
	}
	return cmd
}

func (o *deskWindow) serve(ctx context.Context, listener net.Listener, d *desk.Desk) error {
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
	return errors.Join(serveDesk(ctx, listener, d), d.Close())
}

// serveDesk is serveLocally for a desk, which also follows the city's log meanwhile.
func serveDesk(ctx context.Context, listener net.Listener, d *desk.Desk) error {
	watching, stop := context.WithCancel(ctx)
	var watch sync.WaitGroup
	watch.Go(func() { d.Watch(watching) })
	defer watch.Wait()
	defer stop()

	return serveLocally(ctx, listener, d)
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

// Spell returns every field of a signed record, as the command approve prints it.
func Spell(r client.Proposed) string {
	const columns = 80
	return describeSigned(r) + "\n" + allFields(r.Body, columns)
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}
