package table

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// A workbook holds what the sheets of an .xlsx file (ECMA-376) share.
//
// Its parts are streamed here and not by excelize. The row iterator of excelize gives no cell's
// type or style, and ends without an error at broken XML. Asking it for styles, merges or hidden
// columns builds the whole sheet in memory, and it unpacks a large sheet into memory or a temporary
// file.
type workbook struct {
	*archive
	packer
	from1904 bool
	formats  []numberFormat // by style
	shared   []byte         // all shared strings
	ends     []uint32       // of each in shared

	palette    palette
	paints     []paint          // by style
	sharedRuns map[int]runPaint // of the shared strings that have fonts of their own
}

type relation struct{ kind, part string }

func relationsOf(part string) string {
	dir, file := path.Split(part)
	return dir + "_rels/" + file + ".rels"
}

// relations returns the parts that a part refers to, by their ids.
func (a *archive) relations(part string) (map[string]relation, error) {
	found := map[string]relation{}
	err := a.walk(relationsOf(part), visitor{start: func(name string, attrs attributes) error {
		if name != "Relationship" {
			return nil
		}
		if len(found) > 10*maxSheets {
			return errSheets
		}
		found[attrs.get("Id")] = relation{path.Base(attrs.get("Type")), partAt(part, attrs.get("Target"))}
		return nil
	}})
	return found, err
}

