package address

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Address is what a text names. What it does not say is zero.
type Address struct {
	// Page is the text as a URL, if it has a host. A record without City is then of that site's city.
	Page         string
	City         string
	Subject      declaration.Subject
	Revision     uint32
	AsOf         string // not checked
	Organisation string // its id
}

// Key returns the record as "nl-kanaalstad/dep/17", or without a city as "dep/17".
func (a Address) Key() string { return path.Join(a.City, a.Subject.String()) }

// Read returns what a text names. A nickname, a bare id and a malformed address name nothing.
func Read(text string) (a Address) {
	text = strings.TrimRight(strings.TrimLeft(strings.TrimSpace(text), "(<["), ".,;:)>]")
	if host, rest, _ := strings.Cut(text, "/"); strings.Contains(strings.Trim(host, "."), ".") && rest != "" {
		text = "https://" + text // as on a sign
	}
	u, err := url.Parse(text)
	if err != nil {
		return a
	}
	query := u.Query()
	if a.AsOf = query.Get("as_of"); u.Host != "" {
		a.Page = text
	}
	name := strings.ToLower(strings.Trim(cmp.Or(query.Get("record"), u.Path), "/"))
	if path.IsAbs(u.Path) { // Only a page has a format.
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	name, revision, named := strings.Cut(name, "@")
	n, err := strconv.ParseUint(cmp.Or(revision, query.Get("revision")), 10, 31)
	if (named || query.Get("revision") != "") && (err != nil || n == 0) {
		return a
	}
	a.Revision = uint32(n)
	a.readPath(strings.Split(name, "/"))
	return a
}

// readPath goes backwards, because a site may stand under any path.
func (a *Address) readPath(parts []string) {
	for i := len(parts) - 2; i >= 0; i-- {
		subject, err := declaration.ParseSubject(parts[i] + "/" + parts[i+1])
		switch {
		case err == nil && i > 0 && declaration.CheckMemberID(parts[i-1]) == nil:
			a.City, a.Subject = parts[i-1], subject
		case err == nil && (len(parts) == 2 || i > 0 && parts[i-1] == "r" && a.Page != ""):
			a.Subject = subject
		case parts[i] == "cities" && declaration.CheckMemberID(parts[i+1]) == nil && !slices.ContainsFunc(parts[i+2:], beginsPage):
			a.City = parts[i+1]
		case parts[i] == "organisations" && i == len(parts)-2:
			a.Organisation = parts[i+1]
		default:
			continue
		}
		return
	}
}

// beginsPage reports whether a segment may be the first after a site's own address.
func beginsPage(segment string) bool {
	firsts := []string{"r", "records", "cities", "organisations", "api", "log", "root.json", "trust.json"}
	return slices.Contains(append(firsts, words.Tags()...), strings.ToLower(segment))
}

// Sites returns the addresses that the site of a URL may have, from the URL itself to the shortest.
// There are several, because a site's own path may be "/nl". It cuts off only what looks like a
// page, because the path above a mistyped site may be another city's.
func Sites(page string) []string {
	page, _, _ = strings.Cut(page, "#")
	page, _, _ = strings.Cut(page, "?")
	parts := strings.Split(strings.TrimRight(page, "/"), "/")
	sites := []string{strings.Join(parts, "/")}
	for i := len(parts) - 1; i > 2; i-- { // The third part is the host.
		if beginsPage(parts[i]) {
			sites = append(sites, strings.Join(parts[:i], "/"))
		} else if len(sites) > 1 {
			break
		}
	}
	return sites
}
