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
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

const importHelp = `Reads a table and writes drafts in the long form, for cityproof publish.

The format "table" takes any CSV file, workbook, JSON or map file, also from an
https address. Its rows are systems, data uses, or the places of one system. For
places a script needs --as.

The command guesses what each column means, prints that mapping, and saves it
beside the drafts. Correct it there, and give it with --mapping. Where two
readings fit, it asks; without a terminal it stops and names both. What it has
only guessed comes first, as the page will say it. It lists all that it does not
use.

In a terminal it asks what the desk asks: a list's name and purpose, whose the
rows are, whether they may be public, whether the city has them, and which
unknown columns to publish. Otherwise it begins with what it has assumed.

A guess never publishes. Somebody must say which rows may be public: in a
terminal, at the desk, or under "public" in the mapping. The town keeps that
decision on its node, as the table's card, and every later import follows it.

With --update it writes no drafts. It compares the file with the records that
came from it, asks one reason, and publishes the difference. The records follow a
public file ("public: file") with nobody attending. Any other file needs a
review: a terminal shows every cell that would be signed, and a script writes
them into NAME.review.txt, prints a code for --confirm, and exits with 2. If a
new row is a published record under another name, say so in the terminal or with
--same: the record then keeps its number.

With --update --complete it then makes the imported rows the city's own. It
writes each open question into the mapping, where you answer it for all rows.

A row stays private if a column "Publish" says no, or if its draft is marked at
the desk as only for filings. A column that was left out there stays out.

Without arguments it lists the formats.`

func importCommand(a *app.App) *cobra.Command {
	var im importing
	cmd := &cobra.Command{
		Use:   "import [FORMAT FILE]",
		Short: "Turn a table, or another register's file, into drafts",
		Long:  importHelp,
		Example: "  cityproof import table register.xlsx\n" +
			"  cityproof import table cameras.csv --as plaza-cameras --mapping cameras.mapping.yaml\n" +
			"  cityproof import table register.xlsx --update --reason \"The yearly review.\"\n" +
			"  cityproof import nl-algorithm-register register.json --only \"Gemeente Kanaalstad\"",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 || len(args) == 2 {
				return nil
			}
			hint := "cityproof import lists the formats"
			if isFile(args[0]) {
				hint += ". For your own table, run\n  " + importLine(args[0])
			}
			return app.Usage(errors.New("want a format and a file"), hint)
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return table.Endings(), cobra.ShellCompDirectiveFilterFileExt
			}
			var names []string
			for _, f := range importer.Formats() {
				names = append(names, f.Name)
			}
			return names, cobra.ShellCompDirectiveNoFileComp
		},
	}
	cmd.Flags().StringVar(&im.out, "out", "", "`file` (.jsonl or .yaml) or folder to write to (default: FILE.drafts.jsonl here, or the folder FILE.drafts where there are attachments)")
	im.readingFlags(cmd)
	cmd.Flags().StringVar(&im.retrieved, "retrieved", "", "`date` on which the register was read (default: the file's, or the day of signing)")
	cmd.Flags().BoolVar(&im.byCity, "by-city", false, "write a folder for each organisation")
	cmd.Flags().BoolVar(&im.byOthers, "by-others", false, "the original text is not the city's: somebody else made the register")
	cmd.Flags().BoolVar(&im.force, "force", false, "replace drafts that are there already")
	im.update.flags(cmd)
	cmd.Flags().BoolVar(&im.complete, "complete", false, "with --update: complete the rows by the mapping's answers")
	cmd.Flags().BoolVar(&im.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 && im.update.isOn {
			return app.Usage(errors.New("--update wants a format and a file"), "for example: cityproof import table register.xlsx --update")
		}
		if len(args) == 0 {
			return listFormats(a, im.asJSON)
		}
		if err := im.update.checkFlags(cmd); err != nil {
			return err
		}
		return runImport(cmd.Context(), a, &im, args[0], args[1])
	}
	return cmd
}

