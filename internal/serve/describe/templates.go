package describe

import (
	"embed"
	"fmt"
	"html"
	"html/template"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Templates are the files templates/*.html of some folders. They are parsed for each language at
// its first use, and have the functions t, say, link, titleLink, fields, number, date, lower, capital
// and key. They must not use t without arguments inside an address or a script; see foldMessages.
type Templates struct {
	Folders []fs.FS
	Funcs   template.FuncMap // further ones

	parsed sync.Map // of func() *template.Template, by language
}

// Execute writes the template with a name. It panics if a file can't be parsed.
func (t *Templates) Execute(w io.Writer, l *words.Language, name string, data any) error {
	set, ok := t.parsed.Load(l)
	if !ok {
		set, _ = t.parsed.LoadOrStore(l, sync.OnceValue(func() *template.Template { return t.parse(l) }))
	}
	return set.(func() *template.Template)().ExecuteTemplate(w, name, data)
}

func (t *Templates) parse(l *words.Language) *template.Template {
	set := template.New("").Funcs(t.Funcs).Funcs(template.FuncMap{
		"t":   func(id string, args ...any) template.HTML { return Markup(l, l.Say(id, args...)) },
		"say": func(p words.Phrase) template.HTML { return Markup(l, p) },
		"link": func(href string, text words.Phrase) template.HTML {
			return markupOf(func(b *strings.Builder) { writeLink(b, l, words.Link{Text: text, Href: href}) })
		},
		"titleLink": func(href string, text words.Phrase) template.HTML {
			return markupOf(func(b *strings.Builder) { writeTitle(b, l, words.Link{Text: text, Href: href}) })
		},
		"fields": func(fields []Field) template.HTML {
			return markupOf(func(b *strings.Builder) { writeFields(b, l, fields) })
		},
		"number":  l.Number,
		"date":    l.Date,
		"lower":   strings.ToLower,
		"capital": words.Capitalised,
		"key":     Cell.Key,
	})
	for _, folder := range t.Folders {
		names, _ := fs.Glob(folder, "templates/*.html") // The pattern is valid.
		for _, name := range names {
			text, err := fs.ReadFile(folder, name)
			if err != nil {
				panic(err)
			}
			template.Must(set.New(path.Base(name)).Parse(foldMessages(l, string(text))))
		}
	}
	return set
}

var constantMessage = lazy.Regexp(`\{\{t "([\w.-]+)"\}\}`)

// foldMessages writes the messages without arguments into a template, which saves each page many
// calls by reflection. It leaves those that the template's syntax could change.
func foldMessages(l *words.Language, source string) string {
	return constantMessage.ReplaceAllStringFunc(source, func(action string) string {
		text := string(Markup(l, l.Say(strings.Split(action, `"`)[1])))
		if text == "" || text != strings.TrimSpace(text) || strings.ContainsAny(text, "{}") {
			return action
		}
		return text
	})
}

// hrefs matches only our own markup, because quotes in a city's text are escaped.
var hrefs = lazy.Regexp(` href="[^"]*"`)

// Unlinked returns what a template has written without its links, for where no site answers them.
func Unlinked(written string) template.HTML {
	return template.HTML(hrefs.ReplaceAllString(written, "")) //nolint:gosec // html/template wrote it
}

func render(l *words.Language, name string, data any) (string, error) {
	var b strings.Builder
	if err := templates.Execute(&b, l, name, data); err != nil {
		return "", fmt.Errorf("rendering %s: %w", name, err)
	}
	return b.String(), nil
}

// Parts has the templates that show this package's types.
//
//go:embed templates
var Parts embed.FS

var templates = Templates{Folders: []fs.FS{Parts}}

// Markup escapes a phrase. It isolates a city's own words and marks their language, visibly if it is not l.
func Markup(l *words.Language, p words.Phrase) template.HTML {
	return markupOf(func(b *strings.Builder) { writePhrase(b, l, p) })
}

// markupOf returns what one of the following functions writes.
func markupOf(write func(*strings.Builder)) template.HTML {
	var b strings.Builder
	write(&b)
	return template.HTML(b.String()) //nolint:gosec // They escape every part.
}

func writeAll(b *strings.Builder, parts ...string) {
	for _, part := range parts {
		b.WriteString(part)
	}
}

func writePhrase(b *strings.Builder, l *words.Language, p words.Phrase) {
	const maxTag = 35 // RFC 5646, section 4.4.1
	for _, s := range p {
		text := html.EscapeString(s.Text)
		language, _, _ := strings.Cut(s.Lang, "-")
		switch {
		case !s.Own:
			if day, rest, ok := strings.Cut(text, " "); ok && len(day) <= 2 && day != "" && strings.Trim(day, "0123456789") == "" {
				text = day + "\u00a0" + rest // A line must not end between a day and its month.
			}
			b.WriteString(text)
		case s.Lang == "" || len(s.Lang) > maxTag:
			writeAll(b, `<bdi lang="">`, text, "</bdi>") // The empty tag means an unknown language.
		case language != l.Tag() && s.Arg != "city":
			writeAll(b, `<bdi class="foreign" lang="`, html.EscapeString(s.Lang), `">`, text, "</bdi>")
		default:
			writeAll(b, `<bdi lang="`, html.EscapeString(s.Lang), `">`, text, "</bdi>")
		}
	}
}

// anchor opens a link, with the escaping and the filter on schemes of html/template.
var anchor = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(`<a href="{{.}}">`)) })

// isPlainPath reports whether html/template would write an address as it is, apart from its ampersands.
func isPlainPath(href string) bool {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/-_.?=&#"
	return strings.HasPrefix(href, "/") && strings.Trim(href, plain) == ""
}

// writeLink and writeFields are no templates because a page has hundreds of links and values, and a
// template makes several calls by reflection for each.
func writeLink(b *strings.Builder, l *words.Language, link words.Link) {
	if link.Href == "" {
		writePhrase(b, l, link.Text)
		return
	}
	writeAll(b, "<a", hrefAttribute(link.Href), ">")
	writePhrase(b, l, link.Text)
	b.WriteString("</a>")
}

func writeTitle(b *strings.Builder, l *words.Language, link words.Link) {
	writeAll(b, `<a class="title"`, hrefAttribute(link.Href), ">")
	writePhrase(b, l, link.Text)
	b.WriteString("</a>")
}

// hrefAttribute returns an address as an attribute, with the space before it.
func hrefAttribute(href string) string {
	if isPlainPath(href) {
		return ` href="` + html.EscapeString(href) + `"`
	}
	var b strings.Builder
	_ = anchor().Execute(&b, href) // A Builder does not fail.
	return strings.TrimSuffix(strings.TrimPrefix(b.String(), "<a"), ">")
}

func writeFields(b *strings.Builder, l *words.Language, fields []Field) {
	b.WriteString(`<dl class="rows">`)
	for _, f := range fields {
		writeAll(b, "<div><dt>", html.EscapeString(f.Name), `</dt><dd><ul class="values">`)
		for _, v := range f.Values {
			b.WriteString("<li>")
			writeValue(b, l, v)
			b.WriteString("</li>")
		}
		b.WriteString("</ul></dd></div>")
	}
	b.WriteString("</dl>")
}

func writeValue(b *strings.Builder, l *words.Language, v Value) {
	writeLink(b, l, v.Link)
	if len(v.Fields) == 0 {
		return
	}
	b.WriteString(`<ul class="values">`)
	for _, f := range v.Fields {
		writeAll(b, "<li><i>", html.EscapeString(f.Name), ":</i> ")
		for i, inner := range f.Values {
			if i > 0 {
				b.WriteString("; ")
			}
			writeValue(b, l, inner)
		}
		b.WriteString("</li>")
	}
	b.WriteString("</ul>")
}

// staticFiles has the fonts and what else a page loads, and in styles the parts of site.css.
//
//go:embed static styles
var staticFiles embed.FS

const stylesheetName = "site.css"

// stylesheet joins the files of styles in the order of their names. A page loads them in one request.
var stylesheet = sync.OnceValue(func() (all []byte) {
	entries, _ := staticFiles.ReadDir("styles") // It is embedded.
	for _, e := range entries {
		part, _ := staticFiles.ReadFile("styles/" + e.Name())
		all = append(all, part...)
	}
	return slices.Clip(all)
})

// StaticNames lists the files that Static returns.
func StaticNames() []string {
	names := []string{stylesheetName}
	entries, _ := staticFiles.ReadDir("static") // It is embedded.
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

// ContentTypes are those of static files, by extension.
var ContentTypes = map[string]string{
	".css":   "text/css; charset=utf-8",
	".html":  "text/html; charset=utf-8",
	".js":    "text/javascript; charset=utf-8",
	".json":  "application/json",
	".svg":   "image/svg+xml",
	".txt":   "text/plain; charset=utf-8",
	".woff2": "font/woff2",
}

// Static returns a stylesheet, a font or another file that pages load, with its type, or nil. The
// caller must not change the content.
func Static(name string) (content []byte, contentType string) {
	if name == stylesheetName {
		return stylesheet(), ContentTypes[".css"]
	}
	content, _ = staticFiles.ReadFile("static/" + name)
	return content, ContentTypes[path.Ext(name)]
}
