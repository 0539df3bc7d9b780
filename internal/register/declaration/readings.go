package declaration

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Readings remember what a body's fields said beside its cells, so that a later correction can be
// noticed. Each is a cell's fingerprint, and then one for each value of its field, parted by spaces.
type Readings []string

// ReadingsOf returns a body's readings. A field counts as corrected when one of its values changes
// or goes. If the body is published, it also does when it is filled in or gets a further item.
// Before that, and to complete it, an officer does so to give the words their codes.
func ReadingsOf(body *declarationv1.Body, published bool) (out Readings) {
	for _, c := range Words(body) {
		values, count := c.coded(body)
		if published {
			values = append(values, count)
		}
		if values != nil {
			out = append(out, fingerprint(c)+" "+strings.Join(values, " "))
		}
	}
	return out
}

// DropCorrected removes the cells whose fields were corrected since, and returns them. A cell that
// was itself rewritten stays.
func (r Readings) DropCorrected(body *declarationv1.Body) []Cell {
	was := map[string][]string{}
	for _, reading := range r {
		cell, values, _ := strings.Cut(reading, " ")
		was[cell] = strings.Fields(values)
	}
	return DropWords(body, func(c Cell) bool {
		values, count := c.coded(body)
		return slices.ContainsFunc(was[fingerprint(c)], func(v string) bool { return v != count && !slices.Contains(values, v) })
	})
}

func fingerprint(parts ...any) string {
	return fmt.Sprintf("%.4x", sha256.Sum256(fmt.Appendln(nil, parts...)))
}

// coded returns the fingerprints of the single values in the cell's field, and of its number of items.
func (c Cell) coded(body *declarationv1.Body) (values []string, count string) {
	if c.IsDetail() {
		return []string{placesOf(body)}, "0"
	}
	field, items := c.Path(body), 0
	var visit func(path string, v protoreflect.Value)
	visit = func(path string, v protoreflect.Value) {
		switch x := v.Interface().(type) {
		case protoreflect.List:
			for i := range x.Len() {
				visit(path, x.Get(i))
			}
			return
		case protoreflect.Message:
			if !c.speaksOf(x, body) {
				return
			}
			for fd, inner := range x.Range {
				next := strings.TrimPrefix(path+"."+string(fd.Name()), ".")
				if (within(next, field) || within(field, next)) && !isUnspoken(fd) || field == "data_use.recipients" && next == "data_use.no_recipients" {
					visit(next, inner)
				}
			}
		default:
			values = append(values, fingerprint(path, x))
		}
		if path == field && (c.Meaning != "transfers" || !isAtHome(v, body)) || path == "data_use.no_recipients" {
			items++
		}
	}
	visit("", protoreflect.ValueOfMessage(body.ProtoReflect()))
	slices.Sort(values)
	return slices.Compact(values), fingerprint(items)
}

// within reports whether a path names a field or a part of it.
func within(path, field string) bool { return strings.HasPrefix(path+".", field+".") }

// isUnspoken reports whether a field never comes from a cell that is kept: a link, a contact, or
// the label of a retention period.
func isUnspoken(fd protoreflect.FieldDescriptor) bool {
	return fd.Name() == "assessments" || fd.Name() == "contact" ||
		fd.Parent().Name() == "Retention" && (fd.Name() == "what" || fd.Name() == "identifiability")
}

// speaksOf is false for a translation, and for a party on the other side of a contract.
func (c Cell) speaksOf(m protoreflect.Message, body *declarationv1.Body) bool {
	switch x := m.Interface().(type) {
	case *declarationv1.Text:
		return x.GetLang() == body.GetLanguage()
	case *declarationv1.Party:
		supplies := x.GetRole() == declarationv1.PartyRole_PARTY_ROLE_VENDOR || x.GetRole() == declarationv1.PartyRole_PARTY_ROLE_DATA_PROCESSOR
		return !strings.Contains(c.Path(body), ".parties") || supplies == (c.Meaning == "vendor" || c.Meaning == "processor")
	}
	return true
}

// LacksRequired reports whether a message lacks a field that the schema requires, as only an import may.
func LacksRequired(message proto.Message) bool {
	m := message.ProtoReflect()
	for i := range m.Descriptor().Fields().Len() {
		switch fd := m.Descriptor().Fields().Get(i); {
		case !m.Has(fd):
			if rules := RulesOf(fd); (rules.GetRequired() || rules.GetMinItems() > 0) && !rules.GetMayWithhold() && fd.Name() != "nonce" {
				return true
			}
		case fd.Message() == nil:
		case fd.IsList():
			for j, items := 0, m.Get(fd).List(); j < items.Len(); j++ {
				if LacksRequired(items.Get(j).Message().Interface()) {
					return true
				}
			}
		case LacksRequired(m.Get(fd).Message().Interface()):
			return true
		}
	}
	return false
}

// isAtHome reports whether a value is a store that is no transfer.
func isAtHome(v protoreflect.Value, body *declarationv1.Body) bool {
	s, _ := v.Message().Interface().(*declarationv1.Storage)
	for _, p := range body.GetDataUse().GetParties() {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE && p.Country != nil && s.GetCountry() != "" {
			return p.GetCountry() == s.GetCountry()
		}
	}
	return s.GetWhere() == declarationv1.StorageWhere_STORAGE_WHERE_LOCAL
}
