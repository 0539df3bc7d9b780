package declaration

import (
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Prose returns what a body says in words: its texts, then its name, and then the cells that it
// quotes from a table. It leaves out the reason for the revision, which speaks of what no longer
// holds, and cells that are web addresses. The order depends only on the body.
func Prose(body *declarationv1.Body) (out []*declarationv1.Text) {
	name := Name(body)
	var collect func(m protoreflect.Message)
	collect = func(m protoreflect.Message) {
		if text, ok := m.Interface().(*declarationv1.LocalizedText); ok {
			if text != name && text != body.GetReason() {
				out = append(out, text.GetTexts()...)
			}
			return
		}
		fields := m.Descriptor().Fields()
		for i := range fields.Len() {
			switch fd := fields.Get(i); {
			case fd.Message() == nil || !m.Has(fd):
			case fd.IsList():
				for j, items := 0, m.Get(fd).List(); j < items.Len(); j++ {
					collect(items.Get(j).Message())
				}
			default:
				collect(m.Get(fd).Message())
			}
		}
	}
	collect(body.ProtoReflect())
	out = append(out, name.GetTexts()...)
	cells := Words(body)
	for _, cell := range body.GetSource().GetSaid() {
		cells = append(cells, Cell{Value: cell.GetValue()})
	}
	for _, cell := range cells {
		value := cell.Value
		if isAddress := strings.HasPrefix(value, "http") && !strings.ContainsAny(value, " \n"); !isAddress {
			out = append(out, &declarationv1.Text{Lang: body.Language, Value: &value})
		}
	}
	return out
}
