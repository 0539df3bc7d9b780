package check

import (
	"bufio"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func exportCommand(a *app.App) *cobra.Command {
	var e exporter
	cmd := &cobra.Command{
		Use:   "export",
		Short: "Write a city's current declarations as CSV or JSON Lines",
		Long: `Fetches the newest revision of every record, verifies each, and writes them: csv
with one row for each and its main columns, jsonl with statement and body
exactly as they were signed. Cells that a spreadsheet would take for a formula
begin with an apostrophe.`,
		Example: "  cityproof export --out kanaalstad.csv\n  cityproof export --format jsonl --kind dep",
		Args:    cobra.NoArgs,
	}
	e.Connection.Flags(cmd)
	cmd.Flags().StringVar(&e.format, "format", "", "csv or jsonl (default: by the ending of --out, or csv)")
	cmd.Flags().StringVar(&e.out, "out", "", "`file` to write (default: standard output)")
	cmd.Flags().StringVar(&e.kind, "kind", "", "only this kind: mem, dep, use, asm, com, svc, not, fin")
	cmd.Flags().StringVar(&e.lang, "lang", "", "preferred `language` of names and summaries in CSV (default: the record's own)")
	cmd.Flags().BoolVar(&e.withdrawn, "withdrawn", false, "also withdrawn records")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return runExport(cmd.Context(), a, &e) }
	return cmd
}

type exporter struct {
	app.Connection
	format, out, kind, lang string
	withdrawn               bool
}

func runExport(ctx context.Context, a *app.App, e *exporter) (err error) {
	if e.format == "" {
		e.format = "csv"
		if filepath.Ext(e.out) == ".jsonl" {
			e.format = "jsonl"
		}
	}
	if e.format != "csv" && e.format != "jsonl" {
		return app.Usage(fmt.Errorf("unknown format %q", e.format), "write --format csv or --format jsonl")
	}
	q := query{Connection: e.Connection, kind: e.kind}
	c, kind, err := connect(ctx, a, &q)
	if err != nil {
		return err
	}
	defer c.Close()
	if e.out == "" {
		_, err := exportTo(ctx, a, e, c, kind, a.Out)
		return err
	}
	var n int
	err = durable.Replace(e.out, 0o644, func(w io.Writer) error {
		buffered := bufio.NewWriter(w)
		if n, err = exportTo(ctx, a, e, c, kind, buffered); err != nil {
			return err
		}
		return buffered.Flush()
	})
	if err == nil {
		a.Say("%s in %s", term.Count(n, "record", "records"), e.out)
	}
	return err
}

// exportTo writes all records and returns their count.
func exportTo(ctx context.Context, a *app.App, e *exporter, c *client.Client, kind declaration.Kind, w io.Writer) (n int, err error) {
	if !c.Known().Trusted {
		a.Note("warning: checked against %s", unchecked)
	}
	report, end := a.Progress("exporting")
	defer end()
	total, err := estimateSubjects(ctx, c, kind)
	if err != nil {
		return 0, err
	}
	write, flush := writeLine(a, w, e.out == ""), func() error { return nil }
	if e.format == "csv" {
		write, flush = writeRows(w, e.lang)
	}
	err = c.List(ctx, kind, e.withdrawn, func(rec *client.Record) error {
		n++
		report(uint64(n), max(total, uint64(n))) //nolint:gosec // not negative
		return write(rec)
	})
	return n, errors.Join(err, flush())
}

// estimateSubjects estimates the number of subjects for the progress bar, from the node's next free numbers.
func estimateSubjects(ctx context.Context, c *client.Client, kind declaration.Kind) (uint64, error) {
	kinds := declaration.Kinds()
	if kind != "" {
		kinds = []declaration.Kind{kind}
	}
	var total uint64
	for _, k := range kinds {
		next, err := c.NextNumber(ctx, k)
		if err != nil {
			return 0, err
		}
		total += uint64(max(next, 1) - 1)
	}
	return total, nil
}

// writeLine writes a record as a line of JSON, statement and body byte for byte.
func writeLine(a *app.App, w io.Writer, shown bool) func(*client.Record) error {
	return func(rec *client.Record) error {
		b := strconv.AppendUint([]byte(`{"index":`), rec.Index, 10)
		b = canonical.AppendString(append(b, `,"leaf":`...), rec.Hash.String())
		b = append(append(b, `,"statement":`...), rec.Envelope...)
		if rec.Raw != nil {
			b = append(append(b, `,"body":`...), rec.Raw...)
		}
		if rec.ErasedBy != nil {
			b = strconv.AppendUint(append(b, `,"erased_by":`...), rec.ErasedBy.Index, 10)
		}
		b = append(b, "}\n"...)
		if shown {
			return a.Exact(b)
		}
		_, err := w.Write(b)
		return err
	}
}

// exportColumns lists the columns of a CSV export. Add new ones at the end, because users rely on the positions.
var exportColumns = []string{"subject", "nickname", "kind", "revision", "operation", "city", "effective_on", "declared_at", "provenance",
	"language", "name", "summary", "type", "status", "public_page", "source_id", "index", "body_sha256", "erased_by"}

// writeRows writes records as rows of CSV under a header. Nothing is written before
// the first record or flush.
func writeRows(w io.Writer, lang string) (write func(*client.Record) error, flush func() error) {
	out := csv.NewWriter(w)
	headed := false
	head := func() error {
		if headed {
			return nil
		}
		headed = true
		return out.Write(exportColumns)
	}
	write = func(rec *client.Record) error {
		if err := head(); err != nil {
			return err
		}
		row := exportRow(rec, lang)
		for i := range row {
			row[i] = inert(term.Printable(row[i]))
		}
		return out.Write(row)
	}
	return write, func() error {
		err := head()
		out.Flush()
		return errors.Join(err, out.Error())
	}
}

func exportRow(rec *client.Record, lang string) []string {
	s, body := rec.Statement, rec.Body
	p := &term.BodyPrinter{Base: body.GetLanguage(), Lang: lang}
	erasedBy := ""
	if rec.ErasedBy != nil {
		erasedBy = strconv.FormatUint(rec.ErasedBy.Index, 10)
	}
	return []string{
		s.Subject.String(), body.GetNickname(), string(s.Subject.Kind), strconv.FormatUint(uint64(s.Revision), 10), string(s.Operation),
		s.City, s.EffectiveOn.String(), s.DeclaredAt.Format(time.RFC3339), string(s.Provenance), body.GetLanguage(),
		p.RecordField(body, "name", "names", "title", "text", "public_summary", "note"), p.RecordField(body, "summary"),
		p.RecordField(body, "type", "kind", "life_event"), p.RecordField(body, "status", "state", "verdict"),
		p.RecordField(body, "public_page", "website", "url"), body.GetSourceId(),
		strconv.FormatUint(rec.Index, 10), fmt.Sprintf("%x", s.BodySHA256), erasedBy,
	}
}

// inert keeps a spreadsheet from taking a cell for a formula (threat T-38).
func inert(cell string) string {
	if cell != "" && strings.ContainsRune("=+-@\t\r", rune(cell[0])) {
		return "'" + cell
	}
	return cell
}
