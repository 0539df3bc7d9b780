package table

import (
	"cmp"
	"math"
	"slices"
	"strconv"
)

// A colourRef is a colour as an .xlsx file names it (ECMA-376, part 1, 18.8.19). The zero value is automatic.
type colourRef struct {
	rgb            colour
	theme, indexed int // each is one more than in the file, and 0 if it is not there
	tint           float64
}

func parseColourRef(attrs attributes) colourRef {
	if attrs.isSet("auto") {
		return colourRef{}
	}

	ref := colourRef{rgb: parseColour(attrs.get("rgb"))}
	if n, err := strconv.ParseUint(attrs.get("theme"), 10, 8); err == nil {
		ref.theme = int(n) + 1
	}
	if n, err := strconv.ParseUint(attrs.get("indexed"), 10, 8); err == nil {
		ref.indexed = int(n) + 1
	}
	if tint, err := strconv.ParseFloat(attrs.get("tint"), 64); err == nil && math.Abs(tint) <= 1 {
		ref.tint = tint
	}
	return ref
}

// themeNames are a theme's colours in the order in which cells count them. The theme itself lists dark before light.
var themeNames = [...]string{
	"lt1", "dk1", "lt2", "dk2", "accent1", "accent2", "accent3", "accent4", "accent5", "accent6", "hlink", "folHlink",
}

// inTheme returns the name of the theme's colour that ref is without a tint, or "".
func (ref colourRef) inTheme() string {
	if ref.theme == 0 || ref.theme > len(themeNames) || ref.tint != 0 {
		return ""
	}
	return themeNames[ref.theme-1]
}

// A palette holds the colours that a workbook names by number, as 0xRRGGBB with or without opaque.
type palette struct {
	theme   [len(themeNames)]colour
	indexed [64]colour // 64 and 65 are the system's colours of text and background
}

// defaultPalette has the theme of Office 2013, and the indexed colours of ECMA-376, part 1, 18.8.27.
var defaultPalette = palette{
	theme: [...]colour{
		0xFFFFFF, 0x000000, 0xE7E6E6, 0x44546A, 0x5B9BD5, 0xED7D31, 0xA5A5A5, 0xFFC000, 0x4472C4, 0x70AD47, 0x0563C1, 0x954F72,
	},
	indexed: [...]colour{
		0x000000, 0xFFFFFF, 0xFF0000, 0x00FF00, 0x0000FF, 0xFFFF00, 0xFF00FF, 0x00FFFF,
		0x000000, 0xFFFFFF, 0xFF0000, 0x00FF00, 0x0000FF, 0xFFFF00, 0xFF00FF, 0x00FFFF,
		0x800000, 0x008000, 0x000080, 0x808000, 0x800080, 0x008080, 0xC0C0C0, 0x808080,
		0x9999FF, 0x993366, 0xFFFFCC, 0xCCFFFF, 0x660066, 0xFF8080, 0x0066CC, 0xCCCCFF,
		0x000080, 0xFF00FF, 0xFFFF00, 0x00FFFF, 0x800080, 0x800000, 0x008080, 0x0000FF,
		0x00CCFF, 0xCCFFFF, 0xCCFFCC, 0xFFFF99, 0x99CCFF, 0xFF99CC, 0xCC99FF, 0xFFCC99,
		0x3366FF, 0x33CCCC, 0x99CC00, 0xFFCC00, 0xFF9900, 0xFF6600, 0x666699, 0x969696,
		0x003366, 0x339966, 0x003300, 0x333300, 0x993300, 0x993366, 0x333399, 0x333333,
	},
}

func (p *palette) resolve(ref colourRef) colour {
	c := ref.rgb
	switch {
	case ref.theme > 0 && ref.theme <= len(p.theme):
		c = opaque | p.theme[ref.theme-1]
	case c == 0 && ref.indexed > 0 && ref.indexed <= len(p.indexed):
		c = opaque | p.indexed[ref.indexed-1]
	}

	if c == 0 || ref.tint == 0 {
		return c
	}
	return c.tinted(ref.tint)
}

// tinted moves the luminance of HLS towards black (-1) or white (1), and keeps hue and saturation.
func (c colour) tinted(tint float64) colour {
	red, green, blue := c.channels()
	before := (max(red, green, blue) + min(red, green, blue)) / 2
	after := before * (1 + tint)
	if tint > 0 {
		after = before*(1-tint) + 255*tint
	}

	// At one saturation, a channel's distance from the luminance goes with the room to the nearer end.
	scale := 0.0
	if room := min(before, 255-before); room > 0 {
		scale = min(after, 255-after) / room
	}
	move := func(channel float64) colour { return colour(math.Round(after + (channel-before)*scale)) }
	return opaque | move(red)<<16 | move(green)<<8 | move(blue)
}

// readTheme takes the colours of the theme's first scheme. Later ones are alternatives that are not in use.
func (w *workbook) readTheme(part string) {
	schemes := 0
	slot := -1
	// With a missing or damaged theme, the colours keep their defaults and can still be told apart.
	_ = w.walk(part, visitor{start: func(name string, attrs attributes) error {
		if name == "clrScheme" {
			schemes++
		}
		c := parseColour(cmp.Or(attrs.get("lastClr"), attrs.get("val")))
		if schemes == 1 && slot >= 0 && c != 0 {
			w.palette.theme[slot] = c
		}
		slot = slices.Index(themeNames[:], name)
		return nil
	}})
}

// A font is what counts of a font element, or of the rPr element of a run.
type font struct {
	colour             colourRef
	struck, underlined bool
}

