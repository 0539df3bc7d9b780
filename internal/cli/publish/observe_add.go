package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
)

// adding holds the flags of observe add that are not stored as they are given.
type adding struct {
	system              string // the name that --as gives a list of places
	who                 observatory.Observer
	as, source, mapping string
	texts               []string // the heads of --text

	result added
}

// added is what observe add --json prints.
type added struct {
	Source  string        `json:"source"`
	Format  string        `json:"format"`
	Mapping string        `json:"mapping,omitempty"` // the file
	Records int           `json:"records,omitempty"`
	Account *tableAccount `json:"account,omitempty"` // if the source was read
}

func (o *observer) addCommand() *cobra.Command {
	var s observatory.Source
	var how adding
	cmd := &cobra.Command{
		Use:   "add FORMAT FROM",
		Short: "Add a register to observe.yaml, or change its entry",
		Long: `FORMAT is one that cityproof import reads. FROM is a file, a folder of files with
a date in their names, a URL, or git+URL#PATH for a file in a git repository.

The format table takes any table. Its rows are systems or data uses, or with --as
the places of one system. The command reads it once, shows what it takes each
column for, and saves that as SOURCE.mapping.yaml, which every later reading uses.

Without --licence only facts are published, and none of the register's texts.`,
		Example: `  cityproof observe add nl-algorithm-register \
      git+https://github.com/schellevis/algoritmeregister --licence CC0-1.0 \
      --name "De Stadskrant" --contact data@stadskrant.example
  cityproof observe add table https://data.example/ai.csv --source ai-inventory
  cityproof observe add table cctv.xlsx --as city-cameras --language ko --country KR`,
		Args: cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			s.Format, s.From = args[0], args[1]
			if !o.asJSON {
				return o.add(cmd.Context(), s, &how)
			}
			aside := &observer{a: o.a.ToStderr(), file: o.file, asJSON: true}
			if err := aside.add(cmd.Context(), s, &how); err != nil {
				return err
			}
			return term.PrintJSON(o.a.Out, how.result)
		},
	}
	f := cmd.Flags()
	f.StringVar(&how.who.Name, "name", "", "your organisation's name")
	f.StringVar(&how.who.Contact, "contact", "", "your `mailbox` for objections")
	f.StringVar(&how.as, "as", "", "`name` of the source; for a table also: the rows are places of this one system")
	f.StringVar(&how.source, "source", "", "`name` of the source (default: --as, FORMAT, or a table's file name)")
	f.StringVar(&how.mapping, "mapping", "", "`file` that says what the columns mean (default: a guess)")
	app.EncodingFlag(cmd, &s.Encoding)
	f.StringArrayVar(&how.texts, "text", nil, "also publish this unused `column`, under its own header")
	f.StringVar(&s.Region, "region", "", "`column` with the state or province that tells namesakes apart (default: a guess)")
	f.StringVar(&s.Licence, "licence", "", "the licence of the register's texts")
	f.StringArrayVar(&s.Only, "only", nil, "follow only this `organisation`")
	f.StringVar(&s.Language, "language", "", "language of the rows (default: en, or for a table the workspace's)")
	f.StringVar(&s.Country, "country", "", "country, where the file names none")
	f.StringVar(&s.Organisation, "organisation", "", "owner of the rows that name none")
	f.BoolVar(&s.OwnList, "own-list", false, "the owners publish this list of places themselves; compare other lists with it")
	f.BoolVar(&o.asJSON, "json", false, "print the source and the whole import report as JSON, and all else to standard error")
	return cmd
}

func (o *observer) add(ctx context.Context, s observatory.Source, how *adding) error {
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
	if err := o.introduce(how.who, ws); err != nil {
		return err
	}
	if err := o.describe(ctx, &s, how, ws); err != nil {
		return err
	}
	c := o.config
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
	how.result.Source, how.result.Format = s.Name, s.Format
	if s.MappingFile != "" {
		how.result.Mapping = o.beside(s.MappingFile)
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

// introduce settles who the observer is. It asks for what is not known.
func (o *observer) introduce(who observatory.Observer, ws shorthand.Workspace) error {
	ask := func(question string, known ...string) (string, error) {
		if answer := cmp.Or(known...); answer != "" || !o.a.Terminal {
			return answer, nil
		}
		return o.a.Ask(o.a.Out, question)
	}
	c := o.config
	var err error
	c.Observer.Name, err = ask("Your organisation's name: ", who.Name, c.Observer.Name, ws.Accountable)
	if err != nil {
		return err
	}
	c.Observer.Contact, err = ask("Your mailbox for objections: ", who.Contact, c.Observer.Contact, ws.Contact)
	if err != nil {
		return err
	}
	if c.Observer.Name == "" || c.Observer.Contact == "" {
		return app.Usage(errors.New("registers and readers must be able to see who copies"), "give --name and --contact")
	}
	return nil
}

// describe gives a source its name and, where it needs one, its mapping.
func (o *observer) describe(ctx context.Context, s *observatory.Source, how *adding, ws shorthand.Workspace) error {
	isTable := s.Format == importer.Table
	if !isTable && how.source != "" {
		o.a.NoEffect("as", "--source names the source")
	}
	if how.as != "" {
		how.system, how.as = systemNames(how.as, s.From)
	}
	s.Name = cmp.Or(how.source, how.as, s.Format)
	if isTable {
		s.Name, s.As = cmp.Or(how.source, how.as, nameAfter(s.From)), how.as
		s.Language, s.Country = cmp.Or(s.Language, ws.Language), cmp.Or(s.Country, ws.Country)
	}
	if err := s.Check(); err != nil {
		return app.Usage(fmt.Errorf("source %q: %w", s.Name, err), "see cityproof observe add --help")
	}
	// Two tables may well have one file name. The second must not withdraw the rows of the first.
	checkName := func() error {
		if old, ok := o.config.Sources[s.Name]; ok && isTable && how.source == "" && how.as == "" && old.From != s.From {
			return app.Usage(fmt.Errorf("%s has another source named %s", o.file, s.Name),
				"give this one a name with --source; --source "+s.Name+" replaces the other's address")
		}
		return nil
	}
	if err := checkName(); err != nil || !isTable && how.mapping == "" && how.texts == nil && s.Region == "" && s.Encoding == "" {
		return err
	}
	if err := o.addTable(ctx, s, how); err != nil {
		return err
	}
	return checkName() // A known register has its own.
}
