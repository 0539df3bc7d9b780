package lint

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// readFiles returns the content of every file with one of the extensions, by its name. Unlike load,
// it reads the whole repository, with its nested modules.
func readFiles(t *testing.T, tree fs.FS, extensions ...string) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == ".git" || d.Name() == "node_modules" || name == ".ci/reports"):
			return fs.SkipDir
		case d.IsDir() || !slices.Contains(extensions, path.Ext(name)):
			return nil
		}
		data, err := fs.ReadFile(tree, name)
		files[name] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(files) == 0 {
		t.Fatalf("found no file that ends in one of %q: the walk is broken", extensions)
	}
	return files
}

// outsideReference matches the ways of citing a document that is not in the repository, and that a
// reader therefore can't look up.
var outsideReference = regexp.MustCompile(strings.Join([]string{
	"(^|[^\\w`+/-])F\\d{1,2}\\b", // In backquotes it may be a spreadsheet's cell.
	`\b(Test|Fuzz|Benchmark)([IT]\d+)*(F|Incident)\d+`,
	`(?i:\b(incident|issue)\s+#?\d+)`,
	`(?i:\bthe\s+(\w+'s\s+)?design\b)`,
	`(?i:\bthreat\s+model\b)`,
	`\bDEVELOPERS\.md`,
	`\bshared/(design|attacks|cases)\b`,
}, "|"))

// wordsOfGo returns the comments of a Go file and the names of its functions. Strings are left out,
// because they hold what users write.
func wordsOfGo(t *testing.T, name, src string) string {
	t.Helper()
	mode := parser.ParseComments | parser.SkipObjectResolution
	file, err := parser.ParseFile(token.NewFileSet(), name, src, mode)
	if err != nil {
		t.Fatal(err)
	}
	var words []string
	for _, comment := range file.Comments {
		words = append(words, comment.Text())
	}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok {
			words = append(words, f.Name.Name)
		}
	}
	return strings.Join(words, "\n")
}

func outsideReferences(t *testing.T, tree fs.FS) []string {
	t.Helper()
	var problems []string
	files := readFiles(t, tree, ".md", ".proto", ".go")
	for _, name := range slices.Sorted(maps.Keys(files)) {
		text := files[name]
		switch path.Ext(name) {
		case ".go":
			text = wordsOfGo(t, name, text)
		case ".proto":
			text = strings.ReplaceAll(text, "//", "") // A reference may span two lines.
		}
		for _, found := range outsideReference.FindAllString(text, -1) {
			problems = append(problems, fmt.Sprintf(
				"%s cites %q, which is not in the repository: state the fact in place",
				name, strings.Trim(found, " \n(")))
		}
	}
	return problems
}

func TestNothingCitesADocumentOutsideTheRepository(t *testing.T) {
	for _, problem := range outsideReferences(t, os.DirFS(testenv.Root(t))) {
		t.Error(problem)
	}
}

func TestOutsideReferencesAreFound(t *testing.T) {
	const pkg = "package x\n"
	for _, tc := range []struct {
		name, file, text string
		want             string // part of the only finding; "" for none
	}{
		{"a numbered note", "x.md", "It stays 14 days (F12).", `"F12"`},
		{"a numbered note in a comment", "x.go", pkg + "// T-36, F5: it stays.", `"F5"`},
		{"a numbered note in a test's name", "x_test.go", pkg + "func TestI2F3Time() {}", "TestI2F3"},
		{"an incident", "x.go", pkg + "// Incident 18: it broke.", "Incident 18"},
		{"an incident in a test's name", "x.md", "See `TestIncident2Rot`.", "TestIncident2"},
		{"an issue", "x.md", "See issue #40.", "issue #40"},
		{"a section", "x.proto", "// V-01 of the\n// design's section 2.", "design"},
		{"somebody's design", "x.go", pkg + "// E1 of the\n// federation's design.", "design"},
		{"a threat model", "x.md", "As the threat model says.", "threat model"},
		{"a file beside the repository", "x.md", "See ../shared/design/x.md.", "shared/design"},
		{"a threat and an invariant are defined here", "x.go", pkg + "// T-36, I2.", ""},
		{"a standard may be cited", "x.go", pkg + "// RFC 6962, section 2.1, in UTF16.", ""},
		{"a cell in backquotes is none", "x.md", "The cell `F12` is empty.", ""},
		{"a string is not read", "x.go", pkg + `const s = "incident 3, F12"`, ""},
		{"a city's incident is none", "x.md", "# x: design decisions\nAn incident is a notice.", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			tree := fstest.MapFS{tc.file: {Data: []byte(tc.text)}}
			wantFinding(t, outsideReferences(t, tree), tc.want)
		})
	}
}

// wantFinding fails unless there is exactly one finding and it contains want, or want is empty and
// there is none.
func wantFinding(t *testing.T, found []string, want string) {
	t.Helper()
	switch {
	case want == "" && len(found) != 0:
		t.Errorf("found %q, want nothing", found)
	case want != "" && (len(found) != 1 || !strings.Contains(found[0], want)):
		t.Errorf("found %q, want one finding with %q", found, want)
	}
}

