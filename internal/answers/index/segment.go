package index

import (
	"encoding/binary"
	"iter"
	"maps"
	"math/bits"
	"slices"
)

// segment holds the rows of the table answer that a run of one log's entries began, in the form in
// which lists filter, count and sort them. It is read where it lies, so it takes no more memory
// than its bytes:
//
//	segment = part(heads) part(row...) column...
//	heads   = (part(name) uvarint(length of its column))...
//	row     = entry:4 from:4 until:4 kept:4 at:8
//	column  = (part(value) part(bitmap))...
//	bitmap  = (uvarint(n) word:8)...    bit i of word n stands for row 64n + i; words are not 0
//	part(x) = uvarint(length of x) x
//
// Fixed-size numbers are little-endian. Only this program writes segments, and their hashes are
// checked when they are read, so the methods trust the bytes.
type segment struct {
	number int64
	base   int64 // the id of its log's entry 0
	data   string
}

// row is what a segment knows of a row of answer, besides its facets.
type row struct {
	id          int64
	from, until dayNumber // known_on and known_until
	kept        int32
	at          int64 // known_at
}

const rowSize = 24

func cutUvarint(s string) (n int, rest string) {
	for i := 0; ; i++ {
		n |= int(s[i]&0x7f) << (7 * i)
		if s[i] < 0x80 {
			return n, s[i+1:]
		}
	}
}

func cutPart(s string) (part, rest string) {
	n, s := cutUvarint(s)
	return s[:n], s[n:]
}

func appendPart[T string | []byte](b []byte, part T) []byte {
	return append(binary.AppendUvarint(b, uint64(len(part))), part...)
}

// rowTable is the rows of a segment.
type rowTable segment

func (s segment) rows() rowTable {
	_, rest := cutPart(s.data)
	s.data, _ = cutPart(rest)
	return rowTable(s)
}

func (t rowTable) len() int { return len(t.data) / rowSize }

func (t rowTable) id(i int) int64 {
	return t.base + int64(binary.LittleEndian.Uint32([]byte(t.data[i*rowSize:][:4])))
}

// having returns the rows that have one of some ascending ids.
func (t rowTable) having(ids []int64) rowSet {
	rows := newRowSet(t.len())
	at := 0 // where the row's id is, or would be, in ids
	for i := range t.len() {
		// The rows' ids mostly ascend too, so the place is seldom searched.
		id := t.id(i)
		if at > 0 && ids[at-1] >= id || at < len(ids) && ids[at] < id {
			at, _ = slices.BinarySearch(ids, id)
		}
		if at < len(ids) && ids[at] == id {
			rows[i/64] |= 1 << (i % 64)
			at++
		}
	}
	return rows
}

//nolint:gosec // appendRow has converted the same numbers the other way.
func (t rowTable) row(i int) row {
	b, order := []byte(t.data[i*rowSize:][:rowSize]), binary.LittleEndian
	return row{
		id:    t.base + int64(order.Uint32(b)),
		from:  dayNumber(order.Uint32(b[4:])),
		until: dayNumber(order.Uint32(b[8:])),
		kept:  int32(order.Uint32(b[12:])),
		at:    int64(order.Uint64(b[16:])),
	}
}

//nolint:gosec // An index in a log is below perCity, and the other numbers keep their bits.
func appendRow(b []byte, r row) []byte {
	for _, n := range []int32{int32(r.id % perCity), int32(r.from), int32(r.until), r.kept} {
		b = binary.LittleEndian.AppendUint32(b, uint32(n))
	}
	return binary.LittleEndian.AppendUint64(b, uint64(r.at))
}

// segmentColumn is the values of one facet in a segment.
type segmentColumn string

// columns yields each column with its name, in the order of the names.
func (s segment) columns() iter.Seq2[string, segmentColumn] {
	return func(yield func(string, segmentColumn) bool) {
		heads, rest := cutPart(s.data)
		_, columns := cutPart(rest)
		for heads != "" {
			name, after := cutPart(heads)
			length, next := cutUvarint(after)
			if !yield(name, segmentColumn(columns[:length])) {
				return
			}
			heads, columns = next, columns[length:]
		}
	}
}

