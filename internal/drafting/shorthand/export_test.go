package shorthand

import (
	"google.golang.org/protobuf/reflect/protoreflect"
)

// What tests of the tables need to see.

type ShortName = shortName

func (s ShortName) In() string      { return s.in }
func (s ShortName) Key() string     { return s.key }
func (s ShortName) To() []string    { return s.to }
func (s ShortName) About() string   { return s.about }
func (s ShortName) HasReader() bool { return s.read != nil }
func ShortTable() []ShortName       { return shortTable() }
func FieldOf(md protoreflect.MessageDescriptor, key string) protoreflect.FieldDescriptor {
	return fieldOf(md, key)
}

func Heads() []string {
	var out []string
	for k := range heads {
		out = append(out, k)
	}
	return out
}

var EnumWords = enumWords
