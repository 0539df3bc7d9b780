package changes

import (
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// This file tells an import that says more, or less, from one that does more or less.

const fieldRecipients = "data_use.recipients"

// gaps is what the two revisions of an import say beside their fields.
type gaps struct {
	old, new []string // the paths of which each has a cell that says something
	watched  *watched // of the old one; nil until it is needed
	wording  string   // the bare words of the old one's texts; "" until it is needed
}

// watched has the watched technologies that a body names in its codes, and in its texts.
type watched struct{ coded, said []string }

// gapsOf must be asked only about the revision's own record.
func (d *differ) gapsOf(at place) *gaps {
	paths := func(b *declarationv1.Body) (out []string) {
		for _, c := range first(declaration.Words(b), declaration.MaxPieces) {
			if cell.Said(c.Value) {
				out = append(out, declaration.PathsOf(c.Meaning)...)
			}
		}
		slices.Sort(out)
		return slices.Compact(out)
	}
	if d.gaps == nil {
		d.gaps = &gaps{old: paths(at.old), new: paths(at.new)}
	}
	return d.gaps
}

// speakOf reports whether one of the paths of some cells is that of a field, of its part or of its whole.
func speakOf(cells []string, field string) bool {
	if field == "data_use.no_recipients" {
		field = fieldRecipients
	}
	return slices.ContainsFunc(cells, func(path string) bool { return within(path, field) || within(field, path) })
}

// wasOpen reports whether an import with gaps has not answered in another way what it has no code for.
func (d *differ) wasOpen(at place) bool {
	isOfRecord := strings.Contains(at.path, ".")
	wasDenied := at.path == fieldRecipients && at.old.GetDataUse().GetNoRecipients()
	return at.answers && isOfRecord && !wasDenied && !d.withholds(at.old, at.path) && !speakOf(d.gapsOf(at).old, at.path)
}

// asCell notes whether a cell is the first answer in its column. old or new may be nil.
func (d *differ) asCell(at place, old, new *declarationv1.Cell) place {
	if !at.answers || cell.Said(old.GetValue()) || !cell.Said(new.GetValue()) {
		return at
	}
	// A cell that was understood left only its code. Other parties say nothing of this one.
	hadCode := slices.ContainsFunc(declaration.PathsOf(new.GetMeaning()), func(path string) bool {
		isDenied := path == fieldRecipients && at.old.GetDataUse().GetNoRecipients()
		hasAnswer := hasField(at.old, path) && !d.onlyConfirms(at, path, new.GetValue())
		return !strings.HasSuffix(path, ".parties") && (hasAnswer || isDenied || d.withholds(at.old, path))
	})
	at.first, at.said = !hadCode, []string{new.GetValue()}
	return at
}

// onlyConfirms reports whether the old revision's terms at a path are all watched technologies that
// its texts name, and that the new cell does not. An officer gives such codes when she is asked about
// those texts, so they are no sign that the cell's column had an answer.
func (d *differ) onlyConfirms(at place, path, newCell string) bool {
	terms := termsAt(at.old, path)
	if terms == nil {
		return false
	}
	inTexts, inCell := d.watchedBefore(at).said, vocabulary.Mentions(newCell)
	return !slices.ContainsFunc(terms, func(term string) bool {
		return !slices.ContainsFunc(watchedBy(term), func(name string) bool {
			return slices.Contains(inTexts, name) && !slices.ContainsFunc(inCell, func(m vocabulary.Mention) bool { return m.Term == name })
		})
	})
}

// hasField reports whether a body has the field at a path, or the list that may hold it.
func hasField(b *declarationv1.Body, path string) bool {
	m := b.ProtoReflect()
	for _, fd := range fieldsOf(path) {
		if !m.Has(fd) {
			return false
		}
		if fd.IsList() || fd.Message() == nil {
			break
		}
		m = m.Get(fd).Message()
	}
	return true
}

// firstAnswerEffect is NotCompared for an answer that people should hear of, although nothing shows
// that it is new. It is Neutral for any other.
func (d *differ) firstAnswerEffect(at place, c Change) Effect {
	isTelling := false
	switch {
	case c.InWords():
		isTelling = c.Topic == "access" || c.Field == wordsPrefix+"special_categories"
	case c.Field == "data_use.special_category": // A completion has to answer this for every row.
		isTelling = c.New.Code == "true" && !at.completes
	case c.Topic == "access":
		isTelling = c.Effect == Weakens
	case c.New.Type == "term":
		isTelling = vocabulary.SpecialCategoryData(splitTerm(c.New.Code)) || watchedBy(c.New.Code) != nil
	}
	said := at.said
	if said == nil {
		for _, t := range c.New.Texts {
			said = append(said, t.Value)
		}
	}
	if isTelling || d.namesNewTechnology(at, said) {
		return NotCompared
	}
	return Neutral
}

// namesNewTechnology reports whether texts name a watched technology of which the old revision said nothing.
func (d *differ) namesNewTechnology(at place, texts []string) bool {
	found := vocabulary.Mentions(texts...)
	if len(found) == 0 {
		return false
	}
	old := d.watchedBefore(at)
	return slices.ContainsFunc(found, func(m vocabulary.Mention) bool {
		return !slices.Contains(old.coded, m.Term) && !slices.Contains(old.said, m.Term)
	})
}

// watchedBy returns the watched technologies for which the Code of a term's Value stands.
func watchedBy(term string) (names []string) {
	for _, w := range vocabulary.WatchTerms() {
		if w.Matches(splitTerm(term)) {
			names = append(names, w.Name)
		}
	}
	return names
}

// watchedBefore returns what the old revision names.
func (d *differ) watchedBefore(at place) *watched {
	g := d.gapsOf(at)
	if g.watched == nil {
		g.watched = watchedIn(at.old)
	}
	return g.watched
}

func watchedIn(b *declarationv1.Body) *watched {
	var found watched
	texts, terms := textsAndTerms(b)
	for _, term := range terms {
		found.coded = append(found.coded, watchedBy(term)...)
	}
	for _, m := range vocabulary.Mentions(texts...) {
		found.said = append(found.said, m.Term)
	}
	return &found
}

// minRepeated is the fewest bytes of an answer that no other text has by chance, as it may have "Yes".
const minRepeated = 20

// Text that is cut out of a sentence gets a subject, such as "The tool". So an answer of longAnswer
// words repeats another text even if its first newSubject words differ.
const longAnswer, newSubject = 20, 2

// repeats reports whether an import gets a first answer or a party whose words it had in another place.
func (d *differ) repeats(at place, c Change) bool {
	said := ""
	switch {
	case !at.answers || c.Effect != Neutral || !c.Old.IsZero():
	case strings.HasSuffix(c.Field, ".parties"):
		said = c.New.String()
	case at.first && len(at.said) == 1 && len(at.said[0]) >= minRepeated:
		said = at.said[0]
	}
	own := bareWords(said)
	if len(own) == 0 {
		return false
	}
	if len(own) >= longAnswer {
		own = own[newSubject:]
	}

	g := d.gapsOf(at)
	if g.wording == "" {
		texts, _ := textsAndTerms(declaration.WithoutWords(at.old))
		for _, c := range first(declaration.Words(at.old), declaration.MaxPieces) {
			texts = append(texts, c.Value)
		}
		g.wording = " " + strings.Join(bareWords(strings.Join(texts, " ")), " ") + " "
	}
	return strings.Contains(g.wording, " "+strings.Join(own, " ")+" ")
}

// bareWords returns the words and numbers of a text in lower case.
func bareWords(text string) []string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) }
	return strings.FieldsFunc(strings.ToLower(text), isGap)
}

