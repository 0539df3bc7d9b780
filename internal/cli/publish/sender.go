package publish

import (
	"context"
	"crypto/sha256"
	"path/filepath"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Sender publishes the records that a command of another package composes.
type Sender struct {
	p     publisher
	files map[*declarationv1.Body][]draft.File
}

// Flags adds the flags of publish to cmd.
func (s *Sender) Flags(cmd *cobra.Command) { s.p.flags(cmd) }

// RootFile returns the value of --root.
func (s *Sender) RootFile() string { return s.p.Root }

// Open reads the key and connects to the user's node. It returns the id of that member. The caller must call Close if it succeeds.
func (s *Sender) Open(ctx context.Context, a *app.App) (member string, err error) {
	if s.p.ws, err = app.FindWorkspace(s.p.Workspace, "."); err != nil {
		return "", err
	}
	if err := s.p.connect(ctx, a); err != nil {
		return "", err
	}
	return s.p.client.Known().City, nil
}

// Close ends the connection.
func (s *Sender) Close() { s.p.client.Close() }

// Text returns words of the user, which are in the workspace's language.
func (s *Sender) Text(words string) *declarationv1.LocalizedText { return text(s.p.ws, words) }

// Attach saves a plain text in dir, and makes it an attachment of a body that is then passed to Send with that dir.
func (s *Sender) Attach(dir, name string, text []byte, b *declarationv1.Body) error {
	file := draft.File{Name: name, SHA256: sha256.Sum256(text), Size: uint32(len(text))} //nolint:gosec // the node refuses a wrong size
	b.Attachments = append(b.Attachments, &declarationv1.Attachment{Title: &name, Sha256: file.SHA256[:], MediaType: new("text/plain"), Size: &file.Size})
	if s.files == nil {
		s.files = map[*declarationv1.Body][]draft.File{}
	}
	s.files[b] = append(s.files[b], file)
	return app.WriteFile(filepath.Join(dir, name), text)
}

// Send publishes new records, all or none. Their receipts are saved in dir, under the verb and the name.
func (s *Sender) Send(ctx context.Context, a *app.App, dir, verb, name string, bodies ...*declarationv1.Body) error {
	var sources []*source
	for _, b := range bodies {
		if b.Language == nil {
			b.Language = new(languageOf(s.p.ws))
		}
		one := oneDraft(dir, verb, name, &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: b, Files: s.files[b]})
		if sources == nil {
			sources = one
		} else {
			sources[0].drafts = append(sources[0].drafts, one[0].drafts...)
		}
	}
	return s.p.publish(ctx, a, sources)
}
