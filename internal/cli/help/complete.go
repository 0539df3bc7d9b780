package help

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/serve/manual"
)

// complete offers commands to a shell, and topics as the first word.
func complete(c *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
	parent, rest, err := c.Root().Find(args)
	if err != nil || len(rest) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	about := map[string]string{}
	if len(args) == 0 {
		about["topics"] = "List the pages of the manual"
		for _, page := range manual.Embedded().Pages() {
			about[page.Topic] = page.Title
		}
	}
	for _, command := range parent.Commands() {
		if command.IsAvailableCommand() {
			about[command.Name()] = command.Short
		}
	}
	var offers []cobra.Completion
	for _, name := range slices.Sorted(maps.Keys(about)) {
		if strings.HasPrefix(name, typed) {
			offers = append(offers, cobra.CompletionWithDesc(name, about[name]))
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}
