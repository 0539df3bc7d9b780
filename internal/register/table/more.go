package table

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// A sign is a link to a next page, or a total that is larger than the number of rows. It may stand
// beside the list, beside any object around it, or in one of the objects that services use for
// paging. See signName for how its key is matched.
var (
	// namespace matches what vocabularies put before a word, as in hydra:next and @iot.count.
	namespace    = lazy.Regexp(`(^|\.)(@\w+\.|odata\.|\w+:|@)`)
	pagingObject = lazy.Regexp(`^((meta|metadata|page|paging|pagination|pageinfo|properties|info|links|d|view|head|header)\.)*`)
	// totalKey matches a word for counting, with or without words for the rows. The sum of something
	// else, such as total_bytes, is no sign.
	totalKey  = lazy.Regexp(`^(` + rowWords + `)*(total|totcnt|count|cnt|matched|found)(total|count|cnt|\.value|` + rowWords + `)*$|^nhits$`)
	sureTotal = lazy.Regexp(`tot|matched|found|nhits`)
	nextKey   = lazy.Regexp(`^next(page)?(\.href|\.id|url|uri|link)?$`)
	linkKey   = lazy.Regexp(`(href|url|uri|link)$`)
	flagKey   = lazy.Regexp(`^(exceededtransferlimit|has(more|next|nextpage)|truncated|incompleteresults)$`)
	// tokenKey names the next page without a link.
	tokenKey = lazy.Regexp(`^next(cursor|token|pagetoken|offset)$`)
	// Some services count pages, and not rows.
	pagesKey = lazy.Regexp(`^(totalpages|lastpage|pagecount|numpages|nbpages|pages)$`)
	pageKey  = lazy.Regexp(`^(page|currentpage|pagenumber|pageno)$`)
)

// rowWords matches what services call their rows, and their number.
const rowWords = `(list|item|row|record|result|element|feature|hit|object|num|number|of)s?|entries|entities`

// signName returns a key as the patterns take it: in small letters, and without _ and -, namespaces,
// paging objects and the objects around the list at path. The list's own name becomes "rows".
func signName(key, path string) string {
	around := path[:strings.LastIndex(path, ".")+1]
	own := path[len(around):]
	for !strings.HasPrefix(key, around) {
		around = around[:strings.LastIndex(around[:len(around)-1], ".")+1]
	}
	name := key[len(around):]
	if annotation, ok := strings.CutPrefix(name, own+"@"); ok { // OData says so of a list that is not the reply itself.
		name = "@" + annotation
	}
	plain := strings.NewReplacer("_", "", "-", "")
	name = plain.Replace(strings.ToLower(namespace.ReplaceAllString(name, "$1")))
	name = pagingObject.ReplaceAllString(name, "")
	if own = plain.Replace(strings.ToLower(own)); own != "" && slices.Contains([]string{"total" + own, own + "total", own + "count"}, name) {
		return strings.Replace(name, own, "rows", 1)
	}
	return name
}

// signs is what one page says about the rest of its table.
type signs struct {
	total                     int
	totalKey, nextKey, cutKey string
	next                      string
	page, pages               int
	pagesKey                  string
}

func (e *envelope) signs(path string) signs {
	s := signs{next: e.next}
	if e.next != "" {
		s.nextKey = "links"
	}
	for _, key := range slices.Sorted(maps.Keys(e.meta)) {
		text := e.meta[key]
		name := signName(key, path)
		n, err := strconv.Atoi(text)
		switch {
		case text == "" || text == "false":
		case totalKey.MatchString(name):
			if err == nil && (n > s.total || s.totalKey == "") {
				s.total, s.totalKey = n, key
			}
		case pagesKey.MatchString(name) && err == nil:
			s.pages, s.pagesKey = n, key
		case pageKey.MatchString(name) && err == nil:
			s.page = n
		case nextKey.MatchString(name) && (strings.ContainsAny(text, "/?") || linkKey.MatchString(name)):
			s.next, s.nextKey = text, key
		case flagKey.MatchString(name) && text == "true",
			(nextKey.MatchString(name) || tokenKey.MatchString(name)) && text != "0",
			name == "offset" && err != nil, // Airtable's cursor
			key == "remark" && strings.Contains(text, "runtime error"):
			s.cutKey = key
		}
	}
	return s
}

// hasPagingKey reports whether the first of several documents says that one of its lists goes on.
func (e *envelope) hasPagingKey(lists []*candidate) bool {
	_, hasNext := e.meta["next"]
	return hasNext || slices.ContainsFunc(lists, func(c *candidate) bool {
		s := e.signs(c.path)
		return s.nextKey != "" || s.cutKey != "" || s.total > c.rows && s.totalKey != "count"
	})
}

// more tells from the last page e whether rows are missing after count items.
func (e *envelope) more(path string, count int, first *envelope) *More {
	s := e.signs(path)
	if s.totalKey == "" {
		// Some services count only for the first page.
		before := first.signs(path)
		s.total, s.totalKey = before.total, before.totalKey
	}
	// A "count" may be that of the page, so it can't overrule a link as a total does.
	reached := s.totalKey != "" && count >= s.total && s.total >= 0 && sureTotal.MatchString(signName(s.totalKey, path))
	switch {
	case s.total > count:
		return &More{Total: s.total, Next: s.next, Sign: s.totalKey}
	case s.cutKey != "":
		return &More{Next: s.next, Sign: s.cutKey}
	case s.next != "" && !reached && !e.isEmptyPage(path):
		return &More{Next: s.next, Sign: s.nextKey}
	case s.pages > max(s.page, 1) && (s.page > 0 || e == first) && !reached && !e.isEmptyPage(path):
		return &More{Sign: s.pagesKey}
	}
	return nil
}

// isEmptyPage reports the end of a service that links to a next page for ever.
func (e *envelope) isEmptyPage(path string) bool {
	return slices.ContainsFunc(e.lists, func(l list) bool { return l.path == path && l.value.first() == nil })
}
