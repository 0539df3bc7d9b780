package look

import (
	"errors"
	"fmt"
	"net/mail"
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/hostname"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxLinkBytes keeps a link well within what proxies take as one header.
const maxLinkBytes = 1000

// Links say who answers for a site. Each is empty, or a URI in plain ASCII without spaces, quotes or
// angle brackets, and so is fit to stand in a header or on a line of a file.
type Links struct {
	Site, Privacy, Accessibility string
	// Contact is a web address, or begins with "mailto:".
	Contact        string
	Terms, Licence string
}

// Link is one of the Links, with its key in the settings.
type Link struct {
	Key string
	URI string
}

// linkField points to one of the Links.
type linkField struct {
	key   string
	value *string
}

func (l *Links) fields() []linkField {
	return []linkField{
		{"site", &l.Site}, {"contact", &l.Contact}, {"privacy", &l.Privacy},
		{"accessibility", &l.Accessibility}, {"terms", &l.Terms}, {"licence", &l.Licence},
	}
}

// All returns every link, also the empty ones, in the order in which pages show them.
func (l Links) All() []Link {
	var all []Link
	for _, f := range l.fields() {
		all = append(all, Link{f.key, *f.value})
	}
	return all
}

// links returns the links as they are written.
func (s Settings) links() Links {
	return Links{Site: s.Site, Privacy: s.Privacy, Accessibility: s.Accessibility, Contact: s.Contact, Terms: s.Terms, Licence: s.Licence}
}

// Map returns the links that are set, by their keys.
func (l Links) Map() map[string]string {
	set := map[string]string{}
	for _, link := range l.All() {
		if link.URI != "" {
			set[link.Key] = link.URI
		}
	}
	return set
}

// LinksIn reads a Map that a node has sent. It leaves out whatever is no link.
func LinksIn(sent map[string]string) (l Links) {
	for _, f := range l.fields() {
		*f.value, _ = ParseLink(f.key, sent[f.key]) // With an error it is empty.
	}
	return l
}

// Say returns the links that are set, with their labels.
func (l Links) Say(in *words.Language) []words.Link {
	all := []words.Link{
		{Text: in.Say("look.site"), Href: l.Site},
		{Text: in.Say("pages.contact"), Href: l.Contact},
		{Text: in.Say("look.privacy"), Href: l.Privacy},
		{Text: in.Say("look.accessibility"), Href: l.Accessibility},
		{Text: in.Say("operator.terms"), Href: l.Terms},
		{Text: in.Say("operator.licence"), Href: l.Licence},
	}
	return slices.DeleteFunc(all, func(link words.Link) bool { return link.Href == "" })
}

// Own returns the links that the city has set itself.
func (l Look) Own() Links {
	own, inherited := l.Links, l.Inherited.fields()
	for i, f := range own.fields() {
		if *inherited[i].value != "" {
			*f.value = ""
		}
	}
	return own
}

// Links returns the checked links of the settings. An error begins with the key that is wrong.
func (s Settings) Links() (Links, error) {
	links := s.links()
	for _, f := range links.fields() {
		uri, err := ParseLink(f.key, *f.value)
		if err != nil {
			return Links{}, fmt.Errorf("%s: %w", f.key, err)
		}
		*f.value = uri
	}
	return links, nil
}

// Inherit returns the look of a city that another member hosts. Each link that the city has not set
// is the host's. Its name, logo and colour stay its own.
func (l Look) Inherit(host Look) Look {
	l.Host = host.City
	hosts, inherited := host.fields(), l.Inherited.fields()
	for i, own := range l.fields() {
		if *own.value == "" {
			*own.value = *hosts[i].value
			*inherited[i].value = *hosts[i].value
		}
	}
	return l
}

// ParseLink returns the URI of what is written for one of the keys of Links. Empty stays empty.
func ParseLink(key, written string) (string, error) {
	isLenient := key == "site" || key == "privacy" || key == "accessibility" // Older files must stay valid.
	uri := escapeURI(hostname.InURL(written))
	switch {
	case written == "", isLenient && isWebAddress(written):
		return uri, nil
	case len(uri) > maxLinkBytes:
		return "", fmt.Errorf("it has %d bytes, and may have %d", len(uri), maxLinkBytes)
	case !utf8.ValidString(written) || strings.ContainsFunc(written, isUnseen):
		return "", fmt.Errorf("%q has a space, a line break or another character that can't be seen. Give one address", written)
	case key == "contact" && strings.HasPrefix(uri, "http://"):
		return "", fmt.Errorf("%q must begin with https://, or security.txt could not name it", written)
	case isWebAddress(uri):
		return uri, nil
	case key == "contact":
		return parseMailAddress(written)
	case key == "licence":
		return "", fmt.Errorf("%q is no web address: want that of the licence's text, "+
			"like https://creativecommons.org/publicdomain/zero/1.0/", written)
	}
	return "", noWebAddress(written)
}

func isUnseen(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }

func isWebAddress(s string) bool {
	u, err := url.Parse(s)
	return err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Hostname() != "" && u.User == nil
}

func noWebAddress(s string) error {
	return fmt.Errorf("%q is no web address: want one like https://www.city.example/page", s)
}

// parseMailAddress returns the mailto URI (RFC 6068) of one address without a name.
func parseMailAddress(written string) (string, error) {
	address, isURI := strings.CutPrefix(written, "mailto:")
	if isURI {
		address, _ = url.PathUnescape(address) // With an error it is empty, which is no address.
	}
	parsed, err := mail.ParseAddress(address)
	if err == nil && parsed.Address != address {
		err = errors.New("it has more than the address")
	}
	local, host, _ := strings.Cut(address, "@")
	host = hostname.Spell("", host)
	if err != nil || !strings.Contains(host, ".") || url.QueryEscape(host) != host {
		return "", fmt.Errorf("%q is neither one mail address nor a web address: want one like "+
			"register@city.example or https://www.city.example/contact", written)
	}
	return "mailto:" + strings.ReplaceAll(url.QueryEscape(local), "%2B", "+") + "@" + host, nil
}

// escapeURI percent-encodes each byte that RFC 3986 does not allow in a URI.
func escapeURI(s string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		if c <= ' ' || c > '~' || strings.IndexByte("\"<>\\^`{|}", c) >= 0 {
			fmt.Fprintf(&b, "%%%02X", c)
		} else {
			b.WriteByte(c)
		}
	}
	return b.String()
}
