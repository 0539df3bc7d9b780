package check

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

func exportCommand(a *app.App) *cobra.Command {
	var e exporter
	cmd := &cobra.Command{
		Use:   "export",
		Short: "Write the register as CSV, Excel, JSON Lines, JSON-LD or SQLite",
		Long: `Writes the newest revision of every record in one of these formats:

  csv     one row for each, with its main columns. Cells that a spreadsheet
          would take for a formula begin with an apostrophe. The file of --out
          begins with a byte order mark, for Excel; standard output has none
  xlsx    the same rows as a workbook, with its source and date
  jsonl   statement and body exactly as they were signed
  jsonld  data uses as DCAT-AP datasets, services as CPSV-AP public services.
          A catalogue's licence is the word of the city's node, and is unsigned
  sqlite  the whole index with all revisions, as cityproof query sees it` + app.AboutIndex,
		Example: "  cityproof export --city nl-kanaalstad --out kanaalstad.csv\n" +
			"  cityproof export --organisation \"Gemeente Utrecht\" --out utrecht.xlsx\n" +
			"  cityproof export --out register.sqlite",
		Args: cobra.NoArgs,
	}
	e.SkipIdle = true
	e.Flags(cmd)
	cmd.Flags().StringVar(&e.format, "format", "", "`format` (default: by the ending of --out, or csv)")
	cmd.Flags().BoolVar(&e.asJSON, "json", false, "the same as --format jsonl")
	cmd.Flags().StringVar(&e.out, "out", "", "`file` to write (default: standard output)")
	cmd.Flags().StringVar(&e.city, "city", "", "only the city with this `id`")
	cmd.Flags().StringVar(&e.organisation, "organisation", "", "only records about the organisation with this `name` or id")
	cmd.Flags().StringVar(&e.kind, "kind", "", "only this `kind`: mem, dep, use, asm, com, svc, not, fin")
	cmd.Flags().StringVar(&e.lang, "lang", "", "preferred `language` of names and summaries in rows")
	cmd.Flags().BoolVar(&e.withdrawn, "withdrawn", false, "also withdrawn records")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return runExport(cmd.Context(), a, &e) }
	return cmd
}

type exporter struct {
	app.Register
	format, out, city, organisation, kind, lang string
	withdrawn, asJSON                           bool
}

// noteIdle names the flags that the chosen format has no use for.
func (e *exporter) noteIdle(a *app.App) {
	if e.format != "jsonl" {
		a.NoEffect("json", "--format chooses the format")
	}
	if e.format != "csv" && e.format != "xlsx" {
		a.NoEffect("lang", "only csv and xlsx choose among a text's languages")
	}
	if e.format == "sqlite" {
		a.NoEffect("withdrawn", "a SQLite export always has the withdrawn records")
	}
}

// ExportFormats returns the values of export --format, with the default first.
func ExportFormats() []string { return []string{"csv", "xlsx", "jsonl", "jsonld", "sqlite"} }

func runExport(ctx context.Context, a *app.App, e *exporter) error {
	formats := ExportFormats()
	if e.asJSON {
		e.format = cmp.Or(e.format, "jsonl")
	}
	e.format = cmp.Or(e.format, formats[max(0, slices.Index(formats, strings.TrimPrefix(filepath.Ext(e.out), ".")))])
	e.noteIdle(a)
	kind, err := readKind(e.kind)
	switch {
	case err != nil:
		return err
	case !slices.Contains(formats, e.format):
		return app.Usage(fmt.Errorf("unknown format %q", e.format), "the formats are "+strings.Join(formats, ", "))
	case e.format == "sqlite" && (e.out == "" || e.city != "" || e.organisation != "" || kind != ""):
		return app.Usage(errors.New("a SQLite export is one file with the whole register"), "give --out FILE, and none of --city, --organisation and --kind")
	case e.format == "xlsx" && e.out == "":
		return app.Usage(errors.New("a workbook is a file"), "give --out FILE.xlsx")
	case e.format == "sqlite":
		return e.Use(ctx, a, func(x *index.Index) error {
			// SQLite fills the empty file that Replace has created.
			err := durable.Replace(e.out, 0o644, func(io.Writer) error { return x.Export(ctx, e.AsOf, e.out+".new") })
			if err == nil {
				a.Say("The register is in %s", e.out)
			}
			return err
		})
	}
	return e.View(ctx, a, func(v *index.View) error {
		if e.out == "" {
			_, err := e.write(ctx, a, v, kind, a.Out)
			return err
		}
		var n int
		err := durable.Replace(e.out, 0o644, func(w io.Writer) (err error) {
			buffered := bufio.NewWriter(w)
			n, err = e.write(ctx, a, v, kind, buffered)
			return errors.Join(err, buffered.Flush())
		})
		if err == nil {
			a.Say("%s in %s", term.Count(n, "record", "records"), e.out)
		}
		return err
	})
}

