package lint

import (
	"fmt"
	"go/ast"
	"path"
	"slices"
	"testing"
	"testing/fstest"
)

// inputReaders are the files that may read the standard input.
var inputReaders = []string{
	"internal/cli/app/app.go", "internal/cli/app/execute.go", "internal/cli/app/input.go", "internal/cli/app/question.go",
	"internal/cli/publish/desk_seat.go", // Its input is the gate's pipe, and it outlasts a signal on purpose.
}

// terminalReads are the names that read a terminal, by package.
var terminalReads = map[string][]string{
	"os":                {"Stdin"},
	"syscall":           {"Stdin"},
	"fmt":               {"Scan", "Scanf", "Scanln"},
	"golang.org/x/term": {"ReadPassword", "MakeRaw", "NewTerminal"},
}

// checkTerminal keeps all reading of the terminal in cli/app, where an interrupt ends it.
func checkTerminal(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if f.test || within(f.dir, "integration") || within(f.dir, "internal/testkit") || slices.Contains(inputReaders, f.name) {
			continue
		}
		refused := terminalReadsIn(f)
		assigned := map[ast.Expr]bool{}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			isRead := false
			switch n := n.(type) {
			case *ast.AssignStmt:
				for _, left := range n.Lhs {
					assigned[left] = true
				}
			case *ast.BasicLit:
				isRead = n.Value == `"/dev/tty"` || n.Value == `"CONIN$"`
			case *ast.SelectorExpr:
				isRead = n.Sel.Name == "InOrStdin" || !assigned[n] && slices.Contains(refused[lastName(n.X)], n.Sel.Name)
			}
			if isRead {
				found = append(found, f.at(n)+" reads the terminal: use Ask, Agrees, Confirm, AskSecret or Input of app.App, which Ctrl-C ends")
			}
			return true
		})
	}
	return found
}

// terminalReadsIn returns the refused selectors by the name before their dot. In the commands, an App is called a.
func terminalReadsIn(f *goFile) map[string][]string {
	refused := map[string][]string{}
	for i, imported := range f.imports() {
		name := path.Base(imported)
		if alias := f.tree.Imports[i].Name; alias != nil {
			name = alias.Name
		}
		refused[name] = terminalReads[imported]
	}
	if within(f.dir, "internal/cli") || within(f.dir, "cmd") || slices.Contains(f.imports(), module+"internal/cli/app") {
		refused["a"] = []string{"In"}
	}
	return refused
}

// lastName returns a for both a and o.a.
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}

func TestOnlyAppReadsTheTerminal(t *testing.T) {
	files, err := ownSources()
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range checkTerminal(files) {
		t.Error(problem)
	}
}

func TestTerminalRuleFindsWhatItIsFor(t *testing.T) {
	for _, tc := range []struct {
		file, imports, statement string
		want                     int
	}{
		{"cli/publish/x.go", "", "bufio.NewScanner(o.a.In)", 1},
		{"cli/app/keys.go", "", "io.ReadAll(a.In)", 1},
		{"cli/check/x.go", "", "io.ReadAll(cmd.InOrStdin())", 1},
		{"office/x.go", `"os"`, "io.ReadAll(os.Stdin)", 1},
		{"office/x.go", `"os"`, `os.Open("/dev/tty")`, 1},
		{"node/x.go", `"fmt"`, "fmt.Scanln(&s)", 1},
		{"cli/operate/x.go", `xterm "golang.org/x/term"`, "xterm.ReadPassword(0)", 1},
		{"cli/publish/x.go", "", "im.In.Check()", 0},
		{"cli/check/x.go", "", "io.ReadAll(a.Input())", 0},
		{"cli/x.go", "", "a.In = nil", 0},
		{"cli/app/input.go", "", "io.ReadAll(a.In)", 0},
	} {
		src := fmt.Sprintf("package x\nimport (%s)\nfunc f() { %s }", tc.imports, tc.statement)
		files, err := load(fstest.MapFS{"internal/" + tc.file: {Data: []byte(src)}})
		if err != nil {
			t.Fatal(err)
		}
		if got := checkTerminal(files); len(got) != tc.want {
			t.Errorf("%s in %s: found %q, want %d", tc.statement, tc.file, got, tc.want)
		}
	}
}
