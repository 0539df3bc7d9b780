package app

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// SiteOf returns the address of the node that has a page. It returns anything else as it is, and
// leaves it to the command to say what is wrong with it.
func (a *App) SiteOf(ctx context.Context, page string) string {
	const maxHead = 1 << 20
	sites := address.Sites(page)
	if !strings.Contains(page, "://") || len(sites) == 1 && !strings.ContainsAny(page, "?#") {
		return page
	}
	for _, site := range sites {
		node, err := a.Nodes.Web(site)
		if err != nil {
			return page
		}
		files := []string{"log/checkpoint"}
		if !strings.HasSuffix(site, "/log") {
			files = append(files, "checkpoint") // a copy of a log, which is no page of the site above it
		}
		for _, file := range files {
			note, err := node.Get(ctx, file, maxHead)
			if err != nil && !client.IsNotFound(err) {
				return page
			}
			if _, err := checkpoint.Unverified(note); err == nil {
				return site
			}
		}
	}
	return page
}

// CityAt asks the node that has a page whose it is.
func (a *App) CityAt(ctx context.Context, page string) (string, error) {
	c, err := a.Nodes.Dial(ctx, client.Options{Node: a.SiteOf(ctx, page), Now: a.Now})
	if err != nil {
		return "", Unknown(err, "only that site can tell whose record this is; name it with its city, like nl-kanaalstad/dep/17")
	}
	defer c.Close()
	return c.Known().City, nil
}

// LogNamed returns the member whose log has an origin, or else the address of the trust file's log
// if it has that origin. It leaves it to the command to say why the keys can't be read.
func (a *App) LogNamed(ctx context.Context, origin string) (member, place string) {
	if c := a.call; a.Profile().UsesAlliance(c.Value("root"), c.Value("trust")) {
		if in, err := a.Profile().ReadRegistry(ctx, c.Value("root")); err == nil && in.ByOrigin(origin) != nil {
			return in.ByOrigin(origin).ID(), ""
		}
	} else if t, _ := a.Profile().Trust(c.Value("trust")); t != nil && t.Origin == origin {
		if u, err := url.Parse("http://" + origin); err == nil && (u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()) {
			return "", u.String()
		}
		return "", "https://" + origin
	}
	return "", ""
}

// OwnCity returns the city for which a bare "dep/17" stands on this command line, or "".
func (a *App) OwnCity(ctx context.Context) (string, error) {
	c := a.call
	if !a.Profile().UsesAlliance(c.Value("root"), c.Value("trust")) {
		if t, err := a.Profile().Trust(c.Value("trust")); err == nil && t != nil && t.City != "" {
			return t.City, nil
		}
	}
	ws, err := FindWorkspace(c.Value("workspace"), ".")
	if node := cmp.Or(c.Value("node"), ws.Node); strings.Contains(node, "://") && (c.Has("node") || ws.City == "") {
		return a.CityAt(ctx, node)
	}
	return ws.City, err
}

// Expect makes Dial refuse the node of any other city. If the command only visits that city, the
// workspace may be another's, and Dial looks the node up in the alliance unless a flag names it.
func (a *App) Expect(city string, visits bool) { a.call.city, a.call.visits = city, visits }

// Expected returns the city that Expect has named, or "".
func (a *App) Expected() string { return a.call.city }
