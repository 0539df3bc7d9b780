package declaration

import (
	"cmp"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// RecordFields returns the fields of Body that can hold its record, one for each kind.
func RecordFields() protoreflect.OneofDescriptor {
	return (*declarationv1.Body)(nil).ProtoReflect().Descriptor().Oneofs().ByName("record")
}

// Record returns the record that a body holds, such as its Deployment, and the field that holds it.
// The record is part of the body and no copy. Both are nil if the body is nil or holds no record.
func Record(body *declarationv1.Body) (protoreflect.Message, protoreflect.FieldDescriptor) {
	m := body.ProtoReflect()
	field := m.WhichOneof(RecordFields())
	if field == nil {
		return nil, nil
	}
	return m.Get(field).Message(), field
}

// Name returns what a record calls itself: the name of a member, deployment, data use, service
// or template, or the text of a commitment. It returns nil for other records, and for nil.
func Name(body *declarationv1.Body) *declarationv1.LocalizedText {
	return cmp.Or(
		body.GetDeployment().GetName(),
		body.GetDataUse().GetName(),
		body.GetService().GetName(),
		body.GetMember().GetNames(),
		body.GetCommitment().GetText(),
		body.GetNotice().GetTemplate().GetName(),
	)
}

// NormalName makes names comparable: lower case, with single spaces. A node stores hashes of the
// result (see changes.NameKey), so it must stay as it is.
func NormalName(name string) string {
	return strings.ToLower(strings.Join(strings.Fields(name), " "))
}

// KeepValues removes the values of a message's own fields, and the items of its lists, for which keeps is false.
// It asks about them in the order of the fields.
func KeepValues(m protoreflect.Message, keeps func(protoreflect.FieldDescriptor, protoreflect.Value) bool) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch field := fields.Get(i); {
		case !m.Has(field):
		case field.IsList():
			list, kept := m.Mutable(field).List(), 0
			for j := range list.Len() {
				if item := list.Get(j); keeps(field, item) {
					list.Set(kept, item)
					kept++
				}
			}
			list.Truncate(kept)
		case !keeps(field, m.Get(field)):
			m.Clear(field)
		}
	}
}
