package cli_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // The heap is so small that each command would otherwise start a collection.
	testscript.Main(m, map[string]func(){
		"cityproof": func() {
			a := app.Process()
			if now, err := time.Parse(time.RFC3339, os.Getenv("TEST_NOW")); err == nil {
				a.Now = func() time.Time { return now }
			}
			os.Exit(cli.Main(context.Background(), a, os.Args[1:]))
		},
	})
}

// TestScript runs the verbs that need no node, as whole programs. $R holds a receipt
// with the trust file that it is true under.
func TestScript(t *testing.T) {
	vectors, err := filepath.Abs("../audit/receipt/testdata")
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Dir: "testdata/script",
		Setup: func(e *testscript.Env) error {
			e.Setenv("R", vectors)
			e.Setenv("XDG_CONFIG_HOME", filepath.Join(e.WorkDir, "config"))
			e.Setenv("XDG_STATE_HOME", filepath.Join(e.WorkDir, "state"))
			return nil
		},
		Condition: func(name string) (bool, error) { return name == "long" && testenv.Pick(false, true), nil },
		Cmds:      map[string]func(*testscript.TestScript, bool, []string){"exits": exits, "samedrafts": sameDrafts},
	})
}

// exits runs cityproof and wants an exit code: exits 3 verify x.receipt.
func exits(ts *testscript.TestScript, _ bool, args []string) {
	want := args[0]
	err := ts.Exec("cityproof", args[1:]...)
	got := "0"
	if err != nil {
		if _, after, ok := strings.Cut(err.Error(), "exit status "); ok {
			got = after
		} else {
			ts.Fatalf("running cityproof: %v", err)
		}
	}
	if got != want {
		ts.Fatalf("cityproof %s exits %s, want %s", strings.Join(args[1:], " "), got, want)
	}
}

// sameDrafts compares two files of drafts but for the id of their run: samedrafts a.jsonl b.jsonl.
func sameDrafts(ts *testscript.TestScript, _ bool, args []string) {
	runID := regexp.MustCompile(`"value":"[0-9a-f]{12} `)
	first := runID.ReplaceAllString(ts.ReadFile(args[0]), "")
	second := runID.ReplaceAllString(ts.ReadFile(args[1]), "")
	if first != second {
		ts.Fatalf("the drafts differ:\n%s%s", first, second)
	}
}

// ran is what a run of the command gave.
type ran struct {
	code     int
	out, err string
}

// run runs the command in this process, in a folder of its own settings.
func run(t testing.TB, args ...string) ran {
	t.Helper()
	return runProgram(t, cli.Main, args...)
}

func runProgram(t testing.TB, main func(context.Context, *app.App, []string) int, args ...string) ran {
	t.Helper()
	var out, errs bytes.Buffer
	config := t.TempDir()
	a := &app.App{
		In: strings.NewReader(""), Out: &out, Err: &errs,
		Now: time.Now, Rand: rand.Reader,
		Getenv: func(name string) string {
			if name == "XDG_CONFIG_HOME" {
				return config
			}
			return ""
		},
	}
	code := main(t.Context(), a, args)
	return ran{code, out.String(), errs.String()}
}

// exit holds a run to its exit code and to what it prints.
func (r ran) exit(t testing.TB, code int, want ...string) {
	t.Helper()
	if r.code != code {
		t.Fatalf("exits %d, want %d\n%s%s", r.code, code, r.out, r.err)
	}
	for _, w := range want {
		if !strings.Contains(r.out+r.err, w) {
			t.Errorf("does not say %q:\n%s%s", w, r.out, r.err)
		}
	}
	if said := strings.Contains("\n"+r.err, "\nerror: "); said != (code != 0) {
		t.Errorf("exits %d and prints %q", code, r.err)
	}
}

func write(t testing.TB, dir, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func read(t testing.TB, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// clean fails if text could drive a terminal or turn a line around.
func clean(t *testing.T, text string) {
	t.Helper()
	for _, r := range text {
		if r < ' ' && r != '\n' && r != '\t' || r >= 0x7f && r <= 0x9f || r >= '\u202a' && r <= '\u202e' || r >= '\u2066' && r <= '\u2069' {
			t.Fatalf("prints %U: %q", r, text)
		}
	}
}
