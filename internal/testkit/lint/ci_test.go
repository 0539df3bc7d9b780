package lint

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// fakeTool notes its call. It fails for golangci-lint, so that one step does. As gotestsum, it reports fakeEvents and fails.
const fakeTool = `#!/bin/sh
echo "${0##*/} $*" >>"$CALLS"
case "$*" in
*golangci-lint*) exit 1 ;;
"list -m") echo example.org/m ;;
*--jsonfile*)
  while [ "$1" != --jsonfile ]; do shift; done
  printf %s "$EVENTS" >"$2"
  exit 1 ;;
esac
`

const fakeEvents = `{"Action":"run","Package":"example.org/m/a","Test":"TestQuick"}
{"Action":"pass","Package":"example.org/m/a","Test":"TestQuick","Elapsed":9.5}
{"Action":"run","Package":"example.org/m/a","Test":"TestHangs"}
{"Action":"skip","Package":"example.org/m/b","Test":"TestSkipped","Elapsed":0.01}
{"Action":"pass","Package":"example.org/m/b","Test":"TestSlow/parallel","Elapsed":70.25}
{"Action":"fail","Package":"example.org/m/b","Test":"TestSlow","Elapsed":0}
{"Action":"fail","Package":"example.org/m/b","Elapsed":71}
`

// runFakeCI runs a copy of .ci/full in dir, whose tools do nothing. It returns the output, the tools' calls and the exit code.
func runFakeCI(t *testing.T, dir string, args ...string) (out, calls string, code int) {
	t.Helper()
	testenv.Require(t, "bash", exec.Command("bash", "-c", "declare -A steps").Run() == nil, "bash 4")
	// A file that this process has written may be busy in a child of another test, so the shell writes the tools.
	const script = `mkdir -p .ci bin internal/serve/verifier; touch calls; cp "$SCRIPTS"/{full,run,steps} .ci
echo 'need_tests() { :; }' >>.ci/steps # It would look for a browser and a database.
for tool in go git node npm apt-get micromamba; do printf %s "$0" >bin/$tool; chmod +x bin/$tool; done
PATH=$PWD/bin:$PATH CALLS=$PWD/calls bash .ci/full "$@"`
	cmd := exec.CommandContext(t.Context(), "bash", append([]string{"-c", script, fakeTool}, args...)...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "SCRIPTS="+filepath.Join(testenv.Root(t), ".ci"), "EVENTS="+fakeEvents)
	printed, _ := cmd.CombinedOutput() // Its state says how it ended.
	called, err := os.ReadFile(filepath.Join(dir, "calls"))
	if err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	return string(printed), string(called), cmd.ProcessState.ExitCode()
}

func TestFullRunTakesTheNamesOfSteps(t *testing.T) {
	for _, c := range []struct {
		args, says, ends, calls, omits string
		code                           int
	}{
		{args: "--list", says: "\nquick ", ends: "the demo, once\n", omits: "go clean"},
		{args: "vet nothing", says: "no step \"nothing\"", ends: "the demo, once\n", omits: "go vet", code: 2},
		{args: "demo vet vet", says: "\n0 passed, 0 failed, 0 skipped\nran 2 of ", ends: " steps: vet demo\n", calls: "go vet ./...", omits: "npm"},
		{args: "lint demo", says: "\n0 passed, 1 failed, 0 skipped\nran 2 of ", ends: " steps: lint demo\n", calls: "demo --once", omits: "go vet", code: 1},
	} {
		out, calls, code := runFakeCI(t, t.TempDir(), strings.Fields(c.args)...)
		if code != c.code || !strings.Contains(out, c.says) || !strings.HasSuffix(out, c.ends) {
			t.Errorf(".ci/full %s: exit code %d, want %d with %q, ending in %q:\n%s", c.args, code, c.code, c.says, c.ends, out)
		}
		if !strings.Contains(calls, c.calls) || strings.Contains(calls, c.omits) {
			t.Errorf(".ci/full %s made these calls, want %q and not %q:\n%s", c.args, c.calls, c.omits, calls)
		}
	}
}

func TestRunKeepsTheTimesOfItsTestsAfterAFailure(t *testing.T) {
	const times = `   70.25 quick b TestSlow fail
    9.50 quick a TestQuick pass
    0.01 quick b TestSkipped skip
       - quick a TestHangs unfinished
`
	dir := t.TempDir()
	reports := os.DirFS(filepath.Join(dir, ".ci/reports"))
	out, _, code := runFakeCI(t, dir, "quick")
	_, last, _ := strings.Cut(out, times)
	if code != 1 || !strings.Contains(last, ".ci/reports") || !strings.Contains(last, "\n2 passed, 2 failed, 1 skipped\nran 1 of ") {
		t.Errorf("exit code %d, want 1 with the slowest tests, their folder and the numbers, in that order:\n%s", code, out)
	}
	runFakeCI(t, dir, "--list") // It runs nothing, so it removes nothing.
	kept := readFiles(t, reports, ".json", ".txt")
	if kept["quick.json"] != fakeEvents || !strings.HasSuffix(kept["times.txt"], times) {
		t.Errorf("the run kept %q, want its events and these times:\n%s", kept, times)
	}
	runFakeCI(t, dir, "vet")
	if kept = readFiles(t, reports, ".json", ".txt"); len(kept) != 1 || strings.Contains(kept["times.txt"], "TestSlow") {
		t.Errorf("the next run kept %q, want only a list without tests", kept)
	}
}
