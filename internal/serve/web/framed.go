package web

import (
	"bytes"
	"fmt"
	"html"
	"net/url"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

// frameSuffix ends the path of a page's slim variant, which the sites that the city names may frame.
const frameSuffix = ".frame"

// frameable holds the patterns of the routes that have a slim variant. A frame can hide what a click
// does, so no variant may have a form that sends anything, or the button of a proof.
var frameable = []string{
	"/records", "/records/*/*/*", placesPattern, "/map", "/services", "/new", "/changes", "/overdue",
	"/organisations", "/organisations/*", "/who-uses-what", "/cities/*",
}

// locateFrame takes the suffix off the path of a slim variant. On a site that names nobody, and for
// any other page, it is a part of the path like any other.
func (v *visit) locateFrame() {
	path, ok := strings.CutSuffix(v.path, frameSuffix)
	if !ok || v.format != "" {
		return
	}
	for i := range v.site.routes {
		if _, ok := v.site.routes[i].match(path); ok && v.site.frames(&v.site.routes[i]) {
			v.path, v.framed = path, true
		}
	}
}

// frames reports whether a route has a slim variant on this site. The first page has one where it is a town's.
func (s *Site) frames(r *route) bool {
	if r == nil || len(s.opts.Look.Origins) == 0 || s.archived {
		return false
	}
	return slices.Contains(frameable, r.pattern) || r.pattern == "/" && s.opts.Host != nil
}

// Framed reports whether the page is a slim variant.
func (v *visit) Framed() bool { return v.framed }

// framePolicy returns the content security policy of a slim variant.
func (s *Site) framePolicy() string {
	return strings.NewReplacer(
		"frame-ancestors 'none'", "frame-ancestors "+strings.Join(s.opts.Look.Origins, " "),
		"script-src 'self'; ", "",
	).Replace(contentSecurityPolicy)
}

// leadsOn matches a link or a form up to the end of its address, unless it has a target. It matches
// only our own markup, because quotes and angle brackets in a city's text are escaped.
var leadsOn = lazy.Regexp(`(<(?:a|form)(?: [a-su-z][\w-]*="[^"]*")* (?:href|action)=")([^"#][^"]*)"`)

// keepInFrame makes the links and forms of a slim variant fit their frame. Those that filter, search
// or turn the pages of the same list stay in it. All others open a new tab, because the browser
// would refuse to show them in the frame. So the code that builds a page need not know of frames.
func (v *visit) keepInFrame(page []byte) []byte {
	here, _, _ := strings.Cut(v.Here(), "?")
	return leadsOn.ReplaceAllFunc(page, func(tag []byte) []byte {
		parts := leadsOn.FindSubmatch(tag)
		address := html.UnescapeString(string(parts[2]))
		to, err := url.Parse(address)
		rest, below := strings.CutPrefix(address, here)
		if err != nil || !below || to.EscapedPath() != here || to.Query().Has("by") {
			return append(bytes.Clone(tag), ` target="_blank"`...)
		}
		return fmt.Appendf(nil, `%s%s"`, parts[1], html.EscapeString(here+frameSuffix+rest))
	})
}

// embedding is what a page offers to a webmaster.
type embedding struct {
	Snippet string
	Sites   string
}

// Embedding returns the HTML that shows this page on the sites that the city names, or nil. A frame
// can't grow without a script, so a longer page scrolls in it.
func (f frame) Embedding() *embedding {
	if !f.site.frames(f.route) || f.framed || f.format != "" || f.query.Has("by") || f.Template == "error" {
		return nil
	}
	name := f.Title.String()
	city, isCity := f.Data.(*cityPage)
	switch { // The title of a list or a city has a count, which the snippet would outlive.
	case f.List != nil:
		name = words.Join(" – ", listName(f.Language, f.route), f.Masthead().Name).String()
	case isCity:
		name = city.Member.Link.Text.String()
	case f.path == "/": // The town has not joined yet.
		return nil
	}
	snippet := fmt.Sprintf(`<iframe src="%s" title="%s" width="100%%" height="800" loading="lazy"></iframe>`,
		html.EscapeString(f.Absolute(f.HereAs(frameSuffix))), html.EscapeString(name))
	return &embedding{snippet, strings.Join(f.site.opts.Look.Origins, ", ")}
}
