package manual

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	tables "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
)

// Page is a parsed page. It belongs to the caller, who may change its tree.
type Page struct {
	File
	Title    string
	Source   []byte
	Tree     ast.Node
	Sections []Section

	manual *Manual
}

// Section is a heading and what follows it, up to the next heading of any level.
type Section struct {
	Heading string
	Anchor  string // as GitHub spells it
	Level   int
	Blocks  []ast.Node // the first is the heading
}

// Parse reads a page as CommonMark with GitHub's tables.
func (m *Manual) Parse(f File) *Page {
	p := &Page{File: f, Title: f.Topic, Source: f.Bytes(), manual: m}
	p.Tree = parser.New(parser.WithExtensions(extension.NewTableParser())).Parse(p.Source)
	seen := map[string]int{}
	for block := range p.Tree.Children() {
		if h, ok := block.(*ast.Heading); ok {
			heading := p.Text(h)
			p.Sections = append(p.Sections, Section{Heading: heading, Anchor: nextAnchor(heading, seen), Level: h.Level})
		}
		if len(p.Sections) > 0 {
			last := &p.Sections[len(p.Sections)-1]
			last.Blocks = append(last.Blocks, block)
		}
	}
	if len(p.Sections) > 0 {
		p.Title = p.Sections[0].Heading
	}
	return p
}

// nextAnchor returns a heading's anchor, and counts it in seen. A repeated one gets a number.
func nextAnchor(heading string, seen map[string]int) string {
	anchor := strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.In(r, unicode.L, unicode.M, unicode.N):
			return unicode.ToLower(r)
		}
		return -1
	}, heading)
	earlier := seen[anchor]
	seen[anchor]++
	if earlier > 0 {
		return fmt.Sprintf("%s-%d", anchor, earlier)
	}
	return anchor
}

// Blocks returns a section with its subsections, or nil if there is none with that anchor. An empty
// anchor stands for the whole page.
func (p *Page) Blocks(anchor string) []ast.Node {
	if anchor == "" {
		return slices.Collect(p.Tree.Children())
	}
	at := slices.IndexFunc(p.Sections, func(s Section) bool { return s.Anchor == anchor })
	if at < 0 {
		return nil
	}
	blocks := slices.Clone(p.Sections[at].Blocks)
	for _, s := range p.Sections[at+1:] {
		if s.Level <= p.Sections[at].Level {
			break
		}
		blocks = append(blocks, s.Blocks...)
	}
	return blocks
}

// Follow returns where a link of the page leads, or false if that is not in the manual.
func (p *Page) Follow(link string) (Target, bool) {
	name, anchor, _ := strings.Cut(link, "#")
	if name == "" {
		return Target{p.Topic, anchor}, true
	}
	name = path.Join(path.Dir(p.Path), name)
	f, ok := p.manual.byName[name]
	if !ok {
		f, ok = p.manual.byName[name+"/README.md"]
	}
	return Target{f.Topic, anchor}, ok
}

// IsExternal reports whether a link leads to another site, or to a mailbox.
func IsExternal(link string) bool {
	scheme, _, _ := strings.Cut(link, ":")
	return scheme == "https" || scheme == "http" || scheme == "mailto"
}

// Text returns the words of some nodes on one line, without markup.
func (p *Page) Text(nodes ...ast.Node) string {
	var b strings.Builder
	for _, n := range nodes {
		p.writeText(&b, n)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func (p *Page) writeText(b *strings.Builder, n ast.Node) {
	b.WriteString(p.Literal(n))
	for child := range n.Children() {
		p.writeText(b, child)
		if _, isCell := child.(*tables.TableCell); isCell {
			b.WriteString("· ") // Otherwise the cells of a table would read as one sentence.
		}
	}
	if _, isBlock := n.(ast.BlockNode); isBlock {
		b.WriteByte(' ')
	}
}

// Literal returns the text that a node holds itself, without that of its children.
func (p *Page) Literal(n ast.Node) string {
	switch n := n.(type) {
	case *ast.Text:
		if n.SoftLineBreak() || n.HardLineBreak() {
			return n.Value.Value(p.Source) + " "
		}
		return n.Value.Value(p.Source)
	case *ast.CodeSpan:
		return n.Value.Value(p.Source)
	case *ast.CodeBlock:
		return n.Value.Str(p.Source)
	case *ast.AutoLink:
		return n.Label.Value(p.Source)
	}
	return ""
}
