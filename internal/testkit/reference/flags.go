package reference

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/manpage"
)

// minSharers is how many commands must take a flag, with the same meaning, to make it a shared one.
const minSharers = 5

const sharedOpening = "\n## Shared flags\n\n" +
	"A command takes those of these flags that its section names. A number tells the meanings of one flag apart.\n"

// sharedFlags has the flags that the page explains once. Each has the mark that follows its name,
// such as " (2)", which is empty if no other shared flag has that name.
type sharedFlags map[manpage.Flag]string

func findSharedFlags(programs []*cobra.Command) sharedFlags {
	uses := map[manpage.Flag]int{}
	countFlags(uses, programs)
	maps.DeleteFunc(uses, func(_ manpage.Flag, n int) bool { return n < minSharers })

	namesakes := map[string][]manpage.Flag{}
	for _, f := range slices.SortedFunc(maps.Keys(uses), compareFlags) {
		namesakes[nameOf(f)] = append(namesakes[nameOf(f)], f)
	}

	shared := sharedFlags{}
	for _, flags := range namesakes {
		for i, f := range flags {
			shared[f] = ""
			if len(flags) > 1 {
				shared[f] = fmt.Sprintf(" (%d)", i+1)
			}
		}
	}

	return shared
}

func countFlags(uses map[manpage.Flag]int, commands []*cobra.Command) {
	for _, c := range commands {
		for _, f := range manpage.Flags(c) {
			uses[f]++
		}
		countFlags(uses, visibleBelow(c))
	}
}

// writeFlagsOf explains a command's own flags, and names its shared ones.
func (shared sharedFlags) writeFlagsOf(b *strings.Builder, c *cobra.Command) {
	var rows, names []string
	for _, f := range manpage.Flags(c) {
		if mark, isShared := shared[f]; isShared {
			names = append(names, "`"+nameOf(f)+"`"+mark)
		} else {
			rows = append(rows, flagRow(f, ""))
		}
	}

	if len(rows) > 0 {
		b.WriteString(tableHeader("flag", "meaning") + strings.Join(rows, ""))
	}
	if len(names) > 0 {
		fmt.Fprintf(b, "\n[Shared flags](#shared-flags): %s\n", strings.Join(names, ", "))
	}
}

func (shared sharedFlags) writeSection(b *strings.Builder) {
	b.WriteString(sharedOpening + tableHeader("flag", "meaning"))
	for _, f := range slices.SortedFunc(maps.Keys(shared), compareFlags) {
		b.WriteString(flagRow(f, shared[f]))
	}
}

func flagRow(f manpage.Flag, mark string) string {
	return row("`"+strings.ReplaceAll(f.Spelling, "|", `\|`)+"`"+mark, plain(f.Meaning))
}

// nameOf returns "--out" for the flag "-o, --out file".
func nameOf(f manpage.Flag) string {
	_, long, _ := strings.Cut(f.Spelling, "--")
	name, _, _ := strings.Cut(long, " ")

	return "--" + name
}

func compareFlags(a, b manpage.Flag) int {
	return cmp.Or(cmp.Compare(nameOf(a), nameOf(b)), cmp.Compare(a.Meaning, b.Meaning), cmp.Compare(a.Spelling, b.Spelling))
}
