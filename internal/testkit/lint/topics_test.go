package lint

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/serve/manual"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var (
	// namedTopic passes over placeholders in capitals, and over a search whose words are quoted.
	namedTopic = regexp.MustCompile(`(?:\bcityproof(?:-node)?(?:\s|\\n|//|#)+help(?:\s|\\n|//|#)+|/help/)([a-z][\w./-]*\w)(?:#([\w-]+))?`)
	// otherHelp matches the folders of that name in the source, and the manual's style sheet.
	otherHelp = regexp.MustCompile(`(cli|serve)/help/|/help/help\.css`)
)

// falseTopics returns the hints in a text that name no page or section of the embedded manual.
func falseTopics(text string) []string {
	if !strings.Contains(text, "help") {
		return nil
	}
	var found []string
	for _, m := range namedTopic.FindAllStringSubmatch(otherHelp.ReplaceAllString(text, ""), -1) {
		topic, anchor := m[1], m[2]
		if topic == "topics" && anchor == "" {
			continue
		}
		file, ok := manual.Embedded().Find(topic)
		if !ok || anchor != "" && manual.Embedded().Parse(file).Blocks(anchor) == nil {
			found = append(found, m[0])
		}
	}
	return found
}

func TestFalseTopicsAreFound(t *testing.T) {
	for text, want := range map[string]string{
		"See cityproof help backups.":                "",
		"cityproof-node help spec#rootjson":          "",
		"cityproof help topics, or /help/TOPIC":      "",
		`cityproof help "any words"`:                 "",
		"/help/deploy/nginx.conf, serve/help/doc.go": "",
		"cityproof help nowhere":                     "nowhere",
		"// cityproof-node help\n// backups#none":    "#none",
		"http://localhost:8080/help/reference/none":  "reference/none",
	} {
		t.Run(text, func(t *testing.T) { wantFinding(t, falseTopics(text), want) })
	}
}

func TestEveryPageIsEmbeddedWithItsAnchorsAndFiles(t *testing.T) {
	m := manual.Embedded()
	for name, text := range readFiles(t, os.DirFS(testenv.Root(t)+"/docs"), ".md") {
		file, ok := m.Find("docs/" + name)
		if ok == within(name, "spec/vectors") {
			t.Errorf("docs/%s is embedded: %v; see the patterns in doc.go", name, ok)
		}
		if !ok {
			continue
		}
		if other, _ := m.Find(file.Topic); other.Path != file.Path {
			t.Errorf("%s and %s have the same topic", file.Path, other.Path)
		}
		page := m.Parse(file)
		var anchors []string
		for _, s := range page.Sections {
			anchors = append(anchors, s.Anchor)
		}
		if want := anchorsOf(text); !slices.Equal(anchors, want) {
			t.Errorf("docs/%s has the anchors %q, want %q", name, anchors, want)
		}
		for _, link := range linkTarget.FindAllStringSubmatch(text, -1) {
			needed := strings.Contains(link[1], "../deploy/") || strings.Contains(link[1], "images/")
			if _, ok := page.Follow(link[1]); needed && !ok {
				t.Errorf("docs/%s links to %s, which doc.go does not embed", name, link[1])
			}
		}
	}
}

func TestLibrariesAndTheVerifierLinkNoManual(t *testing.T) {
	testenv.Variant(t)
	for _, pkg := range []string{"./cmd/cityproof-verify", "./verify", "./api/client"} {
		for _, dep := range links(t, pkg) {
			if dep+"/" == module || strings.Contains(dep, "goldmark") {
				t.Errorf("%s links %s", pkg, dep)
			}
		}
	}
}
