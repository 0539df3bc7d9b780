package observatory

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Errors after which another address is the way on.
var (
	ErrRobots       = errors.New("robots.txt does not allow reading")
	ErrQueryLimit   = errors.New("the reply fills the LIMIT of its $query, so rows may be missing")
	ErrRecordsLimit = errors.New("an Opendatasoft portal gives at most 10,000 rows in pages")
	ErrOverpass     = errors.New("the Overpass server gave up before the end of the list")
)

// Numbers of rows.
const (
	// UsualLimit is what Socrata gives unless it is asked for more.
	UsualLimit       = 1000
	socrataMost      = 50_000 // in one reply of its API 2.0
	opendatasoftMost = 10_000
	arcGISPage       = 2000 // of a layer with the usual settings
	ngsiUsual        = 20   // what a FIWARE broker gives unless it is asked for more
	ngsiMost         = 1000 // in one reply of NGSI v2
)

var (
	// socrataPath matches the addresses at which Socrata cuts a reply without saying so.
	socrataPath = lazy.Regexp(`/(resource|api/id)/[a-z0-9]{4}-[a-z0-9]{4}(\.(csv|json|geojson))?$|^/resource/[\w-]+\.(csv|json|geojson)$`)
	// ngsiPath matches those at which a FIWARE broker does so.
	ngsiPath = lazy.Regexp(`/(v2|ngsi-ld/v1)/entities/?$`)
	// rangePath matches an address of Seoul's open data, which names its first and last row.
	rangePath        = lazy.Regexp(`(?i)^(.*/json/[^/]+/)(\d{1,9})/(\d{1,9})(/.*)?$`)
	queryLimit       = lazy.Regexp(`(?i)\blimit\s+(\d+)(\s+offset\s+\d+)?\s*$`)
	opendatasoftPath = lazy.Regexp(`/api/(records/1\.0/search|(explore/)?v2[.\d]*/catalog/datasets/[^/]+/records)/?$`)
	overpassCSV      = lazy.Regexp(`(?i)(\[|%5B)out(:|%3A)csv`)
	// unescaped matches what a browser escapes in a pasted query.
	unescaped = lazy.Regexp(`[^!-~]|["<>]`)
)

// IsOverpassCSV reports whether the source asks Overpass for CSV, which does not tell of a timeout.
func (s Source) IsOverpassCSV() bool { return overpassCSV.MatchString(s.From) }

func escaped(address url.URL) *url.URL {
	address.RawQuery = unescaped.ReplaceAllStringFunc(address.RawQuery, url.PathEscape)
	return &address
}

// firstPage returns the address to ask first. Socrata keeps the order of rows between two requests
// only if it is asked for one. It takes no option beside $query, so that is read in one piece.
func firstPage(source *url.URL) *url.URL {
	source = escaped(*source)
	switch query := source.Query(); {
	case !socrataPath.MatchString(source.Path):
	case query.Has("$query") && !queryLimit.MatchString(query.Get("$query")):
		return withParameter(source, "$query", url.QueryEscape(fmt.Sprint(query.Get("$query"), " LIMIT ", socrataMost)))
	case !slices.ContainsFunc([]string{"$order", "$group", "$query"}, query.Has):
		return withParameter(source, "$order", ":id")
	}
	return source
}

// nextAtSocrata returns the address that follows a reply with so many rows, or nil.
func nextAtSocrata(asked *url.URL, rows int) (*url.URL, error) {
	if match := queryLimit.FindStringSubmatch(asked.Query().Get("$query")); match != nil {
		if rows >= UsualLimit && match[1] == strconv.Itoa(rows) {
			return nil, fmt.Errorf("%w after row %d", ErrQueryLimit, rows)
		}
		return nil, nil
	}
	limit, _ := strconv.Atoi(asked.Query().Get("$limit"))
	// A server may give fewer than $limit. One that gives more is no Socrata.
	if limit = cmp.Or(limit, UsualLimit); rows < min(limit, UsualLimit) || rows > limit {
		return nil, nil
	}
	return advance(asked, "$offset", rows), nil
}

// nextAtNGSI returns the address that follows a reply with so many rows, or nil.
func nextAtNGSI(asked *url.URL, rows int) *url.URL {
	limit, _ := strconv.Atoi(asked.Query().Get("limit"))
	// A broker may give fewer than its limit. One that gives more is none.
	if most := cmp.Or(limit, ngsiUsual); rows < min(most, ngsiUsual) || rows > most {
		return nil
	}
	if limit == 0 && !strings.Contains(asked.Path, "/ngsi-ld/") { // There each broker has a maximum of its own.
		asked = withParameter(asked, "limit", strconv.Itoa(ngsiMost))
	}
	return advance(asked, "offset", rows)
}

// nextRange returns an address that fits rangePath, with both its rows moved on.
func nextRange(asked *url.URL, rows int) *url.URL {
	m := rangePath.FindStringSubmatch(asked.Path)
	first, _ := strconv.Atoi(m[2]) // The pattern has checked the digits.
	last, _ := strconv.Atoi(m[3])
	next := *asked
	next.Path, next.RawPath = fmt.Sprintf("%s%d/%d%s", m[1], first+rows, last+rows, m[4]), ""
	return &next
}

// window follows the pages of ArcGIS. Under a spatial filter it cuts a page from candidates and drops
// some afterwards, so a page can be short or empty while more follow. A page is also short if the
// server gives fewer than it was asked for, and nothing tells the two apart. So the offset never
// moves further than a page is known to reach, and what then comes twice is dropped.
type window struct {
	last    []json.RawMessage // the features of the page before
	largest int               // of all pages
	moved   int               // the offset, since the last page with a new feature
}

// step returns how far the offset can move without passing a row.
func (w *window) step() int { return cmp.Or(len(w.last), w.largest, 1) }

// trim returns a reply without the features with which a short page before it ended. t is its table.
func (w *window) trim(asked *url.URL, data []byte, t *table.Table) ([]byte, error) {
	var page struct{ Features json.RawMessage }
	var features []json.RawMessage
	if err := cmp.Or(json.Unmarshal(bytes.TrimPrefix(data, []byte("\ufeff")), &page), json.Unmarshal(page.Features, &features)); err != nil {
		return nil, fmt.Errorf("reading its features: %w", err)
	}
	isSame := func(a, b json.RawMessage) bool { return bytes.Equal(a, b) }
	twice := min(len(w.last), len(features))
	for !slices.EqualFunc(w.last[len(w.last)-twice:], features[:twice], isSame) {
		twice--
	}
	size, _ := strconv.Atoi(asked.Query().Get("resultRecordCount"))
	isFiltered := asked.Query().Get("geometry") != ""
	if isFiltered {
		size = cmp.Or(size, arcGISPage)
	}
	w.moved += w.step()
	w.last, w.largest = features, max(w.largest, len(features))
	overlaps := twice > 0 && w.moved < max(size, w.largest)
	if twice < len(features) {
		w.moved = 0
	}
	switch {
	case overlaps && hasIDs(t):
		rest, err := json.Marshal(features[twice:])
		return bytes.Replace(data, page.Features, rest, 1), err
	case overlaps && isFiltered:
		return nil, errors.New("its rows have no ids, and some may have come twice; add outFields=* to the address")
	}
	return data, nil
}
