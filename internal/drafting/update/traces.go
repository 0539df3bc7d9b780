package update

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file tells whether a column has left anything in some records.

// traces are the blinded bodies of a row, and the fields that its places have.
type traces struct {
	bodies []*declarationv1.Body
	sites  siteFields
}

// siteFields is a set of the names of a site's fields. A nil one has all.
type siteFields map[protoreflect.Name]bool

var allSiteFields siteFields

func fieldsOfSites(sites []*declarationv1.Site) siteFields {
	fields := siteFields{"units": true} // A place with one device does not state that.
	for _, s := range sites {
		for fd := range s.ProtoReflect().Range {
			fields[fd.Name()] = true
		}
	}
	return fields
}

func tracesOf(records []*Record, sites []*declarationv1.Site) traces {
	t := traces{sites: fieldsOfSites(sites)}
	for _, r := range records {
		t.bodies = append(t.bodies, blindBody(r.Body))
	}
	return t
}

// agrees reports whether both have the same value of a column.
func (t traces) agrees(other traces, column usedColumn) bool {
	theirs := other.of(column)
	return slices.ContainsFunc(t.of(column), func(value string) bool { return slices.Contains(theirs, value) })
}

// answerPaths has the field that takes a yes or a no in the column of a list.
var answerPaths = map[mapping.Field]string{mapping.PersonalData: "data_use.identifiability", mapping.Recipients: "data_use.no_recipients"}

// of returns what a column may have given. Its words, its places and its assessments count only as being there.
func (t traces) of(column usedColumn) (values []string) {
	if column.to.IsSite() {
		if t.sites.has(column.to) {
			values = append(values, "site")
		}
		return values
	}

	meaning, _ := column.to.Translates()
	paths := slices.Concat(declaration.PathsOf(string(meaning)), []string{answerPaths[column.to]})
	for _, b := range t.bodies {
		if slices.ContainsFunc(declaration.Words(b), func(c declaration.Cell) bool { return c.Head == column.head }) {
			values = append(values, "words")
		}
		if column.to == mapping.Assessment && b.GetAssessment() != nil {
			values = append(values, "assessment")
		}
		for _, path := range paths {
			values = append(values, valuesAt(b.ProtoReflect(), path, column.to)...)
		}
	}
	return values
}

func (s siteFields) has(f mapping.Field) bool {
	switch {
	case s == nil:
		return true
	case mapping.IsCoordinate(f):
		return s["point"] || s["area"]
	case f == mapping.Address && s["label"] && !s["address"]:
		return false // The label may be another column's.
	}
	return s[protoreflect.Name(strings.TrimPrefix(string(f), "site."))]
}

// valuesAt returns the values at a path such as "data_use.storage.country". Of parties it takes those
// that a column with some meaning names, and of a text that column's language.
func valuesAt(m protoreflect.Message, path string, f mapping.Field) (values []string) {
	name, rest, isDeeper := strings.Cut(path, ".")
	fd := m.Descriptor().Fields().ByName(protoreflect.Name(name))
	if fd == nil || !m.Has(fd) || slices.Contains(neverMerged, name) {
		return nil
	}
	items := []protoreflect.Value{m.Get(fd)}
	if fd.IsList() {
		items = itemsOf(m.Get(fd).List())
	}

	for _, item := range items {
		switch party := partyOf(item); {
		case isDeeper && fd.Message() != nil:
			values = append(values, valuesAt(item.Message(), rest, f)...)
		case party != nil && (name != "parties" || slices.Contains(fieldsFor(party), f)):
			values = append(values, party.GetName())
		case party != nil:
		case localizedText(item) != nil:
			_, tag := f.Translates()
			if text := textIn(localizedText(item), tag); text != nil {
				values = append(values, text.GetValue())
			}
		case fd.Message() != nil:
			values = append(values, string(encoded(nameOf(item).Message().Interface())))
		default:
			values = append(values, fmt.Sprint(item.Interface()))
		}
	}
	return values
}

// isWithheldIn reports whether one of some records withholds what a column fills.
func (column usedColumn) isWithheldIn(records []*Record) bool {
	return slices.ContainsFunc(records, func(r *Record) bool {
		return column.to.IsSite() && declaration.WithholdsSites(r.Body) || declaration.Cell{Meaning: string(column.to)}.IsWithheld(r.Body)
	})
}
