package web

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"slices"
)

// Robots returns the handler of a robots.txt (RFC 9309) for the sites of one host. It reads only
// their Base, URL and Host. All sites that have a Host share a few rules with a wildcard, because
// a crawler may stop reading after 500 KiB.
//
// Filters and days combine without end, so crawlers are kept from every page with a query, and find
// the records through the sitemap. Files with a query stay open: they link to no other filters, and
// some calendars and feed readers obey this file.
func Robots(sites ...Options) http.Handler {
	b := bytes.NewBufferString("User-agent: *\n")
	var host *Site
	for _, site := range sites {
		if site.Host != nil {
			host = site.Host
			continue
		}
		for _, format := range slices.Sorted(maps.Keys(formats)) {
			fmt.Fprintf(b, "Allow: %s/*%s?\n", site.Base, format)
		}
		fmt.Fprintf(b, "Disallow: %s/*?\n", site.Base)
		disallowBulk(b, site.Base)
	}
	if host != nil { // Its rules about queries cover the sites below it already.
		disallowBulk(b, host.opts.Base+"/*")
	}
	b.WriteString("\n")
	for _, site := range sites {
		fmt.Fprintf(b, "Sitemap: %s%s\n", site.origin(), site.Base+sitemapPath)
	}
	out := newResponse("text/plain; charset=utf-8", b.Bytes())
	out.header.Set("Cache-Control", "public, max-age=3600")
	return http.HandlerFunc(out.send)
}

// disallowBulk keeps crawlers from the large files and the logs below a path.
func disallowBulk(b *bytes.Buffer, base string) {
	for _, path := range []string{"/register.sqlite", "/api/v1/receipts/", "/log/tile/", "/log/bodies/", "/mirror/"} {
		fmt.Fprintf(b, "Disallow: %s%s\n", base, path)
	}
}

// Unlisted reports whether search engines are asked to leave this page out: a search, a filtered
// list, another day, or a slim variant. The later parts of a whole list may be listed.
func (v *visit) Unlisted() bool {
	filters := len(v.query)
	if v.query.Has("page") {
		filters--
	}
	return filters > 0 || v.AsOf != "" || len(v.unknown) > 0 || v.framed
}
