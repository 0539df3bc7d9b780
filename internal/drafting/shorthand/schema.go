package shorthand

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// SchemaFile is the name of the schema beside an officer's files. It has no ending, so that
// publish does not take it for a declaration.
const SchemaFile = ".cityproof-schema"

// comments holds the protos' comments, which compiled descriptors lack. Each line is a message
// or a field, a tab and the comment. TestComments writes the file.
//
//go:embed comments.tsv
var comments string

// Schema returns a JSON Schema (draft 7) of one document in shorthand, or of the workspace
// file. It describes keys and values. It does not say which keys a record needs, because
// defaults and the publication rules decide that. Parse accepts more spellings of a word.
func Schema() ([]byte, error) {
	s := &schema{reader: newReader("", Workspace{}, nil), definitions: object{}, comments: map[string]string{}}
	for line := range strings.Lines(comments) {
		name, text, _ := strings.Cut(strings.TrimSpace(line), "\t")
		s.comments[name] = text
	}
	// A schema can't see which key is first. A deployment has a key "assessment", so that head is tried last.
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(heads)), func(h string) bool { return h == "assessment" })
	root, first := s.workspace(), object{}
	for _, head := range append([]string{"assessment"}, others...) {
		root = object{"if": object{"required": []string{head}}, "then": s.document(head), "else": root}
		first[head] = object{}
	}
	b, err := json.Marshal(object{
		"$schema": "http://json-schema.org/draft-07/schema#", "title": "Cityproof declaration", "type": "object", "properties": first,
		"if": object{"required": []string{"record"}}, "then": object{"description": "The long form, which only cityproof validate checks."},
		"else": root, "definitions": s.definitions,
	})
	return append(b, '\n'), err
}

type object = map[string]any

// schema collects the definitions of one Schema call.
type schema struct {
	*reader
	definitions object
	comments    map[string]string
}

// define returns a reference to a definition, which it builds on first use.
func (s *schema) define(name string, build func() object) object {
	if s.definitions[name] == nil {
		s.definitions[name] = build()
	}
	return object{"$ref": "#/definitions/" + name}
}

func closed(properties object) object {
	return object{"type": "object", "properties": properties, "additionalProperties": false}
}

func anyOf(choices ...object) object { return object{"anyOf": choices} }

func oneOrList(item object) object { return anyOf(item, object{"type": "array", "items": item}) }

func matching(pattern string) object { return object{"type": "string", "pattern": pattern} }

// scalarText is a text. An editor may take it for a number or a boolean.
func scalarText() object {
	return object{"type": []string{"string", "number", "boolean"}, "minLength": 1}
}

// described adds a description. Draft 7 ignores what stands beside a $ref.
func described(o object, text string) object {
	if text == "" {
		return o
	}
	return object{"allOf": []object{o}, "description": text}
}

func bodyDescriptor() protoreflect.MessageDescriptor {
	return (&declarationv1.Body{}).ProtoReflect().Descriptor()
}

func recordDescriptor(kind declaration.Kind) protoreflect.MessageDescriptor {
	return fieldOf(bodyDescriptor(), string(kind)).Message()
}

func (s *schema) workspace() object {
	keys := object{}
	for _, key := range workspaceKeys {
		keys[key] = scalarText()
	}
	keys["stored"] = s.value(fieldOf(recordDescriptor(declaration.DataUse), "storage"))
	return closed(keys)
}

