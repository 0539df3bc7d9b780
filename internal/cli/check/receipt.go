package check

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func receiptCommand(a *app.App) *cobra.Command {
	var f fetcher
	cmd := &cobra.Command{
		Use:   "receipt SUBJECT|NICKNAME|ENTRY… | --all",
		Short: "Fetch receipts from a city's node, or renew them",
		Long: `Fetches the receipt of a record's newest revision, or of the log entry with a
given number, checks it and saves it for cityproof verify. The receipt of dep/1
is saved as dep-1.receipt, that of its second revision as dep-1.r2.receipt.`,
		Example: "  cityproof receipt dep/1\n  cityproof receipt 17\n  cityproof receipt --all --out receipts",
		Args:    cobra.ArbitraryArgs,
		RunE:    func(cmd *cobra.Command, args []string) error { return f.run(cmd.Context(), a, args) },
	}
	f.Flags(cmd)
	cmd.Flags().StringVar(&f.kind, "kind", "", "only this kind: mem, dep, use, asm, com, svc, not, fin")
	cmd.Flags().BoolVar(&f.all, "all", false, "fetch the receipt of every revision of every record")
	cmd.Flags().StringVarP(&f.out, "out", "o", ".", "`folder` to save the receipts in")
	cmd.AddCommand(renewCommand(a))
	return cmd
}

// fetcher holds the flags of receipt.
type fetcher struct {
	query
	all bool
	out string
}

func (f *fetcher) run(ctx context.Context, a *app.App, names []string) error {
	if f.all == (len(names) > 0) {
		return app.Usage(errors.New("which receipts?"), "either name records or entries, as in cityproof receipt dep/1, or give --all")
	}
	c, kind, err := dialToRead(ctx, a, &f.query)
	if err != nil {
		return f.withMirrors(ctx, a, err, func(copied *copiedRecords) error { return f.fromMirrors(ctx, a, copied, names) })
	}
	defer c.Close()
	if !c.Known().Trusted {
		a.Note("warning: checked against %s", unchecked)
	}
	v, node, err := f.finalSource(ctx, a, c)
	if err != nil {
		return err
	}
	var renewer *connect.Renewer
	if v != nil {
		renewer = a.Session().NewRenewer(v, a.Session().RememberedRegistry(v))
	}
	list := func(each func(*client.Record) error) error { return c.List(ctx, kind, true, each) }
	return f.saveAll(ctx, a, receiptSource{c, kind, list, func(rec *client.Record, path string) ([]byte, error) {
		if v != nil {
			final, _, err := renewer.At(ctx, node, rec.Receipt())
			if err == nil {
				return final, nil
			}
			a.Note("warning: %s is not final: %s", path, term.Line(err.Error()))
		}
		return rec.Receipt().Format()
	}}, names)
}

// receiptSource is where receipts come from.
type receiptSource struct {
	records
	kind declaration.Kind
	// list gives the newest revision of each record, and file the receipt that is to be saved at a path.
	list func(each func(*client.Record) error) error
	file func(rec *client.Record, path string) ([]byte, error)
}

// fromMirrors makes the receipts itself, at the newest final head.
func (f *fetcher) fromMirrors(ctx context.Context, a *app.App, c *copiedRecords, names []string) error {
	kind, err := readKind(f.kind)
	if err != nil {
		return err
	}
	list := func(each func(*client.Record) error) error {
		return c.eachWhere(ctx, kind, func(*index.Record) bool { return true }, each)
	}
	return f.saveAll(ctx, a, receiptSource{c, kind, list, func(rec *client.Record, _ string) ([]byte, error) {
		r, _, err := c.prove(ctx, rec.Envelope, rec.Raw, rec.Index)
		if err != nil {
			return nil, app.Unknown(fmt.Errorf("making the receipt of entry %d: %w", rec.Index, err), "try again in a minute")
		}
		return r.Format()
	}}, names)
}

