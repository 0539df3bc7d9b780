package spreadsheet

import (
	"fmt"
	"strings"
)

// Look says what a Cell is for, which decides its type, colour and border.
type Look int

// The looks of a Cell.
const (
	Body    Look = iota // a cell of a table
	Title               // large, without a border
	Note                // a paragraph, without a border
	Head                // the name of a column or of a row
	Section             // a heading within a table
	Help                // an explanation in a table, in small type
	Answer              // a cell to fill in
	Aside               // a reference that is not meant to be read, small and pale
)

// looks has sizes in points, and colours as RGB.
var looks = [...]struct {
	size         int
	bold, framed bool
	ink, paper   string
}{
	Body:    {size: 11, framed: true, ink: "000000"},
	Title:   {size: 16, bold: true, ink: "000000"},
	Note:    {size: 11, ink: "000000"},
	Head:    {size: 11, bold: true, framed: true, ink: "000000", paper: "E7EBEF"},
	Section: {size: 12, bold: true, framed: true, ink: "000000", paper: "D3DFEC"},
	Help:    {size: 10, framed: true, ink: "4A4F55"},
	Answer:  {size: 11, framed: true, ink: "000000", paper: "FFF9DB"},
	Aside:   {size: 8, ink: "767676"},
}

// style returns the position of the cell's format in cellXfs. After the default format, each look
// has two for each direction of writing. The second of them keeps a text that looks like a formula a
// text when somebody edits it.
func (c Cell) style(rightToLeft bool) int {
	style := 1 + 4*int(c.Look)
	if rightToLeft {
		style += 2
	}
	if strings.IndexAny(c.Text, "=+-@") == 0 {
		style++
	}
	return style
}

// lookStyles returns the part with the formats of the looks. Answer has the number format 49,
// "text", with which a spreadsheet keeps 1-2 or 007 as it was typed. The others don't, because old
// versions of Excel show more than 255 characters in that format as ####.
func lookStyles() string {
	const thin = ` style="thin"><color rgb="FFB0B6BC"/>`
	var fonts, fills, formats strings.Builder
	for i, l := range looks {
		bold, fill, border, number := "", `<patternFill patternType="none"/>`, 0, 0
		if l.bold {
			bold = "<b/>"
		}
		if l.paper != "" {
			fill = `<patternFill patternType="solid"><fgColor rgb="FF` + l.paper + `"/></patternFill>`
		}
		if l.framed {
			border = 1
		}
		if Look(i) == Answer {
			number = 49
		}
		fmt.Fprintf(&fonts, `<font>%s<sz val="%d"/><color rgb="FF%s"/><name val="Calibri"/><family val="2"/></font>`, bold, l.size, l.ink)
		fills.WriteString("<fill>" + fill + "</fill>")
		for variant := range 4 {
			quoted, direction := variant%2, []string{"", ` horizontal="right" readingOrder="2"`}[variant/2]
			fmt.Fprintf(&formats, `<xf numFmtId="%d" fontId="%d" fillId="%d" borderId="%d" xfId="0" quotePrefix="%d"`+
				` applyNumberFormat="1" applyFont="1" applyFill="1" applyBorder="1" applyAlignment="1">`+
				`<alignment vertical="top" wrapText="1"%s/></xf>`, number, i+1, i+2, border, quoted, direction)
		}
	}
	return `<styleSheet xmlns="` + spreadsheetML + `">` +
		`<fonts><font><sz val="11"/><name val="Calibri"/><family val="2"/></font>` + fonts.String() + `</fonts>` +
		`<fills><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>` + fills.String() + `</fills>` +
		`<borders><border><left/><right/><top/><bottom/><diagonal/></border>` +
		`<border><left` + thin + `</left><right` + thin + `</right><top` + thin + `</top><bottom` + thin + `</bottom><diagonal/></border></borders>` +
		`<cellStyleXfs><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>` +
		`<cellXfs><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>` + formats.String() + `</cellXfs>` +
		`<cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`
}
