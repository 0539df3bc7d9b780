package observatory

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/table"
)

// pages collects the replies of a register that answers in parts. Joined with newlines they are
// one file, which package table reads as one table.
type pages struct {
	options table.Options

	data  []byte
	count int // of pages
	rows  int
	total int    // the rows promised, or 0
	sign  string // the key by which the first page promised more
	shape string // of the first page
	seen  map[[sha256.Size]byte]bool

	window *window // nil unless the service is ArcGIS
}

// add takes in the reply to a request for asked. It returns the address of the next page, or nil
// if the register is complete.
func (p *pages) add(asked *url.URL, r *reply) (*url.URL, error) {
	p.count++
	if p.count == 1 {
		p.data = r.data
	}
	link := nextLink(r.header)
	total := totalIn(r.header)
	paged := p.count > 1 || link != "" || total > 0 || socrataPath.MatchString(asked.Path) || ngsiPath.MatchString(asked.Path)
	if !paged && !bytes.HasPrefix(bytes.TrimLeft(r.data, "\ufeff \t\r\n"), []byte("{")) {
		return nil, nil // Only a JSON object has room to promise more.
	}
	t, err := table.Read(r.data, p.options)
	if err != nil && !paged {
		return nil, nil // The importer knows more of the file, and says what is wrong with it.
	}
	if err == nil && p.count > 1 && shapeOf(t) != p.shape {
		err = errors.New("it is not a part of the table on the first page")
	}
	if err != nil {
		return nil, fmt.Errorf("%w; the reply begins: %s", err, startOf(r.data))
	}
	more := cmp.Or(t.More, &table.More{})
	switch {
	case more.Sign == "remark":
		return nil, fmt.Errorf("%w: %s", ErrOverpass, startOf([]byte(t.Meta["remark"])))
	case more.Total > opendatasoftMost && opendatasoftPath.MatchString(asked.Path):
		return nil, fmt.Errorf("%w, and this list has %d", ErrRecordsLimit, more.Total)
	case p.count == 1 && strings.HasSuffix(more.Sign, "exceededTransferLimit"):
		p.window = new(window)
	}
	if t, err = p.join(asked, r.data, t); err != nil {
		return nil, err
	}
	rows, err := p.check(t, cmp.Or(more.Total, total))
	if err != nil {
		return nil, err
	}
	p.sign, link = cmp.Or(p.sign, more.Sign), cmp.Or(more.Next, link)
	// A "count" may be that of one page, so it can't overrule a link as a total does.
	reached := p.total > 0 && p.rows >= p.total && (link == "" || !strings.HasSuffix(p.sign, "count"))
	switch {
	case p.window != nil && t.More != nil && link == "":
		return advance(asked, "resultOffset", p.window.step()), nil
	case rows == 0 && p.rows < p.total:
		return nil, fmt.Errorf("the pages end after %d of the %d rows that the register promises", p.rows, p.total)
	case rows == 0 || reached:
		return nil, nil
	case link != "":
		return resolveLink(r.address, link)
	case socrataPath.MatchString(asked.Path) && t.More == nil && p.total == 0:
		return nextAtSocrata(asked, rows)
	case ngsiPath.MatchString(asked.Path) && t.More == nil && p.total == 0:
		return nextAtNGSI(asked, rows), nil
	case t.More == nil && p.rows >= p.total:
		return nil, nil
	}
	return p.byOffset(asked, t, rows)
}

// join adds what is new in a page to the file, and returns the table of that. t is that of the whole page.
func (p *pages) join(asked *url.URL, page []byte, t *table.Table) (_ *table.Table, err error) {
	fresh := page
	if p.window != nil {
		if fresh, err = p.window.trim(asked, page, t); err == nil && !bytes.Equal(fresh, page) {
			t, err = table.Read(fresh, p.options)
		}
	}
	if p.count > 1 {
		p.data = append(append(p.data, '\n'), fresh...)
	}
	return t, err
}

