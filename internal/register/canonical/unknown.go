package canonical

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
)

// Unknown is a field or an enum value that a reader skipped. Both strings come
// from the input: quote them before printing.
type Unknown struct {
	Path  string // without list indexes, for example "deployment.sites.zone"
	Value string // the enum value; empty if the field itself is unknown
}

const (
	// MaxUnknown bounds the list that UnmarshalKnown returns.
	MaxUnknown = 32
	// maxDepth bounds the nesting of objects and lists in a skipped value.
	maxDepth = 32
)

// UnmarshalKnown is Unmarshal for a text that may come from a later version of
// the message. It skips unknown fields and enum values, and returns the first
// MaxUnknown distinct ones. The whole text must still be canonical, and known
// fields must have their types.
func (c *Codec) UnmarshalKnown(b []byte, m proto.Message) ([]Unknown, error) {
	d := &Decoder{b: b, skipped: &skipped{}}
	if err := c.root.decode(d, m.ProtoReflect()); err != nil {
		return nil, err
	}
	return d.skipped.list, d.End()
}

// skipped collects what UnmarshalKnown skips.
type skipped struct {
	path []string // of the field that is being read
	list []Unknown
}

func (s *skipped) add(value string) {
	u := Unknown{strings.Join(s.path, "."), value}
	if len(s.list) < MaxUnknown && !slices.Contains(s.list, u) {
		s.list = append(s.list, u)
	}
}

// Skip reads a value of any type, and checks only that it is canonical.
func (d *Decoder) Skip() error { return d.skip(maxDepth) }

func (d *Decoder) skip(depth int) (err error) {
	switch c := d.peek(); {
	case depth == 0 && (c == '{' || c == '['):
		err = d.fail("the value is nested too deeply")
	case c == '{':
		err = d.Object(func([]byte) error { return d.skip(depth - 1) })
	case c == '[':
		err = d.Array(func(int) error { return d.skip(depth - 1) })
	case c == '"':
		_, err = d.String()
	case c == 't' || c == 'f':
		_, err = d.Bool()
	default:
		_, err = d.Integer()
	}
	return err
}

// isEnumName reports whether a later version could have s as a value of an enum.
func isEnumName(s string) bool {
	return s != "" && strings.Trim(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == "" &&
		s[0] >= 'A' && !strings.HasSuffix(s, "_UNSPECIFIED")
}
