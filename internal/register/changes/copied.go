package changes

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// copiedPrefix begins the Field of a change in what a register said. The column's meaning follows.
const copiedPrefix = "source."

func copiedRules() []Rule {
	return []Rule{
		row("source.assessment", "assessment", Removed),
		row("source.legal_basis", "legal_basis", Removed),
		row("source.prohibited", "purpose", Removed),
		row("source.oversight", "safeguard", Removed),
		row("source.recipients", "access", Added),
		row("source.retention", "retention", Longer),
		row("source.end", "deadline", Later),
	}
}

// copied compares two readings of a register's row.
func (d *differ) copied(at place, op declaration.Operation) {
	for i, name := range at.name.Texts {
		if title, _, ok := strings.Cut(name.Value, " – "); ok && len(name.Value) > maxChars/2 {
			at.name.Texts[i].Value = title + "…" // a long subtitle would bury the sentence
		}
	}
	if verb := map[declaration.Operation]protoreflect.Name{declaration.Withdraw: "gone", declaration.Reinstate: "back"}[op]; verb != "" {
		d.add(at, at.in("source").in(verb).change(Value{}, Value{}).about(TopicRecord))
	}
	old, new := Cells(at.old), Cells(at.new)
	for _, column := range slices.Sorted(maps.Keys(new)) {
		was, both := old[column]
		if both && at.old.GetSource().GetReader() == at.new.GetSource().GetReader() && !column.Same(was, new[column]) {
			d.cell(at, column, was, new[column])
		}
	}
	if at.new.GetDataUse() != nil { // All that its fields say stands in its cells.
		return
	}
	// No column holds the sites. Weakenings that no column explains are reported too.
	told := map[string]bool{}
	for _, c := range d.out {
		told[c.Field] = told[c.Field] || c.Effect == Weakens
	}
	at.keep = func(c Change) bool {
		column := map[string]string{"deployment.ends_on": "source.end", "deployment.human_oversight": "source.oversight"}[c.Field]
		return strings.HasPrefix(c.Field, "deployment.sites") || c.Effect == Weakens && !told[column]
	}
	d.records(at)
}

// cell reports a cell that differs.
func (d *differ) cell(at place, name Column, old, new string) {
	column := name.In(at.new)
	meaning := column.Meaning()
	at.path = column.Field()
	c := at.change(column.Value(old, at.old), column.Value(new, at.new))
	if meaning == "purpose" || meaning == "devices" {
		c.Topic = meaning
	}
	isWords := func(v Value) bool { return v.Type == "text" || v.Type == "fingerprint" }
	switch {
	case c.Old.IsZero() && c.New.IsZero():
		return
	case meaning == "other":
		c.Item = stringValue(string(name))
		if isWords(c.Old) && isWords(c.New) && (IsFingerprint(new) || len(old+new) > maxChars) {
			c.Topic = TopicWording
		}
		if slices.Contains([]string{"transfers", "safeguards", "special_categories", "recorded_items", "processor"}, name.cellIn(at.new).GetMeaning()) {
			c.Topic, c.Effect = TopicOther, NotCompared
		}
	case column.isList() && at.new.GetDataUse() != nil, // Such a register writes sentences, and no lists.
		meaning == "retention" && c.shape() == "changed" && (isWords(c.Old) || isWords(c.New)):
		c.Effect = NotCompared
	case column.isList():
		for _, item := range without(listed(old), listed(new)) {
			d.value(at, column.Value(item, at.old), Value{})
		}
		for _, item := range without(listed(new), listed(old)) {
			d.value(at, Value{}, column.Value(item, at.new))
		}
		return
	case meaning == "assessment":
		c.Effect = AssessedIn(at.new).effectAfter(AssessedIn(at.old))
	case meaning == "retention" && c.Old.IsZero():
		c.Effect = Neutral
	case column.IsProse() && c.shape() == "changed":
		// Rule 8: a rewording is quiet unless a number, a negation or a name comes or goes.
		marks := slices.Concat(marked(wentMark, old, new), marked(cameMark, new, old))
		if len(marks) == 0 || IsFingerprint(old) || IsFingerprint(new) {
			c.Topic = TopicWording
		} else {
			c.Item = Value{Type: "text", Texts: []Text{{clip(at.new.GetLanguage()), clip(strings.Join(marks, ", "))}}}
		}
	}
	if c.Old.Type == "text" && c.New.Type == "text" {
		at.texts = []rewording{{at.new.GetLanguage(), old, new}}
	}
	d.add(at, c)
}

