package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/net/http/httpguts"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/hostname"
)

// gateFlags are those of cityproof desks.
type gateFlags struct {
	gate.Options
	dir, pilot, listen, mailLogin, secretFile string
	mail                                      notify.Mail
}

func desksCommand(a *app.App) *cobra.Command {
	g := &gateFlags{}
	cmd := &cobra.Command{
		Use:   "desks --url URL --pilot URL",
		Short: "Serve desks to officers who have only a browser",
		Long: `Serves the desk to a pilot's cities or, with --node and --city, to one city.
People log in by a link that works once, and sign with their passphrase.

Whoever runs this server can sign as those cities, and read their drafts. Their
officers and readers are told so. A desk on an officer's own computer is safer.

Give it a host name of its own, behind a proxy with TLS, and run it as another
user than the node. Tell the node its address, with cityproof-node pilot --desks
or the setting desks, so that invitations lead here.
See cityproof help served-desks.
A pilot needs none of this: cityproof-node pilot --serve-desks runs the gate.`,
		Example: `  cityproof desks --url https://desks.example --pilot https://pilot.example --mail-from desks@pilot.example
  cityproof desks --url http://localhost:8070 --node http://localhost:8080 --city nl-dorp`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return g.run(cmd.Context(), a) },
	}
	cmd.PersistentFlags().StringVar(&g.dir, "dir", "desks", "`folder` with the cities' people, drafts and keys")
	f := cmd.Flags()
	f.StringVar(&g.URL, "url", "", "public `address` of the desks")
	f.StringVar(&g.pilot, "pilot", "", "`address` of the pilot whose cities are served")
	f.StringVar(&g.Node, "node", "", "`address` of the node of the one city that is served")
	f.StringVar(&g.City, "city", "", "`id` of that city")
	f.StringVar(&g.listen, "http", "", "`address` to listen on (default: 127.0.0.1:8070, or that of an http --url)")
	f.StringVar(&g.Map, "map", "", "`address` of map tiles, with {z}, {x} and {y} (default: only the node's street map)")
	f.StringVar(&g.mail.From, "mail-from", "", "mail the links from this `address`")
	f.StringVar(&g.mail.Server, "mail-server", "localhost:25", "`host:port` of the mail server")
	f.StringVar(&g.mailLogin, "mail-login-file", "", "`file` with the mail server's user name and password, a line each")
	f.StringVar(&g.Header, "login-header", "", "`name` of the header in which a single sign-on gives the person's mail address")
	f.StringVar(&g.secretFile, "proxy-secret-file", "", "`file` with the secret that its proxy sends in the header "+gate.ProxyHeader)
	f.StringVar(&g.LogoutURL, "logout-url", "", "`address` that ends the login at that sign-on (default: that of oauth2-proxy)")
	_ = cmd.MarkFlagRequired("url")
	cmd.AddCommand(linkCommand(a, &g.dir), changeAddressCommand(a, &g.dir), desksBackupCommand(a, &g.dir), desksRestoreCommand(a, &g.dir), seatCommand(a))
	return cmd
}

func (g *gateFlags) checkAddresses() error {
	if (g.pilot == "") == (g.Node == "") || (g.Node == "") != (g.City == "") {
		return errors.New("give either --pilot, or --node with --city")
	}
	g.URL, g.Node = hostname.InURL(strings.TrimRight(g.URL, "/")), strings.TrimRight(g.pilot+g.Node, "/")
	own, wrongURL := client.Server(g.URL)
	node, err := client.Server(g.Node)
	if err = cmp.Or(wrongURL, err); err != nil {
		return err
	}
	u, _ := url.Parse(own) // Both were parsed above.
	if n, _ := url.Parse(node); own != g.URL || own == node || u.Scheme == "https" && u.Hostname() == n.Hostname() {
		return errors.New("--url needs a host name of its own, with no path: the node's host would get the cookies")
	}
	if u.Scheme == "http" {
		g.listen = cmp.Or(g.listen, net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "80")))
	}
	if g.Map != "" {
		if _, err := shorthand.ParseWorkspace(fmt.Appendf(nil, "language: en\nmap: %q\n", g.Map)); err != nil {
			return errors.New("--map is no address of tiles: want for example https://maps.city.example/{z}/{x}/{y}.png")
		}
	}
	if g.City != "" {
		return declaration.CheckMemberID(g.City)
	}
	return nil
}

