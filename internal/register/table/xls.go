package table

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"github.com/richardlehane/mscfb"
	"golang.org/x/text/encoding"
)

const compoundMagic = "\xd0\xcf\x11\xe0"

// The records that are read, by their names in [MS-XLS] 2.3.
const (
	xlsFormula     = 0x006
	xlsEOF         = 0x00a
	xlsDate1904    = 0x022
	xlsFilePass    = 0x02f
	xlsContinue    = 0x03c
	xlsCodePage    = 0x042
	xlsWriteAccess = 0x05c
	xlsColInfo     = 0x07d
	xlsBoundSheet  = 0x085
	xlsNote        = 0x01c
	xlsMulRK       = 0x0bd
	xlsRString     = 0x0d6
	xlsXF          = 0x0e0
	xlsMergeCells  = 0x0e5
	xlsSST         = 0x0fc
	xlsLabelSST    = 0x0fd
	xlsTextObject  = 0x1b6
	xlsHLink       = 0x1b8
	xlsNumber      = 0x203
	xlsLabel       = 0x204
	xlsBoolErr     = 0x205
	xlsString      = 0x207
	xlsRow         = 0x208
	xlsRK          = 0x27e
	xlsFormat      = 0x41e
	xlsBOF         = 0x809
)

var errXLS = errors.New("the workbook (.xls) is damaged or cut short; get it again, or open it and save it as .xlsx")

// A rationed reader fails once too much is read.
type rationed struct {
	io.ReaderAt
	room int
}

func (r *rationed) ReadAt(p []byte, at int64) (int, error) {
	if r.room -= len(p); r.room < 0 {
		return 0, errXLS
	}
	return r.ReaderAt.ReadAt(p, at)
}

// readCompound reads the workbook in one of Microsoft's older files, and names the others.
func readCompound(data []byte, opt Options) (*Table, error) {
	stream, err := workbookStream(data)
	if err != nil {
		return nil, err
	}
	return readXLS(stream, opt)
}

// workbookStream returns the records of the workbook in such a file.
func workbookStream(data []byte) ([]byte, error) {
	// The cost of mscfb grows with the square of a directory's depth, and of the size of one read.
	const directory, step = 512 << 10, 32 << 10
	file := &rationed{bytes.NewReader(data), directory}
	doc, err := mscfb.New(file)
	streams := map[string]*mscfb.File{}
	for i := 0; err == nil && i < len(doc.File); i++ {
		if f := doc.File[i]; len(f.Path) == 0 {
			streams[strings.ToLower(f.Name)] = f
		}
	}
	f := cmp.Or(streams["workbook"], streams["book"])
	if f == nil || f.Size > int64(len(data)) {
		return nil, refuseCompound(data)
	}
	file.room = math.MaxInt
	stream := make([]byte, f.Size)
	for part := range slices.Chunk(stream, step) {
		if _, err := io.ReadFull(f, part); err != nil {
			return nil, errXLS
		}
	}
	return stream, nil
}

// An xlsReader reads the records of Excel 5 to 2003 (BIFF5 and BIFF8).
type xlsReader struct {
	packer
	cursor        // in the record that is being read
	after  cursor // the records that follow it
	stream []byte
	room   int // no two sheets share a record, which bounds the work

	isUnicode, from1904 bool
	isCalc              bool              // LibreOffice wrote it, which may save 0 for a formula whose value is a text
	codec               encoding.Encoding // of BIFF5
	formats             map[int]numberFormat
	styles              []int // the format of each
	shared              []string
	notes               []string // the texts of comments and of boxes
	sheets              []*sheet
	offsets             []int // of each sheet in stream

	cells []xlsCell // of one sheet, in any order
}

type xlsCell struct {
	line, col int
	text      string
}

func readXLS(stream []byte, opt Options) (*Table, error) {
	r := readXLSSheets(stream)
	if r.err != nil {
		return nil, r.err
	}
	return fromSheets("xls", r.sheets, &r.packer, opt)
}

// readXLSSheets returns the reader, with the sheets or an error.
func readXLSSheets(stream []byte) *xlsReader {
	r := &xlsReader{stream: stream, room: len(stream), formats: map[int]numberFormat{}}
	r.walk(0, r.global)
	for i := 0; i < len(r.sheets) && r.err == nil; i++ {
		r.readSheet(r.sheets[i], r.offsets[i])
	}
	return r
}

// next moves to the next record, and returns its kind.
func (r *xlsReader) next() int {
	kind := r.after.number(2)
	r.rest = r.after.take(r.after.number(2))
	r.room -= 4 + len(r.rest)
	r.broken = r.broken || r.after.broken || r.room < 0
	return kind
}

