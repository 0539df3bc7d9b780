package web

import (
	"cmp"
	"context"
	"net/http"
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
	"github.com/cityproof/cityproof/internal/serve/manners"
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

// visit is one request. Templates use its exported fields and methods.
type visit struct {
	*words.Language
	AsOf  string // the day that the reader asked for; empty: today
	Day   string // AsOf, or else Today
	Today string

	site       *Site
	route      *route
	negotiated bool       // the language comes from Accept-Language
	path       string     // escaped; without base, language and format
	args       []string   // the segments that the route's stars match
	format     string     // a key of formats; empty: HTML
	clicked    bool       // a person has opened a feed in a browser
	framed     bool       // the slim variant of the page; see framed.go
	query      url.Values // the route's parameters, without empty values
	bookmark   string     // the parameter "seen", which only the link to a next part may carry

	unknown       []manners.Parameter // the other parameters, which the answer names
	lastPublished time.Time           // of the newest revision; only in feeds and calendars

	charged         map[string][]*index.Record // see findingsAbout
	report, earlier *rulebook.Report           // see route.prepare; earlier is of the day that the board compares with
	marks           []rulebook.Mark
	scoresAsked     bool // the user of a command has asked for scores; see Scored
	provisional     bool // the accounts are behind the index, so the response must not be kept

	view       *index.View // valid while the route builds its page
	behind     bool        // see index.View.IsBehind
	members    map[string]index.City
	totals     map[string]index.Totals // only on the pages that call loadTotals
	registered map[string]string       // members' ids by their names in the registry, in lower case; see nameOwner
	unsigned   bool                    // the page is a preview, which must leave nothing out

	origins

	pastMonths   []rulebook.TrendDay // see loadTrend
	hasTrend     bool
	trendPending bool // they are still being counted, so the response must not be kept

	year *YearReport // see prepareYear

	group group // only on the pages that call chooseGroup

	lookedUp map[string]index.Organisation // by the id or name that was asked for; see lookUp
}

// newVisit parses a request. Even with an error it returns a visit that can show that error.
func (s *Site) newVisit(r *http.Request) (*visit, error) {
	today := s.opts.Now().UTC().Format(time.DateOnly)
	v := &visit{site: s, Day: today, Today: today, query: url.Values{}}
	v.locate(strings.TrimPrefix(r.URL.EscapedPath(), s.opts.Base), r.Header.Get("Accept-Language"))
	return v, v.parseQuery(r.URL.RawQuery)
}

// IsPage reports whether a city's site answers at an escaped path below Options.Base.
func IsPage(city, escaped string) bool {
	v := &visit{site: &Site{opts: Options{City: city}, routes: routes()}}
	v.locate(escaped, "")
	if v.route != nil && strings.HasPrefix(v.route.pattern, "/records/*/*/*") {
		return isRecordKey(strings.Join(v.args[:3], "/"))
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
	case !isDay(day):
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

func isDay(s string) bool {
	_, err := time.Parse(time.DateOnly, s)
	return err == nil
}

// date returns the start of the day that is shown.
func (v *visit) date() time.Time {
	t, _ := time.Parse(time.DateOnly, v.Day)
	return t
}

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
	err := v.site.index.Read(ctx, v.AsOf, func(view *index.View) (err error) {
		v.view, v.behind = view, view.IsBehind(ctx)
		if err := v.loadMembers(ctx); err != nil {
			return err
		}
		if err := v.loadOrigins(ctx); err != nil {
			return err
		}
		first, err := v.view.FirstDay(ctx)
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
		p, err = v.build(ctx)
		if err == nil && v.format == ".atom" && p.List != nil {
			err = v.dateItems(ctx, p.List.items)
		}
		return err
	})
	var out *response
	switch {
	case err != nil:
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
	out.provisional = v.provisional || v.trendPending
	return out, nil
}