func (g *gateFlags) checkLogout() error {
	if g.LogoutURL == "" {
		return nil
	}
	if g.Header == "" {
		return errors.New("--logout-url needs --login-header")
	}
	if u, err := url.Parse(g.LogoutURL); err != nil || g.LogoutURL[0] != '/' && u.Scheme != "https" && u.Scheme != "http" {
		return errors.New("--logout-url is no address: want for example /oauth2/sign_out?rd=https://login.example/logout")
	}
	return nil
}

func (g *gateFlags) checkLogins(a *app.App) error {
	if (g.Header == "") != (g.secretFile == "") {
		return errors.New("--login-header and --proxy-secret-file go together: anybody could send the header alone")
	}
	if err := g.checkLogout(); err != nil {
		return err
	}
	if g.secretFile != "" {
		if !httpguts.ValidHeaderFieldName(g.Header) {
			return fmt.Errorf("%q is no name of a header: want for example X-Forwarded-Email", g.Header)
		}
		const least = 32
		b, err := userfile.ReadText(g.secretFile, maxSetting)
		if g.ProxySecret = strings.TrimSpace(string(b)); len(g.ProxySecret) < least || strings.ContainsAny(g.ProxySecret, "\r\n") {
			return cmp.Or(err, fmt.Errorf("%s must have one line of at least %d random characters", g.secretFile, least))
		}
	}
	if g.mail.From == "" {
		a.NoEffect("mail-server mail-login-file", "no mail is sent without --mail-from")
		return nil
	}
	g.Mail = &g.mail
	_, _, err := g.mail.Address()
	if err = cmp.Or(err, notify.CheckAddresses(g.mail.From)); err != nil || g.mailLogin == "" {
		return err
	}
	b, err := userfile.Read(g.mailLogin, maxSetting)
	return cmp.Or(err, g.mail.SetLogin(b))
}

func (g *gateFlags) run(ctx context.Context, a *app.App) error {
	if err := a.EndInOrder(); err != nil {
		return err
	}

	if err := cmp.Or(g.checkAddresses(), g.checkLogins(a)); err != nil {
		return app.Usage(err, "cityproof desks --help has examples")
	}
	if err := a.RefuseRoot(g.dir); err != nil {
		return err
	}
	self, unknown := os.Executable()
	dir, err := filepath.Abs(g.dir)
	if err = cmp.Or(unknown, err); err != nil {
		return err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", cmp.Or(g.listen, "127.0.0.1:8070"))
	if err != nil {
		return app.Usage(err, "stop the program that uses this port, or name another with --http")
	}
	g.Folder, g.Command, g.Unconfined, g.KeyIn = gate.Folder(dir), []string{self, "desks", "seat"}, gate.CheckConfinement(), connect.KeyIn
	g.Now, g.Logger = a.Now, slog.New(slog.NewTextHandler(a.Err, nil))
	open, err := gate.Open(ctx, g.Options)
	if err != nil {
		return app.Refused(errors.Join(err, listener.Close()), "no desk is served")
	}
	defer open.Close()
	a.Say("Desks are served at %s (listening on %s).\nWhoever runs this server can sign as its cities, and read their drafts.", g.URL, listener.Addr())
	if g.Mail == nil && g.Header == "" {
		a.Say("Without --mail-from, each later login needs a link from you:\n  cityproof desks link CITY ADDRESS --dir %s", app.ShellWord(g.dir))
	}
	ended := make(chan error, 1)
	go func() { ended <- serveLocally(ctx, listener, open) }()
	if err := checkServable(ctx, a, g.Settings, g.City); err != nil && ctx.Err() == nil { // The node may only be starting.
		g.Logger.Warn("nobody can publish yet: check the node, and --pilot or --node and --city", slog.Any("err", err))
	}
	return sweepUntil(ctx, open, ended)
}

// sweepUntil tidies a gate once a minute, until its server has ended.
func sweepUntil(ctx context.Context, open *gate.Gate, ended <-chan error) error {
	for {
		select {
		case err := <-ended:
			return err
		case <-time.After(time.Minute):
			open.Sweep(ctx)
		}
	}
}
