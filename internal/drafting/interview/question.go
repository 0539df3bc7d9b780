package interview

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Widget says how a question is answered.
type Widget string

// The widgets.
const (
	Line     Widget = "line"
	Prose    Widget = "prose"
	Lines    Widget = "lines" // one value in each line
	Places   Widget = "places"
	Date     Widget = "date"
	Number   Widget = "number"
	Duration Widget = "duration" // an amount and a unit
	Options  Widget = "options"
	Menu     Widget = "menu"  // one of many options
	File     Widget = "file"  // the options are the files that are attached
	Group    Widget = "group" // no answer of its own, only the questions Beside it
)

// Question is one thing that the desk asks.
type Question struct {
	Name        string // unique on its page
	Label, Hint words.Phrase
	Widget      Widget
	Options     []*Option
	Many        bool // several options may be chosen
	Optional    bool
	// Searchable says that Search finds more options.
	Searchable bool
	// Beside are questions that belong to this one, such as its translations.
	Beside []*Question
	// Suggested is shown while there is no answer. It counts once the page is sent.
	Suggested []string
	// Folded says that a Group is empty, and may be hidden until it is wanted.
	Folded bool
	// Explains says that Hint only explains the question, and may be hidden until it is wanted. Any
	// other hint warns of something, and must be seen.
	Explains bool
	// After is a value of the first question in its Group. If it is set, this question applies only
	// after that answer.
	After string
	// Lang is the language in which a text is to be written.
	Lang string
	// Of names the system or policy that the question is about, where several share its words.
	Of words.Phrase

	titled bool // a File question's field holds the title of one of the body's attachments

	id     string
	path   string   // the field; for a question with its own options, what they are about
	field  bool     // the options are the field's values
	unless string   // a path whose value makes the question optional
	also   []string // what every answer sets
	seen   string   // a path whose value shows that the option without fields was chosen
	mends  []string // fields that the rules may ask for, unless this question gets another answer
	get    func() []string
	set    func(*Batch, []string) // It is given the batch, because the rows of a table share questions.
	// more returns the answers that the options have no room for, such as a second recipient.
	more func(*Batch) []words.Phrase
}

// FullLabel returns words for the question that can stand away from its page.
func (q *Question) FullLabel() words.Phrase {
	if q.Of == nil {
		return q.Label
	}
	return slices.Concat(q.Of, words.Plain(" · "), q.Label)
}

// Option is one possible answer.
type Option struct {
	Value       string
	Label, Hint words.Phrase
	// Defines says that Hint only defines a term, and Warns that it must be seen before the choice.
	// Any other hint must be seen once the option is chosen.
	Defines, Warns bool
	// Then are asked if the option is chosen.
	Then []*Question

	sets []string // "PATH=VALUE", or a path that must exist
}

// explained lists the questions whose own hints warn of nothing.
var explained = []string{"assessed", "avoid", "can", "name", "others", "start", "stored.country", "summary", "units"}

// say returns a message if it exists.
func (b *Batch) say(id string) words.Phrase {
	if !b.l.Has(id) {
		return nil
	}
	return b.l.Say(id)
}

func plain(s string) words.Phrase { return words.Plain(words.Capital(s)) }

func or(phrases ...words.Phrase) words.Phrase {
	return phrases[max(0, slices.IndexFunc(phrases, func(p words.Phrase) bool { return p != nil }))]
}

// ask returns the question about a field. Without a message for id, it has the field's name. offer limits the options that
// are listed.
func (b *Batch) ask(id, path string, offer ...string) *Question {
	fd := b.describe(path)
	q := &Question{Name: path, id: id, path: path, field: true, Many: fd.IsList(), Widget: widgetOf(fd)}
	q.Label, q.Hint = or(b.say("desk.q."+id), plain(b.l.Field(fd))), or(b.say("desk.q."+id+".hint"), b.say("desk.hint."+string(q.Widget)))
	q.Explains = slices.Contains(explained, id) || q.Widget != Lines && !b.l.Has("desk.q."+id+".hint")
	if isText(fd) {
		q.Lang = b.Drafts[0].Body.GetLanguage()
		b.addTranslations(q)
	}
	if q.Widget != Options && q.Widget != File {
		return q
	}
	if offer == nil {
		offer = b.allValues(fd)
	}
	b.offer(q, slices.Concat(offer, b.get(path)))
	const longList = 9
	if q.Searchable = typeOf(fd) == "Term" && len(allTerms(fd)) > len(q.Options)+1; len(q.Options) > longList && !q.Many && !q.Searchable {
		q.Widget = Menu
	}
	return q
}

