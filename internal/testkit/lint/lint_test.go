package lint

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var rules = map[string]rule{
	"floors": checkFloors, "pure": checkPure, "docs": checkDocs,
	"sizes": checkSizes, "inits": checkInits, "codes": checkCodes,
	"site": checkSite,
}

// TestSources holds the whole module to every rule.
func TestSources(t *testing.T) {
	files, err := ownSources()
	if err != nil {
		t.Fatal(err)
	}
	if len(files) < 10 {
		t.Fatalf("read %d source files: the walk is broken", len(files))
	}
	for name, check := range rules {
		t.Run(name, func(t *testing.T) {
			for _, problem := range check(files) {
				t.Error(problem)
			}
		})
	}
}

// TestRulesFindWhatTheyAreFor gives each rule a source that breaks it and one beside it that does not.
func TestRulesFindWhatTheyAreFor(t *testing.T) {
	const ours = `"github.com/cityproof/cityproof/`
	long := "package proof\n\nfunc F() {\n" + strings.Repeat("\t_ = 1\n", 79) + "}\n"
	for _, tc := range []struct {
		name, rule, file, src string
		want                  string // part of the only finding; "" for none
	}{
		{"a lower floor may be imported", "floors", "internal/ledger/x.go", "package ledger\nimport _ " + ours + "internal/tlog/tile\"", ""},
		{"its own subject may be imported", "floors", "internal/tlog/tile/x.go", "package tile\nimport _ " + ours + "internal/tlog/proof\"", ""},
		{"a higher floor may not be imported", "floors", "internal/tlog/tile/x.go", "package tile\nimport _ " + ours + "internal/ledger\"", "internal/ledger is not below internal/tlog"},
		{"a neighbour on the same floor may not be imported", "floors", "internal/audit/x.go", "package audit\nimport _ " + ours + "internal/ledger\"", "not below"},
		{"a pure package imports no other kind", "floors", "internal/audit/receipt/x.go", "package receipt\nimport _ " + ours + "internal/audit/client\"", "only pure"},
		{"a test may import a higher floor", "floors", "internal/tlog/tile/x_test.go", "package tile\nimport _ " + ours + "internal/ledger\"", ""},
		{"generated code is usable everywhere", "floors", "internal/tlog/tile/x.go", "package tile\nimport _ " + ours + "api/cityproof/ledger/v1\"", ""},
		{"the public client is not generated code", "floors", "internal/cli/x.go", "package cli\nimport _ " + ours + "api/client\"", "not below"},
		{"the public client is held to the rules", "inits", "api/client/x.go", "package client\nfunc init() {}", "init function"},
		{"a command is imported by nobody", "floors", "internal/demo/x.go", "package demo\nimport _ " + ours + "cmd/cityproof\"", "nobody's library"},
		{"an unlisted package is refused", "floors", "internal/util/x.go", "package util", "on no floor"},
		{"an unlisted import is refused", "floors", "internal/tlog/tile/x.go", "package tile\nimport _ " + ours + "internal/util\"", "it is on no floor"},
		{"test helpers stay in tests", "floors", "internal/tlog/tile/x.go", "package tile\nimport _ " + ours + "internal/testkit/testenv\"", "for tests only"},
		{"tests may use test helpers", "floors", "internal/tlog/tile/x_test.go", "package tile\nimport _ " + ours + "internal/testkit/testenv\"", ""},
		{"a pure package opens no file", "pure", "internal/tlog/tile/x.go", "package tile\nimport _ \"os\"", "reads no files"},
		{"a pure package starts no program", "pure", "internal/tlog/tile/x.go", "package tile\nimport _ \"os/exec\"", "starts no programs"},
		{"a pure package does not log", "pure", "internal/tlog/tile/x.go", "package tile\nimport _ \"log/slog\"", "does not log"},
		{"a pure package is not random", "pure", "internal/tlog/tile/x.go", "package tile\nimport _ \"crypto/rand\"", "same bytes"},
		{"an exception with a reason holds", "pure", "internal/register/vocabulary/x.go", "package vocabulary\nimport _ \"sync\"", ""},
		{"an exception holds for one package", "pure", "internal/tlog/tile/x.go", "package tile\nimport _ \"sync\"", "shares no state"},
		{"a pure package reads no clock", "pure", "internal/tlog/tile/x.go", "package tile\nimport \"time\"\nvar now = time.Now", "has no clock"},
		{"a pure package may count in time", "pure", "internal/tlog/tile/x.go", "package tile\nimport \"time\"\nvar d = time.Second", ""},
		{"a pure package has no goroutine", "pure", "internal/tlog/tile/x.go", "package tile\nfunc F() { go F() }", "starts a goroutine"},
		{"another package may have one", "pure", "internal/ledger/logstore/x.go", "package logstore\nimport _ \"os\"\nfunc F() { go F() }", ""},
		{"a package comment elsewhere is not enough", "docs", "internal/tlog/tile/x.go", "// Package tile is.\npackage tile", "has no doc.go"},
		{"a doc.go without a comment is not enough", "docs", "internal/tlog/tile/doc.go", "package tile", "has no doc.go"},
		{"a doc.go with a comment is enough", "docs", "internal/tlog/tile/doc.go", "// Package tile is.\npackage tile", ""},
		{"a long file is refused", "sizes", "internal/tlog/tile/x.go", "package tile\n" + strings.Repeat("\n", 601), "has 602 lines"},
		{"a long file of tests is refused", "sizes", "internal/tlog/tile/x_test.go", "package tile\n" + strings.Repeat("\n", 601), "has 602 lines"},
		{"a generated file may be long", "sizes", "internal/tlog/tile/x.go", "// Code generated by x. DO NOT EDIT.\npackage tile\n" + strings.Repeat("\n", 601), ""},
		{"a long function is refused", "sizes", "internal/tlog/proof/x.go", long, "function F has 81 lines"},
		{"a function of 80 lines passes", "sizes", "internal/tlog/proof/x.go", strings.Replace(long, "\t_ = 1\n", "", 1), ""},
		{"a node serves no desk", "floors", "internal/node/x.go", "package node\nimport _ " + ours + `internal/desk/gate"`, "internal/desk"},
		{"the desk runs no node", "floors", "internal/desk/x.go", "package desk\nimport _ " + ours + `internal/node/config"`, "internal/node"},
		{"the site has no part of the desk", "floors", "internal/serve/web/x.go", "package web\nimport _ " + ours + `internal/desk/frame"`, "internal/desk"},
		{"the desk builds no site", "site", "internal/desk/x.go", "package desk\nimport _ " + ours + `internal/serve/web"`, "imports the site"},
		{"a node does", "site", "internal/node/x.go", "package node\nimport _ " + ours + `internal/serve/web"`, ""},
		{"describing takes no request", "site", "internal/serve/describe/x.go", "package describe\nimport _ \"net/http\"", "imports net/http"},
		{"an init is refused", "inits", "internal/tlog/tile/x.go", "package tile\nfunc init() {}", "init function"},
		{"a method named init is not", "inits", "internal/tlog/tile/x.go", "package tile\nfunc (t T) init() {}", ""},
		{"codes are refused elsewhere", "codes", "internal/ledger/x.go", "package ledger\nimport _ \"google.golang.org/grpc/codes\"", "names gRPC codes"},
		{"codes belong in errors.go", "codes", "internal/serve/grpcapi/errors.go", "package grpcapi\nimport _ \"google.golang.org/grpc/codes\"", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			files, err := load(fstest.MapFS{tc.file: {Data: []byte(tc.src)}})
			if err != nil {
				t.Fatal(err)
			}
			found := rules[tc.rule](files)
			switch {
			case tc.want == "" && len(found) != 0:
				t.Errorf("rule %q found %q, want nothing", tc.rule, found)
			case tc.want != "" && (len(found) != 1 || !strings.Contains(found[0], tc.want)):
				t.Errorf("rule %q found %q, want one finding with %q", tc.rule, found, tc.want)
			}
		})
	}
}

