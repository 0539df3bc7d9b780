package web

import (
	"context"
	"encoding/xml"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

const sitemapPath = "/sitemap.xml"

// maxShortSitemap is the most parts of the index's addresses that one file lists together. With the
// other pages they stay far below the protocol's 50,000 addresses.
const maxShortSitemap = 2

// sitemapName matches the sitemap and its parts. They stand beside it, because a sitemap may list
// only what is below its own folder.
var sitemapName = lazy.Regexp(`^/sitemap(?:-(pages|0|[1-9][0-9]{0,11}))?\.xml$`)

// sitemapRoute stands outside the table of routes, because a sitemap has no language, day or page.
var sitemapRoute = route{pattern: sitemapPath}

// sitemapEntry is a page in a sitemap, or a sitemap in an index of them (sitemaps.org, 0.9).
type sitemapEntry struct {
	Address  string `xml:"loc"`
	Modified string `xml:"lastmod,omitempty"`
}

// sitemap lists the main pages in every language, and each standing record once. A long one becomes
// an index of parts, so that no request reads more than 10,000 records.
func (v *visit) sitemap(ctx context.Context) (*response, error) {
	v.AsOf = ""
	var pages, sitemaps []sitemapEntry
	err := v.site.index.Read(ctx, "", func(view *index.View) error {
		v.View = view
		if err := v.LoadMembers(ctx); err != nil {
			return err
		}
		parts, err := view.AddressParts(ctx)
		if err != nil {
			return err
		}
		switch name := v.args[0]; {
		case name == "" && len(parts) > maxShortSitemap:
			sitemaps = v.sitemapParts(parts)
			return nil
		case name == "":
			pages, err = v.mainPages(ctx)
		case name == "pages":
			pages, err = v.mainPages(ctx)
			parts = nil
		default:
			part, _ := strconv.ParseInt(name, 10, 64) // sitemapName has checked it.
			if !slices.Contains(parts, part) {
				return v.notFound("pages.error.address")
			}
			parts = []int64{part}
		}
		if err != nil {
			return err
		}
		for _, part := range parts {
			records, err := view.Addresses(ctx, part)
			if err != nil {
				return err
			}
			for _, r := range records {
				if !v.site.isHomeOf("/records/" + r.Key) {
					continue
				}
				pages = append(pages, sitemapEntry{v.Absolute(v.Link("/records/" + r.Key)), r.LoggedAt.Format(time.RFC3339)})
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	body, err := formatSitemap(pages, sitemaps)
	if err != nil {
		return nil, err
	}
	return newResponse("application/xml; charset=utf-8", body), nil
}

func (v *visit) sitemapParts(parts []int64) []sitemapEntry {
	entries := []sitemapEntry{{Address: v.Absolute(v.File("/sitemap-pages.xml"))}}
	for _, part := range parts {
		entries = append(entries, sitemapEntry{Address: v.Absolute(v.File(fmt.Sprintf("/sitemap-%d.xml", part)))})
	}
	return entries
}

// mainPages returns the home page, the pages of the menu, and those of the members and of the
// organisations that are named most.
func (v *visit) mainPages(ctx context.Context) (entries []sitemapEntry, err error) {
	if v.site.opts.Host != nil {
		for _, tag := range words.Tags() {
			entries = append(entries, sitemapEntry{Address: v.Absolute(v.In(words.In(tag)).Link("/"))})
		}
		return entries, nil
	}
	if err := v.loadOrigins(ctx); err != nil {
		return nil, err
	}
	shared, err := v.View.SharedNames(ctx)
	if err != nil {
		return nil, err
	}
	organisations, err := v.View.Organisations(ctx)
	if err != nil {
		return nil, err
	}
	var addresses []string
	for _, o := range first(organisations, index.AddressesInPart) {
		if !o.Member {
			addresses = append(addresses, describe.OrganisationAddress(v.Reader, o.ID))
		}
	}
	for _, s := range first(shared, index.AddressesInPart) {
		addresses = append(addresses, describe.SharedAddress(v.Reader, s.Key))
	}
	for _, tag := range words.Tags() {
		in := *v
		in.Reader = v.In(words.In(tag))
		addresses = append(addresses, in.Link("/"), in.Link("/about"), in.Link("/organisations"), in.Link("/verify"))
		for _, entry := range menuOf(in.Reader, v.contents, "") {
			address, _, _ := strings.Cut(entry.Href, "?") // Crawlers are kept from queries.
			addresses = append(addresses, address)
		}
		addresses = append(addresses, in.Link("/who-uses-what"))
		if len(shared) > 0 {
			addresses = append(addresses, in.Link(describe.SharedPattern))
		}
		for id := range v.Members {
			addresses = append(addresses, in.Link("/cities/"+id))
		}
	}
	slices.Sort(addresses)
	for _, address := range slices.Compact(addresses) {
		entries = append(entries, sitemapEntry{Address: v.Absolute(address)})
	}
	return entries, nil
}

// isHomeOf reports whether search engines should find a page here. All sites of a pilot have all pages.
func (s *Site) isHomeOf(page string) bool {
	return s.opts.Host == nil || page == "/" || strings.HasPrefix(page, "/records/"+s.opts.City+"/")
}

// Canonical returns the address under which search engines should list this page, or "" for its own.
func (v *visit) Canonical() string {
	address := strings.TrimPrefix(v.Here(), v.site.opts.Base)
	if v.Unlisted() || v.site.isHomeOf(strings.TrimPrefix(address, "/"+v.Tag())) {
		return ""
	}
	host := v.site.opts.Host.opts
	return host.origin() + host.Base + address
}

// formatSitemap writes an index if there are sitemaps, and else a list of pages.
func formatSitemap(pages, sitemaps []sitemapEntry) ([]byte, error) {
	file := struct {
		XMLName  xml.Name
		Pages    []sitemapEntry `xml:"url"`
		Sitemaps []sitemapEntry `xml:"sitemap"`
	}{xml.Name{Space: "http://www.sitemaps.org/schemas/sitemap/0.9", Local: "urlset"}, pages, sitemaps}
	if sitemaps != nil {
		file.XMLName.Local = "sitemapindex"
	}
	body, err := xml.Marshal(file)
	if err != nil {
		return nil, fmt.Errorf("writing the sitemap: %w", err)
	}
	return append([]byte(xml.Header), body...), nil
}

// writeSitemap lists the pages of an archive that have no filter, and writes a robots.txt that leads
// to them. Call it when the queue is empty.
func (a *archiver) writeSitemap() error {
	origin := a.site.opts.origin()
	robots := "User-agent: *\nDisallow:\n\nSitemap: " + origin + a.site.opts.Base + sitemapPath + "\n"
	if err := a.Folder.WriteFile("robots.txt", []byte(robots)); err != nil {
		return err
	}
	var pages, sitemaps []sitemapEntry
	for address := range a.queued {
		// A page is a folder, and the name of one with a query is a hash.
		if strings.HasSuffix(address, "/") && !strings.HasPrefix(path.Base(address), "_") {
			pages = append(pages, sitemapEntry{Address: origin + address})
		}
	}
	slices.SortFunc(pages, func(a, b sitemapEntry) int { return strings.Compare(a.Address, b.Address) })
	write := func(name string, pages, sitemaps []sitemapEntry) error {
		body, err := formatSitemap(pages, sitemaps)
		if err != nil {
			return err
		}
		return a.Folder.WriteFile(name[1:], body)
	}
	if len(pages) <= index.AddressesInPart {
		return write(sitemapPath, pages, nil)
	}
	for part := range slices.Chunk(pages, index.AddressesInPart) {
		name := fmt.Sprintf("/sitemap-%d.xml", len(sitemaps))
		sitemaps = append(sitemaps, sitemapEntry{Address: origin + a.site.opts.Base + name})
		if err := write(name, part, nil); err != nil {
			return err
		}
	}
	return write(sitemapPath, nil, sitemaps)
}
