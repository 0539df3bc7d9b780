package update

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file keeps a better reading of a cell from passing for a change by the city. The releases
// before schema 5 read less of a cell, and remembered only what they read. Where that explains a
// difference, the field keeps its codes until its cell changes.

// answers has the field that takes a yes or a no in the column of a list.
var answers = map[string]protoreflect.Name{"data_use.categories": "identifiability", "data_use.recipients": "no_recipients"}

// findGuessed finds the meanings that only today's guess gives to a column: no published row has
// them, and neither the officer nor a new head has brought them.
func (c *comparison) findGuessed() {
	if c.opt.Mapping != nil || c.table != nil && c.table.Heads != headsOf(c.in.Table) {
		return
	}
	for _, column := range c.used {
		if !slices.ContainsFunc(c.pairs, func(p *pair) bool { return p.candidate != nil && !p.base.HasWords && p.base.fills(column.to) }) {
			c.guessed = append(c.guessed, column.to)
		}
	}
}

// fills reports whether a base had a column with a meaning, or else has a value that one would give.
func (s *said) fills(f mapping.Field) bool {
	if s.Columns != nil {
		return s.Columns[f] > 0
	}
	return slices.ContainsFunc(s.Bodies, func(b stored) bool {
		fd, path := fieldOf(b.Body, declaration.Cell{Meaning: string(f)})
		if name := answers[path]; name != "" && recordIn(b.Body).Has(fd.ContainingMessage().Fields().ByName(name)) {
			return true
		}
		if fd == nil || fd.Name() != "parties" {
			return fd != nil && recordIn(b.Body).Has(fd)
		}
		return slices.ContainsFunc(itemsOf(recordIn(b.Body).Get(fd).List()), func(v protoreflect.Value) bool {
			p := partyOf(v)
			return slices.Contains(fieldsFor(p), f) || f == mapping.Department && p.Department != nil || f == mapping.PostalAddress && p.Address != nil
		})
	})
}

// plainCells returns a system's cells that have no words, because the codes say all. It leaves out
// those that are never quoted, and those that may hold somebody's address.
func (c *comparison) plainCells(p *pair) (all cells) {
	for _, column := range c.used {
		f, text := column.to, norm.NFC.String(reasonOf(c.cellOf(p.system, column)))
		if p.system.Cells[f] == importer.Filled && importer.TakesWords(f) && f != mapping.Assessment &&
			cell.Said(text) && !strings.Contains(text, "@") && !p.says.quotes(string(f)) {
			all = append(all, declaration.Cell{Head: reasonOf(column.title), Meaning: string(f), Value: text})
		}
	}
	return all
}

// withPlain returns the file's body with the plain cells whose codes are held back, so that they are
// offered as words. They stay words until they change.
func (m *merger) withPlain(base, file, ours *declarationv1.Body) *declarationv1.Body {
	if file == nil || file.GetAssessment() != nil {
		return file
	}
	known, quoted := append(declaration.Words(base), blindWords(ours)...), declaration.Words(file)
	file = proto.CloneOf(file)
	for i, c := range slices.Concat(quoted, m.plain) {
		f, isPlain := mapping.Field(c.Meaning), i >= len(quoted)
		fd, path := fieldOf(file, c)
		if fd == nil || c.Path(file) != f.Path() {
			continue
		}
		if name := answers[path]; name != "" && !recordIn(file).Has(fd) {
			fd = fd.ContainingMessage().Fields().ByName(name)
		}
		isNew := m.isEarlier && slices.Contains(m.guessed, f) && !isSameField(recordIn(ours), recordIn(file), fd)
		if isPlain && (isNew || slices.Contains(known, blindCell(c))) {
			file.Words = append(file.Words, c.Pieces()...)
		}
		if isNew {
			m.unknown = append(m.unknown, path)
		}
		if isNew && f == mapping.Purpose && !m.has(mapping.Summary) {
			m.unknown = append(m.unknown, summaryPath)
		}
	}
	return file
}

