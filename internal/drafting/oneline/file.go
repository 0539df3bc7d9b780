package oneline

import (
	"bytes"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/token"

	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Rewrite returns a YAML file with ordinary keys. Only lines with a one-line form change, and
// their comments move above them. A file in UTF-16 that changes becomes UTF-8. Errors are draft.Problems.
func Rewrite(file string, data []byte) ([]byte, error) {
	docs, err := draft.Read(file, data)
	if err != nil {
		return nil, err
	}
	t := scan(string(textfile.Decode(data)))
	var problems draft.Problems
	changed := false
	for i, doc := range docs {
		next, uses := Document(doc)
		for _, u := range uses {
			if changed = true; u.ByHand != "" {
				problems = append(problems, &draft.SourceError{File: file, Line: u.Value.Line, Path: u.Key, Value: u.Value.Text,
					Problem: "this can't be rewritten safely", Do: u.ByHand})
			}
		}
		if t.isBlock(doc, 0) {
			t.editMap(doc, next)
		}
		docs[i] = next
	}
	if len(problems) > 0 {
		return nil, problems.Limited()
	}
	if !changed {
		return data, nil
	}
	out := strings.Join(t.out, "")
	if bytes.Contains(data, []byte("\r\n")) {
		out = strings.ReplaceAll(out, "\n", "\r\n")
	}
	if bytes.HasPrefix(data, []byte("\ufeff")) {
		out = "\ufeff" + out
	}
	result := []byte(out)
	if again, err := draft.Read(file, result); err != nil || !slices.EqualFunc(again, docs, equal) {
		return nil, draft.Problems{{File: file, Problem: "the file can't be rewritten safely",
			Do: "write each key on a line of its own, and say each thing once"}}
	}
	return result, nil
}

func equal(a, b *draft.Node) bool {
	return a.Shape == b.Shape && a.Text == b.Text && slices.EqualFunc(a.Items, b.Items, equal) &&
		slices.EqualFunc(a.Entries, b.Entries, func(x, y draft.Entry) bool { return x.Key == y.Key && equal(x.Value, y.Value) })
}

// text is a file that is edited line by line. All indexes are line numbers, from 1.
type text struct {
	in, out     []string
	key, dash   map[int]bool // the line has a key or a list's dash outside [ ] and { }
	commentText map[int]string
}

func scan(source string) *text {
	t := &text{in: append([]string{""}, strings.SplitAfter(source, "\n")...), key: map[int]bool{}, dash: map[int]bool{}, commentText: map[int]string{}}
	t.out = slices.Clone(t.in)
	depth := 0
	for _, tk := range lexer.Tokenize(source) {
		switch line := tk.Position.Line; tk.Type {
		case token.SequenceStartType, token.MappingStartType:
			depth++
		case token.SequenceEndType, token.MappingEndType:
			depth--
		case token.MappingValueType:
			t.key[line] = t.key[line] || depth == 0
		case token.SequenceEntryType:
			t.dash[line] = t.dash[line] || depth == 0
		case token.CommentType:
			t.commentText[line] = "#" + strings.TrimRight(tk.Value, "\n")
		}
	}
	return t
}

// isBlock reports whether each entry or item of n begins a line of its own, below its key's line.
func (t *text) isBlock(n *draft.Node, keyLine int) bool {
	return n.Line > keyLine && (n.Shape == draft.Map && t.key[n.Line] || n.Shape == draft.List && t.dash[n.Line])
}

// editMap changes the lines of a block map from old to next.
func (t *text) editMap(old, next *draft.Node) {
	for _, e := range old.Entries {
		with := slices.DeleteFunc(slices.Clone(next.Entries), func(x draft.Entry) bool { return x.Line != e.Line })
		same := len(with) == 1 && with[0].Key == e.Key
		switch {
		case same && equal(e.Value, with[0].Value):
		case same && t.isBlock(e.Value, e.Line) && e.Value.Shape == draft.Map:
			t.editMap(e.Value, with[0].Value)
		case same && t.isBlock(e.Value, e.Line):
			t.editList(e.Value, with[0].Value)
		default:
			t.replace(e.Line, e.Value, with)
		}
	}
}

func (t *text) editList(old, next *draft.Node) {
	for i, item := range old.Items {
		switch {
		case equal(item, next.Items[i]):
		case t.isBlock(item, 0) && item.Shape == draft.Map:
			t.editMap(item, next.Items[i])
		default:
			t.replace(item.Line, item, next.Items[i].Entries)
		}
	}
}

// replace writes entries in place of the lines from first to the end of old.
func (t *text) replace(first int, old *draft.Node, entries []draft.Entry) {
	last := max(first, lastLine(old))
	for i := last + 1; i < len(t.in) && !t.key[i] && !t.dash[i] && !strings.HasPrefix(t.in[i], "---"); i++ {
		if line := strings.TrimSpace(t.in[i]); line != "" && (line[0] != '#' || t.commentText[i] == "") {
			last = i // the value goes on
		}
	}
	line := t.in[first]
	prefix := line[:len(line)-len(strings.TrimLeft(line, " "))]
	var b strings.Builder
	for i := first; i <= last; i++ {
		if t.out[i] = ""; t.commentText[i] != "" {
			b.WriteString(prefix + t.commentText[i] + "\n")
		}
	}
	if t.dash[first] {
		prefix = line[:len(line)-len(strings.TrimLeft(line[len(prefix)+1:], " "))]
	}
	for l := range strings.Lines(string(draft.FormatNodes([]*draft.Node{{Shape: draft.Map, Entries: entries}}))) {
		b.WriteString(prefix + l)
		prefix = strings.Repeat(" ", len(prefix))
	}
	t.out[first] = b.String()
}

func lastLine(n *draft.Node) int {
	switch {
	case len(n.Entries) > 0:
		return lastLine(n.Entries[len(n.Entries)-1].Value)
	case len(n.Items) > 0:
		return lastLine(n.Items[len(n.Items)-1])
	}
	return n.Line
}
