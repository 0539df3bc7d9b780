package lint

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var guardingTest = regexp.MustCompile(`^Test[IT]\d\w*`)

// guardingVariants returns the tests of invariants and threats that call testenv.Variant.
func guardingVariants(src string) (names []string) {
	for function := range strings.SplitSeq(src, "\nfunc ") {
		name := guardingTest.FindString(function)
		if name != "" && strings.Contains(function, "testenv.Variant(") {
			names = append(names, name)
		}
	}
	return names
}

func TestNoInvariantOrThreatIsAVariant(t *testing.T) {
	for file, src := range readFiles(t, os.DirFS(testenv.Root(t)), ".go") {
		for _, name := range guardingVariants(src) {
			t.Errorf("%s: %s must stay in the quick run, so it can't be a variant", file, name)
		}
	}
	wantFinding(t, guardingVariants("\nfunc TestI2A() { testenv.Variant(t) }\nfunc TestItem() { testenv.Variant(t) }"), "TestI2A")
}
