package check

import (
	"context"
	"crypto/sha256"
	"fmt"
	"mime"
	"os"
	"path/filepath"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// saveAttachments fetches a verified record's attachments, checks their hashes and sizes, and saves them. It names
// each file by its hash, because titles are untrusted.
func saveAttachments(ctx context.Context, a *app.App, c *client.Client, rec *client.Record, dir string) error {
	files, err := c.Files()
	if err != nil {
		return err
	}
	saved := 0
	for _, at := range publication.Attachments(rec.Body) {
		sum := at.Attachment.GetSha256()
		if len(sum) != sha256.Size {
			a.Note("%s %q is only an address: %s", at.Field, term.Line(at.Attachment.GetTitle()), term.Line(at.Attachment.GetUrl()))
			continue
		}
		data, err := files.Attachment(ctx, [sha256.Size]byte(sum))
		if err != nil {
			return err
		}
		if at.Attachment.Size != nil && int(at.Attachment.GetSize()) != len(data) {
			return app.Refused(fmt.Errorf("%s has %d bytes, the record says %d", at.Field, len(data), at.Attachment.GetSize()),
				"the record contradicts its own hash: tell the city")
		}
		if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // what is published is no secret
			return err
		}
		path := filepath.Join(dir, fmt.Sprintf("%x%s", sum[:8], extension(at.Attachment)))
		if err := app.WriteFile(path, data); err != nil {
			return err
		}
		saved++
		a.Say("Saved %s: %q, %d bytes, SHA-256 as the record says", path, term.Line(at.Attachment.GetTitle()), len(data))
	}
	if saved == 0 {
		a.Say("The record names no files.")
	}
	return nil
}

// extension returns the file extension for an attachment's media type. Types outside a fixed list get none, so no
// file looks executable.
func extension(at *declarationv1.Attachment) string {
	media, _, err := mime.ParseMediaType(at.GetMediaType())
	if err != nil {
		return ""
	}
	return map[string]string{
		"application/pdf": ".pdf", "text/plain": ".txt", "text/csv": ".csv", "application/json": ".json",
		"application/geo+json": ".geojson", "image/png": ".png", "image/jpeg": ".jpg",
	}[media]
}
