package oneline

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Use is a value in a one-line form.
type Use struct {
	Key   string
	Value *draft.Node
	// ByHand says what a person must do if the value can't be rewritten safely.
	ByHand string
}

var (
	heads = strings.Fields("deployment use assessment service commitment pledge declares_none notice member finding amend withdraw reinstate")
	// withoutText are the keys whose forms hold no free text, so a "#" after them is a comment.
	withoutText = strings.Fields("status from assessment affected budget location population negative signage based_on")

	brackets     = lazy.Regexp(`\[.*?\](\.|$)`)
	languageItem = lazy.Regexp(`^` + lang + `( - .*)?$`)
)

// Document returns doc with ordinary keys, and the values that were in a one-line form. New
// nodes have the line of the value that they replace. doc is not changed.
func Document(doc *draft.Node) (*draft.Node, []Use) {
	if len(doc.Entries) == 0 || draft.IsLongForm(doc) {
		return doc, nil
	}
	head := doc.Entries[0]
	r := &rewriter{workspace: !slices.Contains(heads, head.Key)}
	kind := head.Key
	if kind == "amend" || kind == "reinstate" {
		prefix, _, _ := strings.Cut(head.Value.Text, "/")
		kind = map[string]string{"dep": "deployment", "use": "use"}[prefix]
	}
	return r.entries(doc, "", kind), r.uses
}

// PointToFmt adds to the advice of each problem that stands at a one-line form of some documents.
func PointToFmt(problems draft.Problems, docs ...*draft.Node) {
	if len(problems) == 0 {
		return
	}

	hasForm := map[int]bool{} // by line
	for _, doc := range docs {
		_, uses := Document(doc)
		for _, u := range uses {
			hasForm[u.Value.Line] = true
		}
	}

	for _, p := range problems {
		if hasForm[p.Line] {
			p.Do = strings.TrimPrefix(p.Do+"; if this is a one-line form, cityproof fmt "+p.File+" rewrites it", "; ")
		}
	}
}

// Amendment returns a document with an amendment's changes, for PointToFmt.
func Amendment(changes []draft.Change) *draft.Node {
	doc := &draft.Node{Shape: draft.Map, Entries: []draft.Entry{{Key: "amend", Value: &draft.Node{}}}}
	for _, c := range changes {
		if c.Value != nil {
			doc.Entries = append(doc.Entries, draft.Entry{Key: c.Path, Value: c.Value})
		}
	}
	return doc
}

type rewriter struct {
	workspace bool // the document is no record; only its storage had a form
	uses      []Use
}

// entries rewrites a map. parent is its key and a dot, or empty for a record. kind is the
// first key of that record, or empty for an amendment that does not show it.
func (r *rewriter) entries(m *draft.Node, parent, kind string) *draft.Node {
	out := *m
	out.Entries = nil
	for _, e := range m.Entries {
		before := len(r.uses)
		for _, next := range r.entry(e, parent, kind) {
			repeats := out.Get(next.Key) != nil || next.Key != e.Key && m.Get(next.Key) != nil
			if repeats && len(r.uses) > before {
				r.uses[before].ByHand = "say each thing once: this repeats " + next.Key
			}
			next.Line = e.Line
			out.Entries = append(out.Entries, next)
		}
	}
	return &out
}

func (r *rewriter) entry(e draft.Entry, parent, kind string) []draft.Entry {
	if path, ok := strings.CutSuffix(e.Key, "].how"); ok && (strings.HasPrefix(path, "keeps[") || strings.HasPrefix(path, "retention[")) {
		r.note(e.Key, e.Value)
		e.Key = path + "]"
	}
	steps := strings.Split(brackets.ReplaceAllString(e.Key, "$1"), ".")
	key := steps[len(steps)-1]
	if len(steps) > 1 {
		parent = steps[len(steps)-2] + "."
	}
	f := forms()[parent+key]
	switch {
	case r.workspace && key != "stored":
	case f != nil && f.style == beside && e.Value.Shape == draft.Scalar:
		if keys := f.split(e.Value); keys != nil {
			r.note(key, e.Value)
			// Without its scheme, "other" would belong to the first scheme that a target takes.
			if t := keys.Get("target"); t != nil && strings.HasPrefix(e.Value.Text, "standard") && strings.HasPrefix(t.Text, "other") {
				t.Text = "standard:" + t.Text
			}
			return keys.Entries
		}
	case parent+key == "purpose" && kind != "use":
		return r.purpose(e, kind)
	case strings.HasSuffix(e.Key, "]") && e.Value.Shape == draft.Scalar:
		e.Value = r.item(e.Value, parent, key)
	default:
		e.Value = r.value(e.Value, parent, key, kind)
	}
	return []draft.Entry{e}
}

