package cli_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// desk changes to a new folder with the officer's key and the named samples of the demo.
func desk(t *testing.T, samples ...string) {
	t.Helper()
	dir := t.TempDir()
	for _, name := range append(samples, "cityproof.yaml") {
		write(t, dir, name, read(t, "../demo/story/nl-kanaalstad/"+name))
	}
	write(t, dir, "officer.key", towntest.KeyFile(towntest.Officer()))
	t.Chdir(dir)
}

// sign runs a command that publishes, with the key that desk wrote.
func (c *town) sign(args ...string) ran {
	c.t.Helper()
	return c.ask(append(args, "--key", "officer.key", "--yes")...)
}

func get(t *testing.T, url string, status int, want string) []byte {
	t.Helper()
	resp, err := http.Get(url) //nolint:gosec // the test's own node
	must(t, err)
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	must(t, err)
	if resp.StatusCode != status || !bytes.Contains(b, []byte(want)) {
		t.Errorf("GET %s = %d %s, want %d with %q", url, resp.StatusCode, b, status, want)
	}
	return b
}

const noFaces = "declares_none: [FaceRecognition]\nlanguage: en\nsince: 2026-01-01\nuntil: 2027-12-01\n"

func TestReceiptsAreFetched(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	desk(t)
	get(t, c.url, 200, "Nothing is declared yet")
	first := c.publish("com/1", pledge("faces", texts("nl", "Geen.")), nil)
	c.ask("receipt", "com/1").exit(t, 0, "Saved com-1.receipt (entry 0)")
	run(t, "verify", "com-1.receipt", "--trust", c.trust).exit(t, 0, "TRUE", "had 1 entry ")
	if b := get(t, c.url+"/api/v1/receipts/0.receipt", 200, ""); !bytes.Equal(b, read(t, "com-1.receipt")) {
		t.Errorf("the node serves another file:\n%s", b)
	}
	get(t, c.url+"/api/v1/receipts/1.receipt", 404, "entry 1")
	get(t, c.url+"/api/v1/receipts/0", 200, `"envelope"`)

	second := pledge("faces", texts("nl", "Nooit."))
	second.Reason = texts("nl", "Duidelijker.")
	c.publish("com/1", second, &first)
	c.ask("receipt", "0", "faces").exit(t, 0, "Kept com-1.receipt", "Saved com-1.r2.receipt (entry 1)")
	c.ask("receipt", "0", "0", "--out", "twice").exit(t, 0, "com-1.receipt (entry 0)\nKept ")
	c.ask("receipt", "0", "7", "--out", "part").exit(t, 3, "com-1.receipt (entry 0)", "entry 7")
	run(t, "verify", "twice/com-1.receipt", "part/com-1.receipt", "--trust", c.trust).exit(t, 0, "TRUE")
	c.ask("receipt", "--all", "--out", "all").exit(t, 0, "2 receipts saved")
	run(t, "verify", "all/com-1.receipt", "all/com-1.r2.receipt", "--trust", c.trust).exit(t, 0, "revision 1", "revision 2")
	c.ask("receipt", "7").exit(t, 3, "entry 7")
	c.ask("receipt").exit(t, 2, "which receipts?")
	c.ask("show", "faces").exit(t, 0, "Witnesses                 not checked")
}

func TestPublishShowsTheWordsAndSkipsWhatIsPublished(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	desk(t, "2026-03-02-square-cameras.yaml", "sluisplein-cameras.csv", "sluisplein-cameras.mapping.yaml", "sluisplein-pia.pdf")
	c.ask("publish", ".", "--key", "officer.key").exit(t, 2, "dep/1 sluisplein-cameras (new)\n    Name ", "[nl]", "[en]", "Retention", "needs a terminal")
	c.sign("publish", ".").exit(t, 0, "In the log: 3 records")
	write(t, ".", "none.yaml", []byte(noFaces))
	c.sign("publish", ".").exit(t, 0, "Skipped 2026-03-02-square-cameras.yaml: already published (entry 0)", "In the log: entry 3.")
	c.sign("publish", "2026-03-02-square-cameras.yaml", "none.yaml").exit(t, 0, "Skipped none.yaml", "Nothing new to publish.")
	must(t, os.Chtimes("none.yaml", time.Time{}, time.Now().Add(time.Hour)))
	c.sign("publish", ".").exit(t, 0, "Skipped none.yaml: already published", "Nothing new to publish.")
	write(t, ".", "none.yaml", []byte(strings.Replace(noFaces, "2027-12-01", "2027-11-01", 1)))
	c.sign("publish", ".").exit(t, 0, "Skipped none.yaml: it DIFFERS", "Nothing new to publish.")
	c.sign("withdraw", "dep/1", "--reason", "Weg.").exit(t, 0, "The data use use/1 sluisplein-beeld of dep/1 stays in force", "cityproof withdraw use/1")
	// The receipts of a rehearsal do not count for another log.
	startTown(t).sign("publish", ".").exit(t, 0, "In the log: 4 records")
}

// interrupt runs a command whose receipt cannot be written, so that NAME.pending stays.
func (c *town) interrupt(name string, args ...string) {
	c.t.Helper()
	must(c.t, os.Mkdir(name+".receipt", 0o700))
	c.sign(args...).exit(c.t, 3, "hint: check the file's name and folder")
	must(c.t, os.Remove(name+".receipt"))
}

