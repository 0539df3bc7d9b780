package web

import (
	"cmp"
	"context"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/serve/yearly"
)

// Limits of a query string.
const (
	maxValues     = 24  // of all parameters together
	maxValueChars = 200 // the longest name of an organisation
)

// everywhere holds the parameters that every route reads, besides as_of.
var everywhere = []string{"by"}

// single holds the parameters that take one value, as as_of does. A second must not be dropped unseen.
var single = []string{"q", "order", "page", "seen", "since", "until", "what", "due", "revision", "entry", "bbox", "zoom", "around"}

// visit is one request. Templates use its exported fields and methods. Code that needs neither the
// address nor the format is a function that takes the Reader or the Review.
type visit struct {
	*describe.Reader
	*duties.Review // of the same reader

	site       *Site
	route      *route
	allowance  *allowance // nil outside Site.answer
	negotiated bool       // the language comes from Accept-Language
	path       string     // escaped; without base, language and format
	args       []string   // the segments that the route's stars match
	format     string     // a key of formats; empty: HTML
	clicked    bool       // a person has opened a feed in a browser
	framed     bool       // the slim variant of the page; see framed.go
	query      url.Values // the route's parameters, without empty values
	bookmark   string     // the parameter "seen", which only the link to a next part may carry

	spool  *index.Spool // nil unless the answer is a download
	rest   func()       // lets publishers go first between two steps of a download
	pinned []string     // pairs of name and value that the page's files need in order to have the page's rows
	cut    words.Phrase // says that the list lacks rows, or is nil

	unknown       []manners.Parameter // the other parameters, which the answer names
	lastPublished time.Time           // of the newest revision; only in feeds and calendars

	earlier     *rulebook.Report // of the day that the board compares with; see route.prepare
	marks       []rulebook.Mark
	year        *yearly.Report
	signed      *duties.SignedScorecard
	provisional bool // the accounts are behind the index, so the response must not be kept
	behind      bool // see index.View.IsBehind

	contents     index.Contents
	townContents index.Contents // see siteTown
	compared     index.Compared
	Groups       groupFilters // only on the pages that call chooseGroup

	listCounts map[string][]index.Count // see describe.TableOptions.Counts
}

// newVisit parses an address. Even with an error it returns a visit that can show that error.
func (s *Site) newVisit(u *url.URL, acceptLanguage string) (*visit, error) {
	o := &s.opts
	today := o.Now().UTC().Format(time.DateOnly)
	all := &struct { // A cached page should cost one allocation for the three.
		visit  visit
		reader describe.Reader
		review duties.Review
	}{reader: describe.Reader{Register: s.register(), Day: today, Today: today}}
	v := &all.visit
	all.review.Reader = &all.reader
	*v = visit{Reader: &all.reader, Review: &all.review, site: s, query: url.Values{}}
	v.locate(strings.TrimPrefix(u.EscapedPath(), o.Base), acceptLanguage)
	return v, v.parseQuery(u.RawQuery)
}

func (s *Site) register() describe.Register {
	o := &s.opts
	return describe.Register{
		Index: s.index, City: o.City, Root: o.Root, Policy: o.Policy, Losses: o.Losses, Roster: o.Roster, Fork: o.Fork, Now: o.Now,
		Served: o.Root == nil && o.Desks != "", Privacy: o.Look.Privacy, Mirrors: o.Mirrors,
		Base: o.Base, Archived: s.archived, IsTrial: o.Trial != nil, StagedFork: o.StagedFork,
	}
}

// IsPage reports whether a city's site answers at an escaped path below Options.Base.
func IsPage(city, escaped string) bool {
	v := &visit{Reader: &describe.Reader{}, site: &Site{opts: Options{City: city}, routes: routes()}}
	v.locate(escaped, "")
	if v.route != nil && strings.HasPrefix(v.route.pattern, "/records/*/*/*") {
		return describe.IsRecordKey(strings.Join(v.args[:3], "/"))
	}
	return v.isKnownPath()
}

// isKnownPath reports whether the path is that of a route, a short address or an asset.
func (v *visit) isKnownPath() bool {
	_, isShort := v.longAddress()
	return v.route != nil || isShort || v.asset() != nil
}

// locate finds the language, the format and the route of an escaped path below Options.Base.
func (v *visit) locate(escaped, acceptLanguage string) {
	s, rest := v.site, strings.Trim(escaped, "/")
	if tag, after, _ := strings.Cut(rest, "/"); words.In(tag).Tag() == tag {
		v.Language, rest = words.In(tag), after
	} else {
		v.Language, v.negotiated = words.Match(acceptLanguage), true
	}
	if _, ok := formats[path.Ext(rest)]; ok {
		v.format = path.Ext(rest)
	}
	v.path = "/" + strings.TrimSuffix(rest, v.format)
	v.locateFrame()
	for i := range s.routes {
		if args, ok := s.routes[i].match(v.path); ok {
			v.route, v.args = &s.routes[i], args
		}
	}
	if name := sitemapName.FindStringSubmatch(v.path + v.format); name != nil && v.negotiated {
		v.route, v.args = &sitemapRoute, name[1:]
		v.Language, v.negotiated = words.English(), false
	}
}

