package help

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/serve/manual"
)

const maxHits, maxPointers = 8, 2

// Command returns the command that replaces Cobra's help. Like that one, it exits with 0 even if it
// finds nothing.
func Command(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND | TOPIC | WORD...]",
		Short: "Explain a command, or read and search the manual",
		Long: `help prints the help of a command, or a page of the manual. "help topics" lists
the pages, and TOPIC#SECTION prints one section of a page. If a command and a
page have the same name, the page follows the command's help.

Any other words are searched for in the manual.`,
		ValidArgsFunction: complete,
		RunE: func(c *cobra.Command, args []string) error {
			return reader{a, c.Root(), manual.Embedded()}.answer(args)
		},
	}
}

// reader answers one call of the command.
type reader struct {
	app     *app.App
	program *cobra.Command
	manual  *manual.Manual
}

func (r reader) answer(args []string) error {
	asked := strings.Join(args, " ")
	name, anchor, _ := strings.Cut(asked, "#")
	file, isTopic := r.manual.Find(name)
	command, rest, err := r.program.Find(args)
	isCommand := err == nil && len(rest) == 0
	switch {
	case isCommand && isTopic:
		if err := explain(command); err != nil {
			return err
		}
		r.app.Say("")
		r.show(file, "")
	case isCommand:
		if err := explain(command); err != nil {
			return err
		}
		r.pointToPages(asked)
	case isTopic:
		r.show(file, anchor)
	case asked == "topics":
		r.list()
	default:
		hits := r.manual.Search(asked, maxHits)
		if len(hits) == 0 && err == nil && command != r.program { // The other words are its arguments.
			return explain(command)
		}
		r.showHits(asked, hits)
	}
	return nil
}

func explain(c *cobra.Command) error {
	c.InitDefaultHelpFlag()
	c.InitDefaultVersionFlag()
	return c.Help()
}

func (r reader) show(file manual.File, anchor string) {
	if file.IsPicture() {
		r.app.Note("This is a picture. A desk or a node shows it at /help/%s.", file.Topic)
		return
	}
	if !file.IsPage() {
		fmt.Fprintf(r.app.Out, "%s", file.Bytes())
		return
	}
	page := r.manual.Parse(file)
	blocks := page.Blocks(anchor)
	if blocks == nil {
		r.app.Note("The page has no section %q. These are its sections:", anchor)
		for _, s := range page.Sections {
			r.app.Note("  %s help %s#%s", r.program.Name(), file.Topic, s.Anchor)
		}
		return
	}
	r.print(printer{page, r.program.Name()}.blocks(blocks, r.app.Width(), true))
}

// pointToPages follows a command's help, because whoever asks about "erase" may want the task.
func (r reader) pointToPages(asked string) {
	if hits := r.manual.Search(asked, maxPointers); len(hits) > 0 {
		r.app.Say("")
		r.showHits(asked, hits)
	}
}

func (r reader) list() {
	var rows [][]string
	for _, page := range r.manual.Pages() {
		rows = append(rows, []string{"  " + page.Topic, page.Title})
	}
	r.app.Say("%s help TOPIC prints a page. Other words search the manual.\n", r.program.Name())
	term.Table(r.app.Out, rows, r.app.Width())
}

func (r reader) showHits(asked string, hits []manual.Hit) {
	if len(hits) == 0 {
		r.app.Note("The manual has nothing on %q. Try fewer or other words.\n%s help topics lists its pages.", asked, r.program.Name())
		return
	}
	r.app.Say("These pages of the manual fit %q best:", asked)
	for _, hit := range hits {
		title := hit.Title
		if hit.Section != "" {
			title += " > " + hit.Section
		}
		var snippet strings.Builder
		for _, span := range hit.Snippet {
			snippet.WriteString(span.Text)
		}
		r.print([]string{"", r.program.Name() + " help " + hit.String()})
		r.print(hang("  ", wrap(title, r.app.Width()-2)))
		r.print(hang("    ", wrap(snippet.String(), r.app.Width()-4)))
	}
}

func (r reader) print(lines []string) { fmt.Fprintln(r.app.Out, strings.Join(lines, "\n")) }
