package publish

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

// filer is one run of cityproof filing.
type filer struct {
	a *app.App
	app.Connection
	out, language  string
	drafts, asJSON bool
	force          bool
	year           int
	unread         []string // the files of drafts that can't be read
	trusted        bool     // the records were checked against keys that the user trusts
}

func filingCommand(a *app.App) *cobra.Command {
	r := &filer{a: a}
	cmd := &cobra.Command{
		Use:   "filing [KIND]",
		Short: "Write what your city must file elsewhere, from its records",
		Long: `Writes a filing, such as the GDPR's record of processing activities, from your
city's published records, and lists its gaps. It needs no key and sends nothing.

Without KIND it lists the kinds. KIND may also be a .yaml file that describes
another filing. Without --out it only lists the gaps.

Names of persons come from the file ` + filing.NamesFile + ` beside the workspace. They
are never published. cityproof desk asks for them, and for the other gaps.`,
		Example: "  cityproof filing gdpr-30 --out record.xlsx\n  cityproof filing jp-file-register --drafts --out sheets.pdf",
		Args:    cobra.MaximumNArgs(1),
	}
	r.Flags(cmd)
	cmd.Flags().StringVar(&r.out, "out", "", "`file` to write; its ending chooses the format")
	cmd.Flags().StringVar(&r.language, "lang", "", "`language` of a filing that has none of its own (default: the workspace's)")
	cmd.Flags().IntVar(&r.year, "year", 0, "`year` of a filing that is for one (default: that of the newest report)")
	cmd.Flags().BoolVar(&r.drafts, "drafts", false, "include the unpublished drafts beside the workspace, marked as such")
	cmd.Flags().BoolVar(&r.force, "force", false, "replace the file of --out if it is there already")
	cmd.Flags().BoolVar(&r.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) == 1:
			return r.run(cmd.Context(), args[0])
		case r.out != "":
			return app.Usage(errors.New("which kind of filing?"), kindsHint)
		}
		return r.list()
	}
	return cmd
}

const kindsHint = "cityproof filing lists the kinds; the file of another ends in .yaml"

// kindJSON is a kind of filing in the output of --json.
type kindJSON struct {
	Kind       string   `json:"kind"`
	Title      string   `json:"title"`
	Source     string   `json:"source"`
	URL        string   `json:"url"`
	ReadOn     string   `json:"read_on"`
	Disclaimer string   `json:"disclaimer"`
	Note       string   `json:"note"`
	Countries  []string `json:"countries"`
	Outputs    []string `json:"outputs"`
}

func describeKind(k *filing.Kind) kindJSON {
	return kindJSON{
		Kind: k.Name, Title: k.Title.In("en"), Source: k.Source.In("en"), URL: k.URL, ReadOn: k.ReadOn,
		Disclaimer: k.Disclaimer(words.English()), Note: k.Note.In("en"),
		Countries: append([]string{}, k.Countries...), Outputs: k.Outputs,
	}
}

func (r *filer) list() error {
	kinds, err := filing.All("")
	if err != nil {
		return err
	}
	var all []kindJSON
	for _, k := range kinds {
		all = append(all, describeKind(k))
	}
	if r.asJSON {
		return term.PrintJSON(r.a.Out, all)
	}
	for _, k := range all {
		r.a.Say("%-22s %s (%s)", k.Kind, k.Title, strings.Join(k.Outputs, ", "))
	}
	return nil
}

func readKind(name string) (k *filing.Kind, err error) {
	if ext := filepath.Ext(name); ext != ".yaml" && ext != ".yml" {
		if k, err = filing.Shipped(name); err != nil {
			return nil, app.Usage(err, kindsHint)
		}
		return k, nil
	}
	data, err := app.ReadYAML(name, filing.MaxFile)
	if err == nil {
		k, err = filing.Parse(name, data)
	}
	if err != nil {
		return nil, app.Usage(err, "cityproof help reference/filing-format says how to describe a filing")
	}
	return k, nil
}

func (r *filer) run(ctx context.Context, name string) error {
	k, err := readKind(name)
	if err != nil {
		return err
	}
	output := strings.ToLower(strings.TrimPrefix(filepath.Ext(r.out), "."))
	switch {
	case r.out != "" && !slices.Contains(k.Outputs, output):
		return app.Usage(fmt.Errorf("%s can't be written as %s", k.Name, r.out), "let the file's name end in ."+strings.Join(k.Outputs, " or ."))
	case r.out != "" && !r.force && exists(r.out): // It may be the very table that the records came from.
		return app.Usage(fmt.Errorf("%s is there already", r.out), "choose another name, or give --force to replace it")
	case r.year != 0 && k.Year == "":
		return app.Usage(fmt.Errorf("%s is not for one year", k.Name), "leave --year out")
	case r.language != "" && !slices.Contains(words.Tags(), r.language):
		return app.Usage(fmt.Errorf("there are no words in the language %q", r.language), "give one of "+strings.Join(words.Tags(), ", "))
	case r.language != "" && k.Language != "" && r.language != k.Language:
		return app.Usage(fmt.Errorf("%s is always written in %s", k.Name, k.Language), "leave --lang out")
	}
	f, err := r.fill(ctx, k)
	if _, noYear := errors.AsType[*filing.NoYearError](err); noYear {
		return app.Usage(err, "give another --year, or write that year's report in cityproof desk")
	} else if err != nil {
		return err
	}
	if r.out != "" {
		if err := r.write(ctx, f, output); err != nil {
			return err
		}
	}
	if r.asJSON {
		return r.printJSON(f)
	}
	r.print(f)
	return nil
}