func widgetOf(fd protoreflect.FieldDescriptor) Widget {
	rules := declaration.RulesOf(fd)
	switch {
	case typeOf(fd) == "Attachment":
		return File
	case typeOf(fd) == "Site":
		return Places
	case typeOf(fd) == "Term" || fd.Enum() != nil || fd.Kind() == protoreflect.BoolKind || rules.GetFormat() == declarationv1.Format_FORMAT_SUBJECT:
		return Options
	case fd.IsList():
		return Lines
	case fd.Kind() == protoreflect.Uint32Kind:
		return Number
	case rules.GetFormat() == declarationv1.Format_FORMAT_DATE:
		return Date
	case rules.GetFormat() == declarationv1.Format_FORMAT_DURATION:
		return Duration
	case isText(fd) && (rules.GetMaxChars() == 0 || rules.GetMaxChars() > 200):
		return Prose
	}
	return Line
}

// addTranslations asks for each other language that a text has, so that no translation is left saying the old thing. A name
// and a summary are also asked for in the city's other languages.
func (b *Batch) addTranslations(q *Question) {
	var tags []string
	if p, ok := b.find(q.path, false); ok && !p.fd.IsList() {
		for _, t := range p.m.Get(p.fd).Message().Interface().(*declarationv1.LocalizedText).GetTexts() {
			tags = append(tags, t.GetLang())
		}
	}
	if strings.HasSuffix(q.path, "summary") || strings.HasSuffix(q.path, ".name") {
		for _, r := range b.city.Records {
			tags = append(tags, r.Body.GetMember().GetLanguages()...)
		}
	}
	for _, tag := range slices.Compact(slices.Sorted(slices.Values(tags))) {
		if tag != q.Lang {
			name := words.Plain(b.l.LanguageName(tag))
			if l := words.In(tag); strings.HasPrefix(tag, l.Tag()) {
				name = words.Own(l.Name(), tag)
			}
			q.Beside = append(q.Beside, &Question{Name: q.path + ":" + tag, path: q.path + ":" + tag, field: true, Widget: q.Widget,
				Lang: tag, Optional: true, Label: b.l.Say("desk.translation", "language", name)})
		}
	}
}

// allValues returns the values that a field's options list by default.
func (b *Batch) allValues(fd protoreflect.FieldDescriptor) (out []string) {
	const fewTerms = 16
	switch {
	case fd.Kind() == protoreflect.BoolKind:
		return []string{yes, "no"}
	case fd.Enum() != nil:
		for i := 1; i < fd.Enum().Values().Len(); i++ {
			out = append(out, draft.ShortEnum(fd.Enum(), fd.Enum().Values().Get(i).Number()))
		}
	case typeOf(fd) == "Term":
		if all := allTerms(fd); len(all) <= fewTerms {
			return slices.Clone(all)
		}
	case typeOf(fd) == "":
		kinds := declaration.RulesOf(fd).GetRefersTo()
		if kinds == nil {
			kinds = []string{"deployment", "service"}
		}
		return b.published(kinds...)
	}
	return out
}

// published returns the subjects of the city's standing records of some kinds.
func (b *Batch) published(kinds ...string) (out []string) {
	for _, r := range b.city.Records {
		if s := r.Statement.Subject; r.Stands() && slices.Contains(kinds, string(s.Kind)) && s.String() != b.Drafts[0].Target {
			out = append(out, s.String())
		}
	}
	return out
}

// withCode matches the end of a gloss that names other terms by their codes, which the desk never shows.
var withCode = lazy.Regexp(`\s*;[^;]*_.*`)

// offer adds values of a question's field to its options.
func (b *Batch) offer(q *Question, values []string) {
	isOffered := make(map[string]bool, len(q.Options)+len(values))
	for _, o := range q.Options {
		isOffered[o.Value] = true
	}

	for _, value := range values {
		if isOffered[value] {
			continue
		}
		isOffered[value] = true

		o := &Option{Value: value, sets: []string{q.path + "=" + value}}
		o.Label = or(b.say("desk.q."+q.id+"."+value), b.valueLabel(b.describe(q.path), value))
		o.Hint = b.say("desk.q." + q.id + "." + value + ".hint")
		if t, ok := lookup(value); ok && t.HasLabel(b.l.Tag()) && t.Gloss(b.l.Tag()) != "" && t.Code != vocabulary.Other {
			o.Hint = plain(withCode.ReplaceAllString(t.Gloss(b.l.Tag()), "."))
			o.Defines = !vocabulary.HighRiskCapability(t.Scheme, t.Code)
		}
		q.Options = append(q.Options, o)
	}
}

