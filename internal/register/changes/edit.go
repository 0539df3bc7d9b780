package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rivo/uniseg"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of the edits, in bytes unless they count something else.
const (
	maxEdits      = 24       // pairs of texts that one Explain compares
	maxEditsBytes = 32 << 10 // of one Explain, after which no further edit begins
	maxEditBytes  = 6 << 10  // of one edit, after which no further run begins
	maxRunBytes   = 2 << 10  // of words that went or came
	contextBytes  = 80       // of the words that stayed, on each side of a change
	runOverhead   = 32       // what a run costs beside its text when it is stored
	maxPlaces     = 10       // places of a long list that a change names
)

const ellipsis = "…"

// Edit shows a changed text word by word, or names the places that a long list gained or lost.
// "…" stands for what is left out.
type Edit struct {
	Lang string `json:"lang,omitempty"`
	Runs []Run  `json:"runs"`
}

// Edits has an Edit for each language in which a text changed.
type Edits []Edit

// In returns the edit for a reader of l, or nil. It chooses a language as words.Language.Own does.
func (e Edits) In(l *words.Language) *Edit {
	if len(e) == 0 {
		return nil
	}
	var langs declarationv1.LocalizedText
	for i := range e {
		langs.Texts = append(langs.Texts, &declarationv1.Text{Lang: &e[i].Lang})
	}
	chosen := l.Own(&langs)[0].Lang
	return &e[slices.IndexFunc(e, func(x Edit) bool { return x.Lang == chosen })]
}

// ByLanguage returns a change of a text once for each language in which it differs, with only that language.
// Whoever signs it must see them all. Any other change gives itself.
func (c Change) ByLanguage() []Change {
	if max(len(c.Old.Texts), len(c.New.Texts)) < 2 {
		return []Change{c}
	}

	var all []Change
	isSeen := map[string]bool{}
	for _, text := range slices.Concat(c.New.Texts, c.Old.Texts) {
		one := c
		one.Old = c.Old.only(text.Lang)
		one.New = c.New.only(text.Lang)
		one.Edits = slices.DeleteFunc(slices.Clone(c.Edits), func(e Edit) bool { return e.Lang != text.Lang })
		if !isSeen[text.Lang] && (len(one.Edits) > 0 || one.Old.String() != one.New.String()) {
			all = append(all, one)
		}
		isSeen[text.Lang] = true
	}
	if all == nil {
		return []Change{c}
	}
	return all
}

// only returns a text in one of its languages, or the zero value if it lacks that.
func (v Value) only(lang string) Value {
	i := slices.IndexFunc(v.Texts, func(t Text) bool { return t.Lang == lang })
	if i < 0 {
		return Value{}
	}
	v.Texts = v.Texts[i : i+1]
	return v
}

// Marked returns the edit as plain text: [-words that went-]{+words that came+}. A backslash parts
// such a mark where the text itself has one, so that no text can pretend a change.
func (e *Edit) Marked() string {
	escape := strings.NewReplacer("[-]", `[\-\]`, "{+}", `{\+\}`, "[-", `[\-`, "-]", `-\]`, "{+", `{\+`, "+}", `+\}`)
	var b strings.Builder
	for _, r := range e.Runs {
		switch text := escape.Replace(r.Text); r.Op {
		case Deleted:
			b.WriteString("[-" + text + "-]")
		case Inserted:
			b.WriteString("{+" + text + "+}")
		default:
			b.WriteString(text)
		}
	}
	return b.String()
}

// rewording is a text in one language, before and after.
type rewording struct{ lang, old, new string }

// rewordings pairs the languages that two texts share.
func rewordings(old, new *declarationv1.LocalizedText) (out []rewording) {
	for _, b := range first(new.GetTexts(), maxLanguages) {
		for _, a := range first(old.GetTexts(), maxLanguages) {
			if a.GetLang() == b.GetLang() {
				out = append(out, rewording{b.GetLang(), a.GetValue(), b.GetValue()})
				break
			}
		}
	}
	return out
}

// edits compares texts for as long as the limits allow. No effect depends on the result.
func (d *differ) edits(texts []rewording) (out Edits) {
	for _, t := range texts {
		if t.old == t.new || d.edited == maxEdits || d.editBytes > maxEditsBytes {
			continue
		}
		d.edited++
		runs := Wordwise(t.old, t.new)
		if slices.ContainsFunc(runs, func(r Run) bool { return r.Op != Kept }) {
			shown, size := excerpt(runs)
			d.editBytes += size
			out = append(out, Edit{clip(t.lang), shown})
		}
	}
	return out
}

// excerpt shortens runs to what changed and the words around it.
func excerpt(runs []Run) (out []Run, size int) {
	for i, r := range runs {
		if size > maxEditBytes && r.Op != Inserted { // Without its insertion a replacement would read as a loss.
			return append(out, Run{Kept, " " + ellipsis}), size
		}
		head, tail := contextBytes, contextBytes
		switch {
		case r.Op != Kept:
			head, tail = maxRunBytes, 0
		case i == 0:
			head = 0
		case i == len(runs)-1:
			tail = 0
		}
		r.Text = ends(r.Text, head, tail)
		out = append(out, r)
		size += len(r.Text) + runOverhead
	}
	return out, size
}

// ends returns the whole words within the first head and the last tail bytes of a text.
func ends(text string, head, tail int) string {
	if len(text) <= head+tail+contextBytes/2 {
		return text
	}
	to, from := 0, len(text)
	for rest, state := text, -1; len(rest) > tail; {
		_, rest, state = uniseg.FirstWordInString(rest, state)
		from = len(text) - len(rest)
		if from <= head {
			to = from
		}
	}
	return text[:to] + ellipsis + text[from:]
}

// namePlaces returns an edit that lists the first of some sites, or nil if none of them has a name.
func namePlaces(op Op, sites []*declarationv1.Site) Edits {
	var runs []Run
	named := 0
	for _, s := range first(sites, maxPlaces) {
		if name := siteName(s); name != "" {
			runs = append(runs, Run{op, name}, Run{Kept, "; "})
			named++
		}
	}
	switch named {
	case 0:
		return nil
	case len(sites):
		return Edits{{Runs: runs[:len(runs)-1]}}
	}
	return Edits{{Runs: append(runs, Run{Kept, ellipsis})}}
}

// siteName returns what a change calls a site, or "".
func siteName(s *declarationv1.Site) string {
	name := cmp.Or(s.GetLabel(), s.GetId())
	if name == "" && s.Point != nil {
		name = pointWords(pointCode(s.GetPoint()))
	}
	return clip(name)
}
