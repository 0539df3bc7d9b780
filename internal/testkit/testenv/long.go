package testenv

import (
	"os"
	"testing"
)

// LongVar names the environment variable that turns on the long tests. With 1, all tests run. With "promises", all run
// but the deep ones, and each promise of docs/security/promises.md still has a test.
const LongVar = "CITYPROOF_LONG"

// Long skips the test in a quick run.
func Long(t testing.TB) {
	t.Helper()
	if !Pick(false, true) {
		t.Skipf("a long test: set %s=1 to run it", LongVar)
	}
}

// Pick returns quick in a quick run, and long otherwise. A sweep uses it to try a sample of its cases
// in every run and all of them in .ci/full.
func Pick[T any](quick, long T) T {
	if level := os.Getenv(LongVar); level == "1" || level == "promises" {
		return long
	}
	return quick
}

// Deep skips the test unless all tests run. It is for a costly variant of a fault in the log or the
// federation.
func Deep(t testing.TB) {
	t.Helper()
	if !PickDeep(false, true) {
		t.Skipf("a deep test: set %s=1 to run it", LongVar)
	}
}

// PickDeep is Pick for a sweep over the log or the federation: it returns all only where Deep tests run.
func PickDeep[T any](sample, all T) T {
	if os.Getenv(LongVar) == "1" {
		return all
	}
	return sample
}

// Size returns the size of a benchmark's work. With -short it is tiny: such a run shows only that
// the benchmark works, and its figures mean nothing.
func Size[T any](tiny, usual T) T {
	if testing.Short() {
		return tiny
	}
	return usual
}
