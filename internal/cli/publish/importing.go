package publish

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/importer"
	"github.com/cityproof/cityproof/internal/register/shorthand"
)

func importCommand(a *app.App) *cobra.Command {
	var im importing
	cmd := &cobra.Command{
		Use:   "import [FORMAT FILE]",
		Short: "Turn another register's file into drafts",
		Long: `Reads another register's file and writes drafts in the long form, for cityproof
publish. It does not guess: it leaves missing and unrecognised values blank, and
lists them. Without arguments it lists the formats.`,
		Example: "  cityproof import nl-algorithm-register register.json --only \"Gemeente Kanaalstad\"\n" +
			"  cityproof import camera-csv list.csv --as plaza-cameras",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 || len(args) == 2 {
				return nil
			}
			return app.Usage(errors.New("want a format and a file"), "cityproof import lists the formats")
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveDefault
			}
			var names []string
			for _, f := range importer.Formats() {
				names = append(names, f.Name)
			}
			return names, cobra.ShellCompDirectiveNoFileComp
		},
	}
	cmd.Flags().StringVar(&im.out, "out", "", "`file` (.jsonl or .yaml) or folder to write to (default: FILE.drafts.jsonl here, or the folder FILE.drafts where there are attachments)")
	cmd.Flags().StringVar(&im.only, "only", "", "only rows of this `organisation`, named exactly")
	cmd.Flags().StringVar(&im.as, "as", "", "`nickname` of the one deployment that a camera list becomes")
	cmd.Flags().StringVar(&im.retrieved, "retrieved", "", "`date` on which the register was read (default: the file's, or the day of signing)")
	cmd.Flags().BoolVar(&im.byCity, "by-city", false, "write a folder for each organisation")
	cmd.Flags().BoolVar(&im.byOthers, "by-others", false, "the words are not the city's: somebody else made the register")
	cmd.Flags().BoolVar(&im.force, "force", false, "replace drafts that are there already")
	cmd.Flags().StringVar(&im.workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	cmd.Flags().BoolVar(&im.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return listFormats(a, im.asJSON)
		}
		return runImport(cmd.Context(), a, &im, args[0], args[1])
	}
	return cmd
}

func listFormats(a *app.App, asJSON bool) error {
	type formatJSON struct {
		Name  string `json:"name"`
		Title string `json:"title"`
		Files string `json:"files"`
	}
	list := []formatJSON{}
	var rows [][]string
	for _, f := range importer.Formats() {
		list = append(list, formatJSON{f.Name, f.Title, f.Files})
		rows = append(rows, []string{f.Name, f.Title + " (" + f.Files + ")"})
	}
	if asJSON {
		return term.PrintJSON(a.Out, list)
	}
	term.Columns(a.Out, rows)
	return nil
}

// importing holds the flags and the input of import.
type importing struct {
	out, only, as, retrieved, workspace string
	byCity, byOthers, force, asJSON     bool

	format, file string
	data         []byte
	opts         importer.Options
}

func runImport(ctx context.Context, a *app.App, im *importing, format, file string) error {
	im.format, im.file = format, file
	if !slices.ContainsFunc(importer.Formats(), func(f importer.Format) bool { return f.Name == format }) {
		return app.Usage(fmt.Errorf("unknown format %q", format), "cityproof import lists the formats")
	}
	ws, err := app.FindWorkspace(im.workspace, ".")
	if err != nil {
		return err
	}
	if err := im.options(ws); err != nil {
		return err
	}
	if im.data, err = app.ReadLimited(file, importer.MaxInput); err != nil {
		return err
	}
	var done *imported
	if im.byCity {
		done, err = importByCity(ctx, a, im)
	} else {
		done, err = importAll(a, im)
	}
	if err != nil {
		return err
	}
	done.finish()
	if im.asJSON {
		return term.PrintJSON(a.Out, done)
	}
	printImported(a, im, done)
	return nil
}

func (im *importing) options(ws shorthand.Workspace) error {
	im.opts = importer.Options{
		City: ws.City, Language: ws.Language, Country: ws.Country, Accountable: ws.Accountable, Contact: ws.Contact,
		As: im.as, Only: im.only, Provenance: declaration.ImportedByCity,
	}
	if im.byOthers {
		im.opts.Provenance = declaration.ImportedByOthers
	}
	if im.retrieved != "" {
		day, err := declaration.ParseDate(im.retrieved)
		if err != nil {
			return app.Usage(err, "write --retrieved 2026-11-23")
		}
		im.opts.Retrieved = day
	}
	if im.byCity && im.only != "" {
		return app.Usage(errors.New("--by-city and --only cannot be used together"), "leave one of them out")
	}
	return nil
}

const formatsHint = "cityproof import lists the formats and what their files look like"

