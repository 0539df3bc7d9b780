package check

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// saveAttachments fetches a verified record's attachments, checks their hashes and sizes, and saves them. It names
// each file by its hash, because titles are untrusted. It joins a file that is stored in parts.
func saveAttachments(ctx context.Context, a *app.App, c records, rec *client.Record, dir string, say func(string, ...any)) error {
	get, err := c.Attachments(ctx)
	if err != nil {
		return err
	}
	saved := 0
	for _, at := range publication.Attachments(declaration.Joined(rec.Body)) {
		sum := at.Attachment.GetSha256()
		if len(sum) != sha256.Size {
			a.Note("%s %q is only an address: %s", at.Field, term.Line(at.Attachment.GetTitle()), term.Line(at.Attachment.GetUrl()))
			continue
		}
		data, err := wholeFile(get, rec.Body, at.Attachment)
		if errors.Is(err, declaration.ErrNotAsDeclared) {
			return app.Refused(fmt.Errorf("%s: %w", at.Field, err), "the record contradicts its own hash: tell the city")
		}
		if err != nil {
			return err
		}
		if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // what is published is no secret
			return err
		}
		path := filepath.Join(dir, fmt.Sprintf("%x%s", sum[:8], declaration.Extension(at.Attachment)))
		if err := app.WriteFile(path, data); err != nil {
			return err
		}
		saved++
		say("Saved %s: %q, %d bytes, SHA-256 as the record says", path, term.Line(at.Attachment.GetTitle()), len(data))
	}
	if saved == 0 {
		say("The record names no files.")
	}
	return nil
}

// wholeFile returns the bytes of an attachment of declaration.Joined(body).
func wholeFile(get declaration.Getter, body *declarationv1.Body, a *declarationv1.Attachment) ([]byte, error) {
	parts := declaration.Parts(body, a.GetSha256())
	if parts == nil {
		return get.Fetch(a)
	}
	var whole bytes.Buffer
	err := get.Join(&whole, parts)
	return whole.Bytes(), err
}