// TestWalkLeavesOutWhatTheGoCommandLeavesOut keeps testdata and nested modules out of the rules.
func TestWalkLeavesOutWhatTheGoCommandLeavesOut(t *testing.T) {
	src := &fstest.MapFile{Data: []byte("package x")}
	files, err := load(fstest.MapFS{
		"internal/tlog/tile/tile.go": src, "internal/tlog/tile/testdata/x.go": src, "internal/_old/x.go": src,
		"internal/tools/go.mod": {Data: []byte("module x")}, "internal/tools/x.go": src, "api/x.go": src,
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(files) != 1 || files[0].name != "internal/tlog/tile/tile.go" {
		t.Errorf("load read %d files, want internal/tlog/tile/tile.go alone", len(files))
	}
}

// TestCommandStaysLight keeps what a journalist runs small enough to read: cmd/cityproof links no storage engine
// and nothing of the node. The node's own command shows that the check sees them.
func TestCommandStaysLight(t *testing.T) {
	if heavy := heavyLinks(t, "./cmd/cityproof"); len(heavy) != 0 {
		t.Errorf("cmd/cityproof links %q", heavy)
	}
	if heavy := heavyLinks(t, "./cmd/cityproof-node"); len(heavy) < len(heavyForCommand) {
		t.Errorf("cmd/cityproof-node links %q, want something of each of %q", heavy, heavyForCommand)
	}
}

// The desk links the interview, so this also keeps the gate from importing the desk.
func TestOnlyTheOfficersPagesLinkTheInterview(t *testing.T) {
	for _, dir := range []string{"gate", "frame", "start", "secretariat"} {
		if slices.Contains(links(t, "./internal/desk/"+dir), module+"internal/drafting/interview") {
			t.Errorf("desk/%s links drafting/interview; let desk pass it what it needs", dir)
		}
	}
}

// links returns the packages that a command links.
func links(t *testing.T, command string) []string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-deps", command)
	cmd.Dir = testenv.Root(t)
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("listing what %s links: %v", command, err)
	}
	return strings.Fields(string(out))
}

