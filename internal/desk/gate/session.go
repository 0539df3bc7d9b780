package gate

import (
	"cmp"
	"crypto/subtle"
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"
)

// ProxyHeader carries Options.ProxySecret.
const ProxyHeader = "Cityproof-Proxy"

// A login for one city has the cookie with that city's id. No city has one of these names.
const (
	wideCookie     = "cities" // a login by a mailed link
	languageCookie = "language"
)

// signOutPath ends a login at oauth2-proxy. Behind any other proxy, the gate answers it.
const signOutPath = "/oauth2/sign_out"

// signedOn returns whom the sign-on has named, and whether it has spoken. With an empty address it says that nobody is logged in.
func (g *Gate) signedOn(r *http.Request) (address string, hasSpoken bool) {
	o := &g.opts
	said := r.Header.Values(o.Header)
	if len(said) != 1 || o.ProxySecret == "" || subtle.ConstantTimeCompare([]byte(r.Header.Get(ProxyHeader)), []byte(o.ProxySecret)) != 1 {
		return "", false
	}
	return said[0], true
}

// identify returns who of a city has sent a request, or nil.
func (g *Gate) identify(v *visit, city string) (*Person, error) {
	f := g.opts.Folder
	if v.viaSignOn {
		address, _ := ParseAddress(v.SignedOn) // Nobody has an empty one.
		s, err := f.Staff(city)
		return s.find(address), err
	}
	for _, name := range []string{city, wideCookie} {
		if p, _, err := f.holder(login, v.cookie(name), city, g.opts.Now()); p != nil || err != nil {
			return p, err
		}
	}
	return nil, nil
}

// admit gives the browser a login for all that a person's pass opens, and logs the way by which she has come.
func (g *Gate) admit(v *visit, way, address string, p pass) error {
	name, to := v.City, "/"+v.City+"/"+p.Page
	if p.ToCities {
		to = "/"
	}
	if v.viaSignOn { // A cookie would outlast the login there.
		return v.goTo(v.origin() + to)
	}
	if p.Others != nil {
		name = wideCookie
	}
	// Logins in other cities stay, because she may have another address there.
	if err := g.endLogins(v, func(cookie string) bool { return cookie == name || cookie == p.City || p.Others[cookie] != "" }); err != nil {
		return err
	}
	secret, err := g.opts.Folder.issue(login, pass{City: p.City, Person: p.Person, Others: p.Others, Expires: g.opts.Now().Add(loginLife)})
	if err != nil {
		return err
	}
	v.setCookie(name, secret, loginLife)
	g.trail.admitted(v.r, way, address, append([]string{p.City}, slices.Sorted(maps.Keys(p.Others))...)...)
	return v.goTo(v.origin() + to)
}

// endLogins ends those of the browser's logins whose cookies are chosen.
func (g *Gate) endLogins(v *visit, chosen func(cookie string) bool) error {
	for _, c := range v.r.Cookies() {
		name := strings.TrimPrefix(c.Name, v.cookiePrefix())
		if !chosen(name) {
			continue
		}
		err := g.opts.Folder.revoke(login, c.Value)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return err
		}
		v.setCookie(name, "", -time.Second)
	}
	return nil
}

func (g *Gate) logout(v *visit) error {
	if err := g.endLogins(v, func(string) bool { return true }); err != nil {
		return err
	}
	if g.opts.Header == "" {
		return v.goTo(v.Below("login"))
	}
	// A redirect would be part of the form's request, and browsers let none of that lead to the provider.
	next := cmp.Or(g.opts.LogoutURL, signOutPath+"?rd=/logged-out")
	v.w.Header().Set("Refresh", "0; url="+next)
	return v.show("leaving", next, nil)
}

// loggedOut says what a logout at the sign-on has come to.
func loggedOut(v *visit) error {
	if v.SignedOn != "" {
		return v.show("stayed", nil, nil)
	}
	return v.show("left", nil, nil)
}
