package table

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

var separatorLine = lazy.Regexp(`^"?(?i:sep)=([\t -~])"?[,;\t]*(\r\n|\r|\n)`)

func readSeparated(text []byte, opt Options) (*Table, error) {
	s := &sheet{}
	sc := &scanner{text: text, line: 1}
	if m := separatorLine.FindSubmatch(text[:min(len(text), MaxColumns)]); m != nil && m[1][0] != '"' {
		sc.sep, sc.at, sc.line = m[1][0], len(m[0]), 2
		s.left = append(s.left, Left{Line: 1, Why: Title, Text: clip(string(m[0]))})
	} else {
		sc.sep = findSeparator(text, opt)
	}
	p := packer{isWide: true}
	usual, fields := 0, map[int]int{} // the first line's number of cells, and that of each line that differs
	for sc.at < len(text) && p.err == nil {
		line := sc.line
		if err := sc.record(&p); err != nil {
			return nil, err
		}
		if usual = cmp.Or(usual, sc.fields); sc.fields != usual {
			fields[line] = sc.fields
		}
		s.add(&p, line, false)
	}
	if p.err != nil {
		return nil, p.err
	}
	t, err := fromSheet(s, opt)
	if err != nil {
		return nil, err
	}
	if err := checkWidths(t, text, sc.sep, fields, usual); err != nil {
		return nil, err
	}
	t.Container = "csv"
	if sc.sep != noSeparator {
		t.Separator = string(rune(sc.sep))
	}
	return t, nil
}

// noSeparator reads a file of one column, in which a spreadsheet does not quote commas. Decoded
// text never has this byte.
const noSeparator = 0

// findSeparator reads the first lines with each separator. The best one gives the most known heads,
// and then the most rows as wide as their header. Counting signs would fail on decimal commas.
func findSeparator(text []byte, opt Options) byte {
	best, bestKnown, bestFit := byte(noSeparator), 0, 0.0
	for _, sep := range []byte{noSeparator, '\t', ';', ',', '|'} {
		known, fit, ok := trySeparator(text, sep, opt)
		if ok && (known > bestKnown || known == bestKnown && fit > bestFit) {
			best, bestKnown, bestFit = sep, known, fit
		}
	}
	return best
}

// trySeparator returns the known heads and the share of rows that fit the header. It reports
// whether the header has the separator at all.
func trySeparator(text []byte, sep byte, opt Options) (known int, fit float64, ok bool) {
	sc := &scanner{text: text, line: 1, sep: sep}
	p := packer{isWide: true}
	var rows []Row
	var fields []int
	for sc.at < len(text) && (len(rows) < 2*headerSearch || sc.line <= opt.HeaderRow) {
		line := sc.line
		if sc.record(&p) != nil {
			sc.strays++
			break
		}
		p.countLine()
		if p.err != nil && len(rows) == 0 {
			return 0, 1, true // a header past a limit must not pass as one wide cell
		} else if p.err != nil {
			break
		}
		if cells := p.pack(); cells != "" {
			rows = append(rows, Row{Line: line, cells: cells})
			fields = append(fields, sc.fields)
		}
	}
	h := findHeader(rows, opt)
	if h < 0 {
		return 0, 1e-9, sc.fields > 1 // a line of separators is an empty row
	}
	known = shapeOf(rows[h], opt).known
	if fields[h] == 1 {
		return known, 0, sep == noSeparator
	}
	if known == 0 && opt.HeaderRow == 0 && h > 0 && h == len(rows)-1 && slices.Max(fields[:h]) == 1 {
		return 0, 0, false // only the last line has it, and would be a header without rows
	}
	for _, n := range fields[h:] {
		if n == fields[h] {
			fit++
		} else if n > 1 {
			fit += 0.5
		}
	}
	// Quotes that close in mid-cell or never speak against a separator. Many columns break a tie.
	fit /= float64(len(rows)) + float64(sc.strays)/2
	return known, fit + float64(fields[h])/MaxColumns, true
}

// A scanner reads RFC 4180 as people write it.
type scanner struct {
	text     []byte
	sep      byte
	at, line int
	fields   int // in the last record, with the empty ones
	strays   int // quotes inside quoted fields that were not doubled
	buf      []byte
}

// record adds the cells of the next record to p.
func (s *scanner) record(p *packer) error {
	if bytes.HasPrefix(s.text[s.at:], []byte(utf8Mark)) {
		s.at += len(utf8Mark) // a further page begins here
	}
	for s.fields = 1; ; s.fields++ {
		field, err := s.field()
		if err != nil {
			return err
		}
		p.add(s.fields-1, field)
		if s.at == len(s.text) {
			return nil
		}
		s.at++
		if s.text[s.at-1] != s.sep {
			if s.text[s.at-1] == '\r' && s.at < len(s.text) && s.text[s.at] == '\n' {
				s.at++
			}
			s.line++
			return nil
		}
	}
}

func (s *scanner) endsField(i int) bool {
	return i == len(s.text) || s.text[i] == s.sep || s.text[i] == '\n' || s.text[i] == '\r'
}

func (s *scanner) skipSpaces(i int) int {
	for !s.endsField(i) && (s.text[i] == ' ' || s.text[i] == '\t') {
		i++
	}
	return i
}

func (s *scanner) field() ([]byte, error) {
	if i := s.skipSpaces(s.at); i < len(s.text) && s.text[i] == '"' {
		return s.quoted(i + 1)
	}
	return s.plain(), nil
}

func (s *scanner) plain() []byte {
	from := s.at
	for !s.endsField(s.at) {
		s.at++
	}
	return s.text[from:s.at]
}

// quoted reads a field whose text begins at i. A quote in mid-field is text as long as the field
// stays on one line. Over several lines it more likely opens a later row's field, and the rows
// between would vanish into this cell.
func (s *scanner) quoted(i int) ([]byte, error) {
	s.buf = s.buf[:0]
	breaks, strays, parted := 0, 0, false
	for ; i < len(s.text); i++ {
		c := s.text[i]
		switch {
		case c == '"' && i+1 < len(s.text) && s.text[i+1] == '"':
			i++
		case c == '"' && s.endsField(s.skipSpaces(i+1)):
			s.at = s.skipSpaces(i + 1)
			s.line += breaks
			return s.buf, nil
		case c == '"' && breaks > 0:
			return nil, s.unclosed()
		case c == '"':
			strays++
			s.strays++
		case strays%2 == 1 && !parted && s.endsField(i):
			return s.plain(), nil // the quotes were around a word: "Old" Market
		case c == s.sep:
			parted = true
		case c == '\r', c == '\n' && s.text[i-1] != '\r':
			if strays > 0 {
				return nil, s.unclosed()
			}
			breaks++
		}
		s.buf = append(s.buf, c)
	}
	if strays%2 == 1 && !parted {
		return s.plain(), nil
	}
	return nil, s.unclosed()
}

func (s *scanner) unclosed() error {
	return fmt.Errorf("line %d: a cell opens with a quote that is never closed; "+
		"the file is cut short, or a quote inside the cell must be doubled", s.line)
}
