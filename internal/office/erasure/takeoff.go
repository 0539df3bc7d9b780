package erasure

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file deals with the parts of a kept record that are no free texts: its files, links and mail addresses.

// ErrNoContact means that the only contact of a data use has the words, and that the order has no other.
var ErrNoContact = errors.New("people need somebody to ask about their data, and its only contact has these words; " +
	"write your office's mailbox under contact in cityproof.yaml")

// omitInFiles rewrites the attached texts in UTF-8 that have a phrase, and takes all other such files off the record.
func (o *Omission) omitInFiles(phrase *regexp.Regexp) error {
	if o.Of.filesErr != nil {
		return o.Of.filesErr
	}

	d := o.Draft
	d.Body = declaration.Joined(d.Body)

	sought := name{whole: phrase}
	for _, a := range declaration.Files(d.Body) {
		file := o.Of.files[string(a.GetSha256())]
		for _, text := range file.texts {
			_, _, longer := withoutPhrase(text, phrase)
			o.Longer = append(o.Longer, longer...)
		}
		if !sought.isWholeIn(file.texts...) {
			continue
		}

		content, count := textWithout(file.content, phrase)
		isClean := count > 0 && len(content) <= declaration.MaxFile
		table.Texts(content, func(text string) { isClean = isClean && !sought.isWholeIn(text) })
		if !isClean {
			o.takeOff(a, a.GetTitle())
			continue
		}

		sum, size := sha256.Sum256(content), uint32(len(content)) //nolint:gosec // checked above
		a.Sha256 = sum[:]
		a.Size = &size
		d.Files = append(d.Files, draft.File{Name: fmt.Sprintf("%.8x", sum), SHA256: sum, Size: size, Content: content})
		o.Texts = append(o.Texts, fmt.Sprintf("%s: %d × %s", a.GetTitle(), count, declaration.Omitted))
	}

	read := func(name string) ([]byte, error) {
		return d.Files[slices.IndexFunc(d.Files, func(f draft.File) bool { return f.Name == name })].Content, nil
	}
	return d.Split(read, o.Of.Body)
}

// takeOff removes an attachment, and lists it under a name.
func (o *Omission) takeOff(a *declarationv1.Attachment, listedAs string) {
	body := o.Draft.Body
	body.Attachments = slices.DeleteFunc(body.Attachments, func(other *declarationv1.Attachment) bool { return other == a })
	if body.GetAssessment().GetReport() == a {
		body.GetAssessment().Report = nil
	}
	o.TakenOff = append(o.TakenOff, listedAs)
}

// takeOffAddresses removes the links and contacts that have a phrase. An attachment that is only such a link goes
// with it. contact stands in where a data use would be left without any, which rule V-20 refuses.
func (o *Omission) takeOffAddresses(phrase *regexp.Regexp, contact string) error {
	body, sought := o.Draft.Body, name{whole: phrase}
	for _, a := range slices.Clone(declaration.Attachments(body)) {
		if a.Sha256 == nil && sought.isWholeIn(a.GetUrl()) {
			o.takeOff(a, a.GetUrl())
		}
	}

	rights := body.GetDataUse().GetRights()
	hasContact := func(r *declarationv1.Right) bool { return r.Contact != nil }
	hadContact := slices.ContainsFunc(rights, hasContact)
	o.takeOffAddressesIn(body.ProtoReflect(), sought)

	isPersonal := body.GetDataUse().GetIdentifiability() >= declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS
	needsContact := hadContact && isPersonal && !o.Draft.Provenance.Imported()
	if !needsContact || slices.ContainsFunc(rights, hasContact) {
		return nil
	}
	if contact == "" || sought.isWholeIn(contact) {
		return ErrNoContact
	}
	for _, r := range rights {
		r.Contact = &contact
	}
	o.Texts = append(o.Texts, "contact: "+contact)
	return nil
}

func (o *Omission) takeOffAddressesIn(m protoreflect.Message, sought name) {
	declaration.KeepValues(m, func(field protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		if field.Message() != nil {
			o.takeOffAddressesIn(value.Message(), sought)
			return true
		}

		format := declaration.RulesOf(field).GetFormat()
		isAddress := format == declarationv1.Format_FORMAT_URL || format == declarationv1.Format_FORMAT_CONTACT
		if !isAddress || !sought.isWholeIn(value.String()) {
			return true
		}
		o.TakenOff = append(o.TakenOff, value.String())
		return false
	})
}
