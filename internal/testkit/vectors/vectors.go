package vectors

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

var update = flag.Bool("update", false, "rewrite the expectations in testdata")

// Run checks each vector of testdata/name. describe parses an input and gives the lines of what it found.
func Run(t *testing.T, name string, describe func(input string) ([]string, error)) {
	t.Helper()
	file := filepath.Join("testdata", name)
	ar, err := txtar.ParseFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if len(ar.Files) == 0 {
		t.Fatalf("%s has no vectors", file)
	}
	for i, f := range ar.Files {
		input, quoted, want := splitVector(t, f)
		t.Run(f.Name, func(t *testing.T) {
			got, err := describe(input)
			accept := strings.HasPrefix(f.Name, "accept/")
			if !accept && !strings.HasPrefix(f.Name, "reject/") {
				t.Fatalf("vector %q is named neither accept/ nor reject/", f.Name)
			}
			if accept && err != nil {
				t.Fatalf("rejected: %v", err)
			}
			if !accept && err == nil {
				t.Fatalf("accepted as %q", got)
			}
			if err != nil {
				got = []string{"error: " + err.Error()}
			}
			found := strings.Join(got, "\n") + "\n"
			if *update {
				ar.Files[i].Data = []byte(quoted + found)
			} else if found != want {
				t.Errorf("got\n%swant\n%s", found, want)
			}
		})
	}
	if *update {
		writeGolden(t, file, txtar.Format(ar))
	}
}

// Seeds gives a fuzz target the inputs of the vectors in testdata/name.
func Seeds(f *testing.F, name string) []string {
	f.Helper()
	ar, err := txtar.ParseFile(filepath.Join("testdata", name))
	if err != nil {
		f.Fatal(err)
	}
	var inputs []string
	for _, file := range ar.Files {
		input, _, _ := splitVector(f, file)
		inputs = append(inputs, input)
	}
	return inputs
}

func splitVector(t testing.TB, f txtar.File) (input, quoted, want string) {
	t.Helper()
	for line := range strings.Lines(string(f.Data)) {
		if !strings.HasPrefix(line, `"`) {
			want += line
			continue
		}
		var s string
		if err := json.Unmarshal([]byte(line), &s); err != nil {
			t.Fatalf("vector %s: line %q: %v", f.Name, line, err)
		}
		input += s
		quoted += line
	}
	return input, quoted, want
}

// Golden compares got with the file and rewrites the file under -update.
func Golden(t *testing.T, name string, got []byte) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		writeGolden(t, file, got)
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != string(want) {
		t.Errorf("%s differs from what the test makes; run with -update and read the diff", file)
	}
}

func writeGolden(t *testing.T, file string, data []byte) {
	t.Helper()
	if err := os.WriteFile(file, data, 0o644); err != nil { //nolint:gosec // test data are public
		t.Fatal(err)
	}
}

// Fields returns the values of the "key: value" lines of a vector with that key.
func Fields(f txtar.File, key string) []string {
	var values []string
	for line := range strings.Lines(string(f.Data)) {
		if v, ok := strings.CutPrefix(line, key+": "); ok {
			values = append(values, strings.TrimSuffix(v, "\n"))
		}
	}
	return values
}

// Line formats a "key: value" line.
func Line(key string, value any) string {
	return fmt.Sprintf("%s: %v", key, value)
}
