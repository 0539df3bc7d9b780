package table

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// An envelope is a JSON object, taken apart into its lists and the scalars around them.
type envelope struct {
	lists []list
	meta  map[string]string
	next  string // the link in links[rel=next]
}

type list struct {
	path  string
	value value
}

var (
	// rowsKey matches the keys under which services put their rows.
	rowsKey = lazy.Regexp(`(?i)(^|\.)(results?|features|elements|items|records|rows|data|values?|` +
		`content|entries|hits|docs|objects|list|(hydra:)?member|_embedded\.[^.]+)$`)
	// asideKey matches the keys of lists that describe the rows or the reply.
	asideKey = lazy.Regexp(`(?i)(^|\.)(_?links|fields|columns|aggregates|aggregations|facets|facet_groups|` +
		`errors?|warnings|messages|meta|metadata|@context|crs|sort|suggested_\w+|(hydra:)?search\.(hydra:)?mapping)(\.|$)`)
)

func readJSON(text []byte, opt Options) (*Table, error) {
	docs, err := documents(text)
	if err != nil {
		return nil, err
	}
	if docs[0].isList() {
		return readLists(docs, opt)
	}
	first, err := openEnvelope(docs[0])
	if err != nil {
		return nil, err
	}
	chosen, sheets, err := first.choose(docs, opt)
	if err != nil {
		return nil, err
	}
	if chosen == nil {
		return readRecords(docs, first)
	}
	last := first
	pages := []value{chosen.value}
	for n, doc := range docs[1:] {
		if last, err = openEnvelope(doc); err != nil {
			return nil, err
		}
		i := slices.IndexFunc(last.lists, func(l list) bool { return l.path == chosen.path })
		if i >= 0 {
			pages = append(pages, last.lists[i].value)
		} else if !strings.HasPrefix(chosen.path, "_embedded.") || doc.get("_links") == nil {
			// Only HAL leaves the list out of an empty page.
			return nil, fmt.Errorf("page %d of the JSON has no list %q as the first has, but: %s",
				n+2, chosen.path, clip(string(doc[:min(len(doc), 400)])))
		}
	}
	t, count, err := readPages(pages, docs[0], chosen.path, opt)
	if err != nil {
		return nil, err
	}
	for i := range sheets {
		if sheets[i].Used {
			sheets[i].Rows = len(t.Rows)
		}
	}
	t.Sheets = sheets
	t.Meta = first.meta
	t.CRS = findCRS(first.meta, t.CRS)
	t.More = last.more(chosen.path, count, first)
	return t, nil
}

// readLists reads documents that are lists: each a page of rows, or each one line of a grid.
func readLists(docs []value, opt Options) (*Table, error) {
	for n, doc := range docs {
		if !doc.isList() {
			return nil, fmt.Errorf("page %d of the JSON is no list as the first is, but: %s",
				n+1, clip(string(doc[:min(len(doc), 400)])))
		}
	}
	if first := docs[0].first(); len(docs) > 1 && first != nil && !first.isList() && !first.isObject() {
		t, err := readGrid(nil, slices.Values(docs), opt)
		if err != nil {
			return nil, err
		}
		t.Container = "jsonl"
		return t, nil
	}
	t, _, err := readPages(docs, nil, "", opt)
	return t, err
}

// readRecords reads documents that are each one row.
func readRecords(docs []value, first *envelope) (*Table, error) {
	t, err := readObjects(slices.Values(docs), nil, "")
	if err != nil {
		return nil, err
	}
	if len(docs) == 1 {
		t.Meta = first.meta
		t.CRS = findCRS(first.meta, t.CRS)
	} else if t.Container == "json" {
		t.Container = "jsonl"
	}
	return t, nil
}

