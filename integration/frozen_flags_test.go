package integration_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// Commands, flags and settings may be hidden from the help and still work. So a release's are read
// from its help and its example, but today's program is asked whether it takes each of them.

// accepted returns the facts that pass. It tries them one by one only if they fail together.
func accepted(facts []string, pass func(facts ...string) bool) []string {
	if pass(facts...) {
		return facts
	}
	return slices.DeleteFunc(slices.Clone(facts), func(fact string) bool { return !pass(fact) })
}

// help runs a command with --help, which parses the other flags and does nothing.
func (r release) help(command string, flags ...string) (text string, ok bool) {
	words := strings.Fields(command)
	args := slices.Concat(words[1:], []string{"--help"}, flags)
	out, err := exec.Command(filepath.Join(r.programs, words[0]), args...).CombinedOutput()
	return string(out), err == nil
}

var (
	flagInHelp     = regexp.MustCompile(`(?m)^  (?:(-\w), |    )(--[\w-]+)( \S+)?(?:  |$)`)
	commandsInHelp = regexp.MustCompile(`(?m)^(?:\w+ Commands|Commands for .*):\n((?:  .*\n)+)`)
	usageInHelp    = regexp.MustCompile(`(?m)^Usage:\n.*`)
	flagFact       = regexp.MustCompile(`^(--[\w-]+)(?: (-\w))?(?: (\w+))?$`)
)

// flagValues holds a value of each type that no narrower type takes.
var flagValues = map[string]string{"text": "a", "duration": "1m30s", "integer": "-7", "natural": "7"}

// listCommands lists all commands, each with flags such as "--out -o text" or "--yes".
func listCommands(t *testing.T, r release) factList {
	list := factList{}
	types := map[string]string{} // by a flag's name and the word that the help has for its value
	var visit func(command string)
	visit = func(command string) {
		text, ok := r.help(command)
		if !ok {
			t.Fatalf("%s --help: %s", command, text)
		}
		list.add(command)
		_, flags, _ := strings.Cut(text, "\nFlags:")
		for _, f := range flagInHelp.FindAllStringSubmatch(flags, -1) {
			short, name, takesValue := f[1], f[2], f[3] != ""
			fact := strings.TrimSpace(name + " " + short)
			if takesValue {
				if types[name+f[3]] == "" {
					types[name+f[3]] = r.flagType(t, command, name)
				}
				fact += " " + types[name+f[3]]
			}
			if name != "--help" {
				list.add(command, fact)
			}
		}
		for _, below := range commandsInHelp.FindAllStringSubmatch(r.commandsBelow(t, command, text), -1) {
			for line := range strings.Lines(below[1]) {
				visit(command + " " + strings.Fields(line)[0])
			}
		}
	}
	visit("cityproof")
	visit("cityproof-node")
	return list
}

// commandsBelow returns the text that lists all commands below one: its help, unless that names a longer list.
func (r release) commandsBelow(t *testing.T, command, help string) string {
	t.Helper()
	if !strings.Contains(help, `"`+command+` commands"`) {
		return help
	}
	out, err := exec.CommandContext(t.Context(), filepath.Join(r.programs, command), "commands").Output()
	noError(t, err)
	return string(out)
}

func (r release) flagType(t *testing.T, command, name string) string {
	for _, typ := range []string{"text", "duration", "integer", "natural"} {
		if _, ok := r.help(command, name+"="+flagValues[typ]); ok {
			return typ
		}
	}
	t.Fatalf("%s %s takes a value of a type that flagValues lacks", command, name)
	return ""
}

// keptCommands returns those of the frozen commands and flags that today's programs take.
func keptCommands(t *testing.T, frozen factList) factList {
	kept, usage := factList{}, map[string]string{}
	for _, command := range slices.Sorted(maps.Keys(frozen)) { // A group comes before its commands.
		var help string
		flags := accepted(frozen[command], func(facts ...string) bool {
			text, ok := thisRelease().help(command, flagArguments(t, facts)...)
			if ok {
				help = text
			}
			return ok
		})
		if help == "" {
			help, _ = thisRelease().help(command)
		}
		// For a command that it does not know, a group prints its own help.
		usage[command] = usageInHelp.FindString(help)
		group := command[:max(0, strings.LastIndex(command, " "))]
		if usage[command] == "" || usage[command] == usage[group] {
			continue
		}
		kept.add(command)
		for _, fact := range flags {
			if !contradicts(help, fact) {
				kept.add(command, fact)
			}
		}
	}
	return kept
}

