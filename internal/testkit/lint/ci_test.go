package lint

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// fakeTool notes its call. It fails for golangci-lint, so that one step does.
const fakeTool = `#!/bin/sh
echo "${0##*/} $*" >>"$CALLS"
case "$*" in *golangci-lint*) exit 1 ;; esac
`

// runFakeCI runs a copy of .ci/full whose tools do nothing. It returns the output, the tools' calls and the exit code.
func runFakeCI(t *testing.T, args ...string) (out, calls string, code int) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, ".ci"), os.DirFS(filepath.Join(testenv.Root(t), ".ci"))); err != nil {
		t.Fatal(err)
	}
	// A file that this process has written may be busy in a child of another test, so the shell writes the tools.
	const script = `mkdir -p bin internal/serve/verifier; touch calls
for tool in go git node npm apt-get micromamba; do printf %s "$0" >bin/$tool; chmod +x bin/$tool; done
PATH=$PWD/bin:$PATH CALLS=$PWD/calls bash .ci/full "$@"`
	cmd := exec.CommandContext(t.Context(), "bash", append([]string{"-c", script, fakeTool}, args...)...)
	cmd.Dir = dir
	printed, _ := cmd.CombinedOutput() // Its state says how it ended.
	called, err := os.ReadFile(filepath.Join(dir, "calls"))
	if err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	return string(printed), string(called), cmd.ProcessState.ExitCode()
}

func TestFullRunTakesTheNamesOfSteps(t *testing.T) {
	testenv.Require(t, "bash", exec.Command("bash", "-c", "declare -A steps").Run() == nil, "bash 4")
	for _, c := range []struct {
		args, says, ends, calls, omits string
		code                           int
	}{
		{args: "--list", says: "\nquick ", ends: "the demo, once\n", omits: "go clean"},
		{args: "vet nothing", says: "no step \"nothing\"", ends: "the demo, once\n", omits: "go vet", code: 2},
		{args: "demo vet vet", says: "\n0 passed, 0 failed, 0 skipped\nran 2 of ", ends: " steps: vet demo\n", calls: "go vet ./...", omits: "npm"},
		{args: "lint demo", says: "\n0 passed, 1 failed, 0 skipped\nran 2 of ", ends: " steps: lint demo\n", calls: "demo --once", omits: "go vet", code: 1},
	} {
		out, calls, code := runFakeCI(t, strings.Fields(c.args)...)
		if code != c.code || !strings.Contains(out, c.says) || !strings.HasSuffix(out, c.ends) {
			t.Errorf(".ci/full %s: exit code %d, want %d with %q, ending in %q:\n%s", c.args, code, c.code, c.says, c.ends, out)
		}
		if !strings.Contains(calls, c.calls) || strings.Contains(calls, c.omits) {
			t.Errorf(".ci/full %s made these calls, want %q and not %q:\n%s", c.args, c.calls, c.omits, calls)
		}
	}
}
