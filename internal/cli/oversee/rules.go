package oversee

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/words"
)

// bookChoice holds the flags that choose a rule book.
type bookChoice struct {
	app.Register
	number  int
	version string
}

func (c *bookChoice) flags(cmd *cobra.Command) {
	c.Flags(cmd)
	cmd.Flags().IntVar(&c.number, "book", 0, "the book with this `number`, 1 to 3, which comes with this program; needs no network")
	cmd.Flags().StringVar(&c.version, "version", "", "the book that this `file`, a version of root.json, brings")
}

// use calls f with the chosen book, which by default is the one in force.
func (c *bookChoice) use(ctx context.Context, a *app.App, f func(*rulebook.Book, []rulebook.Edition) error) error {
	if c.number != 0 && c.version != "" {
		return app.Usage(errors.New("--book and --version each name a rule book"), "give only one of them")
	}
	if c.number != 0 {
		book, err := rulebook.Numbered(c.number)
		if err != nil {
			return app.Usage(err, "give --book 1, 2 or 3")
		}
		return f(book, nil)
	}
	if c.version == "" {
		return use(ctx, a, &c.Register, func(r *register) error {
			book, editions, err := r.judge.Book(ctx, c.AsOf)
			if err != nil {
				return err
			}
			return f(book, editions)
		})
	}
	v, err := profile.ReadRoot(c.version)
	if err != nil {
		return err
	}
	if v.Terms.Rules == nil {
		return app.Usage(fmt.Errorf("%s brings no rule book", c.version), "leave out --version for the book in force")
	}
	book, err := rulebook.ParseChanges(v.Terms.Rules.Changes, hex.EncodeToString(v.Terms.Rules.Book))
	if err != nil {
		return app.Refused(err, "do not sign it; ask its author for a new version")
	}
	return f(book, nil)
}

func rulesCommand(a *app.App) *cobra.Command {
	var c bookChoice
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "rules [ID]",
		Short: "Read the rules by which members are judged, or change them",
		Long: `Lists the rules in force, or prints one with its query and its test cases.

Three books come with this program. A new alliance has book 3, and an older one
adopts it with cityproof alliance next-root --book 3.

To change the rules, export the book, edit its files and check it. Then the
holders of the root keys sign it, and it starts after at least 30 days:
  cityproof rules export book
  cityproof rules check book
  cityproof alliance next-root --rules book`,
		Example: "  cityproof rules\n  cityproof rules O-01 --book 2",
		Args:    cobra.MaximumNArgs(1),
	}
	c.flags(cmd)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return c.use(cmd.Context(), a, func(book *rulebook.Book, editions []rulebook.Edition) error {
			id := cmp.Or(args...)
			switch err := checkRule(book, id); {
			case err != nil:
				return err
			case asJSON && id != "":
				return term.PrintJSON(a.Out, book.Rule(id))
			case asJSON:
				return term.PrintJSON(a.Out, map[string]any{"sha256": book.Hash, "rules": book.Rules})
			case id != "":
				return a.Exact([]byte(book.Files[id+".sql"]))
			}
			printRules(a, book, editions)
			return nil
		})
	}
	cmd.AddCommand(exportRulesCommand(a), checkRulesCommand(a))
	return cmd
}

func printRules(a *app.App, book *rulebook.Book, editions []rulebook.Edition) {
	rows := [][]string{{"rule", "principle", "weight", ""}}
	for _, r := range book.Rules {
		principle := "-"
		if r.Principle > 0 {
			principle = book.SayColumn(words.English(), r.Principle).String()
		}
		rows = append(rows, []string{r.ID, principle, strconv.Itoa(r.Weight), r.Sentence})
	}
	term.Table(a.Out, rows, a.Width())
	if ranking := book.SayRanking(words.English()); ranking != nil {
		a.Say("")
		say(a, "%s", term.Line(ranking.String()))
	}
	a.Say("\nrule book  %s", book.Hash)
	for _, e := range editions {
		a.Say("Version %d of root.json brings the book %.16s… from %s.", e.Version, e.SHA256, e.StartsOn)
	}
	for _, c := range rulebook.ComingAfter(editions, today(a)) {
		a.Say("\nWhat changes on %s:", c.StartsOn)
		for _, line := range c.Say(words.English()) {
			hang(a, "- ", term.Line(line.String()))
		}
	}
}

func exportRulesCommand(a *app.App) *cobra.Command {
	var c bookChoice
	cmd := &cobra.Command{
		Use:   "export FOLDER",
		Short: "Write a rule book's files into a new folder",
		Long: `Each rule is one file. With shared.sql before it, it runs in sqlite3:
  cat book/shared.sql book/O-01.sql | sqlite3 register.sqlite`,
		Args: cobra.ExactArgs(1),
	}
	c.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return c.use(cmd.Context(), a, func(book *rulebook.Book, _ []rulebook.Edition) error {
			if err := os.Mkdir(args[0], 0o755); errors.Is(err, os.ErrExist) { //nolint:gosec // The rules are public.
				return app.Usage(fmt.Errorf("%s exists already", args[0]), "name a new folder")
			} else if err != nil {
				return err
			}
			for name, text := range book.Files {
				if err := app.WriteFile(filepath.Join(args[0], name), []byte(text)); err != nil {
					return err
				}
			}
			a.Say("Wrote %s to %s.\nrule book  %s", term.Count(len(book.Rules), "rule", "rules"), args[0], book.Hash)
			return nil
		})
	}
	return cmd
}

func checkRulesCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "check FOLDER",
		Short: "Test a rule book before anybody signs it",
		Long: `Runs each rule on its test cases and on an invented city of 3,000 records. It
refuses a rule that has an error, costs too much, or depends on the clock, on
chance or on the order of rows. It needs no network.`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := os.ReadDir(args[0]); err != nil {
				return err
			}
			book, err := rulebook.Read(os.DirFS(args[0]))
			if err == nil {
				_, tooLarge := book.FormatChanges()
				err = cmp.Or(tooLarge, book.Check(cmd.Context()))
			}
			if err != nil {
				return app.Refused(err, "mend that file; cityproof rules O-01 --book 1 shows an example")
			}
			a.Say("All %d rules pass.\nrule book  %s", len(book.Rules), book.Hash)
			return nil
		},
	}
}