// flagArguments uses each flag, by both of its names.
func flagArguments(t *testing.T, facts []string) (args []string) {
	for _, fact := range facts {
		f := flagFact.FindStringSubmatch(fact)
		if f == nil {
			t.Fatalf("%q is no flag", fact)
		}
		for _, name := range strings.Fields(f[1] + " " + f[2]) {
			if f[3] == "" {
				args = append(args, name+"=true")
			} else {
				args = append(args, name+"="+flagValues[f[3]])
			}
		}
	}
	return args
}

// contradicts reports whether the help shows what parsing can't: that a switch wants a value, or
// that its letter belongs to another flag.
func contradicts(help, fact string) bool {
	was := flagFact.FindStringSubmatch(fact)
	return slices.ContainsFunc(flagInHelp.FindAllStringSubmatch(help, -1), func(is []string) bool {
		if is[2] == was[1] {
			return was[3] == "" && is[3] != ""
		}
		return was[2] != "" && is[1] == was[2]
	})
}

// listSettings lists the settings of the example configuration, such as `log.level "info"`.
func listSettings(t *testing.T, r release) factList {
	var example any
	noError(t, yaml.Unmarshal(read(t, filepath.Join(r.source, "deploy/node.example.yaml")), &example))
	list := factList{}
	eachLeaf("", example, func(path string, value any) {
		text, err := json.Marshal(value)
		noError(t, err)
		list.add("node.yaml", fmt.Sprintf("%s %s", path[1:], text))
	})
	return list
}

// keptSettings returns those of the frozen settings that today's node takes.
func keptSettings(t *testing.T, frozen factList) factList {
	p := &place{t: t, dir: t.TempDir()}
	required := []string{`members[].city "jp-tsukuba"`, `members[].url "https://tsukuba.example"`}
	p.must(0, cityproofNode, "init", "--city", "jp-tsukuba", "--url", "https://tsukuba.example", "--dir", "node")
	return factList{"node.yaml": accepted(frozen["node.yaml"], func(facts ...string) bool {
		text, err := yaml.Marshal(settingsOf(t, slices.Concat(required, facts)))
		noError(t, err)
		noError(t, os.WriteFile(filepath.Join(p.dir, "node/node.yaml"), text, 0o600))
		out, code := p.run(cityproofNode, "check", "--config", "node/node.yaml")
		if code != 0 {
			t.Log(out)
		}
		return code == 0
	})}
}

// settingsOf is the reverse of listSettings.
func settingsOf(t *testing.T, facts []string) map[string]any {
	member := map[string]any{}
	all := map[string]any{"members": []any{member}}
	for _, fact := range facts {
		path, text, _ := strings.Cut(fact, " ")
		in := all
		if below, ok := strings.CutPrefix(path, "members[]."); ok {
			in, path = member, below
		}
		keys := strings.Split(strings.TrimSuffix(path, "[]"), ".")
		for _, key := range keys[:len(keys)-1] {
			if in[key] == nil {
				in[key] = map[string]any{}
			}
			in = in[key].(map[string]any)
		}
		var value any
		noError(t, yaml.Unmarshal([]byte(text), &value))
		in[keys[len(keys)-1]] = value
	}
	return all
}

func TestSurfaceComparisonAsksThePrograms(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	commands := factList{
		"cityproof":                 nil,
		"cityproof alliance":        nil,
		"cityproof alliance unmade": nil,
		"cityproof unmade":          nil,
		"cityproof dossier":         {"--out -o text", "--lang -o text", "--on", "--pdf text", "--unmade"},
		"cityproof search":          {"--limit duration", "--city -c text", "--json"},
	}
	settings := factList{"node.yaml": {`log.level "info"`, `log.unmade 1`, `limits.connections "a"`}}
	want := []string{
		"cityproof alliance unmade",
		"cityproof dossier: --lang -o text",
		"cityproof dossier: --on",
		"cityproof dossier: --pdf text",
		"cityproof dossier: --unmade",
		"cityproof search: --limit duration",
		"cityproof search: --city -c text",
		"cityproof unmade",
		"node.yaml: log.unmade 1",
		`node.yaml: limits.connections "a"`,
	}
	got := append(commands.lostIn(keptCommands(t, commands)), settings.lostIn(keptSettings(t, settings))...)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("lost (-want +got):\n%s", diff)
	}
}