// textsAndTerms returns all texts and cells of a body, and each of its terms as the Code of its Value.
func textsAndTerms(b *declarationv1.Body) (texts, terms []string) {
	_ = protorange.Range(b.ProtoReflect(), func(p protopath.Values) error { // The function returns no error.
		m, _ := p.Index(-1).Value.Interface().(protoreflect.Message)
		if m == nil {
			return nil
		}
		switch x := m.Interface().(type) {
		case *declarationv1.Text:
			texts = append(texts, x.GetValue())
		case *declarationv1.Cell:
			texts = append(texts, x.GetValue())
		case *declarationv1.Term:
			terms = append(terms, messageValue(m).Code)
		}
		return nil
	})
	return texts, terms
}

// textsIn returns the whole texts of a field that is one text, or nil.
func textsIn(fd protoreflect.FieldDescriptor, v protoreflect.Value) (texts []string) {
	if fd.IsList() || fd.Message() == nil {
		return nil
	}
	for _, t := range first(as[*declarationv1.LocalizedText](v.Message()).GetTexts(), maxLanguages) {
		texts = append(texts, t.GetValue())
	}
	return texts
}

// onlyLosesCode reports whether a value goes from an import, and nobody can tell what holds now. That
// is so if its cell stays. It is also so if the loss looks like good news and leaves a gap, whose next
// answer would be a first one.
func (d *differ) onlyLosesCode(at place, c Change) bool {
	isLoss := !c.Old.IsZero() && c.New.IsZero() || c.Field == "data_use.no_recipients"
	if !at.codes || !isLoss || c.Field == "deployment.assessments" {
		return false
	}
	if speakOf(d.gapsOf(at).new, c.Field) {
		return true
	}
	isDenied := c.Field == fieldRecipients && at.new.GetDataUse().GetNoRecipients()
	return at.lost && !at.completes && c.Effect == Strengthens && !isDenied && strings.Contains(c.Field, ".")
}
