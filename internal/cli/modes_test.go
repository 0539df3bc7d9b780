package cli_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// flagBench is a working folder with a lone city and an alliance to ask.
type flagBench struct {
	*world
	town  *town
	now   time.Time
	files []string // that the folder starts with
}

func newFlagBench(t *testing.T) *flagBench {
	t.Helper()
	b := &flagBench{world: newWorld(t), town: startTown(t)}
	b.kept = []byte(`{"evidence": []}`)
	b.Anchor()
	b.town.publish("com/1", pledge("een", texts("nl", "een")), nil)
	b.town.publish("com/2", pledge("twee", texts("nl", "twee")), nil)
	b.now = time.Now()
	t.Chdir(b.dir)
	rootFile, err := b.Root.Format()
	must(t, err)
	camera, _, _, err := shorthand.Template("camera", shorthand.Workspace{Language: "en"})
	must(t, err)
	write(t, ".", "root.json", rootFile)
	write(t, ".", "trust.json", read(t, b.town.trust))
	write(t, ".", "officer.key", towntest.KeyFile(towntest.Officer()))
	write(t, ".", "camera.yaml", []byte(shorthand.Answered(camera)))
	write(t, ".", "table.csv", []byte("Name,Description\nBridge counter,Counts bicycles\n"))
	write(t, ".", "cityproof.yaml", []byte("city: nl-kanaalstad\nlanguage: en\ncountry: NL\naccountable: The city\ncontact: a@kanaalstad.example\nnode: "+b.town.url+"\n"))
	b.key("root 1", signingkey.Root)
	b.key("jp-minato officer-1", signingkey.Publisher)
	for _, line := range []string{
		"receipt com/1", "observe add table table.csv", "member leave $MEMBER --out=leave.json", "node init --city=xx-test --url=$TOWN --dir=node",
	} {
		b.run(b.split(line)...).exit(t, 0)
	}
	b.files = b.list()
	return b
}

func (b *flagBench) split(line string) []string {
	return strings.Fields(strings.NewReplacer(
		"$TOWN", b.town.url, "$ALLIANCE", b.url, "$OFFICER", "--key=officer.key",
		"$MEMBER", "--root=root.json --city=jp-minato --key=jp-minato-officer-1.key --out=act.json",
		"$PUBLISHING", "allow-erased allow-secrets final grpc key node passphrase-file root trust wait workspace yes",
		"$UNSENT", "allow-erased allow-secrets final passphrase-file yes", // These lines stop at the question.
	).Replace(line))
}

func (b *flagBench) run(args ...string) ran {
	var out, errs bytes.Buffer
	now := b.now
	if slices.Contains(args, "--root=root.json") {
		now = alliancetest.FoundedAt
	}
	a := &app.App{
		In: strings.NewReader(""), Out: &out, Err: &errs, Rand: rand.Reader, Now: func() time.Time { return now },
		Getenv: func(name string) string {
			return map[string]string{"XDG_CONFIG_HOME": b.in("settings"), "XDG_CACHE_HOME": b.settings, "GOGC": "400"}[name]
		},
	}
	var code int
	if args[0] == "node" {
		code = operate.Main(b.t.Context(), a, args[1:], demo.Command())
	} else {
		code = cli.Main(b.t.Context(), a, args)
	}
	return ran{code, out.String(), errs.String()}
}

func (b *flagBench) list() (files []string) {
	must(b.t, filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		files = append(files, path)
		return err
	}))
	return files
}

// chance matches the notes, and the keys and fingerprints that differ from run to run.
var chance = regexp.MustCompile(`note: --.* has no effect: .*\n|[\w+/]{43}=|([0-9a-f]{4,}[ -]?){5,}`)

// result runs a line, describes what it printed and wrote, and removes its new files.
func (b *flagBench) result(args []string) (ran, string) {
	r := b.run(args...)
	made := slices.DeleteFunc(b.list(), func(file string) bool { return slices.Contains(b.files, file) })
	text := fmt.Sprint(r.code, chance.ReplaceAllString(r.out+r.err, ""), made)
	for _, file := range made {
		must(b.t, os.RemoveAll(file))
	}
	return r, text
}

// commands adds the flags of a command and of all below it, by their help. One that takes a value ends in "=".
func (b *flagBench) commands(path string, all map[string][]string) {
	_, help, _ := strings.Cut(b.run(append(strings.Fields(path), "--help")...).out, "\nUsage:\n")
	usage, flags, _ := strings.Cut(help, "\nFlags:\n")
	first, _, _ := strings.Cut(usage, "\n")
	for _, m := range regexp.MustCompile(`(?m)^  (?:-\w,|   ) --([\w-]+) ?(\S?)`).FindAllStringSubmatch(flags, -1) {
		if m[1] != "help" && !strings.HasSuffix(first, "[command]") {
			all[path] = append(all[path], m[1]+strings.Repeat("=", len(m[2])))
		}
	}
	if path == "" || path == "node" {
		usage = b.run(append(strings.Fields(path), "commands")...).out
	}
	for _, name := range commandsIn(usage) {
		if name != "completion" { // Cobra's own
			b.commands(strings.TrimSpace(path+" "+name), all)
		}
	}
}