// more reports whether the record has bytes left, and moves on to its continuation for them.
func (r *xlsReader) more() bool {
	for len(r.rest) == 0 && bytes.HasPrefix(r.after.rest, []byte{xlsContinue, 0}) {
		r.next()
	}
	return len(r.rest) > 0
}

// walk visits the records from a BOF to its EOF, without those of the charts among them.
func (r *xlsReader) walk(offset int, visit func(kind int)) {
	r.after = cursor{rest: r.stream}
	r.after.skip(offset)
	for depth := 0; r.err == nil; {
		kind := r.next()
		if kind == xlsBOF {
			depth++
		}
		if depth == 1 {
			visit(kind)
		}
		if r.broken || depth == 0 {
			r.err = cmp.Or(r.err, errXLS)
		}
		if kind == xlsEOF {
			if depth--; depth == 0 {
				return
			}
		}
	}
}

// text reads a string of n characters. Each continuation says anew how wide they are.
func (r *xlsReader) text(n int) string {
	if !r.isUnicode || n == 0 && len(r.rest) == 0 {
		return r.pageText(r.take(n))
	}
	const wide, phonetic, rich = 1, 4, 8
	flags, extra := r.number(1), 0
	if flags&rich != 0 {
		extra = 4 * r.number(2)
	}
	if flags&phonetic != 0 {
		extra += r.number(4)
	}
	units := make([]uint16, 0, min(n, len(r.rest)))
	for len(units) < n && !r.broken {
		if len(r.rest) == 0 && r.more() {
			flags = r.number(1)
		} else {
			units = append(units, uint16(r.number(1+flags&wide))) //nolint:gosec // at most two bytes
		}
	}
	for extra > 0 && r.more() {
		extra -= len(r.take(min(extra, len(r.rest))))
	}
	return string(utf16.Decode(units))
}

func (r *xlsReader) pageText(raw []byte) string {
	if isASCII(raw) {
		return string(raw)
	}
	if r.codec != nil {
		if text, bad := (&charset{codec: r.codec}).decode(raw); bad < 0 {
			return string(text)
		}
	}
	r.err = &RefusedError{"a workbook of Excel 95 whose encoding is not known", asSheet}
	return ""
}

func (r *xlsReader) global(kind int) {
	switch kind {
	case xlsBOF:
		r.isUnicode = r.number(2) != 0x500
	case xlsFilePass:
		r.err = &RefusedError{"an encrypted workbook", ".xlsx without a password or protection"}
	case xlsCodePage:
		if declared := declaredCharset(strconv.Itoa(r.number(2))); declared != nil {
			r.codec = declared.codec
		}
	case xlsWriteAccess:
		r.isCalc = bytes.HasPrefix(r.rest, []byte("\x04\x00\x00Calc"))
	case xlsDate1904:
		r.from1904 = r.number(2) == 1
	case xlsFormat:
		id, size := r.number(2), 1
		if r.isUnicode {
			size = 2
		}
		r.formats[id] = parseFormat(r.text(r.number(size)))
	case xlsXF:
		r.styles = append(r.styles, r.skip(2).number(2))
	case xlsSST: // Its counts are wrong in some files.
		for r.skip(8); r.more() && r.err == nil && !r.broken; {
			r.shared = append(r.shared, r.text(r.number(2)))
			r.spend(16) // The text is counted in each cell that has it.
		}
	case xlsBoundSheet:
		offset, state, isWorksheet := r.number(4), r.number(1), r.number(1) == 0
		if len(r.sheets) == maxSheets {
			r.err = errSheets
		} else if isWorksheet {
			r.sheets = append(r.sheets, &sheet{name: r.text(r.number(1)), hidden: state&3 != 0})
			r.offsets = append(r.offsets, offset)
		}
	}
}

