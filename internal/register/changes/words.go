package changes

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// wordsPrefix begins the Field of a change in a cell of the city's own table. Its meaning follows.
const wordsPrefix = "words."

// InWords reports whether c is a change in a cell of the city's own table. Item is then its head.
func (c Change) InWords() bool { return strings.HasPrefix(c.Field, wordsPrefix) }

// WordsEdit returns the edit of a cell, or nil if the sentence quotes all that came or went.
func (c Change) WordsEdit() *Edit {
	if !c.InWords() || len(c.Edits) == 0 || c.shape() != "changed" && !strings.HasSuffix(c.Old.String()+c.New.String(), ellipsis) {
		return nil
	}
	return &c.Edits[0]
}

// topicOfWords returns what a cell could weaken, or TopicWording.
func topicOfWords(meaning string) string {
	switch meaning { // Their fields have no row in the table.
	case "transfers", "storage", "storage_country", "processor", "joint_controller":
		return "access"
	case "recorded_items":
		return "data"
	}
	for _, path := range declaration.PathsOf(meaning) {
		if rule, ok := rules()[path]; ok {
			return rule.Topic
		}
	}
	return TopicWording
}

// SameDetails reports whether two bodies attach the same details of their places, or none.
func SameDetails(a, b *declarationv1.Body) bool {
	hashes := func(body *declarationv1.Body) (all []byte) {
		for _, attached := range body.GetAttachments() {
			if declaration.IsDetails(attached) {
				all = append(all, attached.GetSha256()...)
			}
		}
		return all
	}
	return bytes.Equal(hashes(a), hashes(b))
}

// words reports each cell that came, went or differs. The order of cells does not matter.
func (d *differ) words(at place) {
	// A new file of details is told with the places. Their words would repeat a place that was taken out.
	isTold := !SameDetails(at.old, at.new)
	cells := func(body *declarationv1.Body) (out []protoreflect.Value) {
		for _, c := range first(declaration.Words(body), declaration.MaxPieces) {
			if !c.IsWithheld(at.new) && !(isTold && c.IsDetail()) { // The cell is hidden with its field, so no notice may quote it.
				out = append(out, protoreflect.ValueOfMessage((&declarationv1.Cell{Head: &c.Head, Meaning: &c.Meaning, Value: &c.Value}).ProtoReflect()))
			}
		}
		return out
	}
	p := unequal(cells(at.old), cells(at.new))
	p.by(sameFields("meaning", "head"))
	p.by(sameFields("meaning", "value"))
	none := protoreflect.ValueOfMessage((*declarationv1.Cell)(nil).ProtoReflect())
	for _, v := range p.old {
		p.pairs = append(p.pairs, [2]protoreflect.Value{v, none})
	}
	for _, v := range p.new {
		p.pairs = append(p.pairs, [2]protoreflect.Value{none, v})
	}
	for _, effect := range []Effect{NotCompared, Neutral} { // Only so many get their edits.
		for _, pair := range p.pairs {
			if here, c := at.cellChange(as[*declarationv1.Cell](pair[0].Message()), as[*declarationv1.Cell](pair[1].Message())); c.Effect == effect {
				d.add(d.asCell(here, as[*declarationv1.Cell](pair[0].Message()), as[*declarationv1.Cell](pair[1].Message())), c)
			}
		}
	}
}

// ownWords takes from a pairing the item in which an import keeps what has no code, if that was
// rewritten. "Loans" that becomes "Loans and marketing" is one change, and drops no purpose. It
// weakens for rules, because released programs score it so.
func (d *differ) ownWords(at place, fd protoreflect.FieldDescriptor, p *pairing) {
	if at.new.GetSourceId() == "" || !slices.Contains(ownWordLists, at.path) {
		return
	}
	text := func(v protoreflect.Value) *declarationv1.LocalizedText {
		if purpose := as[*declarationv1.Purpose](v.Message()); purpose != nil && purpose.Term == nil {
			return purpose.GetText()
		}
		return as[*declarationv1.Term](v.Message()).GetOther()
	}
	hasText := func(v protoreflect.Value) bool { return len(text(v).GetTexts()) > 0 && len(valueOf(fd, v).Texts) > 0 }
	if i, j := slices.IndexFunc(p.old, hasText), slices.IndexFunc(p.new, hasText); i >= 0 && j >= 0 {
		was, is := text(p.old[i]), text(p.new[j])
		at.texts = rewordings(was, is)
		d.add(at, at.change(textValue(was), textValue(is)).with(Weakens))
		p.old, p.new = slices.Delete(p.old, i, i+1), slices.Delete(p.new, j, j+1)
	}
}

// purposeOf returns the text of an imported data use's only purpose, if that has no term.
func purposeOf(b *declarationv1.Body) *declarationv1.LocalizedText {
	if all := b.GetDataUse().GetPurposes(); len(all) == 1 && all[0].Term == nil && b.GetSourceId() != "" {
		return all[0].GetText()
	}
	return nil
}

// repeatsPurpose reports whether an import has made the summary of that purpose. One cell is one change.
func repeatsPurpose(b *declarationv1.Body) bool {
	summary, purpose := b.GetDataUse().GetSummary().GetTexts(), purposeOf(b).GetTexts()
	return len(summary) == 1 && len(purpose) == 1 && strings.HasPrefix(purpose[0].GetValue(), summary[0].GetValue())
}

// quotes reports whether a retention's event is no more than the body's cell about it.
func quotes(b *declarationv1.Body, event *declarationv1.LocalizedText) bool {
	cells, texts := declaration.Words(b, "retention"), event.GetTexts()
	return len(cells) == 1 && len(texts) == 1 && cells[0].Value == texts[0].GetValue()
}

var ownWordLists = []string{"data_use.purposes", "data_use.categories", "data_use.subjects", "data_use.safeguards"}

// ReplacesItem reports whether c stands for an item that went and one that came.
func (c Change) ReplacesItem() bool {
	return slices.Contains(ownWordLists, c.Field) && c.shape() == "changed"
}

// cellChange returns the change between two cells, of which one may be nil, and its place.
func (p place) cellChange(old, new *declarationv1.Cell) (place, Change) {
	text := func(s string) Value {
		if s == "" {
			return Value{}
		}
		return Value{Type: "text", Texts: []Text{{clip(p.new.GetLanguage()), clip(s)}}}
	}
	cell, was, is := cmp.Or(new, old), old.GetValue(), new.GetValue()
	if was == is { // Another head can make "30" mean years instead of days.
		was, is = old.GetHead(), new.GetHead()
	}
	p.path, p.item = wordsPrefix+"text", text(cell.GetHead())
	if declaration.PathsOf(cell.GetMeaning()) != nil {
		p.path = wordsPrefix + cell.GetMeaning()
	}
	p.texts = []rewording{{p.new.GetLanguage(), was, is}}
	c := p.change(text(was), text(is)).about(topicOfWords(cell.GetMeaning()))
	if c.Topic != TopicWording {
		c.Effect = NotCompared
	}
	return p, c
}

// wordsMessageID returns the message for a changed cell. Two long texts may begin alike.
func (c Change) wordsMessageID() string {
	if c.Field == fieldAssessmentCell && c.Effect == Weakens {
		return "change.words.assessment.WEAKENS"
	}
	if slices.Equal(c.Old.Texts, c.New.Texts) {
		return "change.any.reworded"
	}
	return "change.any." + c.shape()
}