// toggle runs a line without a flag that it has, or else with it.
func (b *flagBench) toggle(args []string, flag string) (r ran, result string) {
	if i := slices.IndexFunc(args, func(arg string) bool { return strings.SplitAfter(arg, "=")[0] == "--"+flag }); i >= 0 {
		return b.result(slices.Delete(slices.Clone(args), i, i+1))
	}
	values := []string{"nonsense", "1", "1ns"}
	switch {
	case !strings.HasSuffix(flag, "="):
		values = []string{""}
	case slices.Contains([]string{"node=", "from=", "join="}, flag):
		values = []string{b.url + "/nowhere"}
	}
	for _, value := range values {
		if r, result = b.result(append(slices.Clone(args), "--"+flag+value)); !strings.Contains(r.err, "invalid argument") {
			break
		}
	}
	return r, result
}

// try holds a line of testdata/modes.txt against some flags.
func (b *flagBench) try(t *testing.T, code string, args, flags []string) {
	r, plain := b.result(args)
	if _, again := b.result(args); fmt.Sprint(r.code) != code || again != plain || strings.Contains(r.err, "no effect: ") {
		t.Fatalf("want exit code %s, no note, and the same twice:\n%s\n%s\n%s", code, plain, again, r.err)
	}
	for _, flag := range flags {
		r, result := b.toggle(args, flag)
		switch noted := strings.Contains(r.err, "note: --"+strings.TrimSuffix(flag, "=")+" has no effect: "); {
		case !noted && result == plain:
			t.Errorf("--%s is accepted and ignored: make it work, or add a Mode", flag)
		case noted && result != plain && r.code != app.ExitUsage && !strings.Contains(r.err, "nonsense"): // An idle flag's value may still be refused.
			t.Errorf("--%s is said to have no effect, but turns\n%s\ninto\n%s", flag, plain, result)
		case !noted && flag == "json" && r.code == 0 && !slices.Contains(args, "--json") && args[0] != "export":
			if first, _, _ := strings.Cut(r.out, "\n"); !json.Valid([]byte(r.out)) && !json.Valid([]byte(first)) {
				t.Errorf("--json prints %q", r.out)
			}
		}
	}
}

func TestNoFlagIsIgnored(t *testing.T) {
	lines := string(read(t, "testdata/modes.txt"))
	b, all, tried := newFlagBench(t), map[string][]string{}, map[string]bool{}
	b.commands("", all)
	b.commands("node", all)
	for line := range strings.Lines(lines) {
		if line == "\n" || line[0] == '#' {
			continue
		}
		code, rest, _ := strings.Cut(line, " ")
		command, unseen, _ := strings.Cut(rest, "|")
		args, path := b.split(command), ""
		for i := range args {
			if longer := strings.Join(args[:i+1], " "); all[longer] != nil {
				path = longer
			}
		}
		tried[path] = true
		flags := slices.DeleteFunc(slices.Clone(all[path]), func(f string) bool { return slices.Contains(b.split(unseen), strings.TrimSuffix(f, "=")) })
		switch {
		case path == "":
			t.Errorf("%s: there is no such command", command)
		case code != "-":
			t.Run(strings.TrimSpace(command), func(t *testing.T) { b.try(t, code, args, flags) })
		case len(flags) > 0:
			t.Errorf("%s: check that %v work in each mode, and add them to testdata/modes.txt", path, flags)
		}
	}
	for path := range all {
		if !tried[path] {
			t.Errorf("%s has flags, and no line in testdata/modes.txt", path)
		}
	}
}

func TestFlagsThatTheSweepCannotJudge(t *testing.T) {
	b := newFlagBench(t)
	must(t, os.Mkdir("drafts", 0o700))
	write(t, "drafts", "camera.yaml", read(t, "camera.yaml"))
	write(t, ".", "body.json", []byte(b.run("show", "com/1", "--raw").out))
	for _, tc := range []struct {
		line string
		code int
		want string
	}{
		{"audit nl-kanaalstad --root=root.json --save heads", 0, "TRUE"},
		{"audit nl-kanaalstad jp-minato --root=root.json --since heads --save heads", 0, "jp-minato: no head of it was saved"},
		{"audit jp-minato --root=root.json --since heads", 0, "jp-minato: continues the head"},
		{"audit --root=root.json --since table.csv", 2, "not the saved heads of this alliance"},
		{"audit --trust=trust.json --since=", 0, "--since has no effect: its value is empty"},
		{"search --trust=trust.json --kind dep --kind com", 0, "--kind dep has no effect"},
		{"verify com-1.receipt --trust=trust.json --body body.json", 0, "TRUE"},
		{"verify com-1.receipt --trust=trust.json --body table.csv", 1, "is not the body"},
		{"publish drafts $OFFICER --yes --trust=trust.json --root root.json", 0, "--root has no effect"},
		{"publish drafts $OFFICER --yes --final", 0, "--final has no effect"},
		{"observe try --since 2020-01-01", 0, "--since has no effect"},
	} {
		b.run(b.split(tc.line)...).exit(t, tc.code, tc.want)
	}
}
