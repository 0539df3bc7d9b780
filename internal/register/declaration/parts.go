package declaration

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// MaxFile is the size in bytes of the largest file that can be attached. One of more than
// MaxAttachment is stored in parts.
const MaxFile = 50 << 20

// Attachments returns the attachments beside the record, and then an assessment's report.
func Attachments(body *declarationv1.Body) []*declarationv1.Attachment {
	all := slices.Clip(body.GetAttachments())
	if report := body.GetAssessment().GetReport(); report != nil {
		return append(all, report)
	}
	return all
}

// PartSuffix ends the title of a part. It tells readers whose program knows no parts that they
// have only a piece.
func PartSuffix(p *declarationv1.Part) string {
	return fmt.Sprintf(" (%d/%d)", p.GetNumber(), p.GetParts())
}

// Parts returns the parts of the file with a SHA-256 in their order. It returns nil unless the body
// has each of them once, with a hash and a size.
func Parts(body *declarationv1.Body, whole []byte) []*declarationv1.Attachment {
	var parts []*declarationv1.Attachment
	for _, a := range Attachments(body) {
		if len(whole) == sha256.Size && bytes.Equal(a.GetPart().GetSha256(), whole) {
			parts = append(parts, a)
		}
	}
	slices.SortFunc(parts, func(a, b *declarationv1.Attachment) int {
		return cmp.Compare(a.GetPart().GetNumber(), b.GetPart().GetNumber())
	})
	const most = 20 // the limit of Part.parts
	for i, a := range parts {
		inPlace := int(a.GetPart().GetNumber()) == i+1 && int(a.GetPart().GetParts()) == len(parts) && len(parts) > 1
		stored := len(a.GetSha256()) == sha256.Size && a.GetSize() > 0 && a.GetSize() <= MaxAttachment
		if !inPlace || !stored || i >= most {
			return nil
		}
	}
	return parts
}

// Joined returns the body as its readers should see it: a file in parts is one attachment, which
// stands where its first part stood and has the hash and the size of the whole. A body without
// parts is returned itself.
func Joined(body *declarationv1.Body) *declarationv1.Body {
	const most = 21 // attachments and a report; a body with more is invalid, and costly to join
	all := Attachments(body)
	if len(all) > most || !slices.ContainsFunc(all, func(a *declarationv1.Attachment) bool { return a.GetPart() != nil }) {
		return body
	}
	out := proto.CloneOf(body)
	out.Attachments = slices.DeleteFunc(out.Attachments, func(a *declarationv1.Attachment) bool {
		return a.GetPart().GetNumber() > 1 && Parts(body, a.GetPart().GetSha256()) != nil
	})
	for _, a := range Attachments(out) {
		parts := Parts(body, a.GetPart().GetSha256())
		if parts == nil || a.GetPart().GetNumber() != 1 {
			continue
		}
		var size uint32
		for _, p := range parts {
			size += p.GetSize()
		}
		a.Title = proto.String(strings.TrimSuffix(a.GetTitle(), PartSuffix(a.GetPart())))
		a.Sha256 = a.GetPart().GetSha256()
		a.Size = &size
		a.Part = nil
	}
	return out
}

// ErrNotAsDeclared means that a file contradicts the hash or the size that its record gives.
var ErrNotAsDeclared = errors.New("the file is not as the record declares it")

// Getter returns the stored attachment with a SHA-256.
type Getter func(sum [sha256.Size]byte) ([]byte, error)

// Fetch returns the bytes of one stored attachment, checked against its hash and its size.
func (get Getter) Fetch(a *declarationv1.Attachment) ([]byte, error) {
	if len(a.GetSha256()) != sha256.Size {
		return nil, fmt.Errorf("%w: it has no hash", ErrNotAsDeclared)
	}
	sum := [sha256.Size]byte(a.GetSha256())
	data, err := get(sum)
	switch {
	case err != nil:
		return nil, err
	case sha256.Sum256(data) != sum:
		return nil, fmt.Errorf("the bytes that came for attachment %x have another hash", sum)
	case a.Size != nil && int(a.GetSize()) != len(data):
		return nil, fmt.Errorf("%w: it has %d bytes, the record says %d", ErrNotAsDeclared, len(data), a.GetSize())
	}
	return data, nil
}

// Join writes the file that parts make, holding one part at a time. parts come from Parts. The hash
// of the whole is checked last, so what was written counts only if the error is nil.
func (get Getter) Join(w io.Writer, parts []*declarationv1.Attachment) error {
	whole := sha256.New()
	for _, a := range parts {
		data, err := get.Fetch(a)
		if err != nil {
			return fmt.Errorf("part %d of %d: %w", a.GetPart().GetNumber(), len(parts), err)
		}
		if _, err := io.MultiWriter(whole, w).Write(data); err != nil {
			return err
		}
	}
	if len(parts) == 0 || !bytes.Equal(whole.Sum(nil), parts[0].GetPart().GetSha256()) {
		return fmt.Errorf("%w: its parts together have another hash", ErrNotAsDeclared)
	}
	return nil
}

// Extension returns the ending for the name of a downloaded attachment. Types outside a fixed list
// get none, so that no file looks executable.
func Extension(a *declarationv1.Attachment) string {
	media, _, _ := strings.Cut(strings.ToLower(a.GetMediaType()), ";")
	const office = "application/vnd.openxmlformats-officedocument."
	const open = "application/vnd.oasis.opendocument."
	return map[string]string{
		"application/pdf": ".pdf", "text/plain": ".txt", "text/csv": ".csv", "application/json": ".json",
		"application/geo+json": ".geojson", "image/png": ".png", "image/jpeg": ".jpg", "application/zip": ".zip",
		office + "wordprocessingml.document": ".docx", office + "spreadsheetml.sheet": ".xlsx",
		open + "text": ".odt", open + "spreadsheet": ".ods",
	}[strings.TrimSpace(media)]
}
