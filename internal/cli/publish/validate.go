package publish

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

func validateCommand(a *app.App) *cobra.Command {
	var workspace string
	var expand, rules, asJSON bool
	cmd := &cobra.Command{
		Use:   "validate FILE|DIR…",
		Short: "Check declarations before they are published; nothing is sent",
		Long: `Checks declarations against the rules that need no other records, and says how
to fix each problem. The node checks the remaining rules when you publish.`,
		Example: "  cityproof validate plaza-cameras.yaml\n  cityproof validate plaza-cameras.yaml --expand    the long form that is signed",
	}
	cmd.Flags().StringVar(&workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	cmd.Flags().BoolVar(&expand, "expand", false, "print the long form, which is what gets signed")
	cmd.Flags().BoolVar(&rules, "rules", false, "list the publication rules")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if rules {
			if len(args) > 0 {
				a.Note("note: --rules only lists the rules, so no file was checked.")
			}
			return listRules(a, asJSON)
		}
		if len(args) == 0 {
			return app.Usage(fmt.Errorf("which file?"), "cityproof validate FILE; cityproof new CASE writes one")
		}
		ws, err := app.FindWorkspace(workspace, folderOf(args[0]))
		if err != nil {
			return err
		}
		sources, err := load(args, ws)
		if err != nil {
			return err
		}
		if expand {
			return printLongForm(a, sources, asJSON)
		}
		return validateSources(a, sources, ws.City, asJSON)
	}
	return cmd
}

// printLongForm prints the drafts as YAML, or as one JSON array of what a .jsonl file has on each line.
func printLongForm(a *app.App, sources []*office.Source, asJSON bool) error {
	all := []json.RawMessage{}
	for _, s := range sources {
		if err := writeMadeFiles(a, s); err != nil {
			return err
		}
		if !asJSON {
			if _, err := a.Out.Write(draft.Format(s.Drafts)); err != nil {
				return err
			}
			continue
		}
		lines, err := draft.FormatLines(s.Drafts)
		if err != nil {
			return app.Usage(fmt.Errorf("%s has no long form in JSON: %w", s.File, err), "leave out --json")
		}
		for line := range bytes.Lines(lines) {
			all = append(all, line)
		}
	}
	if !asJSON {
		return nil
	}
	return term.PrintJSON(a.Out, all)
}

// writeMadeFiles writes the lists of sites that were made for a source's drafts, because the long form
// only names them. It replaces no file.
func writeMadeFiles(a *app.App, s *office.Source) error {
	for _, d := range s.Drafts {
		for _, f := range d.Files {
			if f.Content == nil {
				continue
			}
			path := filepath.Join(string(s.Folder), filepath.FromSlash(f.Name))
			switch there, err := s.Folder.ReadFile(f.Name); {
			case err == nil && bytes.Equal(there, f.Content):
				continue
			case !errors.Is(err, fs.ErrNotExist):
				return app.Usage(fmt.Errorf("the long form needs a list of sites in %s, and another file is there", term.Line(path)), "move that file away")
			}
			if err := app.WriteFile(path, f.Content); err != nil {
				return err
			}
			a.Note("Wrote %s, which the long form names.", term.Line(path))
		}
	}
	return nil
}

func listRules(a *app.App, asJSON bool) error {
	if asJSON {
		return term.PrintJSON(a.Out, publication.Rules())
	}
	var rows [][]string
	for _, r := range publication.Rules() {
		rows = append(rows, []string{r.ID, r.Level.String(), r.Text})
	}
	term.Columns(a.Out, rows)
	return nil
}

// failureJSON is the result of one rule, for --json.
type failureJSON struct {
	File    string `json:"file"`
	Line    int    `json:"line"`
	Record  string `json:"record"`
	Rule    string `json:"rule"`
	Level   string `json:"level"`
	Field   string `json:"field"`
	Value   string `json:"value,omitempty"`
	Message string `json:"message"`
	Hint    string `json:"hint,omitempty"`
}

func describeFailure(file string, r office.Result) failureJSON {
	return failureJSON{file, draft.Line(r.Draft, r.Field), office.RecordName(r.Draft), r.Rule, r.Level.String(), r.Field, r.Value, r.Message, r.Hint}
}

