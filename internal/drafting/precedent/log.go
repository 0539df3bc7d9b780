package precedent

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Log is what the city has published of one table.
type Log struct {
	// Items may be a sample of the places of a long list.
	Items []Item
	// Imported has the first revisions of the table's records and their parts, if those are imports.
	// What a completed record has may have been typed.
	Imported []*declarationv1.Body
	// Sites has all places of a list, also those that the sample lacks.
	Sites []*declarationv1.Site
	// Defaults are the texts that an import takes from the workspace, such as the city's name.
	Defaults []string
	Language string
	// IsOverlapped says that the table is a list which has most places of the file, under another nickname.
	IsOverlapped bool
}

// Item is a published system, data use or place.
type Item struct {
	// Row is the place of its row in the table, from 1. It is 0 if the guess has found none.
	Row int
	// Bodies has the newest revision of its record, and then those of that record's parts.
	Bodies []*declarationv1.Body
	// Site and Details are those of a place.
	Site    *declarationv1.Site
	Details []declaration.Cell
}

// source is where a column's cells stand in a record: in a field, or as words under a header.
type source struct {
	field  mapping.Field
	header string
}

// detail is the field of the cells that a list publishes for each of its places.
const detail = mapping.Field(declaration.DetailsMeaning)

// values has the keys of all that an item says, by source.
type values map[source]map[string]bool

func (v values) add(s source, texts ...string) {
	for _, text := range texts {
		key := keyOf(text)
		if key == "" {
			continue
		}
		if v[s] == nil {
			v[s] = map[string]bool{}
		}
		v[s][key] = true
	}
}

// valuesOfRecord returns what a record and its parts say. isList leaves out the record's places.
func valuesOfRecord(bodies []*declarationv1.Body, isList bool) values {
	v := values{}
	for _, body := range bodies {
		if body.GetAssessment() != nil {
			v.add(source{field: mapping.Assessment}, leavesOf(body.GetAssessment().ProtoReflect())...)
			continue
		}
		for _, c := range declaration.Words(body) {
			if !c.IsDetail() {
				v.add(source{mapping.Field(c.Meaning), c.Head}, c.Value)
			}
		}
		for _, f := range mapping.Fields() {
			if !f.IsSite() {
				v.add(source{field: f}, textsOf(body, f)...)
			}
		}
		for _, site := range body.GetDeployment().GetSites() {
			if !isList {
				v.addSite(site)
			}
		}
	}
	return v
}

// addSite adds what a place says. Its label may have been joined from a name and an address.
func (v values) addSite(s *declarationv1.Site) {
	parts := strings.Split(s.GetLabel(), ", ")
	for i := range parts {
		v.add(source{field: mapping.Label}, strings.Join(parts[:i+1], ", "))
		v.add(source{field: mapping.Address}, strings.Join(parts[i:], ", "))
	}
	s.ProtoReflect().Range(func(fd protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		if fd.Message() == nil {
			v.add(source{field: mapping.Field("site." + fd.Name())}, leavesOfField(fd, value)...)
		}
		return true
	})
}

// answers names the field that takes a yes or a no in the column of a list.
var answers = map[mapping.Field]string{mapping.PersonalData: "data_use.identifiability", mapping.Recipients: "data_use.no_recipients"}

// textsOf returns the texts, codes and numbers that a column with a meaning may have given a body.
func textsOf(body *declarationv1.Body, f mapping.Field) []string {
	path := declaration.Cell{Meaning: string(f)}.Path(body)
	switch {
	case f == mapping.ID:
		return idOf(body)
	case f == mapping.URL:
		return body.GetImportedFrom()
	case f == mapping.Assessment:
		return nil
	case strings.HasSuffix(path, ".parties"):
		return partiesOf(body, f)
	case f == mapping.Summary || f == mapping.Purpose:
		return piecesOf(body, path)
	}
	return append(leavesAt(body.ProtoReflect(), path), leavesAt(body.ProtoReflect(), answers[f])...)
}

// idOf returns the row's own id, without the format before it and the digest that may follow it.
func idOf(body *declarationv1.Body) []string {
	_, id, _ := strings.Cut(body.GetSourceId(), ":")
	id, _, _ = strings.Cut(id, "#")
	return []string{id}
}

func partiesOf(body *declarationv1.Body, f mapping.Field) (texts []string) {
	for _, p := range slices.Concat(body.GetDeployment().GetParties(), body.GetDataUse().GetParties()) {
		role := strings.TrimPrefix(p.GetRole().String(), "PARTY_ROLE_")
		named := mapping.Field(strings.ToLower(strings.TrimPrefix(role, "DATA_")))
		switch {
		case f == mapping.Contact:
			texts = append(texts, p.GetContact())
		case f == named, f == mapping.Office && named == mapping.Accountable:
			texts = append(texts, p.GetName())
		}
	}
	return texts
}