// write writes the selected records and returns their count.
func (e *exporter) write(ctx context.Context, a *app.App, v *index.View, kind declaration.Kind, w io.Writer) (n int, err error) {
	if _, err = app.CityNames(ctx, v, words.English(), e.city); err != nil {
		return 0, err
	}
	about, err := e.findOrganisation(ctx, v)
	if err != nil {
		return 0, err
	}
	write, flush := writeLine(a, w, e.out == ""), func() error { return nil }
	switch e.format {
	case "csv", "xlsx":
		rows, err := e.newRows(ctx, v, about.Name, w)
		if err != nil {
			return 0, err
		}
		write = func(r *index.Record, envelope []byte) error { return rows.write(ctx, v, r, envelope) }
		flush = rows.close
	case "jsonld":
		g := &graph{w: w, datasets: map[string][]thing{}}
		g.licencesOf = func(cities []index.City) map[string]string { return askLicences(ctx, a, e.Source.Node, cities) }
		if g.cities, err = v.Cities(ctx); err != nil {
			return 0, err
		}
		write, flush = g.write, g.flush
	}
	err = v.Each(ctx, func(r *index.Record, envelope []byte) error {
		if e.city != "" && r.City != e.city || kind != "" && r.Subject.Kind != kind ||
			about.ID != "" && r.Organisation != about.ID ||
			r.Operation == declaration.Withdraw && !e.withdrawn || e.format == "jsonld" && !inGraph(r) {
			return nil
		}
		n++
		return write(r, envelope)
	})
	return n, errors.Join(err, flush())
}

// findOrganisation returns the organisation of the flag --organisation, or the zero one without it.
func (e *exporter) findOrganisation(ctx context.Context, v *index.View) (index.Organisation, error) {
	if e.organisation == "" {
		return index.Organisation{}, nil
	}
	o, err := v.Organisation(ctx, e.organisation)
	if errors.Is(err, index.ErrNotFound) {
		err = app.Usage(fmt.Errorf("the register has no organisation %q", e.organisation),
			"give the whole name, as in the column organisation of an export without this flag")
	}
	return o, err
}

// writeLine writes a record as a line of JSON, statement and body byte for byte.
func writeLine(a *app.App, w io.Writer, shown bool) func(*index.Record, []byte) error {
	return func(rec *index.Record, envelope []byte) error {
		b := strconv.AppendUint([]byte(`{"index":`), rec.Index, 10)
		b = canonical.AppendString(append(b, `,"leaf":`...), rec.Leaf.String())
		b = append(append(b, `,"statement":`...), envelope...)
		if rec.Raw != nil {
			b = append(append(b, `,"body":`...), rec.Raw...)
		}
		if rec.BodyState == index.Erased {
			b = strconv.AppendUint(append(b, `,"erased_by":`...), rec.ErasedAt, 10)
		}
		b = append(b, "}\n"...)
		if shown {
			return a.Exact(b)
		}
		_, err := w.Write(b)
		return err
	}
}
