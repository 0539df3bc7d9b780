package mutation

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// clauseVar names the clause that is deleted. One build has all of them, each behind this switch.
const clauseVar = "CITYPROOF_DELETED_CLAUSE"

// deleted returns the source of the condition that a clause is deleted.
func deleted(clause string) string {
	return fmt.Sprintf("(clauseos.Getenv(%q) == %q)", clauseVar, clause)
}

func neverIf(clause, condition string) edit {
	return edit{condition, "(!" + deleted(clause) + " && " + condition + ")"}
}

func alwaysIf(clause, condition string) edit {
	return edit{condition, "(" + deleted(clause) + " || " + condition + ")"}
}

// insteadIf replaces an expression of some type by another.
func insteadIf(clause, typ, from, to string) edit {
	return edit{from, fmt.Sprintf("func() %s { if %s { return %s }; return %s }()", typ, deleted(clause), to, from)}
}

// firstIf runs a statement before another.
func firstIf(clause, statement, before string) edit {
	return edit{before, fmt.Sprintf("if %s { %s }\n%s", deleted(clause), statement, before)}
}

func clausesOfC11() []mutant {
	return []mutant{
		{file: "internal/alliance/roster/heads.go", edits: []edit{
			firstIf("C11 stopped pairs", "keys, err = act.Verifiers(m.Log[:]...)", "if err != nil {\n\t\treturn logtime.Anchor{}, err"),
			{"v.Final(note, keys[:1])", "v.Final(note, " + insteadIf("C11 that key alone", "[]*checkpoint.Verifier", "keys[:1]", "keys").to + ")"},
			insteadIf("C11 the quorum", "func([]byte, []*checkpoint.Verifier) (*root.Final, error)", "v.Final", "v.Cosigned"),
			firstIf("C11 earlier versions", "break", "if !errors.Is(err, root.ErrNotFinal)"),
			{"*root.Final\n\tfor _, v := range slices.Backward(r.roots)", "*root.Final\n\tfor _, v := range " +
				insteadIf("C11 the newest first", "func(func(int, *root.Root) bool)", "slices.Backward(r.roots)", "slices.All(r.roots)").to},
			neverIf("C11 sound by newer versions", "!errors.Is(err, root.ErrNotFinal)"),
			alwaysIf("C11 only a pilot's version", "v.IsPilot()"),
			neverIf("C11 the seal", "!r.isSealed(m, index, note, f)"),
		}},
		{file: "internal/tlog/checkpoint/verifier.go", edits: []edit{
			{"if !VerifyEd25519(", "if !(" + deleted("C11 the signature") + " && v.key.Type == TypeEd25519) && !VerifyEd25519("},
		}},
		{file: "internal/alliance/roster/member.go", edits: []edit{alwaysIf("C11 the key's end", "size <= *s.End")}},
		{file: "internal/alliance/roster/seal.go", edits: []edit{
			{"!r.Root().IsGrown() {\n\t\treturn true", neverIf("C11 only once grown", "!r.Root().IsGrown()").to + " {\n\t\treturn true"},
			firstIf("C11 later members", "if r.sealed[m.ID()] == nil { return true }", "if index >= r.PilotEnd(m)"),
			neverIf("C11 the index", "index >= r.PilotEnd(m)"),
			insteadIf("C11 below the size", "uint64", "r.PilotEnd(m)", "r.PilotEnd(m) + 1"),
			insteadIf("C11 a sealed log that has moved", "[]Earlier", "slices.Clip(m.Earlier)", "nil"),
			neverIf("C11 the ends", "log.End != nil"),
			neverIf("C11 the time", "f.Time() > r.Root().Sealed().Unix()"),
			insteadIf("C11 the last second", "int64", "f.Time()", "f.Time() + 1"),
			firstIf("C11 the key at the crossing", "return true", "keys, err := r.sealed"),
			alwaysIf("C11 that key's signature", "err == nil"),
		}},
	}
}

