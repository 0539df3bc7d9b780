package tablelives_test

import (
	"crypto/ed25519"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

var (
	seeds = flag.Int("seeds", testenv.Pick(8, 120), "how many lives to draw")
	first = flag.Uint64("first", 1, "the first seed; the others follow it")
	steps = flag.Int("steps", 14, "how often a table is brought in each life")
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // Each life starts a node, whose buffers would otherwise start a collection.
	os.Exit(m.Run())
}

// tally counts the runs of one front end.
type tally struct{ runs, signing, complete int }

func TestOnlyWhatIsDecidedIsSignedInDrawnLives(t *testing.T) {
	tallies := map[string]*tally{}
	for _, f := range frontEnds() {
		tallies[f.name] = &tally{}
	}

	for seed := *first; seed < *first+uint64(*seeds); seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			l := newLife(t, seed)
			for n := range pick[uint64](l, 1, 1, 2) {
				l.newTable((seed+n)%2 == 1, l.oneIn(2), pick(l, byRule, byRule, byTicks, byTicks, allRows))
			}
			for range *steps {
				l.step(tallies)
			}
		})
	}

	// A product that refused everything would leak nothing.
	const fewestRuns = 100
	var sum tally
	for name, n := range tallies {
		t.Logf("%s: %+v", name, *n)
		sum = tally{sum.runs + n.runs, sum.signing + n.signing, sum.complete + n.complete}
	}
	if t.Failed() || sum.runs < fewestRuns {
		return
	}
	if sum.signing < sum.runs/3 || sum.complete < sum.runs/3 {
		t.Errorf("of %d runs, only %d have signed something, and %d have left nothing open", sum.runs, sum.signing, sum.complete)
	}
	for name, n := range tallies {
		if n.signing == 0 {
			t.Errorf("none of %d runs has signed anything through %s", n.runs, name)
		}
	}
}

// life is a town with its tables, and with officers who come and go.
type life struct {
	t       *testing.T
	draw    *rand.Rand
	history []string
	said    string // by the programs in this step

	member     config.Member
	url, trust string
	reader     *client.Client
	register   register

	tables  []*table
	numbers int
	folders []*folder
	folder  *folder // in use
	erased  []string
	// withdrawals has what people answer about missing rows.
	withdrawals []string
	// oldDrafts has the paths of all that were ever imported.
	oldDrafts []string

	backup string // "" until one is made
	// declinedInBackup has the rows that were declined when it was made.
	declinedInBackup []*row
}

// folder is an officer's, on a computer of its own.
type folder struct{ dir, key, settings string }

func newLife(t *testing.T, seed uint64) *life {
	l := &life{t: t, draw: rand.New(rand.NewPCG(seed, 1)), withdrawals: []string{"all", "all", "none", ""}}
	t.Cleanup(func() {
		if t.Failed() && !testing.Verbose() {
			t.Logf("seed %d; what has happened:\n%s\n\nThe last step said:\n%s", seed, strings.Join(l.history, "\n"), l.said)
		}
	})

	made, err := admin.Init(admin.InitOptions{
		City: towntest.City, URL: "https://kanaalstad.example", Dir: t.TempDir(), HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{towntest.Officer().Public().(ed25519.PublicKey), towntest.Colleague().Public().(ed25519.PublicKey)},
	})
	l.must(err)
	cfg, err := config.Load(made.Config)
	l.must(err)
	l.member, l.trust, l.url = cfg.Members[0], made.Trust, towntest.Run(t, made.Config)
	l.reader, err = client.Dial(t.Context(), client.Options{Node: l.url})
	l.must(err)
	t.Cleanup(l.reader.Close)

	l.changeFolder()
	return l
}

func (l *life) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *life) oneIn(n int) bool { return l.draw.IntN(n) == 0 }

func pick[T any](l *life, from ...T) T { return from[l.draw.IntN(len(from))] }

// tell adds a line to the history.
func (l *life) tell(format string, args ...any) {
	l.history = append(l.history, fmt.Sprintf(format, args...))
	if testing.Verbose() {
		l.t.Logf(format, args...)
	}
}

// hear keeps what a program has said in this step.
func (l *life) hear(text string) {
	l.said += text + "\n"
	if testing.Verbose() {
		l.t.Log(text)
	}
}

func (l *life) write(dir, name, content string) string {
	file := filepath.Join(dir, name)
	l.must(os.WriteFile(file, []byte(content), 0o600))
	return file
}

// step lets some things happen, and has somebody bring a table.
func (l *life) step(tallies map[string]*tally) {
	l.said = ""
	t := pick(l, l.tables...)
	if t.firstMapping != "" {
		pick(l, l.backUp, l.backUp, l.restore, l.loseTray, idle, idle, t.erase, t.spreadErased, t.hideTexts, l.publishOldDrafts, idle, idle, idle, idle, idle)()
		for range 1 + l.draw.IntN(3) {
			t.edit()
		}
	}
	if l.oneIn(2) {
		l.changeFolder()
	}

	l.hear(t.csv())
	f := pick(l, frontEnds()...)
	if t.firstMapping == "" && l.oneIn(3) { // Only a first import can be published as drafts.
		f = frontEnd{"drafts", (*table).asDrafts}
	}
	isComplete := f.bring(t)
	hasSigned := l.check()
	l.tell("  => signed: %v, nothing left open: %v", hasSigned, isComplete)
	if hasSigned && t.firstMapping == "" {
		t.firstMapping = t.mapping()
	}

	n := tallies[f.name]
	n.runs++
	if hasSigned {
		n.signing++
	}
	if isComplete {
		n.complete++
		t.checkCells()
	}
}

