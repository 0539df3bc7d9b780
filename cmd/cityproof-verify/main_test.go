package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/cli/version"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
)

const frozen = "../../integration/testdata/frozen/"

func read(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestSharedCases(t *testing.T) {
	var cases []struct {
		Name, Root, Trust, Receipt, Want string
		Replace                          []string
	}
	if err := json.Unmarshal(read(t, "../../verify/testdata/cases.json"), &cases); err != nil || len(cases) == 0 {
		t.Fatalf("%d cases, %v", len(cases), err)
	}
	for _, c := range cases {
		text, file := read(t, frozen+c.Receipt), filepath.Join(t.TempDir(), "\x1b[2J.receipt")
		if c.Replace != nil {
			text = bytes.Replace(text, []byte(c.Replace[0]), []byte(c.Replace[1]), 1)
		}
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
		keys, want := "--root", map[string]int{"false": exitFalse, "untold": exitUnknown}[c.Want]
		if c.Trust != "" {
			keys = "--trust"
		}
		if !prooffile.MayBeReceipt(text) {
			want = exitUsage
		}
		var out strings.Builder
		if got := run([]string{file, keys, frozen + c.Root + c.Trust}, time.Time{}, &out, &out); got != want || strings.Contains(out.String(), "\x1b") {
			t.Errorf("%s: exit code %d, want %d and no control character\n%q", c.Name, got, want, &out)
		}
	}
}

func TestWrongUsageGivesNoVerdict(t *testing.T) {
	const keys, file = frozen + "alliance-1/root.2.json", frozen + "alliance-1/last.receipt"
	for _, args := range [][]string{{}, {file}, {"--root", keys}, {"--root", file, file}, {"--root", keys, keys}, {"--root", keys, "--trust", keys, file}, {"--root", keys, file, "missing"}} {
		var out, errOut strings.Builder
		if got := run(args, time.Time{}, &out, &errOut); got != exitUsage || out.Len() > 0 || !strings.HasPrefix(errOut.String(), "error: ") {
			t.Errorf("run(%q) = %d, want %d\n%s%s", args, got, exitUsage, &out, &errOut)
		}
	}
}

func TestSwappedKeysNameTheRightFlag(t *testing.T) {
	for want, keys := range map[string]string{"with --root": "--trust=" + frozen + "alliance-1/root.2.json", "with --trust": "--root=" + frozen + "format-2/trust.json"} {
		var out, errOut strings.Builder
		if got := run([]string{keys, frozen + "alliance-1/last.receipt"}, time.Time{}, &out, &errOut); got != exitUsage || !strings.Contains(errOut.String(), want) {
			t.Errorf("run(%q) = %d, want %d and %q\n%s", keys, got, exitUsage, want, &errOut)
		}
	}
}

func TestVectors(t *testing.T) {
	vectors.OfCommand(t, func(t *testing.T, now time.Time, args ...string) (int, string) {
		var out strings.Builder
		return run(args, now, &out, t.Output()), out.String()
	})
}

func TestVersionNeedsNoKeys(t *testing.T) {
	var out strings.Builder
	code := run([]string{"--version"}, time.Time{}, &out, &out)
	if want := "cityproof-verify " + version.Number() + "\n"; code != exitTrue || out.String() != want {
		t.Errorf("--version exits with %d and prints %q, want %q", code, &out, want)
	}
}

// A script would take exit code 0 for a true proof.
func TestVersionWithAFileIsWrongUsage(t *testing.T) {
	if code := run([]string{"forged.receipt", "--version"}, time.Time{}, t.Output(), t.Output()); code != exitUsage {
		t.Errorf("exit code %d, want %d", code, exitUsage)
	}
}
