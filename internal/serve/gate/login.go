package gate

import (
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// ProxyHeader carries Options.ProxySecret.
const ProxyHeader = "Cityproof-Proxy"

// Each city has a cookie of its own. One person may work for several, and no city's login counts in another.
func cookieOf(city string) string { return "__Host-" + city }

const languageCookie = "__Host-language"

// identify returns who of a city has sent a request, or nil.
func (g *Gate) identify(v *visit, city string) (*Person, error) {
	o := &g.opts
	if said := v.r.Header.Values(o.Header); len(said) == 1 && o.ProxySecret != "" &&
		subtle.ConstantTimeCompare([]byte(v.r.Header.Get(ProxyHeader)), []byte(o.ProxySecret)) == 1 {
		address, _ := ParseAddress(said[0]) // Nobody has an empty one.
		s, err := o.Folder.Staff(city)
		v.SignedOn = said[0]
		return s.find(address), err
	}
	p, _, err := o.Folder.holder(login, v.cookie(cookieOf(city)), city, o.Now())
	return p, err
}

// loginPage is the data of the template "login".
type loginPage struct {
	Page   string // of the desk, to which the link is to lead
	Mails  bool
	Unsent bool     // a form has come without a login
	Cities []string // in which the person is logged in
}

// private lets only the city's people through.
func (g *Gate) private(page func(*visit) error) func(*visit) error {
	return func(v *visit) error {
		p, err := g.identify(v, v.City)
		if err != nil {
			return err
		}
		if p != nil {
			v.Person = *p
			return page(v)
		}
		data := loginPage{Mails: g.opts.Mail != nil, Unsent: v.posted()}
		if !v.posted() {
			data.Page = strings.TrimPrefix(v.r.URL.RequestURI(), "/"+v.City+"/")
		}
		v.status = http.StatusForbidden
		return v.show("login", data, nil)
	}
}

// cities returns the city of the request's path, or else all.
func (g *Gate) cities(v *visit) ([]string, error) {
	if one := cmp.Or(v.City, g.opts.City); one != "" {
		return []string{one}, nil
	}
	return g.opts.Folder.Cities()
}

// login mails a link. Its answer, and the time that it takes, are the same for every address.
func (g *Gate) login(v *visit) error {
	cities, err := g.cities(v)
	if err != nil {
		return err
	}
	p := loginPage{Mails: g.opts.Mail != nil, Page: fmt.Sprintf("%.500s", v.r.PostFormValue("page"))}
	if !v.posted() || !p.Mails {
		p.Cities = slices.DeleteFunc(cities, func(city string) bool { who, _ := g.identify(v, city); return who == nil })
		return v.show("login", p, nil)
	}
	address, err := ParseAddress(v.r.PostFormValue("address"))
	if err == nil && (!g.limits.allow(crowd.Sender(v.r).String(), maxPerNetwork) || !g.limits.allow("mails "+address, maxTries)) {
		err = errOften
	}
	if err != nil {
		return v.show("login", p, err)
	}
	ctx, in := context.WithoutCancel(v.r.Context()), v.Language
	g.work.Go(func() {
		for _, city := range cities {
			g.mailLink(ctx, in, city, address, p.Page, shortLink)
		}
	})
	return v.show("sent", nil, nil)
}

// mailLink reports whether a mail server has taken the mail.
func (g *Gate) mailLink(ctx context.Context, in *words.Language, city, address, page string, life time.Duration) bool {
	if g.opts.Mail == nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	server, text := *g.opts.Mail, in.Text("served.mail.login")
	if server.To = []string{address}; life == LongLink {
		text = in.Text("served.mail.added")
	}
	to, err := g.opts.Folder.Link(g.opts.URL, city, address, page, g.opts.Now().Add(life))
	if err == nil {
		err = server.Send(ctx, "", "Cityproof: "+in.Text("desk.name", "city", city), text+"\n\n"+to+"\n")
	}
	if err != nil && !errors.Is(err, ErrStranger) {
		g.opts.Logger.Error("a link was not mailed; cityproof desks link makes one", slog.String("city", city), slog.String("person", address), slog.Any("err", err))
	}
	return err == nil
}

// enter uses up a link. That takes a button, because mail scanners open every link.
func (g *Gate) enter(v *visit) error {
	secret := v.r.FormValue("link")
	p, page, err := g.opts.Folder.holder(link, secret, v.City, g.opts.Now())
	switch {
	case err != nil:
		return err
	case p != nil && !v.posted():
		return v.show("enter", p.Address, nil)
	case p != nil && g.opts.Folder.revoke(link, secret) == nil:
		return g.admit(v, *p, page)
	}
	data := loginPage{Mails: g.opts.Mail != nil}
	if who, _ := g.identify(v, v.City); who != nil {
		data.Cities = []string{v.City}
	}
	return v.show("login", data, errLink)
}

func (g *Gate) admit(v *visit, p Person, page string) error {
	secret, err := g.opts.Folder.issue(login, pass{City: v.City, Person: p.ID, Expires: g.opts.Now().Add(loginLife)})
	if err != nil {
		return err
	}
	v.setCookie(cookieOf(v.City), secret, loginLife)
	return v.goTo(g.opts.URL + "/" + v.City + "/" + page)
}

func (g *Gate) logout(v *visit) error {
	if err := g.opts.Folder.revoke(login, v.cookie(cookieOf(v.City))); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	v.setCookie(cookieOf(v.City), "", -time.Second)
	return v.goTo("/" + v.City + "/login")
}

// join takes an invitation of the node as the first officer's first link.
func (g *Gate) join(v *visit) error {
	typed := struct{ Code, Address string }{strings.TrimSpace(v.r.PostFormValue("code")), v.r.PostFormValue("address")}
	if !v.posted() {
		return v.show("join", typed, nil)
	}
	code := strings.TrimRight(typed.Code[strings.LastIndexByte(typed.Code, '#')+1:], ".,;)>") // She may have pasted the whole link.
	address, err := ParseAddress(typed.Address)
	if err == nil {
		err = g.checkInvitation(v, code)
	}
	if err != nil {
		return v.show("join", typed, err)
	}
	var first Person
	err = g.opts.Folder.edit(v.r.Context(), v.City, func(s *Staff) error {
		if s.Invitation == hashOf(code) {
			return errInvitation
		}
		for _, p := range s.People { // They came by an invitation that was replaced, perhaps because it went astray.
			g.dismiss(v.City, p.Address)
		}
		*s = Staff{Invitation: hashOf(code)}
		first = s.put(address, true)
		return Folder(g.opts.Folder.home(v.City, address)).write(joining{Code: code}, invitationFile)
	})
	if err != nil {
		return v.show("join", typed, err)
	}
	return g.admit(v, first, "")
}

func (g *Gate) checkInvitation(v *visit, code string) error {
	if !g.limits.allow(crowd.Sender(v.r).String(), maxPerNetwork) {
		return errOften
	}
	if len(code) != membership.CodeLength {
		return errInvitation
	}
	node, err := g.node.Beside(g.opts.NodeOf(v.City))
	if err != nil {
		return err
	}
	invited, err := client.AskInvitation(v.r.Context(), node, code)
	switch {
	case err != nil, invited.State == client.InvitationOpen && invited.City == "": // That stands for any refusal.
		g.opts.Logger.Warn("the node says nothing of an invitation", slog.String("city", v.City), slog.Any("err", err))
		return errNode
	case invited.State != client.InvitationOpen, invited.City != v.City, g.opts.City == "" && !invited.Pilot && !invited.Shared:
		return errInvitation
	}
	return nil
}