// startOf returns the beginning of a reply on one line. It may hold the server's reason for failing.
func startOf(data []byte) string {
	const longest = 300
	text := strings.Join(strings.Fields(strings.ToValidUTF8(string(data[:min(len(data), longest)]), "")), " ")
	text = strings.Map(func(r rune) rune {
		if !unicode.IsGraphic(r) {
			return -1
		}
		return r
	}, text)
	if len(data) > longest {
		text += "…"
	}
	return cmp.Or(text, "(it is empty)")
}

// totalHeader matches the headers that count all rows, such as X-Total-Count, X-WP-Total and Fiware-Total-Count.
var totalHeader = lazy.Regexp(`(?i)^(\w+-)?(wp-|pagination-)?(total(-?(count|items|results|records|elements))?|results-count)$`)

// totalIn returns the number of rows that a reply's headers promise, or 0.
func totalIn(header http.Header) int {
	rows, all, _ := strings.Cut(header.Get("Content-Range"), "/")
	if strings.HasPrefix(rows, "bytes") {
		all = ""
	}
	total, _ := strconv.Atoi(all)
	for name := range header {
		if n, err := strconv.Atoi(header.Get(name)); err == nil && totalHeader.MatchString(name) {
			total = max(total, n)
		}
	}
	return total
}

// check counts the rows of a page, and returns an error unless it continues the pages before it.
func (p *pages) check(t *table.Table, total int) (rows int, err error) {
	rows = len(t.Rows)
	for _, left := range t.Left {
		if t.Container != "csv" || left.Why == table.Total { // The register counts these as rows.
			rows++
		}
	}
	if p.count == 1 {
		p.shape, p.seen = shapeOf(t), map[[sha256.Size]byte]bool{}
	}
	if p.total > 0 && total > 0 && total != p.total {
		return 0, fmt.Errorf("the register went from %d to %d rows while it was read", p.total, total)
	}
	p.rows, p.total = p.rows+rows, cmp.Or(p.total, total)
	if p.rows > table.MaxRows || p.total > table.MaxRows {
		return 0, fmt.Errorf("the register has more rows than the limit of %d for one reading", table.MaxRows)
	}
	if repeated := p.repeated(t); repeated > 0 && (repeated == len(t.Rows) || hasIDs(t)) {
		return 0, errors.New("it repeats rows of an earlier page, so others may be missing; " +
			"give an address that has all rows at once, or has them in a fixed order")
	}
	return rows, nil
}

// repeated counts the rows that an earlier page had too.
func (p *pages) repeated(t *table.Table) (n int) {
	sums := make([][sha256.Size]byte, len(t.Rows))
	for i, row := range t.Rows {
		var cells []string
		for column, text := range row.All() {
			// GOV.UK ranks the same row anew for each request.
			if head := t.Columns[column].Head; head != "es_score" {
				cells = append(cells, head+"\x00"+text)
			}
		}
		slices.Sort(cells)
		sums[i] = sha256.Sum256([]byte(strings.Join(cells, "\x00")))
		if p.seen[sums[i]] {
			n++
		}
	}
	for _, sum := range sums {
		p.seen[sum] = true
	}
	return n
}

// hasIDs reports whether the service numbers its rows. Elsewhere two rows may well be equal.
func hasIDs(t *table.Table) bool {
	return t.Container != "csv" && len(t.Meta) > 0 && slices.ContainsFunc(t.Columns, func(c table.Column) bool {
		return slices.Contains([]string{"id", "_id", "feature.id", "objectid", "fid", "link"}, strings.ToLower(c.Head))
	})
}

// shapeOf is equal for the pages of one table, and different for an error page among them.
func shapeOf(t *table.Table) string {
	if t.Container == "csv" {
		return fmt.Sprint(t.Columns)
	}
	for _, list := range t.Sheets {
		if list.Used {
			return "the list " + list.Name
		}
	}
	return fmt.Sprint("an object: ", len(t.Meta) > 0)
}

