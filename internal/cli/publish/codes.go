package publish

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func codesCommand(a *app.App) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "codes [KIND [WORD…]]",
		Short: "Search the vocabularies for a code",
		Example: `  cityproof codes                 the kinds of codes
  cityproof codes tech camera     technologies with cameras
  cityproof codes legal_basis     all legal bases`,
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			var names []string
			if len(args) == 0 {
				for _, k := range vocabulary.Kinds() {
					names = append(names, k.Name)
				}
			}
			return names, cobra.ShellCompDirectiveNoFileComp
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if len(args) == 0 {
			return listKinds(a, asJSON)
		}
		if _, ok := vocabulary.KindByName(args[0]); !ok {
			return searchAll(a, strings.Join(args, " "), asJSON)
		}
		words := strings.Join(args[1:], " ")
		terms := vocabulary.Search(args[0], words)
		if asJSON {
			return term.PrintJSON(a.Out, termsJSON(terms))
		}
		if len(terms) == 0 {
			return app.Unknown(fmt.Errorf("no %s code matches %q", args[0], words),
				"cityproof codes "+args[0]+" lists them all; where none fits, write other (your words)")
		}
		var rows [][]string
		for _, t := range terms {
			rows = append(rows, []string{t.Code, t.Label("en"), t.Gloss("en")})
		}
		term.Columns(a.Out, rows)
		return nil
	}
	return cmd
}

// searchAll searches all kinds of codes for words.
func searchAll(a *app.App, words string, asJSON bool) error {
	var found []vocabulary.Term
	var rows [][]string
	for _, k := range vocabulary.Kinds() {
		for _, t := range vocabulary.Search(k.Name, words) {
			found, rows = append(found, t), append(rows, []string{k.Name, t.Code, t.Label("en")})
		}
	}
	if len(found) == 0 {
		return app.Usage(fmt.Errorf("no kind and no code matches %q", words), "cityproof codes lists the kinds")
	}
	if asJSON {
		return term.PrintJSON(a.Out, termsJSON(found))
	}
	term.Columns(a.Out, rows)
	return nil
}

func listKinds(a *app.App, asJSON bool) error {
	if asJSON {
		return term.PrintJSON(a.Out, vocabulary.Kinds())
	}
	var rows [][]string
	for _, k := range vocabulary.Kinds() {
		rows = append(rows, []string{k.Name, k.Label})
	}
	term.Columns(a.Out, rows)
	return nil
}

type termJSON struct {
	Scheme string `json:"scheme"`
	Code   string `json:"code"`
	Label  string `json:"label"`
	Gloss  string `json:"gloss,omitempty"`
}

func termsJSON(terms []vocabulary.Term) []termJSON {
	out := []termJSON{}
	for _, t := range terms {
		out = append(out, termJSON{string(t.Scheme), t.Code, t.Label("en"), t.Gloss("en")})
	}
	return out
}
