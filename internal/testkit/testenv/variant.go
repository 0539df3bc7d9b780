package testenv

import (
	"flag"
	"os"
	"testing"
)

// VariantsVar names the environment variable that adds the variants to a quick run, if it is 1.
// It changes no test's size. .ci/run sets it, and a long run has them too.
const VariantsVar = "CITYPROOF_VARIANTS"

// Variant marks a costly test that reaches little code beyond what other quick tests reach. A plain
// go test skips it, but not one that chooses its tests with -run. No test with the number of an
// invariant or a threat is a variant, unless it runs an alliance in memory.
func Variant(t testing.TB) {
	t.Helper()
	isChosen := flag.Lookup("test.run").Value.String() != ""
	isLong := Pick(false, true)
	if !isChosen && !isLong && os.Getenv(VariantsVar) != "1" {
		t.Skipf("a variant: set %s=1 to run it", VariantsVar)
	}
}
