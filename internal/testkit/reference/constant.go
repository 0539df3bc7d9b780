package reference

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const module = "github.com/cityproof/cityproof/"

// valueOf computes a constant from the source, because many limits are not exported.
func valueOf(t *testing.T, pkg, name string) constant.Value {
	dir := filepath.Join(testenv.Root(t), strings.TrimPrefix(pkg, module))
	if !strings.HasPrefix(pkg, module) {
		// A test that is built with -trimpath does not know where the standard library is.
		out, err := exec.CommandContext(t.Context(), "go", "list", "-f", "{{.Dir}}", pkg).Output() //nolint:gosec // a package that our own source imports
		if err != nil {
			t.Fatalf("finding %s: %v", pkg, err)
		}
		dir = strings.TrimSpace(string(out))
	}
	files, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	declares := regexp.MustCompile(`(?m)^(const |\t)` + name + `\b[^\n:]*= `)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source := read(t, file)
		if !strings.Contains(source, name) || !declares.MatchString(source) {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), file, source, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(f) {
			if spec, ok := node.(*ast.ValueSpec); ok && spec.Names[0].Name == name && len(spec.Values) > 0 {
				return evaluate(t, pkg, f, spec.Values[0])
			}
		}
	}
	t.Fatalf("%s has no constant %s", pkg, name)
	return nil
}

func evaluate(t *testing.T, pkg string, f *ast.File, e ast.Expr) constant.Value {
	switch e := e.(type) {
	case *ast.BasicLit:
		return constant.MakeFromLiteral(e.Value, e.Kind, 0)
	case *ast.ParenExpr:
		return evaluate(t, pkg, f, e.X)
	case *ast.Ident:
		return valueOf(t, pkg, e.Name)
	case *ast.SelectorExpr:
		for _, spec := range f.Imports {
			imported := strings.Trim(spec.Path.Value, `"`)
			name := path.Base(imported)
			if spec.Name != nil {
				name = spec.Name.Name
			}
			if x, ok := e.X.(*ast.Ident); ok && x.Name == name {
				return valueOf(t, imported, e.Sel.Name)
			}
		}
	case *ast.BinaryExpr:
		x, y := evaluate(t, pkg, f, e.X), evaluate(t, pkg, f, e.Y)
		switch e.Op {
		case token.SHL:
			shift, _ := constant.Uint64Val(y)
			return constant.Shift(x, e.Op, uint(shift))
		case token.QUO:
			return constant.BinaryOp(x, token.QUO_ASSIGN, y) // the division of integers
		}
		return constant.BinaryOp(x, e.Op, y)
	}
	t.Fatalf("can't compute a %T in %s", e, pkg)
	return nil
}
