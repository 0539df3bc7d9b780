package index

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/spelling"
)

// maxWords limits the words and phrases of a search.
const maxWords = 16

// found is the result of a search. All its ids are of revisions of any day, in ascending order.
type found struct {
	ids     []int64
	widened []int64 // those of ids that lack a typed term, and have another word for it
	terms   []foundTerm
}

// foundTerm is what ranks needs to know of one typed word or phrase.
type foundTerm struct {
	whole, parts []string // FTS5 queries
	written      []int64  // the revisions whose texts have it in any way
	shown        []int64  // those for which a list shows it as a whole word
	addressed    []int64  // those whose address it is

	// usualType is set if the term is a part of the label of the type that most systems have. Those
	// would drown the texts that have the word, so they count only if there is no such text.
	usualType string
	// inName says that the term is one of several words that name a technology. Its sense is known
	// then, so "number plate" does not look into "boilerplate".
	inName bool
	// technology is the watch term that it names, alone or with its neighbours.
	technology string

	isEveryday bool        // it was also searched in other languages
	others     []otherHits // the words that added something
}

// add notes some readings of the term, and the revisions that have them.
func (t *foundTerm) add(r spelling.Readings, ids []int64) {
	if len(ids) > 0 {
		t.whole = append(t.whole, anyOf(r.Whole, nil)...)
		t.written = union(t.written, ids)
		if r.Parts {
			t.parts = append(t.parts, anyOf(r.Compounds, r.Starts)...)
		}
	}
}

// matches returns the ids of the revisions, of any day, that fit all terms of a text. They are in
// ascending order, and the caller must not modify them.
func (v *View) matches(ctx context.Context, text string) ([]int64, error) {
	f, err := v.find(ctx, text)
	return f.ids, err
}

func (v *View) find(ctx context.Context, text string) (found, error) {
	var terms []spelling.Term
	tooLong := utf8.RuneCountInString(text) > maxName
	if !tooLong {
		terms = spelling.Parse(text)
	}
	if tooLong || len(terms) > maxWords {
		return found{}, fmt.Errorf("%w: search for at most %d words and %d characters", ErrBadQuery, maxWords, maxName)
	}
	return remember(v, "find "+text, func() (f found, size int) {
		known := v.wordList(ctx)
		f.terms = make([]foundTerm, len(terms))
		each := v.findShown(ctx, terms, f.terms)
		for i, term := range terms {
			r := known.Readings(term)
			if f.terms[i].inName {
				r.Compounds = nil
			}
			f.terms[i].add(r, v.written(ctx, r))
			if i > 0 { // One word that joins two terms counts for both.
				r = known.Joined(terms[i-1], term)
				ids := v.written(ctx, r)
				f.terms[i-1].add(r, ids)
				f.terms[i].add(r, ids)
			}
		}
		for i, t := range f.terms {
			each[i] = union(each[i], t.written)
			if t.usualType != "" && len(t.written) == 0 {
				each[i] = union(each[i], v.withAny(ctx, map[string][]string{"type": {t.usualType}}))
			}
		}
		v.widen(ctx, known, terms, f.terms, each)
		f.combine(each)
		return f, f.size()
	}), v.err
}

// combine finds the revisions that fit all terms. byTyped has those that each term finds by itself.
func (f *found) combine(byTyped [][]int64) {
	var typed []int64
	for i, t := range f.terms {
		ids := byTyped[i]
		for _, other := range t.others {
			ids = union(ids, other.added)
		}
		if i == 0 {
			f.ids = ids
			typed = byTyped[i]
		} else {
			f.ids = intersection(f.ids, ids)
			typed = intersection(typed, byTyped[i])
		}
	}
	f.widened = difference(f.ids, typed)
}

// size estimates the bytes of the result.
func (f *found) size() int {
	size := 8 * (len(f.ids) + len(f.widened))
	for _, t := range f.terms {
		size += 8*(len(t.written)+len(t.shown)) + 512*(len(t.whole)+len(t.parts))
		for _, other := range t.others {
			size += 8*len(other.added) + 512*len(other.queries)
		}
	}
	return size
}

// queriesOf returns FTS5 queries that together find all the readings.
func queriesOf(r spelling.Readings) []string {
	// A start finds the runs that begin with it, and reading their hits twice would double the time.
	runs := slices.DeleteFunc(slices.Concat(r.Whole, r.Compounds), func(run string) bool {
		return slices.ContainsFunc(r.Starts, func(start string) bool { return strings.HasPrefix(run, start) })
	})
	return anyOf(runs, r.Starts)
}

// written returns the revisions that have any of the readings in their body or in a list of sites.
func (v *View) written(ctx context.Context, r spelling.Readings) []int64 {
	queries := queriesOf(r)
	ids := v.lookUp(ctx, bodyText, queries)
	if value[bool](ctx, v.conn, "SELECT 1 FROM search_site_docsize LIMIT 1") {
		for _, l := range v.lookUp(ctx, siteText, queries) {
			ids = append(ids, list[int64](ctx, v.conn, "SELECT id FROM site_use WHERE list = ?", l)...)
		}
		slices.Sort(ids)
	}
	return slices.Compact(ids)
}

