package shorthand_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"
	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// validator returns a function that checks each document of a file, as an editor does.
func validator(t *testing.T) func(text string) error {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	data, err := shorthand.Schema()
	must(err)
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	must(err)
	c := jsonschema.NewCompiler()
	must(c.AddResource("schema.json", doc))
	schema, err := c.Compile("schema.json")
	must(err)
	return func(text string) (problems error) {
		for part := range strings.SplitSeq(text, "\n---\n") {
			var doc any
			if must(yaml.Unmarshal([]byte(part), &doc)); doc != nil {
				problems = errors.Join(problems, schema.Validate(doc))
			}
		}
		return problems
	}
}

func TestSchemaAcceptsOurFiles(t *testing.T) {
	testenv.Variant(t)
	validate, ws := validator(t), workspace(t)
	texts := map[string]string{}
	for _, pattern := range []string{"testdata/examples/*.yaml", "../../demo/story/*/*.yaml"} {
		names, _ := filepath.Glob(pattern)
		if len(names) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		for _, name := range names {
			if strings.HasSuffix(name, ".mapping.yaml") {
				continue
			}
			data, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			texts[name] = string(data)
		}
	}
	for _, name := range shorthand.Cases() {
		text, _, _, err := shorthand.Template(name, shorthand.Workspace{})
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = shorthand.Answered(text)
		texts[name+", formatted"] = string(shorthand.Format(mustParse(t, texts[name]), ws.Language))
	}
	for name, text := range texts {
		if err := validate(text); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSchemaRefusesMistakes(t *testing.T) {
	testenv.Variant(t)
	validate := validator(t)
	for _, c := range []struct{ text, right, wrong string }{
		{"%s: x", "deployment", "deploymnet"},
		{"deployment: x\n%s: []", "tech", "tecj"},
		{"deployment: x\n%s: no", "senses_people", "special_category"},
		{"deployment: x\ntech: [%s]", "video_camera", "FaceRecognition"},
		{"deployment: x\nstatus: %s", "in use", "in use since 2021"},
		{"deployment: x\nreview: %s", "2027-05", "01-05-2027"},
		{"deployment: x\nunits: %s", "12", "many"},
		{"deployment: x\nname: {%s: a}", "nl", "nederlands"},
		{"deployment: x\nsites: a.%s", "csv", "cvs"},
		{"deployment: x\nvendor: {name: a, country: %s}", "NL", "nl"},
		{"deployment: x\ndata: [{use: y, keeps: {duration: %s}}]", "28 days", "28 dagen"},
		{"deployment: x\nassessment: {nickname: y, risks: {severity: %s}}", "5", "6"},
		{"use: x\nrights: %s", "access", "acces"},
		{"use: x\nspecial_category: %s", "no", "nee"},
		{"pledge: %s", "adopt_policy", "adopt_policy open_data"},
		{"amend: x\nset: {%s: 3}", "units", "untis"},
		{"language: nl\nstored: %s", "{where: local}", "local NL"},
	} {
		if err := validate(fmt.Sprintf(c.text, c.right)); err != nil {
			t.Errorf("%q with %q: %v", c.text, c.right, err)
		}
		if validate(fmt.Sprintf(c.text, c.wrong)) == nil {
			t.Errorf("%q with %q is accepted", c.text, c.wrong)
		}
	}
}

// TestComments holds comments.tsv to the protos, and finds the comments in the schema.
func TestComments(t *testing.T) {
	testenv.Variant(t)
	names, _ := filepath.Glob("../../../proto/cityproof/declaration/v1/*.proto")
	declared := regexp.MustCompile(`^message (\w+)|^(?:optional |repeated )?\w+ (\w+) = \d`)
	known, want := messages(t), ""
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		message, comment := "", ""
		for line := range strings.Lines(string(data)) {
			line = strings.TrimSpace(line)
			if text, ok := strings.CutPrefix(line, "//"); ok {
				comment += text
				continue
			}
			if m := declared.FindStringSubmatch(line); m != nil {
				if m[1] != "" {
					message = m[1]
				}
				if comment != "" && slices.Contains(known, message) {
					want += strings.TrimSuffix(message+"."+m[2], ".") + "\t" + strings.TrimSpace(comment) + "\n"
				}
			}
			comment = ""
		}
	}
	if *update {
		if err := os.WriteFile("comments.tsv", []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	got, err := os.ReadFile("comments.tsv")
	if diff := cmp.Diff(want, string(got)); err != nil || diff != "" {
		t.Errorf("comments.tsv is not what the protos say; run with -update: %v (-want +got):\n%s", err, diff)
	}
	if schema, err := shorthand.Schema(); !bytes.Contains(schema, []byte(`"description":"Number of devices."`)) {
		t.Errorf("the schema does not describe units: %v", err)
	}
}
