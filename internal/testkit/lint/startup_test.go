package lint

import (
	"go/ast"
	"strings"
	"testing"
)

// Every command links all of register, and would pay for each expression at its start.
func TestRegisterCompilesNoExpressionAtStartUp(t *testing.T) {
	files, err := ownSources()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if f.test || !strings.HasPrefix(f.dir, "internal/register/") && !strings.HasPrefix(f.dir, "internal/drafting/") {
			continue
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl, *ast.FuncLit:
				return false
			case *ast.SelectorExpr:
				if x, ok := n.X.(*ast.Ident); ok && x.Name == "regexp" && n.Sel.Name == "MustCompile" {
					t.Errorf("%s compiles an expression at start-up: use lazy.Regexp", f.at(n))
				}
			}
			return true
		})
	}
}
