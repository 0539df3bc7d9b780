package office

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/robustio"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// fewRecords is the most receipts that are saved beside their file rather than in a folder.
const fewRecords = 20

// receiptOf returns NAME.receipt for a file's first record. The others' go beside it as
// NAME.RECORD.receipt, or, where there are many, into NAME.receipts/.
func (p *Part) receiptOf(r pendingItem, s declaration.Subject) string {
	switch {
	case r.Draft == 1:
		return p.ReceiptFile()
	case p.signed.Total > fewRecords:
		return filepath.Join(p.Name+".receipts", fmt.Sprintf("%s-%d.receipt", s.Kind.Prefix(), s.Number))
	}
	return p.Name + "." + r.Name + ".receipt"
}

// saveAll writes the receipts of a part's open records.
func (r *Receipts) saveAll(p *Part, placed []client.Placed) (err error) {
	atOnce := 100
	if p.signed.Total <= fewRecords { // Two of those may have the same name.
		atOnce = 1
	}
	for i := 0; i < len(placed) && err == nil; i += atOnce {
		err = r.save(p, p.signed.Records[p.signed.Done+i:], placed[i:min(i+atOnce, len(placed))])
	}
	return err
}

func (r *Receipts) save(p *Part, records []pendingItem, placed []client.Placed) (err error) {
	paths, contents := make([]string, len(placed)), make([][]byte, len(placed))
	for i, pl := range placed {
		paths[i] = p.receiptOf(records[i], pl.Statement.Subject)
		if contents[i], err = pl.Receipt().Format(); err == nil {
			err = r.setAside(p.Source, paths[i], pl.Envelope)
		}
		if dir := filepath.Dir(paths[i]); err == nil && (i == 0 || dir != filepath.Dir(paths[i-1])) {
			err = os.MkdirAll(dir, 0o755) //nolint:gosec // receipts are made to be handed on
		}
		if err != nil {
			return err
		}
	}
	n, err := durable.ReplaceAll(paths, publicFile, func(i int, w io.Writer) error {
		_, err := w.Write(contents[i])
		return err
	})
	for i, pl := range placed[:n] {
		if len(r.Files) == 0 || pl.Index < r.First {
			r.First = pl.Index
		}
		r.Last = max(r.Last, pl.Index)
		r.Files = append(r.Files, paths[i])
		r.Places = append(r.Places, Place{pl.Statement.Subject, pl.Index})
	}
	return err
}

// setAside renames the receipt of another statement from X.receipt to X.entry-17.receipt. The newer
// one gets the plain name, because scripts and later runs look for it there.
func (r *Receipts) setAside(s *Source, path string, statement []byte) error {
	holds := func(file string, want []byte) bool {
		got, err := readReceipt(s, file)
		return err == nil && bytes.Equal(got.Statement, want)
	}
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || holds(path, statement) {
		return nil
	}
	label, former := "earlier", []byte(nil) // A later release may have written one that can't be read.
	if old, err := readReceipt(s, path); err == nil {
		label, former = fmt.Sprint("entry-", old.Proof.Index), old.Statement
	}
	stem := strings.TrimSuffix(path, "receipt") + label
	aside := stem + ".receipt"
	for n := 2; exists(aside) && !holds(aside, former); n++ { // Another log has the same indexes.
		aside = fmt.Sprintf("%s-%d.receipt", stem, n)
	}
	if err := robustio.Rename(path, aside); err != nil {
		return err
	}
	if i := slices.Index(r.Files, path); i >= 0 {
		r.Files[i] = aside
	}
	return nil
}

func writePublic(path string, b []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { //nolint:gosec // receipts are made to be handed on
		return err
	}
	return durable.WriteFile(path, b, publicFile)
}

// entriesFile holds a JSON list with the index of each record of a source that went in several
// batches, because the log may have them in another order. null stands for an unknown index.
func (s *Source) entriesFile() string { return filepath.Join(s.Name+".receipts", ".entries") }

func (p *Part) writeEntries() error {
	if p.signed.Version != pendingInBatches {
		return nil
	}
	entries := make([]*uint64, len(p.Drafts))
	for _, r := range p.signed.Records {
		if r.Draft > 0 && r.Draft <= len(entries) {
			entries[r.Draft-1] = r.Entry
		}
	}
	b, err := json.Marshal(entries)
	if err != nil {
		return err
	}
	return writePublic(p.entriesFile(), b)
}

// readEntries returns nil if there is no list, or if it is about another publication than the one
// with a first record.
func (s *Source) readEntries(first uint64) (entries []*uint64) {
	b, err := userfile.ReadText(s.entriesFile(), draft.MaxSource)
	if err != nil || json.Unmarshal(b, &entries) != nil || len(entries) == 0 || entries[0] != nil && *entries[0] != first {
		return nil
	}
	return entries
}
