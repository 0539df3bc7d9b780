package reference

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/manpage"
)

const commandsOpening = "# Commands and flags\n\n" +
	"This page is generated from the help of [cityproof](#cityproof), [cityproof-node](#cityproof-node) and\n" +
	"[cityproof-verify](#cityproof-verify-1). Every command also takes `--help`, and has a man page, such as `man cityproof-publish`.\n" +
	"Flags that many commands take are explained once, under [Shared flags](#shared-flags).\n"

// Commands returns the page with every command that is not hidden.
func Commands(t *testing.T) string {
	programs, err := Programs(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	shared := findSharedFlags(programs)

	var b strings.Builder
	b.WriteString(commandsOpening)
	for _, program := range programs {
		describe(&b, "##", program, shared)
	}
	shared.writeSection(&b)

	return b.String()
}

// describe writes the section of a command, and those of the commands below it.
func describe(b *strings.Builder, level string, c *cobra.Command, shared sharedFlags) {
	fmt.Fprintf(b, "\n%s %s\n\n%s.\n\nUsage: `%s`\n", level, c.CommandPath(), plain(c.Short), manpage.Usage(c))
	for paragraph := range strings.SplitSeq(c.Long, "\n\n") {
		if strings.Contains(paragraph, "  ") || strings.Contains(paragraph, "\n- ") { // It is laid out by hand.
			fmt.Fprintf(b, "\n```text\n%s\n```\n", paragraph)
		} else if paragraph != "" {
			fmt.Fprintf(b, "\n%s\n", plain(paragraph))
		}
	}
	if c.Example != "" {
		fmt.Fprintf(b, "\nExamples:\n\n```sh%s\n```\n", strings.ReplaceAll("\n"+c.Example, "\n  ", "\n"))
	}
	shared.writeFlagsOf(b, c)
	below := visibleBelow(c)
	if len(below) > 0 {
		b.WriteString(tableHeader("command", "what it does"))
	}
	for _, sub := range below {
		anchor := strings.ReplaceAll(sub.CommandPath(), " ", "-")
		b.WriteString(row("["+sub.Name()+"](#"+anchor+")", plain(sub.Short)))
	}
	for _, sub := range below {
		describe(b, "###", sub, shared)
	}
}

func visibleBelow(c *cobra.Command) []*cobra.Command {
	return slices.DeleteFunc(slices.Clone(c.Commands()), func(sub *cobra.Command) bool { return sub.Hidden })
}