func TestInterruptedWithdrawalIsResumed(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	desk(t, "2025-11-14-air-quality.yaml", "lucht-meetnet.csv", "lucht-meetnet.mapping.yaml")
	c.sign("publish", ".").exit(t, 0)
	c.interrupt("withdraw-dep-1", "withdraw", "dep/1", "--reason", "Weg.")
	c.sign("withdraw", "dep/1", "--reason", "Weg.").exit(t, 0, "the same bytes are sent again", "In the log: 2 records")
}

func TestPendingFileOfAWrongKeyIsSignedAgain(t *testing.T) {
	desk(t)
	write(t, ".", "none.yaml", []byte(noFaces))
	startTown(t).interrupt("none", "publish", "none.yaml")
	write(t, ".", "none.pending", signedAgain(t, read(t, "none.pending"), origin, alliancetest.Key("wrong")))
	startTown(t).sign("publish", "none.yaml").exit(t, 0, "In the log: entry 0")
}

func TestValidateWithoutAWorkspace(t *testing.T) {
	t.Parallel()
	file := write(t, t.TempDir(), "card.yaml", []byte("service: card\nname: Card\n"))
	if r := run(t, "validate", file); r.code != 1 || !strings.Contains(r.out, "cityproof.yaml") || strings.Contains(r.out, "text is empty") {
		t.Errorf("validate = %+v", r)
	}
}

func TestPermissionDeniedIsNotANetworkError(t *testing.T) {
	t.Parallel()
	if code, hint := app.Explain(&fs.PathError{Op: "open", Path: "x", Err: syscall.EACCES}); code != 2 || !strings.Contains(hint, "permissions") {
		t.Errorf("Explain = %d, %q", code, hint)
	}
}

func TestSavedAllianceIsTheDefault(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	file := w.receipt(w.logs[origin])
	w.do("receipt", "renew", file).exit(t, 0)
	w.do("verify", file).exit(t, 0, "TRUE")
	w.do("verify", file, "--root", "root.json").exit(t, 2, "leave out --root")
	w.do("audit", w.url+"/"+owner, "--no-bodies").exit(t, 0, "TRUE", "3 entries")
	if got, want := w.do("audit", "--no-bodies"), w.do("audit", "--no-bodies", "--alliance"); got != want {
		t.Errorf("audit = %+v, want %+v", got, want)
	}
}

func TestRehearsalOnOneMachineNamesAllowPrivate(t *testing.T) {
	t.Chdir(t.TempDir())
	initNode := func(id string, args ...string) {
		main := func(ctx context.Context, a *app.App, args []string) int { return operate.Main(ctx, a, args) }
		runProgram(t, main, append([]string{"init", "--city", id, "--dir", id}, args...)...).exit(t, 0)
	}
	initNode("xx-local", "--url", "http://localhost:8100")
	initNode("xx-flag", "--url", "https://flag.example", "--allow-private")
	for id, listen := range map[string]string{"xx-local": "127.0.0.1:8100", "xx-flag": "127.0.0.1:8080"} {
		if cfg, err := config.Load(id + "/node.yaml"); err != nil || !cfg.Peers.AllowPrivate || cfg.HTTP.Listen != listen {
			t.Errorf("%s: configuration %+v, %v", id, cfg, err)
		}
	}

	found := []string{"alliance", "init", "--config", "xx-aa/node.yaml", "--name", "Rehearsal", "--make-keys", "keys"}
	for i, id := range []string{"xx-aa", "xx-bb", "xx-cc", "xx-dd"} {
		initNode(id, "--url", "https://"+id+".example", "--alliance", fmt.Sprint("--registry=", i == 0), "--http", "127.0.0.1:0", "--grpc", "127.0.0.1:0")
		address := fmt.Sprint("127.0.0.1:", i+1)
		r := run(t, "join-request", "--config", id+"/node.yaml", "--alliance", "xx-aa.example/registry/log", "--name", id, "--plain", "--set", "address=http://"+address, "--set", "grpc="+address)
		r.exit(t, 0)
		// The city sees the fingerprints that the secretariat will see.
		fingerprints := regexp.MustCompile(`(\w{4}-){4}\w{4}`).FindAllString(r.out, -1)
		if len(fingerprints) != 9 {
			t.Errorf("join-request prints:\n%s", r.out)
		}
		run(t, "alliance", "sign", id+".join.json", "--key", id+"/officer-1.key").exit(t, 0, fingerprints...)
		found = append(found, id+".join.json")
	}
	run(t, found...).exit(t, 0)
	run(t, "alliance", "sign", "root.json", "--key", "keys/root-1.key", "--key", "keys/root-2.key", "--key", "keys/root-3.key").exit(t, 0, "peers.allow_private")
	write(t, "xx-aa", "root.json", read(t, "root.json"))
	get(t, towntest.Run(t, "xx-aa/node.yaml")+"/readyz", 503, "set peers.allow_private")
}

func TestStatusNamesAllowPrivate(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	delete(w.logs, origin)
	w.do("alliance", "status").exit(t, 0, "nothing in it is final yet", "/readyz", "peers.allow_private")
}

func TestMissingRequiredFlagIsWrongUsage(t *testing.T) {
	t.Parallel()
	run(t, "erase", "dep/1").exit(t, 2, "required flag", "cityproof erase --help")
}
