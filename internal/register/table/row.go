package table

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"iter"
	"slices"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A Row is one record of a table.
type Row struct {
	// Line is the line of a text file where the row begins, the row number in a sheet, or the
	// item's number in JSON and KML. All count from 1.
	Line int
	// Sheet is the name of the row's sheet in a workbook.
	Sheet string

	// cells is one string, because a string for each cell would cost more than the text, and holds
	// only the cells that are there, because most of OpenStreetMap's columns are empty:
	//
	//	count uint16 | count × (column uint16, end of its text uint32) | the texts
	//
	// The entries are sorted by column, and the numbers are little-endian.
	cells string
	// covered has the cells of hidden columns that are not read, in the same form.
	covered string
	// look is nil for "". Rows that look alike share it.
	look *string
	// keyed is set for JSON, where an empty cell is stored to show that its key was there.
	keyed bool
	// hidden is set while a sheet is read, for a row that the sheet hides.
	hidden bool
}

const (
	entrySize = 6
	// endOfItem follows each item of a list. UTF-8 never has this byte.
	endOfItem = "\xff"
)

// Cell returns the trimmed text in a column, or "" if there is none or col is negative. The filled
// items of a JSON list are joined with "; ".
func (r Row) Cell(col int) string {
	text, _ := r.find(col)
	return joinItems(text)
}

// Stored is Cell, but also gives the cell of a hidden column. That may keep a row private, and is never published.
func (r Row) Stored(col int) string { return cmp.Or(r.Cell(col), Row{cells: r.covered}.Cell(col)) }

// Items returns the items of a JSON list, or else the one cell, or nil if that is empty. The
// columns of one list of objects have items that line up, with "" where an object lacks the key.
func (r Row) Items(col int) []string {
	text, _ := r.find(col)
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, endOfItem), endOfItem)
}

// Has reports whether a JSON item has the column's key, even as null, "" or []. In other containers
// a row has every column. No row has a negative one.
func (r Row) Has(col int) bool {
	_, found := r.find(col)
	return found || !r.keyed && col >= 0
}

// All yields the filled cells, by rising column.
func (r Row) All() iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for i := range r.count() {
			text := joinItems(r.textAt(i))
			if text != "" && !yield(r.columnAt(i), text) {
				return
			}
		}
	}
}

func joinItems(text string) string {
	if !strings.HasSuffix(text, endOfItem) {
		return text
	}
	items := strings.Split(text, endOfItem)
	return strings.Join(slices.DeleteFunc(items, func(s string) bool { return s == "" }), "; ")
}

func (r Row) uint16At(i int) int { return int(r.cells[i]) | int(r.cells[i+1])<<8 }

func (r Row) count() int {
	if r.cells == "" {
		return 0
	}
	return r.uint16At(0)
}

func (r Row) columnAt(i int) int { return r.uint16At(2 + i*entrySize) }

func (r Row) endAt(i int) int {
	if i < 0 {
		return 0
	}
	return r.uint16At(4+i*entrySize) | r.uint16At(6+i*entrySize)<<16
}

func (r Row) textAt(i int) string {
	return r.cells[2+r.count()*entrySize:][r.endAt(i-1):r.endAt(i)]
}

// width is one more than the last column that the row has.
func (r Row) width() int {
	if r.count() == 0 {
		return 0
	}
	return r.columnAt(r.count()-1) + 1
}

func (r Row) find(col int) (string, bool) {
	n := r.count()
	i := sort.Search(n, func(i int) bool { return r.columnAt(i) >= col })
	if i == n || r.columnAt(i) != col {
		return "", false
	}
	return r.textAt(i), true
}

// summary is the row for a person to read: its filled cells on one line, clipped.
func (r Row) summary() string {
	var texts []string
	for _, text := range r.All() {
		texts = append(texts, clip(text))
	}
	return clip(strings.Join(slices.Compact(texts), " | "))
}

