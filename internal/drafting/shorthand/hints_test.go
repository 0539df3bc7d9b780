package shorthand_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// hintHeads begin a document of each kind, by the kind's name without underscores.
var hintHeads = map[string]string{
	"deployment": "deployment: x\n", "datause": "use: x\n", "assessment": "assessment: x\n", "commitment": "commitment: x\n",
	"service": "service: x\n", "notice": "notice: incident\n", "member": "member: nl-kanaalstad\n",
}

var keyValue = regexp.MustCompile(`^[a-z_]+: \S`)

// examplesIn returns the examples of a hint: each follows two spaces and begins with a key.
func examplesIn(hint string) (out []string) {
	for _, part := range strings.Split(hint, "  ")[1:] {
		if keyValue.MatchString(part) && !strings.HasPrefix(part, "list: ") {
			out = append(out, part)
		}
	}
	return out
}

// parseExample parses an example in a record of the kind, or of any kind if kind names none.
func parseExample(kind, example string) (err error) {
	example = strings.NewReplacer("[%s]", "[dep/1]", "member: %s", "member: nl-kanaalstad").Replace(example)
	heads := slices.Collect(maps.Values(hintHeads))
	if head, ok := hintHeads[kind]; ok {
		heads = []string{head}
	}
	files := memory{"plaza-pia.pdf": "%PDF-1.7", "council-decision.pdf": "%PDF-1.7"}
	for _, head := range append([]string{""}, heads...) { // some examples are a document's first line
		if _, err = shorthand.Parse("hint.yaml", []byte(head+example), shorthand.Workspace{Language: "en"}, files); err == nil {
			break
		}
	}
	return err
}

// The test reads the source of package publication, so it also finds hints that no other test triggers.
func TestEveryExampleInAHintParses(t *testing.T) {
	files, err := filepath.Glob("../../register/publication/*.go")
	if err != nil {
		t.Fatal(err)
	}
	literal := func(n ast.Node) (s string) {
		if lit, ok := n.(*ast.BasicLit); ok {
			s, _ = strconv.Unquote(lit.Value)
		}
		return s
	}
	count := 0
	for _, name := range slices.DeleteFunc(files, func(f string) bool { return strings.HasSuffix(f, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			kind, hint := strings.TrimSuffix(filepath.Base(name), ".go"), literal(n)
			if row, ok := n.(*ast.KeyValueExpr); ok && kind == "hints" { // the table of examples by field
				kind, _, _ = strings.Cut(strings.ReplaceAll(literal(row.Key), "_", ""), ".")
				hint = "  " + literal(row.Value)
			}
			for _, example := range examplesIn(hint) {
				count++
				if err := parseExample(kind, example); err != nil {
					t.Errorf("%s advises %q: %v", name, example, err)
				}
			}
		}
	}
	if t.Logf("%d examples", count); count < 100 {
		t.Errorf("found only %d examples", count)
	}
}

func TestFollowingAHintKeepsItsRule(t *testing.T) {
	const use = "use: x\nkeeps: {what: file, identifiability: identifiable, mode: fixed, duration: 5 years}\nsource: sensor\narchitecture: decentralised_multi_operator\n"
	hintOf := func(rule, line string) string {
		for _, r := range publication.CheckRecord(previewOf(t, use+line), time.Time{}) {
			if r.Rule == rule {
				return r.Hint
			}
		}
		return ""
	}
	for rule, wrong := range map[string]string{
		"V-21": "legal_basis: official_authority",
		"V-22": "refusal: {consequence: service_denied}",
		"V-27": "stored: {where: local, country: NL}",
		"V-28": "police: {mode: conditional, circumstances: crisis_only, authorisation: court_order, legal_basis: {term: legal_obligation, citation: Politiewet}}",
		"V-29": "legal_basis: consent",
	} {
		advice := examplesIn(hintOf(rule, wrong))
		if len(advice) == 0 || hintOf(rule, advice[0]) != "" {
			t.Errorf("%s: the advice %q does not help", rule, advice)
		}
	}
}

func previewOf(t *testing.T, text string) publication.Record {
	t.Helper()
	drafts := mustParse(t, text)
	if err := draft.Number(drafts, one("")); err != nil {
		t.Fatal(err)
	}
	return draft.Preview(drafts[0], "nl-kanaalstad", time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC))
}
