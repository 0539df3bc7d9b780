package lint

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// farPages returns the pages that two links from the README don't reach.
func farPages(t *testing.T, tree fs.FS) []string {
	t.Helper()
	pages := readFiles(t, tree, ".md")
	near := map[string]bool{"README.md": true}
	for range 2 {
		for name := range maps.Clone(near) {
			for _, m := range linkTarget.FindAllStringSubmatch(fencedBlock.ReplaceAllString(pages[name], ""), -1) {
				file, _, _ := strings.Cut(m[1]+m[2], "#")
				near[path.Join(path.Dir(name), file)] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(pages)), func(name string) bool { return near[name] })
}

func TestEveryPageIsTwoLinksFromTheREADME(t *testing.T) {
	for _, name := range farPages(t, os.DirFS(testenv.Root(t))) {
		t.Errorf("%s is hard to find: link to it in docs/README.md", name)
	}
	wantFinding(t, farPages(t, fstest.MapFS{
		"README.md": {Data: []byte("[a](x/a.md#part)")},
		"x/a.md":    {Data: []byte("[b](../b.md)")},
		"b.md":      {Data: []byte("[c](c.md)")},
		"c.md":      {},
	}), "c.md")
}

func TestGuidesAreShort(t *testing.T) {
	const most = 2500
	for _, reader := range []string{"officer", "operator", "secretariat", "journalist", "developer"} {
		guide, err := fs.ReadFile(os.DirFS(testenv.Root(t)), "docs/"+reader+".md")
		if err != nil {
			t.Fatal(err)
		}
		if n := len(strings.Fields(string(guide))); n > most {
			t.Errorf("the %s's guide has %d words, want at most %d: move details to a reference page", reader, n, most)
		}
	}
}

func TestHintsNameRealPages(t *testing.T) {
	files := readFiles(t, os.DirFS(testenv.Root(t)), ".md", ".go", ".html", ".json", ".yaml", ".service", ".conf", ".sh",
		".timer", ".cfg", ".Caddyfile", ".ts", ".proto", "")
	page := regexp.MustCompile(`(?:^|[^/\w])(docs/[a-z/-]+\.md)(?:#([a-z-]+))?`)
	for name, text := range files {
		if strings.HasSuffix(name, "_test.go") || strings.Contains(name, "/testdata/") || path.Ext(name) == "" && !within(name, "deploy") {
			continue
		}
		for _, hint := range falseTopics(text) {
			t.Errorf("%s names %q, which is no page or section; put the words of a search in quotes", name, hint)
		}
		if path.Ext(name) == ".md" || !strings.Contains(text, "docs/") {
			continue
		}
		for _, m := range page.FindAllStringSubmatch(text, -1) {
			if files[m[1]] == "" || m[2] != "" && !slices.Contains(anchorsOf(files[m[1]]), m[2]) {
				t.Errorf("%s names %q, which does not exist", name, m[0])
			}
		}
	}
}

// TestMessagesNameTopicsAndNoFiles holds because the downloads have the manual only inside the programs.
func TestMessagesNameTopicsAndNoFiles(t *testing.T) {
	page := regexp.MustCompile(`(^|[^/\w])docs/[a-z/-]+\.md|/usr/share/doc/\S+\.md`)
	for name, text := range readFiles(t, os.DirFS(testenv.Root(t)+"/internal"), ".go", ".json") {
		if strings.HasSuffix(name, "_test.go") || within(name, "testkit") || within(name, "serve/manual") {
			continue
		}
		for line := range strings.Lines(text) {
			code, _, _ := strings.Cut(line, "// ")
			if strings.Contains(code, ".md") && page.MatchString(code) {
				t.Errorf("internal/%s names %q: write cityproof help TOPIC", name, page.FindString(code))
			}
		}
	}
}

func TestManualDoesNotLinkIntoTheCode(t *testing.T) {
	for name, page := range readFiles(t, os.DirFS(testenv.Root(t)+"/docs"), ".md") {
		for _, m := range linkTarget.FindAllStringSubmatch(page, -1) {
			if link := m[1] + m[2]; within(path.Join("docs", path.Dir(name), link), "internal") {
				t.Errorf("docs/%s links to %s: put what users look up into docs/reference", name, link)
			}
		}
	}
}

func TestInstalledManualHasAllThatItNames(t *testing.T) {
	_, err := exec.LookPath("bash")
	testenv.Require(t, "bash", err == nil, "the program bash")
	root, dir := testenv.Root(t), t.TempDir()
	if out, err := exec.CommandContext(t.Context(), "bash", root+"/deploy/manual.sh", dir).CombinedOutput(); err != nil {
		t.Fatalf("deploy/manual.sh: %v\n%s", err, out)
	}
	installed := os.DirFS(dir)
	for _, problem := range brokenLinks(t, installed) {
		t.Errorf("in what deploy/manual.sh installs, %s", problem)
	}
	installedPath := regexp.MustCompile(`/usr/share/doc/cityproof/([\w/-]+\.\w+)`)
	for name, text := range readFiles(t, os.DirFS(root), ".md", ".service", ".timer", ".sh") {
		for _, m := range installedPath.FindAllStringSubmatch(text, -1) {
			if _, err := fs.Stat(installed, m[1]); err != nil {
				t.Errorf("%s names %s, which deploy/manual.sh does not install", name, m[0])
			}
		}
	}
}

func TestContributorsExampleIsARealTest(t *testing.T) {
	const file = "integration/divide_test.go"
	example, err := fs.ReadFile(os.DirFS(testenv.Root(t)), file)
	if err != nil {
		t.Fatal(err)
	}
	page, err := fs.ReadFile(os.DirFS(testenv.Root(t)), "docs/testing.md")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(page), "```go\n"+string(example)+"```\n") {
		t.Errorf("docs/testing.md does not show %s as it is: copy the file into the page", file)
	}
}
