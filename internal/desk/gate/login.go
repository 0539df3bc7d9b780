package gate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// loginPage is the data of the template "login".
type loginPage struct {
	Page   string // of the desk, to which the link is to lead
	Mails  bool
	SignOn bool
	Unsent bool // a form has come without a login
	IsIn   bool // she is logged in to the city of the path
}

func (g *Gate) newLoginPage(v *visit) loginPage {
	p := loginPage{Mails: g.opts.Mail != nil, SignOn: g.opts.Header != ""}
	if v.City != "" {
		p.IsIn = g.ownCities(v, []string{v.City}) != nil
	}
	return p
}

// private lets only the city's people through.
func (g *Gate) private(page func(*visit) error) func(*visit) error {
	return func(v *visit) error {
		p, err := g.identify(v, v.City)
		if err != nil {
			return err
		}
		if p != nil {
			if v.viaSignOn {
				g.trail.admittedBySignOn(v.r, v.City, *p)
			}
			v.Person = *p
			return page(v)
		}
		if address, err := ParseAddress(v.SignedOn); err == nil {
			g.trail.turnedAway(v.r, bySignOn, address, v.City)
		}
		data := g.newLoginPage(v)
		data.Unsent = v.posted()
		if !v.posted() {
			data.Page = strings.TrimPrefix(v.r.URL.RequestURI(), "/"+v.City+"/")
		}
		v.status = http.StatusForbidden
		return v.show("login", data, nil)
	}
}

// root lists the cities of whoever is logged in.
func (g *Gate) root(v *visit) error {
	cities, err := g.opts.Folder.Cities()
	if err != nil {
		return err
	}
	cities = slices.DeleteFunc(cities, func(city string) bool { return g.opts.NodeOf(city) == "" })
	if rows := g.ownCities(v, cities); rows != nil && !v.posted() {
		return g.showCities(v, rows)
	}
	return g.login(v)
}

// login mails a link. Its answer, and the time that it takes, are the same for every address.
func (g *Gate) login(v *visit) error {
	p := g.newLoginPage(v)
	p.Page = fmt.Sprintf("%.500s", v.r.PostFormValue("page"))
	if !v.posted() || !p.Mails {
		return v.show("login", p, nil)
	}
	address, err := ParseAddress(v.r.PostFormValue("address"))
	if err == nil && (!g.limits.allow(crowd.Sender(v.r).String(), maxPerNetwork) || !g.limits.allow("mails "+notify.InASCII(address), maxTries)) {
		err = errOften
	}
	if err != nil {
		return v.show("login", p, err)
	}
	ctx, in := context.WithoutCancel(v.r.Context()), v.Language
	g.work.Go(func() { g.mailLink(ctx, in, cmp.Or(v.City, g.opts.City), address, p.Page, shortLink) })
	return v.show("sent", nil, nil)
}

// mailLink sends one link for all of a person's cities, and reports whether a mail server has taken it. city may be empty.
func (g *Gate) mailLink(ctx context.Context, in *words.Language, city, address, page string, life time.Duration) bool {
	if g.opts.Mail == nil {
		return false
	}
	p, err := g.opts.Folder.widePass(city, address)
	if err == nil {
		p.Page, p.Expires = page, g.opts.Now().Add(life)
		err = g.sendLink(ctx, in, address, p, life == LongLink)
	}
	if err != nil && !errors.Is(err, ErrStranger) {
		g.opts.Logger.Error("a link was not mailed; cityproof desks link makes one", slog.String("city", cmp.Or(city, p.City)), slog.String("person", address), slog.Any("err", err))
	}
	return err == nil
}

func (g *Gate) sendLink(ctx context.Context, in *words.Language, address string, p pass, isAdded bool) error {
	to, err := g.opts.Folder.linkTo(g.opts.URL, p)
	if err != nil {
		return err
	}
	subject, text := in.Text("served.cities"), in.Text("served.mail.login")
	if !p.ToCities {
		subject = in.Text("desk.name", "city", g.nameOf(ctx, p.City))
	}
	if isAdded {
		text = in.Text("served.mail.added")
	}
	if len(p.Others) > 0 {
		text += "\n\n" + in.Text("served.mail.all")
	}
	m := notify.Message{Subject: "Cityproof: " + subject, Text: text, URL: to, Urgent: true, Secret: true}
	if isAdded { // An officer waits for the page that says whether it has gone.
		return g.mail(ctx, address, m)
	}
	return g.mailPatiently(ctx, address, m)
}

// enter uses up a link. That takes a button, because mail scanners open every link.
func (g *Gate) enter(v *visit) error {
	secret := v.r.FormValue("link")
	p, opens, err := g.opts.Folder.holder(link, secret, v.City, g.opts.Now())
	switch {
	case err != nil:
		return err
	case p != nil && !v.posted():
		return v.show("enter", p.Address, nil)
	case p != nil && g.opts.Folder.revoke(link, secret) == nil:
		return g.admit(v, byLink, p.Address, opens)
	}
	g.trail.turnedAway(v.r, byLink, "", v.City)
	return v.show("login", g.newLoginPage(v), errLink)
}

// signedOnJoin is the page join once more, at a path that a sign-on lets nobody open without a login.
const signedOnJoin = "signed-on-join"

// joinPage is the data of the template "join".
type joinPage struct {
	Code, Address string
	// LoginAt is set if she must log in first. The browser keeps the code meanwhile: a provider's form would drop it from the address.
	LoginAt string
}

// join takes an invitation of the node as the first officer's first link.
func (g *Gate) join(v *visit) error {
	typed := joinPage{Code: strings.TrimSpace(v.r.PostFormValue("code")), Address: v.r.PostFormValue("address")}
	typed.Address = cmp.Or(v.SignedOn, typed.Address) // No other would open her desk.
	if !v.posted() {
		if g.opts.Header != "" && v.SignedOn == "" && v.r.URL.Path != v.Below(signedOnJoin) {
			typed.LoginAt = v.Below(signedOnJoin)
		}
		return v.show("join", typed, nil)
	}
	code := strings.TrimRight(typed.Code[strings.LastIndexByte(typed.Code, '#')+1:], ".,;)>") // She may have pasted the whole link.
	address, err := ParseAddress(typed.Address)
	if err == nil {
		err = g.checkInvitation(v, code)
	}
	var first Person
	if err == nil {
		first, err = g.replaceStaff(v, address, code)
	}
	if errors.Is(err, errInvitation) || errors.Is(err, errRestored) {
		g.trail.turnedAway(v.r, byInvitation, "", v.City) // Anybody can type any address.
	}
	if err != nil {
		return v.show("join", typed, err)
	}
	return g.admit(v, byInvitation, address, pass{City: v.City, Person: first.ID})
}

// replaceStaff makes whoever has come with an invitation the city's only person.
func (g *Gate) replaceStaff(v *visit, address, code string) (first Person, err error) {
	err = g.trail.editPeople(v.r, v.City, address, func(s *Staff) error {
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
	return first, err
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
	case err != nil:
		if g.trail.hasRoomFor(v.r) {
			g.opts.Logger.Warn("the node says nothing of an invitation", slog.String("city", v.City), slog.Any("err", err))
		}
		return errNode
	case invited.Restored:
		return errRestored
	case invited.State != client.InvitationOpen, invited.City != v.City, g.opts.City == "" && !invited.Pilot && !invited.Shared:
		return errInvitation
	}
	return nil
}
