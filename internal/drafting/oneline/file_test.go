package oneline_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/oneline"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// attached gives the files that the examples name.
type attached struct{}

func (attached) ReadFile(name string) ([]byte, error) {
	return os.ReadFile("../shorthand/testdata/examples/" + name)
}

func rewriteAndParse(text string) ([]*draft.Draft, error) {
	data, err := oneline.Rewrite("f.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	return shorthand.Parse("f.yaml", data, shorthand.Workspace{Language: "nl", Country: "NL", Contact: "privacy@kanaalstad.example"}, attached{})
}

func read(t testing.TB, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func rewrite(t *testing.T, data []byte) []byte {
	t.Helper()
	out, err := oneline.Rewrite("f.yaml", data)
	if err != nil {
		t.Fatalf("Rewrite(%q): %v", data, err)
	}
	return out
}

// The long forms in shorthand's testdata/expanded were written from these old files, by the parser that read one-line forms.
func TestOldExamplesGiveTheSameRecords(t *testing.T) {
	ws, err := shorthand.ParseWorkspace(rewrite(t, read(t, "testdata/cityproof.yaml")))
	names, _ := filepath.Glob("testdata/?-*.yaml")
	if err != nil || len(names) != 7 {
		t.Fatalf("%d examples, %v; want 7", len(names), err)
	}
	for _, name := range names {
		old := read(t, name)
		data := rewrite(t, old)
		drafts, err := shorthand.Parse(name, data, ws, attached{})
		if err != nil {
			t.Fatal(err)
		}
		want := read(t, "../shorthand/testdata/expanded/"+filepath.Base(name))
		if diff := cmp.Diff(string(want), string(draft.Format(drafts))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		_, err = shorthand.Parse(name, old, ws, attached{})
		if bytes.Equal(old, data) != (err == nil) || err != nil && !strings.Contains(err.Error(), "cityproof fmt "+name) {
			t.Errorf("%s without fmt: %v; want the advice to run fmt exactly if fmt changes the file", name, err)
		}
	}
}

func TestRewrite(t *testing.T) {
	const amend = "amend: x\nset:\n  "
	for name, c := range map[string]struct{ old, want string }{
		"comments and other lines stay": {
			"# top\nuse:   x  # nickname\n\n# above\nfrom: sensor, by government # beside\n\n# below\nrights:\n- access  # one\n# between\n- object - By post\n# end\n---\nuse: y\nfrom: sensor",
			"# top\nuse:   x  # nickname\n\n# above\n# beside\nsource: sensor\ncollected_by: government\n\n# below\nrights:\n- access  # one\n# between\n- term: object\n  how: By post\n# end\n---\nuse: y\nsource: sensor\n"},
		"a list in brackets over several lines": {
			"assessment: x\nasked: [\n  residents 2026,  # first\n  academic\n]\nkind: PIA\n",
			"assessment: x\n# first\nasked:\n  - group: residents\n    held_on: 2026\n  - group: academic\nkind: PIA\n"},
		"a folded text": {
			"use: x\nrefusal: >\n  none - a\n  # b\nname: c\n", "use: x\nrefusal:\n  consequence: none\n  text: \"a # b\"\nname: c\n"},
		"line ends of Windows": {"\ufeffuse: x\r\nfrom: sensor\r\n", "\ufeffuse: x\r\nsource: sensor\r\n"},
		"the first key of an item": {
			"use: x\nkeeps:\n  - how: 7 days\n    what: a\n  - {what: b, how: none}\n",
			"use: x\nkeeps:\n  - mode: fixed\n    duration: 7 days\n    what: a\n  - what: b\n    mode: not_retained\n"},
		"a status":                 {"deployment: x\nstatus: pilot since unknown until 2027\n", "deployment: x\nstatus: pilot\nstart_unknown: yes\nends_on: 2027\n"},
		"purposes of a deployment": {"deployment: x\npurpose: [health, mobility - a]\n", "deployment: x\npurpose: [health, mobility]\npurpose_text: a\n"},
		"a standard in own words":  {"pledge: standard_conformance other (a)\n", "pledge: standard_conformance\ntarget: standard:other (a)\n"},
		"commas between languages": {
			"service: x\nchannels: [counter A - nl, en, app]\n", "service: x\nchannels:\n  - kind: counter\n    place: A\n    languages: [nl, en]\n  - kind: app\n"},
		"a workspace":                {"accountable: A (NL)\nstored: local NL\n", "accountable: A (NL)\nstored:\n  where: local\n  country: NL\n"},
		"a duration in an amendment": {amend + "keeps[a.b]: 60 days", amend + "keeps[a.b]: 60 days"},
		"how in an amendment":        {amend + "keeps[1].how: none\n", amend + "keeps[1]: not_retained\n"},
		"a part of an item":          {amend + "criteria[1]: n/a\n", amend + "criteria[1]:\n    result: not_applicable\n"},
		"a whole item":               {amend + "vendor[1]: A (BE)\n", amend + "vendor[1]:\n    - name: A\n      country: BE\n"},
		"a path":                     {amend + "police.legal_basis: consent, A\n", amend + "police.legal_basis:\n    term: consent\n    citation: A\n"},
		"a purpose by number":        {"amend: use/1\nset:\n  purpose: health - a\n", "amend: use/1\nset:\n  purpose:\n    term: health\n    text: a\n"},
	} {
		if got := string(rewrite(t, []byte(c.old))); got != c.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, c.want)
		}
	}
}

func TestRewriteDoesNotGuess(t *testing.T) {
	for text, want := range map[string]string{
		"amend: x\nset:\n  purpose: health - a\n":                    "for a deployment, or",
		"use: x\nkeeps: a - none - until report #2\n":                "a # follows the text",
		"deployment: x\nstatus: pilot since 2021\nstarts_on: 2022\n": "say each thing once",
		`{"use": "x", "from": "sensor"}`:                             "a line of its own",
	} {
		if out, err := oneline.Rewrite("f.yaml", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Rewrite(%q) = %q, %v, want %q", text, out, err, want)
		}
	}
}

// FuzzRewrite checks that nothing panics, and that the result can be read.
func FuzzRewrite(f *testing.F) {
	names, _ := filepath.Glob("testdata/*.yaml")
	for _, name := range names {
		f.Add(read(f, name))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if out, err := oneline.Rewrite("f.yaml", data); err == nil {
			if _, err := draft.Read("f.yaml", out); err != nil {
				t.Fatal(err)
			}
		}
	})
}
