package web

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/klauspost/compress/gzip"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/yearly"
)

// AttachmentSuffix ends the names of attachments in an archive, so that no file server takes one for a web page.
const AttachmentSuffix = ".bin"

// Folder receives an archive. Names are relative and separated by slashes.
type Folder interface {
	WriteFile(name string, data []byte) error
	Has(name string) bool
}

// ArchiveOptions configure Archive. All fields are required.
type ArchiveOptions struct {
	// Folder already holds what a node serves beside the pages. Links to files that it lacks are removed.
	Folder Folder
	// Languages are tags of package words. The front page and the short addresses lead to the first.
	Languages []string
	Progress  func(done, total uint64)
	// Failed is told of a page that is written as an error page.
	Failed func(address string, err error)
}

// archiver is the state of Archive.
type archiver struct {
	ArchiveOptions
	site   *Site
	queue  []*visit
	queued map[string]bool // by static address
	// links has the attribute that replaces one in a page, once its target is in the archive. Most links are on every page.
	links map[string][]byte
	pages int
	done  uint64
}

// Archive writes the site as files and returns the number of pages. It follows the links from the home page and from
// every record, and has every list, linked or not. Lists keep one step of filters. Forms, feeds, signs and badges need a server and are left out.
// So are workbooks and the pictures of charts, which say nothing that the pages and CSV files don't.
func Archive(ctx context.Context, x *index.Index, site Options, opts ArchiveOptions) (pages int, err error) {
	site.Patient = true
	a := &archiver{ArchiveOptions: opts, site: New(x, site), queued: map[string]bool{}, links: map[string][]byte{}}
	a.site.archived = true
	a.site.archivedMarks = map[[2]string][]rulebook.Mark{}
	if err := a.begin(ctx); err != nil {
		return 0, err
	}
	if err := a.drain(ctx); err != nil {
		return 0, err
	}
	a.addUnlinked(ctx)
	if err := a.drain(ctx); err != nil {
		return 0, err
	}
	return a.pages, a.writeSitemap()
}

// drain writes what is queued, and all that this links to.
func (a *archiver) drain(ctx context.Context) error {
	for len(a.queue) > 0 {
		v := a.queue[0]
		a.queue[0], a.queue = nil, a.queue[1:]
		if err := a.write(ctx, v); err != nil {
			return err
		}
		if v.format == "" {
			a.pages++
		}
		a.done++
		a.Progress(a.done, uint64(len(a.queued)))
	}
	return nil
}

// addUnlinked queues the lists that no page has linked to, such as empty ones, with their files.
// People and programs keep their addresses.
func (a *archiver) addUnlinked(ctx context.Context) {
	for _, r := range a.site.routes {
		if strings.Contains(r.pattern, "*") || r.pattern == "/" {
			continue
		}
		for _, tag := range a.Languages {
			for _, format := range []string{"", ".csv", ".json"} {
				address := a.site.opts.Base + "/" + tag + r.pattern + format
				if !a.queued[a.site.staticAddress(address)] && a.exists(ctx, address) {
					a.follow(nil, address)
				}
			}
		}
	}
}

// exists reports whether the site answers at an address. Not every site has every page, nor every page a file.
func (a *archiver) exists(ctx context.Context, address string) bool {
	v, err := a.site.newVisit(&url.URL{Path: address}, "")
	if err == nil {
		_, err = v.respond(ctx)
	}
	return err == nil || errors.Is(err, listing.ErrLong)
}

// begin writes the assets and the redirects, and queues the pages that those lead to.
func (a *archiver) begin(ctx context.Context) error {
	files := maps.Clone(assets().files)
	maps.Copy(files, a.site.lookFiles.byPath)
	for name, asset := range files {
		if lazy, ok := asset.(lazyFile); ok {
			asset = lazy()
		}
		file, ok := asset.(*response)
		if !ok { // An archive has only the drawings, and no street map.
			continue
		}
		if err := a.Folder.WriteFile(name[1:], file.body()); err != nil {
			return err
		}
	}
	if err := a.redirect("", "/"); err != nil {
		return err
	}
	return a.site.index.Read(ctx, "", func(view *index.View) error {
		return view.Each(ctx, func(r *index.Record, _ []byte) error { return a.redirect("r/"+r.Key(), "/records/"+r.Key()) })
	})
}

// redirect writes a page into dir that leads on to a path in the first language.
func (a *archiver) redirect(dir, to string) error {
	target := html.EscapeString(a.follow(nil, a.site.opts.Base+"/"+a.Languages[0]+to))
	return a.Folder.WriteFile(path.Join(dir, "index.html"), fmt.Appendf(nil,
		`<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0;url=%s"><title>Cityproof</title><a href="%[1]s">%[1]s</a>`, target))
}

// These match only our own markup, because quotes and angle brackets in a city's text are escaped.
const localLink = ` href="/`

var serverForm = lazy.Regexp(`(?s)<form [^>]*action=.*?</form>`)

// write renders one page or list, and queues what it links to.
func (a *archiver) write(ctx context.Context, v *visit) error {
	address := v.sameQuery(v.path + v.format)
	out, err := v.respond(ctx)
	if errors.Is(err, listing.ErrLong) {
		if out, err = v.respondAtLength(ctx); err == nil {
			err = out.load()
		}
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		a.Failed(address, err)
		out = v.failure(ctx, err)
	}
	name, body := strings.TrimPrefix(a.site.staticAddress(address), a.site.opts.Base+"/"), out.body()
	if strings.HasSuffix(name, "/") {
		name += "index.html"
		body = a.relink(v, serverForm.ReplaceAll(body, nil))
	} else if next, _, ok := strings.Cut(out.header.Get("Link"), `>; rel="next"`); ok {
		a.follow(v, next[1:])
	}
	return a.Folder.WriteFile(name, body)
}

