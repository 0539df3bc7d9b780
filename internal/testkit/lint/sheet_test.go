package lint

import (
	"go/ast"
	"testing"
	"testing/fstest"
)

// checkSheet keeps the two front ends from the field In of a tables.Sheet. Through it they could
// change the mapping, and so ask or decide what the other does not. The field is found by its name.
func checkSheet(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if f.test || f.dir != "internal/cli/publish" && f.dir != "internal/desk" {
			continue
		}
		isCalled := map[ast.Expr]bool{}
		for n := range ast.Preorder(f.tree) {
			switch n := n.(type) {
			case *ast.CallExpr:
				isCalled[n.Fun] = true
			case *ast.SelectorExpr:
				if n.Sel.Name == "In" && !isCalled[n] && lastName(n.X) != "a" { // An App's is its input.
					found = append(found, f.at(n)+" uses Sheet.In: call Questions and Answer, or a method of office/tables/view.go")
				}
			}
		}
	}
	return found
}

func TestFrontEndsOnlyAskASheet(t *testing.T) {
	files, err := ownSources()
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range checkSheet(files) {
		t.Error(problem)
	}
}

func TestSheetRuleFindsWhatItIsFor(t *testing.T) {
	for _, tc := range []struct {
		file, use string
		want      int
	}{
		{"cli/publish/x.go", "im.In.Check()", 1},
		{"desk/x.go", "show(p.sheet.In)", 1},
		{"desk/x.go", "words.In(tag)", 0},
		{"cli/publish/x.go", "a.In", 0},
		{"office/tables/x.go", "s.In.Mapping", 0},
	} {
		files, err := load(fstest.MapFS{"internal/" + tc.file: {Data: []byte("package x\nvar _ = " + tc.use)}})
		if err != nil {
			t.Fatal(err)
		}
		if got := checkSheet(files); len(got) != tc.want {
			t.Errorf("%s in %s: found %q, want %d", tc.use, tc.file, got, tc.want)
		}
	}
}
