package lint

import (
	"go/ast"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestClientLinksNoStoreAndNoServer(t *testing.T) {
	unwanted := regexp.MustCompile(module + `internal/(serve|node|cli|peers)|sqlite|cobra`)
	found := slices.DeleteFunc(links(t, "./api/client"), func(dep string) bool { return !unwanted.MatchString(dep) })
	if found = append(found, heavyLinks(t, "./api/client")...); len(found) > 0 {
		t.Errorf("api/client links %q", found)
	}
}

func TestClientShowsNoInternalType(t *testing.T) {
	files, err := ownSources()
	files = slices.DeleteFunc(slices.Clone(files), func(f *goFile) bool { return f.test || f.dir != "api/client" })
	if len(files) == 0 {
		t.Fatalf("api/client has no files: %v", err)
	}
	for _, f := range files {
		internal := map[string]bool{}
		for i, imported := range f.imports() {
			name := path.Base(imported)
			if alias := f.tree.Imports[i].Name; alias != nil {
				name = alias.Name
			}
			internal[name] = strings.HasPrefix(imported, module+"internal/")
		}
		ast.FileExports(f.tree)
		ast.Inspect(f.tree, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok && !strings.HasPrefix(s.Sel.Name, "Err") { // Those have the type error.
				if pkg, ok := s.X.(*ast.Ident); ok && internal[pkg.Name] {
					t.Errorf("%s shows %s.%s", f.at(s), pkg.Name, s.Sel.Name)
				}
			}
			_, isBody := n.(*ast.BlockStmt)
			return !isBody
		})
	}
}