func validateSources(a *app.App, sources []*office.Source, city string, asJSON bool) error {
	records, rejects, warnings := 0, 0, 0
	var validator office.Validator
	listed := []failureJSON{}
	for _, s := range sources {
		results, outside, err := validator.Check(s, city, a.Now())
		if err != nil {
			return err
		}
		problems, remarks := office.Problems(results), office.Remarks(results)
		records += len(s.Drafts)
		rejects += len(problems)
		warnings += len(remarks)
		for _, r := range results {
			listed = append(listed, describeFailure(s.File, r))
		}
		printAccounts(a, s.Drafts)
		if asJSON {
			continue
		}
		printFailures(a, s.File, problems)
		printRemarks(a, remarks)
		for _, d := range s.Drafts {
			if d.Operation != declaration.Publish {
				a.Note("%s is about %s: it is fetched, changed and checked when you publish.", s.File, term.Line(d.Target))
			}
		}
		for _, name := range outside {
			a.Note("%s names %s, which is not in this file: that it is in the log is checked when you publish.", s.File, term.Line(name))
		}
	}
	if asJSON {
		if err := term.PrintJSON(a.Out, listed); err != nil {
			return err
		}
	} else if rejects > 0 {
		a.Say("%d to fix before publishing.", rejects)
	} else {
		a.Say("%s, nothing to fix%s.", term.Count(records, "record", "records"), shownLater(warnings))
	}
	if rejects > 0 {
		return &app.SilentError{Code: app.ExitFalse}
	}
	return nil
}

func shownLater(warnings int) string {
	if warnings == 0 {
		return ""
	}
	return fmt.Sprintf("; %s will show once published", term.Count(warnings, "remark", "remarks"))
}

// maxPrinted limits the failures printed for one file. An imported register can have thousands.
const maxPrinted = 50

// printFailures prints a file's broken rules with their line numbers.
func printFailures(a *app.App, file string, problems []office.Result) {
	for _, r := range problems[:min(len(problems), maxPrinted)] {
		printResult(a, r.Draft, r.Result)
	}
	if more := len(problems) - maxPrinted; more > 0 {
		a.Say("… and %d more in %s (all of them: --json)", more, file)
	}
}

// printResult prints the result of one rule.
func printResult(a *app.App, d *draft.Draft, r publication.Result) {
	at := d.File
	if l := draft.Line(d, r.Field); l > 0 {
		at = fmt.Sprintf("%s:%d", d.File, l)
	}
	value := ""
	if r.Value != "" {
		value = fmt.Sprintf(" = %q", term.Line(r.Value))
	}
	a.Say("%s %s%s", at, term.Line(r.Field), value)
	a.Say("  %s  %s", r.Rule, term.Line(r.Message))
	if r.Hint != "" {
		a.Say("        %s", term.Printable(r.Hint))
	}
}

// printAccounts says how the tables that the drafts name were read.
func printAccounts(a *app.App, drafts []*draft.Draft) {
	for _, d := range drafts {
		for i, line := range d.Account {
			a.Note("%s", term.Hang(strings.Repeat(" ", 2*min(i, 1)), term.Line(line), a.Width()))
		}
	}
}

// printRemarks prints the warnings that will be public with the records. If there are many, it
// prints a count for each.
func printRemarks(a *app.App, all []office.Result) {
	if len(all) == 0 {
		return
	}
	a.Say("Once published, these will show:")
	if len(all) <= maxPrinted/2 {
		for _, w := range all {
			a.Say("  %s  %s: %s", w.Rule, term.Line(office.RecordName(w.Draft)), term.Line(w.Message))
			if w.Hint != "" {
				a.Say("        %s", term.Printable(w.Hint))
			}
		}
		return
	}
	count := map[string]int{}
	for _, w := range all {
		count[w.Rule+"  "+term.Line(w.Message)]++
	}
	var rows []string
	for message := range count {
		rows = append(rows, message)
	}
	slices.Sort(rows)
	for _, message := range rows {
		a.Say("  %s (%d)", message, count[message])
	}
}

// folderOf returns a file's folder, or path itself if it has no extension.
func folderOf(path string) string {
	if filepath.Ext(path) == "" {
		return path
	}
	return filepath.Dir(path)
}
