package manpage

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/version"
)

// Write writes a page for each command of the programs. Commands whose pages have one name share
// that page, as "cityproof verify" and the program cityproof-verify do.
func Write(dir string, programs ...*cobra.Command) error {
	pages := map[string]string{}
	collect(pages, programs)
	for name, page := range pages {
		if err := app.WriteFile(filepath.Join(dir, name+".1"), []byte(page)); err != nil {
			return err
		}
	}
	return nil
}

func collect(pages map[string]string, commands []*cobra.Command) {
	for _, c := range commands {
		if c.Hidden {
			continue
		}
		name := manName(c)
		if pages[name] == "" {
			pages[name] = opening(c) + sections(c, ".SH")
		} else {
			pages[name] += fmt.Sprintf(".SH THE SEPARATE PROGRAM %s\n%s.\n%s", roff(name), roff(c.Short), sections(c, ".SS"))
		}
		collect(pages, c.Commands())
	}
}

func manName(c *cobra.Command) string { return strings.ReplaceAll(c.CommandPath(), " ", "-") }

func opening(c *cobra.Command) string {
	var b strings.Builder
	fmt.Fprintf(&b, ".TH \"%s\" 1 \"\" \"cityproof %s\"\n", roff(strings.ToUpper(manName(c))), roff(version.Number()))
	b.WriteString(".nh\n.ad l\n") // A hyphen at the end of a line would look like part of a flag.
	b.WriteString(".SH NAME\n")
	fmt.Fprintf(&b, "%s \\- %s\n", roff(manName(c)), roff(c.Short))
	return b.String()
}

// sections writes a command's help, with the macro heading before each part.
func sections(c *cobra.Command, heading string) string {
	var b strings.Builder
	section := func(name string) { fmt.Fprintf(&b, "%s %s\n", heading, name) }
	verbatim := func(text string) { fmt.Fprintf(&b, ".nf\n%s\n.fi\n", roff(text)) }
	section("SYNOPSIS")
	fmt.Fprintf(&b, ".B %s\n", roff(Usage(c)))
	if c.Long != "" {
		section("DESCRIPTION")
		verbatim(c.Long) // its lines are broken by hand, lists included
	}
	if flags := Flags(c); len(flags) > 0 {
		section("OPTIONS")
		for _, f := range flags {
			fmt.Fprintf(&b, ".TP\n.B %s\n%s\n", roff(f.Spelling), roff(f.Meaning))
		}
	}
	if c.Example != "" {
		section("EXAMPLES")
		verbatim(c.Example)
	}
	section("EXIT STATUS")
	b.WriteString("0 true or done, 1 verification failed or refused, 2 usage, 3 could not tell.\n")
	if c.HasParent() {
		section("SEE ALSO")
		fmt.Fprintf(&b, ".BR %s (1)\n", roff(manName(c.Parent())))
	}
	if c.HasAvailableSubCommands() {
		section("COMMANDS")
		for _, sub := range c.Commands() {
			if !sub.Hidden {
				fmt.Fprintf(&b, ".TP\n.BR %s (1)\n%s\n", roff(manName(sub)), roff(sub.Short))
			}
		}
	}
	return b.String()
}

// roff escapes what man(7) would take for itself.
func roff(s string) string {
	s = strings.ReplaceAll(s, `\`, `\e`)
	s = strings.ReplaceAll(s, "-", `\-`)
	lines := strings.Split(s, "\n")
	for i, l := range lines {
		if strings.HasPrefix(l, ".") || strings.HasPrefix(l, "'") {
			lines[i] = `\&` + l
		}
	}
	return strings.Join(lines, "\n")
}
