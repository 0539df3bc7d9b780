package update

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file keeps a better reading of a cell from passing for a change by the city. The releases
// before schema 5 read less of a cell, and remembered only what they read. Where that explains a
// difference, the field keeps its codes until its cell changes.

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
	case fd.IsList() && len(lost)+len(gained) == 0:
		return false
	case slices.Contains(m.guessed, path) && len(lost) == 0:
		is = true
	case !s.base.Has(fd) || m.trust == completed && words != "":
		is = words != "" || m.reach(path) == derived && m.file.GetDataUse() != nil
	case fd.Name() == "identifiability" || fd.Name() == "no_recipients":
		is = words != "" && !s.file.Has(fd) // A no under a head that asks something else.
	case fd.Name() == "storage":
		is = words != "" && len(lost) == 0 // A country with a remark was not read.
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
	also := map[string]string{"data_use.identifiability": "data_use.categories", "data_use.no_recipients": "data_use.recipients"}[path]
	for _, c := range declaration.Words(m.file) {
		if _, at := fieldOf(m.file, c); at == path || at == also {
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
