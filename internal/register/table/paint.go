package table

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
)

// A colour is opaque|0xRRGGBB, or 0 for none.
type colour uint32

const (
	opaque colour = 1 << 24
	black         = opaque
	white         = opaque | 0xFFFFFF
)

// parseColour reads RRGGBB or AARRGGBB. Spreadsheet programs ignore the alpha, which some writers leave at 00.
func parseColour(hex string) colour {
	n, err := strconv.ParseUint(hex, 16, 32)
	if err != nil || len(hex) != 6 && len(hex) != 8 {
		return 0
	}
	return opaque | colour(n&0xFFFFFF)
}

func (c colour) String() string { return fmt.Sprintf("#%06X", uint32(c&^opaque)) }

func (c colour) channels() (red, green, blue float64) {
	return float64(c >> 16 & 0xFF), float64(c >> 8 & 0xFF), float64(c & 0xFF)
}

// isBlue holds for the colour that each spreadsheet program gives to links.
func (c colour) isBlue() bool {
	red, green, blue := c.channels()
	return blue > red+48 && blue > green
}

// unless returns c, or none if c is the plain colour.
func (c colour) unless(plain colour) colour {
	if c == plain {
		return 0
	}
	return c
}

// A paint is the colours and the strike of one cell. The zero value is black text on white.
type paint struct {
	fill   colour
	inks   [3]colour // of the text and its runs, filled from the front; further ones are dropped
	struck bool
	// isLink is set if the text has the colour of a link, which is then not in inks.
	isLink bool
}

func (p *paint) addInk(c colour) {
	if free := slices.Index(p.inks[:], 0); free >= 0 && !slices.Contains(p.inks[:], c) {
		p.inks[free] = c
	}
}

// with returns all that p or q has. Of two fills, that of p stays.
func (p paint) with(q paint) paint {
	p.fill = cmp.Or(p.fill, q.fill)
	p.struck = p.struck || q.struck
	p.isLink = p.isLink || q.isLink
	for _, ink := range q.inks {
		p.addInk(ink)
	}
	return p
}

// without returns the colours and the strike that p has and q lacks.
func (p paint) without(q paint) paint {
	rest := paint{fill: p.fill.unless(q.fill), struck: p.struck && !q.struck}
	for _, ink := range p.inks {
		if !slices.Contains(q.inks[:], ink) {
			rest.addInk(ink)
		}
	}
	return rest
}

// sharedWith returns the colours and the strike that both p and q have.
func (p paint) sharedWith(q paint) paint { return p.without(p.without(q)) }

// asLink returns the paint of a text that is a link. Its blue is the program's, and any other colour a person's.
func (p paint) asLink() paint {
	link := paint{fill: p.fill, struck: p.struck, isLink: p.isLink}
	for _, ink := range p.inks {
		if ink.isBlue() {
			link.isLink = true
		} else {
			link.addInk(ink)
		}
	}
	return link
}

func hasLinkCall(formula []byte) bool { return bytes.Contains(formula, []byte("HYPERLINK(")) }

// A paintSpan is neighbouring cells of one line. Columns count from 0, and both ends are in it.
type paintSpan struct {
	first, last uint16
	paint       paint
}

// A rowStyle is what a line gives to its cells.
type rowStyle struct {
	paint paint  // of the cells without a style of their own,
	isSet bool   // if this is set
	fill  colour // of the cells without a fill
}

// A paintBand is neighbouring lines that are painted alike. Both ends are in it.
type paintBand struct {
	top, bottom int
	style       rowStyle
	spans       []paintSpan // by rising column; bands may share them
}

// What a span and a band count towards MaxBytes.
const (
	spanSize = 24
	bandSize = 72
)

// A paintLayer holds the paint of cells, which are added line by line from the top.
type paintLayer struct {
	bands []paintBand
	open  []paintSpan // of the line being read
}

func (l *paintLayer) addCells(p *packer, first, last int, cells paint) {
	last = min(last, sheetColumns-1)
	if first < 0 || first > last {
		return
	}

	if n := len(l.open); n > 0 && l.open[n-1].paint == cells && int(l.open[n-1].last)+1 == first {
		l.open[n-1].last = uint16(last) //nolint:gosec // below sheetColumns
	} else if p.spend(spanSize) {
		l.open = append(l.open, paintSpan{uint16(first), uint16(last), cells}) //nolint:gosec // below sheetColumns
	}
}

