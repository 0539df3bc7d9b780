package table

import (
	"cmp"
	"strings"
)

// A styleName names a style of ODF. Styles of different families may have the same name.
type styleName struct{ family, name string }

// An odsStyle holds what a style says of colours and strike (ODF 1.3, part 3, 16.2). What it leaves at 0
// is inherited, so plain text and no fill are black and white here.
type odsStyle struct {
	parent           string
	fill, ink        colour
	struck, unstruck bool
	underlined       bool
}

// over returns s, with what it leaves open taken from below.
func (s odsStyle) over(below odsStyle) odsStyle {
	s.fill = cmp.Or(s.fill, below.fill)
	s.ink = cmp.Or(s.ink, below.ink)
	s.underlined = s.underlined || below.underlined
	if !s.struck && !s.unstruck {
		s.struck = below.struck
		s.unstruck = below.unstruck
	}
	return s
}

func (s odsStyle) paint() paint {
	p := paint{fill: s.fill.unless(white), struck: s.struck}
	p.addInk(s.ink.unless(black))
	if s.underlined {
		return p.asLink()
	}
	return p
}

// odsStyles collects the styles of an .ods file.
type odsStyles struct {
	byName map[styleName]*odsStyle
	open   *odsStyle // the one being read. A number's format has text properties too, which are conditional.
	// isPainted is set once a style has a colour or a strike. Until then no cell's style needs looking up.
	isPainted bool
}

func (s *odsStyles) start(p *packer, name string, attrs attributes) {
	switch {
	case name == "style":
		key := styleName{attrs.get("family"), attrs.get("name")}
		s.open = &odsStyle{parent: attrs.get("parent-style-name")}
		s.byName[key] = s.open
		p.spend(recordSize + len(key.family) + len(s.open.parent))
	case s.open == nil:
	case name == "table-cell-properties" || name == "table-row-properties":
		if value := attrs.get("background-color"); value != "" { // It may be "transparent".
			s.open.fill = cmp.Or(parseColour(strings.TrimPrefix(value, "#")), white)
		}
	case name == "text-properties":
		s.open.readText(attrs)
	}
}

func (s *odsStyle) readText(attrs attributes) {
	s.ink = parseColour(strings.TrimPrefix(attrs.get("color"), "#"))
	if attrs.isSet("use-window-font-color") {
		s.ink = black
	}

	style := attrs.get("text-line-through-style")
	kind := attrs.get("text-line-through-type")
	s.unstruck = style == "none" || kind == "none"
	s.struck = !s.unstruck && cmp.Or(style, kind) != ""
	s.underlined = cmp.Or(attrs.get("text-underline-style"), "none") != "none"
}

func (s *odsStyles) end(name string) error {
	if name == "style" && s.open != nil {
		s.isPainted = s.isPainted || s.open.paint() != paint{}
		s.open = nil
	}
	return nil
}

// resolve returns a style with all that it inherits.
func (s *odsStyles) resolve(family, name string) odsStyle {
	// This runs for each cell, and a file can make a circle of parents or a name of megabytes.
	const maxParents, longestName = 16, 1024

	var style odsStyle
	for i := 0; i <= maxParents && s.isPainted && name != "" && len(name) <= longestName; i++ {
		found := s.byName[styleName{family, name}]
		if found == nil {
			break
		}
		style = style.over(*found)
		name = found.parent
	}
	return style
}

// cellStyle resolves the style of a cell. One that names none has the style that LibreOffice calls Default.
func (s *odsStyles) cellStyle(name string) odsStyle {
	return s.resolve("table-cell", cmp.Or(name, "Default"))
}

func (r *odsReader) paintRow(attrs attributes) {
	r.rowCellStyle = attrs.get("default-cell-style-name")
	style := rowStyle{fill: r.styles.resolve("table-row", attrs.get("style-name")).paint().fill}
	if r.rowCellStyle != "" {
		style.paint = r.styles.cellStyle(r.rowCellStyle).paint()
		style.isSet = true
	}
	r.paint.startLine(&r.packer, style)
}

// inheritedStyle names the style of a cell that has none. The row's comes before the column's (19.615).
func (r *odsReader) inheritedStyle() string {
	if r.rowCellStyle == "" && r.col < len(r.columnStyles) {
		return r.columnStyles[r.col]
	}
	return r.rowCellStyle
}

// An odsRun is a cell, or an open element of its text.
type odsRun struct {
	style  odsStyle
	isLink bool
}

func (r *odsReader) startCellPaint() {
	r.textPaint = paint{}
	r.runs = r.runs[:0]
	if r.styles.isPainted {
		style := r.styles.cellStyle(cmp.Or(r.cell.get("style-name"), r.inheritedStyle()))
		r.runs = append(r.runs, odsRun{style, hasLinkCall([]byte(r.cell.get("formula")))})
	}
}

func (r *odsReader) startRun(name string, attrs attributes) {
	if len(r.runs) == 0 {
		return
	}

	family := "text"
	if name == "p" || name == "h" {
		family = "paragraph"
	}
	outer := r.runs[len(r.runs)-1]
	style := r.styles.resolve(family, attrs.get("style-name"))
	r.runs = append(r.runs, odsRun{style.over(outer.style), outer.isLink || name == "a"})
}

func (r *odsReader) endRun() {
	if len(r.runs) > 1 {
		r.runs = r.runs[:len(r.runs)-1]
	}
}

// paintRun notes the style of a piece of text. A space shows none.
func (r *odsReader) paintRun(text []byte) {
	if len(r.runs) == 0 || len(tidy(text)) == 0 {
		return
	}

	run := r.runs[len(r.runs)-1]
	piece := run.style.paint()
	if run.isLink {
		piece = piece.asLink()
		piece.isLink = true
	}
	r.textPaint = r.textPaint.with(piece)
}

// paintCells records the paint of the cell that has ended, which stands for n cells.
func (r *odsReader) paintCells(n int) {
	if len(r.runs) == 0 {
		return
	}

	styled := r.runs[0].style.paint()
	shown := styled
	if len(tidy(r.shown)) > 0 {
		shown = r.textPaint
	}

	// Repeated cells without a style may stand in columns of different styles, so they are left to those.
	inherits := r.cell.get("style-name") == "" && r.inheritedStyle() != ""
	if !inherits || shown != styled {
		r.paint.addCells(&r.packer, r.col, r.col+n-1, shown)
	}
}
