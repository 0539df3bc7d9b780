package desk

import (
	"context"
	"sync"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
)

// scratchKey is all that a scratch is opened with.
type scratchKey struct{ book, day, city, since string }

// spare is the scratch of the last preview. SQLite takes several times as long to compile the rule
// book as a preview takes to run it, so the next preview uses the same statements.
var spare struct {
	sync.Mutex // guards both fields, and the use of the scratch
	key        scratchKey
	scratch    *index.Scratch
}

// withScratch calls f with an empty index in memory, in which a city has been a member since a day.
func withScratch(ctx context.Context, book *rulebook.Book, day, city, since string, f func(*index.Scratch) error) (err error) {
	spare.Lock()
	defer spare.Unlock()
	s, key := spare.scratch, scratchKey{book.Hash, day, city, since}
	spare.scratch = nil
	if s != nil && spare.key != key {
		s.Close()
		s = nil
	}
	if s == nil {
		if s, err = book.Open(ctx, day, city, since); err != nil {
			return err
		}
	}
	s.Facets = false
	if err := f(s); err != nil { // A query that was cut off may have left entries behind.
		s.Close()
		return err
	}
	spare.key, spare.scratch = key, s
	return nil
}
