package cli_test

import (
	"regexp"
	"strings"
	"testing"
)

// commandsIn returns the commands that a help lists.
func commandsIn(help string) (names []string) {
	for _, group := range regexp.MustCompile(`(?m)^(?:\w+ Commands|Commands for .*):\n((?:  .*\n)+)`).FindAllStringSubmatch(help, -1) {
		for line := range strings.Lines(group[1]) {
			names = append(names, strings.Fields(line)[0])
		}
	}
	return names
}

func TestHelpListsEachCommandOnceInAGroup(t *testing.T) {
	for _, program := range []string{"cityproof", "cityproof-node"} {
		help := runLine(t, program, "--help")
		help.exit(t, 0, "Commands for", "Examples:", "The manual")
		if _, rest, found := strings.Cut(help.out, " Commands:\n"); found {
			t.Errorf("%s has commands that no app.Group names:\n%s", program, rest)
		}
		text, _, _ := strings.Cut(help.out, "\nFlags:")
		for _, name := range commandsIn(text) {
			if n := strings.Count(text, "  "+name+" "); n != 1 {
				t.Errorf("%s lists %s %d times, want once", program, name, n)
			}
		}
	}
}