func (v *visit) parseQuery(raw string) error {
	all, err := url.ParseQuery(raw)
	if err != nil {
		return v.badRequest("pages.error.query")
	}
	var known []string
	if v.route != nil {
		known = slices.Concat(v.route.params, everywhere)
		if slices.Contains(known, "page") {
			known = append(known, "seen")
		}
		v.unknown = manners.Unknown(all, append(known, "as_of")...)
	}
	days := slices.Compact(slices.DeleteFunc(slices.Clone(all["as_of"]), func(day string) bool { return day == "" }))
	switch day := cmp.Or(days...); {
	case len(days) > 1:
		return v.badRequest("search.error.several", "name", "as_of")
	case day == "" || day == v.Today || day == v.LatestDay():
	case !rulebook.IsDay(day):
		return v.badRequest("pages.error.date", "name", "as_of")
	case day > v.Today:
		return v.badRequest("pages.error.future")
	default:
		v.AsOf, v.Day = day, day
	}
	if v.route == nil {
		return v.notFound("pages.error.address")
	}
	count := 0
	for _, name := range known {
		for _, value := range all[name] {
			value = strings.TrimSpace(value)
			count++
			if count > maxValues || utf8.RuneCountInString(value) > maxValueChars ||
				!utf8.ValidString(value) || strings.ContainsFunc(value, unicode.IsControl) {
				return v.badRequest("pages.error.query")
			}
			if value != "" && !slices.Contains(v.query[name], value) {
				v.query.Add(name, value)
			}
		}
	}
	if v.framed && v.query.Has("by") { // A chart has a frame of its own, as .embed.
		return v.notFound("pages.error.address")
	}
	for _, name := range single {
		if len(v.query[name]) > 1 {
			return v.badRequest("search.error.several", "name", name)
		}
	}
	v.bookmark = v.Param("seen")
	v.query.Del("seen")
	_, err = v.number("entry", 0)
	return err
}

// LatestDay returns the last day that a reader may ask for. East of UTC it is already that day for a
// part of Today, so it means the same as Today.
func (v *visit) LatestDay() string { return rulebook.AddDays(v.Today, 1) }

// Param returns the first value of a parameter.
func (v *visit) Param(name string) string { return v.query.Get(name) }

// number returns a parameter that is a whole number, or fallback if it is absent.
func (v *visit) number(name string, fallback int) (int, error) {
	n, err := strconv.ParseInt(cmp.Or(v.Param(name), strconv.Itoa(fallback)), 10, 32)
	if err != nil || v.query.Has(name) && n < 0 {
		return 0, v.badValue(name, v.Param(name))
	}
	return int(n), nil
}

// part returns the part of a list that the address asks for.
func (v *visit) part() listing.Part {
	release := v.View.Release
	if v.spool != nil {
		release = func() {
			v.View.Release()
			v.rest()
		}
	}
	return listing.Part{
		IsWhole: isWhole(v.format) && !v.query.Has("page"), IsLong: v.spool != nil,
		Format: v.format, Size: cmp.Or(formats[v.format].rows, listing.PageRows),
		Number: v.Param("page"), Bookmark: v.bookmark, IsFixed: v.Archived,
		Bookmarks: &v.site.bookmarks, Release: release, Absolute: v.absoluteOrNone,
		Link: func(params ...string) string { return v.sameQuery(v.path+v.format, params...) },
	}
}

// respond builds the route's page from one snapshot of the index, and then renders it.
func (v *visit) respond(ctx context.Context) (*response, error) {
	if v.route == &sitemapRoute {
		return v.sitemap(ctx)
	}
	if v.route.prepare != nil {
		if err := v.route.prepare(v, ctx); err != nil {
			return nil, err
		}
	}
	var p *page
	var out *response
	err := v.site.index.Read(ctx, v.AsOf, func(view *index.View) (err error) {
		v.View, v.behind = view, view.IsBehind(ctx)
		if !v.Lone() && v.Register.Roster != nil {
			view.Losses = v.Register.Roster().ComplaintLosses
		}
		if err := v.loadNames(ctx); err != nil {
			return err
		}
		if err := v.loadOrigins(ctx); err != nil {
			return err
		}
		if err := loadTownContents(ctx, v); err != nil {
			return err
		}
		first, err := v.View.FirstDay(ctx)
		if err != nil {
			return err
		}
		if v.AsOf != "" && v.AsOf < first {
			return v.notFound("pages.error.before", "date", v.Date(first))
		}
		if v.format == ".atom" || v.format == ".ics" {
			if v.lastPublished, err = view.LastPublished(ctx); err != nil {
				return err
			}
		}
		if p, err = v.build(ctx); err != nil {
			return err
		}
		if v.format == ".atom" && p.List != nil {
			return listing.OrderFeed(ctx, v.View, p.List, v.lastPublished)
		}
		if v.spool != nil && v.offers(p) { // Its later rows are still in the view.
			out, err = v.spoolList(p)
			return err
		}
		p.Tabs, err = tabsOf(ctx, v)
		return err
	})
	switch {
	case err != nil, out != nil:
	case v.format == "" && p.redirect != "":
		out = redirection(p.redirect)
	case v.format == "":
		out, err = v.render(p)
	case !v.offers(p):
		err = v.notFound("pages.error.no_list")
	case v.clicked:
		out, err = v.render(v.feedPage(p))
	default:
		out, err = v.export(p)
	}
	if err != nil {
		return nil, err
	}
	out.provisional = v.provisional || v.Past.Pending
	return out, nil
}
