package lint

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/mod/semver"

	"github.com/cityproof/cityproof/internal/cli/version"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

type release struct{ number, commit string }

// releases returns the rows of the changelog's table, which begins with the newest.
func releases(t *testing.T, tree fs.FS) (all []release) {
	t.Helper()
	page, err := fs.ReadFile(tree, "CHANGELOG.md")
	for _, row := range regexp.MustCompile("(?m)^\\| \\[([0-9.]+)\\]\\S+ \\| `([0-9a-f]+)` ").FindAllStringSubmatch(string(page), -1) {
		all = append(all, release{row[1], row[2]})
	}
	if len(all) == 0 {
		t.Fatalf("CHANGELOG.md has no table of releases: %v", err)
	}
	return all
}

// A commit can't name itself, so a release enters the table only once the number has moved on.
func TestVersionFollowsAllReleases(t *testing.T) {
	later := version.Number()
	for _, r := range releases(t, os.DirFS(testenv.Root(t))) {
		if semver.Compare("v"+later, "v"+r.number) <= 0 {
			t.Errorf("%s does not come after %s, so its package would not upgrade that one", later, r.number)
		}
		later = r.number
	}
}

func TestPagesNameReleasesByTheirNumbers(t *testing.T) {
	tree := os.DirFS(testenv.Root(t))
	pages := readFiles(t, tree, ".md")
	delete(pages, "integration/testdata/frozen/README.md") // Its folders are named by commit.
	for _, r := range releases(t, tree) {
		pages["CHANGELOG.md"] = strings.Replace(pages["CHANGELOG.md"], r.commit, "", 1)
		for name, text := range pages {
			if strings.Contains(text, r.commit) {
				t.Errorf("%s names a release as %s: write %s", name, r.commit, r.number)
			}
		}
	}
}