// importAll writes one file.
func importAll(a *app.App, im *importing) (*imported, error) {
	drafts, rep, err := importer.Import(im.format, bytes.NewReader(im.data), im.opts)
	if err != nil {
		return nil, app.Usage(err, formatsHint)
	}
	done := newImported()
	done.Rows = rep.Rows
	done.add(drafts, rep, im.opts.City, a.Now())
	done.Skipped, done.Unread = rep.Skipped, rep.Unread
	if len(drafts) == 0 {
		return done, im.noDraftsError(done)
	}
	path := im.out
	switch ext := filepath.Ext(path); {
	case path == "" && len(rep.Files) > 0:
		path = filepath.Join(baseName(im.file)+".drafts", "drafts.jsonl") // attachments lie beside it
	case path == "":
		path = baseName(im.file) + ".drafts.jsonl"
	case ext != ".jsonl" && ext != ".yaml" && ext != ".yml":
		path = filepath.Join(path, baseName(im.file)+".drafts.jsonl")
	}
	done.Files = []string{path}
	return done, im.write(path, drafts, rep.Files)
}

// noDraftsError explains why the import produced no drafts.
func (im *importing) noDraftsError(done *imported) error {
	if im.only != "" {
		names := []string{}
		if list, err := importer.Organisations(im.format, bytes.NewReader(im.data)); err == nil {
			for _, o := range list {
				names = append(names, o.Name)
			}
		}
		hint := "the name must match exactly"
		near := draft.Nearest(im.only, names)
		for _, name := range names {
			if len(near) < 5 && strings.Contains(strings.ToLower(name), strings.ToLower(im.only)) && !slices.Contains(near, name) {
				near = append(near, name)
			}
		}
		if len(near) > 0 {
			hint = "the name must match exactly; did you mean " + term.Line(strings.Join(near, ", ")) + "?"
		}
		return app.Usage(fmt.Errorf("no row belongs to %q", im.only), hint)
	}
	return app.Usage(fmt.Errorf("none of %d rows gave a draft", done.Rows), formatsHint)
}

// importByCity writes a folder for each organisation.
func importByCity(ctx context.Context, a *app.App, im *importing) (*imported, error) {
	list, err := importer.Organisations(im.format, bytes.NewReader(im.data))
	if err != nil {
		return nil, app.Usage(err, "leave --by-city out")
	}
	dir := im.out
	if dir == "" {
		dir = baseName(im.file) + ".drafts"
	}
	report, end := a.Progress("importing")
	defer end()
	done := newImported()
	folders := map[string]bool{}
	for i, org := range list {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		done.Rows += org.Rows
		if org.Name == "" {
			done.Nameless, done.Skipped = org.Rows, done.Skipped+org.Rows
			continue
		}
		drafts, rep, err := org.Import(im.opts)
		if err != nil {
			return nil, app.Usage(err, formatsHint)
		}
		done.add(drafts, rep, im.opts.City, a.Now())
		done.Skipped += rep.Skipped
		done.Unread = rep.Unread // of the whole file, every time
		if len(drafts) > 0 {
			path := filepath.Join(dir, folderName(org.Name, folders), "drafts.jsonl")
			if err := im.write(path, drafts, rep.Files); err != nil {
				return nil, err
			}
			done.Files = append(done.Files, path)
		}
		report(uint64(i+1), uint64(len(list)))
	}
	if done.Drafts == 0 {
		return done, im.noDraftsError(done)
	}
	return done, nil
}

// write writes drafts, and beside them the attachments that they name.
func (im *importing) write(path string, drafts []*draft.Draft, files []importer.File) error {
	if _, err := os.Lstat(path); err == nil && !im.force {
		return app.Usage(fmt.Errorf("%s is there already", path), "somebody may have worked on it: give another --out, or --force to replace it")
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if len(drafts) > draft.MaxDocuments {
		return app.Usage(fmt.Errorf("%d drafts are too many for one file, which holds %d", len(drafts), draft.MaxDocuments), "give --by-city or --only")
	}
	b, err := im.formatted(path, drafts)
	if err != nil {
		return err
	}
	if len(b) > draft.MaxSource {
		return app.Usage(fmt.Errorf("the drafts are too large for one file, which holds %d MiB", draft.MaxSource>>20), "give --by-city or --only")
	}
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // drafts hold what is going to be public
		return err
	}
	for _, f := range files {
		if !filepath.IsLocal(f.Name) {
			return fmt.Errorf("writing attachment: %q leads out of the folder", f.Name)
		}
		if err := app.WriteFile(filepath.Join(dir, f.Name), f.Content); err != nil {
			return fmt.Errorf("writing attachment: %w", err)
		}
	}
	return app.WriteFile(path, b)
}

func (im *importing) formatted(path string, drafts []*draft.Draft) ([]byte, error) {
	if filepath.Ext(path) == ".jsonl" {
		return draft.FormatLines(drafts)
	}
	return draft.Format(drafts), nil
}

// baseName returns a file's name without folder and extension.
func baseName(file string) string {
	name := filepath.Base(file)
	return cmp.Or(strings.TrimSuffix(name, filepath.Ext(name)), name)
}
