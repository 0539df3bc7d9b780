package update

import (
	"crypto/sha256"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file lists all that a body or a site says, uncut. A review is made of that and not of package changes,
// which tells only what matters to the public.

// value is one thing that a record says, in a field or under a header.
type value struct {
	path, head string
	said       words.Phrase
	isText     bool // it is no code
}

// valueLister lists values in one language.
type valueLister struct {
	l      *words.Language
	files  declaration.Getter
	labels map[string]words.Phrase // by path
}

func newValueLister(l *words.Language, files declaration.Getter) *valueLister {
	return &valueLister{l, files, map[string]words.Phrase{}}
}

// unlisted are the fields that are random, are links between records, or are listed in a way of their own.
var unlisted = []string{"nonce", "reason", "revealed", "withheld", "language", "nickname", "source_id", "source", "replaces", "words",
	"deployment.data_uses", "deployment.assessments", "assessment.covers", "service.data_uses", "attachments"}

// ofBody returns the public values of a body, which may be nil. It leaves out the places of a list.
func (v *valueLister) ofBody(b *declarationv1.Body, isList bool) []value {
	if b == nil {
		return nil
	}
	if len(b.GetWithheld()) > 0 {
		b = withholding.Preview(b)
	}
	b = withoutListedSites(b, isList)

	all := v.ofMessage(nil, b.ProtoReflect(), "")
	if _, id, _ := strings.Cut(b.GetSourceId(), ":"); id != "" && !isList && !pairing.IsMadeUp(b.GetSourceId()) {
		all = append(all, text("source_id", "", id))
	}
	for _, cell := range declaration.Words(b) {
		all = append(all, text("", cell.Head, cell.Value))
	}
	for _, a := range b.GetAttachments() {
		all = append(all, text("attachments", "", strings.TrimSpace(a.GetTitle()+" "+a.GetUrl()+" "+v.listIn(a, b))))
	}
	return all
}

// listIn returns the content of the attachment that has a data use's recipients, and "" for any other.
func (v *valueLister) listIn(a *declarationv1.Attachment, b *declarationv1.Body) string {
	if b.GetDataUse() == nil || !strings.HasPrefix(a.GetMediaType(), "text/") || len(a.GetSha256()) != sha256.Size {
		return ""
	}
	content, _ := v.files([sha256.Size]byte(a.GetSha256())) // A file that is not here is not signed anew.
	return string(content)
}

// ofSite returns the values of a site, which may be nil, and of its details.
func (v *valueLister) ofSite(s *declarationv1.Site, details []declaration.Cell) (all []value) {
	if s != nil {
		all = v.ofMessage(nil, s.ProtoReflect(), sitesPath)
	}
	for _, cell := range details {
		all = append(all, text("", cell.Head, cell.Value))
	}
	return all
}

func text(path, head, said string) value { return value{path, head, words.Own(said, ""), true} }

func (v *valueLister) ofMessage(all []value, m protoreflect.Message, path string) []value {
	for _, fd := range fieldsOf(m) {
		if !m.Has(fd) {
			continue
		}
		at := strings.TrimPrefix(path+"."+string(fd.Name()), ".")
		switch {
		case slices.Contains(unlisted, at):
		case fd.IsList():
			for _, item := range itemsOf(m.Get(fd).List()) {
				all = v.ofField(all, fd, item, at)
			}
		default:
			all = v.ofField(all, fd, m.Get(fd), at)
		}
	}
	return all
}

func (v *valueLister) ofField(all []value, fd protoreflect.FieldDescriptor, item protoreflect.Value, path string) []value {
	code := func() []value { return append(all, value{path: path, said: changes.CodeOf(fd, item).Say(v.l)}) }
	if fd.Kind() == protoreflect.StringKind && changes.CodeOf(fd, item).Type == "string" {
		return append(all, text(path, "", item.String()))
	}
	if fd.Message() == nil {
		return code()
	}

	switch m := item.Message().Interface().(type) {
	case *declarationv1.LocalizedText:
		for _, t := range m.GetTexts() {
			all = append(all, value{path: path, said: words.Own(t.GetValue(), t.GetLang()), isText: true})
		}
		return all
	case *declarationv1.Point:
		return code()
	case *declarationv1.Term:
		if m.GetCode() != vocabulary.Other {
			return code()
		}
		return v.ofField(all, fd, protoreflect.ValueOfMessage(m.GetOther().ProtoReflect()), path)
	}
	return v.ofMessage(all, item.Message(), path)
}

func (v *valueLister) labelOf(of value) words.Phrase {
	if of.head != "" {
		return words.Own(of.head, "")
	}
	if v.labels[of.path] == nil {
		v.labels[of.path] = changes.Change{Field: of.path}.Label(v.l)
	}
	return v.labels[of.path]
}

// differences returns a cell for each field or header in which two lists of values differ. A value that the importer
// has put into several fields stands once.
func (v *valueLister) differences(old, new []value) (cells []ReviewedCell) {
	type field struct{ path, head string }
	var order []value
	was, is := map[field][]words.Phrase{}, map[field][]words.Phrase{}
	for i, one := range slices.Concat(new, old) {
		f, side := field{one.path, one.head}, is
		if was[f] == nil && is[f] == nil {
			order = append(order, one)
		}
		if i >= len(new) {
			side = was
		}
		side[f] = append(side[f], one.said)
	}

	isTold := map[[2]string]bool{}
	for _, one := range order {
		f := field{one.path, one.head}
		cell := ReviewedCell{v.labelOf(one), joinedWithout(was[f], is[f]), joinedWithout(is[f], was[f])}
		told := [2]string{cell.Old.String(), cell.New.String()}
		if told != [2]string{} && !isTold[told] {
			cells = append(cells, cell)
		}
		isTold[told] = one.isText
	}
	return cells
}

// joinedWithout returns those of some values that others lack, or nil.
func joinedWithout(all, others []words.Phrase) words.Phrase {
	has := map[string]int{}
	for _, said := range others {
		has[said.String()]++
	}
	all = slices.DeleteFunc(slices.Clone(all), func(said words.Phrase) bool {
		has[said.String()]--
		return has[said.String()] >= 0
	})
	if len(all) == 0 {
		return nil
	}
	return words.Join("; ", all...)
}
