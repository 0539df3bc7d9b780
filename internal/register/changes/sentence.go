package changes

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Sentence tells the change in one sentence without a full stop. city is who made the change.
// The sentence about a copied record names its organisation instead.
func (c Change) Sentence(l *words.Language, city words.Phrase) words.Phrase {
	return c.sentence(l, city, c.inline(l, c.Old), c.inline(l, c.New))
}

func (c Change) sentence(l *words.Language, city, old, new words.Phrase) words.Phrase {
	item := inline(l, c.Item)
	n := 0
	switch {
	case c.Field == "data_use.retention":
		if own := c.Item.Say(l); own[0].Lang == l.Tag() {
			item = own
		}
		// An import does not know what is kept, and a headline must say which system it is about.
		if t := c.Item.Texts; len(t) > 0 && !c.Name.IsZero() &&
			(t[0].Value == words.In(t[0].Lang).Text("import.kept") || words.In(t[0].Lang).IsKeptStandIn(t[0].Value)) {
			item = l.Say("import.kept.named", "record", l.Quote(c.Name.Say(l)))
		}
		if c.isAboutSomeDevices() { // Its own name would repeat the period.
			item = l.Say("change.period.some_devices", "record", l.Quote(c.Name.Say(l)))
		}
		a, _ := declaration.ParseDuration(c.Old.Code)
		b, _ := declaration.ParseDuration(c.New.Code)
		// Not every language can say "28 days instead of 7".
		if len(a) == 1 && len(b) == 1 && a[0].Unit == b[0].Unit && l.Text("format.repeat_unit") != "true" {
			old = l.Say("change.period.short", "count", a[0].Count)
		}
	case c.Item.IsZero():
		item = l.Say("change.public_bodies")
	}
	if went, came := c.markedWords(wentMark), c.markedWords(cameMark); !went.IsZero() || !came.IsZero() {
		old, new = inline(l, went), inline(l, came)
	}
	switch c.New.Type {
	case "point":
		n = metres(c.Old.Code, c.New.Code)
	case "number":
		n, _ = strconv.Atoi(c.New.Code)
	}
	if !c.Of.IsZero() {
		city = c.Of.Say(l)
	}
	sentence := l.Say(c.messageID(l), "city", city, "record", l.Quote(c.Name.Say(l)), "field", c.Label(l),
		"item", item, "old", old, "new", new, "n", n)
	if len(c.Named) > 0 {
		sentence = l.Say("pages.pair", "name", sentence, "value", c.names(l))
	}
	if !c.Of.IsZero() && !c.InRegister() {
		return l.Say("change.source.according", "sentence", sentence)
	}
	return sentence
}

// messageID returns the most specific message for the change.
func (c Change) messageID(l *words.Language) string {
	field := "change." + strings.Replace(c.Field, "service.data_uses", "deployment.data_uses", 1)
	last := c.Field[strings.LastIndexByte(c.Field, '.')+1:]
	var ids []string
	switch {
	case c.InRegister():
		return c.copiedMessageID(l)
	case c.Repeats:
		return "change.any.repeated"
	case c.InWords():
		return c.wordsMessageID()
	case c.countsPlaces() && c.Field == fieldSites:
		return "change.places." + c.shape()
	case c.countsPlaces():
		return "change.places." + last
	case c.Stated && c.Topic != "access" && !c.New.IsZero():
		return "change.any.stated"
	case c.isAboutSomeDevices() && c.New.IsZero(): // They may have got one of the other periods.
		return field + ".unsaid"
	case c.Topic == TopicWording && last == "name":
		return "change.any.renamed"
	case c.Topic == TopicWording:
		return "change.any.reworded"
	case c.Field == "commitment.withdrawn" && !c.Item.IsZero(), c.Field == "commitment.reinstated" && !c.Item.IsZero():
		return field + ".negative"
	case c.New.Type == "enum" || c.New.Type == "bool":
		ids = append(ids, field+".to."+c.New.Code)
	}
	if c.Old.Type == "enum" && !c.New.IsZero() {
		ids = append(ids, field+".from."+c.Old.Code)
	}
	for _, id := range append(ids, field+"."+c.shape(), "change.any."+last) {
		if l.Has(id) {
			return id
		}
	}
	return "change.any." + c.shape()
}

// inline returns the old or the new value of c as a part of a sentence.
func (c Change) inline(l *words.Language, v Value) words.Phrase {
	switch {
	case c.Field == "data_use.retention" && l.Has("change.period."+v.Type):
		return l.Say("change.period."+v.Type, "value", inline(l, v))
	case c.Field == "withheld" && len(fieldsOf(v.Code)) > 0:
		return l.Quote(Change{Field: withoutItems(v.Code)}.Label(l))
	case (v.Type == "enum" || v.Type == "bool") && (c.InRegister() || strings.HasPrefix(c.messageID(l), "change.any.")):
		return l.Quote(v.Say(l))
	}
	return inline(l, v)
}

// inline quotes a city's text, and begins the label of a term in lower case unless its first
// word has further capitals or digits, as "Wi-Fi" has.
func inline(l *words.Language, v Value) words.Phrase {
	p := v.Say(l)
	if len(v.Texts) > 0 {
		return l.Quote(p)
	}
	if word, _, _ := strings.Cut(p[0].Text, " "); v.Type == "term" && !strings.HasPrefix(word, "Bluetooth") {
		_, size := utf8.DecodeRuneInString(word)
		if !strings.ContainsFunc(word[size:], func(r rune) bool { return unicode.IsUpper(r) || unicode.IsDigit(r) }) {
			p[0].Text = strings.ToLower(word) + p[0].Text[len(word):]
		}
	}
	return p
}

// Label returns the name of the changed field, with the item that holds it.
func (c Change) Label(l *words.Language) words.Phrase {
	if meaning, ok := strings.CutPrefix(c.Field, copiedPrefix); ok && l.Has("change.column."+meaning) {
		return l.Say("change.column." + meaning)
	}
	if c.InWords() {
		return c.Item.Say(l)
	}
	if c.Field == copiedPrefix+"other" && !c.Item.IsZero() {
		return c.Item.Say(l)
	}
	if c.Field == FieldDay {
		return l.Say("change.label.day")
	}
	path := fieldsOf(c.Field)
	if strings.HasPrefix(c.Field, reportPrefix) && len(path) > 1 { // The record's name and the item say the rest.
		path = path[len(path)-1:]
	}
	if len(path) > 1 {
		path = path[1:]
	}
	if c.Item.IsZero() {
		return label(l, path)
	}
	return l.Say("change.label.item", "field", label(l, path), "item", c.Item.Say(l))
}

func label(l *words.Language, path []protoreflect.FieldDescriptor) words.Phrase {
	if len(path) == 0 {
		return l.Say("change.label.record")
	}
	text := l.Field(path[0])
	for _, fd := range path[1:] {
		text = l.Text("change.label.part", "whole", text, "part", l.Field(fd))
	}
	return words.Plain(text)
}
