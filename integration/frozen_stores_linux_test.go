package integration_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestFrozenStores opens what each release stored with today's code. Each node is read while it
// runs alone, so it can't fetch from others what it failed to read.
func TestFrozenStores(t *testing.T) {
	testenv.Long(t)
	if *freezeRelease != "" {
		t.Run("freeze", freezeStores)
	}
	// An update saves its receipts in the current folder, which may change only while no other test runs.
	for _, dir := range frozenParts(t, "stores") {
		hasCards := hasFolder(t, dir, cardedID) // Then no table is adopted.
		if hasFolder(t, dir, heldID) && !hasCards {
			t.Run(filepath.Base(filepath.Dir(dir))+"/held", func(t *testing.T) { heldRowsStayPrivate(thawNode(t, dir, heldID)) })
		}
		if hasFolder(t, dir, stoppedID) {
			t.Run(filepath.Base(filepath.Dir(dir))+"/decisions", func(t *testing.T) { decisionsHold(thawNode(t, dir, stoppedID)) })
		}
		if hasFolder(t, dir, stoppedID) && !hasCards {
			t.Run(filepath.Base(filepath.Dir(dir))+"/differences", func(t *testing.T) { scriptAdoptsNoDifference(thawNode(t, dir, stoppedID)) })
		}
		if hasCards {
			t.Run(filepath.Base(filepath.Dir(dir))+"/cards", func(t *testing.T) { cardsHold(t, dir) })
		}
	}
	t.Parallel()
	for _, dir := range frozenParts(t, "stores") {
		t.Run(filepath.Base(filepath.Dir(dir)), func(t *testing.T) {
			t.Run("secretariat", func(t *testing.T) { thawNode(t, dir, "xx-secretariat").opensWhole() })
			t.Run("city", func(t *testing.T) { cityGoesOn(thawNode(t, dir, city)) })
			t.Run("observer", func(t *testing.T) { observerGoesOn(thawNode(t, dir, "nl-stadskrant")) })
			t.Run("store", func(t *testing.T) { thawNode(t, dir, inStoreID).opensFromStore() })
			if !strings.Contains(dir, "38863a5") { // That release had neither.
				t.Run("tables", func(t *testing.T) { tablesGoOn(thawNode(t, dir, tablesID)) })
				t.Run("hosted", func(t *testing.T) { invitationsHold(thawNode(t, dir, hostedID)) })
			}
			if hasFolder(t, dir, pilotID) {
				t.Run("pilot", func(t *testing.T) { pilotGoesOn(thawNode(t, dir, pilotID)) })
			}
			if hasFolder(t, dir, restoredID) {
				t.Run("restored", func(t *testing.T) { restoredGoesOn(thawNode(t, dir, restoredID)) })
				t.Run("backup", func(t *testing.T) { backupRestores(thawNode(t, dir, restoredID)) })
				t.Run("gate", func(t *testing.T) { gateGoesOn(thawNode(t, dir, restoredID)) })
			}
			if hasFolder(t, dir, grownID) {
				t.Run("follower", func(t *testing.T) { followerGoesOn(thawNode(t, dir, restoredID)) })
				t.Run("grown", func(t *testing.T) { grownGoesOn(thawNode(t, dir, grownID)) })
				t.Run("scorecard", func(t *testing.T) { scorecardReproduces(thawNode(t, dir, scoredID)) })
				t.Run("answers", func(t *testing.T) { answersHold(thawNode(t, dir, tablesID)) })
			}
			if hasFolder(t, dir, savedID) {
				t.Run("sheet", func(t *testing.T) { sheetRestores(thawNode(t, dir, savedID)) })
				t.Run("certificate", func(t *testing.T) { certificateComesBack(thawNode(t, dir, certifiedID)) })
			}
			if hasFolder(t, dir, cardedID) { // Earlier releases wrote no cover.
				t.Run("covers", func(t *testing.T) { coversHold(thawNode(t, dir, city)) })
			}
			if hasFolder(t, dir, stoppedID) {
				t.Run("stop list in the tray", func(t *testing.T) { stopListHolds(thawNode(t, dir, stoppedID), ".cityproof-stop-list-"+stoppedID) })
				t.Run("stop list in the folder", func(t *testing.T) { stopListHolds(thawNode(t, dir, stoppedID), "node/data-tray/stop-list-"+stoppedID) })
			}
		})
	}
}

// hasFolder reports whether a release's stores have a member's folder.
func hasFolder(t *testing.T, dir, id string) bool {
	return bytes.Contains(read(t, filepath.Join(dir, "expected.json")), []byte(id))
}

