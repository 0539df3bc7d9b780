package integration_test

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// listVerifyAPI lists what the Go packages and the npm package declare.
func listVerifyAPI(t *testing.T, r release) factList {
	dir := filepath.Join(r.source, "verify")
	list := factList{}
	list.add("Go", goDeclarations(t, dir)...)
	list.add("Go api/client", goDeclarations(t, filepath.Join(r.source, "api/client"))...)
	var npm struct{ Name, Type string }
	noError(t, json.Unmarshal(read(t, filepath.Join(dir, "npm/package.json")), &npm))
	source := string(read(t, filepath.Join(dir, "npm/index.d.ts")))
	list.add(fmt.Sprintf("npm %s %s", npm.Type, npm.Name), typeScriptDeclarations(source)...)
	return list
}

func goDeclarations(t *testing.T, dir string) (facts []string) {
	names, err := filepath.Glob(filepath.Join(dir, "*.go"))
	noError(t, err)
	set := token.NewFileSet()
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(set, name, nil, parser.ParseComments)
		noError(t, err)
		files = append(files, file)
	}
	exported, err := doc.NewFromFiles(set, files, "verify")
	noError(t, err)
	add := func(functions []*doc.Func, values ...*doc.Value) {
		for _, f := range functions {
			name := f.Name
			if f.Recv != "" {
				name = "(" + f.Recv + ") " + name
			}
			signature := f.Decl.Type
			facts = append(facts, fmt.Sprintf("func %s(%s) (%s)", name, typesOf(signature.Params), typesOf(signature.Results)))
		}
		for _, v := range values {
			for _, name := range v.Names {
				facts = append(facts, v.Decl.Tok.String()+" "+name)
			}
		}
	}
	add(exported.Funcs, append(exported.Consts, exported.Vars...)...)
	for _, typ := range exported.Types {
		spec := typ.Decl.Specs[0].(*ast.TypeSpec)
		if s, ok := spec.Type.(*ast.StructType); ok {
			facts = append(facts, "type "+typ.Name+" struct")
			for _, field := range s.Fields.List {
				for _, name := range field.Names {
					facts = append(facts, fmt.Sprintf("field %s.%s %s", typ.Name, name, types.ExprString(field.Type)))
				}
			}
		} else {
			facts = append(facts, "type "+typ.Name+" "+types.ExprString(spec.Type))
		}
		add(append(typ.Funcs, typ.Methods...), append(typ.Consts, typ.Vars...)...)
	}
	return facts
}

// typesOf leaves out the names of parameters, which no caller depends on.
func typesOf(fields *ast.FieldList) string {
	if fields == nil {
		return ""
	}
	var all []string
	for _, field := range fields.List {
		for range max(1, len(field.Names)) {
			all = append(all, types.ExprString(field.Type))
		}
	}
	return strings.Join(all, ", ")
}

var (
	tsComment  = regexp.MustCompile(`(?s)/\*.*?\*/|//[^\n]*`)
	tsExport   = regexp.MustCompile(`^(interface|type|function) (\w+) ?=? ?(.*?);?$`)
	tsFunction = regexp.MustCompile(`^\((.*)\)(?::| =>) (.*)$`)
)

// typeScriptDeclarations gives each member of an object and each case of a union a fact of its own,
// so that more of them lose nothing.
func typeScriptDeclarations(source string) (facts []string) {
	source = strings.Join(strings.Fields(tsComment.ReplaceAllString(source, "")), " ")
	for declaration := range strings.SplitSeq(source, "export ") {
		if d := tsExport.FindStringSubmatch(strings.TrimSpace(declaration)); d != nil {
			facts = append(facts, typeScriptFacts(d[1]+" "+d[2], d[3])...)
		}
	}
	return facts
}

func typeScriptFacts(name, typ string) (facts []string) {
	if f := tsFunction.FindStringSubmatch(typ); f != nil {
		required := 0
		for i, parameter := range splitOutsideBrackets(f[1], ',') {
			label, of, _ := strings.Cut(parameter, ": ")
			if !strings.HasSuffix(label, "?") {
				required++
			}
			facts = append(facts, typeScriptFacts(fmt.Sprintf("%s, argument %d", name, i+1), of)...)
		}
		facts = append(facts, fmt.Sprintf("%s, required arguments: %d", name, required))
		return append(facts, typeScriptFacts(name+", result", f[2])...)
	}
	for _, one := range splitOutsideBrackets(typ, '|') {
		if !strings.HasPrefix(one, "{") {
			facts = append(facts, name+": "+one)
			continue
		}
		for _, member := range splitOutsideBrackets(one[1:len(one)-1], ';') {
			key, of, _ := strings.Cut(member, ": ")
			facts = append(facts, typeScriptFacts(name+"."+key, of)...)
		}
	}
	return facts
}

func splitOutsideBrackets(text string, separator rune) (parts []string) {
	depth, start := 0, 0
	for i, c := range text + string(separator) {
		switch {
		case strings.ContainsRune("{([", c):
			depth++
		case strings.ContainsRune("})]", c):
			depth--
		case c == separator && depth == 0:
			if part := strings.TrimSpace(text[start:i]); part != "" {
				parts = append(parts, part)
			}
			start = i + 1
		}
	}
	return parts
}
