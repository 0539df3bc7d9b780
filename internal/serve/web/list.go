package web

import (
	"slices"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Rows in one part of a long list.
const (
	pageRows = 20
	feedRows = 50
	fileRows = 2000
	// A workbook is meant to hold the whole list. This many rows are written well within timeout.
	workbookRows = 10_000
	// Few GIS programs follow the link to a next part, so one part holds the places of a large city.
	featureRows = 20_000
)

// maxOffset is the last row at which a part may begin.
const maxOffset = 1_000_000

// list is the rows of a page as data. Each format of export.go writes it.
type list struct {
	columns []string
	later   []string // further columns; in CSV they follow "url", so that none changes its place
	leading []string // the columns with which a workbook begins
	items   []item
	dated   bool           // it is also offered as a calendar
	tally   *tally         // nil: it has no chart
	extra   map[string]any // further keys of the JSON file
	about   []words.Phrase // set for a workbook: what the list is, its source and its date

	Meant *suggestion // nil: the list is no search that found little

	// These are set for a list that comes in parts.
	Total, From, To int
	Previous, Next  string // addresses
	restarted       bool   // the reader asked for a later part, and gets the first; see paging.Cursor.Lost
}

// item is one row of a list.
type item struct {
	id      string // changes whenever a feed reader should show the item again
	link    link
	summary words.Phrase
	updated time.Time // zero: see dateItems
	rests   basis     // what dates an item that has no time of its own
	cells   []any     // one for each column, and each of later: a string, a number, a bool or nil
	event   *event    // nil: it is in no calendar
}

// size returns the number of rows in the whole list.
func (l *list) size() int { return max(l.Total, len(l.items)) }

// lead moves the leading columns of the list's table to the front.
func (l *list) lead(columns []string, rows [][]any) {
	for to, name := range l.leading {
		from := slices.Index(columns, name)
		moveForward(columns, from, to)
		for _, row := range rows {
			moveForward(row, from, to)
		}
	}
}

func moveForward[T any](s []T, from, to int) {
	moved := s[from]
	copy(s[to+1:], s[to:from])
	s[to] = moved
}

// Long reports whether the list needs more than one file.
func (l *list) Long() bool { return l.Total > fileRows }

// fetcher returns up to limit rows and the number of all. If the list can change, it chooses them with paging.Take.
type fetcher[T any] func(cursor *paging.Cursor, offset, limit int) ([]T, int, error)

// paginate returns the part of a list that the parameters "page" and "seen" name, and a list without items that describes it.
// pinned are pairs of name and value with which the next part is of the same list, though a default has changed.
func paginate[T any](v *visit, fetch fetcher[T], pinned ...string) ([]T, *list, error) {
	size := pageRows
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
	offset, l := (number-1)*size, &list{}
	cursor, err := v.site.bookmarks.Open(v.bookmark, offset)
	if err != nil {
		return nil, nil, v.badValue("seen", v.bookmark)
	}
	var rows []T
	goesOn := true
	for goesOn && len(rows) < size {
		if len(rows) > 0 {
			v.view.Release() // The rows so far hold no bodies.
		}
		more, total, err := fetch(cursor, offset+len(rows), min(size-len(rows), index.MaxLimit))
		if err != nil {
			return nil, nil, err
		}
		if cursor.Lost { // Repeated rows do less harm than missing ones, or than a link that fails.
			number, offset, l.restarted = 1, 0, true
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
		if !v.Archived() { // An archive never changes.
			next = slices.Concat(next, pinned, []string{"seen", cursor.Bookmark()})
		}
		l.Next = v.sameQuery(v.path+v.format, next...)
	}
	return rows, l, nil
}

// paginateSlice is like paginate for rows that are already in memory.
func paginateSlice[T any](v *visit, all []T, key func(T) paging.Key, pinned ...string) ([]T, *list, error) {
	return paginate(v, func(cursor *paging.Cursor, offset, limit int) ([]T, int, error) {
		return paging.Take(cursor, all, offset, limit, key), len(all), nil
	}, pinned...)
}
