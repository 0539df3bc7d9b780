package paging

import (
	"fmt"
	"hash/fnv"
	"math"
)

// Key names a row. A row whose key changes is given again.
type Key uint64

// KeyOf returns the key of a name and some numbers. It is the same in every process.
func KeyOf(name string, numbers ...int64) Key {
	h := fnv.New64a()
	_, _ = h.Write([]byte(name))
	k := h.Sum64()
	mix := func(k uint64) uint64 { return (k ^ k>>31) * 0x9e3779b97f4a7c15 }
	for _, n := range numbers {
		k = mix(k ^ uint64(n)) //nolint:gosec // Only the bits matter.
	}
	return Key(mix(mix(mix(k)))) // The sums of similar keys must differ.
}

func sumOf(keys []Key) (sum Key) {
	for _, k := range keys {
		sum += k
	}
	return sum
}

// Cursor chooses one part from one snapshot of a list.
type Cursor struct {
	// Marked says that the reader has brought a bookmark.
	Marked bool
	// Lost says that the list has changed and the bookmark is forgotten. Take gives nothing then.
	Lost bool
	// Left says that Take has seen rows that the reader still lacks.
	Left bool

	memory     *Memory
	offset, at int // the number of the earlier rows; the next row to look at
	sum        Key // of the earlier rows
	begun      bool
	skip       map[Key]int
	given      []Key

	isWhole bool
	all     any // the rows that Head has got for a whole list
	total   int
}

// Whole returns the cursor of a reader who takes all rows from one snapshot, and so needs no bookmark.
func Whole() *Cursor { return &Cursor{isWhole: true} }

// Head returns first(n), which gives the first n rows of a list and the number of all. For a Whole
// cursor it asks only once, for all rows, because putting a list in order anew for each step would
// make the time grow with the square of its length. c may be nil.
func Head[T any](c *Cursor, n int, first func(n int) ([]T, int, error)) ([]T, int, error) {
	if c == nil || !c.isWhole {
		return first(n)
	}
	if all, ok := c.all.([]T); ok {
		return all, c.total, nil
	}
	all, total, err := first(math.MaxInt32 / 4) // No list is as long, and sums can't overflow.
	if err == nil {
		c.all, c.total = all, total
	}
	return all, total, err
}

const bookmarkForm = "%d-%x"

// Open returns the cursor of a reader who has got offset rows. Without a bookmark for that number,
// as when somebody has typed a page's number, those are the first rows of the list.
func (m *Memory) Open(bookmark string, offset int) (*Cursor, error) {
	c, count := &Cursor{memory: m, offset: offset}, -1
	if bookmark != "" {
		if _, err := fmt.Sscanf(bookmark, bookmarkForm, &count, &c.sum); err != nil || fmt.Sprintf(bookmarkForm, count, c.sum) != bookmark {
			return nil, fmt.Errorf("%.40q is no bookmark", bookmark)
		}
	}
	c.Marked = count == offset
	return c, nil
}

// Take returns the next rows, at most limit. head has at least the first offset+limit rows of the
// list, or all; offset includes what c has given. A nil or Whole cursor goes by position.
func Take[T any](c *Cursor, head []T, offset, limit int, key func(T) Key) (rows []T) {
	if c == nil || c.isWhole {
		return head[min(offset, len(head)):min(offset+limit, len(head))]
	}
	if !c.begun {
		before := make([]Key, min(c.offset, len(head)))
		for i := range before {
			before[i] = key(head[i])
		}
		c.begin(before)
	}
	for ; c.at < len(head) && !c.Lost; c.at++ {
		k := key(head[c.at])
		if c.skip[k] > 0 {
			c.skip[k]--
			continue
		}
		if len(rows) == limit {
			break
		}
		rows, c.given = append(rows, head[c.at]), append(c.given, k)
	}
	c.Left = c.at < len(head)
	return rows
}

// begin finds out which rows the reader has, given those that now stand before the offset.
func (c *Cursor) begin(before []Key) {
	c.begun = true
	if sum := sumOf(before); !c.Marked || sum == c.sum {
		c.sum, c.at = sum, len(before)
		if _, ok := c.memory.recall(sum, len(before)); !ok {
			c.memory.keep(sum, before)
		}
		return
	}
	got, ok := c.memory.recall(c.sum, c.offset)
	c.Lost, c.skip = !ok, make(map[Key]int, len(got))
	for _, k := range got {
		c.skip[k]++
	}
}

// Bookmark returns the bookmark for the next part, or "" if Take has given no row.
func (c *Cursor) Bookmark() string {
	if len(c.given) == 0 {
		return ""
	}
	sum := c.sum + sumOf(c.given)
	c.memory.keep(sum, c.given)
	return fmt.Sprintf(bookmarkForm, c.offset+len(c.given), sum)
}