// endLines gives the cells that were added since the last call to the lines from top to bottom.
func (l *paintLayer) endLines(p *packer, top, bottom int, style rowStyle) {
	spans := l.open
	l.open = l.open[:0]
	if len(spans) == 0 && style == (rowStyle{}) {
		return
	}
	slices.SortStableFunc(spans, func(a, b paintSpan) int { return cmp.Compare(a.first, b.first) })

	// Most sheets repeat a few kinds of line, whose spans are kept once.
	const lookBack = 8
	recent := l.bands[max(len(l.bands)-lookBack, 0):]
	for i := range slices.Backward(recent) {
		band := &recent[i]
		if !slices.Equal(band.spans, spans) {
			continue
		}
		p.spent -= spanSize * len(spans)
		if band.bottom+1 == top && band.style == style {
			band.bottom = bottom
		} else if p.spend(bandSize) {
			l.bands = append(l.bands, paintBand{top, bottom, style, band.spans})
		}
		return
	}

	if p.spend(bandSize) {
		l.bands = append(l.bands, paintBand{top, bottom, style, slices.Clone(spans)})
	}
}

// at returns the style of a cell's line, and the cell's own paint if it has one.
func (l *paintLayer) at(line, col int) (style rowStyle, own paint, hasOwn bool) {
	i := sort.Search(len(l.bands), func(i int) bool { return l.bands[i].bottom >= line })
	if i == len(l.bands) || l.bands[i].top > line {
		return rowStyle{}, paint{}, false
	}

	band := &l.bands[i]
	j := sort.Search(len(band.spans), func(j int) bool { return int(band.spans[j].first) > col }) - 1
	if j < 0 || int(band.spans[j].last) < col {
		return band.style, paint{}, false
	}
	return band.style, band.spans[j].paint, true
}

// sheetPaint holds the paint of a sheet by the lines and columns of the file. It is empty for a plain sheet.
type sheetPaint struct {
	columns paintLayer // the styles of whole columns, as line 0
	cells   paintLayer
	merged  paintLayer // the paint of each merged range's first cell, for all its cells
	row     rowStyle   // of the line being read
	linked  map[cellPlace]bool
}

func (s *sheetPaint) isPlain() bool { return len(s.columns.bands) == 0 && len(s.cells.bands) == 0 }

func (s *sheetPaint) addColumns(p *packer, first, last int, cells paint) {
	if cells != (paint{}) {
		s.columns.addCells(p, first, last, cells)
	}
}

// startLine begins a line. The columns' styles come before the first line, and later ones are ignored.
func (s *sheetPaint) startLine(p *packer, style rowStyle) {
	if len(s.columns.bands) == 0 {
		s.columns.endLines(p, 0, 0, rowStyle{})
	}
	if style.paint == (paint{}) && len(s.columns.bands) == 0 {
		style.isSet = false // It has nothing to overrule.
	}
	s.row = style
}

// addCells records cells that have a style of their own.
func (s *sheetPaint) addCells(p *packer, first, last int, cells paint) {
	if cells != (paint{}) || s.row.isSet || len(s.columns.bands) > 0 {
		s.cells.addCells(p, first, last, cells)
	}
}

func (s *sheetPaint) endLines(p *packer, top, bottom int) { s.cells.endLines(p, top, bottom, s.row) }

// addLink records that a cell which was read earlier is a link.
func (s *sheetPaint) addLink(p *packer, line, col int) {
	if cell := s.at(line, col); cell == cell.asLink() || !p.spend(recordSize) {
		return
	}
	if s.linked == nil {
		s.linked = map[cellPlace]bool{}
	}
	s.linked[cellPlace{line, col}] = true
}

// at returns the paint of a cell: its own, else that of its line, else that of its column.
func (s *sheetPaint) at(line, col int) paint {
	if _, cell, isMerged := s.merged.at(line, col); isMerged {
		return cell
	}

	style, cell, hasOwn := s.cells.at(line, col)
	switch {
	case hasOwn:
	case style.isSet:
		cell = style.paint
	default:
		_, cell, _ = s.columns.at(0, col)
	}

	cell.fill = cmp.Or(cell.fill, style.fill)
	if s.linked[cellPlace{line, col}] {
		return cell.asLink()
	}
	return cell
}
