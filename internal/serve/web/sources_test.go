package web

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/words"
)

// sources returns the files that match the patterns here or in the other packages of the pages, without tests.
func sources(t *testing.T, patterns ...string) string {
	t.Helper()
	var all strings.Builder
	for _, pattern := range patterns {
		var names []string
		for _, dir := range []string{"web", "describe", "duties", "geo", "listing", "yearly"} {
			found, _ := filepath.Glob(filepath.Join("..", dir, pattern))
			names = append(names, found...)
		}
		for _, name := range names {
			b, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if !strings.HasSuffix(name, "_test.go") {
				all.Write(b)
			}
		}
	}
	return all.String()
}

func TestMessagesExistAndAreUsed(t *testing.T) {
	var used []string // an id that ends in a dot is completed at run time
	for _, m := range regexp.MustCompile(`"((?:pages|site|shared|mentions|duties|sign|look|commitments)\.[\w.-]+)"`).FindAllStringSubmatch(sources(t, "*.go", "templates/*", "../../answers/rulebook/saying.go", "../../answers/commitment/*.go", "../look/links.go"), -1) {
		isFile := m[1] == "site.css" || m[1] == "site.js"
		if used = append(used, m[1]); !isFile && !strings.HasSuffix(m[1], ".") && !words.English().Has(m[1]) {
			t.Errorf("there is no message %s", m[1])
		}
	}
	for _, area := range []string{"pages.", "site.", "shared.", "mentions.", "duties.", "sign.", "look.", "commitments."} {
		for id := range words.English().Patterns(area) {
			id = area + id
			if !slices.Contains(used, id) {
				id = strings.TrimSuffix(id, ".none")
			}
			if !slices.ContainsFunc(used, func(u string) bool { return u == id || strings.HasSuffix(u, ".") && strings.HasPrefix(id, u) }) {
				t.Errorf("nothing uses the message %s", id)
			}
		}
	}
}

func TestStylesheetHasNoDeadClass(t *testing.T) {
	used := strings.Fields(strings.ToLower(strings.Join(slices.Concat(scales["effect"], scales["identifiable"]), " ")) + " unsaid word new open postponed answered overdue")
	for _, class := range regexp.MustCompile(`class="[^"]*"`).FindAllString(sources(t, "templates/*", "templates.go", "comb.go"), -1) {
		used = append(used, regexp.MustCompile(`[a-z_-]+`).FindAllString(class, -1)...)
	}
	for _, selector := range regexp.MustCompile(`[^{}\n]*\{`).FindAllString(sources(t, "styles/*.css"), -1) {
		for _, class := range regexp.MustCompile(`\.[a-z_-]+`).FindAllString(selector, -1) {
			if !slices.Contains(used, class[1:]) {
				t.Errorf("no template has the class %s", class)
			}
		}
	}
}