// readPages reads the items of lists as one table, and returns their number too.
func readPages(pages []value, doc value, path string, opt Options) (*Table, int, error) {
	count := 0
	items := func(yield func(value) bool) {
		count = 0
		for _, page := range pages {
			for item := range page.items() {
				count++
				if !yield(item) {
					return
				}
			}
		}
	}
	if !pages[0].first().isList() || holdsObjects(pages[0]) {
		t, err := readObjects(items, doc, path)
		if err == nil && t.Container == "arcgis" {
			err = t.applyLegends(arcGISLegends(doc), opt)
		}
		return t, count, err
	}
	t, err := readGrid(headsBeside(doc), items, opt)
	return t, count, err
}

func holdsObjects(v value) bool {
	for item := range v.items() {
		if item.isObject() {
			return true
		}
	}
	return false
}

// headsBeside returns the heads of a list of lists, where the envelope has them, as pandas, CKAN
// and Socrata write it.
func headsBeside(doc value) []string {
	for _, columns := range []value{doc.get("columns"), doc.get("fields"), doc.get("meta").get("view").get("columns")} {
		var heads []string
		for c := range columns.items() {
			for _, key := range []string{"name", "id"} {
				if name := c.get(key); name != nil {
					c = name
				}
			}
			heads = append(heads, string(c.text()))
		}
		if heads != nil {
			return heads
		}
	}
	return nil
}

// readGrid reads a list of lists like a sheet. Heads that the envelope gives are its line 0.
func readGrid(heads []string, items func(func(value) bool), opt Options) (*Table, error) {
	s := &sheet{}
	var p packer
	line := 0
	if heads != nil {
		for col, head := range heads {
			p.add(col, []byte(head))
		}
		line++
		s.add(&p, line, false)
		opt.HeaderRow = line
	}
	for item := range items {
		line++
		if !item.isList() {
			p.countLine()
			s.left = append(s.left, Left{Line: line, Why: NotAnObject, Text: clip(string(item))})
		} else {
			col := 0
			for cell := range item.items() {
				p.add(col, appendInline(nil, cell))
				col++
			}
			s.add(&p, line, false)
		}
		if p.err != nil {
			return nil, p.err
		}
	}
	t, err := fromSheet(s, opt)
	if err != nil {
		return nil, err
	}
	if heads != nil {
		t.HeaderRow = 0
		for i := range t.Rows {
			t.Rows[i].Line--
		}
		for i := range t.Left {
			t.Left[i].Line--
		}
	}
	t.Container = "json"
	return t, nil
}

func openEnvelope(doc value) (*envelope, error) {
	e := &envelope{meta: map[string]string{}}
	return e, e.walk(doc, "")
}

func (e *envelope) walk(object value, prefix string) error {
	seen := map[string]bool{}
	for key, v := range object.members() {
		path := prefix + string(key)
		if seen[path] {
			return repeatedKey(path)
		}
		seen[path] = true
		if len(e.meta)+len(e.lists) > MaxColumns || len(seen) > MaxColumns || len(path) > maxHead {
			return errColumns
		}
		switch {
		case v.isObject():
			if err := e.walk(v, path+"."); err != nil {
				return err
			}
		case !v.isList():
			e.meta[path] = string(tidy(v.text()))
		case strings.HasSuffix(path, "links"):
			e.next = cmp.Or(nextLink(v), e.next)
		default:
			e.lists = append(e.lists, list{path, v})
		}
	}
	return nil
}

// nextLink returns the link to the next page. OGC API Features has one for each format.
func nextLink(links value) (href string) {
	best := -1
	for link := range links.items() {
		format, _, _ := strings.Cut(strings.ToLower(string(link.get("type").text())), ";")
		rank := slices.Index([]string{"", "application/json", "application/geo+json"}, strings.TrimSpace(format))
		if strings.Contains(format, "json") {
			rank = max(rank, 0)
		}
		if link.get("rel").is("next") && rank >= best {
			href, best = string(link.get("href").text()), rank
		}
	}
	return href
}

func repeatedKey(path string) error {
	return fmt.Errorf("the key %q stands twice in one object, so one value would be lost; remove one", clip(path))
}

// A candidate is a list that may hold the rows.
type candidate struct {
	list
	rows, known int
	heads       []string
}

