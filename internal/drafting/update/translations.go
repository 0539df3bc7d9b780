package update

import (
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file handles the languages of a text that columns translate.

// textIn returns a text's value in one language, or else nil. An empty tag stands for its first.
func textIn(t *declarationv1.LocalizedText, tag string) *declarationv1.Text {
	i := slices.IndexFunc(t.GetTexts(), func(text *declarationv1.Text) bool { return tag == "" || text.GetLang() == tag })
	if i < 0 {
		return nil
	}
	return t.GetTexts()[i]
}

// localizedText returns the text that a value is, or that a purpose has, or else nil.
func localizedText(v protoreflect.Value) *declarationv1.LocalizedText {
	m, ok := v.Interface().(protoreflect.Message)
	if !ok {
		return nil
	}
	if purpose, ok := m.Interface().(*declarationv1.Purpose); ok {
		return purpose.GetText()
	}
	text, _ := m.Interface().(*declarationv1.LocalizedText)
	return text
}

// dropEmptiedTranslations takes away a translation that the record has from a cell which is empty now.
func (m *merger) dropEmptiedTranslations(path string, fd protoreflect.FieldDescriptor, s sides) {
	if !s.file.Has(fd) || !s.next.Has(fd) {
		return
	}
	file, ours := localizedText(s.file.Get(fd)), localizedText(s.ours.Get(fd))
	for _, was := range localizedText(s.base.Get(fd)).GetTexts() {
		tag := was.GetLang()
		isEmptied := func(f mapping.Field) bool { return m.has(f.In(tag)) && m.cells[f.In(tag)] == importer.Empty }
		if !slices.ContainsFunc(mapping.Translatable(), isEmptied) || textIn(file, tag) != nil || textIn(ours, tag) == nil || !proto.Equal(blind(textIn(ours, tag)), was) {
			continue
		}
		ours.Texts = slices.DeleteFunc(ours.Texts, func(text *declarationv1.Text) bool { return text.GetLang() == tag })
		m.change(path)
		m.empty(path + tag)
	}
}

// addedTranslations returns the cells that give a record's text a further language. No change tells of those.
func (c *comparison) addedTranslations(p *pair, drafts []*draft.Draft) (cells []Cell) {
	if !slices.ContainsFunc(c.used, func(column usedColumn) bool { return column.to.IsTranslation() }) {
		return nil
	}

	var before, after traces
	for _, part := range c.partsOf(p.record) {
		before.bodies = append(before.bodies, part.Body)
	}
	for _, d := range drafts {
		after.bodies = append(after.bodies, d.Body)
	}
	for _, column := range c.used {
		if column.to.IsTranslation() && before.of(column) == nil && after.of(column) != nil {
			cells = append(cells, Cell{column.title, c.cellOf(p.system, column)})
		}
	}
	return cells
}
