package web

import (
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// maxOffset is the last row at which a part may begin.
const maxOffset = 1_000_000

// fetcher returns up to limit rows and the number of all. If the list can change, it chooses them with paging.Take.
type fetcher[T any] func(cursor *paging.Cursor, offset, limit int) ([]T, int, error)

// paginate returns the part of a list that the parameters "page" and "seen" name, and a list without items that describes it.
// pinned are pairs of name and value with which the next part is of the same list, though a default has changed.
func paginate[T any](v *visit, fetch fetcher[T], pinned ...string) ([]T, *listing.List, error) {
	size := listing.PageRows
	if v.format != "" {
		size = formats[v.format].rows
	}
	number, err := v.number("page", 1)
	if err != nil {
		return nil, nil, err
	}
	if number < 1 || number > maxOffset/size {
		return nil, nil, v.notFound("pages.error.page")
	}
	offset, l := (number-1)*size, &listing.List{}
	cursor, err := v.site.bookmarks.Open(v.bookmark, offset)
	if err != nil {
		return nil, nil, v.badValue("seen", v.bookmark)
	}
	var rows []T
	goesOn := true
	for goesOn && len(rows) < size {
		if len(rows) > 0 {
			v.View.Release() // The rows so far hold no bodies.
		}
		more, total, err := fetch(cursor, offset+len(rows), min(size-len(rows), index.MaxLimit))
		if err != nil {
			return nil, nil, err
		}
		if cursor.Lost { // Repeated rows do less harm than missing ones, or than a link that fails.
			number, offset, l.Restarted = 1, 0, true
			cursor, _ = v.site.bookmarks.Open("", 0)
			continue
		}
		rows, l.Total = append(rows, more...), total
		goesOn = len(more) > 0 && (cursor.Left || offset+len(rows) < total)
	}
	if number > 1 && len(rows) == 0 && !cursor.Marked { // With a bookmark, the last rows have gone meanwhile.
		return nil, nil, v.notFound("pages.error.page")
	}
	l.To = min(offset+len(rows), l.Total)
	l.From = min(l.To-len(rows)+1, l.To)
	if number == 2 {
		l.Previous = v.HereAs(v.format)
	} else if number > 2 {
		l.Previous = v.sameQuery(v.path+v.format, "page", strconv.Itoa(number-1))
	}
	if goesOn {
		next := []string{"page", strconv.Itoa(number + 1)}
		if !v.Archived { // An archive never changes.
			next = slices.Concat(next, pinned, []string{"seen", cursor.Bookmark()})
		}
		l.Next = v.sameQuery(v.path+v.format, next...)
	}
	return rows, l, nil
}

// paginateSlice is like paginate for rows that are already in memory.
func paginateSlice[T any](v *visit, all []T, key func(T) paging.Key, pinned ...string) ([]T, *listing.List, error) {
	return paginate(v, func(cursor *paging.Cursor, offset, limit int) ([]T, int, error) {
		return paging.Take(cursor, all, offset, limit, key), len(all), nil
	}, pinned...)
}
