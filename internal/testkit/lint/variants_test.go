package lint

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var guardingNumber = regexp.MustCompile(`func Test[IT]\d|\b(I|T-)\d+\b`)

// guardingVariants returns the variants that have the number of an invariant or a threat in their
// names or in their comments.
func guardingVariants(src string) (names []string) {
	for paragraph := range strings.SplitSeq(src, "\n\n") {
		head, _, isVariant := strings.Cut(paragraph, "\ttestenv.Variant(")
		if isVariant && guardingNumber.MatchString(head) {
			names = append(names, regexp.MustCompile(`Test\w+`).FindString(head))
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
	const body = "() {\n\ttestenv.Variant(t)\n}\n\n"
	wantFinding(t, guardingVariants("func TestI2A"+body+"func TestItem"+body), "TestI2A")
	wantFinding(t, guardingVariants("// T-17.\nfunc TestB"+body), "TestB")
}