// readingFlags adds the flags that say how a table is read.
func (im *importing) readingFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&im.only, "only", "", "only rows of this `organisation`, named exactly")
	cmd.Flags().StringVar(&im.as, "as", "", "`nickname` of the system whose places the rows are")
	cmd.Flags().StringVar(&im.mapping, "mapping", "", "`file` that says what the columns mean (default: a guess)")
	app.EncodingFlag(cmd, &im.encoding)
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
	out, only, as, mapping, retrieved         string
	encoding                                  string
	language, country                         string // of a trial
	byCity, byOthers, force, asJSON, complete bool

	update         updating
	city           *tables.City // what an update has read, or nil
	isMappingNamed bool         // by --mapping
	isMappingAway  bool         // a trial left it beside the table, in another folder
	isTrial        bool         // the command is try
	isCommitted    bool         // the folder has what this run has found
	// wasAsked has the ids of the questions that the terminal has put, with or without an answer.
	wasAsked map[string]bool

	file string
	*tables.Sheet
}

// An update holds both the table and all records. Above largeTable bytes it collects its garbage
// earlier, and so takes less memory.
const (
	largeTable      = 4 << 20
	updateGCPercent = 50
)

func runImport(ctx context.Context, a *app.App, im *importing, format, file string) error {
	im.file = file
	if !slices.ContainsFunc(importer.Formats(), func(f importer.Format) bool { return f.Name == format }) {
		return app.Usage(fmt.Errorf("unknown format %q", format), "cityproof import lists the formats")
	}
	if err := im.update.findWorkspace("."); err != nil {
		return err
	}
	ws := im.update.ws
	data, err := im.fetch(ctx, a)
	if err != nil {
		return err
	}
	if im.update.isOn && len(data) > largeTable && a.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(updateGCPercent))
	}
	if err := im.open(ctx, a, ws, format, data); err != nil {
		return err
	}
	if im.update.isOn {
		return runUpdate(ctx, a, im)
	}
	if err := im.settle(a); err != nil {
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
	if !im.IsRegister() || !im.IsDecided() {
		if done.Mapping, done.isMappingSaved, err = im.saveMapping(); err != nil {
			return err
		}
	}
	if im.asJSON {
		return term.PrintJSON(a.Out, done)
	}
	printImported(a, im, done)
	return nil
}

// open reads the table.
func (im *importing) open(ctx context.Context, a *app.App, ws shorthand.Workspace, format string, data []byte) error {
	im.isMappingNamed = im.mapping != ""
	im.useSavedMapping(a)
	im.Sheet = tables.New(workspace.Folder(filepath.Dir(im.update.workspaceFile())), ws, a.Now(), filepath.Base(im.file), format, data)
	im.IsTrial, im.LacksWorkspace = im.isTrial, im.update.workspaceFile() == ""
	im.HasPerson, im.AllowsErased = im.isAttended(a), im.update.allowErased
	im.Options.IsAsked, im.GuessesPlaces = im.HasPerson, im.isTrial || im.isWatched(a)
	if err := im.options(); err != nil {
		return err
	}
	im.Options.ByOrganisation, im.Options.Declared = im.byCity, im.declared(ctx, a, ws)
	if err := im.OpenWith(im.Options.Mapping, im.isMappingNamed); err != nil {
		return unreadable(err)
	}
	return nil
}

// settle asks how the table is read, as far as its card and its mapping leave that open.
func (im *importing) settle(a *app.App) error {
	if err := im.recognise(a); err != nil {
		return err
	}
	im.noteRecalled(a)
	if _, err := im.ask(a, nil, tables.Reading); err != nil {
		return err
	}
	if err := im.recognise(a); err != nil {
		return err
	}

	im.showGuesses(a)
	if err := im.Check(); err != nil {
		return im.stop(a, err)
	}
	return nil
}

func (im *importing) options() (err error) {
	im.Options.As, im.Options.IsAsGiven, im.Options.Only = im.as, im.as != "", im.only
	im.Options.Encoding = im.encoding
	if im.Options.Mapping, err = readMapping(im.mapping); err != nil {
		return err
	}
	if im.byOthers {
		im.Options.Provenance = declaration.ImportedByOthers
	}
	if im.retrieved != "" {
		day, err := declaration.ParseDate(im.retrieved)
		if err != nil {
			return app.Usage(err, "write --retrieved 2026-11-23")
		}
		im.Options.Retrieved = day
	}
	if im.byCity && im.only != "" {
		return app.Usage(errors.New("--by-city and --only cannot be used together"), "leave one of them out")
	}
	return nil
}

