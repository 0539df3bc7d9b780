package filing

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"strings"
)

const pageStyle = `
@page { size: A4; margin: 16mm }
body { font: 10pt/1.4 system-ui, sans-serif; color: #000; background: #fff; max-width: 178mm; margin: 0 auto }
h1 { font-size: 16pt; margin: 0 0 4mm }
h2 { font-size: 12pt; margin: 6mm 0 2mm; break-after: avoid }
table { border-collapse: collapse; width: 100%; table-layout: fixed; margin: 0 0 4mm }
th, td { border: .5pt solid #555; padding: 1mm 2mm; text-align: start; vertical-align: top; overflow-wrap: anywhere }
th { width: 34%; font-weight: normal; background: #f0f0f0; print-color-adjust: exact }
td { white-space: pre-line; unicode-bidi: plaintext }
td.gap { background: #fff4c2; print-color-adjust: exact }
tr, section { break-inside: avoid }
p { font-size: 8.5pt; margin: 1mm 0 }
.sheet + .sheet, .gaps { break-before: page }
.sheet h1 { text-align: center }
@media screen { body { padding: 16px } .sheet + .sheet { margin-top: 16mm } }
`

// PagePolicy returns the Content-Security-Policy under which a server should send the HTML output.
// It allows the page's own style and nothing else.
func PagePolicy() string {
	sum := sha256.Sum256([]byte(pageStyle))
	return "default-src 'none'; frame-ancestors 'none'; style-src 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// page is the HTML output while it is written.
type page struct {
	strings.Builder
	*Filing
}

// add adds markup. Each %s in it stands for a text, which is escaped.
func (p *page) add(markup string, texts ...string) {
	escaped := make([]any, len(texts))
	for i, text := range texts {
		escaped[i] = html.EscapeString(text)
	}
	fmt.Fprintf(&p.Builder, markup+"\n", escaped...)
}

func (f *Filing) writePage(w io.Writer) error {
	l, p := f.Language, &page{Filing: f}
	title := f.Kind.Title.In(l.Tag())
	p.add(`<!doctype html><html lang="%s" dir="%s"><head><meta charset="utf-8">`, l.Tag(), l.Dir())
	p.add(`<meta name="viewport" content="width=device-width,initial-scale=1"><title>%s</title>`, title)
	p.WriteString("<style>" + pageStyle + "</style></head><body>\n")
	if !f.Kind.Sheets || f.Rows == nil {
		p.add("<h1>%s</h1>", title)
		p.table(f.Head)
		p.notes()
	}
	for _, row := range f.Rows {
		if f.Kind.Sheets { // A sheet is handed out alone, so each has the head and the source.
			p.add(`<section class="sheet"><h1>%s</h1>`, title)
			p.table(f.Head)
			p.table(row.Cells)
			p.notes()
		} else {
			p.add(`<section><h2 dir="auto">%s</h2>`, f.Text(row.Cells[0]))
			p.table(row.Cells[1:])
		}
		p.add("</section>")
	}
	if f.Gaps != nil {
		p.add(`<div class="gaps"><h2>%s</h2><ul>`, l.Text("filing.gaps"))
		for _, line := range f.gapLines() {
			p.add("<li>%s</li>", line)
		}
		p.add("</ul></div>")
	}
	p.add("</body></html>")
	_, err := io.WriteString(w, p.String())
	return err
}

func (p *page) table(cells []Cell) {
	if len(cells) == 0 {
		return
	}
	p.add("<table>")
	for _, c := range cells {
		class := map[bool]string{true: "gap"}[c.HasGap]
		p.add(`<tr><th scope="row">%s</th><td class="%s">%s</td></tr>`, c.Item.LabelIn(p.Language.Tag()), class, p.Text(c))
	}
	p.add("</table>")
}

func (p *page) notes() {
	for _, line := range p.about() {
		p.add("<p>%s</p>", line)
	}
}
