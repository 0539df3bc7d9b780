package describe

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// AttachmentLink leads to a file of a revision, as that revision's page does. A file in parts must
// be given as a whole; see declaration.Joined.
func AttachmentLink(rd *Reader, r *index.Record, file *declarationv1.Attachment) words.Link {
	d := &detailer{Reader: rd, of: r}
	to := d.message(file.ProtoReflect()).Link
	to.Text = words.Shorten(to.Text, words.NameChars)
	return to
}
