package publish

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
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
			for _, s := range sources {
				if err := writeMadeFiles(a, s); err != nil {
					return err
				}
				if _, err := a.Out.Write(draft.Format(s.drafts)); err != nil {
					return err
				}
			}
			return nil
		}
		return validateSources(a, sources, ws.City, asJSON)
	}
	return cmd
}

// writeMadeFiles writes the lists of sites that were made for a source's drafts, because the long form
// only names them. It replaces no file.
func writeMadeFiles(a *app.App, s *source) error {
	for _, d := range s.drafts {
		for _, f := range d.Files {
			if f.Content == nil {
				continue
			}
			path := filepath.Join(s.files.dir, filepath.FromSlash(f.Name))
			switch there, err := s.files.ReadFile(f.Name); {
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

func validateSources(a *app.App, sources []*source, city string, asJSON bool) error {
	records, rejects, warnings := 0, 0, 0
	outside := &assumed{}
	listed := []failureJSON{}
	for _, s := range sources {
		outside.names = nil
		if err := draft.Number(published(s.drafts), outside); err != nil {
			return err
		}
		outside.add(s.drafts)
		results := checkDrafts(s.drafts, city, a.Now())
		records += len(s.drafts)
		for i, d := range s.drafts {
			for _, r := range results[i] {
				if r.Level == publication.Reject {
					rejects++
				} else {
					warnings++
				}
				listed = append(listed, failureJSON{s.file, draft.Line(d, r.Field), recordName(d), r.Rule, r.Level.String(), r.Field, r.Value, r.Message, r.Hint})
			}
		}
		printAccounts(a, s.drafts)
		if asJSON {
			continue
		}
		printFailures(a, s, results)
		printRecordWarnings(a, s.drafts, results)
		for _, d := range s.drafts {
			if d.Operation != declaration.Publish {
				a.Note("%s is about %s: it is fetched, changed and checked when you publish.", s.file, term.Line(d.Target))
			}
		}
		for _, name := range outside.names {
			a.Note("%s names %s, which is not in this file: that it is in the log is checked when you publish.", s.file, term.Line(name))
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

// published returns the drafts of new records.
func published(drafts []*draft.Draft) []*draft.Draft {
	return slices.DeleteFunc(slices.Clone(drafts), func(d *draft.Draft) bool { return d.Operation != declaration.Publish })
}

func shownLater(warnings int) string {
	if warnings == 0 {
		return ""
	}
	return fmt.Sprintf("; %s will show once published", term.Count(warnings, "remark", "remarks"))
}

// assumed replaces the node for validate. It numbers records from 1 and assumes that every nickname that a file
// refers to exists.
type assumed struct {
	earlier run
	names   []string // nicknames assumed to exist
}

func (r *assumed) add(drafts []*draft.Draft) { r.earlier.add(drafts) }

// Next implements draft.Registry.
func (r *assumed) Next(kind declaration.Kind) (uint32, error) { return 1 + r.earlier.count[kind], nil }

// Lookup implements draft.Registry: no new nickname is taken.
func (*assumed) Lookup(declaration.Kind, string) (declaration.Subject, bool, error) {
	return declaration.Subject{}, false, nil
}

// Assume implements draft.Assumer, with numbers that no draft gets.
func (r *assumed) Assume(kinds []declaration.Kind, nickname string) declaration.Subject {
	for _, kind := range kinds {
		if s, ok := r.earlier.named[name{kind, nickname}]; ok {
			return s
		}
	}
	if !slices.Contains(r.names, nickname) {
		r.names = append(r.names, nickname)
	}
	return declaration.Subject{Kind: kinds[0], Number: 900_000_000 + uint32(slices.Index(r.names, nickname))} //nolint:gosec // a file names few
}

// checkDrafts runs the rules that need only the record on each draft.
func checkDrafts(drafts []*draft.Draft, city string, now time.Time) [][]publication.Result {
	out := make([][]publication.Result, len(drafts))
	for i, d := range drafts {
		if len(d.Set) > 0 || d.Kind() == "" {
			continue // an amendment's record is known when it is published
		}
		out[i] = publication.CheckRecord(draft.Preview(d, city, now), now)
		if !slices.ContainsFunc(out[i], rejects) {
			out[i] = append(out[i], checkWithheld(d, city, now)...)
		}
	}
	return out
}

// fromNode groups the node's rule results by draft.
func fromNode(drafts []*draft.Draft, e *client.RuleError) [][]publication.Result {
	out := make([][]publication.Result, len(drafts))
	for _, r := range e.Results {
		level := publication.Warn
		if r.Reject {
			level = publication.Reject
		}
		if r.Submission < len(out) {
			out[r.Submission] = append(out[r.Submission], publication.Result{
				Rule: r.Rule, Level: level, Field: r.Field, Value: r.Value, Message: r.Message, Hint: r.Hint,
			})
		}
	}
	return out
}

// maxPrinted limits the failures printed for one file. An imported register can have thousands.
const maxPrinted = 50

// printFailures prints the rejections with their line numbers and returns their count.
func printFailures(a *app.App, s *source, results [][]publication.Result) int {
	n := 0
	for i, rs := range results {
		for _, r := range rs {
			if r.Level != publication.Reject {
				continue
			}
			if n++; n <= maxPrinted {
				printResult(a, s.drafts[i], r)
			}
		}
	}
	if n > maxPrinted {
		a.Say("… and %d more in %s (all of them: --json)", n-maxPrinted, s.file)
	}
	return n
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

// printRecordWarnings prints the warnings that will be public with the records. If there are many, it prints a
// count for each.
func printRecordWarnings(a *app.App, drafts []*draft.Draft, results [][]publication.Result) {
	type remark struct {
		d *draft.Draft
		r publication.Result
	}
	var all []remark
	for i, rs := range results {
		for _, r := range rs {
			if r.Level == publication.Warn {
				all = append(all, remark{drafts[i], r})
			}
		}
	}
	if len(all) == 0 {
		return
	}
	a.Say("Once published, these will show:")
	if len(all) <= maxPrinted/2 {
		for _, w := range all {
			a.Say("  %s  %s: %s", w.r.Rule, term.Line(recordName(w.d)), term.Line(w.r.Message))
			if w.r.Hint != "" {
				a.Say("        %s", term.Printable(w.r.Hint))
			}
		}
		return
	}
	count := map[string]int{}
	for _, w := range all {
		count[w.r.Rule+"  "+term.Line(w.r.Message)]++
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

// printWarnings prints the node's warnings about accepted records. If there are many, it prints a count for each
// rule.
func printWarnings(a *app.App, signed *pending, warnings []client.RuleResult) {
	const few = 5
	if len(warnings) <= few {
		for _, w := range warnings {
			name := ""
			if at := signed.Done + w.Submission; at < len(signed.Records) {
				name = signed.Records[at].Name
			}
			a.Note("  %s  %s: %s", term.Line(w.Rule), term.Line(name), term.Line(w.Message))
		}
		return
	}
	count := map[string]int{}
	for _, w := range warnings {
		count[term.Line(w.Rule)]++
	}
	var rules []string
	for _, rule := range slices.Sorted(maps.Keys(count)) {
		rules = append(rules, fmt.Sprintf("%d %s", count[rule], rule))
	}
	a.Note("  remarks: %s (cityproof validate lists them)", strings.Join(rules, ", "))
}

// folderOf returns a file's folder, or path itself if it has no extension.
func folderOf(path string) string {
	if filepath.Ext(path) == "" {
		return path
	}
	return filepath.Dir(path)
}