// thawed is a copy of a frozen member's folder. Its node and its commands live a minute after the
// freezing, so nothing in the folder has expired, whatever the date is.
type thawed struct {
	*member
	t    *testing.T
	want frozenStores
	now  func() time.Time
}

func thawNode(t *testing.T, dir, id string) *thawed {
	a := onFrozenHost(t, "")
	n := &thawed{t: t, member: &member{a: a, id: id, dir: a.file(id), machine: here{}, client: http.DefaultClient}}
	noError(t, json.Unmarshal(read(t, filepath.Join(dir, "expected.json")), &n.want))
	n.url = n.want.Nodes[id].URL
	unpack(t, filepath.Join(dir, frozenArchive), id, a.dir)
	n.setClock(cmp.Or(n.want.Nodes[id].At, n.want.At).Add(time.Minute))
	t.Cleanup(n.end)
	return n
}

// setClock has the commands, and the nodes that start from now on, live at that time.
func (n *thawed) setClock(now time.Time) {
	file := n.a.file("clock")
	noError(n.t, app.SetClock(file, time.Until(now)))
	var err error
	n.now, err = app.OpenClock(file)
	noError(n.t, err)
	n.flags = []string{"--clock", file}
}

// opensWhole starts the node as on a new machine.
func (n *thawed) opensWhole() {
	n.t.Helper()
	n.must(0, cityproofNode, "fsck", "--deep", "--config", n.config(), "--city", n.id)
	n.must(0, cityproofNode, "adopt", "--config", n.config(), "--yes-the-other-copy-is-destroyed")
	n.launch()
	n.servesAll()
}

func (n *thawed) servesAll() {
	n.t.Helper()
	want := n.want.Nodes[n.id]
	if len(want.Files) == 0 || len(want.Heads) == 0 {
		n.t.Fatalf("expected.json says nothing of %s", n.id)
	}
	for path, size := range want.Heads {
		until(n.t, fmt.Sprintf("%s has at least size %d", path, size), func() bool { return n.head(path).Size >= size })
	}
	for path, sum := range want.Files {
		status, _, body := fetch(n.t, http.MethodGet, n.url+path)
		if got := fmt.Sprintf("%x", sha256.Sum256(body)); got != sum {
			n.t.Errorf("GET %s = status %d and SHA-256 %s, want %s", path, status, got, sum)
		}
	}
}

// main runs cityproof in this process, because only here can its clock be set. A word that begins
// with ./ is a file in the member's folder.
func (n *thawed) main(ctx context.Context, out io.Writer, line string) int {
	return cli.Main(ctx, n.app(out), n.argsOf(line))
}

func (n *thawed) argsOf(line string) []string {
	args := strings.Fields(line)
	for i, arg := range args {
		if strings.HasPrefix(arg, "./") {
			args[i] = n.file(arg)
		}
	}
	return args
}

func (n *thawed) app(out io.Writer) *app.App {
	return &app.App{
		In: strings.NewReader(""), Out: out, Err: out, Rand: rand.Reader,
		Now:    n.now,
		Getenv: func(name string) string { return map[string]string{"HOME": n.a.dir}[name] },
	}
}

func (n *thawed) cityproof(want int, line string) string {
	n.t.Helper()
	var out bytes.Buffer
	if code := n.main(n.t.Context(), &out, line); code != want {
		n.t.Fatalf("cityproof %s: exit code %d, want %d\n%s", line, code, want, &out)
	}
	return out.String()
}

// agrees runs a command that must succeed, as a person who answers each question with yes.
func (n *thawed) agrees(line string) string {
	n.t.Helper()
	var out bytes.Buffer
	a := n.app(&out)
	a.Terminal = true
	a.In = strings.NewReader(strings.Repeat("y\n", 10))

	if code := cli.Main(n.t.Context(), a, n.argsOf(line)); code != 0 {
		n.t.Fatalf("cityproof %s: exit code %d, want 0\n%s", line, code, &out)
	}
	return out.String()
}

