package draft

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// fieldChange is a field that differs between two bodies. An absent value is shown as "–".
type fieldChange struct {
	path, old, new string

	fd          protoreflect.FieldDescriptor
	was, become protoreflect.Value // of the field or of a list's item; invalid where it is not said
}

const unsaid = "–"

// notChange lists the fields of Body that don't describe the declared thing.
var notChange = []protoreflect.Name{"nonce", "language", "reason", "nickname", "source_id", "imported_from", "source"}

// diff lists the fields that differ. It ignores a reworded text, but not one that is added
// or removed.
func diff(old, new *declarationv1.Body) []fieldChange {
	var out []fieldChange
	a, b := old.ProtoReflect(), new.ProtoReflect()
	fields := a.Descriptor().Fields()
	for i := range fields.Len() {
		if fd := fields.Get(i); !slices.Contains(notChange, fd.Name()) {
			out = diffField(out, string(fd.Name()), fd, a, b)
		}
	}
	// A register's words are comparable only if the same reader read both.
	if x, y := old.GetSource(), new.GetSource(); x != nil && y != nil && x.GetReader() == y.GetReader() {
		out = diffField(out, "source.said", x.ProtoReflect().Descriptor().Fields().ByName("said"), x.ProtoReflect(), y.ProtoReflect())
	}
	return out
}

func diffMessage(out []fieldChange, path string, a, b protoreflect.Message) []fieldChange {
	fields := a.Descriptor().Fields()
	for i := range fields.Len() {
		fd := fields.Get(i)
		out = diffField(out, join(path, string(fd.Name())), fd, a, b)
	}
	return out
}

func diffField(out []fieldChange, path string, fd protoreflect.FieldDescriptor, a, b protoreflect.Message) []fieldChange {
	switch {
	case !a.Has(fd) && !b.Has(fd):
		return out
	case fd.IsList():
		return diffList(out, path, fd, a.Get(fd).List(), b.Get(fd).List())
	case a.Has(fd) != b.Has(fd):
		return append(out, fieldChange{path, said(fd, a), said(fd, b), fd, valueOf(fd, a), valueOf(fd, b)})
	case fd.Kind() == protoreflect.MessageKind:
		if isText(fd) {
			return out
		}
		if from, ok := a.Get(fd).Message().Interface().(*declarationv1.Point); ok && !a.Get(fd).Equal(b.Get(fd)) {
			to, _ := b.Get(fd).Message().Interface().(*declarationv1.Point)
			return append(out, fieldChange{path, pointWords(from), pointWords(to) + " (moved " + distanceWords(from, to) + ")", fd, a.Get(fd), b.Get(fd)})
		}
		return diffMessage(out, path, a.Get(fd).Message(), b.Get(fd).Message())
	case !a.Get(fd).Equal(b.Get(fd)):
		return append(out, fieldChange{path, said(fd, a), said(fd, b), fd, a.Get(fd), b.Get(fd)})
	}
	return out
}

// valueOf returns a field's value, or an invalid Value if the field is absent.
func valueOf(fd protoreflect.FieldDescriptor, m protoreflect.Message) protoreflect.Value {
	if !m.Has(fd) {
		return protoreflect.Value{}
	}
	return m.Get(fd)
}

func isText(fd protoreflect.FieldDescriptor) bool {
	return fd.Kind() == protoreflect.MessageKind && fd.Message().FullName() == (&declarationv1.LocalizedText{}).ProtoReflect().Descriptor().FullName()
}

func said(fd protoreflect.FieldDescriptor, m protoreflect.Message) string {
	if !m.Has(fd) {
		return unsaid
	}
	return brief(fd, m.Get(fd))
}

// diffList pairs the items that share a label. The others count as added or removed.
func diffList(out []fieldChange, path string, fd protoreflect.FieldDescriptor, a, b protoreflect.List) []fieldChange {
	paired := make([]bool, b.Len())
	for i := range a.Len() {
		j := counterpart(fd, a.Get(i), b, paired)
		switch {
		case j < 0:
			out = append(out, fieldChange{itemPath(path, fd, a.Get(i), i), brief(fd, a.Get(i)), unsaid, fd, a.Get(i), protoreflect.Value{}})
			continue
		case fd.Kind() == protoreflect.MessageKind && !isText(fd):
			out = diffMessage(out, itemPath(path, fd, a.Get(i), i), a.Get(i).Message(), b.Get(j).Message())
		}
		paired[j] = true
	}
	for j := range b.Len() {
		if !paired[j] {
			out = append(out, fieldChange{itemPath(path, fd, b.Get(j), j), unsaid, brief(fd, b.Get(j)), fd, protoreflect.Value{}, b.Get(j)})
		}
	}
	return out
}

// counterpart returns the index of the unpaired item of b that equals x, or else of the
// first that has x's best label. It returns -1 if there is none.
func counterpart(fd protoreflect.FieldDescriptor, x protoreflect.Value, b protoreflect.List, paired []bool) int {
	for j := range b.Len() {
		if !paired[j] && x.Equal(b.Get(j)) {
			return j
		}
	}
	if fd.Kind() != protoreflect.MessageKind {
		return -1
	}
	labels := Labels(x.Message())
	for j := range b.Len() {
		if !paired[j] && len(labels) > 0 && slices.Contains(Labels(b.Get(j).Message()), labels[0]) {
			return j
		}
	}
	return -1
}

func itemPath(path string, fd protoreflect.FieldDescriptor, x protoreflect.Value, i int) string {
	label := strconv.Itoa(i + 1)
	if fd.Kind() == protoreflect.MessageKind {
		if labels := Labels(x.Message()); len(labels) > 0 {
			label = labels[0]
		}
	} else {
		label = brief(fd, x)
	}
	return path + "[" + shorten(label, 60) + "]"
}

// brief formats a value in a few words. For a message it lists the values of its fields.
func brief(fd protoreflect.FieldDescriptor, v protoreflect.Value) string {
	var words []string
	if list, ok := v.Interface().(protoreflect.List); ok {
		for i := range list.Len() {
			words = append(words, brief(fd, list.Get(i)))
		}
		return shorten(strings.Join(words, ", "), maxShown)
	}
	switch fd.Kind() {
	case protoreflect.MessageKind:
		m := v.Message()
		if p, ok := m.Interface().(*declarationv1.Point); ok {
			return pointWords(p)
		}
		for i := range m.Descriptor().Fields().Len() {
			sub := m.Descriptor().Fields().Get(i)
			if m.Has(sub) && sub.Name() != "scheme" && sub.Name() != "lang" {
				words = append(words, brief(sub, m.Get(sub)))
			}
		}
		return shorten(strings.Join(words, ", "), maxShown)
	case protoreflect.EnumKind:
		return ShortEnum(fd.Enum(), v.Enum())
	case protoreflect.BytesKind:
		return fmt.Sprintf("%x", v.Bytes())
	default:
		if declaration.RulesOf(fd).GetFormat() == declarationv1.Format_FORMAT_DURATION {
			return shorten(DurationWords(v.String()), maxShown)
		}
		return shorten(v.String(), maxShown)
	}
}

// shorten cuts s to limit characters, ending with an ellipsis.
func shorten(s string, limit int) string {
	r := []rune(s)
	if len(r) <= limit {
		return s
	}
	return string(r[:limit-1]) + "…"
}
