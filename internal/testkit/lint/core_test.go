package lint

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// Whoever reads the packages that SECURITY.md lists has read all of ours that decide an offline verdict.
func TestSmallVerifierLinksOnlyTheCore(t *testing.T) {
	page, err := fs.ReadFile(os.DirFS(testenv.Root(t)), "SECURITY.md")
	if err != nil {
		t.Fatal(err)
	}
	_, core, _ := strings.Cut(string(page), "## What TRUE rests on")
	heavy := regexp.MustCompile(`grpc|sqlite|/template$|^net/http$|^os/exec$`)
	for _, dep := range links(t, "./cmd/cityproof-verify") {
		own, isOurs := strings.CutPrefix(dep, module)
		if heavy.MatchString(dep) || isOurs && !strings.Contains(core, "`"+strings.TrimPrefix(own, "internal/")+"`") {
			t.Errorf("cityproof-verify links %s, which is no part of the core", dep)
		}
	}
}
