package web

import (
	"maps"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/serve/describe"
)

// Here returns the address of this page with some parameters replaced. An empty value removes one.
func (v *visit) Here(params ...string) string { return v.sameQuery(v.path, params...) }

// sameQuery is like Here for another path.
func (v *visit) sameQuery(path string, params ...string) string {
	query := maps.Clone(v.query)
	for i := 0; i+1 < len(params); i += 2 {
		query.Del(params[i])
		if params[i+1] != "" {
			query.Set(params[i], params[i+1])
		}
	}
	return v.Address(v.Tag(), path, query)
}

// HereOn returns the address of another list with this page's search and filters.
func (v *visit) HereOn(path string) string {
	params := []string{"page", "", "order", ""}
	for _, name := range v.ofOneView() {
		params = append(params, name, "")
	}
	return v.sameQuery(path, params...)
}

// ofOneView returns the parameters that say where a map stands. Another list or search drops them.
func (v *visit) ofOneView() []string {
	if v.route == nil || v.route.pattern != "/map" {
		return nil
	}
	return []string{"bbox", "zoom", "record", "revision", "around"}
}

// HereToday returns the address of this page without the reader's day.
func (v *visit) HereToday() string { return v.LinkingTo("").Address(v.Tag(), v.path, v.query) }

// HereIn returns the address of this page in another language.
func (v *visit) HereIn(tag string) string { return v.Address(tag, v.path, v.query) }

// HereAs returns the address of this list as a file, from its first row on.
func (v *visit) HereAs(format string) string {
	if format == "" {
		return v.Here("page", "")
	}
	return v.sameQuery(v.path+format, append([]string{"page", ""}, v.pinned...)...)
}

// Download returns the address of the whole register on the reader's day.
func (v *visit) Download() string { return v.File("/register.sqlite") + v.QueryString(nil) }

// Absolute adds the site's scheme and host to one of its addresses. It prefers those in the registry, which follow a node that moves.
func (v *visit) Absolute(address string) string {
	if v.Archived {
		address = v.site.staticAddress(address)
	}
	opts := v.site.opts
	if host, ok := strings.CutSuffix(describe.WebAddress(v.Members[opts.City].URL), opts.Base); ok && host != "" && !v.Lone() && !v.Archived {
		return strings.TrimSuffix(host, "/") + address
	}
	return opts.origin() + address
}

// origin returns the scheme and host of the site's address.
func (o Options) origin() string { return strings.TrimSuffix(o.URL, o.Base) }

// form is the target of a form, and the parameters that it carries along.
type form struct {
	Action string
	Hidden url.Values
}

// Form returns a form that leads to path, or to this page if path is empty. It keeps every parameter but its own fields.
func (v *visit) Form(path string, fields ...string) form {
	address := v.Here("page", "")
	if path != "" {
		address = v.Link(path)
	}
	action, query, _ := strings.Cut(address, "?")
	hidden, _ := url.ParseQuery(query)
	for _, name := range fields {
		hidden.Del(name)
	}
	return form{action, hidden}
}

// searchForm is a form with one field of text.
type searchForm struct {
	form
	ID          string // of the field
	Label, Text string
	Hint        string // stands in the masthead's empty field
	Script      string // the address of the script that suggests results, if any
}

// Search returns a search form with the message id as its label. path is as for Form.
func (v *visit) Search(path, id string) searchForm {
	return searchForm{form: v.Form(path, append(v.ofOneView(), "q")...), ID: "q", Label: v.Text(id), Text: v.Param("q")}
}

// Suggesting returns the form with a script that suggests results.
func (f searchForm) Suggesting(script string) searchForm {
	f.Script = script
	return f
}