func (r *rewriter) note(key string, n *draft.Node) {
	use := Use{Key: key, Value: n}
	if n.Hash && !slices.Contains(withoutText, key) {
		use.ByHand = "a # follows the text: put the text into quotes, or write two spaces before the # and one after it"
	}
	r.uses = append(r.uses, use)
}

func (r *rewriter) value(n *draft.Node, parent, key, kind string) *draft.Node {
	switch {
	case n.Shape == draft.List:
		out := *n
		out.Items = slices.Clone(n.Items)
		if key == "channels" {
			out.Items = joinLanguages(n.Items)
		}
		for i, item := range out.Items {
			out.Items[i] = r.value(item, parent, key, kind)
		}
		return &out
	case n.Shape == draft.Map && (key == "set" || key == "add"):
		return r.entries(n, "", kind)
	case n.Shape == draft.Map && slices.Contains([]string{"data", "assessment"}, key):
		return r.entries(n, "", "use")
	case n.Shape == draft.Map:
		return r.entries(n, key+".", kind)
	}
	f := forms()[parent+key]
	keys := f.split(n)
	if keys == nil || f.style == beside || f.style == ifMany && len(keys.Entries) == 1 {
		return n
	}
	r.note(key, n)
	inner := &rewriter{}
	inner.entries(keys, key+".", kind)
	if len(inner.uses) > 0 { // No form was ever read inside another.
		r.uses[len(r.uses)-1].ByHand = "it has too many parts: write each key on a line of its own"
	}
	return keys
}

// item rewrites the value of "key[…]" in an amendment. A whole form replaced the item, as a
// list of one does now. A part of a form changed only some fields, as a map does.
func (r *rewriter) item(n *draft.Node, parent, key string) *draft.Node {
	part := forms()[key+"[]"]
	if part == nil || strings.Contains(n.Text, " - ") {
		if keys := r.value(n, parent, key, "use"); keys != n {
			return &draft.Node{Shape: draft.List, Line: n.Line, Items: []*draft.Node{keys}}
		}
		return n
	}
	keys := part.split(n)
	switch {
	case strings.EqualFold(n.Text, "none") && part.style == ifMany:
		keys = word("not_retained", n.Line)
	case keys == nil, part.style == ifMany && keys.Get("citation") == nil && !strings.HasPrefix(n.Text, "until "):
		return n // shorthand still reads a duration or a mode here
	}
	r.note(key, n)
	return keys
}

// purpose rewrites the purposes of a deployment, whose text is a field of its own.
func (r *rewriter) purpose(e draft.Entry, kind string) []draft.Entry {
	var texts []draft.Entry
	code := func(n *draft.Node) *draft.Node {
		keys := forms()["purpose"].split(n)
		if keys == nil || keys.Get("text") == nil {
			return n
		}
		r.note(e.Key, n)
		if kind != "deployment" {
			r.uses[len(r.uses)-1].ByHand = "write purpose: CODE and purpose_text: TEXT for a deployment, or purpose: {term: CODE, text: TEXT} for a data use"
			return n
		}
		texts = append(texts, draft.Entry{Key: "purpose_text", Value: keys.Get("text")})
		return keys.Get("term")
	}
	codes := *code(e.Value)
	codes.Items = slices.Clone(codes.Items)
	for i, item := range codes.Items {
		codes.Items[i] = code(item)
	}
	e.Value = &codes
	return append([]draft.Entry{e}, texts...)
}

// joinLanguages repairs [web URL - nl, en], which YAML splits at the comma.
func joinLanguages(items []*draft.Node) (out []*draft.Node) {
	for _, item := range items {
		first, _, _ := strings.Cut(item.Text, " ")
		last := len(out) - 1
		if last >= 0 && out[last].Line == item.Line && strings.Contains(out[last].Text, " - ") &&
			languageItem.MatchString(item.Text) && first != "web" && first != "app" {
			out[last] = word(out[last].Text+", "+item.Text, item.Line)
			continue
		}
		out = append(out, item)
	}
	return out
}
