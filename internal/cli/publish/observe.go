package publish

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
)

// observer holds what the observe commands share.
type observer struct {
	a      *app.App
	file   string // observe.yaml
	asJSON bool
	config *observatory.Config
}

func observeCommand(a *app.App) *cobra.Command {
	o := &observer{a: a}
	cmd := &cobra.Command{
		Use:   "observe",
		Short: "Follow public registers and publish what changes in them",
		Long: `Reads registers that others keep, and publishes what is new, changed or gone in
your own log, marked as copied. A difference that looks like a slip of the
copying is held until you accept or dismiss it.

Begin with add and try, which need no key and no node.`,
	}
	cmd.PersistentFlags().StringVar(&o.file, "config", "observe.yaml", "the `file` that lists the sources")
	cmd.AddCommand(o.addCommand(), o.tryCommand(), o.runCommand(), o.heldCommand(), o.statusCommand(),
		o.decideCommand("accept", observatory.Accepted, "Say that a held change is real; the next run publishes it"),
		o.decideCommand("dismiss", observatory.Dismissed, "Say that a held change is a slip of the copying"))
	return cmd
}

// sources reads the configuration and returns the named sources, or else all.
func (o *observer) sources(names []string) ([]observatory.Source, error) {
	data, err := app.ReadYAML(o.file, 1<<20)
	if err != nil {
		return nil, app.Usage(err, "begin with cityproof observe add FORMAT FROM")
	}
	if o.config, err = observatory.ParseConfig(data); err != nil {
		return nil, app.Usage(fmt.Errorf("%s: %w", o.file, err), "correct the file")
	}
	all := slices.Sorted(maps.Keys(o.config.Sources))
	if len(names) == 0 {
		names = all
	}
	var out []observatory.Source
	for _, name := range names {
		s, ok := o.config.Sources[name]
		if !ok {
			return nil, app.Usage(fmt.Errorf("%s has no source %q", o.file, name), "it has: "+strings.Join(all, ", "))
		}
		if !s.IsRemote() {
			s.From = o.beside(s.From)
		}
		out = append(out, s)
	}
	return out, nil
}

// dir returns the folder of a source's state, files and receipts.
func (o *observer) dir(s observatory.Source) string {
	return filepath.Join(filepath.Dir(o.file), "observed", s.Name)
}

// say prints a line that may hold a register's text.
func (o *observer) say(format string, args ...any) {
	o.a.Say("%s", o.a.Fit(term.Line(words.Typed(fmt.Sprintf(format, args...)))))
}

// item prints a labelled line of a list.
func (o *observer) item(label, text string) {
	o.a.Say("%s", term.Hang(fmt.Sprintf("  %-9s", label), term.Line(words.Typed(text)), o.a.Width()))
}