// saveAll saves the requested receipts.
func (f *fetcher) saveAll(ctx context.Context, a *app.App, from receiptSource, names []string) error {
	if err := os.MkdirAll(f.out, 0o755); err != nil { //nolint:gosec // receipts are public
		return err
	}
	batch := &newReceipts{app: a}
	err := f.each(ctx, from, names, func(rec *client.Record) error {
		path := filepath.Join(f.out, receiptName(rec.Statement))
		if isOfAnotherCity(path, rec.Statement.City) {
			path = filepath.Join(f.out, rec.Statement.City+"-"+receiptName(rec.Statement))
		}
		file, err := from.file(rec, path)
		if err != nil {
			return err
		}
		return batch.add(newReceipt{path: path, content: file, entry: rec.Index})
	})
	err = errors.Join(err, batch.write())
	if err == nil && f.all {
		a.Say("%s saved.", term.Count(batch.saved, "receipt", "receipts"))
	}
	return err
}

// newReceipts writes receipts in batches, because a sync of the folder for each costs more than the receipt.
type newReceipts struct {
	app     *app.App
	waiting []newReceipt
	saved   int
}

type newReceipt struct {
	path    string
	content []byte
	entry   uint64
}

// add keeps a file that exists: an older receipt may hold a body that was erased since, or prove another history.
func (b *newReceipts) add(r newReceipt) error {
	const atOnce = 100 // files that are open

	_, err := os.Lstat(r.path)
	if err == nil || slices.ContainsFunc(b.waiting, func(other newReceipt) bool { return other.path == r.path }) {
		if err := b.write(); err != nil {
			return err
		}
		b.app.Say("Kept %s, which already exists", r.path)
		return nil
	}

	b.waiting = append(b.waiting, r)
	if len(b.waiting) < atOnce {
		return nil
	}
	return b.write()
}

// write saves the waiting receipts, and names each one that it has saved.
func (b *newReceipts) write() error {
	var paths []string
	for _, r := range b.waiting {
		paths = append(paths, r.path)
	}
	n, err := durable.ReplaceAll(paths, 0o644, func(i int, w io.Writer) error {
		_, err := w.Write(b.waiting[i].content)
		return err
	})

	for _, r := range b.waiting[:n] {
		b.app.Say("Saved %s (entry %d)", r.path, r.entry)
	}
	b.saved += n
	b.waiting = nil
	return err
}

// each fetches and verifies the requested records and calls save for each.
func (f *fetcher) each(ctx context.Context, c receiptSource, names []string, save func(*client.Record) error) error {
	for _, name := range names {
		var rec *client.Record
		entry, err := strconv.ParseUint(name, 10, 64)
		if err == nil {
			rec, err = c.Receipt(ctx, entry)
		} else if at := address.Read(name); at.Revision > 0 && !at.Subject.IsZero() {
			rec, err = c.Revision(ctx, at.Key(), c.kind, at.Revision)
		} else {
			rec, err = c.Newest(ctx, name, c.kind)
		}
		if err == nil {
			err = save(rec)
		}
		if err != nil {
			return err
		}
	}
	if !f.all {
		return nil
	}
	return c.list(func(newest *client.Record) error {
		if newest.Statement.Revision == 1 {
			return save(newest)
		}
		revisions, err := c.History(ctx, newest.Statement.Subject.String(), "")
		for _, rec := range revisions {
			err = errors.Join(err, save(rec))
		}
		return err
	})
}

// isOfAnotherCity reports whether a file is the receipt of a record that is not a city's.
func isOfAnotherCity(file, city string) bool {
	b, _ := app.ReadSigned(file, receipt.MaxFile, textfile.Lines) // Usually there is none.
	old, err := receipt.Read(b)
	if err != nil {
		return false
	}
	signed, err := declaration.ParseSigned(old.Statement)
	return err == nil && signed.Statement.City != city
}

func receiptName(s *declaration.Statement) string {
	name := strings.ReplaceAll(s.Subject.String(), "/", "-")
	if s.Revision > 1 {
		name += fmt.Sprintf(".r%d", s.Revision)
	}
	return name + ".receipt"
}