// values yields each value in the column with a name, with the rows that have it.
func (s segment) values(name string) iter.Seq2[string, bitmap] {
	return s.column(name).values()
}

// column returns the column with a name, or "".
func (s segment) column(name string) segmentColumn {
	for other, c := range s.columns() {
		if other == name {
			return c
		}
	}
	return ""
}

// values yields each value, with the rows that have it.
func (c segmentColumn) values() iter.Seq2[string, bitmap] {
	return func(yield func(string, bitmap) bool) {
		for found := string(c); found != ""; {
			var value, rows string
			value, found = cutPart(found)
			rows, found = cutPart(found)
			if !yield(value, bitmap(rows)) {
				return
			}
		}
	}
}

// bitmap is a stored set of a segment's rows. It leaves out the words that are 0.
type bitmap string

func (b bitmap) cutWord() (n int, word uint64, rest bitmap) {
	n, s := cutUvarint(string(b))
	return n, binary.LittleEndian.Uint64([]byte(s[:8])), bitmap(s[8:])
}

// rowSet is a set of a segment's rows that a query works on. It has all its words.
type rowSet []uint64

func newRowSet(rows int) rowSet { return make(rowSet, (rows+63)/64) }

func (s rowSet) has(i int) bool { return s[i/64]&(1<<(i%64)) != 0 }

func (s rowSet) remove(i int) { s[i/64] &^= 1 << (i % 64) }

func (s rowSet) add(b bitmap) {
	for b != "" {
		n, word, rest := b.cutWord()
		s[n], b = s[n]|word, rest
	}
}

// common returns the number of rows that are also in b.
func (s rowSet) common(b bitmap) (count int) {
	for b != "" {
		n, word, rest := b.cutWord()
		count, b = count+bits.OnesCount64(s[n]&word), rest
	}
	return count
}

func (s rowSet) len() (count int) {
	for _, word := range s {
		count += bits.OnesCount64(word)
	}
	return count
}

// backward yields the rows from the last to the first. The loop may remove its row.
func (s rowSet) backward() iter.Seq[int] {
	return func(yield func(int) bool) {
		for n, word := range slices.Backward(s) {
			for word != 0 {
				i := bits.Len64(word) - 1
				word &^= 1 << i
				if !yield(64*n + i) {
					return
				}
			}
		}
	}
}

// segmentBuilder collects the bytes of a segment, row by row.
type segmentBuilder struct {
	rows    []byte
	columns map[string]map[string]*bitmapBuilder
}

type bitmapBuilder struct {
	words []byte
	last  int // the number of the word in the last 8 bytes
}

// bitmap makes sure that a column has a value, and returns its rows so far.
func (b *segmentBuilder) bitmap(column, value string) *bitmapBuilder {
	values := b.columns[column]
	if values == nil {
		values = map[string]*bitmapBuilder{}
		b.columns[column] = values
	}
	rows := values[value]
	if rows == nil {
		rows = &bitmapBuilder{last: -1}
		values[value] = rows
	}
	return rows
}

// set gives the newest row a value in a column.
func (b *segmentBuilder) set(column, value string) {
	i, rows := len(b.rows)/rowSize-1, b.bitmap(column, value)
	if rows.last != i/64 {
		rows.last = i / 64
		rows.words = binary.AppendUvarint(rows.words, uint64(rows.last)) //nolint:gosec // There is a row.
		rows.words = binary.LittleEndian.AppendUint64(rows.words, 0)
	}
	rows.words[len(rows.words)-8+i%64/8] |= 1 << (i % 8)
}

// bytes returns the segment. It sorts, so that the same logs give the same file.
func (b *segmentBuilder) bytes() []byte {
	var heads, columns []byte
	for _, name := range slices.Sorted(maps.Keys(b.columns)) {
		start := len(columns)
		for _, value := range slices.Sorted(maps.Keys(b.columns[name])) {
			columns = appendPart(appendPart(columns, value), b.columns[name][value].words)
		}
		heads = binary.AppendUvarint(appendPart(heads, name), uint64(len(columns[start:])))
	}
	return append(appendPart(appendPart(nil, heads), b.rows), columns...)
}