func (r *xlsReader) readSheet(s *sheet, offset int) {
	hidden := map[int]bool{}
	r.cells = r.cells[:0]
	r.walk(offset, func(kind int) {
		switch kind {
		case xlsRow:
			line := r.number(2) + 1
			hidden[line] = r.skip(10).number(1)&0x20 != 0
		case xlsColInfo:
			first, last, width, flags := r.number(2), r.number(2), r.number(2), r.skip(2).number(1)
			for col := first; col <= min(last, math.MaxUint8) && (flags&1 != 0 || width == 0); col++ {
				s.hiddenColumns[col] = true
			}
		case xlsMergeCells:
			for r.skip(2); r.more() && !r.broken; {
				s.addMerge(&r.packer, merge{r.number(2) + 1, r.number(2) + 1, r.number(2), r.number(2)})
			}
		case xlsNote:
			line := r.number(2) + 1
			s.addComment(&r.packer, line, r.number(2))
		case xlsTextObject:
			r.readNote()
		case xlsHLink:
			const urlMoniker = "\xe0\xc9\xea\x79\xf9\xba\xce\x11\x8c\x82\x00\xaa\x00\x4b\xa9\x0b"
			line, col := r.number(2)+1, r.skip(2).number(2)
			_, after, _ := bytes.Cut(r.rest, []byte(urlMoniker))
			address, _ := utf16LE.decode(after[min(len(after), 4):]) // It ends with a zero.
			s.addLink(&r.packer, line, col, string(unpad(address)))
		case xlsString: // the value of the formula before it
			if last := len(r.cells) - 1; last >= 0 && r.cells[last].text == "" {
				r.set(r.cells[last].line, r.cells[last].col, r.text(r.number(2)))
			}
		case xlsLabelSST, xlsLabel, xlsRString, xlsNumber, xlsRK, xlsMulRK, xlsBoolErr, xlsFormula:
			r.cell(s, kind)
		}
	})
	slices.Reverse(r.cells) // Of two records for one cell, the later counts.
	slices.SortStableFunc(r.cells, func(a, b xlsCell) int { return a.line - b.line })
	for i, added := 0, 0; i < len(r.cells) && r.err == nil; i++ {
		c := r.cells[i]
		r.spent -= len(c.text) + xlsCellSize
		r.add(c.col, []byte(c.text))
		if i+1 == len(r.cells) || r.cells[i+1].line != c.line {
			s.addAt(&r.packer, added, c.line, hidden[c.line])
			added = c.line
		}
	}
}

// readNote reads the text of a comment or a box, which stands in the continuation of its record. A table does not
// need it, so damage here is no error.
func (r *xlsReader) readNote() {
	note := *r
	length := note.skip(10).number(2)
	note.rest = nil
	if note.isUnicode && length > 0 && note.more() {
		r.notes = append(r.notes, note.text(length))
	}
}

// xlsCellSize is what a cell counts towards MaxBytes until its sheet is sorted.
const xlsCellSize = 32

func (r *xlsReader) set(line, col int, text string) {
	if r.spend(len(text) + xlsCellSize) {
		r.cells = append(r.cells, xlsCell{line, col, text})
	}
}

var xlsErrors = map[int]string{0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!"}

func (r *xlsReader) cell(s *sheet, kind int) {
	const boolean, failure = 1, 2
	line, col, style := r.number(2)+1, r.number(2), r.number(2)
	text, special, code := "", 0, 0
	switch kind {
	case xlsLabelSST:
		if i := r.bits(4); i < uint64(len(r.shared)) {
			text = r.shared[i]
		} else {
			r.broken = true
		}
	case xlsLabel, xlsRString:
		text = r.text(r.number(2))
	case xlsRK, xlsMulRK:
		for text = r.styled(style, r.rk()); len(r.rest) >= 6; col++ {
			r.set(line, col, text)
			text = r.styled(r.number(2), r.rk())
		}
	case xlsBoolErr:
		code, special = r.number(1), boolean+r.number(1)
	default:
		if peek := r.cursor; kind == xlsFormula && peek.skip(6).number(2) == 0xffff {
			special, code = r.number(1), r.skip(1).number(1)
		} else if n := r.float(); n == 0 && kind == xlsFormula && r.isCalc {
			s.addError(&r.packer, line, col, "=")
		} else {
			text = r.styled(style, n)
		}
	}
	switch special {
	case boolean:
		text = strconv.FormatBool(code != 0)
	case failure:
		s.addError(&r.packer, line, col, cmp.Or(xlsErrors[code], "#N/A"))
	}
	r.set(line, col, text)
}

// rk reads 30 bits of a number, and two that say whether it is whole and counts hundredths.
func (c *cursor) rk() float64 {
	bits := c.bits(4)
	n := math.Float64frombits(bits &^ 3 << 32)
	if bits&2 != 0 {
		n = float64(int32(bits) >> 2) //nolint:gosec // two's complement
	}
	if bits&1 != 0 {
		n /= 100
	}
	return n
}

func (r *xlsReader) styled(style int, n float64) string {
	id := 0
	if style < len(r.styles) {
		id = r.styles[style]
	}
	format, ok := r.formats[id]
	if !ok {
		format = builtInFormat(id)
	}
	return string(format.appendNumber(nil, []byte(decimal(n)), r.from1904))
}
