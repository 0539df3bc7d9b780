package help

import (
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	tables "github.com/yuin/goldmark/v2/extension/ast"

	"github.com/cityproof/cityproof/internal/serve/manual"
)

// printer makes lines for a terminal from the parts of a page.
type printer struct {
	page    *manual.Page
	program string
}

// blocks returns the lines of several blocks, with an empty line between two if they are spaced.
func (p printer) blocks(nodes []ast.Node, width int, spaced bool) []string {
	var lines []string
	for _, n := range nodes {
		next := p.block(n, width)
		if spaced && len(lines) > 0 && len(next) > 0 {
			lines = append(lines, "")
		}
		lines = append(lines, next...)
	}
	return lines
}

func (p printer) block(n ast.Node, width int) []string {
	switch n := n.(type) {
	case *ast.Heading:
		lines := wrap(p.page.Text(n), width)
		rule := []string{"=", "-", "."}[min(n.Level, 3)-1]
		return append(lines, strings.Repeat(rule, widest(lines)))
	case *ast.CodeBlock: // It is not wrapped, so that it can be copied.
		return hang("    ", strings.Split(strings.TrimRight(p.page.Literal(n), "\n"), "\n"))
	case *ast.Blockquote:
		return hang("  ", p.blocks(slices.Collect(n.Children()), width-2, true))
	case *ast.List:
		return p.list(n, width)
	case *tables.Table:
		return table(p.rows(n), width)
	}
	return wrap(p.inline(n), width)
}

func (p printer) list(list *ast.List, width int) []string {
	var lines []string
	for i, item := range slices.Collect(list.Children()) {
		marker := "- "
		if list.IsOrdered() {
			marker = fmt.Sprintf("%d. ", list.Start+i)
		}
		if i > 0 && !list.IsTight {
			lines = append(lines, "")
		}
		content := p.blocks(slices.Collect(item.Children()), width-len(marker), !list.IsTight)
		lines = append(lines, hang(marker, content)...)
	}
	return lines
}

// rows returns the cells of a table, or of a part of one.
func (p printer) rows(n ast.Node) [][]string {
	if _, isRow := n.FirstChild().(*tables.TableCell); isRow {
		var row []string
		for cell := range n.Children() {
			row = append(row, p.inline(cell))
		}
		return [][]string{row}
	}
	var rows [][]string
	for part := range n.Children() {
		rows = append(rows, p.rows(part)...)
	}
	return rows
}

func (p printer) inline(n ast.Node) string {
	var b strings.Builder
	b.WriteString(p.page.Literal(n))
	for child := range n.Children() {
		b.WriteString(p.inline(child))
	}
	switch n := n.(type) {
	case *ast.CodeSpan:
		return "`" + b.String() + "`"
	case *ast.Image:
		return "[Picture: " + b.String() + "]"
	case *ast.Link:
		return b.String() + p.wayTo(n.Destination.Value(p.page.Source))
	}
	return b.String()
}

// wayTo returns what follows the text of a link.
func (p printer) wayTo(link string) string {
	if manual.IsExternal(link) {
		return " (" + link + ")"
	}
	if target, ok := p.page.Follow(link); ok {
		return " (" + p.program + glue + "help" + glue + target.String() + ")"
	}
	return ""
}
