package declaration

import (
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/canonical"
)

// Schema is the newest schema that this program knows. It reads every schema from
// 1 on; see "Schemas" in docs/spec/bodies.md.
const Schema = 5

// Unexplained lists the fields and enum values of a later schema that this program
// skipped. They are signed and hashed like the rest of the declaration.
type Unexplained []canonical.Unknown

// String is a sentence that is safe to print; empty if nothing was skipped.
func (u Unexplained) String() string {
	if len(u) == 0 {
		return ""
	}
	names := make([]string, len(u))
	for i, x := range u {
		names[i] = canonical.Quote(x.Path)
		if x.Value != "" {
			names[i] = "the value " + canonical.Quote(x.Value) + " of " + names[i]
		}
	}
	if len(u) >= canonical.MaxUnknown {
		names = append(names, "and possibly more")
	}
	return "this program can't explain " + strings.Join(names, ", ") + "; get a newer one"
}

// SchemaOf returns the lowest schema that holds body.
func SchemaOf(body *declarationv1.Body) int64 {
	return schemaOf(body.ProtoReflect(), bodyAdditions())
}

// addition is a field that was added after schema 1, or that can hold something
// that was. SchemaOf visits no other field.
type addition struct {
	field  protoreflect.FieldDescriptor
	since  uint32
	values map[protoreflect.EnumNumber]uint32 // since, of an enum's added values
	inside []addition                         // of a message
}

var bodyAdditions = sync.OnceValue(func() []addition {
	return additions((&declarationv1.Body{}).ProtoReflect().Descriptor())
})

func additions(md protoreflect.MessageDescriptor) (out []addition) {
	for i := range md.Fields().Len() {
		fd := md.Fields().Get(i)
		a := addition{field: fd, since: RulesOf(fd).GetSince(), values: map[protoreflect.EnumNumber]uint32{}}
		if fd.Message() != nil {
			a.inside = additions(fd.Message())
		}
		if fd.Enum() != nil {
			for j := range fd.Enum().Values().Len() {
				v := fd.Enum().Values().Get(j)
				if since, _ := proto.GetExtension(v.Options(), declarationv1.E_Since).(uint32); since > 0 {
					a.values[v.Number()] = since
				}
			}
		}
		if a.since > 0 || len(a.values) > 0 || len(a.inside) > 0 {
			out = append(out, a)
		}
	}
	return out
}

func schemaOf(m protoreflect.Message, added []addition) int64 {
	schema := int64(1)
	for _, a := range added {
		if m.Has(a.field) {
			schema = max(schema, int64(a.since), a.schemaOf(m.Get(a.field)))
		}
	}
	return schema
}

// schemaOf returns the schema that a value of the field needs; 0 if any will do.
func (a addition) schemaOf(v protoreflect.Value) (schema int64) {
	switch v := v.Interface().(type) {
	case protoreflect.List:
		for i := range v.Len() {
			schema = max(schema, a.schemaOf(v.Get(i)))
		}
	case protoreflect.Message:
		schema = schemaOf(v, a.inside)
	case protoreflect.EnumNumber:
		schema = int64(a.values[v])
	}
	return schema
}

// RulesOf returns a field's annotations; never nil.
func RulesOf(fd protoreflect.FieldDescriptor) *declarationv1.FieldRules {
	if r, ok := proto.GetExtension(fd.Options(), declarationv1.E_Rules).(*declarationv1.FieldRules); ok && r != nil {
		return r
	}
	return &declarationv1.FieldRules{}
}
