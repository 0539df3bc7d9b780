package listing

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
)

// ErrLong says that a whole list has more than FileRows, and that its Part has no IsLong.
var ErrLong = errors.New("the list is too long for an ordinary turn")

// Rows is like Fetch for a list of any length. Of a long whole list it returns only the first
// items, which the caller must put into List.Items. An Export fetches the others while it writes,
// and keeps none of them, so fetch must stay usable until then.
func Rows(p Part, fetch Fetcher[Item], pinned ...string) ([]Item, *List, error) {
	if !p.IsWhole || !p.IsLong {
		return Fetch(p, fetch, pinned...)
	}
	items, l, rest, err := openWhole(p, fetch)
	if err == nil {
		l.rest = rest
	}
	return items, l, err
}

// fetchWhole returns all rows of a list.
func fetchWhole[T any](p Part, fetch Fetcher[T]) ([]T, *List, error) {
	rows, l, rest, err := openWhole(p, fetch)
	if err != nil {
		return nil, nil, err
	}
	rows = slices.Clip(rows) // They may be a part of the caller's slice.
	err = rest(func(more []T) error {
		rows = append(rows, more...)
		return nil
	})
	return rows, l, err
}

// batches gives rows to use, some at a time, until there is an error.
type batches[T any] func(use func([]T) error) error

// openWhole returns the first rows of a list, and the way to all others.
func openWhole[T any](p Part, fetch Fetcher[T]) ([]T, *List, batches[T], error) {
	cursor := paging.Whole()
	rows, total, err := fetch(cursor, 0, index.MaxLimit)
	if err != nil {
		return nil, nil, nil, err
	}
	if total > FileRows && !p.IsLong {
		return nil, nil, nil, ErrLong
	}
	begun := len(rows)
	return rows, &List{Total: total, From: min(1, total), To: total}, func(use func([]T) error) error {
		for at := begun; at < total; {
			p.Release()
			more, _, err := fetch(cursor, at, index.MaxLimit)
			if err != nil {
				return err
			}
			if len(more) == 0 {
				return fmt.Errorf("the list ends after %d of its %d rows", at, total)
			}
			if err := use(more); err != nil {
				return err
			}
			at += len(more)
		}
		return nil
	}, nil
}

// each calls use for every item of the list, also for those that Rows has left to fetch.
func (l *List) each(use func(Item) error) error {
	useAll := func(items []Item) error {
		for _, it := range items {
			if err := use(it); err != nil {
				return err
			}
		}
		return nil
	}
	if err := useAll(l.Items); err != nil || l.rest == nil {
		return err
	}
	return l.rest(useAll)
}

// Amend lets change alter the list's items: now those that it holds, and the others when they are fetched.
func (l *List) Amend(change func([]Item) error) error {
	if rest := l.rest; rest != nil {
		l.rest = func(use func([]Item) error) error {
			return rest(func(items []Item) error {
				if err := change(items); err != nil {
					return err
				}
				return use(items)
			})
		}
	}
	return change(l.Items)
}
