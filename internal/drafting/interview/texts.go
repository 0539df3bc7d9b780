package interview

import (
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Texts is the id of the page that has the texts of a published record, and the reason for
// correcting them. It is no step of the interview.
const Texts = "texts"

// textsPage gathers the answered questions about texts from all pages. It returns nil unless the
// batch amends a record.
func (b *Batch) textsPage() *Page {
	if b.Drafts[0].Operation != declaration.Amend {
		return nil
	}
	var texts []*Question
	var gather func(under words.Phrase, questions []*Question)
	gather = func(under words.Phrase, questions []*Question) {
		for _, q := range questions {
			answer := b.Answer(q)
			if q.Widget == Group {
				gather(q.Label, q.Beside)
			}
			for _, o := range q.Options {
				if slices.Contains(answer, o.Value) {
					gather(q.Label, o.Then)
				}
			}
			isListed := slices.ContainsFunc(texts, func(other *Question) bool { return other.Name == q.Name })
			if q.Widget != Line && q.Widget != Prose || answer == nil || isListed || !isFreeText(b.describe(q.path)) {
				continue
			}
			if q.Of != nil {
				q.Label, q.Of = q.FullLabel(), nil
			} else if len(q.Label.String()) < len(under.String()) { // A short one, such as "How?", can't stand alone.
				q.Label = slices.Concat(under, words.Plain(" "), q.Label)
			}
			texts = append(texts, q)
		}
	}
	for _, p := range b.Pages() {
		if p.ID != Why {
			gather(nil, p.Questions)
		}
	}
	const purpose = "deployment.purpose_text" // It follows the summary, unless it has other words.
	if b.Drafts[0].Kind() == declaration.Deployment && b.first(purpose) != b.first("deployment.summary") {
		gather(nil, []*Question{b.ask("", purpose).optional()})
	}
	return b.page(Texts, append(texts, b.reason())...)
}

// reason asks why the records change that are changed so far.
func (b *Batch) reason() *Question { return b.whyPage().Questions[0] }

// takeReason gives the reason on the page of texts to each record that the page has changed. Those
// are known only after the derived texts have followed, such as the summary of a data use.
func (f *filling) takeReason() {
	if q := f.reason(); len(f.Signed()) > 0 {
		f.take(q, true)
	} else if f.finish && len(f.mistakes) == 0 {
		f.mistakes[q.Name] = f.l.Say("desk.wrong.unchanged")
	}
}

// isFreeText reports whether a field holds somebody's words, and not a code, a date or a link.
func isFreeText(fd protoreflect.FieldDescriptor) bool {
	formats := []declarationv1.Format{
		declarationv1.Format_FORMAT_UNSPECIFIED, declarationv1.Format_FORMAT_PROSE,
		declarationv1.Format_FORMAT_CONTACT, declarationv1.Format_FORMAT_URL,
	}
	isCode := fd.Name() == "code" || fd.Name() == "id"
	return isText(fd) || fd.Kind() == protoreflect.StringKind && !isCode && slices.Contains(formats, declaration.RulesOf(fd).GetFormat())
}

// Correction is a text that a batch words differently.
type Correction struct {
	Old, New string
	Lang     string         // of both, or ""
	Where    []words.Phrase // the fields that have it, each with the name of its record
}

// Corrections returns the texts that the batch changes. It returns nil if the batch does anything
// else as well, so a page that shows the corrections shows all that changes in the records.
func (b *Batch) Corrections() (out []Correction) {
	for _, d := range b.Signed() {
		if d.Operation != declaration.Amend || d.Provenance != b.city.Find(d.Target).Statement.Provenance {
			return nil
		}
		oldRest, olds := b.splitTexts(b.current(d))
		newRest, news := b.splitTexts(d.Body)
		if !proto.Equal(oldRest, newRest) || slices.EqualFunc(olds, news, func(x, y worded) bool { return x.text == y.text }) {
			return nil
		}
		for i, now := range news {
			if now.text == olds[i].text {
				continue
			}
			at := slices.IndexFunc(out, func(c Correction) bool { return c.Old == olds[i].text && c.New == now.text })
			if at < 0 {
				at = len(out)
				out = append(out, Correction{Old: olds[i].text, New: now.text, Lang: now.lang})
			}
			out[at].Where = append(out[at].Where, b.l.Say("pages.pair", "name", b.Name(d.Body), "value", now.field))
		}
	}
	return out
}

// worded is one text of a record, with the name of its field in the officer's language.
type worded struct{ field, text, lang string }

// splitTexts returns a copy of a body in which all texts are empty, and those texts in the order of
// the schema. The copy lacks what each revision has anew.
func (b *Batch) splitTexts(body *declarationv1.Body) (rest *declarationv1.Body, texts []worded) {
	rest = proto.CloneOf(body)
	rest.Nonce, rest.Revealed, rest.Reason = nil, nil, nil
	var split func(m protoreflect.Message, field string)
	split = func(m protoreflect.Message, field string) {
		if t, ok := m.Interface().(*declarationv1.LocalizedText); ok {
			for _, one := range t.GetTexts() {
				texts = append(texts, worded{field, one.GetValue(), one.GetLang()})
				one.Value = nil
			}
			return
		}
		for i := range m.Descriptor().Fields().Len() {
			fd := m.Descriptor().Fields().Get(i)
			if !m.Has(fd) {
				continue
			}
			name := b.l.Field(fd)
			if field != "" {
				name = field + " · " + name
			}
			switch value := m.Get(fd); {
			case fd.Message() != nil && fd.IsList():
				for n := range value.List().Len() {
					split(value.List().Get(n).Message(), name)
				}
			case fd.Message() != nil:
				split(value.Message(), name)
			case !fd.IsList() && isFreeText(fd):
				texts = append(texts, worded{name, value.String(), ""})
				m.Set(fd, protoreflect.ValueOfString(""))
			}
		}
	}
	split(recordOf(rest), "")
	return rest, texts
}
