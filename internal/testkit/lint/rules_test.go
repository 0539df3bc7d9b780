package lint

import (
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strings"
)

const (
	maxFileLines = 600
	maxFuncLines = 80
)

// codesFiles are the files that may name gRPC codes: where errors become codes, and where a client reads them.
var codesFiles = []string{
	"internal/serve/grpcapi/errors.go",
	"internal/peers/gossipnet/errors.go",
	"internal/audit/client/errors.go",
}

// A rule returns one line for each thing that is wrong.
type rule func(files []*goFile) []string

func within(dir, parent string) bool {
	return dir == parent || strings.HasPrefix(dir, parent+"/")
}

// subjectOf returns the subject of a package and its position in floors, or "" if it has none.
func subjectOf(dir string) (subject string, depth int) {
	for i, floor := range floors {
		for _, s := range floor {
			if within(dir, s) {
				return s, i
			}
		}
	}
	return "", 0
}

func checkFloors(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if within(f.dir, testkit) {
			continue
		}
		if subject, _ := subjectOf(f.dir); subject == "" {
			found = append(found, fmt.Sprintf("%s: package %s is on no floor; move it into one of the subjects of floors_test.go", f.name, f.dir))
			continue
		}
		for _, imp := range f.imports() {
			dir, ours := strings.CutPrefix(imp, module)
			if !ours || f.test || within(dir, "api") && !within(dir, "api/client") {
				continue
			}
			if problem := checkImport(f.dir, dir); problem != "" {
				found = append(found, fmt.Sprintf("%s imports %s: %s", f.name, dir, problem))
			}
		}
	}
	return found
}

// checkImport says why the product package from may not import the package to, or returns "".
func checkImport(from, to string) string {
	own, ownDepth := subjectOf(from)
	other, otherDepth := subjectOf(to)
	_, fromPure := pure[from]
	_, toPure := pure[to]
	switch {
	case within(to, testkit):
		return "it is for tests only"
	case other == "":
		return "it is on no floor"
	case other == "cmd":
		return "a command is nobody's library"
	case other != own && otherDepth <= ownDepth:
		return other + " is not below " + own
	case fromPure && !toPure:
		return "a pure package imports only pure packages"
	}
	return ""
}

func checkPure(files []*goFile) []string {
	var found []string
	for _, f := range files {
		allowed, listed := pure[f.dir]
		if !listed || f.test {
			continue
		}
		for _, imp := range f.imports() {
			if why := refusal(imp); why != "" && !slices.Contains(allowed, imp) {
				found = append(found, fmt.Sprintf("%s imports %s: %s", f.name, imp, why))
			}
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GoStmt:
				if !slices.Contains(allowed, "go") {
					found = append(found, f.at(n)+" starts a goroutine: a pure package has none")
				}
			case *ast.SelectorExpr:
				if x, ok := n.X.(*ast.Ident); ok && x.Name == "time" && slices.Contains(clockCalls, n.Sel.Name) {
					found = append(found, fmt.Sprintf("%s uses time.%s: a pure package has no clock; take now as an argument", f.at(n), n.Sel.Name))
				}
			}
			return true
		})
	}
	return found
}

// refusal says why a pure package may not import a package, or "".
func refusal(imp string) string {
	if why, ok := impureImports[imp]; ok {
		return why
	}
	for _, prefix := range slices.Sorted(maps.Keys(impureImports)) {
		if strings.HasSuffix(prefix, "/") && strings.HasPrefix(imp, prefix) {
			return impureImports[prefix]
		}
	}
	return ""
}

func checkDocs(files []*goFile) []string {
	documented := map[string]bool{}
	for _, f := range files {
		documented[f.dir] = documented[f.dir] || strings.HasSuffix(f.name, "/doc.go") && f.tree.Doc != nil
	}
	var found []string
	for _, dir := range slices.Sorted(maps.Keys(documented)) {
		if !documented[dir] {
			found = append(found, dir+" has no doc.go with a package comment")
		}
	}
	return found
}

func checkSizes(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if ast.IsGenerated(f.tree) {
			continue
		}
		if f.lines > maxFileLines {
			found = append(found, fmt.Sprintf("%s has %d lines: split it by what it is about before %d", f.name, f.lines, maxFileLines))
		}
		for _, decl := range f.tree.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok || f.test || fn.Body == nil {
				continue
			}
			lines := f.fset.Position(fn.End()).Line - f.fset.Position(fn.Pos()).Line + 1
			if lines > maxFuncLines {
				found = append(found, fmt.Sprintf("%s: function %s has %d lines: split it before %d", f.at(fn), fn.Name.Name, lines, maxFuncLines))
			}
		}
	}
	return found
}

func checkInits(files []*goFile) []string {
	var found []string
	for _, f := range files {
		for _, decl := range f.tree.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && fn.Recv == nil && fn.Name.Name == "init" {
				found = append(found, f.at(fn)+" has an init function: importing a package does nothing")
			}
		}
	}
	return found
}

func checkCodes(files []*goFile) []string {
	var found []string
	for _, f := range files {
		if f.test || slices.Contains(codesFiles, f.name) {
			continue
		}
		if slices.Contains(f.imports(), "google.golang.org/grpc/codes") {
			found = append(found, f.name+" names gRPC codes: they are chosen in "+strings.Join(codesFiles, ", "))
		}
	}
	return found
}