func (e *envelope) candidates(opt Options) []*candidate {
	var found []*candidate
	for _, l := range e.lists {
		first := l.value.first()
		usual := rowsKey.MatchString(l.path)
		isRows := holdsObjects(l.value) || first.isList() && usual ||
			first == nil && (usual || !strings.Contains(l.path, "."))
		if l.path != opt.Sheet && (!isRows || asideKey.MatchString(l.path)) {
			continue
		}
		c := &candidate{list: l}
		for item := range l.value.items() {
			c.rows++
			if c.rows <= headerSearch {
				c.heads = appendKeys(c.heads, item, "")
			}
		}
		c.known = countKnown(c.heads, opt)
		found = append(found, c)
	}
	return found
}

// appendKeys adds the dotted keys of an object that heads lacks, leaving out its lists of objects.
func appendKeys(heads []string, object value, prefix string) []string {
	for key, v := range object.members() {
		head := prefix + string(key)
		switch {
		case len(heads) > 200 || len(head) > maxHead:
			return heads
		case head == "properties" || head == "attributes":
			heads = appendKeys(heads, v, "")
		case v.isObject():
			heads = appendKeys(heads, v, head+".")
		case !v.first().isObject() && !slices.Contains(heads, head):
			heads = append(heads, head)
		}
	}
	return heads
}

func countKnown(heads []string, opt Options) int {
	n := 0
	for _, head := range heads {
		if opt.knows(head) {
			n++
		}
	}
	return n
}

// choose returns the list that holds the rows, or nil if the documents themselves are the rows.
func (e *envelope) choose(docs []value, opt Options) (*list, []Sheet, error) {
	all := e.candidates(opt)
	left := all
	if opt.Sheet != "" && len(all) > 0 {
		var paths []string
		for _, c := range all {
			paths = append(paths, c.path)
		}
		i := indexOfName(paths, opt.Sheet)
		if i < 0 {
			return nil, nil, fmt.Errorf("the JSON has no list %q; choose one of %q as the sheet", opt.Sheet, paths)
		}
		left = all[i : i+1]
	} else if len(all) == 0 || e.isRecord(docs, all, opt) {
		return nil, nil, nil
	}
	most := slices.MaxFunc(left, func(a, b *candidate) int { return a.known - b.known }).known
	left = narrow(left, func(c *candidate) bool { return c.path == "features" })
	left = narrow(left, func(c *candidate) bool { return !clearlyMore(most, c.known) })
	left = narrow(left, func(c *candidate) bool { return c.rows > 0 })
	left = narrow(left, func(c *candidate) bool { return c.rows == 0 && rowsKey.MatchString(c.path) })
	if len(left) > 1 && left[0].rows > 0 {
		err := &AmbiguousError{Setting: "sheet"}
		for _, c := range left {
			err.Readings = append(err.Readings, Reading{c.path, clip(strings.Join(c.heads, ", "))})
		}
		return nil, nil, err
	}
	var sheets []Sheet
	for _, c := range all {
		if c.rows > 0 || c == left[0] {
			sheets = append(sheets, Sheet{Name: c.path, Rows: c.rows, Used: c == left[0]})
		}
	}
	return &left[0].list, sheets, nil
}

// isRecord reports whether the object is itself a row, whose lists are some of its fields.
func (e *envelope) isRecord(docs []value, lists []*candidate, opt Options) bool {
	if docs[0].get("type").is("Feature") {
		return true
	}
	own := countKnown(appendKeys(nil, docs[0], ""), opt)
	inner, longest, usual := 0, 0, false
	for _, c := range lists {
		inner = max(inner, c.known)
		longest = max(longest, c.rows)
		usual = usual || rowsKey.MatchString(c.path)
	}
	switch {
	case usual && (own < 3 || !clearlyMore(own, inner)), longest > headerSearch && len(docs) == 1:
		return false
	case len(docs) > 1:
		return own >= inner && !e.hasPagingKey(lists)
	case longest == 0:
		return own > 1 || own == 1 && len(lists) > 1 || e.meta["error"] != ""
	}
	return own > inner && (own > 1 || longest == 1) && (inner < 2 || clearlyMore(own, inner))
}
