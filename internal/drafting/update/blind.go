package update

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/table"
)

// fingerprintSize is the length of a fingerprint in characters. It holds 72 bits.
const fingerprintSize = 12

// fingerprint stands for some texts where only their equality matters.
func fingerprint(texts ...string) string {
	joined := make([]byte, 0, 2048) // Most texts fit, and then nothing is allocated.
	for i, text := range texts {
		if i > 0 {
			joined = append(joined, 0)
		}
		joined = append(joined, text...)
	}
	sum := sha256.Sum256(joined)
	return base64.RawURLEncoding.EncodeToString(sum[:fingerprintSize*6/8])
}

// blind returns a copy of a message in which a fingerprint stands for each text and number. Equal
// values stay equal, so the copy can be compared like the message. It can be kept when a record is
// erased or a value is withheld.
func blind[M proto.Message](m M) M {
	return blindMessage(m.ProtoReflect()).Interface().(M)
}

func blindMessage(m protoreflect.Message) protoreflect.Message {
	out := m.New()
	m.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		if !fd.IsList() {
			out.Set(fd, blindValue(fd, v))
			return true
		}
		list := out.Mutable(fd).List()
		for i := range v.List().Len() {
			list.Append(blindValue(fd, v.List().Get(i)))
		}
		return true
	})
	return out
}

// blindValue blinds the value of a field, or one item of a list.
func blindValue(fd protoreflect.FieldDescriptor, v protoreflect.Value) protoreflect.Value {
	number := func() uint32 {
		sum := sha256.Sum256(fmt.Append(nil, v.Interface()))
		return binary.BigEndian.Uint32(sum[:])
	}
	switch value := v.Interface().(type) {
	case protoreflect.Message:
		return protoreflect.ValueOfMessage(blindMessage(value))
	case string:
		if fd.Name() == "lang" {
			return v
		}
		return protoreflect.ValueOfString(blindText(value))
	case []byte:
		return protoreflect.ValueOfBytes([]byte(fingerprint(string(value))))
	case int32:
		return protoreflect.ValueOfInt32(int32(number() >> 1))
	case uint32:
		return protoreflect.ValueOfUint32(number())
	}
	return v
}

// blindText returns the fingerprint that stands for a text in a blinded message.
func blindText(text string) string {
	// A list of places joins the texts of its rows, and the order of the rows makes no change.
	parts := strings.Split(table.Squash(text), "; ")
	slices.Sort(parts)
	return fingerprint(parts...)
}

// encoded is equal for equal messages.
func encoded(m proto.Message) []byte {
	raw, _ := proto.MarshalOptions{Deterministic: true}.Marshal(m) // A parsed or imported message always encodes.
	return raw
}

// includes reports whether a says all that b says. It may say more, such as a translation.
func includes(a, b protoreflect.Value) bool {
	switch part := b.Interface().(type) {
	case protoreflect.Message:
		whole, all := a.Message(), true
		part.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
			all = whole.Has(fd) && includes(whole.Get(fd), v)
			return all
		})
		return all
	case protoreflect.List:
		return !slices.ContainsFunc(itemsOf(part), func(item protoreflect.Value) bool {
			return !slices.ContainsFunc(itemsOf(a.List()), func(have protoreflect.Value) bool { return includes(have, item) })
		})
	}
	return a.Equal(b)
}

func itemsOf(list protoreflect.List) []protoreflect.Value {
	out := make([]protoreflect.Value, list.Len())
	for i := range out {
		out[i] = list.Get(i)
	}
	return out
}

// cloneValue returns a value that shares nothing with v.
func cloneValue(v protoreflect.Value) protoreflect.Value {
	if m, ok := v.Interface().(protoreflect.Message); ok {
		return protoreflect.ValueOfMessage(proto.Clone(m.Interface()).ProtoReflect())
	}
	return v
}

// copyField gives to the value that from has in a field, or none if from has none.
func copyField(to, from protoreflect.Message, fd protoreflect.FieldDescriptor) {
	to.Clear(fd)
	switch {
	case !from.Has(fd):
	case fd.IsList():
		setItems(to, fd, itemsOf(from.Get(fd).List()))
	default:
		to.Set(fd, cloneValue(from.Get(fd)))
	}
}

func setItems(m protoreflect.Message, fd protoreflect.FieldDescriptor, items []protoreflect.Value) {
	m.Clear(fd)
	for _, item := range items {
		m.Mutable(fd).List().Append(cloneValue(item))
	}
}

// isSameField reports whether two messages agree in a field.
func isSameField(a, b protoreflect.Message, fd protoreflect.FieldDescriptor) bool {
	return a.Has(fd) == b.Has(fd) && (!a.Has(fd) || a.Get(fd).Equal(b.Get(fd)))
}

func fieldsOf(m protoreflect.Message) []protoreflect.FieldDescriptor {
	fields := m.Descriptor().Fields()
	out := make([]protoreflect.FieldDescriptor, fields.Len())
	for i := range out {
		out[i] = fields.Get(i)
	}
	return out
}

// textOf returns a text in its first language.
func textOf(t *declarationv1.LocalizedText) string {
	if len(t.GetTexts()) == 0 {
		return ""
	}
	return t.GetTexts()[0].GetValue()
}

// textsIn returns the texts of a message, at any depth.
func textsIn(m protoreflect.Message) (texts []string) {
	m.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		values := []protoreflect.Value{v}
		if fd.IsList() {
			values = itemsOf(v.List())
		}
		for _, value := range values {
			switch fd.Kind() {
			case protoreflect.StringKind:
				texts = append(texts, value.String())
			case protoreflect.MessageKind:
				texts = append(texts, textsIn(value.Message())...)
			default:
			}
		}
		return true
	})
	return texts
}