func (q *Question) option(value string) *Option {
	if i := slices.IndexFunc(q.Options, func(o *Option) bool { return o.Value == value }); i >= 0 {
		return q.Options[i]
	}
	return nil
}

// valueLabel returns one value of a field in words.
func (b *Batch) valueLabel(fd protoreflect.FieldDescriptor, value string) words.Phrase {
	switch {
	case fd.Kind() == protoreflect.BoolKind:
		return b.l.Say("pages." + value)
	case fd.Enum() != nil:
		return plain(b.l.EnumName(string(fd.Enum().Values().ByNumber(protoreflect.EnumNumber(enumValues(fd)[value])).Name())))
	case typeOf(fd) == "Term":
		label := b.l.Term(parseTerm(value, b.Drafts[0].Body.GetLanguage()))
		label[0].Text = words.Capital(label[0].Text)
		return label
	}
	switch declaration.RulesOf(fd).GetFormat() {
	case declarationv1.Format_FORMAT_DATE:
		return words.Plain(b.l.Date(value))
	case declarationv1.Format_FORMAT_DURATION:
		return words.Plain(b.l.Duration(value))
	case declarationv1.Format_FORMAT_COUNTRY:
		return words.Plain(b.l.Country(value))
	case declarationv1.Format_FORMAT_SUBJECT:
		if i := slices.IndexFunc(b.Drafts, func(d *draft.Draft) bool { return d.Nickname() == value }); i >= 0 {
			return b.Name(b.Drafts[i].Body)
		}
		if r := b.city.Find(value); r != nil {
			return b.Name(r.Body)
		}
	default:
	}
	return words.Own(value, "")
}

// termsByField holds the results of allTerms.
var termsByField sync.Map

// allTerms returns all terms of a field but "other". Callers share them, and must not modify them.
func allTerms(fd protoreflect.FieldDescriptor) []string {
	known, _ := termsByField.Load(fd.FullName())
	all, ok := known.([]string)
	if !ok {
		all = slices.Clip(terms(fd, ""))
		termsByField.Store(fd.FullName(), all)
	}
	return all
}

// terms returns the terms of a field that fit some words, the best first. It leaves out "other".
func terms(fd protoreflect.FieldDescriptor, text string) (out []string) {
	schemes, kind := declaration.RulesOf(fd).GetSchemes(), ""
	takes := func(s vocabulary.Scheme) bool {
		return slices.ContainsFunc(schemes, func(x declarationv1.Scheme) bool { return x.String() == "SCHEME_"+string(s) })
	}
	for _, k := range vocabulary.Kinds() { // A kind knows which of our own terms belong to the field.
		if len(k.Schemes) == len(schemes) && !slices.ContainsFunc(k.Schemes, func(s vocabulary.Scheme) bool { return !takes(s) }) {
			kind = k.Name
		}
	}
	for _, t := range vocabulary.Search(kind, text) {
		if takes(t.Scheme) && t.Code != vocabulary.Other {
			out = append(out, t.String())
		}
	}
	return out
}

// Search adds the terms that fit some words to a Searchable question's options, and then the words themselves.
func (b *Batch) Search(q *Question, text string) {
	const most = 6
	if text = clip(strings.Join(strings.Fields(clean(text)), " "), 200); text == "" || !q.Searchable {
		return
	}
	fd := b.describe(q.path)
	found := slices.DeleteFunc(slices.Clone(allTerms(fd)), func(value string) bool {
		t, _ := lookup(value)
		return !strings.Contains(strings.ToLower(t.Label(b.l.Tag())), strings.ToLower(text))
	})
	found = append(found, terms(fd, text)...)
	hint := b.l.Say("desk.search.own")
	if o := q.option(firstOf(found)); o != nil {
		hint = b.l.Say("desk.search.listed", "term", o.Label)
	}
	found = slices.DeleteFunc(found, func(value string) bool { return q.option(value) != nil })
	listed := len(q.Options)
	b.offer(q, found)
	q.Options = q.Options[:min(len(q.Options), listed+most)]
	own := strings.TrimPrefix(declaration.RulesOf(fd).GetSchemes()[0].String(), "SCHEME_") + ":" + vocabulary.Other + " " + text
	b.offer(q, []string{own})
	q.option(own).Hint = hint
	q.option(own).Warns = true
}

