package draft

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Attach makes a, which must be an attachment in d.Body and have its title, name the file that lies
// beside the draft under a name. A file of more than 10 MiB becomes several attachments, and the
// parts of a file that a named before are removed. The error names the limit of 50 MiB.
func (d *Draft) Attach(a *declarationv1.Attachment, name string, content []byte) error {
	if err := d.NameFile(a, name, content); err != nil {
		return err
	}
	d.DropLooseParts()
	return d.Split(func(other string) ([]byte, error) {
		if other != name {
			return nil, fmt.Errorf("%s is not split into parts yet", other)
		}
		return content, nil
	}, nil)
}

// DropLooseParts removes the later parts of each file whose first part is gone. Call it after taking an
// attachment out of a body that is split already.
func (d *Draft) DropLooseParts() {
	begun := map[string]bool{}
	for _, a := range declaration.Attachments(d.Body) {
		if a.GetPart().GetNumber() == 1 {
			begun[string(a.GetPart().GetSha256())] = true
		}
	}
	d.Body.Attachments = slices.DeleteFunc(d.Body.Attachments, func(a *declarationv1.Attachment) bool {
		return a.GetPart() != nil && !begun[string(a.GetPart().GetSha256())]
	})
}

// NameFile is the first half of Attach, for an attachment that is not in the body yet. Call Split
// when the body is complete.
func (d *Draft) NameFile(a *declarationv1.Attachment, name string, content []byte) error {
	if len(content) > declaration.MaxFile {
		return fmt.Errorf("%s has %d bytes, and the limit of an attached file is %d MiB", name, len(content), declaration.MaxFile>>20)
	}
	f := File{Name: name, SHA256: sha256.Sum256(content), Size: uint32(len(content))} //nolint:gosec // bounded above
	a.Sha256 = f.SHA256[:]
	a.Size = &f.Size
	a.Part = nil
	if !slices.ContainsFunc(d.Files, func(other File) bool { return other.Name == name && other.SHA256 == f.SHA256 }) {
		d.Files = append(d.Files, f)
	}
	return nil
}

// Pieces returns a file's bytes as a node stores them: whole, or in parts of 10 MiB.
func Pieces(content []byte) [][]byte {
	return slices.Collect(slices.Chunk(content, declaration.MaxAttachment))
}

// Split replaces each attachment of more than 10 MiB with its parts, because mirrors copy nothing
// larger. It undoes declaration.Joined. The file is one of d.Files, which read returns, or one that
// the body earlier has in parts. earlier may be nil.
func (d *Draft) Split(read func(name string) ([]byte, error), earlier *declarationv1.Body) error {
	all := declaration.Attachments(d.Body)
	var kept []*declarationv1.Attachment
	for i, a := range all {
		rest, err := d.splitOne(a, read, earlier)
		if err != nil {
			return err
		}
		if i < len(d.Body.GetAttachments()) { // The first part of a report stays in its own field.
			kept = append(kept, a)
		}
		kept = append(kept, rest...)
	}
	if len(all) > 0 {
		d.Body.Attachments = kept
	}
	return nil
}

// splitOne turns a into the first part of its file if that is too large, and returns the other parts.
func (d *Draft) splitOne(a *declarationv1.Attachment, read func(string) ([]byte, error), earlier *declarationv1.Body) ([]*declarationv1.Attachment, error) {
	whole := a.GetSha256()
	stored := declaration.Parts(earlier, whole)
	i := slices.IndexFunc(d.Files, func(f File) bool { return f.Size > declaration.MaxAttachment && bytes.Equal(f.SHA256[:], whole) })
	if stored == nil && i >= 0 {
		content, err := read(d.Files[i].Name)
		if err != nil {
			return nil, err
		}
		if sha256.Sum256(content) != d.Files[i].SHA256 {
			return nil, fmt.Errorf("%s does not have the SHA-256 that the draft gives", d.Files[i].Name)
		}
		for _, piece := range Pieces(content) {
			sum := sha256.Sum256(piece)
			stored = append(stored, &declarationv1.Attachment{Sha256: sum[:], Size: new(uint32(len(piece)))}) //nolint:gosec // at most 10 MiB
		}
	}
	if len(stored) < 2 {
		return nil, nil
	}
	title := a.GetTitle()
	parts := []*declarationv1.Attachment{a}
	for n, s := range stored {
		if n > 0 {
			parts = append(parts, &declarationv1.Attachment{MediaType: a.MediaType})
		}
		p := parts[n]
		p.Part = &declarationv1.Part{Number: new(uint32(n + 1)), Parts: new(uint32(len(stored))), Sha256: whole} //nolint:gosec // a few
		p.Title = proto.String(title + declaration.PartSuffix(p.GetPart()))
		p.Sha256, p.Size = s.GetSha256(), s.Size
	}
	return parts[1:], nil
}