func (f *font) start(name string, attrs attributes) {
	switch name {
	case "color":
		f.colour = parseColourRef(attrs)
	case "strike":
		f.struck = attrs.get("val") == "" || attrs.isSet("val")
	case "u":
		f.underlined = attrs.get("val") != "none"
	}
}

func (f *font) paint(colours *palette) paint {
	text := paint{struck: f.struck}
	switch f.colour.inTheme() {
	case "dk1": // the automatic colour
	case "hlink", "folHlink":
		text.isLink = true
	default:
		text.addInk(colours.resolve(f.colour).unless(black))
	}

	if f.underlined {
		return text.asLink()
	}
	return text
}

// A fill is a pattern of two colours, or the first two stops of a gradient.
type fill struct {
	pattern     string // "" for none, "solid", "gradient", or "hatched" for all others
	front, back colourRef
}

func (f *fill) start(name string, attrs attributes) {
	switch name {
	case "patternFill":
		switch attrs.get("patternType") {
		case "", "none":
		case "solid":
			f.pattern = "solid"
		default:
			f.pattern = "hatched"
		}
	case "gradientFill":
		f.pattern = "gradient"
	case "fgColor":
		f.front = parseColourRef(attrs)
	case "bgColor":
		f.back = parseColourRef(attrs)
	case "color":
		if f.front == (colourRef{}) {
			f.front = parseColourRef(attrs)
		} else if f.back == (colourRef{}) {
			f.back = parseColourRef(attrs)
		}
	}
}

func (f *fill) colour(colours *palette) colour {
	shown := func(ref colourRef) colour {
		if ref.inTheme() == "lt1" {
			return 0
		}
		return colours.resolve(ref).unless(white)
	}

	switch f.pattern {
	case "solid":
		return shown(f.front)
	case "gradient":
		return cmp.Or(shown(f.front), shown(f.back))
	case "hatched":
		if colours.resolve(f.front) == 0 { // Automatic lines are black.
			return cmp.Or(shown(f.back), black)
		}
		return cmp.Or(shown(f.back), shown(f.front))
	}
	return 0
}

// A paintStyles collects the fonts and fills of styles.xml. They are resolved at its end, where the palette stands.
type paintStyles struct {
	fonts   []font
	fills   []fill
	cells   []struct{ font, fill int }
	indexed int // the palette's colours so far
}

func (s *paintStyles) start(section, name string, attrs attributes, colours *palette) {
	switch {
	case section == "fonts" && name == "font":
		s.fonts = append(s.fonts, font{})
	case section == "fonts" && len(s.fonts) > 0:
		s.fonts[len(s.fonts)-1].start(name, attrs)
	case section == "fills" && name == "fill":
		s.fills = append(s.fills, fill{})
	case section == "fills" && len(s.fills) > 0:
		s.fills[len(s.fills)-1].start(name, attrs)
	case section == "cellXfs" && name == "xf":
		fontID, _ := strconv.Atoi(attrs.get("fontId")) // without a number, each is the first
		fillID, _ := strconv.Atoi(attrs.get("fillId"))
		s.cells = append(s.cells, struct{ font, fill int }{fontID, fillID})
	case section == "indexedColors" && name == "rgbColor" && s.indexed < len(colours.indexed):
		colours.indexed[s.indexed] = parseColour(attrs.get("rgb"))
		s.indexed++
	}
}

// paints returns the paint of each style.
func (s *paintStyles) paints(colours *palette) []paint {
	paints := make([]paint, len(s.cells))
	for i, ids := range s.cells {
		if ids.font >= 0 && ids.font < len(s.fonts) {
			paints[i] = s.fonts[ids.font].paint(colours)
		}
		if ids.fill >= 0 && ids.fill < len(s.fills) {
			paints[i].fill = s.fills[ids.fill].colour(colours)
		}
	}
	return paints
}

func (w *workbook) paintOf(style int) paint {
	if style < 0 || style >= len(w.paints) {
		return paint{}
	}
	return w.paints[style]
}

// runPaint is the paint of a string's runs. A run with a font of its own takes nothing from the cell's font.
type runPaint struct {
	own                       paint
	usesOwnFont, usesCellFont bool
}

// over returns the paint of a cell that shows the runs.
func (r runPaint) over(cell paint) paint {
	switch {
	case !r.usesOwnFont:
		return cell
	case !r.usesCellFont:
		cell = paint{fill: cell.fill}
	}
	return cell.with(r.own)
}

// startRun follows the fonts of a string's runs.
func (t *richText) startRun(name string, attrs attributes) {
	switch {
	case name == "rPr":
		t.font = font{}
		t.hasFont = true
	case t.hasFont:
		t.font.start(name, attrs)
	}
}

// paintRun notes the font of a piece of text. A space shows none.
func (t *richText) paintRun(text []byte) {
	switch {
	case len(tidy(text)) == 0:
	case t.hasFont:
		t.runs.own = t.runs.own.with(t.font.paint(t.colours))
		t.runs.usesOwnFont = true
	default:
		t.runs.usesCellFont = true
	}
}

// paintCell records the paint of the cell that has ended. Without a style, it has that of its row or column.
func (r *sheetReader) paintCell() {
	cell := r.paintOf(r.style)
	switch {
	case r.style != 0:
	case r.paint.row.isSet:
		cell = r.paint.row.paint
	default:
		if _, column, isPainted := r.paint.columns.at(0, r.col); isPainted {
			cell = column
		}
	}

	cell = r.runs.over(cell)
	if hasLinkCall(r.formula) {
		cell = cell.asLink()
	}
	r.paint.addCells(&r.packer, r.col, r.col, cell)
}