func idle() {}

// frontEnd is a way to bring a table. bring reports whether the run has left nothing open.
type frontEnd struct {
	name  string
	bring func(*table) bool
}

// frontEnds lists each as often as it is to be drawn.
func frontEnds() []frontEnd {
	script, terminal, desk := frontEnd{"a script", (*table).byScript}, frontEnd{"a terminal", (*table).inTerminal}, frontEnd{"the desk", (*table).atDesk}
	return []frontEnd{script, script, script, terminal, terminal, desk, desk, {"drafts", (*table).asDrafts}}
}

// changeFolder goes to one that was used before, or to a new one with either officer's key.
func (l *life) changeFolder() {
	at := l.draw.IntN(len(l.folders) + 1)
	if at == len(l.folders) {
		f := &folder{dir: l.t.TempDir(), settings: l.t.TempDir()}
		f.key = l.write(f.settings, "officer.key", string(towntest.KeyFile(pick(l, towntest.Officer(), towntest.Colleague()))))
		l.write(f.dir, "cityproof.yaml", "city: "+towntest.City+"\naccountable: Town council\nlanguage: en\ncountry: NL\nnode: "+l.url+"\n")
		l.folders = append(l.folders, f)
	}

	l.folder = l.folders[at]
	l.t.Chdir(l.folder.dir)
	l.tell("in folder %d", at)
}

func (l *life) backUp() {
	l.tell("the node is backed up")
	l.backup = filepath.Join(l.t.TempDir(), "backup")
	_, err := admin.Backup(l.t.Context(), nil, l.member, l.backup, nil, slog.New(slog.DiscardHandler))
	l.must(err)

	l.declinedInBackup = nil
	for _, t := range l.tables {
		t.isTextPrivateInBackup = t.isTextPrivate
		l.declinedInBackup = append(l.declinedInBackup, slices.DeleteFunc(slices.Clone(t.rows), func(r *row) bool { return !r.isDeclined })...)
	}
}

func (l *life) loseTray() {
	l.tell("the tray is lost")
	l.emptyTray(false)
}

// restore puts the backup's tray beside a log that has lost nothing. No request is under way meanwhile.
func (l *life) restore() {
	if l.backup == "" {
		l.backUp()
	}
	l.tell("the tray is restored")
	l.emptyTray(true)

	troubles, err := admin.RestoreTray(l.member, l.backup)
	l.must(err)
	if troubles != nil {
		l.t.Fatal(troubles)
	}
}

// emptyTray removes the cards and the stop list. People then count only on the noes that a backup brings back.
func (l *life) emptyTray(isRestored bool) {
	l.must(os.RemoveAll(cardfile.InTray(l.member.Tray, towntest.City).Path))
	l.must(os.RemoveAll(stopfile.InTray(l.member.Tray, towntest.City).Path))

	for _, t := range l.tables {
		t.isTextOpen = t.isTextOpen || t.isPlaces || t.isTextPrivate || t.isTextPrivateInBackup || t.textHeader == "Summary"
		t.isTextPrivate = t.isTextPrivate && t.isTextPrivateInBackup && isRestored
		for _, r := range t.rows {
			r.isDeclined = r.isDeclined && isRestored && slices.Contains(l.declinedInBackup, r)
			if !t.isTextPrivate && !r.isSecret && strings.HasPrefix(r.text, mark) {
				r.text = t.word(false)
			}
		}
	}
}

// hideTexts makes a public column private. Its later cells are marked.
func (t *table) hideTexts() {
	if t.isTextPrivate || t.textHeader == "" {
		return
	}
	t.tell("the column %s of %s is to be private", t.textHeader, t.nickname)
	t.isTextPrivate = true
	t.isTextPrivate = t.runScript(t.ownImportArgs(), todaysMapping)
	t.isTextOpen = true
	t.check()
}

// publishOldDrafts has a script publish some drafts of an earlier step.
func (l *life) publishOldDrafts() {
	if l.oldDrafts == nil {
		return
	}
	drafts := pick(l, l.oldDrafts...)
	code, _ := l.command(nil, l.signing("publish", drafts, "--yes")...)
	l.tell("a script publishes %s, and exits with %d", filepath.Base(drafts), code)
	l.check()
}

// erase takes the published text of a row out of the register. The table keeps it.
func (t *table) erase() {
	rows := slices.DeleteFunc(t.inFile(), func(r *row) bool {
		entries := t.register.of(r)
		return r.text == "" || len(entries) == 0 || !strings.Contains(entries[0].text, r.text)
	})
	if len(rows) == 0 {
		return
	}

	r := pick(t.life, rows...)
	subject := t.register.of(r)[0].subject
	t.tell("%s, the text of %s, is erased from %s", r.text, r.name, subject)
	code, _ := t.command(nil, t.signing("erase", subject, "--keep-without", r.text, "--ground", "personal_data", "--authority", "Privacy office",
		"--reason", "It named a resident.", "--yes")...)
	t.tell("  exit code %d", code)
	if code == 0 {
		t.erased = append(t.erased, r.text)
	}
	t.check()
}

// spreadErased copies an erased word into a row.
func (t *table) spreadErased() {
	if t.erased == nil {
		return
	}
	t.tell("%s: %s", t.nickname, t.onRow(anyRow, func(r *row) string {
		r.text = t.newText(r.isSecret) + " of " + pick(t.life, t.erased...)
		return "gets the text " + r.text
	}))
}