func (r *filer) fill(ctx context.Context, k *filing.Kind) (*filing.Filing, error) {
	ws, err := app.FindWorkspace(r.Workspace, ".")
	if err != nil {
		return nil, err
	}
	folder := office.Folder(filepath.Dir(cmp.Or(r.Workspace, app.NearestWorkspace("."))))
	node, err := r.a.Dial(ctx, r.Connection, ws)
	if err != nil {
		return nil, err
	}
	defer node.Close()
	if r.trusted = node.Known().Trusted; !r.trusted {
		r.a.Note("%s", r.a.Fit("warning: the log's keys are the node's own word, and nobody's signature was checked; "+
			"cityproof use HOST, or --trust FILE, gives keys to check by"))
	}
	published, err := office.ReadCity(ctx, node, nil)
	if err != nil {
		return nil, err
	}
	ws.City = cmp.Or(ws.City, node.Known().City)
	source := office.FilingSource{Records: published.Records, Attachment: published.Attachment, Workspace: ws, Folder: folder, Now: r.a.Now()}
	filled, err := source.Fill(k, office.FilingChoices{Year: r.year, Language: r.language, WithDrafts: r.drafts})
	if err != nil {
		return nil, err
	}
	r.unread = filled.Unread
	return filled.Filing, nil
}

func (r *filer) write(ctx context.Context, f *filing.Filing, output string) error {
	var b bytes.Buffer
	if output != filing.PDF {
		if err := f.Write(&b, output); err != nil {
			return err
		}
		return app.WriteFile(r.out, b.Bytes())
	}
	dir, err := os.MkdirTemp("", "cityproof-filing") // Only this user can read it, and the page has names.
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	page := filepath.Join(dir, "filing.html")
	if err := f.Write(&b, filing.HTML); err != nil {
		return err
	}
	if err := app.WriteFile(page, b.Bytes()); err != nil {
		return err
	}
	if err := app.PrintPDF(ctx, page, r.out); err != nil {
		return app.Unknown(err, "let --out end in .html, and print that file in any browser")
	}
	return nil
}

// mend says where a gap is closed.
func mend(f *filing.Filing, g *filing.Gap) (places []string) {
	for _, name := range f.Names {
		if name.Item == g.Item {
			return []string{name.Key + " in " + filing.NamesFile}
		}
	}
	for _, field := range g.Fields {
		places = append(places, field.Path+" of "+cmp.Or(field.Record.File, field.Record.ID))
	}
	return places
}

func (r *filer) print(f *filing.Filing) {
	const mostGaps, mostPlaces = 50, 2
	a, l := r.a, words.English()
	say := func(text string) { a.Say("%s", a.Fit(term.Line(text))) }
	counts := fmt.Sprintf("rows: %d", len(f.Rows))
	if f.Year != 0 {
		counts = fmt.Sprintf("year: %d, %s", f.Year, counts)
	}
	if r.drafts {
		counts += fmt.Sprintf(", of them drafts: %d", f.Drafts())
	}
	if r.out != "" {
		say(fmt.Sprintf("Wrote %s (%s).", r.out, counts))
	} else {
		say(fmt.Sprintf("%s (%s). Give --out FILE to write it.", f.Kind.Title.In("en"), counts))
	}
	for _, name := range r.unread {
		say("Left out: " + name + " can't be read as drafts. cityproof validate says why.")
	}
	switch {
	case f.Gaps != nil:
		a.Say("\nGaps: %d. cityproof desk asks for them under Filings.", len(f.Gaps))
	case f.Kind.Year != "" && f.Years == nil:
		a.Say("Your city has no yearly report yet. cityproof desk helps to write one.")
	case f.Rows == nil:
		a.Say("None of your city's records belongs in it.")
	default:
		a.Say("It has no gaps.")
	}
	for _, g := range f.Gaps[:min(len(f.Gaps), mostGaps)] {
		line := g.Line(l)
		if places := mend(f, g); places != nil {
			line += " (" + strings.Join(places[:min(len(places), mostPlaces)], "; ") + ")"
		}
		a.Say("  %s", term.Line(line))
	}
	if len(f.Gaps) > mostGaps {
		a.Say("  and %d more, which --json lists", len(f.Gaps)-mostGaps)
	}
	a.Say("")
	if note := f.Kind.Note.In("en"); note != "" {
		say(note)
	}
	say(f.Kind.Disclaimer(l))
}

func (r *filer) printJSON(f *filing.Filing) error {
	type gap struct {
		Record string        `json:"record"` // empty in the head
		Draft  string        `json:"draft"`  // its file, if it was never published
		Item   string        `json:"item"`
		Reason filing.Reason `json:"reason"`
		Rows   int           `json:"rows"`
		Text   string        `json:"text"`
		Where  []string      `json:"where"`
	}
	gaps := []gap{}
	for _, g := range f.Gaps {
		one := gap{Reason: g.Reason, Rows: g.Rows, Text: g.Line(words.English()), Where: append([]string{}, mend(f, g)...)}
		if g.Record != nil {
			one.Record, one.Draft = g.Record.ID, g.Record.File
		}
		if g.Item != nil {
			one.Item = g.Item.Key
		}
		gaps = append(gaps, one)
	}
	return term.PrintJSON(r.a.Out, struct {
		kindJSON
		File    string   `json:"file"`
		Trusted bool     `json:"trusted"`
		Rows    int      `json:"rows"`
		Drafts  int      `json:"drafts"`
		Unread  []string `json:"unread"`
		Gaps    []gap    `json:"gaps"`
		Year    int      `json:"year,omitempty"`
	}{describeKind(f.Kind), r.out, r.trusted, len(f.Rows), f.Drafts(), append([]string{}, r.unread...), gaps, f.Year})
}