// choose returns a question whose options each stand for a few fields. about is a path that has a value once it is answered.
func (b *Batch) choose(id, about string, options ...*Option) *Question {
	q := &Question{Name: id, id: id, path: about, Widget: Options, Options: options, Label: b.say("desk.q." + id), Hint: b.say("desk.q." + id + ".hint")}
	q.Explains = slices.Contains(explained, id)
	for _, o := range options {
		o.Label = or(o.Label, b.say("desk.q."+id+"."+o.Value), b.say("desk.option."+o.Value))
		o.Hint = or(o.Hint, b.say("desk.q."+id+"."+o.Value+".hint"))
	}
	return q
}

// option returns an option that sets the fields in a list like "a.b=1 a.c".
func option(value, sets string, then ...*Question) *Option {
	return &Option{Value: value, sets: strings.Fields(sets), Then: then}
}

// none is the option that leaves all others out.
const none = "none"

func (q *Question) optional() *Question {
	q.Optional = true
	return q
}

func (q *Question) many() *Question {
	q.Many = true
	return q
}

// orNone makes the officer say that none of a question's options applies. A record can't hold that answer, so it counts as
// given once the path seen has a value.
func (b *Batch) orNone(q *Question, seen string) *Question {
	q.seen = seen
	q.Options = append(q.Options, &Option{Value: none, Label: or(b.say("desk.q."+q.id+".nothing"), b.say("desk.option.none"))})
	return q
}

// require makes an optional question one that must be answered, and says why.
func (q *Question) require(hint words.Phrase) { q.Optional, q.Hint, q.Explains = false, hint, false }

func (q *Question) suggest(values ...string) *Question {
	q.Suggested = slices.DeleteFunc(values, func(s string) bool { return s == "" })
	return q
}

// cut splits "PATH=VALUE". A path may have "=" inside its brackets.
func cut(set string) (path, value string) {
	depth := 0
	for i, c := range set {
		switch c {
		case '[':
			depth++
		case ']':
			depth--
		case '=':
			if depth == 0 {
				return set[:i], set[i+1:]
			}
		}
	}
	return set, ""
}

func (b *Batch) holds(sets []string) bool {
	return len(sets) > 0 && !slices.ContainsFunc(sets, func(set string) bool {
		path, value := cut(set)
		return !b.has(path) || value != "" && !slices.Contains(b.get(path), b.said(value))
	})
}

// Answer returns a question's values, or those of its chosen options.
func (b *Batch) Answer(q *Question) (out []string) {
	switch {
	case q.get != nil:
		return q.get()
	case q.Widget == Group:
		return nil
	case q.field:
		out = b.get(q.path)
	default:
		for _, o := range q.Options {
			if b.holds(o.sets) && (q.Many || out == nil) {
				out = append(out, o.Value)
			}
		}
	}
	if out == nil && q.seen != "" && b.holds([]string{q.seen}) {
		return []string{none}
	}
	return out
}

// Told returns a question's answer in words, with the answers to what its options ask.
func (b *Batch) Told(q *Question) (out []words.Phrase) {
	const most = 6
	values := b.Answer(q)
	if len(values) == 0 && b.isWithheld(q) {
		return []words.Phrase{b.l.Say("order.withheld")}
	}
	for _, value := range values[:min(len(values), most)] {
		o := q.option(value)
		if o == nil {
			out = append(out, b.valueLabel(b.describe(q.path), clip(value, 200)))
			continue
		}
		out = append(out, o.Label)
		for _, then := range o.Then {
			out = append(out, b.Told(then)...)
		}
	}
	if len(values) > most {
		out = append(out, b.l.Say("pages.more", "n", len(values)-most))
	}
	if q.more != nil {
		out = append(out, q.more(b)...)
	}
	if q.Widget == Places && b.attachedPlaces() != nil {
		out = append(out, b.attachedPlaces())
	}
	if q.Widget == Group {
		for _, inner := range q.Beside {
			told := b.Told(inner)
			if inner.Of != nil && told != nil { // A bare number would not say what it counts.
				told = []words.Phrase{b.l.Say("pages.pair", "name", plain(b.l.Field(b.describe(inner.path))), "value", b.l.List(told...))}
			}
			out = append(out, told...)
		}
	}
	return out
}

// group returns questions under one heading.
func (b *Batch) group(id string, questions ...*Question) *Question {
	return &Question{Name: cmp.Or(id, questions[0].Name+".group"), Widget: Group, Optional: true, Label: b.say("desk.q." + id), Hint: b.say("desk.q." + id + ".hint"), Beside: questions}
}
