package web

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/register/words"
)

//go:embed templates
var templateFiles embed.FS

// page is what a route builds.
type page struct {
	Template string       // its file in templates, without ".html"
	Title    words.Phrase // the finding: heading, title and Open Graph title
	Lede     words.Phrase // also the Open Graph description
	Crumbs   []link
	List     *list // nil: the page has no file formats
	Data     any

	raster string // the server that the page's map may reach; see frame.Streets
}

// frame is the dot of a page's template.
type frame struct {
	*visit
	*page
}

// templates holds a function for each language that parses the templates at first use.
var templates = sync.OnceValue(func() map[string]func() *template.Template {
	all := map[string]func() *template.Template{}
	for _, tag := range words.Tags() {
		all[tag] = sync.OnceValue(func() *template.Template {
			l := words.In(tag)
			return template.Must(template.New("").Funcs(template.FuncMap{
				"t":       func(id string, args ...any) template.HTML { return Markup(l, l.Say(id, args...)) },
				"say":     func(p words.Phrase) template.HTML { return Markup(l, p) },
				"number":  l.Number,
				"date":    l.Date,
				"lower":   strings.ToLower,
				"capital": capital,
			}).ParseFS(templateFiles, "templates/*.html"))
		})
	}
	return all
})

func (v *visit) render(p *page) (*response, error) {
	var b bytes.Buffer
	top, bottom := "top", "bottom"
	if v.framed {
		top, bottom = "framed-top", "framed-bottom"
	}
	for _, name := range []string{top, p.Template + ".html", bottom} {
		if err := templates()[v.Tag()]().ExecuteTemplate(&b, name, frame{v, p}); err != nil {
			return nil, fmt.Errorf("rendering the page: %w", err)
		}
	}
	body, policy := bytes.Map(Inert, b.Bytes()), policyWithRaster(p.raster)
	if v.framed {
		body, policy = v.keepInFrame(body), v.site.framePolicy()
	}
	out := newResponse("text/html; charset=utf-8", body)
	out.header.Set("Content-Language", v.Tag())
	out.header.Set("Content-Security-Policy", policy)
	return out, nil
}

// Menu returns the entries of the main menu.
func (v *visit) Menu() []choice {
	var menu []choice
	names := []string{"new", "changes", "records", "map", "services", "cities", "who-uses-what", "commitments", "overdue"}
	if v.Scored() {
		names = append(names, "scores")
	}
	if v.Observatory() {
		names = []string{"new", "changes", "records", "organisations", "who-uses-what", "map", "about"}
		if v.promises {
			names = append(names[:len(names)-1], "commitments", "about")
		}
	}
	for _, name := range names {
		menu = append(menu, choice{link: link{v.menuName(name), v.Link("/" + name)}, Chosen: v.route != nil && v.route.menu == name})
	}
	return menu
}

func (v *visit) menuName(name string) words.Phrase {
	switch name {
	case "new":
		return v.Say("news.menu")
	case "commitments":
		return v.Say("commitments.title")
	}
	return v.Say("pages.menu." + name)
}

// Languages returns the languages of the site.
func (*visit) Languages() []*words.Language {
	var all []*words.Language
	for _, tag := range words.Tags() {
		all = append(all, words.In(tag))
	}
	return all
}

// Lone reports whether the site belongs to no alliance.
func (v *visit) Lone() bool { return v.site.opts.Root == nil }

// KeysFlag returns the flags that tell a command which register a reader means.
func (v *visit) KeysFlag() string {
	if v.Lone() {
		return "--trust trust.json --node " + v.Absolute(v.File(""))
	}
	return "--root root.json"
}

// Outside returns the names of a lone city's outside witnesses, or "".
func (v *visit) Outside() string {
	var names []string
	if p := v.site.opts.Policy; p != nil {
		for _, key := range p.Keys() {
			names = append(names, key.Key().Name)
		}
	}
	return strings.Join(names, ", ")
}

// Fingerprint returns the fingerprint of the alliance's founding file, or "" for a lone city.
func (v *visit) Fingerprint() string {
	if v.Lone() {
		return ""
	}
	return v.site.opts.Root().ID.String()
}

// SiteName returns the name of the alliance or of the lone city.
func (v *visit) SiteName() words.Phrase {
	if v.Lone() {
		return v.cityName(cmp.Or(v.site.opts.City, "Cityproof"))
	}
	return words.Own(v.site.opts.Root().Terms.Name, "")
}
