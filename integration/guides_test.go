package integration_test

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// The guides' commands are tested in two ways. This file checks that every command and flag that a
// page names exists. guides_linux_test.go types the guides' blocks of commands into a terminal.
//
// The first line of a fenced block, which readers don't see, says how the block is run:
//
//	sh                   a script that must succeed
//	console              commands after "$ ", each with lines that it must print; … is any text
//	… keeps running      the last command runs on, once it has printed its lines
//	… exits N            the last command ends with the exit code N
//	… not run: REASON    one machine can't run it
//
// A block of any other kind must not hold commands.

// notRun is how many blocks of each guide are marked "not run". Raise a number only if a test on
// one machine can't run the new block.
var notRun = map[string]int{
	"docs/sso.md":               1, // The test of single sign-on starts both programs with these flags.
	"docs/pilot.md":             1, // TestAPublicPilotOutlivesItsServer and .ci/systems run these commands.
	"README.md":                 1,
	"docs/backups.md":           1, // It needs the program age.
	"docs/copies.md":            1,
	"docs/high-availability.md": 2,
	"docs/hosting.md":           4,
	"docs/install.md":           1,
	"docs/keys.md":              1,
	"docs/look.md":              1,
	"docs/monitoring.md":        4,
	"docs/observing.md":         3,
	"docs/partners.md":          1,
	"docs/pilot-to-alliance.md": 3,
	"docs/reverse-proxy.md":     1,
	"docs/runbook.md":           2,
	"docs/running.md":           2,
	"docs/undeclared.md":        1,
	"docs/witnesses.md":         1,
}

// typedGuides lists the guides whose blocks are run. The guides of one group build on each other.
var typedGuides = struct{ demo, lone, alliance, few, pilot, developer []string }{
	demo:      []string{"README.md", "docs/journalist.md", "docs/queries.md"},
	lone:      []string{"docs/operator.md", "docs/officer.md", "docs/importing.md", "docs/keeping-current.md", "docs/desk.md", "docs/observing.md", "docs/running.md", "docs/damaged-data.md"},
	alliance:  []string{"docs/alliance.md", "docs/joining.md", "docs/keys.md"},
	pilot:     []string{"docs/secretariat.md", "docs/inviting.md", "docs/served-desks.md", "docs/backups.md"},
	developer: []string{"docs/developer.md"},
	few:       []string{"docs/witnesses.md"},
}

// fence is a fenced block of a page.
type fence struct {
	where string // file and line
	kind  string // such as sh or yaml
	how   string // the rest of the first line
	text  string
}

func (f fence) hasCommands() bool { return f.kind == "sh" || f.kind == "console" }

func (f fence) isRun() bool { return f.hasCommands() && !strings.HasPrefix(f.how, "not run") }

// readPage returns the fenced blocks of a page, and its other text.
func readPage(t *testing.T, name string) (blocks []fence, prose string) {
	t.Helper()
	var open *fence
	var indent string
	for i, line := range strings.Split(string(read(t, filepath.Join("..", name))), "\n") {
		before, info, found := strings.Cut(line, "```")
		isFence := found && strings.TrimSpace(before) == ""
		switch {
		case isFence && open == nil:
			open = &fence{where: fmt.Sprintf("%s:%d", name, i+1)}
			open.kind, open.how, _ = strings.Cut(info, " ")
			indent = before
		case isFence:
			blocks = append(blocks, *open)
			open = nil
		case open != nil:
			open.text += strings.TrimPrefix(line, indent) + "\n"
		default:
			prose += line + "\n"
		}
	}
	return blocks, prose
}

// typed is what a reader types at once, with the lines that the guide shows as its answer.
type typed struct {
	script string
	answer []string
}

// steps divides a block into what is typed.
func (f fence) steps() []typed {
	if f.kind != "console" {
		return []typed{{script: f.text}}
	}
	var steps []typed
	for line := range strings.Lines(f.text) {
		if command, ok := strings.CutPrefix(line, "$ "); ok || len(steps) == 0 {
			steps = append(steps, typed{script: command})
			continue
		}
		last := &steps[len(steps)-1]
		if strings.HasSuffix(last.script, "\\\n") {
			last.script += line
		} else {
			last.answer = append(last.answer, line)
		}
	}
	return steps
}

func TestGuidesMarkWhatIsNotRun(t *testing.T) {
	guides, err := fs.Glob(os.DirFS(".."), "docs/*.md")
	noError(t, err)
	isTyped := slices.Concat(typedGuides.demo, typedGuides.developer, typedGuides.lone, typedGuides.alliance, typedGuides.few, typedGuides.pilot)
	marks := regexp.MustCompile(`^(|keeps running|exits \d|not run: .+)$`)
	for _, name := range append(guides, "README.md") {
		if name == "docs/performance.md" { // Its commands are benchmarks.
			continue
		}
		blocks, _ := readPage(t, name)
		skipped := 0
		for _, b := range blocks {
			switch {
			case b.kind == "" || !b.hasCommands() && len(invocations(b.text)) > 0:
				t.Errorf("%s: name the block's kind; commands go into sh or console", b.where)
			case !marks.MatchString(b.how):
				t.Errorf("%s: the mark %q is unknown", b.where, b.how)
			case b.isRun() && !slices.Contains(isTyped, name):
				t.Errorf("%s: no test runs this block; add the guide to typedGuides", b.where)
			case b.hasCommands() && !b.isRun():
				skipped++
			}
		}
		if skipped != notRun[name] {
			t.Errorf("%s has %d blocks that are not run, want %d", name, skipped, notRun[name])
		}
	}
}

