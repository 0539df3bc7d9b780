package lint

import (
	"fmt"
	"go/ast"
	"path"
	"testing"
	"testing/fstest"
)

// askingCalls are the functions that no command may use, by package.
var askingCalls = map[string]string{
	module + "internal/audit/client":      "GetFinal",
	module + "internal/alliance/registry": "NewFollower",
}

// checkAsking keeps in audit/remote the decision of how other nodes are asked, and in
// answers/local the reader's index.
func checkAsking(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if f.test || !within(f.dir, "internal/cli") && !within(f.dir, "cmd") {
			continue
		}
		refused := map[string]string{} // by the package's name in this file
		for i, imported := range f.imports() {
			if f.dir == "internal/cli/oversee" && imported == module+"internal/cli/check" {
				found = append(found, f.name+" imports cli/check: use app.Register and answers/local")
			}
			name := path.Base(imported)
			if alias := f.tree.Imports[i].Name; alias != nil {
				name = alias.Name
			}
			refused[name] = askingCalls[imported]
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				if pkg, ok := s.X.(*ast.Ident); ok && refused[pkg.Name] == s.Sel.Name {
					found = append(found, fmt.Sprintf("%s uses %s.%s: a command asks other nodes through audit/remote", f.at(s), pkg.Name, s.Sel.Name))
				}
			}
			return true
		})
	}
	return found
}

func TestCommandsAskThroughRemote(t *testing.T) {
	files, err := ownSources()
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range checkAsking(files) {
		t.Error(problem)
	}
}

func TestAskingRuleFindsWhatItIsFor(t *testing.T) {
	for _, tc := range []struct {
		dir, alias, imported, use string
		want                      int
	}{
		{"cli/publish", "", "audit/client", "client.GetFinal", 1},
		{"cli/app", "r", "alliance/registry", "r.NewFollower", 1},
		{"cli/oversee", "", "cli/check", "check.Commands", 1},
		{"cli/app", "", "audit/client", "client.GetRoot", 0},
		{"audit/remote", "", "audit/client", "client.GetFinal", 0},
	} {
		src := fmt.Sprintf("package x\nimport %s %q\nvar _ = %s", tc.alias, module+"internal/"+tc.imported, tc.use)
		files, err := load(fstest.MapFS{"internal/" + tc.dir + "/x.go": {Data: []byte(src)}})
		if err != nil {
			t.Fatal(err)
		}
		if got := checkAsking(files); len(got) != tc.want {
			t.Errorf("%s in %s: found %q, want %d", tc.use, tc.dir, got, tc.want)
		}
	}
}
