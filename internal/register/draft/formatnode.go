package draft

import (
	"bytes"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// FormatNodes writes documents as YAML for people to read and edit: in block style, and with quotes only where a reader
// needs them. Read gives the same texts back.
func FormatNodes(docs []*Node) []byte {
	w := nodeWriter{Buffer: &bytes.Buffer{}}
	for i, doc := range docs {
		if i > 0 {
			w.WriteString("---\n")
		}
		w.entries(doc, "", "")
	}
	return w.Bytes()
}

// nodeWriter writes nodes as YAML.
type nodeWriter struct {
	*bytes.Buffer
	quoteAll bool // every key and scalar, and not only those that need it
}

func (w nodeWriter) scalar(n *Node) string {
	if w.quoteAll {
		return alwaysQuote(n.Text)
	}
	return readable(n)
}

// entries writes the entries of a map. first stands before the first of them, and indent before the others.
func (w nodeWriter) entries(n *Node, first, indent string) {
	for _, e := range n.Entries {
		w.WriteString(first + w.scalar(&Node{Text: e.Key, Plain: true}) + ":")
		w.value(e.Value, indent+"  ")
		first = indent
	}
}

func (w nodeWriter) value(n *Node, indent string) {
	isLong := func(item *Node) bool {
		return w.quoteAll || item.Shape != Scalar || !item.Plain || !oneWord.MatchString(item.Text)
	}
	switch {
	case n.Absent:
		w.WriteString("\n")
	case n.Shape == Scalar:
		w.WriteString(" " + w.scalar(n) + "\n")
	case n.Shape == Map && len(n.Entries) == 0:
		w.WriteString(" {}\n")
	case n.Shape == Map:
		w.WriteString("\n")
		w.entries(n, indent, indent)
	case !slices.ContainsFunc(n.Items, isLong):
		var texts []string
		for _, item := range n.Items {
			texts = append(texts, item.Text)
		}
		w.WriteString(" [" + strings.Join(texts, ", ") + "]\n")
	default:
		w.WriteString("\n")
		for _, item := range n.Items {
			if item.Shape == Map && len(item.Entries) > 0 {
				w.entries(item, indent+"- ", indent+"  ")
				continue
			}
			w.WriteString(indent + "-")
			w.value(item, indent+"  ")
		}
	}
}

var (
	oneWord = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9_./-]*$`)
	// prose matches a text that YAML reads as it stands, if it has no ": ".
	prose = lazy.Regexp(`^[\pL\pN]([^#\x00-\x1f]*[^#:\pZ\pC])?$`)
	// otherType matches what other YAML readers, such as an editor's, may take for a number.
	otherType = lazy.Regexp(`^[0-9][0-9a-fA-FxoTZ_.:+-]*$`)
)

// readable returns a scalar with quotes if it needs them. A Plain one may look like a number, a date or yes.
func readable(n *Node) string {
	s := n.Text
	if !prose.MatchString(s) || strings.Contains(s, ": ") || strings.ContainsFunc(s, IsHidden) ||
		!n.Plain && (yamlWords[strings.ToLower(s)] || otherType.MatchString(s)) {
		return alwaysQuote(s)
	}
	return s
}