// relink leads the links of a page to their targets in the archive, and removes those that have none.
func (a *archiver) relink(from *visit, page []byte) []byte {
	out := make([]byte, 0, len(page))
	for {
		before, link, _ := bytes.Cut(page, []byte(localLink))
		address, after, isLink := bytes.Cut(link, []byte(`"`))
		if !isLink {
			return append(out, page...)
		}

		attribute, isKnown := a.links[string(address)]
		if !isKnown {
			if to := a.follow(from, "/"+html.UnescapeString(string(address))); to != "" {
				attribute = fmt.Appendf(nil, ` href="%s"`, html.EscapeString(to))
				a.links[string(address)] = attribute
			}
		}
		out = append(append(out, before...), attribute...)
		page = after
	}
}

// follow returns the address that a link has in the archive, and queues its page. It returns "" if the archive leaves the
// target out. from may be nil.
func (a *archiver) follow(from *visit, address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	to, err := a.site.newVisit(u, "")
	if to.negotiated { // Every link to a page names its language, so this is a file.
		for _, suffix := range []string{"", AttachmentSuffix} {
			if a.Folder.Has(strings.TrimPrefix(u.Path, a.site.opts.Base+"/") + suffix) {
				return address + suffix
			}
		}
		return ""
	}
	if err != nil || to.AsOf != "" || formats[to.format].served || !slices.Contains(a.Languages, to.Tag()) {
		return ""
	}
	if to.route.pattern == signPattern || to.route.pattern == badgePattern { // Both speak of today.
		return ""
	}
	if to.isLateListOfPlaces() {
		return ""
	}

	isKept := from == nil || keepsLink(from, to)
	if to.query.Has("about") && to.query.Has("page") && to.route.pattern == rulePattern {
		to.query.Del("about") // All marks of a rule share its list. With a copy for each, 400 marks would make 8,000 pages.
	}
	static := a.site.staticAddress(to.sameQuery(to.path + to.format))
	if !a.queued[static] {
		if !isKept {
			return ""
		}
		a.queued[static], a.queue = true, append(a.queue, to)
	}
	if u.Fragment != "" {
		static += "#" + u.EscapedFragment()
	}
	return static
}

// isLateListOfPlaces reports whether a page is a part of a list of places that an archive leaves out.
// 250,000 places would make 12,500 pages in each language. The map's CSV and JSON files have them all.
func (v *visit) isLateListOfPlaces() bool {
	const whole, filtered = 100, 5 // parts
	part, _ := v.number("page", 1)
	if v.format != "" || v.route.pattern != "/map" && v.route.pattern != placesPattern {
		return false
	}
	return part > whole || part > filtered && (v.query.Has("bbox") || v.query.Has("revision"))
}

// keepsLink reports whether a link adds its target to the archive. Filters combine without end, so only a page without
// filters leads to new ones.
func keepsLink(from, to *visit) bool {
	switch {
	case to.path == yearly.SummaryPattern && from.path == to.path: // The report is not whole without its tables.
		return true
	case to.format != "":
		return to.filterQuery() == "" && len(to.args) == 0
	case to.filterQuery() == "":
		return true
	case from.path == to.path && from.filterQuery() == to.filterQuery(): // another part or language
		return true
	case from.path == to.path && len(to.args) > 0: // the facets of each organisation would outnumber all other pages
		return false
	case from.path == to.path && len(to.query) == 1 && to.query.Has("by"): // another chart of a whole list
		return true
	}
	return from.filterQuery() == ""
}

// filterQuery returns the query without the parameters that pick a part of a list or a version of a record.
func (v *visit) filterQuery() string {
	query := maps.Clone(v.query)
	for _, name := range []string{"page", "revision", "entry"} {
		query.Del(name)
	}
	return query.Encode()
}

var plainSegment = lazy.Regexp(`^[a-z0-9-]{0,64}$`)

// staticAddress returns a page's address in an archive, and any other address unchanged. A page becomes a folder. Hashes
// replace the query and every segment that may not be a safe file name:
//
//	/en/records?kind=service   /en/records/_6bf0…/
//	/en/records.csv?page=2     /en/records/_a1c4….csv
func (s *Site) staticAddress(address string) string {
	rest, query, _ := strings.Cut(strings.TrimPrefix(address, s.opts.Base+"/"), "?")
	end := path.Ext(rest)
	if end != ".csv" && end != ".json" {
		end = "/"
	}
	segments := strings.Split(strings.TrimSuffix(rest, end), "/")
	if !slices.Contains(words.Tags(), segments[0]) {
		return address
	}
	if query != "" {
		segments = append(segments, "?"+query)
	}
	for i, segment := range segments {
		if !plainSegment.MatchString(segment) {
			segments[i] = fmt.Sprintf("_%.12x", sha256.Sum256([]byte(segment)))
		}
	}
	return s.opts.Base + "/" + strings.Join(segments, "/") + end
}

// MetaPolicy returns the content security policy for a meta element, which can't forbid framing.
func (*visit) MetaPolicy() string {
	return strings.Replace(contentSecurityPolicy, "frame-ancestors 'none'; ", "", 1)
}

// load moves the body of a download into memory.
func (a *response) load() (err error) {
	body, _ := a.compressed()
	a.gzipped, err = io.ReadAll(body)
	a.close()
	a.spool = nil
	return err
}

// body returns the uncompressed body.
func (a *response) body() []byte {
	z, err := gzip.NewReader(bytes.NewReader(a.gzipped))
	if err != nil {
		panic(err) // newResponse compressed it
	}
	b, _ := io.ReadAll(z)
	return b
}
