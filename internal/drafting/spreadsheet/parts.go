package spreadsheet

import (
	"fmt"
	"strings"
)

// style is the position of a format in the list cellXfs of stylesPart.
type style int

const (
	plainStyle style = iota
	boldStyle
	dayStyle
	timeStyle
	quotedStyle // stays text even when somebody edits the cell
	wrappedStyle
)

const (
	declaration   = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"
	spreadsheetML = `http://schemas.openxmlformats.org/spreadsheetml/2006/main`
	relation      = `http://schemas.openxmlformats.org/officeDocument/2006/relationships`
	relationships = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`
	contentType   = `application/vnd.openxmlformats-officedocument.spreadsheetml`

	sheetStart = `<worksheet xmlns="` + spreadsheetML + `">`
	frozenHead = `<sheetViews><sheetView tabSelected="1" workbookViewId="0">` +
		`<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>`
)

// ContentType is the media type of a workbook.
const ContentType = contentType + ".sheet"

// workbookPart takes the names of the two sheets, and the last column and row of the first.
const workbookPart = `<workbook xmlns="` + spreadsheetML + `" xmlns:r="` + relation + `">
<bookViews><workbookView/></bookViews>
<sheets><sheet name="%[1]s" sheetId="1" r:id="rId1"/><sheet name="%[2]s" sheetId="2" r:id="rId2"/></sheets>
<definedNames><definedName name="_xlnm._FilterDatabase" localSheetId="0" hidden="1">'%[1]s'!$A$1:$%[3]s$%[4]d</definedName></definedNames>
</workbook>`

// stylesPart has two fills that nothing uses, because Excel reserves the first two.
const stylesPart = `<styleSheet xmlns="` + spreadsheetML + `">
<numFmts count="2">
<numFmt numFmtId="164" formatCode="yyyy\-mm\-dd"/>
<numFmt numFmtId="165" formatCode="yyyy\-mm\-dd\ hh:mm:ss&quot; UTC&quot;"/>
</numFmts>
<fonts count="2">
<font><sz val="11"/><name val="Calibri"/><family val="2"/></font>
<font><b/><sz val="11"/><name val="Calibri"/><family val="2"/></font>
</fonts>
<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>
<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>
<cellXfs count="6">
<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>
<xf numFmtId="0" fontId="1" fillId="0" borderId="0" xfId="0" applyFont="1"/>
<xf numFmtId="164" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>
<xf numFmtId="165" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>
<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0" quotePrefix="1"/>
<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf>
</cellXfs>
<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>
</styleSheet>`

// part is a file in the archive that a workbook is.
type part struct{ name, xml string }

// firstParts returns the parts that say what a workbook with a number of sheets consists of.
func firstParts(sheets int, styles string) []part {
	var types, links strings.Builder
	for n := 1; n <= sheets; n++ {
		fmt.Fprintf(&types, `<Override PartName="/xl/worksheets/sheet%d.xml" ContentType="%s.worksheet+xml"/>`+"\n", n, contentType)
		fmt.Fprintf(&links, `<Relationship Id="rId%d" Type="%s/worksheet" Target="worksheets/sheet%[1]d.xml"/>`+"\n", n, relation)
	}
	fmt.Fprintf(&links, `<Relationship Id="rId%d" Type="%s/styles" Target="styles.xml"/>`+"\n", sheets+1, relation)
	return []part{
		{"[Content_Types].xml", `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
<Default Extension="xml" ContentType="application/xml"/>
<Override PartName="/xl/workbook.xml" ContentType="` + contentType + `.sheet.main+xml"/>
` + types.String() + `<Override PartName="/xl/styles.xml" ContentType="` + contentType + `.styles+xml"/>
</Types>`},
		{"_rels/.rels", relationships + `
<Relationship Id="rId1" Type="` + relation + `/officeDocument" Target="xl/workbook.xml"/>
</Relationships>`},
		{"xl/_rels/workbook.xml.rels", relationships + "\n" + links.String() + `</Relationships>`},
		{"xl/styles.xml", styles},
	}
}
