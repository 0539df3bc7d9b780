package cli_test

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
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
		help := runLine(t, program, "commands")
		help.exit(t, 0, "Commands for")
		if _, rest, found := strings.Cut(help.out, " Commands:\n"); found {
			t.Errorf("%s has commands that its catalogue lacks:\n%s", program, rest)
		}
		text := help.out
		for _, name := range commandsIn(text) {
			if n := strings.Count(text, "  "+name+" "); n != 1 {
				t.Errorf("%s lists %s %d times, want once", program, name, n)
			}
		}
	}
}

func TestFirstHelpIsShortAndHasEachTask(t *testing.T) {
	for program, tasks := range map[string]string{"cityproof": "publish withdraw filing approve reveal erase verify", "cityproof-node": "pilot run set-backup restore"} {
		help := runLine(t, program, "--help")
		help.exit(t, 0, "Examples:", "The manual", `"`+program+` commands" lists all`)
		listed := commandsIn(help.out)
		if len(listed) > 16 {
			t.Errorf("%s --help lists %d commands, want at most 16", program, len(listed))
		}
		for name := range strings.FieldsSeq(tasks) {
			if !slices.Contains(listed, name) {
				t.Errorf("%s --help leaves out %s", program, name)
			}
		}
	}
}

func TestEachProgramNamesTheOthersCommands(t *testing.T) {
	for program, other := range map[string]string{"cityproof": "cityproof-node", "cityproof-node": "cityproof"} {
		own := commandsIn(runLine(t, program, "commands").out)
		for _, name := range commandsIn(runLine(t, other, "commands").out) {
			if !slices.Contains(own, name) {
				runLine(t, program, name, "--dir", "x").exit(t, 2, other+" "+name)
			}
		}
	}
}

func TestCompletionOffersValues(t *testing.T) {
	for line, want := range map[string]string{
		"cityproof __complete":                    "\nreinstate\t",
		"cityproof __complete dossier --lang":     "nl\n",
		"cityproof __complete export --format":    "xlsx\n",
		"cityproof __complete search --kind":      "dep\n",
		"cityproof __complete watch --kind":       "weakened\n",
		"cityproof __complete filing":             "gdpr-30\n",
		"cityproof __complete import table":       "xlsx\n",
		"cityproof __complete publish":            "yaml\n",
		"cityproof-node __complete invite --lang": "ja\n",
		"cityproof-node __complete run --config":  "yaml\n",
	} {
		runLine(t, line, "").exit(t, 0, want)
	}
}

// runLine runs a command line that begins with the program's name.
func runLine(t *testing.T, line string, more ...string) ran {
	t.Helper()
	args := append(strings.Fields(line), more...)
	if args[0] == "cityproof" {
		return run(t, args[1:]...)
	}
	node := func(ctx context.Context, a *app.App, args []string) int {
		return operate.Main(ctx, a, args, demo.Command())
	}
	return runProgram(t, node, args[1:]...)
}
