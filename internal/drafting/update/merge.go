package update

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// trust says how well the base tells what the file said the last time.
type trust int

const (
	// completed is a first revision in the city's own name, or another table's. It may have values
	// that the file never had.
	completed trust = iota
	// imported is a first revision that was published as an import.
	imported
	// remembered comes from the table's card, or from the folder's memory.
	remembered
)

// merger brings into one record what has changed in its row.
type merger struct {
	*scope
	trust    trust
	isOwn    bool // the rules want the record complete
	keepAll  bool // nothing is taken out, because the rules would refuse the result
	withheld []string
	file     *declarationv1.Body

	*effects
}

// effects are what merging has done and left undone.
type effects struct {
	changed      []string         // paths
	kept         map[Why][]string // paths
	emptied      []string         // the paths and the headers whose values go because their cells are empty
	offered      []Cell
	isCitys      bool // it has changed more than the words that were offered
	hasRemoved   bool
	overrides    bool
	translations bool
}

func (e *effects) change(path string) {
	if !slices.Contains(e.changed, path) {
		e.changed = append(e.changed, path)
	}
}

func (e *effects) empty(column string) {
	if !slices.Contains(e.emptied, column) {
		e.emptied = append(e.emptied, column)
	}
}

func (e *effects) keep(why Why, path string) {
	if e.kept == nil {
		e.kept = map[Why][]string{}
	}
	if !slices.Contains(e.kept[why], path) {
		e.kept[why] = append(e.kept[why], path)
	}
}

func (e *effects) add(other *effects) {
	for _, path := range other.changed {
		e.change(path)
	}
	for why, paths := range other.kept {
		for _, path := range paths {
			e.keep(why, path)
		}
	}
	for _, column := range other.emptied {
		e.empty(column)
	}
	e.offered = append(e.offered, other.offered...)
	e.overrides, e.translations = e.overrides || other.overrides, e.translations || other.translations
}

// sides are one message in its versions. Only ours and next are written.
type sides struct {
	base protoreflect.Message // what the file said, blinded
	file protoreflect.Message // what it says
	said protoreflect.Message // the same, blinded
	ours protoreflect.Message // what the record says
	next protoreflect.Message // the base of the next update
}

func newSides(base, file, ours protoreflect.Message) sides {
	said := blindMessage(file)
	return sides{base, file, said, ours, proto.Clone(said.Interface()).ProtoReflect()}
}

// wholes are the messages that are one value.
var wholes = []protoreflect.Name{"LocalizedText", "Term", "Point", "Area", "Attachment"}

func (m *merger) message(path string, s sides) {
	for _, fd := range fieldsOf(s.file) {
		at := strings.TrimPrefix(path+"."+string(fd.Name()), ".")
		switch {
		case !s.base.Has(fd) && !s.file.Has(fd):
		case m.reach(at) == ignored:
			s.next.Clear(fd)
		case m.holdsOmission(at, fd, s):
		case m.restarted[at] != "":
			if !isSameField(s.base, s.said, fd) {
				m.keep(m.restarted[at], at)
			}
		case fd.IsList():
			m.list(at, fd, s)
		case fd.Message() != nil && !slices.Contains(wholes, fd.Message().Name()):
			m.inner(at, fd, s)
		default:
			m.value(at, fd, s)
			m.dropEmptiedTranslations(at, fd, s)
		}
	}
}

// inner merges a field that is a message with fields of its own.
func (m *merger) inner(path string, fd protoreflect.FieldDescriptor, s sides) {
	had := s.ours.Has(fd)
	ours := s.ours.Mutable(fd).Message()
	m.message(path, sides{s.base.Get(fd).Message(), s.file.Get(fd).Message(), s.said.Get(fd).Message(), ours, s.next.Mutable(fd).Message()})
	if fd.ContainingOneof() == nil && proto.Size(ours.Interface()) == 0 || !had && proto.Size(ours.Interface()) == 0 {
		s.ours.Clear(fd)
	}
}

// carry leaves a field of the base as it is, so that a change of its cell is not forgotten.
func (m *merger) carry(fd protoreflect.FieldDescriptor, s sides) {
	s.next.Clear(fd)
	if m.trust == remembered {
		copyField(s.next, s.base, fd)
	}
}

// value merges a field that has one value.
func (m *merger) value(path string, fd protoreflect.FieldDescriptor, s sides) {
	ours := s.ours.New()
	if s.ours.Has(fd) {
		ours.Set(fd, blindValue(fd, s.ours.Get(fd)))
	}
	isSaid, isDerived := s.file.Has(fd), m.reach(path) == derived
	isUntouched := agree(ours, s.base, fd)
	isEmpty := m.isEmpty(path, fd)
	switch why := m.stays(path); {
	case isEmpty && m.trust == completed && (!isSaid || path != summaryPath && path != purposePath):
		m.carry(fd, s)
	case why != "" && m.trust != completed:
		if s.ours.Has(fd) && s.base.Has(fd) && !agree(s.base, s.said, fd) && !agree(ours, s.said, fd) {
			m.keep(why, path)
		}
		copyField(s.next, s.base, fd)
	case why == "" && !isSaid && m.states[path] == importer.Unread && s.base.Has(fd) && isUntouched:
		if m.outdates(path, m.isOwn && declaration.RulesOf(fd).GetRequired()) {
			s.ours.Clear(fd)
		} else {
			m.carry(fd, s)
		}
	case why != "" || !isSaid && !m.isTakenBack(path, fd):
		m.carry(fd, s)
	case agree(ours, s.said, fd):
	case agree(s.base, s.said, fd):
		if !isDerived && !isEmpty && !m.withholds(path) {
			m.keep(Corrected, path)
		}
	case m.withholds(path):
		m.keep(Withheld, path)
		m.carry(fd, s)
	case isDerived && !(isUntouched && (m.trust == remembered || m.trust == imported && s.base.Has(fd))):
	case isSaid:
		m.overrides = m.overrides || !isUntouched && (s.ours.Has(fd) || m.trust == remembered)
		m.set(s.ours, fd, s.file.Get(fd))
		m.change(path)
	case m.trust == completed:
		m.keep(Corrected, path)
	case m.keepAll || m.isOwn && declaration.RulesOf(fd).GetRequired():
		m.keep(Needed, path)
		m.carry(fd, s)
	default:
		m.overrides, m.hasRemoved = m.overrides || !isUntouched, true
		s.ours.Clear(fd)
		m.change(path)
	}
	if (isEmpty || !isSaid && path == purposePath && !isDerived) && slices.Contains(m.changed, path) {
		m.empty(path)
	}
}