// A packer collects the cells of one row after another. It counts what it has packed, because a
// small workbook can repeat a long text or a row without end. The first limit passed stays in err.
type packer struct {
	spans []span
	text  []byte
	out   []byte
	spent int
	lines int
	// rowsRead counts the rows that a workbook spells out. lines counts an empty one only once a
	// filled one follows, and that may be never.
	rowsRead int
	err      error
	// isWide admits sheetColumns, of which dropIdleColumns must then leave at most MaxColumns.
	isWide bool
}

// maxSpans bounds the cells of one row, which overlapping merges can set many times.
const maxSpans = 64 * MaxColumns

type span struct{ col, from, to int }

// add sets a cell to the trimmed text, with LF for every line end, unless that is empty.
func (p *packer) add(col int, text []byte) {
	if text = tidy(text); len(text) > 0 {
		p.put(col, text)
	}
}

// put sets a cell to exactly this text.
func (p *packer) put(col int, text []byte) {
	if p.admit(col, len(text)) {
		p.text = append(p.text, text...)
	}
}

func (p *packer) putString(col int, text string) {
	if p.admit(col, len(text)) {
		p.text = append(p.text, text...)
	}
}

func (p *packer) admit(col, size int) bool {
	if (col < 0 || col >= sheetColumns || col >= MaxColumns && !p.isWide || len(p.spans) > maxSpans) && p.err == nil {
		p.err = errColumns
	}
	if !p.spend(size + entrySize) {
		return false
	}
	p.spans = append(p.spans, span{col, len(p.text), len(p.text) + size})
	return true
}

// spend counts bytes towards MaxBytes, and reports whether all limits still hold.
func (p *packer) spend(size int) bool {
	p.spent += size
	if p.spent > MaxBytes && p.err == nil {
		p.err = errText
	}
	return p.err == nil
}

// pack returns the cells added since the last call. Of two in one column the first stays.
func (p *packer) pack() string {
	if len(p.spans) == 0 {
		return ""
	}
	slices.SortStableFunc(p.spans, func(a, b span) int { return cmp.Compare(a.col, b.col) })
	spans := slices.CompactFunc(p.spans, func(a, b span) bool { return a.col == b.col })
	out := binary.LittleEndian.AppendUint16(p.out[:0], uint16(len(spans))) //nolint:gosec // at most sheetColumns
	end := 0
	for _, s := range spans {
		end += s.to - s.from
		out = binary.LittleEndian.AppendUint16(out, uint16(s.col)) //nolint:gosec // below sheetColumns
		out = binary.LittleEndian.AppendUint32(out, uint32(end))   //nolint:gosec // at most MaxBytes
	}
	for _, s := range spans {
		out = append(out, p.text[s.from:s.to]...)
	}
	p.spans, p.text, p.out = p.spans[:0], p.text[:0], out
	return string(out)
}

// countLine counts one line of the file, whether it is a row or not.
func (p *packer) countLine() {
	p.lines++
	if p.lines > maxLines && p.err == nil {
		p.err = errLines
	}
}

// countRowRead counts one row of a workbook's XML, whether it has a cell or not.
func (p *packer) countRowRead() {
	p.rowsRead++
	if p.rowsRead > maxLines && p.err == nil {
		p.err = errLines
	}
}

// isBlank reports white space, and the invisible marks that copying and joining files leave.
func isBlank(r rune) bool {
	return unicode.IsSpace(r) || r == '\ufeff' || r == '\u200b' || r == '\u200e' || r == '\u200f'
}

func tidy(text []byte) []byte {
	text = bytes.TrimFunc(text, isBlank)
	if bytes.IndexByte(text, '\r') < 0 {
		return text
	}
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	return bytes.ReplaceAll(text, []byte("\r"), []byte("\n"))
}

func oneLine(s string) string { return strings.Join(strings.FieldsFunc(s, isBlank), " ") }

// clip returns a copy of the start of s, on one line.
func clip(s string) string {
	const longest = 200 // bytes
	if len(s) <= longest {
		return strings.Clone(oneLine(s))
	}
	end := longest
	for end > 0 && !utf8.RuneStart(s[end]) {
		end--
	}
	return oneLine(s[:end]) + "…"
}
