package web

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/yearly"
)

// route is one page of the site.
type route struct {
	pattern string // a star matches one segment
	menu    string // the entry of the menu that it belongs to
	build   func(*visit, context.Context) (*page, error)
	params  []string // besides as_of, by and seen
	// prepare runs the rules that the page needs. It comes before build, which must not wait while it holds a view of the index.
	prepare func(*visit, context.Context) error
}

func routes() []route {
	search := append([]string{"q", "order", "page"}, recordFilters...)
	period := []string{"since", "until", "city", "organisation", "region", "organisation_kind", "status", "register", "page"}
	return []route{
		{"/", "", (*visit).home, nil, nil},
		{searchPattern, "", showSearch, []string{"q"}, nil},
		{"/new", menuChanges, (*visit).whatIsNew, append([]string{"what", "kind", "first_reading", "update"}, period...), nil},
		{"/changes", menuChanges, (*visit).changes, append([]string{"effect", "field", "record", "party"}, period...), nil},
		{"/records", menuSystems, (*visit).records, search, nil},
		{"/records/*/*/*", menuSystems, (*visit).record, []string{"revision"}, (*visit).prepareRecord},
		{"/records/*/*/*/revisions", menuSystems, (*visit).revisions, []string{"entry", "page"}, nil},
		{placesPattern, menuSystems, (*visit).recordPlaces, []string{"revision", "page", "q"}, nil},
		{complaintsPattern, menuSystems, (*visit).complaints, []string{"ticket", "received", "page"}, nil},
		{startPattern, menuSystems, (*visit).startingPoint, nil, nil},
		{signPattern, menuSystems, (*visit).sign, nil, nil},
		{describe.SharedPattern, menuSystems, listShared, []string{"page"}, nil},
		{describe.SharedPattern + "/*", menuSystems, showSameName, []string{reportsParam}, nil},
		{describe.SharedPattern + "/descriptions/*", menuSystems, showSameDescription, []string{reportsParam}, nil},
		{"/erased", menuSystems, (*visit).erased, []string{"city", "erasure", "page"}, nil},
		{"/map", menuMap, (*visit).siteMap, append([]string{"bbox", "zoom", "record", "revision", "around"}, search...), nil},
		{"/undeclared", menuMap, (*visit).undeclared, []string{"city", "organisation", "answer", "verdict", "bbox", "page"}, nil},
		{"/services", menuSystems, (*visit).services, search, nil},
		{"/cities", menuCities, (*visit).cities, []string{"region", "size", "q", "letter", "page"}, nil},
		{"/cities/*", menuCities, (*visit).city, nil, nil},
		{askedPattern, menuCities, showAsked, nil, (*visit).needReport},
		{badgePattern, menuCities, (*visit).badge, nil, (*visit).needReport},
		{"/compare", menuCities, (*visit).compare, []string{"city", "organisation"}, (*visit).wantReport},
		{"/organisations", menuSystems, (*visit).organisations, []string{"q", "organisation_kind", "region", "role", "order", "page"}, nil},
		{"/organisations/*", menuSystems, (*visit).organisation, search, nil},
		{"/who-uses-what", menuSystems, (*visit).whoUsesWhat, []string{"term", "answer", "organisation", "region", "size", "organisation_kind", "q", "page"}, nil},
		{duties.AsksPattern, menuPromises, showPromises, []string{"ask", "region", "size", "q", "page"}, (*visit).needReport},
		{"/commitments", menuPromises, listCommitments, []string{"city", "state", "since", "until", "page"}, (*visit).needReport},
		{"/overdue", menuPromises, (*visit).overdue, append([]string{"due", "rule"}, search...), (*visit).needReport},
		{"/board", menuPromises, (*visit).board, []string{"since", "region", "size"}, (*visit).prepareBoard},
		{"/reports", menuPromises, (*visit).reports, []string{"year", "region", "size"}, nil},
		{yearly.SummaryPattern, menuPromises, showYear, []string{"year", "table"}, prepareYear},
		{duties.PoliciesPattern, menuPromises, showPolicies, []string{"policy", "region", "size"}, preparePolicies},
		{"/findings", menuPromises, (*visit).findings, []string{"city", "page"}, (*visit).needReport},
		{"/scores", menuPromises, (*visit).scores, []string{"principle", "city", "rule", "about", "region", "size", "q", "page"}, (*visit).prepareScores},
		{duties.TrendPattern, menuPromises, (*visit).scoreTrend, []string{"city", "region", "size"}, (*visit).prepareTrend},
		{"/rules", menuPromises, (*visit).rules, nil, (*visit).needReport},
		{rulePattern, menuPromises, (*visit).rule, []string{"city", "about", "page"}, (*visit).prepareRule},
		{"/verify", menuAbout, (*visit).verify, nil, nil},
		{"/about", menuAbout, (*visit).about, nil, nil},
	}
}

// match reports whether an escaped path fits the route, and returns the segments that its stars match.
func (r *route) match(path string) (args []string, ok bool) {
	if strings.Count(path, "/") != strings.Count(r.pattern, "/") {
		return nil, false
	}
	segments := strings.Split(path, "/")
	for i, want := range strings.Split(r.pattern, "/") {
		segment, err := url.PathUnescape(segments[i])
		if err != nil || want != "*" && want != segment {
			return nil, false
		}
		if want == "*" {
			args = append(args, segment)
		}
	}
	return args, true
}

// longAddress returns the page that a short address stands for. People type these from signs, so case does not matter.
func (v *visit) longAddress() (string, bool) {
	key, ok := strings.CutPrefix(strings.ToLower(v.path), "/r/")
	if !ok && strings.Contains(key, "@") {
		key, ok = strings.CutPrefix(key, "/records/")
	}
	if !ok {
		return "", false
	}
	at, query := address.Read(key), url.Values{}
	if at.Subject.IsZero() || at.Page != "" || strings.Count(key, "/") > 2 {
		return "", false
	}
	if at.City = cmp.Or(at.City, v.site.opts.City); at.Revision > 0 {
		query.Set("revision", fmt.Sprint(at.Revision))
	}
	prefix := v.Base
	if !v.negotiated {
		prefix += "/" + v.Tag()
	}
	return prefix + "/records/" + at.Key() + v.QueryString(query), at.City != ""
}
