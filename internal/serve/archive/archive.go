package archive

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// Writer writes one archive. Call AddAlliance or AddTrust, then AddLog for each log, and then AddSite.
type Writer struct {
	Summary
	// Gaps say what the archive lacks, up to maxGaps.
	Gaps []error

	folder *os.Root
	index  *index.Index
	root   *root.Root // nil for a lone city
	roster *roster.Roster
	dirs   map[string]string // the folder of each member's log
}

// Summary counts what an archive holds.
type Summary struct {
	Logs     int `json:"logs"` // without the registry
	Receipts int `json:"receipts"`
	Pages    int `json:"pages"`
}

const maxGaps = 20

// NewWriter returns a Writer of the register in x. The folder must be empty, and stays the caller's.
func NewWriter(folder *os.Root, x *index.Index) *Writer {
	return &Writer{folder: folder, index: x, dirs: map[string]string{}}
}

// WriteFile implements web.Folder.
func (w *Writer) WriteFile(name string, data []byte) error {
	if err := w.folder.MkdirAll(path.Dir(name), 0o755); err != nil {
		return err
	}
	return w.folder.WriteFile(name, data, 0o644)
}

// Has implements web.Folder.
func (w *Writer) Has(name string) bool {
	_, err := w.folder.Stat(name)
	return err == nil
}

func (w *Writer) writeFormatted(name string, value interface{ Format() ([]byte, error) }) error {
	b, err := value.Format()
	if err != nil {
		return fmt.Errorf("writing %s: %w", name, err)
	}
	return w.WriteFile(name, b)
}

func (w *Writer) gap(format string, args ...any) {
	if len(w.Gaps) < maxGaps {
		w.Gaps = append(w.Gaps, fmt.Errorf(format, args...))
	}
}

// AddTrust writes the keys of a lone city.
func (w *Writer) AddTrust(t *receipt.Trust) error { return w.writeFormatted("trust.json", t) }

// AddAlliance writes every version of root.json, and the proofs of misbehaviour.
func (w *Writer) AddAlliance(heads *audit.FinalHeads) error {
	for _, v := range heads.Roster.Roots() {
		if err := w.writeFormatted(client.RootPath(v.Version), v); err != nil {
			return err
		}
	}
	w.root, w.roster = heads.Roster.Root(), heads.Roster
	proofs := []client.KnownEvidence{}
	for _, p := range heads.Proofs {
		e, err := evidence.Parse(p.Evidence)
		if err != nil {
			return err
		}
		found, err := e.Verify(heads.Roster.EvidenceKeys())
		if err != nil {
			return err
		}
		proofs = append(proofs, client.KnownEvidence{Key: found.Key(), Evidence: p.Evidence})
	}
	b, err := json.Marshal(map[string]any{"evidence": proofs})
	if err != nil {
		return err
	}
	return errors.Join(w.WriteFile("api/v1/evidence", b), w.writeFormatted(client.RootPath(0), w.root))
}

// AddSite writes the database, and the pages in the given languages. It sets opts.Root.
func (w *Writer) AddSite(ctx context.Context, opts web.Options, languages []string, progress func(done, total uint64)) error {
	const database = "register.sqlite"
	if err := w.WriteFile(database, nil); err != nil { // This makes it readable for the file server.
		return err
	}
	if err := w.index.Export(ctx, "", filepath.Join(w.folder.Name(), database)); err != nil {
		return err
	}
	if w.root != nil {
		opts.Root = func() *root.Root { return w.root }
		opts.Roster = func() *roster.Roster { return w.roster }
	}
	opts.Attachments = func(member string, sum [sha256.Size]byte) ([]byte, error) {
		return w.folder.ReadFile(fmt.Sprintf("%s/attachments/%x%s", w.dirs[member], sum, web.AttachmentSuffix))
	}
	var err error
	w.Pages, err = web.Archive(ctx, w.index, opts, web.ArchiveOptions{
		Folder: w, Languages: languages, Progress: progress,
		Failed: func(address string, err error) { w.gap("the page %s: %w", address, err) },
	})
	return err
}
