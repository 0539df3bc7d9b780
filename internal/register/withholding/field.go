package withholding

import (
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Field is a place in one body.
type Field struct {
	// Allowed says that the field, or one around it, is marked may_withhold.
	Allowed bool
	// Present says that the body has a value there.
	Present bool

	parent protoreflect.Message
	path   []protoreflect.FieldDescriptor
	item   bool // the path ends in an index
}

// Find follows a path such as "deployment.parties[1].contract_ref". It returns nil unless every part but the last is
// present and every index is in range.
func Find(body *declarationv1.Body, path string) *Field {
	f := &Field{parent: body.ProtoReflect()}
	for {
		part, rest, more := strings.Cut(path, ".")
		name, index, ok := splitIndex(part)
		fd := f.parent.Descriptor().Fields().ByName(protoreflect.Name(name))
		if f.item = index >= 0; !ok || fd == nil || f.item && (!fd.IsList() || index >= f.parent.Get(fd).List().Len()) {
			return nil
		}
		f.path, f.Present = append(f.path, fd), f.parent.Has(fd)
		f.Allowed = f.Allowed || declaration.RulesOf(fd).GetMayWithhold()
		if !more {
			return f
		}
		if !f.Present || fd.Message() == nil || fd.IsList() != f.item {
			return nil
		}
		next := f.parent.Get(fd)
		if f.item {
			next = next.List().Get(index)
		}
		f.parent, path = next.Message(), rest
	}
}

// splitIndex splits "sites[2]" into its name and index; −1 is none.
func splitIndex(part string) (name string, index int, ok bool) {
	name, rest, indexed := strings.Cut(part, "[")
	if !indexed {
		return name, -1, true
	}
	digits, ok := strings.CutSuffix(rest, "]")
	n, err := strconv.Atoi(digits)
	if !ok || err != nil || n < 0 || strconv.Itoa(n) != digits {
		return "", 0, false
	}
	return name, n, true
}

// hasValue reports whether there is a value that may be withheld. f may be nil.
func (f *Field) hasValue() bool { return f != nil && f.Allowed && f.Present && !f.item }

func (f *Field) last() protoreflect.FieldDescriptor { return f.path[len(f.path)-1] }

// parentIn returns the field's parent in a body that has only this field, and creates it if need be.
func (f *Field) parentIn(alone *declarationv1.Body) protoreflect.Message {
	m := alone.ProtoReflect()
	for _, fd := range f.path[:len(f.path)-1] {
		next := m.Mutable(fd)
		if fd.IsList() {
			if next.List().Len() == 0 {
				next.List().AppendMutable()
			}
			next = next.List().Get(0)
		}
		m = next.Message()
	}
	return m
}