// without returns the items of a that b lacks, each once, whatever their case and spacing.
func without(a, b []string) []string {
	seen := map[string]bool{}
	var out []string
	for i, s := range slices.Concat(b, a) {
		key := Column("").Normal(s)
		if i >= len(b) && !seen[key] {
			out = append(out, s)
		}
		seen[key] = true
	}
	return out
}

func tokens(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

var negations = []string{"not", "no", "never", "without", "niet", "geen", "nooit", "zonder", "pas", "jamais", "sans"}

// The Item of a rewritten text lists words, each after one of these marks: "-not, +2027".
const wentMark, cameMark = "-", "+"

// marked returns the first telling words that a text has and the other lacks, each after the mark.
func marked(mark, text, other string) (out []string) {
	const most = 5
	for _, word := range first(without(append(recounted(other, text), without(telling(text), tokens(other))...), nil), most) {
		out = append(out, mark+word)
	}
	return out
}

// markedWords returns the words of c.Item that have a mark, or zero.
func (c Change) markedWords(mark string) Value {
	if !c.InRegister() || len(c.Item.Texts) == 0 {
		return Value{}
	}
	var found []string
	for item := range strings.SplitSeq(c.Item.Texts[0].Value, ", ") {
		if word, ok := strings.CutPrefix(item, mark); ok {
			found = append(found, word)
		}
	}
	if found == nil {
		return Value{}
	}
	return Value{Type: "text", Texts: []Text{{c.Item.Texts[0].Lang, strings.Join(found, ", ")}}}
}

// recounted returns the negations that the new text has more often than the old one.
func recounted(old, new string) []string {
	more := map[string]int{}
	for _, word := range tokens(strings.ToLower(old)) {
		more[word]--
	}
	for _, word := range tokens(strings.ToLower(new)) {
		more[word]++
	}
	return slices.DeleteFunc(slices.Clone(negations), func(word string) bool { return more[word] <= 0 })
}

// telling returns the numbers, negations and names in a text. A name is a word with a capital
// that does not begin a sentence.
func telling(text string) []string {
	var out []string
	for sentence := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(".:!?\n", r) }) {
		for i, word := range tokens(sentence) {
			lower := strings.ToLower(word)
			if i > 0 && word != lower || strings.ContainsFunc(word, unicode.IsDigit) || slices.Contains(negations, lower) {
				out = append(out, word)
			}
		}
	}
	return out
}

// copiedMessageID returns the message for a change in what a register said. The register is the
// subject of each, because the organisation has not spoken here.
func (c Change) copiedMessageID(l *words.Language) string {
	went, came := !c.markedWords(wentMark).IsZero(), !c.markedWords(cameMark).IsZero()
	switch {
	case c.Topic == TopicWording, c.Effect == NotCompared && c.Old.Type == "fingerprint" && c.New.Type == "fingerprint":
		return "change.source.reworded"
	case went && came:
		return "change.source.rewritten"
	case went:
		return "change.source.rewritten.went"
	case came:
		return "change.source.rewritten.came"
	case c.Field == "source.assessment" && c.Effect == Weakens && c.New.Type == "text":
		return "change.source.changed" // It may be planned, or under way.
	case c.Field == "source.assessment" && c.Effect == Weakens && !c.New.IsZero():
		return "change.source.assessment.denied" // A register that says no has not fallen silent.
	}
	for _, id := range []string{c.Field + "." + string(c.Effect), c.Field + "." + c.shape()} {
		if l.Has("change." + id) {
			return "change." + id
		}
	}
	return "change.source." + c.shape()
}
