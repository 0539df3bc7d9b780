package web

import (
	"crypto/sha256"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

// logoPolicy holds if somebody opens the logo as a page. An SVG may use its own styles and pictures.
const logoPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; " +
	"frame-ancestors 'none'; sandbox"

// lookFiles are the files that a city's look adds to the assets.
type lookFiles struct {
	stylesheet, logo string // paths; empty: there is none
	byPath           map[string]asset
}

func newLookFiles(l look.Look) lookFiles {
	files := lookFiles{byPath: map[string]asset{}}
	add := func(name, contentType, policy string, body []byte) string {
		file := newResponse(contentType, body)
		file.header.Set("Cache-Control", forEver)
		file.header.Set("Content-Security-Policy", policy)
		path := fmt.Sprintf("/static/%.5x/%s", sha256.Sum256(body), name)
		files.byPath[path] = file
		return path
	}
	if l.Stylesheet != nil {
		files.stylesheet = add("colour.css", describe.ContentTypes[".css"], contentSecurityPolicy, l.Stylesheet)
	}
	if l.Logo != nil {
		files.logo = add("logo"+l.Logo.Extension, l.Logo.ContentType, logoPolicy, l.Logo.File)
	}
	return files
}

// asset returns the file at the visit's path, or nil.
func (v *visit) asset() asset {
	if file := v.site.lookFiles.byPath[v.path+v.format]; file != nil {
		return file
	}
	// Requests of other nodes come by here too, and making the assets loads all languages.
	if !strings.HasPrefix(v.path, "/static/") && v.path+v.format != verifier.StandalonePath {
		return nil
	}
	return assets().files[v.path+v.format]
}

// masthead is whose site a page says that it is.
type masthead struct {
	Name words.Phrase
	// Alliance stands below a city's name, because the lists have the records of all members.
	Alliance   words.Phrase
	Logo       *logo  // nil: the page has the project's mark
	Icon       string // for the browser's tab
	Stylesheet string // empty: the site's own colour
}

type logo struct {
	Src           string
	Width, Height int // in pixels, so that the page does not move when the picture arrives
}

// Masthead returns the city's look, or the plain one on a page about somebody else.
func (f frame) Masthead() masthead {
	m := masthead{Name: f.SiteName(), Icon: f.Asset("icon.svg")}
	l, files := f.site.opts.Look, f.site.lookFiles
	if l.Name == "" && len(files.byPath) == 0 || f.isAboutOthers(l.City) {
		return m
	}
	if !f.Lone() {
		m.Alliance = m.Name
	}
	m.Name = f.lookName()
	if files.stylesheet != "" {
		m.Stylesheet = f.File(files.stylesheet)
	}
	if l.Logo != nil {
		const height, widest = 40, 200
		width := min(widest, height*l.Logo.Ratio)
		m.Logo = &logo{f.File(files.logo), int(math.Ceil(width)), int(math.Ceil(width / l.Logo.Ratio))}
		if l.Logo.Ratio < 1.5 { // A wide one is a smear at the size of an icon.
			m.Icon = m.Logo.Src
		}
	}
	return m
}

func (v *visit) lookName() words.Phrase {
	l := v.site.opts.Look
	if l.Name == "" {
		return v.CityName(l.City)
	}
	return words.Own(l.Name, "")
}

// isAboutOthers reports whether a page is about another member, or about a record that the city has
// only copied. Below the city's logo, a reader would take that record for the city's own.
func (f frame) isAboutOthers(city string) bool {
	if f.route == nil {
		return false
	}
	if f.Template == "observed" && !f.Observatory() { // All that an observatory shows is copied.
		return true
	}
	about := slices.Concat(f.query["city"], f.query["record"])
	if strings.HasPrefix(f.route.pattern, "/records/*") || strings.HasPrefix(f.route.pattern, "/cities/*") {
		about = []string{f.args[0]}
	}
	for i, key := range about {
		about[i], _, _ = strings.Cut(key, "/")
	}
	return len(about) > 0 && !slices.Contains(about, city)
}