// piecesOf returns a summary or a purpose, and the cells from which the importer may have joined it.
// A cell that is too long for a summary stands whole at the start of the purpose.
func piecesOf(body *declarationv1.Body, path string) (texts []string) {
	const longestSummary = 400
	for _, text := range leavesAt(body.ProtoReflect(), path) {
		texts = append(texts, split(text)...)
	}
	for _, text := range leavesAt(body.ProtoReflect(), "deployment.purpose_text") {
		for _, piece := range split(text) {
			if len(piece) > longestSummary {
				texts = append(texts, piece)
			}
		}
	}
	return texts
}

// split returns a text, each run of paragraphs at its start or its end, and the items of a list.
func split(text string) []string {
	pieces := strings.Split(text, "; ")
	paragraphs := strings.Split(text, "\n\n")
	for i := range paragraphs {
		pieces = append(pieces, strings.Join(paragraphs[:i+1], " "), strings.Join(paragraphs[i:], " "))
	}
	return pieces
}

// leavesAt returns the plain values at and below a path such as "data_use.storage.country".
func leavesAt(m protoreflect.Message, path string) (leaves []string) {
	name, rest, isDeeper := strings.Cut(path, ".")
	fd := m.Descriptor().Fields().ByName(protoreflect.Name(name))
	if fd == nil || !m.Has(fd) {
		return nil
	}
	if !isDeeper {
		return leavesOfField(fd, m.Get(fd))
	}
	for _, item := range itemsOf(fd, m.Get(fd)) {
		leaves = append(leaves, leavesAt(item.Message(), rest)...)
	}
	return leaves
}

func leavesOf(m protoreflect.Message) (leaves []string) {
	m.Range(func(fd protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		if fd.Name() != "lang" {
			leaves = append(leaves, leavesOfField(fd, value)...)
		}
		return true
	})
	return leaves
}

func leavesOfField(fd protoreflect.FieldDescriptor, value protoreflect.Value) (leaves []string) {
	for _, item := range itemsOf(fd, value) {
		switch {
		case fd.Message() != nil:
			leaves = append(leaves, leavesOf(item.Message())...)
		case fd.Enum() == nil:
			leaves = append(leaves, item.String())
		case fd.Enum().Values().ByNumber(item.Enum()) != nil:
			leaves = append(leaves, string(fd.Enum().Values().ByNumber(item.Enum()).Name()))
		}
	}
	return leaves
}

func itemsOf(fd protoreflect.FieldDescriptor, value protoreflect.Value) []protoreflect.Value {
	if !fd.IsList() {
		return []protoreflect.Value{value}
	}
	items := make([]protoreflect.Value, value.List().Len())
	for i := range items {
		items[i] = value.List().Get(i)
	}
	return items
}

// madeForLists has the fields that a list of places gets without a column: they are typed, made up or counted.
var madeForLists = []mapping.Field{mapping.Name, mapping.Summary, mapping.Purpose, mapping.ID, mapping.Units}

// filled returns the fields that columns of the table have filled. A withheld field counts, because
// nobody can tell.
func (l *Log) filled(isList bool) map[mapping.Field]bool {
	filled := map[mapping.Field]bool{}
	for s, keys := range valuesOfRecord(l.Imported, isList) {
		for _, text := range l.Defaults {
			delete(keys, keyOf(text))
		}
		isMade := s.field == mapping.Type || isList && slices.Contains(madeForLists, s.field) // A mapping gives all rows a type.
		if s.header != "" || len(keys) > 0 && !isMade {
			filled[s.field] = true
		}
	}
	for _, body := range l.Imported {
		for _, site := range body.GetDeployment().GetSites() {
			noteSite(filled, site)
		}
	}
	for _, site := range l.Sites {
		noteSite(filled, site)
	}
	for _, item := range l.Items {
		for _, body := range item.Bodies {
			noteWithheld(filled, body)
		}
	}
	return filled
}

// noteSite adds the fields that a place has.
func noteSite(filled map[mapping.Field]bool, s *declarationv1.Site) {
	s.ProtoReflect().Range(func(fd protoreflect.FieldDescriptor, _ protoreflect.Value) bool {
		switch fd.Name() {
		case "point", "area":
			filled[mapping.Point] = true
		case "label":
			filled[mapping.Label], filled[mapping.Address] = true, true
		default:
			filled[mapping.Field("site."+fd.Name())] = true
		}
		return true
	})
}

func noteWithheld(filled map[mapping.Field]bool, body *declarationv1.Body) {
	if len(body.GetWithheld()) == 0 {
		return
	}
	for _, f := range mapping.Fields() {
		if (declaration.Cell{Meaning: string(f)}).IsWithheld(body) {
			filled[f] = true
		}
	}
}