// document describes a document that begins with head.
func (s *schema) document(head string) object {
	return s.define(head, func() object {
		kind, body := heads[head].kind, s.keys(bodyDescriptor())
		keys := object{
			"effective":  described(s.text(declarationv1.Format_FORMAT_DATE), "Since when this holds; the day of signing where left out."),
			"provenance": choice([]string{"city_own", "imported_by_city", "imported_by_others"}, nil),
		}
		if kind == "" {
			keys[head], keys["language"], keys["reason"] = s.text(declarationv1.Format_FORMAT_SUBJECT), body["language"], body["reason"]
			if head != "withdraw" {
				keys["set"], keys["add"] = s.changes(), s.changes()
				keys["remove"], keys["reveal"] = oneOrList(scalarText()), oneOrList(scalarText())
			}
			return closed(keys)
		}
		md := recordDescriptor(kind)
		maps.Copy(keys, body)
		maps.Copy(keys, s.keys(md))
		first := body["nickname"].(object)
		switch head {
		case "pledge":
			first = s.field(fieldOf(md, "kind"))
		case "notice", "finding":
			first = s.field(fieldOf(md, "type"))
		case "member":
			first = s.field(fieldOf(md, "id"))
		case "declares_none":
			negative := s.keys(fieldOf(md, "negative").Message())
			first, keys["since"], keys["until"] = oneOrList(negative["term"].(object)), negative["since"], negative["until"]
		}
		keys[head] = described(first, s.comments[string(md.Name())])
		return closed(keys)
	})
}

// changes describes set and add: the keys of one kind of record, and paths with any value.
func (s *schema) changes() object {
	return s.define("changes", func() object {
		var kinds []object
		for _, kind := range declaration.Kinds() {
			keys := s.keys(bodyDescriptor())
			maps.Copy(keys, s.keys(recordDescriptor(kind)))
			o := closed(keys)
			o["patternProperties"] = object{`[.\[]`: object{}}
			kinds = append(kinds, o)
		}
		return anyOf(kinds...)
	})
}

// keys describes every key of a message.
func (s *schema) keys(md protoreflect.MessageDescriptor) object {
	keys, name := object{}, string(md.Name())
	for i := range md.Fields().Len() {
		if fd := md.Fields().Get(i); fd.Name() != "nonce" && !isRecord(fd) {
			o := described(s.field(fd), s.comments[name+"."+string(fd.Name())])
			keys[string(fd.Name())], keys[strings.TrimSuffix(string(fd.Name()), "_on")] = o, o
		}
	}
	for _, short := range s.short {
		if short.in != name {
			continue
		}
		about := short.about
		if short.read == nil && about == "" {
			about = strings.TrimSpace("Short for " + short.to[0] + ". " + s.comments[name+"."+short.to[0]])
		}
		keys[short.key] = described(s.shortName(short, fieldOf(md, short.to[0])), about)
	}
	return keys
}

// shortName describes the value of a short name whose first field is fd.
func (s *schema) shortName(short *shortName, fd protoreflect.FieldDescriptor) object {
	if _, ok := short.role(); ok {
		return oneOrList(anyOf(scalarText(), s.value(fd)))
	}
	switch short.key {
	case "competent_body":
		return anyOf(scalarText(), s.value(fd))
	case "contact":
		return scalarText()
	case "sites":
		endings := strings.Join(siteEndings, "|")
		file := matching(`\.(` + endings + "|" + strings.ToUpper(endings) + `)$`)
		withEncoding := closed(object{"file": file, "encoding": scalarText()})
		withEncoding["required"] = []string{"file"}
		return anyOf(file, withEncoding, s.field(fd))
	case "data":
		return oneOrList(anyOf(s.value(fd), s.document("use")))
	case "assessment":
		return oneOrList(anyOf(s.value(fd), s.document("assessment")))
	case "lifecycle":
		return anyOf(object{"const": "all"}, s.field(fd))
	case "latitude", "longitude":
		limit := map[string]int{"latitude": 90, "longitude": 180}[short.key]
		return object{"type": []string{"number", "string"}, "minimum": -limit, "maximum": limit, "pattern": decimalDegrees().String()}
	}
	return s.field(fd)
}

func (s *schema) field(fd protoreflect.FieldDescriptor) object {
	if fd.IsList() {
		return oneOrList(s.value(fd))
	}
	return s.value(fd)
}

// value describes one value of a field.
func (s *schema) value(fd protoreflect.FieldDescriptor) object {
	rules := declaration.RulesOf(fd)
	switch fd.Kind() {
	case protoreflect.BoolKind:
		return object{"enum": []any{"yes", "no", true, false}}
	case protoreflect.EnumKind:
		return s.define(string(fd.Enum().Name()), func() object {
			names, numbers := enumWords(fd.Enum())
			return choice(names, slices.Collect(maps.Keys(numbers)))
		})
	case protoreflect.Int32Kind, protoreflect.Uint32Kind:
		low, high := limits(fd)
		return object{"type": "integer", "minimum": low, "maximum": high}
	case protoreflect.MessageKind:
		return s.message(fd.Message(), rules)
	default:
		return s.text(rules.GetFormat())
	}
}