func cityGoesOn(n *thawed) {
	const (
		root    = " --root ./node/root.json"
		office  = root + " --workspace ./desk/cityproof.yaml"
		officer = office + " --key ./officer.key"
		second  = office + " --key ./officer-2.key"
	)
	t := n.t
	contains(t, n.cityproof(0, "verify ./desk/saved-proof.html ./desk/longer.receipt"+root), "use/1")
	for _, file := range n.want.Dossiers {
		contains(t, n.cityproof(0, "verify ./desk/"+file+root), "TRUE")
	}
	n.opensWhole()
	awaitPage(t, n.url+"/en/records/"+city+"/dep/1", "1 received, 1 answered")
	contains(t, n.cityproof(0, "complaint tray --all"+officer), "Listed.", "Unlisted.")
	contains(t, n.cityproof(0, "evidence list --node "+n.url+root), "town-03.example/log")
	if n.want.Marks != "" {
		contains(t, n.cityproof(0, "scores --json --node ./site --city "+city+root), n.want.Marks)
	}
	n.deskShowsDrafts(officer)

	// One change waits in the tray, one pledge is in the log already, and one was never sent.
	waiting := regexp.MustCompile(`\b[0-9a-f]{20}\b`).FindString(n.cityproof(0, "approve"+second))
	contains(t, n.cityproof(0, "approve --yes "+waiting+second), "The square has grown.")
	for _, name := range []string{"more", "answered", "unsent"} {
		var pending struct {
			Records []struct{ Envelope, Body []byte }
		}
		noError(t, json.Unmarshal(read(t, n.file("desk/"+name+".pending")), &pending))
		n.cityproof(0, "publish --yes ./desk/"+name+".yaml"+officer)
		got, err := receipt.Parse(read(t, n.file("desk/"+name+".receipt")))
		noError(t, err)
		signed := pending.Records[0]
		// A second signature changes the envelope, and nothing in its payload.
		payload, _, _ := bytes.Cut(signed.Envelope, []byte(`"signatures"`))
		if !bytes.HasPrefix(got.Statement, payload) || !bytes.Equal(got.Body, signed.Body) {
			t.Errorf("%s.pending holds\n%s\nbut the log has\n%s", name, signed.Envelope, got.Statement)
		}
	}
}

// coversHold wants the page of each dossier and saved proof to be a cover that today's code knows.
func coversHold(n *thawed) {
	for _, file := range n.want.Dossiers {
		if verdict := n.cityproof(0, "verify ./desk/"+file+" --root ./node/root.json --json"); strings.Contains(verdict, `"unproved_page"`) {
			n.t.Errorf("the page of %s is called unproved:\n%s", file, verdict)
		}
	}
}

// openDesk returns the address of a desk with these arguments.
func (n *thawed) openDesk(args string) (address string, stop func()) {
	ctx, cancel := context.WithCancel(n.t.Context())
	printed, out := io.Pipe()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer out.Close()
		n.main(ctx, out, "desk "+args)
	}()
	return deskAddress(n.t, printed), func() {
		cancel()
		<-ended
	}
}

func (n *thawed) deskShowsDrafts(flags string) {
	t := n.t
	desk, stop := n.openDesk("./desk" + flags)
	defer stop()
	home := awaitPage(t, desk+"/", `(?s).+`)
	for name, answer := range n.want.Drafts {
		contains(t, home, "/drafts/"+name)
		// The first address leads to the page where the officer goes on.
		draft := desk + "/drafts/" + name
		contains(t, awaitPage(t, draft, `(?s).+`)+awaitPage(t, draft+"/check", `(?s).+`), answer)
	}
}

func observerGoesOn(n *thawed) {
	const (
		config = " --config ./observe.yaml"
		run    = "observe run --yes --workspace ./cityproof.yaml --trust ./node/trust.json --key ./officer.key" + config
	)
	n.opensWhole()
	n.awaitReady()
	before := n.head("/log/checkpoint").Size
	noError(n.t, os.WriteFile(n.file("rows.json"), []byte(registerRows(3, "Nee")), 0o600))
	out := n.cityproof(0, run)
	n.cityproof(0, run)
	if size := n.head("/log/checkpoint").Size; size != before+1 {
		n.t.Errorf("the same rows made the log grow from %d to %d, want only a notice of the day's reading:\n%s", before, size, out)
	}
	contains(n.t, n.cityproof(0, "show not/2 --workspace ./cityproof.yaml --trust ./node/trust.json"), "3 May 2026")
	contains(n.t, n.cityproof(0, "observe held"+config), "Dorp 1", "Dorp 4")
	n.cityproof(0, "observe accept 1"+config)
	contains(n.t, n.cityproof(0, run), "0 new. 4 changed.")
}

// opensFromStore has a machine with nothing but keys and settings read the log and the witnessed
// heads from the store. It can't go on writing, because that needs three other witnesses.
func (n *thawed) opensFromStore() {
	e := startEngines(n.t, noStandby)
	e.primary.Exec(string(read(n.t, n.file("store.sql"))))
	n.configure(func(text string) string { return text + e.settings })
	delete(n.want.Nodes[n.id].Heads, "/log/final") // A store does not keep it.
	n.launch()
	n.servesAll()
	n.stop()
	n.must(0, cityproofNode, "fsck", "--deep", "--config", n.config())
}