// heavyLinks returns what a command links of heavyForCommand.
func heavyLinks(t *testing.T, command string) []string {
	t.Helper()
	var heavy []string
	for _, dep := range links(t, command) {
		if dep == module+"internal/ledger/signingkey" || dep == module+"internal/node/config" ||
			dep == module+"internal/node/joining" || dep == module+"internal/ground/userfile" || dep == module+"internal/ledger/stopfile" ||
			dep == module+"internal/ledger/cardfile" ||
			dep == module+"internal/ledger/owner" {
			continue // The command writes files, and reads key files and a node's configuration.
		}
		if slices.ContainsFunc(heavyForCommand, func(h string) bool { return dep == h || strings.HasPrefix(dep, h+"/") }) {
			heavy = append(heavy, dep)
		}
	}
	return heavy
}

// The folders that exist on somebody's machine only, and the hosts of package registries. Those are put
// together from pieces, so that this file doesn't match itself.
var (
	machineFolders = []string{"work/", "farm/", "home/", "root/"}
	registryHosts  = []string{"proxy." + "golang.org", "registry." + "npmjs.org", "deb." + "debian.org"}
	machinePath    = regexp.MustCompile(`(^|[^a-zA-Z0-9._/-])/(` + strings.Join(machineFolders, "|") + `)`)
)

// strangerIn returns a machine's path or a registry's host that the line names, or nil.
func strangerIn(line []byte) []byte {
	for _, host := range registryHosts {
		if bytes.Contains(line, []byte(host)) {
			return []byte(host)
		}
	}
	for _, folder := range machineFolders {
		if bytes.Contains(line, []byte(folder)) { // The pattern is too slow for every line.
			return machinePath.Find(line)
		}
	}
	return nil
}

// TestNoMachinePaths looks at every committed text file.
func TestNoMachinePaths(t *testing.T) {
	root := testenv.Root(t)
	git, err := exec.LookPath("git")
	testenv.Require(t, "git", err == nil, "the program git")
	cmd := exec.CommandContext(t.Context(), git, "ls-files", "-z")
	cmd.Dir = root
	out, err := cmd.Output()
	testenv.Require(t, "git", err == nil, "the repository's git history")
	tree := os.DirFS(root)
	for name := range strings.SplitSeq(strings.TrimRight(string(out), "\x00"), "\x00") {
		data, err := fs.ReadFile(tree, name)
		if err != nil || bytes.IndexByte(data, 0) >= 0 || path.Base(name) == "go.sum" {
			continue // deleted but not committed yet; binary; hashes only
		}
		for i, line := range bytes.Split(data, []byte("\n")) {
			if m := strangerIn(line); m != nil {
				t.Errorf("%s:%d names %q, which exists on one machine only", name, i+1, m)
			}
		}
	}
}

func TestStrangersPattern(t *testing.T) {
	for line, want := range map[string]bool{
		"see /" + "work/main/x":               true,
		"cd /" + "root/.cache":                true,
		"https://example.org/" + "work/paper": false,
		"internal/" + "home/x":                false,
		"proxy." + "golang.org":               true,
	} {
		if got := strangerIn([]byte(line)) != nil; got != want {
			t.Errorf("strangers matches %q: %v, want %v", line, got, want)
		}
	}
}

// TestCommandCarriesNoBaggage keeps error reporters and container clients out of what a journalist runs.
func TestCommandCarriesNoBaggage(t *testing.T) {
	baggage := regexp.MustCompile(`sentry|sigstore|containerregistry`)
	for _, dep := range links(t, "./cmd/cityproof") {
		if baggage.MatchString(dep) {
			t.Errorf("cmd/cityproof links %s", dep)
		}
	}
}

func TestEveryAlertIsInTheRunbook(t *testing.T) {
	tree := os.DirFS(testenv.Root(t))
	rules, _ := fs.ReadFile(tree, "deploy/alerts.yaml")
	runbook, _ := fs.ReadFile(tree, "docs/runbook.md")
	alerts := regexp.MustCompile(`- alert: (\w+)`).FindAllSubmatch(rules, -1)
	if len(alerts) == 0 {
		t.Fatal("there are no alerts")
	}
	for _, alert := range alerts {
		if !bytes.Contains(runbook, []byte("\n## "+string(alert[1])+"\n")) {
			t.Errorf("the runbook has no section %s", alert[1])
		}
	}
}
