package web

import (
	"fmt"
	"maps"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
)

// link is a text that leads to Href. Without Href it is only a text.
type link struct {
	Text words.Phrase
	Href string
}

// Link returns the address of a page in the reader's language and on the reader's day. params are pairs of name and value.
func (v *visit) Link(path string, params ...string) string {
	query := url.Values{}
	for i := 0; i+1 < len(params); i += 2 {
		query.Add(params[i], params[i+1])
	}
	return v.address(v.Tag(), path, query)
}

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
	return v.address(v.Tag(), path, query)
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
func (v *visit) HereToday() string {
	today := *v
	today.AsOf = ""
	return today.Here()
}

// HereIn returns the address of this page in another language.
func (v *visit) HereIn(tag string) string { return v.address(tag, v.path, v.query) }

// HereAs returns the address of this list as a file, from its first row on.
func (v *visit) HereAs(format string) string { return v.sameQuery(v.path+format, "page", "") }

// File returns the address of something that the node serves beside the pages.
func (v *visit) File(path string) string { return v.site.opts.Base + path }

// Download returns the address of the whole register on the reader's day.
func (v *visit) Download() string { return v.File("/register.sqlite") + v.queryString(nil) }

// Absolute adds the site's scheme and host to one of its addresses. It prefers those in the registry, which follow a node that moves.
func (v *visit) Absolute(address string) string {
	if v.Archived() {
		address = v.site.staticAddress(address)
	}
	opts := v.site.opts
	if host, ok := strings.CutSuffix(webAddress(v.members[opts.City].URL), opts.Base); ok && host != "" && !v.Lone() && !v.Archived() {
		return strings.TrimSuffix(host, "/") + address
	}
	return opts.origin() + address
}

// origin returns the scheme and host of the site's address.
func (o Options) origin() string { return strings.TrimSuffix(o.URL, o.Base) }

func (v *visit) address(tag, path string, query url.Values) string {
	return v.site.opts.Base + "/" + tag + path + v.queryString(query)
}

func (v *visit) queryString(query url.Values) string {
	s := query.Encode()
	if v.AsOf != "" {
		s = strings.TrimPrefix(s+"&"+url.Values{"as_of": {v.AsOf}}.Encode(), "&")
	}
	if s == "" {
		return ""
	}
	return "?" + s
}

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

func (v *visit) recordLink(r *index.Record) link {
	return link{v.recordName(r), v.Link("/records/" + r.Key())}
}

func (v *visit) receiptAddress(r *index.Record) string {
	if v.site.opts.Trial != nil {
		return ""
	}
	return v.File(fmt.Sprintf("/api/v1/receipts/%s/%d.receipt", r.City, r.Index))
}

// download is a link that saves a file.
type download struct {
	link
	Name string
}

// receiptURL is receiptAddress for a file that leaves the site.
func receiptURL(v *visit, r *index.Record) string {
	if address := v.receiptAddress(r); address != "" {
		return v.Absolute(address)
	}
	return ""
}

// receipt returns a link to the receipt of r, with the message id as its text.
func (v *visit) receipt(r *index.Record, id string) download {
	return download{link{v.Say(id), v.receiptAddress(r)}, fmt.Sprintf("%s-v%d.receipt", strings.ReplaceAll(r.Key(), "/", "-"), r.Revision)}
}

// organisationLink leads from any spelling of a name to the organisation's page.
func (v *visit) organisationLink(name string) link {
	if name == "" {
		return link{}
	}
	return link{words.Own(name, ""), v.organisationAddress(index.OrganisationID(name))}
}

// organisationAddress returns the address of the organisation with an id.
func (v *visit) organisationAddress(id string) string {
	return v.Link("/organisations/" + url.PathEscape(id))
}

// webAddress returns s if it is an address on the web, and "" otherwise.
func webAddress(s string) string {
	if u, err := url.Parse(s); err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.User != nil {
		return ""
	}
	return s
}

var mailbox = lazy.Regexp(`^[\w.+-]+@[\w.-]+$`)

// contactAddress returns the address of a mailbox or a web page, and "" for any other contact.
func contactAddress(s string) string {
	if mailbox.MatchString(s) {
		return "mailto:" + s
	}
	return webAddress(s)
}

// searchForm is a form with one field of text.
type searchForm struct {
	form
	Label, Text string
	Script      string // the address of the script that suggests results, if any
}

// Search returns a search form with the message id as its label. path is as for Form.
func (v *visit) Search(path, id string) searchForm {
	return searchForm{v.Form(path, append(v.ofOneView(), "q")...), v.Text(id), v.Param("q"), ""}
}

// Suggesting returns the form with a script that suggests results.
func (f searchForm) Suggesting(script string) searchForm {
	f.Script = script
	return f
}
