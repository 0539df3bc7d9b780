package lint

import (
	"fmt"
	"go/ast"
	"path"
	"slices"
	"testing"
	"testing/fstest"
)

// step is a part of an operation that internal/office puts together for the commands and the desk.
type step struct {
	dir      string // of the package that declares it
	name     string
	isMethod bool   // It is then found by its name alone.
	instead  string // what a command or a page calls
}

var steps = []step{
	{dir: "internal/drafting/update", name: "Log", instead: "tables.Sheet.Plan"},
	{dir: "internal/drafting/update", name: "Compare", instead: "tables.Sheet.Plan"},
	{dir: "internal/drafting/update", name: "SetApart", isMethod: true, instead: "tables.Plan.Drafts"},
	{dir: "internal/drafting/assumption", name: "Note", instead: "tables.Plan.Drafts"},
	{dir: "internal/office/tables", name: "Guess", isMethod: true, instead: "tables.Sheet.Answer"},
	{dir: "internal/office/tables", name: "Enrich", isMethod: true, instead: "tables.Sheet.Answer"},
	{dir: "internal/office/tables", name: "AnswerRows", isMethod: true, instead: "tables.Sheet.Answer"},
	{dir: "internal/office/workspace", name: "CheckPublic", instead: "office.Prepare"},
	{dir: "internal/answers/finding", name: "Evidenced", instead: "erasure.Find"},
	{dir: "internal/drafting/filing", name: "City", instead: "office.FilingSource.Fill"},
	{dir: "internal/office/workspace", name: "AddDrafts", isMethod: true, instead: "office.FilingSource.Fill"},
}

// checkSteps keeps the commands and the desk from putting an operation together in their own way.
func checkSteps(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if f.test || !within(f.dir, "internal/cli") && !within(f.dir, "internal/desk") {
			continue
		}
		imported := map[string]string{} // by the package's name in this file
		for i, p := range f.imports() {
			name := path.Base(p)
			if alias := f.tree.Imports[i].Name; alias != nil {
				name = alias.Name
			}
			imported[name] = p
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			for _, s := range steps {
				if s.isUsedBy(n, imported) {
					found = append(found, fmt.Sprintf("%s uses %s of %s: call %s", f.at(n), s.name, s.dir, s.instead))
				}
			}
			return true
		})
	}
	return found
}

func (s step) isUsedBy(n ast.Node, imported map[string]string) bool {
	selector, ok := n.(*ast.SelectorExpr)
	if !ok || selector.Sel.Name != s.name {
		return false
	}
	pkg, ok := selector.X.(*ast.Ident)
	return s.isMethod || ok && imported[pkg.Name] == module+s.dir
}

func (s step) isDeclaredIn(f *goFile) (found bool) {
	if f.test || f.dir != s.dir {
		return false
	}
	for n := range ast.Preorder(f.tree) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			found = found || n.Name.Name == s.name && s.isMethod == (n.Recv != nil)
		case *ast.TypeSpec:
			found = found || n.Name.Name == s.name && !s.isMethod
		}
	}
	return found
}

func TestOnlyTheOfficePutsStepsTogether(t *testing.T) {
	files, err := ownSources()
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range checkSteps(files) {
		t.Error(problem)
	}
	for _, s := range steps {
		if !slices.ContainsFunc(files, s.isDeclaredIn) {
			t.Errorf("%s declares no %s, so its row forbids nothing", s.dir, s.name)
		}
	}
}

func TestStepsRuleFindsWhatItIsFor(t *testing.T) {
	for _, tc := range []struct {
		file, alias, imported, use string
		want                       int
	}{
		{"cli/publish/x.go", "", "office/workspace", "workspace.CheckPublic(nil, nil)", 1},
		{"desk/start/x.go", "w", "office/workspace", "w.CheckPublic", 1},
		{"desk/trial/x.go", "", "drafting/filing", "filing.City{}", 1},
		{"cli/publish/x.go", "", "office", "office.Folder(dir).AddDrafts", 1},
		{"desk/x.go", "", "office/workspace", "workspace.NameOf", 0},
		{"desk/x.go", "workspace", "office/profile", "workspace.CheckPublic", 0},
		{"desk/x_test.go", "", "office/workspace", "workspace.CheckPublic", 0},
		{"office/x.go", "", "office/workspace", "workspace.CheckPublic", 0},
	} {
		src := fmt.Sprintf("package x\nimport %s %q\nvar _ = %s", tc.alias, module+"internal/"+tc.imported, tc.use)
		files, err := load(fstest.MapFS{"internal/" + tc.file: {Data: []byte(src)}})
		if err != nil {
			t.Fatal(err)
		}
		if got := checkSteps(files); len(got) != tc.want {
			t.Errorf("%s in %s: found %q, want %d", tc.use, tc.file, got, tc.want)
		}
	}
}
