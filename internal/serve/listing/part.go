package listing

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
)

// maxOffset is the last row at which a part may begin.
const maxOffset = 1_000_000

// The errors of a Part that names no rows.
var (
	ErrNumber   = errors.New("the part's number is not a whole number")
	ErrBookmark = errors.New("the bookmark is malformed")
	ErrNoPart   = errors.New("the list has no such part")
)

// Part says which rows of a list a reader asks for, and in which form.
type Part struct {
	Format   string // the ending of a file, such as ".csv"; empty for a page
	Size     int    // the most rows; at least 1
	Number   string // the parameter "page", from 1; empty for the first
	Bookmark string // the parameter "seen", from the link in the part before
	IsFixed  bool   // the list never changes, so its links need no bookmark

	// IsWhole asks for all rows, whatever Size is. More than FileRows give ErrLong, unless IsLong
	// says that the reader has the time for them.
	IsWhole, IsLong bool

	Bookmarks *paging.Memory
	// Release frees the bodies that the rows so far were made from.
	Release func()
	// Link returns the list's address with pairs of name and value replaced. An empty value removes one.
	Link func(params ...string) string
	// Absolute adds the site's scheme and host to an address. It leaves an empty one empty.
	Absolute func(address string) string
}

// A Fetcher returns up to limit rows and the number of all. If the list can change, it chooses them with paging.Take.
type Fetcher[T any] func(cursor *paging.Cursor, offset, limit int) ([]T, int, error)

// Fetch returns the rows of a part, and a list without items that describes it. pinned are pairs of
// name and value with which the next part is of the same list, though a default has changed.
func Fetch[T any](p Part, fetch Fetcher[T], pinned ...string) ([]T, *List, error) {
	if p.IsWhole {
		return fetchWhole(p, fetch)
	}
	number, err := p.number()
	if err != nil {
		return nil, nil, err
	}
	offset, l := (number-1)*p.Size, &List{}
	cursor, err := p.Bookmarks.Open(p.Bookmark, offset)
	if err != nil {
		return nil, nil, ErrBookmark
	}
	var rows []T
	goesOn := true
	for goesOn && len(rows) < p.Size {
		if len(rows) > 0 {
			p.Release()
		}
		more, total, err := fetch(cursor, offset+len(rows), min(p.Size-len(rows), index.MaxLimit))
		if err != nil {
			return nil, nil, err
		}
		if cursor.Lost { // Repeated rows do less harm than missing ones, or than a link that fails.
			number, offset, l.Restarted = 1, 0, true
			cursor, _ = p.Bookmarks.Open("", 0)
			continue
		}
		rows, l.Total = append(rows, more...), total
		goesOn = len(more) > 0 && (cursor.Left || offset+len(rows) < total)
	}
	if number > 1 && len(rows) == 0 && !cursor.Marked { // With a bookmark, the last rows have gone meanwhile.
		return nil, nil, ErrNoPart
	}
	l.To = min(offset+len(rows), l.Total)
	l.From = min(l.To-len(rows)+1, l.To)
	if number == 2 {
		l.Previous = p.Link("page", "")
	} else if number > 2 {
		l.Previous = p.Link("page", strconv.Itoa(number-1))
	}
	if goesOn {
		next := []string{"page", strconv.Itoa(number + 1)}
		if !p.IsFixed {
			next = slices.Concat(next, pinned, []string{"seen", cursor.Bookmark()})
		}
		l.Next = p.Link(next...)
	}
	return rows, l, nil
}

// Take is like Fetch for rows that are already in memory. For a feed it returns all of them, because
// only their items tell which are the newest. OrderFeed then takes the part.
func Take[T any](p Part, all []T, key func(T) paging.Key, pinned ...string) ([]T, *List, error) {
	if p.Format == ".atom" {
		return all, &List{Total: len(all), feedPart: &p}, nil
	}
	return Fetch(p, InMemory(all, key), pinned...)
}

// InMemory returns the fetcher of rows that are in the right order for every format.
func InMemory[T any](all []T, key func(T) paging.Key) Fetcher[T] {
	return func(cursor *paging.Cursor, offset, limit int) ([]T, int, error) {
		return paging.Take(cursor, all, offset, limit, key), len(all), nil
	}
}

// Told returns a fetcher that puts the rows of another into words, a few at a time.
func Told[T any](fetch Fetcher[T], tell func([]T) ([]Item, error)) Fetcher[Item] {
	return func(cursor *paging.Cursor, offset, limit int) ([]Item, int, error) {
		rows, total, err := fetch(cursor, offset, limit)
		if err != nil {
			return nil, 0, err
		}
		items, err := tell(rows)
		return items, total, err
	}
}

func (p Part) number() (int, error) {
	n, err := strconv.ParseInt(cmp.Or(p.Number, "1"), 10, 32)
	if err != nil || n < 0 {
		return 0, ErrNumber
	}
	if n == 0 || int(n) > maxOffset/p.Size {
		return 0, ErrNoPart
	}
	return int(n), nil
}
