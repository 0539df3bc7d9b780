package cli_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// runLine runs a command line that begins with the program's name.
func runLine(t *testing.T, line string, more ...string) ran {
	t.Helper()
	args := append(strings.Fields(line), more...)
	if args[0] == "cityproof" {
		return run(t, args[1:]...)
	}
	node := func(ctx context.Context, a *app.App, args []string) int {
		return operate.Main(ctx, a, args, demo.Command())
	}
	return runProgram(t, node, args[1:]...)
}

// shows reports whether a help is that of the command, and lists the flags.
func (r ran) shows(command string, flags ...string) bool {
	missing := func(flag string) bool {
		return !strings.Contains(r.out, "  "+flag+" ") && !strings.Contains(r.out, ", "+flag+" ")
	}
	return r.code == 0 && strings.Contains(r.out, "Usage:\n  "+command) && !slices.ContainsFunc(flags, missing)
}

var successor = regexp.MustCompile("`(cityproof[a-z -]*?)((?: --[a-z-]+)*)`")

// isAnswered reports whether a run ended with the sentence for something that is retired. It
// checks that the sentence names successors which today's help shows.
func (r ran) isAnswered(t *testing.T) bool {
	t.Helper()
	said := strings.Join(strings.Fields(r.err), " ")
	if !strings.Contains(said, " is retired: ") {
		return false
	}
	named := successor.FindAllStringSubmatch(said, -1)
	if r.code != app.ExitUsage || r.out != "" || len(named) == 0 {
		t.Errorf("an answer exits with %d and prints %q, %q; want 2 and a successor", r.code, r.out, said)
	}
	for _, m := range named {
		if !runLine(t, m[1], "--help").shows(m[1], strings.Fields(m[2])...) {
			t.Errorf("%q names %s, which today's help lacks", said, m[0])
		}
	}
	return true
}

func TestFirstReleasesCommandsAreAcceptedOrAnswered(t *testing.T) {
	list := read(t, "../../integration/testdata/frozen/first-release/commands.txt")
	t.Chdir(t.TempDir())
	for line := range strings.Lines(string(list)) {
		command, flags, _ := strings.Cut(line, ":")
		help := runLine(t, command, "--help")
		if help.isAnswered(t) {
			runLine(t, command, strings.Fields(flags)...).exit(t, 2, help.err)
			continue
		}
		if !help.shows(command) {
			t.Errorf("%s is gone: %s", command, help.err)
			continue
		}
		for listed := range strings.FieldsSeq(flags) {
			spelled, takesValue := strings.CutSuffix(listed, "=")
			for flag := range strings.SplitSeq(spelled, "/") {
				typed := acceptedSpelling(t, command, flag, takesValue)
				// Only a hidden flag is run for real. With no settings and no files, nothing can come of it.
				if typed != "" && strings.HasPrefix(flag, "--") && !help.shows(command, flag) {
					runLine(t, command, typed).isAnswered(t)
				}
			}
		}
	}
}

// acceptedSpelling returns the flag with a value that the command parses, or fails the test. A flag
// that takes no value would refuse both values.
func acceptedSpelling(t *testing.T, command, flag string, takesValue bool) string {
	t.Helper()
	spellings := []string{flag}
	if takesValue {
		spellings = []string{flag + "=7", flag + "=7s"}
	}
	for _, typed := range spellings {
		if runLine(t, command, "--help", typed).code == 0 {
			return typed
		}
	}
	t.Errorf("%s does not take %s", command, spellings[0])
	return ""
}

func TestRetiredNamesAreInNoHelp(t *testing.T) {
	pages := t.TempDir()
	run(t, "man", pages).exit(t, 0)
	shown := run(t, "--help").out + run(t, "commands").out + run(t, "alliance", "--help").out + run(t, "publish", "--help").out +
		string(read(t, filepath.Join(pages, "cityproof-publish.1"))) + string(read(t, filepath.Join(pages, "cityproof-alliance.1")))
	for _, name := range []string{"\n  final ", "change-request", "roster", "epoch", "-registry"} {
		if strings.Contains(shown, name) {
			t.Errorf("the help shows %q", name)
		}
	}
}

func TestFinalWaitsAndRewritesTheReceipt(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	log := w.logs["kanaalstad.example/log"]
	early := w.final(log, w.Now)
	file := w.receipt(log)
	asked := 0
	w.lie = func(_, path string) *client.Final {
		if path != client.FinalPath(log.City.Origin) {
			return nil
		}
		if asked++; asked <= 10 { // Two rounds of the city's node and its four witnesses.
			return early
		}
		return nil
	}
	final := []string{"final", file, "--node", w.url + "/nl-kanaalstad", "--grpc", "localhost:1", "--registry", w.url}
	w.do(append(final, "--wait", "0s")...).exit(t, 3, "too few witnesses have signed", "the receipt is unchanged", "cityproof alliance status")
	w.do(final...).exit(t, 0, "Final", "--registry has no effect")
	w.do("verify", file).exit(t, 0, "TRUE", "yes witness")
}

