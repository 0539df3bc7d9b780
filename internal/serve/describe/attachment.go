package describe

import (
	"crypto/sha256"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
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

// attachmentAddress returns where a revision's attachment is served, or "". One in parts must be joined.
func attachmentAddress(rd *Reader, r *index.Record, a *declarationv1.Attachment) string {
	if len(a.GetSha256()) == 0 {
		return WebAddress(a.GetUrl())
	}
	parts := declaration.Parts(r.Body, a.GetSha256())
	stored := parts
	if parts == nil {
		stored = []*declarationv1.Attachment{a}
	}
	switch log := logAddress(rd, r.City, stored); {
	case log == "":
		return WebAddress(a.GetUrl())
	case parts != nil && !rd.Archived: // An archive holds it joined.
		return fmt.Sprintf("%s/files/%x/%x", log, r.BodySHA256, a.GetSha256())
	case rd.Archived:
		return fmt.Sprintf("%s/attachments/%x", log, a.GetSha256())
	default: // The body gives the file its name.
		return fmt.Sprintf("%s/attachments/%x?body=%x", log, a.GetSha256(), r.BodySHA256)
	}
}

// logAddress returns where some files of a member's log are served, or "" if that is unknown. The
// site's own copy comes before the member's server, which may have stopped.
func logAddress(rd *Reader, city string, files []*declarationv1.Attachment) string {
	if city == rd.Register.City {
		return rd.File("/log")
	}
	m := rd.Members[city]
	isLacking := func(a *declarationv1.Attachment) bool {
		return len(a.GetSha256()) != sha256.Size || !rd.Mirrors(m.Origin, [sha256.Size]byte(a.GetSha256()))
	}
	if rd.Archived || rd.Mirrors != nil && !slices.ContainsFunc(files, isLacking) {
		return client.MirrorURL(rd.Base, m.Origin)
	}
	if node := WebAddress(m.URL); node != "" {
		return node + "/log"
	}
	return ""
}
