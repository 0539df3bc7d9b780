package testenv

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// browserDir holds package.json and the browser tests.
const browserDir = "internal/serve/verifier"

// Browser makes a test a long one that needs "browser": Chromium, Node and the packages of package.json. The function
// that it returns runs a script of the folder test beside package.json, which reads input as JSON.
func Browser(t *testing.T) func(t *testing.T, script string, input any) {
	t.Helper()
	Long(t)
	SkipInRace(t)
	dir := filepath.Join(Root(t), browserDir)
	chromium, err := exec.LookPath("chromium")
	Require(t, "browser", err == nil, "the program chromium")
	_, err = exec.LookPath("node")
	Require(t, "browser", err == nil, "the program node")
	_, err = os.Stat(filepath.Join(dir, "node_modules"))
	Require(t, "browser", err == nil, `node_modules (run "npm ci" in `+browserDir+")")
	// The go command repeats a cached test only if a file has changed that the test itself looked at.
	for _, sources := range []string{"src", "test"} {
		if _, err := os.ReadDir(filepath.Join(dir, sources)); err != nil {
			t.Fatal(err)
		}
	}
	return func(t *testing.T, script string, input any) {
		t.Helper()
		b, err := json.Marshal(input)
		if err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), "node", "--test-reporter=spec", filepath.Join("test", script)) //nolint:gosec // a test names the script
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "CHROMIUM="+chromium)
		cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(b), t.Output(), t.Output()
		if err := cmd.Run(); err != nil {
			t.Errorf("%s: %v", script, err)
		}
	}
}
