package declaration

import (
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Field returns the field of the body's record beside which the cell is shown, or nil.
func (c Cell) Field(body *declarationv1.Body) protoreflect.FieldDescriptor {
	record, _ := Record(body)
	path := strings.Split(c.Path(body), ".")
	if record == nil || len(path) < 2 {
		return nil
	}
	return record.Descriptor().Fields().ByName(protoreflect.Name(path[1]))
}
