package integration_test

import (
	"cmp"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// walkFile lists what BenchmarkEverything does.
const walkFile = "testdata/everything.yaml"

// walkPlan is the content of walkFile. In its texts, $YEAR and the like stand for what walker.values says.
type walkPlan struct {
	Files   map[string]string // by their path below the folder of all people
	Earlier []errand          // commands that give the pilot its past, and are not measured
	Errands []errand
	Site    []string          // public pages. Each is measured, and so is every download that it offers.
	LeftOut map[string]string `yaml:"left_out"` // the reason, by a command or the pattern of a desk's page
}

// errand is a row of jobs, each of which may need those before it.
type errand struct {
	Who string // a key of walker.people
	// First says that her other errands need this one.
	First bool
	Jobs  []walkJob
}

// walkJob is one command, or one click at a desk. It has one of Run, Get and Post.
type walkJob struct {
	Note string // tells two jobs apart that look the same
	Want string // a regular expression for the output or the page. What its group matches becomes $KEPT.

	Run    string // a command line
	OrCode int    `yaml:"or_code"` // an exit code that is as good as 0

	Get    string            // an address. One that ends in a star is completed from the page before.
	Post   string            // an address
	Button string            // the words of the button that posts, on the page before
	Form   map[string]string // fields that are typed in
	Upload string            // a file that is posted
	Save   string            // a file for the answer, which is a download
	Lands  string            // the address to which the desk leads, if it is another. It may end in a star.
}

func readWalkPlan(t testing.TB) *walkPlan {
	plan := &walkPlan{}
	noError(t, yaml.UnmarshalWithOptions(read(t, walkFile), plan, yaml.Strict()))
	return plan
}

func (j walkJob) method() string {
	if j.Post != "" {
		return http.MethodPost
	}
	return http.MethodGet
}

func (j walkJob) address() string { return cmp.Or(j.Post, j.Get) }

// name is that of the job's sub-benchmark. It leaves out a command's flags.
func (j walkJob) name(who string) string {
	what := j.method() + " " + j.address()
	if j.Run != "" {
		what, _, _ = strings.Cut(strings.TrimPrefix(j.Run, "cityproof "), " --")
	}
	return who + "/" + nameOfJob(strings.Join([]string{what, j.Upload, j.Note}, " "))
}

// nameOfJob joins the words of a text, so that they need no escaping in the pattern of -bench.
func nameOfJob(text string) string {
	return strings.Join(regexp.MustCompile(`[\w.-]+`).FindAllString(text, -1), "_")
}

// submatches returns what the group of a regular expression matches in a file.
func submatches(t *testing.T, file, expression string) (all []string) {
	for _, m := range regexp.MustCompile(expression).FindAllSubmatch(read(t, file), -1) {
		all = append(all, string(m[1]))
	}
	return all
}

// commandOf returns the longest of the commands with which a line begins.
func commandOf(line string, commands []string) (longest string) {
	for _, command := range commands {
		if strings.HasPrefix(line+" ", command+" ") && len(command) > len(longest) {
			longest = command
		}
	}
	return longest
}

func TestWalkLeavesNothingOutWithoutAReason(t *testing.T) {
	t.Parallel()
	// The commands of cityproof-node are an operator's. A command whose usage ends in COMMAND only holds others.
	commands := submatches(t, "../docs/generated/commands.md", "(?m)^Usage: `(cityproof(?:-verify)?(?: [a-z][a-z-]*)*)(?:`| [^Ca-z]| C[^O])")
	patterns := submatches(t, "../internal/desk/routes.go", `(?m)^\t\t"([^:]+)":`)
	pages := http.NewServeMux()
	for i, pattern := range patterns {
		patterns[i] = strings.Replace(pattern, `" + streetmap.Prefix() + "`, "/streetmap/", 1)
		pages.Handle(patterns[i], http.NotFoundHandler())
	}

	plan := readWalkPlan(t)
	isWalked := map[string]bool{}
	isTaken := map[string]bool{}
	visit := func(method, address string) {
		_, pattern := pages.Handler(httptest.NewRequestWithContext(t.Context(), method, address, nil))
		isWalked[pattern] = true
	}
	for _, e := range plan.Errands {
		for _, j := range e.Jobs {
			if isTaken[j.name(e.Who)] {
				t.Errorf("two jobs are called %s: give one a note", j.name(e.Who))
			}
			isTaken[j.name(e.Who)] = true

			if j.Run != "" {
				isWalked[commandOf(j.Run, commands)] = true
				continue
			}
			visit(j.method(), j.address())
			if j.Lands != "" {
				visit(http.MethodGet, j.Lands)
			}
		}
	}

	all := slices.Concat(commands, patterns)
	for _, name := range all {
		if !isWalked[name] && plan.LeftOut[name] == "" {
			t.Errorf("%s has no job for %q. Add one, or give a reason under left_out.", walkFile, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(plan.LeftOut)) {
		if isWalked[name] || !slices.Contains(all, name) {
			t.Errorf("%s leaves out %q, which it walks or which does not exist", walkFile, name)
		}
	}
}
