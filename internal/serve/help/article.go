package help

import (
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	tables "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"

	"github.com/cityproof/cityproof/internal/serve/manual"
)

// article renders a page. It changes the page's tree.
func (p Place) article(page *manual.Page) template.HTML {
	for _, s := range page.Sections {
		setAttribute(s.Blocks[0], "id", s.Anchor)
	}
	p.prepare(page, page.Tree)
	// The policy forbids the style attributes with which cells are aligned by default.
	withTables := extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	var b strings.Builder
	_ = html.New(html.WithExtensions(withTables)).Render(&b, page.Source, page.Tree) // A Builder does not fail.

	markup := strings.ReplaceAll(b.String(), "<pre>", `<pre tabindex="0">`) // A wide one scrolls, also by the keyboard.
	return template.HTML(markup)                                            //nolint:gosec // The renderer escapes text, and leaves out raw HTML.
}

// prepare fits the links, pictures and tables below a node to the place.
func (p Place) prepare(page *manual.Page, n ast.Node) {
	for _, child := range slices.Collect(n.Children()) {
		p.prepare(page, child)
	}
	switch n := n.(type) {
	case *ast.Link:
		if !manual.IsExternal(n.Destination.Value(page.Source)) {
			p.redirect(page, n, &n.Destination)
		}
	case *ast.Image:
		p.redirect(page, n, &n.Destination)
		linkToItself(n)
	case *tables.Table:
		setAttribute(n, "tabindex", "0") // A wide one scrolls, also by the keyboard.
		labelCells(page, n)
	}
}

// linkToItself lets a reader open a picture at its full size, because a phone shrinks its text.
func linkToItself(picture *ast.Image) {
	parent := picture.Parent()
	if _, isLinked := parent.(*ast.Link); isLinked || parent == nil {
		return
	}
	link := ast.NewLink(picture.Destination)
	parent.ReplaceChild(picture, link)
	link.AppendChild(picture)
}

// labelCells gives each cell its column's header, which a phone shows before it.
func labelCells(page *manual.Page, table *tables.Table) {
	headers := slices.Collect(table.FirstChild().Children())
	body := table.FirstChild().NextSibling()
	if body == nil {
		return
	}
	for row := range body.Children() {
		for i, cell := range slices.Collect(row.Children()) {
			if label := page.Text(headers[i]); label != "" {
				setAttribute(cell, "data-label", label)
			}
		}
	}
}

// redirect points a link or a picture into the manual, or replaces it by its text.
func (p Place) redirect(page *manual.Page, n ast.Node, destination *text.SingleLineValue) {
	if target, ok := page.Follow(destination.Value(page.Source)); ok {
		*destination = text.NewSingleLineValue(p.Link(target), text.IdentityDecoder)
		return
	}
	for _, child := range slices.Collect(n.Children()) {
		n.Parent().InsertBefore(n, child)
	}
	n.Parent().RemoveChild(n)
}

func setAttribute(n ast.Node, name, value string) {
	n.SetAttribute(name, text.NewMultiLineValue(value, text.IdentityDecoder))
}
