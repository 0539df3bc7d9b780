package chart

import (
	"image"
	"image/color"
	"math"
)

// Chart is a picture of horizontal bars, or of a line. Both begin at zero.
type Chart struct {
	Title    string
	Subtitle string
	// Bars are all drawn, from the top down, so the caller bounds their number.
	Bars []Bar
	// Line is drawn in the direction of reading. A chart has bars or a line.
	Line []Point
	// Full is the value of a bar of full length or of the top of a line, such as 100 for a score.
	// If it is less than the largest value, that is used.
	Full float64
	// Notes stand below the bars, each on lines of its own: cautions, source and date.
	Notes []string
	// Lang is the BCP 47 tag of the texts.
	Lang string
	// RightToLeft mirrors the layout.
	RightToLeft bool
}

// Bar is one row of a chart.
type Bar struct {
	Label string
	// Value is the length. A row whose value is not positive has only its label and its figure.
	Value float64
	// Figure stands at the end of the bar: the value as the reader writes it.
	Figure string
	// Href is where the row leads in an SVG. It may be empty.
	Href string
	// Muted draws the bar in grey, for what is unknown or left over.
	Muted bool
}

// Width is the width of an SVG in pixels. A PNG has twice as many in each direction.
const Width = 800

// Measures of the layout, in pixels.
const (
	margin     = 28
	gap        = 10
	barHeight  = 18
	rowHeight  = 26
	labelWidth = 290 // at most
)

// Most lines of a text.
const (
	titleLines = 3
	labelLines = 2
	noteLines  = 6
)

var (
	ink   = color.RGBA{0x15, 0x21, 0x1f, 0xff}
	mute  = color.RGBA{0x4b, 0x5a, 0x56, 0xff}
	grey  = color.RGBA{0x84, 0x93, 0x8d, 0xff}
	pale  = color.RGBA{0xc6, 0xcf, 0xc9, 0xff}
	brand = color.RGBA{0x0b, 0x4f, 0x57, 0xff}
)

var (
	titleStyle    = style{size: 24, bold: true, color: ink}
	subtitleStyle = style{size: 15, color: ink}
	labelStyle    = style{size: 14, color: ink}
	figureStyle   = style{size: 14, bold: true, color: ink}
	noteStyle     = style{size: 12, color: mute}
)

// text is one line at its place. at is where its baseline begins, or with atEnd where it ends.
type text struct {
	style
	words   string
	at      image.Point
	atEnd   bool
	centred bool // at is the middle of its baseline
}

// group is a part of the picture that has one link: a row, or the texts around the rows.
type group struct {
	href, title string
	box         image.Rectangle // empty: none
	fill        color.RGBA
	strokes     []stroke
	texts       []text
}

// layout places everything from left to right.
type layout struct {
	groups []group
	height int
}

func (c Chart) layout() *layout {
	l := &layout{height: margin - gap}
	l.paragraph(c.Title, titleStyle, titleLines)
	l.paragraph(c.Subtitle, subtitleStyle, noteLines)
	l.height += gap + gap/2
	l.bars(c)
	if len(c.Line) > 0 {
		l.line(c)
	}
	l.height += gap
	for _, note := range c.Notes {
		l.paragraph(note, noteStyle, noteLines)
	}
	l.height += margin - gap/2
	return l
}

func (l *layout) paragraph(words string, s style, most int) {
	var g group
	for _, line := range s.wrap(words, Width-2*margin, most) {
		l.height += s.lineHeight()
		g.texts = append(g.texts, text{style: s, words: line, at: image.Pt(margin, l.height-s.size/4)})
	}
	l.height += s.size / 5
	l.groups = append(l.groups, g)
}

func (l *layout) bars(c Chart) {
	labels, figures, full := 0, 0, c.Full
	for _, b := range c.Bars {
		labels = max(labels, min(labelStyle.width(oneLine(b.Label)), labelWidth))
		figures = max(figures, figureStyle.width(b.Figure))
		full = max(full, b.Value)
	}
	axis := margin + labels + gap
	room := float64(Width - margin - figures - gap - axis)
	for _, b := range c.Bars {
		lines := labelStyle.wrap(b.Label, labels, labelLines)
		extra := max(0, len(lines)-1) * labelStyle.lineHeight()
		top := l.height + (rowHeight+extra-barHeight)/2
		baseline := top + barHeight - 4
		g := group{href: b.Href, title: b.Label + ": " + b.Figure, fill: brand}
		if b.Muted {
			g.fill = grey
		}
		figureAt := axis
		if b.Value > 0 {
			length := max(1, int(math.Round(room*b.Value/full))) // A small value must not look like none.
			g.box = image.Rect(axis, top, axis+length, top+barHeight)
			figureAt += length + gap/2
		}
		for i, line := range lines {
			at := image.Pt(axis-gap, baseline-extra/2+i*labelStyle.lineHeight())
			g.texts = append(g.texts, text{style: labelStyle, words: line, at: at, atEnd: true})
		}
		g.texts = append(g.texts, text{style: figureStyle, words: b.Figure, at: image.Pt(figureAt, baseline)})
		l.groups = append(l.groups, g)
		l.height += rowHeight + extra
	}
}

// x returns where a point of the layout lies in the picture.
func (c Chart) x(x int) int {
	if c.RightToLeft {
		return Width - x
	}
	return x
}

// box returns where a rectangle of the layout lies in the picture.
func (c Chart) box(r image.Rectangle) image.Rectangle {
	return image.Rect(c.x(r.Min.X), r.Min.Y, c.x(r.Max.X), r.Max.Y)
}

// Percent rounds up, so that a bar for a small part is still seen.
func Percent(part, whole float64) int {
	if whole <= 0 {
		return 0
	}
	return int(math.Ceil(100 * part / whole))
}