// anyOf returns FTS5 queries that together find some runs of tokens, and some whose last token may
// go on. FTS5 looks at every branch of an OR for every row, so each query has only a few.
func anyOf(runs, starts []string) (queries []string) {
	const branches = 16
	var phrases []string
	for _, start := range starts {
		phrases = append(phrases, `"`+start+`"*`)
	}
	for _, run := range runs {
		phrases = append(phrases, `"`+run+`"`)
	}
	for some := range slices.Chunk(phrases, branches) {
		queries = append(queries, strings.Join(some, " OR "))
	}
	return queries
}

// lookUp returns the rows of a table that fit any of the queries, in ascending order.
func (v *View) lookUp(ctx context.Context, t textTable, queries []string) (ids []int64) {
	for _, query := range queries {
		// One long value passes the driver several times as fast as many rows.
		joined := value[string](ctx, v.conn, "SELECT group_concat(rowid, ' ') FROM "+string(t)+"(?)", query)
		ids = slices.Grow(ids, strings.Count(joined, " ")+1)
		for number := range strings.FieldsSeq(joined) {
			id, err := strconv.ParseInt(number, 10, 64)
			v.fail(err)
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// union returns the numbers that either of two ascending lists has. It may return one of the lists.
func union(a, b []int64) []int64 {
	if len(a) == 0 {
		return b
	}
	if len(b) == 0 {
		return a
	}
	out := make([]int64, 0, max(len(a), len(b)))
	for len(a) > 0 && len(b) > 0 {
		next := min(a[0], b[0])
		out = append(out, next)
		if a[0] == next {
			a = a[1:]
		}
		if b[0] == next {
			b = b[1:]
		}
	}
	return append(append(out, a...), b...)
}

// intersection returns the numbers that both of two ascending lists have.
func intersection(a, b []int64) (out []int64) {
	for _, id := range a {
		for len(b) > 0 && b[0] < id {
			b = b[1:]
		}
		if len(b) > 0 && b[0] == id {
			out = append(out, id)
		}
	}
	return out
}

// difference returns the numbers of an ascending list that another lacks.
func difference(a, b []int64) (out []int64) {
	for _, id := range a {
		for len(b) > 0 && b[0] < id {
			b = b[1:]
		}
		if len(b) == 0 || b[0] != id {
			out = append(out, id)
		}
	}
	return out
}

// What one term adds to the rank of a revision. Only its best way of fitting counts.
const (
	partOfText = -1 - iota
	wordOfCaption
	wordOfText
	partOfName
	wordOfName
	ownAddress
)

// afterTyped is added to the rank of a revision that lacks a typed term. No terms can make up for it.
const afterTyped = -ownAddress*maxWords + 2

// maxWeighed is the most rows for which FTS5 weighs how often a word occurs, and in how long a text.
// That is slow, and tells little about a more common word.
const maxWeighed = 300

// ranks says how well the matches of a text fit it. Lower is better, and a missing id counts as 0.
// Names come before texts, and in either, whole words come before parts of words.
func (v *View) ranks(ctx context.Context, text string) (map[int64]float64, error) {
	f, err := v.find(ctx, text)
	if err != nil {
		return nil, err
	}
	sums := make([]float64, len(f.ids))
	for _, t := range f.terms {
		best := make([]float64, len(f.ids))
		offer := func(rank float64, ids ...int64) {
			for _, id := range ids {
				if i, ok := slices.BinarySearch(f.ids, id); ok {
					best[i] = min(best[i], rank)
				}
			}
		}
		weigh := func(rank float64, table textTable, ids []int64) {
			offer(rank, ids...)
			if len(ids) == 0 || len(ids) > maxWeighed {
				return
			}
			for scan := range v.rows(ctx, "SELECT rowid, rank FROM "+string(table)+"(?)", strings.Join(t.whole, " OR ")) {
				var id int64
				var bm25 float64 // negative
				scan(&id, &bm25)
				offer(rank+bm25/(1-bm25)/maxWords, id) // All terms together add less than one step.
			}
		}
		offer(partOfText, t.written...)
		offer(partOfName, v.lookUp(ctx, nameText, t.parts)...)
		for _, other := range t.others {
			offer(partOfText, other.added...)
			offer(partOfName, intersection(other.added, v.lookUp(ctx, nameText, other.queries))...)
		}
		offer(wordOfCaption, t.shown...)
		whole := t.written
		if len(t.parts) > 0 {
			whole = v.lookUp(ctx, bodyText, t.whole)
		}
		weigh(wordOfText, bodyText, whole)
		weigh(wordOfName, nameText, v.lookUp(ctx, nameText, t.whole))
		offer(ownAddress, t.addressed...)
		for i := range sums {
			sums[i] += best[i]
		}
	}
	out := make(map[int64]float64, len(f.ids))
	for i, id := range f.ids {
		out[id] = sums[i]
	}
	return out, v.err
}
