package index

import (
	"context"
	"slices"
)

// lastTryKey is a key of Index.perLog. It is the text of a search.
type lastTryKey string

// lastTry is what a search found when it was last tried.
type lastTry struct {
	example int64 // one of its records, or 0

	day      string
	erasures uint64
	entries  int // of all logs
}

// Fruitful returns those of some fixed texts that find a record. It is for a page that offers them
// as searches, and that can't afford to try them all after each write. So a text that found nothing
// is tried again only on the next day, or when the logs have grown by a fiftieth. For an
// earlier day it returns none.
func (v *View) Fruitful(ctx context.Context, texts []string) (fruitful []string, err error) {
	if !v.IsToday() {
		return nil, nil
	}
	now := lastTry{day: v.Day, erasures: v.x.erased.Load(), entries: value[int](ctx, v.conn, "SELECT ifnull(sum(entries), 0) FROM city")}

	tries := map[string]lastTry{}
	var examples []int64
	for _, text := range texts {
		kept, _ := v.x.perLog.Load(lastTryKey(text))
		if try, ok := kept.(lastTry); ok && try.day == now.day && try.erasures == now.erasures {
			tries[text] = try
			examples = append(examples, try.example)
		}
	}
	slices.Sort(examples)
	standing := v.ids(ctx, &sieve{upto: numberOf(v.upto), searches: true, hitRows: v.rowsHaving(ctx, examples, nil)})

	for _, text := range texts {
		try, isKept := tries[text]
		growth := now.entries - try.entries
		isStillBarren := isKept && try.example == 0 && growth >= 0 && 50*growth < try.entries
		if !isStillBarren && !slices.Contains(standing, try.example) {
			ids, err := v.IDs(ctx, Query{Text: text})
			if err != nil {
				return nil, err
			}
			if try = now; len(ids) > 0 {
				try.example = ids[len(ids)-1]
			}
			if v.x.dir != "" { // as in inState
				v.x.perLog.Store(lastTryKey(text), try)
			}
		}
		if try.example != 0 {
			fruitful = append(fruitful, text)
		}
	}
	return fruitful, v.err
}
