package draft

import (
	"regexp"
	"slices"
	"strings"
)

// FormatNodes writes documents as YAML for people to read and edit: in block style, and with quotes only where a reader
// needs them. Read gives the same texts back.
func FormatNodes(docs []*Node) []byte {
	var b strings.Builder
	for i, doc := range docs {
		if i > 0 {
			b.WriteString("---\n")
		}
		writeEntries(&b, doc, "", "")
	}
	return []byte(b.String())
}

// writeEntries writes the entries of a map. first stands before the first of them, and indent before the others.
func writeEntries(b *strings.Builder, n *Node, first, indent string) {
	for _, e := range n.Entries {
		b.WriteString(first + readable(&Node{Text: e.Key, Plain: true}) + ":")
		writeValue(b, e.Value, indent+"  ")
		first = indent
	}
}

func writeValue(b *strings.Builder, n *Node, indent string) {
	isLong := func(item *Node) bool { return item.Shape != Scalar || !item.Plain || !oneWord.MatchString(item.Text) }
	switch {
	case n.Absent:
		b.WriteString("\n")
	case n.Shape == Scalar:
		b.WriteString(" " + readable(n) + "\n")
	case n.Shape == Map && len(n.Entries) == 0:
		b.WriteString(" {}\n")
	case n.Shape == Map:
		b.WriteString("\n")
		writeEntries(b, n, indent, indent)
	case !slices.ContainsFunc(n.Items, isLong):
		var texts []string
		for _, item := range n.Items {
			texts = append(texts, item.Text)
		}
		b.WriteString(" [" + strings.Join(texts, ", ") + "]\n")
	default:
		b.WriteString("\n")
		for _, item := range n.Items {
			if item.Shape == Map && len(item.Entries) > 0 {
				writeEntries(b, item, indent+"- ", indent+"  ")
				continue
			}
			b.WriteString(indent + "-")
			writeValue(b, item, indent+"  ")
		}
	}
}

var (
	oneWord = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_./-]*$`)
	// prose matches a text that YAML reads as it stands, if it has no ": ".
	prose = regexp.MustCompile(`^[\pL\pN]([^#\x00-\x1f]*[^#:\pZ\pC])?$`)
	// otherType matches what other YAML readers, such as an editor's, may take for a number.
	otherType = regexp.MustCompile(`^[0-9][0-9a-fA-FxoTZ_.:+-]*$`)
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
