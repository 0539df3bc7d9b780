package hostname

import (
	"net/netip"
	"net/url"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/idna"
)

// Spell returns a host, which may have a port, as the DNS spells it: in lower-case ASCII, without a last
// dot, and without the port if that is the scheme's own. With an empty scheme every port stays.
// A name that the DNS can't spell keeps its letters, so [IsSpelled] is false for it.
func Spell(scheme, host string) string {
	name, port := host, ""
	if i := strings.LastIndexByte(host, ':'); i > strings.LastIndexByte(host, ']') {
		name, port = host[:i], host[i+1:]
	}
	if port = spellPort(scheme, port); port == "" {
		return spellName(name)
	}
	return spellName(name) + ":" + port
}

func spellPort(scheme, port string) string {
	if short := strings.TrimLeft(port, "0"); short != "" {
		port = short
	}
	if scheme == "https" && port == "443" || scheme == "http" && port == "80" {
		return ""
	}
	return port
}

func spellName(name string) string {
	if ip, err := netip.ParseAddr(strings.Trim(name, "[]")); err == nil && name[0] == '[' && !ip.Is4In6() {
		return "[" + ip.String() + "]"
	}
	if !IsSpelled(name) {
		// idna.Lookup would refuse underscores and some hyphens, which browsers take.
		browsers := idna.New(idna.MapForLookup(), idna.BidiRule(), idna.StrictDomainName(false), idna.CheckHyphens(false))
		plain, err := browsers.ToASCII(name)
		if err != nil || !utf8.ValidString(name) || strings.ContainsAny(plain, " #%/:<>?@[\\]^|") {
			return name
		}
		name = plain
	}
	return strings.TrimSuffix(strings.ToLower(name), ".")
}

// IsSpelled reports whether a result of this package is in ASCII, as all that a browser sends is.
func IsSpelled(host string) bool {
	return !strings.ContainsFunc(host, func(r rune) bool { return r >= utf8.RuneSelf })
}

// Server returns the scheme and the spelled host of an address, as the header Origin has them.
func Server(u *url.URL) string { return u.Scheme + "://" + Spell(u.Scheme, u.Host) }

// InURL returns an address with its host spelled. All that follows the host stays as it is, and so does
// a text that is no such address.
func InURL(address string) string {
	scheme, rest, _ := strings.Cut(address, "://")
	end := strings.IndexAny(rest+"/", "/?#")
	u, err := url.Parse(scheme + "://" + rest[:end])
	if err != nil || u.Host == "" || u.User != nil || strings.Contains(u.Host, "%") {
		return address
	}
	return Server(u) + rest[end:]
}
