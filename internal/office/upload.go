package office

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"path"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// upload sends the files that the drafts name and the node doesn't have.
func (o *Office) upload(ctx context.Context, p *Part) error {
	return p.eachFile(func(data []byte) error { return o.uploadFile(ctx, data) })
}

func (o *Office) uploadFile(ctx context.Context, data []byte) error {
	for _, piece := range draft.Pieces(data) {
		size := uint32(len(piece)) //nolint:gosec // at most declaration.MaxAttachment
		if _, err := o.Node.UploadAttachment(ctx, bytes.NewReader(piece), size, sha256.Sum256(piece), o.Key.Signer()); err != nil {
			return err
		}
	}
	return nil
}

// isDroppedDetails reports whether a file has the details of places that were since withheld or corrected.
func isDroppedDetails(d *draft.Draft, f draft.File) bool {
	if !strings.HasSuffix(f.Name, importer.DetailsSuffix) {
		return false
	}
	signed := declaration.Attachments(declaration.Joined(withholding.Preview(d.Body)))
	return !slices.ContainsFunc(signed, func(a *declarationv1.Attachment) bool { return bytes.Equal(a.GetSha256(), f.SHA256[:]) })
}

// eachFile reads the files that the drafts name, and refuses one that must not be published.
func (p *Part) eachFile(use func([]byte) error) error {
	for _, d := range p.Unsigned {
		for _, f := range d.Files {
			if isDroppedDetails(d, f) {
				continue
			}
			data, err := p.Folder.Content(f)
			if err != nil {
				return fmt.Errorf("reading attachment: %w", err)
			}
			name := strings.Join(strings.Fields(f.Name), " ") // A line break could pass for another message.
			if slices.Contains([]string{".secret", ".key", ".pending", path.Ext(filing.NamesFile)}, strings.ToLower(path.Ext(f.Name))) || withholding.MayBePrivate(data) {
				return refusal(fmt.Errorf("%s would be published as an attachment, and holds a key, a withheld value or names of persons", name),
					"nothing was signed; find out who wrote "+p.File)
			}
			if len(data) != int(f.Size) || sha256.Sum256(data) != f.SHA256 {
				return fmt.Errorf("uploading attachment %s: the file has changed since it was hashed", name)
			}
			if err := use(data); err != nil {
				return err
			}
		}
	}
	return nil
}