func clausesOfN12() []mutant {
	word := []edit{
		neverIf("N12 punctuation", "unpunctuated.Finds(prepared...)"),
		alwaysIf("N12 a text has the rest", "unpunctuated.Finds(prepared...)"),
		firstIf("N12 the rest is valid", "err = nil", "isPunctuated :="),
	}
	const marks = " ,.;:!?"
	for _, mark := range strings.Split(marks, "") {
		word = append(word, insteadIf("N12 the mark '"+mark+"'", "string", `"`+marks+`"`, `"`+strings.ReplaceAll(marks, mark, "")+`"`))
	}
	const near, hasCode = "slices.Concat(sought, s.carrying, s.doubting)", "s.doubting.hasAny(codes...)"
	return []mutant{
		{file: "internal/audit/absence/word.go", edits: word},
		{file: "internal/audit/absence/technology.go", edits: []edit{
			neverIf("N12 codes", hasCode),
			insteadIf("N12 codes in tech", "bool", hasCode, "s.doubting.hasAny(system.GetCapabilities()...)"),
			insteadIf("N12 codes in capabilities", "bool", hasCode, "s.doubting.hasAny(system.GetTech()...)"),
			alwaysIf("N12 the scheme", "t.Scheme == schemeOf(code)"),
			neverIf("N12 types", "!s.all.hasAny(system.GetTech()...)"),
			alwaysIf("N12 no device", "!s.all.hasAny(system.GetTech()...)"),
			alwaysIf("N12 the same type", "system.GetType().String() == s.systemType"),
			neverIf("N12 texts", "slices.ContainsFunc(spelling.Prepare(texts), s.names.isNamedIn)"),
			insteadIf("N12 carried_by", "Technologies", near, "append(sought, s.doubting...)"),
			insteadIf("N12 doubted_by", "Technologies", near, "s.carrying"),
		}},
		{file: "internal/audit/absence/names.go", edits: []edit{
			neverIf("N12 words", "s.words.Finds(text)"),
			neverIf("N12 pairs", "slices.ContainsFunc(s.pairs, hasPair)"),
			alwaysIf("N12 the first side", "pair[0].Finds(text)"),
			alwaysIf("N12 the second side", "pair[1].Finds(text)"),
		}},
		{file: "internal/audit/absence/verify.go", edits: []edit{
			insteadIf("N12 counts", "bool", "f.doubts && counts", "f.doubts"),
			insteadIf("N12 in time", "bool", "f.doubts && counts", "counts && f.doubts && !inTime"),
			insteadIf("N12 in doubt", "bool", "f.doubts && counts", "counts && f.doubts && inTime"),
			alwaysIf("N12 only deployments", "s.Subject.Kind == declaration.Deployment"),
			alwaysIf("N12 not by others", "s.Provenance != declaration.ImportedByOthers"),
			insteadIf("N12 no doubt in a lone log", "bool", "h.root != nil && i < late", "late > i"),
			alwaysIf("N12 no doubt after the day is closed", "i < late"),
		}},
	}
}

func clausesOfN13() []mutant {
	edits := []edit{
		neverIf("N13 mu", `r == '\u03bc'`),
		alwaysIf("N13 only these scripts", "min(alphabet, before) >= 0"),
		alwaysIf("N13 different scripts", "alphabet != before"),
		firstIf("N13 only neighbours", "if alphabet < 0 { continue }", "before = alphabet"),
		{"unicode.M)", insteadIf("N13 M", "*unicode.RangeTable", "unicode.M", "new(unicode.RangeTable)").to + ")"},
	}
	for table := range strings.FieldsSeq("Latin Greek Cyrillic Armenian Cherokee Coptic Lisu Cf Other_Default_Ignorable_Code_Point Variation_Selector") {
		edits = append(edits, insteadIf("N13 "+table, "*unicode.RangeTable", "unicode."+table, "new(unicode.RangeTable)"))
	}
	return []mutant{{file: "internal/audit/absence/letters.go", edits: edits}}
}

func TestAVectorCatchesEachDeletedClause(t *testing.T) {
	testenv.Deep(t)
	tryClauses(t, "integration/spec", "VectorsOfLogs", clausesOfC11())
	tryClauses(t, "verify", "TestVectors/^(N1[23]|true)-", append(clausesOfN12(), clausesOfN13()...))
}

// tryClauses runs a package's vectors once with all clauses, and once without each.
func tryClauses(t *testing.T, pkg, tests string, files []mutant) {
	t.Helper()
	overlay, clauses := overlayOf(t, files)
	binary := filepath.Join(t.TempDir(), "vectors.exe")
	build := exec.Command("go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", binary)
	build.Dir = filepath.Join(testenv.Root(t), pkg)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", pkg, err, out)
	}
	without := func(clause string) ([]byte, error) {
		cmd := exec.Command(binary, "-test.failfast", "-test.run", tests)
		cmd.Dir = build.Dir
		cmd.Env = append(os.Environ(), clauseVar+"="+clause)
		return cmd.CombinedOutput()
	}
	if out, err := without(""); err != nil {
		t.Fatalf("the vectors fail with all clauses: %v\n%s", err, out)
	}
	failed := regexp.MustCompile(` {4}--- FAIL: \w+/(\S+)`)
	for _, clause := range clauses {
		out, _ := without(clause)
		if found := failed.FindSubmatch(out); found != nil {
			t.Logf("%s: %s", clause, found[1])
		} else {
			t.Errorf("no vector fails without %s:\n%s", clause, out)
		}
	}
}

// overlayOf writes the files with their switches, and returns the overlay's path and the clauses.
func overlayOf(t *testing.T, files []mutant) (overlay string, clauses []string) {
	t.Helper()
	write := func(name string, content []byte) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	root := testenv.Root(t)
	replaced := map[string]string{}
	switches := regexp.MustCompile(clauseVar + `"\) == "(.*?)"`)
	for _, m := range files {
		text, err := m.mutate(root)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range switches.FindAllStringSubmatch(text, -1) {
			clauses = append(clauses, found[1])
		}
		text = strings.Replace(text, "import (", `import (clauseos "os"`, 1)
		replaced[filepath.Join(root, m.file)] = write("mutated.go", []byte(text))
	}
	list, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		t.Fatal(err)
	}
	return write("overlay.json", list), clauses
}
