package interview

import (
	"strconv"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file finds the rows of a table that are alike. A table has thousands of rows but few shapes,
// and building the interview takes far longer than reading a row. So the interview is built once for
// each shape, and its questions serve all rows of that shape.
//
// A shape has every choice that a row has made, and says which of its other fields are filled. It
// lacks the words, dates and numbers in them. So a question must not come and go with such a value,
// unless appendShape is told about it.

// byShape returns the places of the rows that get the same questions, in groups.
func (t Table) byShape() [][]int {
	return t.groupBy(func(key []byte, row *Batch) []byte { return row.appendShape(key, choices) })
}

// Alike returns the places of the rows that differ only in names, texts, numbers and places, in
// groups. The rule book gives all rows of a group the same duties on the same days.
func (t Table) Alike() [][]int {
	return t.groupBy(func(key []byte, row *Batch) []byte { return row.appendShape(key, choicesAndTimes) })
}

// Kinds returns the places of the rows that tell the public the same about whom they identify, how
// long they keep data and who gets them, in groups.
func (t Table) Kinds() [][]int {
	return t.groupBy(func(key []byte, row *Batch) []byte {
		system := row.Drafts[0].Body.GetDeployment()
		watching := &declarationv1.Deployment{SensesPeople: new(system.GetSensesPeople()), Tech: system.GetTech(), Capabilities: system.GetCapabilities()}
		key = appendFields(key, watching.ProtoReflect(), everything)
		for _, name := range system.GetDataUses() {
			if row.city.Find(name) != nil { // It is published, so the row does not say what is in it.
				key = append(key, name...)
			}
		}
		for _, d := range row.Drafts {
			if use := d.Body.GetDataUse(); use != nil {
				told := &declarationv1.DataUse{Identifiability: use.Identifiability, Retention: use.GetRetention(),
					GovernmentAccess: use.GetGovernmentAccess(), Recipients: use.GetRecipients()}
				key = appendFields(key, told.ProtoReflect(), everything)
			}
		}
		return key
	})
}

// groupBy returns the places of the rows that have the same key, in the order of the table.
func (t Table) groupBy(appendKey func([]byte, *Batch) []byte) (groups [][]int) {
	var key []byte
	places := map[string]int{}
	for i, row := range t {
		key = appendKey(key[:0], row)
		at, known := places[string(key)]
		if !known {
			at, groups = len(groups), append(groups, nil)
			places[string(key)] = at
		}
		groups[at] = append(groups[at], i)
	}
	return groups
}

// detail says which values a key holds.
type detail int

const (
	choices detail = iota
	choicesAndTimes
	everything
)

func (b *Batch) appendShape(key []byte, level detail) []byte {
	key = strconv.AppendBool(key, b.imported())
	key = strconv.AppendBool(key, b.first("deployment.purpose_text") == b.first("deployment.summary"))
	for _, d := range b.Drafts {
		key = append(key, d.Provenance...)
		if level >= choicesAndTimes && d.EffectiveOn != (declaration.Date{}) {
			key = append(key, d.EffectiveOn.String()...)
		}
		key = append(key, d.Body.GetLanguage()...)
		key = appendFields(key, d.Body.ProtoReflect(), level)
	}
	return key
}

func appendFields(key []byte, m protoreflect.Message, level detail) []byte {
	key = append(key, '{')
	m.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		key = append(strconv.AppendInt(key, int64(fd.Number()), 10), ':')
		switch {
		case !fd.IsList():
			key = appendValue(key, fd, v, level)
		case typeOf(fd) != "Site" || level == everything:
			for i := range v.List().Len() {
				key = appendValue(key, fd, v.List().Get(i), level)
			}
		}
		return true
	})
	return append(key, '}')
}

func appendValue(key []byte, fd protoreflect.FieldDescriptor, v protoreflect.Value, level detail) []byte {
	switch x := v.Interface().(type) {
	case protoreflect.Message:
		text, isText := x.Interface().(*declarationv1.LocalizedText)
		if !isText || level == everything || fd.Name() == "other" { // A term in own words is an option.
			if isText {
				level = everything
			}
			return appendFields(key, x, level)
		}
		for _, t := range text.GetTexts() {
			key = append(append(key, t.GetLang()...), ' ')
		}
	case protoreflect.EnumNumber:
		key = strconv.AppendInt(key, int64(x), 10)
	case bool:
		key = strconv.AppendBool(key, x)
	default:
		if level == everything || shapes(fd, level) {
			text := v.String()
			key = append(append(strconv.AppendInt(key, int64(len(text)), 10), ' '), text...)
		}
	}
	return append(key, ',')
}

// shapes reports whether the value of a field that is no enum belongs to a shape.
func shapes(fd protoreflect.FieldDescriptor, level detail) bool {
	switch fd.Name() {
	case "code", "country", "assessments", "feeds": // The links become options.
		return true
	}
	if level == choices {
		return false
	}
	format := declaration.RulesOf(fd).GetFormat()
	return format == declarationv1.Format_FORMAT_DATE || format == declarationv1.Format_FORMAT_DURATION
}
