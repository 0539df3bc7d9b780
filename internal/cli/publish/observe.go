package publish

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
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
		if !s.IsRemote() && !filepath.IsAbs(s.From) {
			s.From = filepath.Join(filepath.Dir(o.file), s.From)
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

func (o *observer) addCommand() *cobra.Command {
	var s observatory.Source
	var who observatory.Observer
	cmd := &cobra.Command{
		Use:   "add FORMAT FROM",
		Short: "Add a register to observe.yaml, or change its entry",
		Long: `FORMAT is one that cityproof import reads. FROM is a file, a folder of files with
a date in their names, a URL, or git+URL#PATH for a file in a git repository.

Without --licence only facts are published, and none of the register's texts.`,
		Example: `  cityproof observe add nl-algorithm-register \
      git+https://github.com/schellevis/algoritmeregister --licence CC0-1.0 \
      --name "De Stadskrant" --contact data@stadskrant.example`,
		Args: cobra.ExactArgs(2),
		RunE: func(_ *cobra.Command, args []string) error {
			s.Name, s.Format, s.From = cmp.Or(s.Name, args[0]), args[0], args[1]
			return o.add(s, who)
		},
	}
	f := cmd.Flags()
	f.StringVar(&who.Name, "name", "", "your organisation's name")
	f.StringVar(&who.Contact, "contact", "", "your `mailbox` for objections")
	f.StringVar(&s.Name, "as", "", "`name` of the source (default: FORMAT)")
	f.StringVar(&s.Licence, "licence", "", "the licence of the register's texts")
	f.StringArrayVar(&s.Only, "only", nil, "follow only this `organisation`")
	f.StringVar(&s.Language, "language", "", "language of a camera list (default: en)")
	f.StringVar(&s.Country, "country", "", "country, where the file names none")
	f.StringVar(&s.Organisation, "organisation", "", "owner of a camera list that names none")
	return cmd
}

func (o *observer) add(s observatory.Source, who observatory.Observer) error {
	o.config = &observatory.Config{}
	if isFile(o.file) {
		if _, err := o.sources(nil); err != nil {
			return err
		}
	}
	ws, err := app.FindWorkspace("", filepath.Dir(o.file))
	if err != nil {
		return err
	}
	if !s.IsRemote() {
		if _, err := os.Stat(s.From); err != nil {
			return app.Usage(err, "FROM is a file, a folder, a URL or git+URL#PATH")
		}
		if s.From, err = filepath.Abs(s.From); err != nil {
			return err
		}
	}
	answers := bufio.NewScanner(o.a.In)
	ask := func(question string, known ...string) string {
		if answer := cmp.Or(known...); answer != "" || !o.a.Terminal {
			return answer
		}
		fmt.Fprint(o.a.Out, question)
		answers.Scan()
		return strings.TrimSpace(answers.Text())
	}
	c := o.config
	c.Observer.Name = ask("Your organisation's name: ", who.Name, c.Observer.Name, ws.Accountable)
	c.Observer.Contact = ask("Your mailbox for objections: ", who.Contact, c.Observer.Contact, ws.Contact)
	if c.Observer.Name == "" || c.Observer.Contact == "" {
		return app.Usage(errors.New("registers and readers must be able to see who copies"), "give --name and --contact")
	}
	if c.Sources == nil {
		c.Sources = map[string]observatory.Source{}
	}
	c.Sources[s.Name] = s
	data, err := c.Format()
	if err != nil {
		return app.Usage(err, "see cityproof observe add --help")
	}
	if err := app.WriteFile(o.file, data); err != nil {
		return err
	}
	o.say("Wrote %s to %s.", s.Name, o.file)
	if s.Licence == "" {
		o.say("It has no --licence, so its texts will not be copied.")
	}
	o.a.Say("\nSee what would be published:\n  cityproof observe try")
	if ws.Node == "" {
		o.a.Say(`To publish it you need a key and a node. Use your own id and address:
  cityproof keygen observer.key --plain
  cityproof-node init --city nl-observer --url http://localhost:8080 \
      --dir node --publisher "$(cityproof keygen observer.key --public)"
  cityproof-node run --config node/node.yaml &
  cityproof observe run --node http://localhost:8080 --key observer.key \
      --trust node/trust.json`)
	}
	return nil
}
