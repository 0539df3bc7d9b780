package erasure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file takes a column's cells and values out of one revision.

// value is what a body has in a field that a column fills, or one item of that.
type value struct {
	// keys are its texts, or else what it says. It stays the same value while one of them does.
	keys []string
	// isOfSite says that it is of a place. Nobody types those into a list.
	isOfSite bool
}

// visitor is asked about each value, and may change one that is a message. It returns whether the value stays.
type visitor func(holder protoreflect.Message, field protoreflect.FieldDescriptor, v protoreflect.Value, found value) (stays bool)

func (s *columnSearch) valuesIn(body *declarationv1.Body) []value { return s.valuesLike(body, body) }

// valuesLike returns the values that a body has in the fields which the column has filled in another.
func (s *columnSearch) valuesLike(body, other *declarationv1.Body) (all []value) {
	filled := s.Column.FilledIn(other)
	if filled == nil {
		return nil
	}
	visitFilled(proto.CloneOf(body), filled, func(_ protoreflect.Message, _ protoreflect.FieldDescriptor, _ protoreflect.Value, found value) bool {
		all = append(all, found)
		return true
	})
	return all
}

func visitFilled(body *declarationv1.Body, all []importer.FilledField, visit visitor) {
	for _, filled := range all {
		filled.Keep(body, func(holder protoreflect.Message, field protoreflect.FieldDescriptor, v protoreflect.Value) bool {
			return visit(holder, field, v, value{keys: keysOf(field, v), isOfSite: filled.IsOfSites()})
		})
	}
}

func keysOf(field protoreflect.FieldDescriptor, v protoreflect.Value) (keys []string) {
	if field.Enum() != nil {
		return []string{strings.ToLower(string(field.Enum().Values().ByNumber(v.Enum()).Name()))}
	}
	if field.Message() == nil {
		return []string{v.String()}
	}
	if party, ok := v.Message().Interface().(*declarationv1.Party); ok { // Its country is that of many.
		return []string{party.GetName()}
	}

	var others []string
	declaration.KeepValues(v.Message(), func(inner protoreflect.FieldDescriptor, item protoreflect.Value) bool {
		if inner.Message() != nil || declaration.IsText(inner) {
			keys = append(keys, keysOf(inner, item)...)
		} else if inner.Kind() != protoreflect.StringKind {
			others = append(others, keysOf(inner, item)...)
		}
		return true
	})
	if keys == nil {
		return []string{strings.Join(others, " ")}
	}
	return keys
}

// removal is a revision without the column.
type removal struct {
	*Omission
	hasRemoved bool
	// texts has what has gone, and staying what has not.
	texts, staying []string
}

// removeFrom takes the column out of a copy of a revision. written has the keys of the values that an import has written.
func (s *columnSearch) removeFrom(r *Revision, written map[string]bool) (*removal, error) {
	out, err := s.remove(r, written, false)
	if err != nil || !out.hasRemoved || !r.IsLive {
		return out, err
	}
	if s.countBrokenRules(r, out.Draft) <= s.countBrokenRules(r, newOmission(r, s.Now).Draft) {
		return out, nil
	}
	return s.remove(r, written, true)
}

func (s *columnSearch) countBrokenRules(r *Revision, d *draft.Draft) (count int) {
	record := draft.Peek(d, r.Statement.City, s.Now)
	record.Statement.Subject = r.Statement.Subject
	for _, result := range publication.CheckRecord(record, s.Now) {
		if result.Level == publication.Reject {
			count++
		}
	}
	return count
}

// remove is removeFrom. With onlyTexts it removes no code that a complete record needs, and puts the mark for each text.
func (s *columnSearch) remove(r *Revision, written map[string]bool, onlyTexts bool) (*removal, error) {
	out := &removal{Omission: newOmission(r, s.Now)}
	d, filled := out.Draft, s.Column.FilledIn(r.Body)
	details, err := s.takeApart(r, d, filled)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.ID(), err)
	}

	visitFilled(d.Body, filled, func(holder protoreflect.Message, field protoreflect.FieldDescriptor, v protoreflect.Value, found value) bool {
		isWritten := found.isOfSite || slices.ContainsFunc(found.keys, func(key string) bool { return written[key] })
		isDefault := slices.Contains([]string{declaration.Omitted, s.Workspace.Accountable, s.Workspace.Contact}, found.keys[0])
		keepsPlace := onlyTexts || declaration.RulesOf(field).GetRequired() && isFreeText(field)
		switch {
		case isDefault:
			return true
		case !isWritten || keepsPlace && !markTexts(holder, field, v):
			out.staying = append(out.staying, strings.Join(found.keys, ", "))
			return true
		}
		out.hasRemoved = true
		out.texts = append(out.texts, found.keys...)
		return keepsPlace
	})

	for _, cell := range declaration.DropWords(d.Body, func(c declaration.Cell) bool { return s.Column.IsHeadOf(c.Head) }) {
		out.hasRemoved = true
		out.texts = append(out.texts, cell.Value)
	}
	gone := slices.DeleteFunc(slices.Clone(details.Heads()), func(head string) bool { return !s.Column.IsHeadOf(head) })
	for _, head := range gone {
		out.hasRemoved = true
		out.texts = append(out.texts, details.Column(head)...)
	}
	if !out.hasRemoved {
		return out, nil
	}

	s.removeCopies(r, out)
	if err := putTogether(r, d, details, gone); err != nil {
		return nil, fmt.Errorf("%s: %w", r.ID(), err)
	}
	return out, nil
}