func (s *schema) text(format declarationv1.Format) object {
	switch format {
	case declarationv1.Format_FORMAT_DATE:
		return s.define("date", func() object {
			return object{"type": []string{"string", "integer"}, "pattern": `^\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?$`,
				"minimum": 1000, "maximum": 9999, "description": "YYYY-MM-DD, or YYYY-MM or YYYY where no more is known."}
		})
	case declarationv1.Format_FORMAT_DURATION:
		units := strings.Join(slices.Sorted(maps.Keys(durationWords)), "|")
		return described(matching(`^[1-9]\d* (`+units+`)s?$|`+isoDuration().String()), "For example 28 days, 6 months or P28D.")
	case declarationv1.Format_FORMAT_COUNTRY:
		return matching(`^[A-Z]{2}$`)
	case declarationv1.Format_FORMAT_SUBJECT, declarationv1.Format_FORMAT_NICKNAME:
		return object{"type": []string{"string", "integer"}, "pattern": nickname().String() + `|^[a-z]{3}/[1-9]\d*$`}
	default:
		return scalarText()
	}
}

func (s *schema) message(md protoreflect.MessageDescriptor, rules *declarationv1.FieldRules) object {
	name := string(md.Name())
	withKeys := s.define(name, func() object {
		if name == "LocalizedText" {
			return anyOf(scalarText(), object{"type": "object", "minProperties": 1, "additionalProperties": scalarText(),
				"propertyNames": matching(`^[a-z]{2,3}(-[A-Za-z0-9]+)*$`)})
		}
		keys := s.keys(md)
		o := closed(keys)
		if main, ok := mainKeys[md.Name()]; ok {
			o = anyOf(o, object{"type": "string", "allOf": []any{keys[main]}})
		}
		o["description"] = s.comments[name]
		return o
	})
	if name == "Term" {
		return anyOf(s.codes(rules.GetSchemes()), withKeys)
	}
	return withKeys
}

var wordStart = lazy.Regexp(`([a-z0-9])([A-Z])`)

// codes describes the codes that a field takes.
func (s *schema) codes(of []declarationv1.Scheme) object {
	var schemes []vocabulary.Scheme
	for _, scheme := range of {
		schemes = append(schemes, schemeOf(scheme))
	}
	if len(schemes) == 0 {
		schemes = vocabulary.Schemes()
	}
	names := strings.Split(joinSchemes(schemes), ", ")
	return s.define("codes."+strings.Join(names, "."), func() object {
		var codes, labels, others []string
		for _, scheme := range schemes {
			for _, t := range vocabulary.Terms(scheme) {
				if got, err := resolve(schemes, t.Code); err == nil && got == t && t.Flags&vocabulary.FlagOther == 0 {
					codes, labels = append(codes, t.Code), append(labels, t.Label("en"))
					others = append(append(others, t.Aliases()...), snakeCase(wordStart.ReplaceAllString(t.Code, "${1}_$2")))
				}
			}
		}
		o := choice(codes, others)
		choices := o["anyOf"].([]object)
		choices[0]["enumDescriptions"] = labels
		return anyOf(append(choices, matching(fmt.Sprintf(`^other ?\(.+\)$|^(%s):.`, strings.Join(names, "|"))))...)
	})
}

// choice describes one of some words. An editor offers these, and accepts the others and the
// usual spellings of both.
func choice(words, others []string) object {
	var spellings []string
	for _, w := range slices.Concat(words, others) {
		spellings = append(spellings, w, strings.ToUpper(w), strings.ReplaceAll(w, "_", "-"), strings.NewReplacer("_", " ", "-", " ").Replace(w))
	}
	slices.Sort(spellings)
	return anyOf(object{"enum": words}, object{"enum": slices.Compact(spellings), "doNotSuggest": true})
}