// outdates reports whether a code goes because its cell is no longer understood. The cell's words then stand
// alone. If there are none, or the record needs a code, it notes why the code stays.
func (m *merger) outdates(path string, isNeeded bool) bool {
	hasWords := m.hasWordsOn(path) || m.isTouched && slices.Contains(m.inDetails, path)
	switch {
	case m.trust == completed || !hasWords && m.isList: // A list tells of each place.
	case !hasWords:
		m.keep(Unread, path)
	case m.onlyAdds:
	case isNeeded || m.keepAll:
		m.keep(Coded, path)
	default:
		m.hasRemoved = true
		m.change(path)
		return true
	}
	return false
}

// hasWordsOn reports whether the file has words about a field.
func (m *merger) hasWordsOn(path string) bool {
	return slices.ContainsFunc(declaration.Words(m.file), func(c declaration.Cell) bool {
		_, at := fieldOf(m.file, c)
		return at == path || strings.HasPrefix(path, at+".") || path == answerPaths[mapping.Field(c.Meaning)]
	})
}

// agree reports whether a has the value that b has in a field. Of a text it may have translations too.
func agree(a, b protoreflect.Message, fd protoreflect.FieldDescriptor) bool {
	if a.Has(fd) && b.Has(fd) && fd.Message() != nil && fd.Message().Name() == "LocalizedText" {
		return includes(a.Get(fd), b.Get(fd))
	}
	return isSameField(a, b, fd)
}

// set gives a field the file's value. A text keeps its translations.
func (m *merger) set(to protoreflect.Message, fd protoreflect.FieldDescriptor, v protoreflect.Value) {
	if dep, ok := to.Interface().(*declarationv1.Deployment); ok && fd.Name() == "starts_on" {
		dep.StartUnknown = nil
	}
	v = cloneValue(v)
	if fd.Message() != nil && to.Has(fd) {
		m.translate(v.Message(), to.Get(fd).Message())
	}
	to.Set(fd, v)
}

// translate adds to a new text the other languages of the old one. Other messages stay as they are.
func (m *merger) translate(new, old protoreflect.Message) {
	text, isText := new.Interface().(*declarationv1.LocalizedText)
	if !isText {
		return
	}
	all := proto.CloneOf(old.Interface().(*declarationv1.LocalizedText)).GetTexts()
	for _, t := range text.GetTexts() {
		if i := slices.IndexFunc(all, func(have *declarationv1.Text) bool { return have.GetLang() == t.GetLang() }); i >= 0 {
			all[i] = t
		} else {
			all = append(all, t)
		}
	}
	m.translations = m.translations || len(all) > len(text.GetTexts())
	text.Texts = all
}

// withholds reports whether the record withholds a field, or one around it.
func (m *merger) withholds(path string) bool {
	return slices.ContainsFunc(m.withheld, func(w string) bool { return path == w || strings.HasPrefix(path, w+".") })
}

// merged returns a record with what has changed in its row, and the base of the next update. base
// and file may be nil.
func (c *comparison) merged(r *Record, base, file *declarationv1.Body, sc *scope, t trust) (ours, next *declarationv1.Body, _ *effects) {
	for keepAll := false; ; keepAll = true {
		ours = editable(r.Body)
		putBack := takeDetails(ours)
		m := &merger{scope: sc, trust: t, isOwn: !r.Statement.Provenance.Imported(), keepAll: keepAll, effects: &effects{}}
		for _, w := range r.Body.GetWithheld() {
			m.withheld = append(m.withheld, w.GetFieldPath())
		}
		m.file = file
		rebased := m.rebase(base, m.file, ours)
		s := newSides(rebased.ProtoReflect(), m.file.ProtoReflect(), ours.ProtoReflect())
		m.message("", s)
		next, m.isCitys = s.next.Interface().(*declarationv1.Body), m.changed != nil
		next.Words = piecesOf(m.words(rebased, m.file, ours, func(word declaration.Cell) bool { return c.mayAdd(r, rebased, word) }))
		putBack()
		if keepAll || !m.hasRemoved || c.refusals(r, ours) <= c.refusals(r, r.Body) {
			return ours, next, m.effects
		}
	}
}

// editable returns a copy of a published body, without what belongs to one revision alone.
func editable(b *declarationv1.Body) *declarationv1.Body {
	b = proto.CloneOf(b)
	b.Nonce, b.Revealed, b.Reason = nil, nil, nil
	return b
}

// newFiles returns the files of an import that a body names and an earlier one does not.
func newFiles(body, earlier *declarationv1.Body, files map[string]importer.File) (out []importer.File) {
	for _, a := range body.GetAttachments() {
		isOld := slices.ContainsFunc(earlier.GetAttachments(), func(old *declarationv1.Attachment) bool { return proto.Equal(a, old) })
		if f, ok := files[string(a.GetSha256())]; ok && !isOld {
			out = append(out, f)
		}
	}
	return out
}