// takeApart returns the details of a revision's places. If the column fills a field of the places, it also brings
// them from their files into the draft's body.
func (s *columnSearch) takeApart(r *Revision, d *draft.Draft, filled []importer.FilledField) (*importer.Details, error) {
	fillsSites := slices.ContainsFunc(filled, importer.FilledField.IsOfSites)
	if !fillsSites && !slices.ContainsFunc(r.Body.GetAttachments(), declaration.IsDetails) {
		return nil, nil
	}
	listed, err := places.Read(r.Body, s.files.get)
	if err != nil {
		return nil, err
	}

	if fillsSites && listed.From != nil {
		d.Body.Attachments = slices.DeleteFunc(d.Body.Attachments, func(a *declarationv1.Attachment) bool {
			return slices.ContainsFunc(listed.From, func(list *declarationv1.Attachment) bool { return proto.Equal(a, list) })
		})
		d.Body.GetDeployment().Sites = proto.CloneOf(&declarationv1.Deployment{Sites: listed.Sites}).GetSites()
	}
	return importer.ReadDetails(r.Body, s.files.get, listed.Sites)
}

// putTogether gives a live record's draft its details without some columns, and puts a long list back into files.
func putTogether(r *Revision, d *draft.Draft, details *importer.Details, gone []string) error {
	if !r.IsLive {
		return nil
	}
	stem := plainNickname(r.Statement)
	if len(gone) > 0 {
		d.Body.Attachments = slices.DeleteFunc(d.Body.Attachments, declaration.IsDetails)
		if _, err := details.Without(gone).Put(d, stem); err != nil {
			return err
		}
	}

	sites := d.Body.GetDeployment().GetSites()
	if len(sites) == len(r.Body.GetDeployment().GetSites()) {
		return nil
	}
	_, err := places.Put(d, stem, sites)
	return err
}

// removeCopies takes out what an import has made of the column outside its fields.
func (s *columnSearch) removeCopies(r *Revision, out *removal) {
	body := out.Draft.Body
	fills := func(fields ...mapping.Field) bool {
		return slices.ContainsFunc(s.Column.Uses, func(use update.Use) bool { return slices.Contains(fields, use.To) })
	}
	if fills(mapping.Recipients) {
		body.Attachments = slices.DeleteFunc(body.Attachments, importer.IsListOfRecipients)
	}

	isInNickname := func(text string) bool {
		return strings.Contains(letters(body.GetNickname()), cmp.Or(letters(text), " "))
	}
	if fills(mapping.Accountable, mapping.Office) && slices.ContainsFunc(out.texts, isInNickname) {
		body.Nickname = new(plainNickname(r.Statement))
	}
}

func isFreeText(field protoreflect.FieldDescriptor) bool {
	if field.Message() != nil {
		return field.Message().Name() == "LocalizedText"
	}
	format := declaration.RulesOf(field).GetFormat()
	isFree := format == declarationv1.Format_FORMAT_UNSPECIFIED || format == declarationv1.Format_FORMAT_PROSE
	return declaration.IsText(field) && isFree && field.Name() != "code" && !field.IsList()
}

// markTexts puts the mark in place of each free text of a value, and reports whether it has any.
func markTexts(holder protoreflect.Message, field protoreflect.FieldDescriptor, v protoreflect.Value) (hasMarked bool) {
	if field.Message() == nil {
		if isFreeText(field) {
			holder.Set(field, protoreflect.ValueOfString(declaration.Omitted))
		}
		return isFreeText(field)
	}

	declaration.KeepValues(v.Message(), func(inner protoreflect.FieldDescriptor, item protoreflect.Value) bool {
		hasMarked = markTexts(v.Message(), inner, item) || hasMarked
		return true
	})
	return hasMarked
}
