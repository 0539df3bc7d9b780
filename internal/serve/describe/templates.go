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

	"github.com/cityproof/cityproof/internal/register/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Templates are the files templates/*.html of some folders. They are parsed for each language at
// its first use, and have the functions t, say, number, date, lower, capital and key.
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
		"t":       func(id string, args ...any) template.HTML { return Markup(l, l.Say(id, args...)) },
		"say":     func(p words.Phrase) template.HTML { return Markup(l, p) },
		"number":  l.Number,
		"date":    l.Date,
		"lower":   strings.ToLower,
		"capital": words.Capitalised,
		"key":     Cell.Key,
	})
	for _, folder := range t.Folders {
		template.Must(set.ParseFS(folder, "templates/*.html"))
	}
	return set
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
	const maxTag = 35 // RFC 5646, section 4.4.1
	var b strings.Builder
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
			b.WriteString(`<bdi lang="">` + text + "</bdi>") // The empty tag means an unknown language.
		case language != l.Tag() && s.Arg != "city":
			b.WriteString(`<bdi class="foreign" lang="` + html.EscapeString(s.Lang) + `">` + text + "</bdi>")
		default:
			b.WriteString(`<bdi lang="` + html.EscapeString(s.Lang) + `">` + text + "</bdi>")
		}
	}
	return template.HTML(b.String()) //nolint:gosec // Every part is escaped above.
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