var (
	quoted     = regexp.MustCompile(`'[^'\n]*'|"[^"$\n]*"`)
	subshell   = regexp.MustCompile(`\$\(([^()]*)\)`)
	invocation = regexp.MustCompile(`(?m)(?:^|[;&|] |\$ |-- |=\S+ |bin/)\s*(cityproof(?:-node)?(?: [^\n;&|#<>]*|$))`)
	codeSpan   = regexp.MustCompile("`([^`]+)`")
	subcommand = regexp.MustCompile(`^[a-z][a-z-]*$`)
)

// invocations returns the words of each call of our programs in a shell script.
func invocations(script string) [][]string {
	script = quoted.ReplaceAllString(strings.ReplaceAll(script, "\\\n", " "), "TEXT")
	lines := subshell.ReplaceAllString(script, "TEXT")
	for _, inner := range subshell.FindAllStringSubmatch(script, -1) {
		lines += "\n" + inner[1]
	}
	var calls [][]string
	for _, m := range invocation.FindAllStringSubmatch(lines, -1) {
		calls = append(calls, strings.Fields(m[1]))
	}
	return calls
}

// helpTexts keeps what --help prints for each command.
type helpTexts map[string]string

func (h helpTexts) of(t *testing.T, command []string) string {
	t.Helper()
	name := strings.Join(command, " ")
	if h[name] == "" {
		program := map[string]string{"cityproof": cityproof, "cityproof-node": cityproofNode}[command[0]]
		out, err := exec.CommandContext(t.Context(), program, slices.Concat(command[1:], []string{"--help"})...).Output()
		noError(t, err)
		h[name] = string(out)
		if len(command) == 1 {
			h[name] = thisRelease().commandsBelow(t, name, h[name]) + h[name]
		}
	}
	return h[name]
}

// unknownIn returns the first word of a call that --help lists neither as a command nor as a flag.
// Commands that are hidden from help count as unknown.
func (h helpTexts) unknownIn(t *testing.T, call []string) string {
	t.Helper()
	n := 1
	for ; n < len(call) && subcommand.MatchString(call[n]); n++ {
		if n == 2 && call[1] == "help" { // A topic follows.
			break
		}
		help := h.of(t, call[:n])
		commands := strings.Join(commandsInHelp.FindAllString(help, -1), "")
		if strings.Contains(commands, "\n  "+call[n]+" ") {
			continue
		}
		if takesArguments := regexp.MustCompile(`(?m)^  ` + strings.Join(call[:n], " ") + ` \[?[A-Z].*\[flags\]$`); !takesArguments.MatchString(help) {
			return call[n]
		}
		break
	}
	_, flags, _ := strings.Cut(h.of(t, call[:n]), "\nFlags:")
	for _, word := range call[n:] {
		flag, _, _ := strings.Cut(strings.Trim(word, "[]"), "=")
		if strings.HasPrefix(flag, "--") && !regexp.MustCompile(`(?m)^  (-., |    )`+regexp.QuoteMeta(flag)+` `).MatchString(flags) {
			return flag
		}
	}
	return ""
}

func TestDocsNameOnlyCommandsThatExist(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	help := helpTexts{}
	for script, want := range map[string]string{
		"cityproof alliance status --root root.json":         "",
		"cityproof receipt plaza-cameras --all":              "",
		"cityproof help any-topic":                           "",
		"cityproof-node fsck":                                "",
		"cityproof alliance state":                           "state",
		"cityproof findings tel CITY":                        "tel",
		"cityproof query 'SELECT 1 | 2' \\\n --roots x":      "--roots",
		`echo "$(cityproof keygen officer.key --publish)"`:   "--publish",
		"runuser -u cityproof -- cityproof-node init --path": "--path",
	} {
		if calls := invocations(script); len(calls) != 1 || help.unknownIn(t, calls[0]) != want {
			t.Errorf("%q has the calls %q, want one whose unknown word is %q", script, calls, want)
		}
	}
	noError(t, fs.WalkDir(os.DirFS(".."), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata"}, d.Name()) {
			return fs.SkipDir
		}
		if err != nil || path.Ext(name) != ".md" || name == "CHANGELOG.md" { // That one names retired commands.
			return err
		}
		for _, call := range callsOn(t, name) {
			word := help.unknownIn(t, call)
			// Signed bytes, such as "cityproof ticket v1", begin like a command.
			isFormat := slices.Contains([]string{"FORMAT.md", "PROTOCOL.md"}, d.Name()) || strings.HasPrefix(name, "docs/spec/") ||
				name == "docs/reference/complaints.md" || name == "docs/reference/evidence.md"
			if word != "" && (!isFormat || word != call[1]) {
				t.Errorf("%s has %q, but --help does not list %s", name, strings.Join(call, " "), word)
			}
		}
		return nil
	}))
}

// callsOn returns the calls of our programs on a page: in blocks, in indented lines and in code spans.
func callsOn(t *testing.T, name string) [][]string {
	t.Helper()
	blocks, prose := readPage(t, name)
	var calls [][]string
	for _, b := range blocks {
		for _, step := range b.steps() {
			calls = append(calls, invocations(step.script)...)
		}
	}
	for line := range strings.Lines(prose) {
		if strings.HasPrefix(line, "    ") && !strings.Contains(line, "`") {
			calls = append(calls, invocations(line)...)
		}
	}
	for _, span := range codeSpan.FindAllStringSubmatch(prose, -1) {
		calls = append(calls, invocations(strings.ReplaceAll(span[1], "\n", " "))...)
	}
	return calls
}