const formatsHint = "cityproof import lists the formats and what their files look like"

// readingHint says what to do about a table whose mapping can't be applied.
func (im *importing) readingHint() string {
	if im.IsList() && im.as == "" && !im.GuessesPlaces {
		return "add --as NICKNAME; if the rows are systems, say so in a file for --mapping"
	}
	if im.update.ws.Language == "" && im.LacksWorkspace {
		return "run this in the folder with your city's cityproof.yaml; the desk's is usually Documents/Cityproof. To see the table without one, run\n" +
			"  cityproof try " + term.Line(app.ShellWord(im.file))
	}
	return formatsHint
}

// importAll writes one file.
func importAll(a *app.App, im *importing) (*imported, error) {
	var out *tables.Drafts
	plan, err := im.askAndPlan(a, func() (*tables.Plan, error) {
		plan, err := im.Plan(tables.City{ListName: im.listName(nil), Cards: im.copiesOfCards()})
		if err != nil {
			return nil, app.Usage(err, im.readingHint())
		}
		out, err = plan.Drafts(tables.Choices{})
		return plan, err
	})
	if err != nil {
		return nil, err
	}
	drafts, done := out.New, im.summarise(a, plan, out)
	if len(drafts) == 0 {
		if err := a.EndInOrder(); err != nil {
			return nil, err
		}
		if err := im.commit(out); err != nil || plan.Private != nil {
			return done, err
		}
		return done, im.noDraftsError(done)
	}
	im.noteDoubts(drafts[0])
	path := im.out
	switch {
	case path == "" && len(out.Files) > 0:
		path = filepath.Join(baseName(im.file)+".drafts", "drafts.jsonl") // attachments lie beside it
	case path == "":
		path = baseName(im.file) + ".drafts.jsonl"
	case !isDraftsFile(path):
		path = filepath.Join(path, baseName(im.file)+".drafts.jsonl")
	}
	done.Files, err = im.write(a, path, out)
	if err != nil {
		return nil, err
	}
	return done, im.commit(out)
}

// summarise counts the drafts of a whole file, and says what is assumed of them.
func (im *importing) summarise(a *app.App, plan *tables.Plan, out *tables.Drafts) *imported {
	done := newImported(im.Sheet)
	done.warn(a, plan.Warnings)
	open := im.Unanswered(out.Uses)
	if !im.asJSON {
		printAssumed(a, open)
	}
	done.assume(open)
	done.add(out.New, plan.Report, im.Options.City, a.Now())
	done.Private, done.private = differences(plan.Private), plan.Private
	return done
}

// commit has the workspace remember the choices of the terminal, of --mapping or of a trial elsewhere too. The
// next import, here or at the desk, may not be given that file.
func (im *importing) commit(out *tables.Drafts) error {
	im.IsChosen = im.isMappingNamed || im.isMappingAway || im.IsAnswered
	im.isCommitted = true
	return out.Commit()
}

func isDraftsFile(path string) bool {
	return slices.Contains([]string{".jsonl", ".yaml", ".yml"}, filepath.Ext(path))
}