var (
	fencedBlock = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	codeSpan    = regexp.MustCompile("`[^`\n]*`")
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pM\pN_ -]`)
	// linkTarget matches the target of an inline link, or of the definition of a reference.
	linkTarget = regexp.MustCompile(`(?m)\]\(([^)\s]+)[^)]*\)|^\[[^]]+\]: +(\S+)`)
	hasScheme  = regexp.MustCompile(`^[a-z]+:`)
)

// anchorsOf returns the anchors that GitHub gives to a page's headings.
func anchorsOf(page string) []string {
	var anchors []string
	seen := map[string]int{}
	for _, m := range heading.FindAllStringSubmatch(fencedBlock.ReplaceAllString(page, ""), -1) {
		title := strings.ToLower(linkTarget.ReplaceAllString(m[1], ""))
		anchor := strings.ReplaceAll(notInAnchor.ReplaceAllString(title, ""), " ", "-")
		earlier := seen[anchor]
		seen[anchor]++
		if earlier > 0 {
			anchor = fmt.Sprintf("%s-%d", anchor, earlier)
		}
		anchors = append(anchors, anchor)
	}
	return anchors
}

func brokenLinks(t *testing.T, tree fs.FS) []string {
	t.Helper()
	var problems []string
	pages := readFiles(t, tree, ".md")
	anchors := map[string][]string{}
	for name, page := range pages {
		anchors[name] = anchorsOf(page)
	}
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		prose := codeSpan.ReplaceAllString(fencedBlock.ReplaceAllString(pages[name], ""), "")
		for _, m := range linkTarget.FindAllStringSubmatch(prose, -1) {
			link := m[1] + m[2]
			if hasScheme.MatchString(link) {
				continue
			}
			file, anchor, _ := strings.Cut(link, "#")
			target := name
			if file != "" {
				target = path.Join(path.Dir(name), file)
			}
			headings, isPage := anchors[target]
			if _, err := fs.Stat(tree, target); err != nil {
				problems = append(problems, fmt.Sprintf("%s links to %s: no such file", name, link))
			} else if isPage && anchor != "" && !slices.Contains(headings, anchor) {
				problems = append(problems, fmt.Sprintf("%s links to %s: no such heading", name, link))
			}
		}
	}
	return problems
}

func TestEveryRelativeLinkResolves(t *testing.T) {
	for _, problem := range brokenLinks(t, os.DirFS(testenv.Root(t))) {
		t.Error(problem)
	}
}

func TestBrokenLinksAreFound(t *testing.T) {
	const other = "# A `root.json`, again\n## Twice\n## Twice\n```sh\n# a comment\n```\n"
	for text, want := range map[string]string{
		"[a](../b.md) [a](..) [a](https://x.example/none)": "",
		"[a](../b.md#a-rootjson-again)":                    "",
		"[a](../b.md#twice-1)":                             "",
		"# Here\n[a](#here)":                               "",
		"`[a](none.md)`\n```\n[a](none.md)\n```":           "",
		"[`a`](b.md)":                                      "no such file",
		"![a](none.png \"title\")":                         "no such file",
		"[a]: none.md":                                     "no such file",
		"[a](../../b.md)":                                  "no such file",
		"[a](#twice)":                                      "no such heading",
		"[a](../b.md#twice-2)":                             "no such heading",
		"[a](../b.md#a-comment)":                           "no such heading",
	} {
		t.Run(text, func(t *testing.T) {
			tree := fstest.MapFS{"docs/a.md": {Data: []byte(text)}, "b.md": {Data: []byte(other)}}
			wantFinding(t, brokenLinks(t, tree), want)
		})
	}
}

// TestPromisesNameRealTests keeps the promises and the alerts from citing a test that was renamed
// or deleted.
func TestPromisesNameRealTests(t *testing.T) {
	files := readFiles(t, os.DirFS(testenv.Root(t)), ".go", ".md", ".yaml")
	var tests strings.Builder
	for name, src := range files {
		if strings.HasSuffix(name, "_test.go") {
			tests.WriteString(src)
		}
	}
	testName := regexp.MustCompile(`\b(Test|Fuzz)[A-Z]\w+`)
	for _, page := range []string{"docs/security/promises.md", "deploy/alerts.yaml"} {
		names := testName.FindAllString(files[page], -1)
		if len(names) == 0 {
			t.Errorf("%s is missing, or names no test", page)
		}
		for _, name := range names {
			if !strings.Contains(tests.String(), "func "+name+"(") {
				t.Errorf("%s names %s, which does not exist", page, name)
			}
		}
	}
	// CI leaves the deep tests out while their code stands still, so no promise may rest on those alone.
	isShallow := func(name string) bool {
		return !strings.Contains(tests.String(), "func "+name+"(t *testing.T) {\n\ttestenv.Deep(t)")
	}
	for paragraph := range strings.SplitSeq(files["docs/security/promises.md"], "\n\n") {
		if names := testName.FindAllString(paragraph, -1); len(names) > 0 && !slices.ContainsFunc(names, isShallow) {
			t.Errorf("a promise has only deep tests: %v", names)
		}
	}
}
