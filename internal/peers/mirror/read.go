package mirror

import (
	"crypto/sha256"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// read is an entry with what it commits to. Its signatures are not checked: the city can add a key later, so every
// statement needs its files.
type read struct {
	index     uint64
	entry     []byte
	statement *declaration.Statement
	anchor    *mirrorstore.Anchor
	files     []entry.File

	got         []byte // the first file, if the source gave it
	erases      *declaration.Erasure
	attachments [][sha256.Size]byte
}

// parseEntry parses an entry. A malformed one is stored all the same.
func (f *follower) parseEntry(index uint64, b []byte) read {
	r := read{index: index, entry: b}
	e, err := entry.Parse(b)
	if err != nil {
		return r
	}
	if r.files = e.Files; e.Signed != nil {
		r.statement = e.Signed.Statement
	}
	if e.Kind == entry.Anchor && f.known.AnchoredAt != nil && e.Head.Size <= index {
		if at, err := f.known.AnchoredAt(b); err == nil && at > 0 {
			r.anchor = &mirrorstore.Anchor{Size: e.Head.Size, Time: uint64(at)}
		}
	}
	return r
}

// readBody finds the attachments and the erasure in a body of any schema.
func (r *read) readBody() {
	body, err := declaration.PeekBody(r.got)
	if err != nil || r.statement == nil {
		return
	}
	r.attachments = attachments(body)
	if e := r.statement.Erasure(body); e != nil && r.statement.CheckChain(nil) == nil {
		if _, _, err := r.statement.ReadBody(r.got); err == nil { // An audit must accept the notice too.
			r.erases = e
		}
	}
}

func attachments(body *declarationv1.Body) (out [][sha256.Size]byte) {
	for _, at := range publication.Attachments(body) {
		if sum := at.Attachment.GetSha256(); len(sum) == sha256.Size && len(out) < maxAttachments {
			out = append(out, [sha256.Size]byte(sum))
		}
	}
	return out
}

// addFiles adds the entry's files to a chunk, with what they say. seen holds the files that the chunk has.
func (r *read) addFiles(c *mirrorstore.Chunk, seen map[[sha256.Size]byte]bool) {
	sum := sha256.Sum256(r.got)
	for _, file := range r.files {
		if r.got == nil || file.Sum != sum {
			c.Absent = append(c.Absent, mirrorstore.Absent{Index: r.index, Sum: file.Sum})
		} else if !seen[sum] {
			c.Files, seen[sum] = append(c.Files, r.got), true
		}
	}
	for _, attachment := range r.attachments {
		c.Uses = append(c.Uses, mirrorstore.Use{Attachment: attachment, Body: sum, Index: r.index})
	}
	if r.erases != nil {
		c.Notices = append(c.Notices, mirrorstore.Notice{Erasure: *r.erases, Index: r.index, Subject: r.statement.Subject.Number, Reason: sum})
	}
}