// byOffset returns the next address of a service that promises more and gives no link. If the guess
// is wrong, the service fails or repeats a page, and there is no reading.
func (p *pages) byOffset(asked *url.URL, t *table.Table, rows int) (*url.URL, error) {
	query := asked.Query()
	_, saysStart := t.Meta["start"]
	numbered, number := pageParameter(query, t)
	switch {
	case saysStart || p.sign == "nhits" || query.Has("start") || strings.HasSuffix(asked.Path, "/search.json"): // GOV.UK, Opendatasoft 1
		return advance(asked, "start", rows), nil
	case strings.Contains(strings.ToLower(asked.RawQuery), "service=wfs"):
		return advance(asked, "startIndex", rows), nil
	case numbered != "":
		return withParameter(asked, numbered, strconv.Itoa(number+1)), nil
	case strings.HasSuffix(p.sign, "list_total_count") && rangePath.MatchString(asked.Path):
		return nextRange(asked, rows), nil
	case strings.Contains(p.sign, "@"): // OData, and so SensorThings
		return advance(asked, "$skip", rows), nil
	case strings.Contains(strings.ToLower(p.sign[strings.LastIndex(p.sign, ".")+1:]), "page") && !strings.Contains(strings.ToLower(p.sign), "next"):
		return withParameter(asked, "page", "2"), nil // The service counts pages.
	case p.total > 0: // OGC API Features, CKAN, Opendatasoft 2
		return advance(asked, "offset", rows), nil
	}
	return nil, fmt.Errorf("its %q says that rows are missing, and it has no link to them; give an address that has all rows", p.sign)
}

// pageName matches the parameters that number a page.
var pageName = lazy.Regexp(`(?i)^page_?(no|num|number|index)?$`)

// pageParameter returns the parameter that numbers the pages and its value, or "". If the address
// has none, the reply may name it, as those of data.go.kr do with pageNo.
func pageParameter(query url.Values, t *table.Table) (name string, number int) {
	for _, name := range slices.Sorted(maps.Keys(query)) {
		if n, err := strconv.Atoi(query.Get(name)); err == nil && pageName.MatchString(name) {
			return name, n
		}
	}
	for _, key := range slices.Sorted(maps.Keys(t.Meta)) {
		name := key[strings.LastIndex(key, ".")+1:]
		if n, err := strconv.Atoi(t.Meta[key]); err == nil && pageName.MatchString(name) && !query.Has("offset") {
			return name, n
		}
	}
	return "", 0
}

// advance returns the address with n added to a parameter.
func advance(address *url.URL, name string, n int) *url.URL {
	before := 0
	for written, values := range address.Query() {
		if strings.EqualFold(written, name) {
			name = written
			before, _ = strconv.Atoi(values[0])
		}
	}
	return withParameter(address, name, strconv.Itoa(before+n))
}

// withParameter sets one parameter, and leaves the others as they are written.
func withParameter(address *url.URL, name, value string) *url.URL {
	parts := slices.DeleteFunc(strings.Split(address.RawQuery, "&"), func(part string) bool {
		key, _, _ := strings.Cut(part, "=")
		key, _ = url.QueryUnescape(key)
		return part == "" || key == name
	})
	next := *address
	next.RawQuery = strings.Join(append(parts, name+"="+value), "&")
	return &next
}

// resolveLink returns the address that a page's link names.
func resolveLink(page *url.URL, link string) (*url.URL, error) {
	next, err := page.Parse(link)
	if err != nil || next.Scheme != "http" && next.Scheme != "https" {
		return nil, errors.New("its link to the next page is no web address")
	}
	if page.Scheme == "https" { // A service behind a proxy often does not know that it has https.
		next.Scheme = "https"
	}
	return escaped(*next), nil
}

var (
	linkValue = regexp.MustCompile(`<([^>]*)>((?:[^,"]|"[^"]*")*)`)
	linkRel   = regexp.MustCompile(`(?i);\s*rel\s*=\s*("[^"]*"|[^;\s]*)`)
)

// nextLink returns the link with rel=next among the Link headers (RFC 8288), or "".
func nextLink(header http.Header) string {
	for _, link := range linkValue.FindAllStringSubmatch(strings.Join(header.Values("Link"), ","), -1) {
		rel := linkRel.FindStringSubmatch(link[2])
		if rel != nil && slices.Contains(strings.Fields(strings.ToLower(strings.Trim(rel[1], `"`))), "next") {
			return link[1]
		}
	}
	return ""
}