// holdsEarlier reports whether a field of the record itself keeps an earlier release's reading.
func (m *merger) holdsEarlier(path string, fd protoreflect.FieldDescriptor, s sides) bool {
	if !m.isEarlier && m.earlier[path] == "" || strings.Count(path, ".") != 1 || m.file == nil || m.file.GetAssessment() != nil {
		return false
	}
	words := m.wordsOn(path)
	reading := fingerprint(append(strings.Fields(words), cellOf(s.said, fd))...)
	switch {
	case !m.isEarlier:
		if m.earlier[path] != reading {
			return false
		}
	case isSameField(s.base, s.said, fd) || isSameField(s.ours, s.file, fd):
		return false
	case !m.isReread(path, fd, s, words):
		return false
	}
	m.reread[path] = reading
	copyField(s.next, s.base, fd)
	return true
}

// isReread reports whether an earlier release may have made the base of the cells that the file has
// now. It notes a field whose cells have surely changed.
func (m *merger) isReread(path string, fd protoreflect.FieldDescriptor, s sides, words string) (is bool) {
	var lost, gained []*item
	if fd.IsList() {
		l := &listMerge{merger: m, base: itemsIn(s.base, fd, true), file: itemsIn(s.file, fd, false), ours: itemsIn(s.ours, fd, false)}
		l.match()
		lost = slices.DeleteFunc(l.base, func(b *item) bool { return b.file != nil || b.ours == nil && m.trust != remembered })
		gained = slices.DeleteFunc(l.file, func(f *item) bool { return f.base != nil || f.ours != nil })
	}
	switch {
	case slices.Contains(m.reworded, path):
	case slices.Contains(m.unknown, path) && len(lost) == 0 && (fd.Name() != "parties" || areIn(textsOf(gained), changes.Letters(words))):
		is = true
	case fd.IsList() && len(lost)+len(gained) == 0:
		return false
	case !s.base.Has(fd) || m.trust == completed && words != "":
		is = words != "" || m.reach(path) == derived && m.file.GetDataUse() != nil
	case fd.Name() == "identifiability" || fd.Name() == "no_recipients":
		is = words != "" && !s.file.Has(fd) // A no under a head that asks something else.
	case fd.Name() == "storage":
		is = words != "" && len(lost) == 0 // A country with a remark was not read.
	case path == "deployment.parties" && len(lost) == 0:
		const mostWords = 8 // A longer list of suppliers was taken for a sentence.
		is = strings.Contains(words, ",") && len(strings.Fields(words)) > mostWords && areIn(textsOf(gained), changes.Letters(words))
	case fd.IsList() && fd.Name() != "retention":
		was, now := textsOf(lost), textsOf(gained)
		is = was != nil && areIn(now, strings.Join(was, "")) && areIn(was, changes.Letters(words)+strings.Join(now, "")) ||
			fd.Message() != nil && fd.Message().Name() == "Term" && strings.Contains(strings.Join(cell.Items(words), ""), ",") // Every comma divided terms.
	}
	if !is {
		m.differing = append(m.differing, path)
	}
	return is
}

// textsOf returns the letters of what some items say, so that it does not matter where their cell
// was divided.
func textsOf(all []*item) (texts []string) {
	for _, it := range all {
		value := cmp.Or(it.ours, it).value
		text := partyOf(value).GetName()
		if m, ok := value.Interface().(protoreflect.Message); ok {
			term, _ := m.Interface().(*declarationv1.Term)
			basis, _ := m.Interface().(*declarationv1.LegalBasis)
			text = cmp.Or(text, textOf(term.GetOther()), term.GetCode(), basis.GetCitation(), basis.GetTerm().GetCode())
		}
		for part := range strings.SplitSeq(text, ";") {
			texts = append(texts, changes.Letters(part))
		}
	}
	return texts
}

func areIn(parts []string, text string) bool {
	return !slices.ContainsFunc(parts, func(part string) bool { return part == "" || !strings.Contains(text, part) })
}

// wordsOn joins the file's words about a field.
func (m *merger) wordsOn(path string) (words string) {
	for _, c := range declaration.Words(m.file) {
		if _, at := fieldOf(m.file, c); at == path || path == "data_use."+string(answers[at]) {
			words += c.Value + "\n"
		}
	}
	return words
}

// rewordedIn returns the fields whose published words are not the file's.
func rewordedIn(ours, file *declarationv1.Body) (paths []string) {
	says := blindWords(file)
	for _, c := range blindWords(ours) {
		if _, path := fieldOf(ours, c); !slices.Contains(says, c) {
			paths = append(paths, path)
		}
	}
	return paths
}