// partAt returns the name of the part to which another refers.
func partAt(from, target string) string {
	target, isAbsolute := strings.CutPrefix(strings.ReplaceAll(target, `\`, "/"), "/")
	if isAbsolute {
		return target
	}
	return path.Join(path.Dir(from), target)
}

// partOfKind returns the first part of a kind by name, or "".
func partOfKind(relations map[string]relation, kind string) string {
	part := ""
	for _, r := range relations {
		if r.kind == kind && (part == "" || r.part < part) {
			part = r.part
		}
	}
	return part
}

func readXLSX(a *archive) (*book, error) {
	main := "xl/workbook.xml"
	if a.parts[main] == nil {
		top, err := a.relations("")
		if err != nil {
			return nil, err
		}
		if main = partOfKind(top, "officeDocument"); main == "" {
			return nil, &RefusedError{"an Office document that is no workbook", asSheet}
		}
	}
	relations, err := a.relations(main)
	if err != nil {
		return nil, err
	}
	w := &workbook{archive: a, packer: packer{isWide: true}, palette: defaultPalette, sharedRuns: map[int]runPaint{}}
	var sheets []*sheet
	var parts []relation
	err = a.walk(main, visitor{start: func(name string, attrs attributes) error {
		switch name {
		case "workbookPr":
			w.from1904 = w.from1904 || attrs.isSet("date1904")
		case "sheet":
			if len(sheets) == maxSheets {
				return errSheets
			}
			state := attrs.get("state")
			sheets = append(sheets, &sheet{name: attrs.get("name"), hidden: state != "" && state != "visible"})
			parts = append(parts, relations[attrs.get("id")])
		}
		return nil
	}})
	if err != nil {
		return nil, err
	}
	w.readTheme(partOfKind(relations, "theme"))
	if err := w.readStyles(partOfKind(relations, "styles")); err != nil {
		return nil, err
	}
	if err := w.readShared(partOfKind(relations, "sharedStrings")); err != nil {
		return nil, err
	}
	for i, s := range sheets {
		if parts[i].part == "" && s.hidden {
			continue // a module of macros
		}
		r := &sheetReader{workbook: w, sheet: s, richText: richText{colours: &w.palette}, targets: map[string]string{}}
		if err := r.readPart(parts[i].part); err != nil {
			return nil, fmt.Errorf("sheet %q: %w", clip(s.name), err)
		}
	}
	return &book{"xlsx", sheets, &w.packer}, nil
}

func (w *workbook) readStyles(part string) error {
	if w.parts[strings.ToLower(part)] == nil {
		return nil
	}
	const maxStyles = 1 << 20 // Excel allows 65,490
	custom := map[int]numberFormat{}
	var ids []int
	var painted paintStyles
	section := ""
	err := w.walk(part, visitor{start: func(name string, attrs attributes) error {
		id, _ := strconv.Atoi(attrs.get("numFmtId")) // without one, it is 0: General
		switch {
		case max(len(ids)+len(custom), len(painted.fonts)+len(painted.fills)) > maxStyles:
			return fmt.Errorf("the workbook has more styles than the limit of %d", maxStyles)
		case name == "numFmts" || name == "cellXfs" || name == "cellStyleXfs" || name == "dxfs",
			name == "fonts" || name == "fills" || name == "borders" || name == "indexedColors":
			section = name
		case name == "numFmt" && section == "numFmts":
			custom[id] = parseFormat(attrs.get("formatCode"))
		case name == "xf" && section == "cellXfs":
			ids = append(ids, id)
		}
		painted.start(section, name, attrs, &w.palette)
		return nil
	}})
	w.paints = painted.paints(&w.palette)
	for _, id := range ids {
		format, ok := custom[id]
		if !ok {
			format = builtInFormat(id)
		}
		w.formats = append(w.formats, format)
	}
	return err
}

// richText collects the runs of a string, without the readings that Japanese Excel adds to it.
type richText struct {
	buf            []byte
	open, phonetic bool

	colours *palette
	font    font // of the run being read,
	hasFont bool // if it has one
	runs    runPaint
}

func (t *richText) mark(name string, open bool) {
	switch name {
	case "t", "v":
		t.open = open
	case "rPh":
		t.phonetic = open
	case "r":
		t.hasFont = false
	}
}

func (t *richText) text(text []byte) {
	if t.open && !t.phonetic && len(t.buf) <= maxToken {
		t.buf = append(t.buf, text...)
		t.paintRun(text)
	}
}

var escapes = lazy.Regexp(`_x[dD][89abAB][[:xdigit:]]{2}__x[[:xdigit:]]{4}_|_x[[:xdigit:]]{4}_`)

// take returns the text so far, in which _x000D_ stands for U+000D. It is valid until more is
// added.
func (t *richText) take() ([]byte, error) {
	text := t.buf
	t.buf = t.buf[:0]
	if len(text) > maxToken {
		return nil, errToken
	}
	if !bytes.Contains(text, []byte("_x")) {
		return text, nil
	}
	return escapes.ReplaceAllFunc(text, func(m []byte) []byte {
		var units []uint16
		for ; len(m) > 0; m = m[len("_x0000_"):] {
			n, _ := strconv.ParseUint(string(m[2:6]), 16, 16) // the pattern has checked the digits
			units = append(units, uint16(n))
		}
		var out []byte
		for _, r := range utf16.Decode(units) {
			out = utf8.AppendRune(out, r)
		}
		return out
	}), nil
}

func (w *workbook) readShared(part string) error {
	if w.parts[strings.ToLower(part)] == nil {
		return nil
	}
	t := richText{colours: &w.palette}
	return w.walk(part, visitor{
		start: func(name string, attrs attributes) error {
			t.mark(name, true)
			t.startRun(name, attrs)
			return nil
		},
		text: t.text,
		end: func(name string) error {
			t.mark(name, false)
			if name != "si" {
				return nil
			}
			if t.runs.usesOwnFont {
				w.sharedRuns[len(w.ends)] = t.runs
			}
			t.runs = runPaint{}
			text, err := t.take()
			if len(w.shared)+len(text)+4*len(w.ends)+recordSize*len(w.sharedRuns) > MaxBytes {
				return errText
			}
			w.shared = append(w.shared, text...)
			w.ends = append(w.ends, uint32(len(w.shared))) //nolint:gosec // at most MaxBytes
			return err
		},
	})
}

// A sheetReader reads one worksheet.
type sheetReader struct {
	*workbook
	*sheet
	richText
	line, added int // the row being read, and the last that was added to the sheet
	rowHidden   bool
	col         int
	kind        string
	style       int
	format      numberFormat
	formula     []byte // "=" and the formula, if the cell has one
	inFormula   bool
	hasValue    bool
	number      []byte
	isInline    bool              // the cell's inline text has begun, beside which a value does not count
	targets     map[string]string // of the sheet's links, by their ids
}

func (r *sheetReader) readPart(part string) error {
	comments := map[string]string{} // the parts, by their kind
	// Without sound relations only the links are lost, and a limit that was passed stays in r.err.
	_ = r.walk(relationsOf(part), visitor{start: func(_ string, attrs attributes) error {
		id, target := attrs.get("Id"), attrs.get("Target")
		r.targets[id] = target
		if kind := path.Base(attrs.get("Type")); kind == "comments" || kind == "threadedComment" {
			comments[kind] = partAt(part, target)
		}
		r.spend(recordSize + len(id) + len(target))
		return r.err
	}})
	for _, kind := range slices.Sorted(maps.Keys(comments)) {
		if err := r.walk(comments[kind], visitor{start: r.startComment}); err != nil {
			return err
		}
	}
	// A thread names its cell in each reply, and Excel saves it as an old comment too.
	slices.SortFunc(r.comments, func(a, b cellPlace) int { return cmp.Or(cmp.Compare(a.line, b.line), a.col-b.col) })
	r.comments = slices.Compact(r.comments)
	return r.walk(part, visitor{r.start, r.text, r.end})
}

func (r *sheetReader) startComment(name string, attrs attributes) error {
	if name == "comment" || name == "threadedComment" {
		col, line := parseReference(attrs.get("ref"))
		r.addComment(&r.packer, line, col)
	}
	return r.err
}

func (r *sheetReader) start(name string, attrs attributes) error {
	r.mark(name, true)
	r.startRun(name, attrs)
	switch name {
	case "c":
		r.col++
		if ref := attrs.get("r"); ref != "" {
			if r.col, _ = parseReference(ref); r.col < 0 {
				return damaged("of cells", fmt.Errorf("%q is no cell", clip(ref)))
			}
		}
		r.kind, r.format = attrs.get("t"), numberFormat{}
		r.formula, r.buf, r.hasValue, r.isInline = r.formula[:0], r.buf[:0], false, false
		r.runs = runPaint{}
		r.style = styleNumber(attrs.get("s"))
		if r.style >= 0 && r.style < len(r.formats) {
			r.format = r.formats[r.style]
		}
	case "v":
		r.hasValue, r.richText.open = true, !r.isInline
	case "is":
		r.kind, r.buf, r.hasValue, r.isInline = "str", r.buf[:0], true, true
	case "hyperlink":
		first, _, _ := strings.Cut(attrs.get("ref"), ":")
		col, line := parseReference(first)
		r.addLink(&r.packer, line, col, r.targets[attrs.get("id")])
		r.paint.addLink(&r.packer, line, col)
	case "f":
		r.formula, r.inFormula = append(r.formula[:0], '='), true
	case "row":
		line, err := strconv.Atoi(attrs.get("r"))
		if err != nil {
			line = r.line + 1
		}
		if line <= r.line {
			return damaged("of rows", fmt.Errorf("row %d follows row %d", line, r.line))
		}
		r.line, r.col = line, -1
		r.rowHidden = attrs.isSet("hidden") || isZero(attrs.get("ht"))
		var style rowStyle
		if attrs.isSet("customFormat") {
			style = rowStyle{paint: r.paintOf(styleNumber(attrs.get("s"))), isSet: true}
		}
		r.paint.startLine(&r.packer, style)
	case "col":
		first, _ := strconv.Atoi(attrs.get("min")) // without numbers, the range is empty
		last, _ := strconv.Atoi(attrs.get("max"))
		r.paint.addColumns(&r.packer, first-1, last-1, r.paintOf(styleNumber(attrs.get("style"))))
		if attrs.isSet("hidden") || isZero(attrs.get("width")) {
			for col := max(first, 1); col <= min(last, sheetColumns); col++ {
				r.hiddenColumns[col-1] = true
			}
		}
	case "mergeCell":
		from, to, _ := strings.Cut(attrs.get("ref"), ":")
		var m merge
		m.first, m.top = parseReference(from)
		m.last, m.bottom = parseReference(to)
		r.addMerge(&r.packer, m)
	}
	return r.err
}

func (r *sheetReader) text(text []byte) {
	r.richText.text(text)
	if r.inFormula && len(r.formula) < maxHead {
		r.formula = append(r.formula, text...)
	}
}

func (r *sheetReader) end(name string) error {
	r.mark(name, false)
	switch name {
	case "f":
		r.inFormula = false
		if rest, ok := bytes.CutPrefix(r.formula, []byte(`=HYPERLINK("`)); ok {
			address, _, _ := strings.Cut(string(rest), `"`)
			r.addLink(&r.packer, r.line, r.col, address)
		}
	case "c":
		if err := r.cell(); err != nil {
			return err
		}
		r.paintCell()
	case "row":
		r.countRowRead()
		r.paint.endLines(&r.packer, r.line, r.line)
		if len(r.spans) > 0 || len(r.errors) > 0 && r.errors[len(r.errors)-1].Line == r.line {
			r.addAt(&r.packer, r.added, r.line, r.rowHidden)
			r.added = r.line
		}
	}
	return r.err
}

func (r *sheetReader) cell() error {
	text, err := r.take()
	if err != nil {
		return err
	}
	switch {
	case r.kind == "e" && len(text) > 0:
		r.addError(&r.packer, r.line, r.col, string(text))
	case len(text) == 0:
		// A formula whose value is the empty text has a value element.
		if len(r.formula) > 0 && (r.kind != "str" || !r.hasValue) {
			r.addError(&r.packer, r.line, r.col, string(r.formula))
		}
	case r.kind == "s":
		i, err := strconv.Atoi(string(bytes.TrimSpace(text)))
		if err != nil || i < 0 || i >= len(r.ends) {
			return damaged("of shared strings", errors.New("a cell's text is missing"))
		}
		from := uint32(0)
		if i > 0 {
			from = r.ends[i-1]
		}
		r.packer.add(r.col, r.shared[from:r.ends[i]])
		r.runs = r.sharedRuns[i]
	case r.kind == "b":
		r.putString(r.col, strconv.FormatBool(text[0] == '1' || text[0] == 't'))
	case r.kind == "d":
		r.packer.add(r.col, []byte(r.format.isoDate(string(text))))
	case r.kind == "" || r.kind == "n":
		r.number = r.format.appendNumber(r.number[:0], text, r.from1904)
		r.packer.add(r.col, r.number)
	default:
		r.packer.add(r.col, text)
	}
	return nil
}

// styleNumber reads the number of a style. What is no number is the first.
func styleNumber(text string) int {
	if text == "" { // Atoi would allocate an error for each cell.
		return 0
	}
	n, _ := strconv.Atoi(text)
	return n
}

// parseReference returns the column, from 0, and the row of a reference such as "B7". The column is
// -1 if there is none.
func parseReference(ref string) (col, row int) {
	i := 0
	for ; i < len(ref) && i < 3 && ref[i]|0x20 >= 'a' && ref[i]|0x20 <= 'z'; i++ {
		col = col*26 + int(ref[i]|0x20-'a') + 1
	}
	row, _ = strconv.Atoi(ref[i:]) // a row that is no number is 0, which no sheet has
	return col - 1, row
}

// isoDate shortens a date that a workbook holds as text to the form of all its dates.
func (f numberFormat) isoDate(text string) string {
	for _, layout := range []string{"2006-01-02T15:04:05", time.RFC3339, time.DateOnly} {
		if t, err := time.Parse(layout, text); err == nil {
			return f.moment(t.Round(time.Second))
		}
	}
	return text
}

// isZero reports whether a height or a width is 0, in any spelling.
func isZero(size string) bool { return size != "" && strings.Trim(size, "0.") == "" }
