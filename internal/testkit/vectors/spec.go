package vectors

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// Vector is an item of docs/spec/vectors/index.json. The README beside that file explains it.
type Vector struct {
	Name       string      `json:"name"`
	Kind       string      `json:"kind"`
	Root       string      `json:"root,omitempty"`
	Trust      string      `json:"trust,omitempty"`
	File       string      `json:"file"`
	Verdict    string      `json:"verdict"`
	Check      string      `json:"check,omitempty"`
	MLDSA      bool        `json:"ml_dsa,omitempty"`
	Date       string      `json:"date,omitempty"`
	Entries    []string    `json:"entries,omitempty"`
	Summary    Summary     `json:"summary,omitempty"`
	Headline   string      `json:"headline,omitempty"`
	Amendments []Amendment `json:"amendments,omitempty"`
	Now        time.Time   `json:"now,omitzero"`

	isFrozen bool
}

// Amendment is a version with its differences from the one before.
type Amendment struct {
	City     string   `json:"city"`
	Record   string   `json:"record"`
	Compared bool     `json:"compared"`
	Changes  []Change `json:"changes,omitempty"`
}

// Change is a difference in words.
type Change struct {
	Field   string `json:"field"`
	Before  string `json:"before,omitempty"`
	After   string `json:"after,omitempty"`
	OfItems bool   `json:"of_items,omitempty"`
}

// Summary has the closing lines by "claims" and "limits".
type Summary map[string][]map[string]any

// CheckSummary compares the JSON of a verifier's summary with what the vector has of it. A frozen vector must keep its
// lines, each with all its values, but a line may have gained a value, and the headline may go on.
func (v Vector) CheckSummary(t *testing.T, text []byte) {
	t.Helper()
	var closing struct {
		Headline       string
		Claims, Limits []map[string]any
		Amendments     []Amendment
		UnprovedPage   bool `json:"unproved_page"`
	}
	if err := json.Unmarshal(text, &closing); err != nil {
		t.Fatal(err)
	}
	isKept := v.isFrozen && strings.HasPrefix(closing.Headline, v.Headline+" ")
	if v.Headline != "" && closing.Headline != v.Headline && !isKept {
		t.Errorf("the headline is\n%s, want\n%s", closing.Headline, v.Headline)
	}
	if v.Amendments != nil && !reflect.DeepEqual(closing.Amendments, v.Amendments) {
		t.Errorf("the amendments are\n%+v, want\n%+v", closing.Amendments, v.Amendments)
	}
	if v.Summary == nil {
		return
	}
	isOf := func(kind string) func(map[string]any) bool {
		return func(line map[string]any) bool { return line["kind"] == kind }
	}
	if closing.UnprovedPage != slices.ContainsFunc(v.Summary["limits"], isOf("page")) {
		t.Errorf("unproved_page is %v, and the limits are %v", closing.UnprovedPage, v.Summary["limits"])
	}
	if v.isFrozen { // Up to 0.8.0, that limit quoted a page's own headline. Now all of such a page is called unproved.
		v.Summary = Summary{"claims": v.Summary["claims"], "limits": slices.DeleteFunc(slices.Clone(v.Summary["limits"]), isOf("headline"))}
	}
	got, want := Summary{"claims": closing.Claims, "limits": closing.Limits}, slices.Concat(v.Summary["claims"], v.Summary["limits"])
	for i, line := range slices.Concat(closing.Claims, closing.Limits) {
		delete(line, "text")
		if v.isFrozen && i < len(want) {
			maps.DeleteFunc(line, func(name string, _ any) bool { return want[i][name] == nil })
		}
	}
	if !reflect.DeepEqual(got, v.Summary) {
		t.Errorf("the closing lines are\n%v, want\n%v", got, v.Summary)
	}
}

// Updating reports whether the test is to rewrite its files.
func Updating() bool { return *update }

// OfSpec runs a subtest for each of the specification's vectors of logs, or for each of the others. Their paths are whole.
// It adds each vector of a frozen release that the specification no longer has as it was.
func OfSpec(t *testing.T, logs bool, try func(*testing.T, Vector)) {
	t.Helper()
	root := testenv.Root(t)
	frozen, err := fs.Glob(os.DirFS(root), "integration/testdata/frozen/release-*/vectors")
	if len(frozen) == 0 {
		t.Fatalf("no release has frozen vectors: %v", err)
	}
	tried := map[string]bool{}
	for i, dir := range append([]string{"docs/spec/vectors"}, frozen...) {
		dir = filepath.Join(root, dir)
		for _, v := range listed(t, dir, logs) {
			name := path.Base(v.File)
			content := v.locate(t, dir)
			v.isFrozen = i > 0
			if !tried[content] {
				t.Run(name, func(t *testing.T) { try(t, v) })
			}
			tried[content] = true
		}
	}
}

// listed reads the index.json of a folder.
func listed(t *testing.T, dir string, logs bool) (all []Vector) {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, "index.json"))
	if err != nil {
		t.Fatal(err)
	}
	err = json.Unmarshal(b, &all)
	all = slices.DeleteFunc(all, func(v Vector) bool { return (v.Kind == "log") != logs })
	if err != nil || len(all) == 0 {
		t.Fatalf("there are no vectors in %s: %v", dir, err)
	}
	return all
}

// locate makes the vector's paths whole. It returns all that the vector and its files say.
func (v *Vector) locate(t *testing.T, dir string) string {
	t.Helper()
	content := fmt.Append(nil, *v)
	for _, file := range []*string{&v.Root, &v.Trust, &v.File} {
		if *file == "" {
			continue
		}
		*file = filepath.Join(dir, *file)
		b, err := os.ReadFile(*file)
		if err != nil {
			t.Fatal(err)
		}
		content = append(content, b...)
	}
	return string(content)
}

// OfCommand runs a verifying command on the vectors, with --json. It returns its exit code and its standard output.
func OfCommand(t *testing.T, run func(t *testing.T, now time.Time, args ...string) (code int, out string)) {
	t.Helper()
	OfSpec(t, false, func(t *testing.T, v Vector) {
		keys := "--root=" + v.Root
		if v.Root == "" {
			keys = "--trust=" + v.Trust
		}
		code, out := run(t, v.Now, v.File, keys, "--json")
		if want, isVerdict := map[string]int{"true": 0, "false": 1, "could not tell": 3}[v.Verdict]; isVerdict && code != want || !isVerdict && (code == 0 || out != "") {
			t.Errorf("exit code %d, want %s\n%s", code, v.Verdict, out)
		}
		if v.Verdict != "refused" && !json.Valid([]byte(out)) {
			t.Errorf("a verdict is no JSON: %q", out)
		}
		if _, date, _ := strings.Cut(out, `"dated": "`); v.Kind == "date" && fmt.Sprintf("%.20s", date) != v.Date {
			t.Errorf("the date is %.20q, want %q", date, v.Date)
		}
		if v.Summary == nil && v.Headline == "" {
			return
		}
		var results []struct{ Summary json.RawMessage }
		if err := json.Unmarshal([]byte(out), &results); err != nil {
			t.Fatal(err)
		}
		v.CheckSummary(t, results[len(results)-1].Summary)
	})
}