// noDraftsError explains why the import produced no drafts.
func (im *importing) noDraftsError(done *imported) error {
	if im.only != "" {
		names := []string{}
		if list, _, err := im.ByOrganisation(); err == nil {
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
	if len(done.Left) > 0 {
		first := done.Left[0]
		return app.Usage(fmt.Errorf("none of %d rows gave a draft; line %d, for one: %s", done.Rows, first.Line, first.Why), formatsHint)
	}
	return app.Usage(fmt.Errorf("none of %d rows gave a draft", done.Rows), formatsHint)
}

// importByCity writes a folder for each organisation.
func importByCity(ctx context.Context, a *app.App, im *importing) (*imported, error) {
	list, unassigned, err := im.ByOrganisation()
	if err != nil {
		return nil, app.Usage(err, "leave --by-city out")
	}
	dir := im.out
	if dir == "" {
		dir = baseName(im.file) + ".drafts"
	}
	report, end := a.Progress("importing")
	defer end()
	done := newImported(im.Sheet)
	done.tableAccount.add(unassigned)
	folders := map[string]bool{}
	for i, org := range list {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if org.Name == "" {
			done.Nameless = org.Rows
			continue
		}
		out, rep, err := im.DraftsOf(org)
		if err != nil {
			return nil, app.Usage(err, formatsHint)
		}
		done.assume(im.Unanswered(out.Uses))
		done.add(out.New, rep, im.Options.City, a.Now())
		if len(out.New) > 0 {
			path := filepath.Join(dir, folderName(org.Name, folders), "drafts.jsonl")
			written, err := im.write(a, path, out)
			if err != nil {
				return nil, err
			}
			done.Files = append(done.Files, written...)
		}
		report(uint64(i+1), uint64(len(list)))
	}
	if done.Drafts == 0 {
		return done, im.noDraftsError(done)
	}
	return done, nil
}

// write writes the new drafts, and beside them their run and their attachments. It returns the files of drafts.
func (im *importing) write(a *app.App, path string, out *tables.Drafts) (paths []string, err error) {
	files := out.Files
	texts, err := formatted(path, out.New)
	if err != nil {
		return nil, err
	}
	for i := range texts {
		name := path
		if len(texts) > 1 {
			name = fmt.Sprintf("%s-%03d%s", strings.TrimSuffix(path, filepath.Ext(path)), i+1, filepath.Ext(path))
		}
		if exists(name) && exists(workspace.NameOf(name)+workspace.ExtFilingsOnly) {
			return nil, app.Usage(fmt.Errorf("%s holds rows that are only for filings", name), "give another --out")
		}
		if _, err := os.Lstat(name); err == nil && !im.force {
			return nil, app.Usage(fmt.Errorf("%s is there already", name), "somebody may have worked on it: give another --out, or --force to replace it")
		} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		paths = append(paths, name)
	}
	dir := filepath.Dir(path)
	for _, f := range files { // Other drafts in the folder may name such a file.
		name := filepath.Join(dir, f.Name)
		if there, err := app.ReadLimited(name, declaration.MaxAttachment); err == nil && !im.force && !bytes.Equal(there, f.Content) {
			return nil, app.Usage(fmt.Errorf("%s is there already", name), "other drafts may name it: give another --as or --out, or --force to replace it")
		}
	}
	if err := a.EndInOrder(); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // drafts hold what is going to be public
		return nil, err
	}
	for _, f := range files {
		if !filepath.IsLocal(f.Name) {
			return nil, fmt.Errorf("writing attachment: %q leads out of the folder", f.Name)
		}
		if err := app.WriteFile(filepath.Join(dir, f.Name), f.Content); err != nil {
			return nil, fmt.Errorf("writing attachment: %w", err)
		}
	}
	if err := workspace.Folder(dir).WriteRun(out.Run); err != nil {
		return nil, err
	}
	for i, text := range texts {
		if err := app.WriteFile(paths[i], text); err != nil {
			return nil, err
		}
	}
	return paths, nil
}

// formatted returns the text of as many files as the drafts need. A system stays in one file with
// its data use and its assessments, which follow it.
func formatted(path string, drafts []*draft.Draft) (texts [][]byte, err error) {
	var text []byte
	count := 0
	for len(drafts) > 0 {
		n := 1
		for n < len(drafts) && (drafts[n].Kind() == declaration.Assessment || slices.Contains(declaration.DataUses(drafts[0].Body), drafts[n].Nickname())) {
			n++
		}
		var system, between []byte
		if filepath.Ext(path) == ".jsonl" {
			system, err = draft.FormatLines(drafts[:n])
		} else {
			system, between = draft.Format(drafts[:n]), []byte("---\n")
		}
		if err != nil {
			return nil, err
		}
		if count+n > draft.MaxDocuments || len(text)+len(between)+len(system) > draft.MaxSource {
			texts, text, count = append(texts, text), nil, 0
		}
		if count > 0 {
			text = append(text, between...)
		}
		text, count, drafts = append(text, system...), count+n, drafts[n:]
	}
	return append(texts, text), nil
}

// baseName returns a file's name without folder and extension.
func baseName(file string) string {
	name := filepath.Base(file)
	return cmp.Or(strings.TrimSuffix(name, filepath.Ext(name)), name)
}