func TestRetiredCommandsChangeTheRegistry(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	t.Chdir(w.dir)
	keys := []string{"--key", w.key("jp-minato officer-1", signingkey.Publisher), "--key", w.key("jp-minato recovery", signingkey.Recovery)}
	signed := func(args ...string) ran { return w.do(append(args, keys...)...) }
	w.do("alliance", "roster").exit(t, 0, "4 members", "ke-mwambao")

	size := w.Roster.Size()
	signed("change-request", "--city", "jp-minato", "--name", "Minato-ku", "--grpc", "new.example:9090", "--http", w.url+"/jp-minato/new").exit(t, 0)
	signed("alliance", "leave", "jp-minato", "--hold").exit(t, 2, "--hold is retired")
	if w.Roster.Size() != size {
		t.Error("change-request or --hold has entered an act")
	}
	change, err := act.Parse(read(t, "jp-minato.change.json"))
	must(t, err)
	if e := change.Member.Entry; e.GetName() != "Minato-ku" || e.GetGrpc() != "new.example:9090" || e.GetHttp() != w.url+"/jp-minato/new" {
		t.Errorf("change-request wrote the entry %v", e)
	}

	signed("key", "retire", "officer-2", "--city", "jp-minato", "--lost").exit(t, 0, "Done")
	w.do("alliance", "show", "jp-minato").exit(t, 0, "stopped", "the key is lost or stolen")
	signed("alliance", "leave", "jp-minato").exit(t, 0, "Done")
	if !w.Roster.Member("jp-minato").Left {
		t.Error("the member has not left")
	}
}

func TestRetiredCommandsRenewRootJSON(t *testing.T) {
	w := newWorld(t)
	t.Chdir(w.dir)
	second, err := w.Root.Format()
	must(t, err)
	write(t, w.dir, "old.json", second)
	w.do("alliance", "next-root", "old.json", "--out", "new.json", "--pin").exit(t, 0, "version 3", "--pin has no effect")
	for _, holder := range []string{"root 1", "root 2", "root 3"} {
		w.do("alliance", "sign", "new.json", "--previous", "old.json", "--key", w.key(holder, signingkey.Root)).exit(t, 0)
	}
	w.do("alliance", "root", "new.json", "--key", "act-1.key").exit(t, 0, "The registry has it")
	if got := w.Roster.Root().Version; got != 3 {
		t.Errorf("the registry has version %d, want 3", got)
	}
}

func TestRetiredCommandsMoveALog(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	dir := nodeFolder(t, "jp-minato", "    log_name: log-2\n")
	t.Chdir(w.dir)
	w.do("change-request", "--move-to", filepath.Join(dir, "node.yaml"), "--out", "move.json").exit(t, 0)
	move := []string{"alliance", "move-log", "move.json"}
	for _, holder := range []string{"root 1", "root 2", "root 3"} {
		move = append(move, "--key", w.key(holder, signingkey.Root))
	}
	w.mu.Lock()
	w.away["jp-minato"] = true
	w.mu.Unlock()
	w.do(move...).exit(t, 0, "Done")
	if got := w.Roster.Member("jp-minato").Origin(); got != "minato.example/log-2" {
		t.Errorf("the member's log is %s", got)
	}
}

func TestRetiredFlagsFoundAnAlliance(t *testing.T) {
	testenv.Variant(t)
	const alliance = "secretariat.example/registry/log"
	secretariat := nodeFolder(t, "xx-secretariat", "  - city: xx-secretariat\n    url: https://secretariat.example/registry\n    registry: true\n    root: root.json\n")
	t.Chdir(t.TempDir())
	run(t, "alliance", "init", "--ceremony").exit(t, 0, "1. Each founder")
	found := []string{"alliance", "init", "--config", filepath.Join(secretariat, "node.yaml"), "--name", "Harbour", "--first-draw", "1h"}
	join := func(dir string, args ...string) *registryv1.Act {
		t.Helper()
		run(t, append([]string{"join-request", "--config", filepath.Join(dir, "node.yaml"), "--name", "A city", "--plain"}, args...)...).exit(t, 0)
		found = append(found, filepath.Base(dir)+".join.json")
		request, err := act.Parse(read(t, found[len(found)-1]))
		must(t, err)
		return request.Message
	}
	e := join(secretariat, "--registry", alliance, "--kind", "secretariat", "--region", "eu-west", "--operator", "xx-host",
		"--http", "https://www.secretariat.example", "--grpc", "rpc.secretariat.example:443").GetMember()
	got := []string{e.GetKind().String(), e.GetRegion(), e.GetOperator(), e.GetHttp(), e.GetGrpc()}
	if want := "MEMBER_KIND_SECRETARIAT eu-west xx-host https://www.secretariat.example rpc.secretariat.example:443"; strings.Join(got, " ") != want {
		t.Errorf("the entry has %q, want %q", got, want)
	}
	for _, id := range []string{"nl-kanaalstad", "jp-minato", "ke-mwambao"} {
		join(nodeFolder(t, id, ""), "--registry", alliance)
	}
	for _, name := range []string{"root-1", "root-2", "act-1", "act-2"} {
		role, _, _ := strings.Cut(name, "-")
		run(t, "keygen", name+".key", "--role", role, "--plain").exit(t, 0)
		found = append(found, "--"+role+"-key", strings.TrimSpace(run(t, "keygen", name+".key", "--public").out))
	}
	if !bytes.Contains(read(t, "act-1.key"), []byte("role secretariat\n")) {
		t.Error("--role act made no key of the secretariat")
	}
	run(t, append(found, "--threshold", "2")...).exit(t, 2, "--threshold is retired")
	if _, err := os.Stat("root.json"); err == nil {
		t.Fatal("root.json was written although a flag was answered")
	}
	run(t, found...).exit(t, 0, "secretariat  2 keys")
	run(t, "alliance", "sign", "root.json", "--key", "root-1.key", "--key", "root-2.key").exit(t, 0)
	if got := join(nodeFolder(t, "kr-busan", ""), "--root", "root.json").GetAlliance(); got != alliance {
		t.Errorf("with --root the city asks to join %q, want %q", got, alliance)
	}
}
