package testenv

import (
	"os"
	"testing"
)

// LongVar names the environment variable that turns on the long tests. CI sets it to 1.
const LongVar = "CITYPROOF_LONG"

// Long skips the test unless CITYPROOF_LONG is 1.
func Long(t testing.TB) {
	t.Helper()
	if !Pick(false, true) {
		t.Skipf("a long test: set %s=1 to run it", LongVar)
	}
}

// Pick returns long if CITYPROOF_LONG is 1, and quick otherwise. A sweep uses it to try a sample of its cases
// in every run and all of them in CI.
func Pick[T any](quick, long T) T {
	if os.Getenv(LongVar) == "1" {
		return long
	}
	return quick
}
