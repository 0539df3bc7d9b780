package integration_test

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// givenUpFile lies in the frozen surface. It is a factList whose headings quote upgrade steps from
// CHANGELOG.md. Each fact is one that the step gives up, after the name of its list.
const givenUpFile = "given-up.txt"

// readGivenUp returns the facts that were given up since the release. Without the file there are none.
func readGivenUp(t *testing.T, surface string) factList {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(surface, givenUpFile))
	if !errors.Is(err, fs.ErrNotExist) {
		noError(t, err)
	}

	return parseFactList(string(text))
}

// unannounced says which steps the changelog's newest section lacks, and which facts their step does
// not name. A step names a fact if the fact has one of the step's words in backticks.
func unannounced(givenUp factList, changelog string) (faults []string) {
	_, newest, _ := strings.Cut(changelog, "\n## ")
	newest, _, _ = strings.Cut(newest, "\n## ")
	inBackticks := regexp.MustCompile("`([^`]+)`")

	for _, step := range slices.Sorted(maps.Keys(givenUp)) {
		if !strings.Contains(unwrap(newest), unwrap(step)) {
			faults = append(faults, fmt.Sprintf("the newest section of CHANGELOG.md does not say %q", step))
		}

		names := inBackticks.FindAllStringSubmatch(step, -1)
		for _, line := range givenUp[step] {
			_, fact, _ := strings.Cut(line, ": ")
			if !slices.ContainsFunc(names, func(name []string) bool { return strings.Contains(fact, name[1]) }) {
				faults = append(faults, fmt.Sprintf("%q names nothing of %q", step, line))
			}
		}
	}

	return faults
}

// compareLosses holds what one list of the surface has lost against what was given up of it. It returns
// the lost facts that were not given up, and the given-up ones that are not lost, as lines of givenUpFile.
func compareLosses(givenUp factList, list string, lost []string) (unlisted, kept []string) {
	for _, step := range slices.Sorted(maps.Keys(givenUp)) {
		for _, line := range givenUp[step] {
			if fact, ok := strings.CutPrefix(line, list+": "); ok && !slices.Contains(lost, fact) {
				kept = append(kept, line)
			}
		}
	}

	listed := slices.Concat(slices.Collect(maps.Values(givenUp))...)
	for _, fact := range lost {
		if line := list + ": " + fact; !slices.Contains(listed, line) {
			unlisted = append(unlisted, line)
		}
	}

	return unlisted, kept
}

func TestOnlyTheChangelogGivesUpAFact(t *testing.T) {
	t.Parallel()
	const (
		changelog = "# Changelog\n\n## 2.0.0, not yet released\n\n- `show --raw` is gone,\n  so use `--json`.\n- Nothing else is.\n\n" +
			"## 1.0.0\n\n- `--pdf` is gone.\n"
		step = "`show --raw` is gone, so use `--json`."
		raw  = "exit-codes: city: cityproof show --raw: 0"
		pdf  = "commands: cityproof dossier: --pdf"
	)
	for _, c := range []struct {
		name    string
		givenUp factList
		fault   string
	}{
		{"nothing is given up", nil, ""},
		{"the step names the fact", factList{step: {raw}}, ""},
		{"the step is about another fact", factList{step: {raw, pdf}}, "names nothing"},
		{"the step has no names", factList{"Nothing else is.": {pdf}}, "names nothing"},
		{"a fact stands under no step", factList{"": {pdf}}, "names nothing"},
		{"the changelog lacks the step", factList{"`--pdf` has gone.": {pdf}}, "does not say"},
		{"the step is of an earlier release", factList{"`--pdf` is gone.": {pdf}}, "does not say"},
	} {
		got := strings.Join(unannounced(c.givenUp, changelog), "\n")
		if !strings.Contains(got, c.fault) || c.fault == "" && got != "" {
			t.Errorf("%s: unannounced = %q, want %q", c.name, got, c.fault)
		}
	}
}

func TestGivenUpFactsAreExactlyTheLostOnes(t *testing.T) {
	t.Parallel()
	givenUp := factList{"A step.": {"commands: show: --raw", "commands: show: --json", "routes: GET /old"}}

	unlisted, kept := compareLosses(givenUp, "commands", []string{"show: --raw", "history: --raw", "GET /old"})

	if diff := cmp.Diff([]string{"commands: history: --raw", "commands: GET /old"}, unlisted); diff != "" {
		t.Errorf("lost and not given up (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"commands: show: --json"}, kept); diff != "" {
		t.Errorf("given up and not lost (-want +got):\n%s", diff)
	}
}
