package tablelives_test

import (
	"crypto/ed25519"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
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
	seeds = flag.Int("seeds", testenv.Pick(12, 120), "how many lives to draw")
	first = flag.Uint64("first", 1, "the first seed; the others follow it")
	steps = flag.Int("steps", 10, "how often a table is brought in each life")
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // Each life starts a node, whose buffers would otherwise start a collection.
	os.Exit(m.Run())
}

// tally counts the runs of one front end.
type tally struct{ runs, signing, done int }

func TestOnlyWhatIsPublicOrWasShownIsSigned(t *testing.T) {
	tallies := map[string]tally{}
	for seed := *first; seed < *first+uint64(*seeds); seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			l := newLife(t, seed)

			// Any twelve seeds in a row give each kind of table each answer.
			kinds, answers := []kind{systems, cameras, poles}, []string{wholeFile, byTicks, allRows, byRule}
			l.tables = append(l.tables, l.newTable(kinds[seed%3], answers[seed%4]))
			if seed%3 == 2 || l.oneIn(4) {
				other := map[kind]kind{systems: cameras, cameras: systems, poles: pick(l, systems, cameras)}[kinds[seed%3]]
				l.tables = append(l.tables, l.newTable(other, pick(l, answers...)))
			}
			for range *steps {
				l.step(tallies)
			}
		})
	}

	// A product that refused everything would keep all three statements.
	const fewestRuns = 12
	for name, n := range tallies {
		t.Logf("%s: %+v", name, n)
		if name != lateDrafts && n.runs >= fewestRuns && min(n.signing, n.done) < n.runs/8 {
			t.Errorf("of %d runs through %s, only %d have signed something, and %d have ended with 0", n.runs, name, n.signing, n.done)
		}
	}
}

// life is a town with its tables, and with officers who come and go.
type life struct {
	t       *testing.T
	draw    *rand.Rand
	points  int // how many were given out
	history []string
	output  string // by the programs in this step

	member     config.Member
	url, trust string
	backup     string // "" until one is made
	reader     *client.Client
	register   register
	typed      canaries // in corrections, which come from no table

	tables  []*table
	folders []*folder
	folder  *folder // in use
}

// folder is an officer's, on a computer of its own.
type folder struct{ dir, key, settings string }

func newLife(t *testing.T, seed uint64) *life {
	l := &life{t: t, draw: rand.New(rand.NewPCG(seed, 1)), typed: canaries{}}
	l.register = register{revisions: map[string]uint32{}, entries: map[string][]entry{}, gone: canaries{}, signed: canaries{}}
	t.Cleanup(func() {
		if t.Failed() && !testing.Verbose() {
			t.Logf("seed %d; what has happened:\n%s\n\nThe last step said:\n%s", seed, strings.Join(l.history, "\n"), l.output)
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
	l.output += text + "\n"
	if testing.Verbose() {
		l.t.Log(text)
	}
}

// write puts a file into the folder in use, and returns its name.
func (l *life) write(name string, content []byte) string {
	l.must(os.WriteFile(name, content, 0o600))
	return name
}

// step lets some things happen, and has somebody bring a table.
func (l *life) step(tallies map[string]tally) {
	l.output = ""
	t := pick(l, l.tables...)
	if events := []func(){l.backUp, l.backUp, l.restore, l.loseTray, t.correct, t.correct}; t.hasRecords() && l.oneIn(3) {
		pick(l, events...)()
	}
	for range l.draw.IntN(5) {
		t.edit()
	}
	if l.oneIn(3) {
		l.changeFolder()
	}
	t.export()
	l.hear(t.brought.String())

	name, bring := t.drawFrontEnd()
	l.tell("%s is brought through %s", t.kind, name)
	r := bring()
	hasSigned := t.check(r)

	n := tallies[name]
	n.runs++
	if hasSigned {
		n.signing++
	}
	if r.isDone {
		n.done++
	}
	tallies[name] = n
}

// lateDrafts are made of a table that has records, so most are refused.
const lateDrafts = "late drafts"

func (t *table) drawFrontEnd() (name string, bring func() run) {
	switch {
	case t.kind == poles:
		return "a typed record", t.asSites
	case len(t.brought.columns) < len(t.own.columns): // A person could decide that the table goes on without that column.
		return "a script", func() run { return t.update(t.asScript) }
	case t.hasCard && t.oneIn(4), !t.hasRecords() && t.public != byRule && t.oneIn(4): // The others would have to choose their rules anew.
		return "the desk", t.atDesk
	case !t.hasRecords() && t.oneIn(2):
		return "first drafts", t.asDrafts
	case t.oneIn(16):
		return lateDrafts, t.asDrafts
	case t.oneIn(3):
		return "a terminal", func() run { return t.update(t.inTerminal) }
	}
	return "a script", func() run { return t.update(t.asScript) }
}

// changeFolder goes to one that was used before, or to a new one with either officer's key.
func (l *life) changeFolder() {
	at := l.draw.IntN(len(l.folders) + 1)
	if at == len(l.folders) {
		f := &folder{dir: l.t.TempDir(), settings: l.t.TempDir()}
		f.key = l.write(filepath.Join(f.settings, "officer.key"), towntest.KeyFile(pick(l, towntest.Officer(), towntest.Colleague())))
		l.write(filepath.Join(f.dir, "cityproof.yaml"), []byte("city: "+towntest.City+"\naccountable: Town council\nlanguage: en\ncountry: NL\nnode: "+l.url+"\n"))
		l.folders = append(l.folders, f)
	}

	l.folder = l.folders[at]
	l.t.Chdir(l.folder.dir)
	l.tell("in folder %d", at)
}

func (l *life) backUp() {
	l.tell("the node is backed up")
	l.backup = filepath.Join(l.t.TempDir(), "backup")
	towntest.SaveTrayAsEarlierRelease(l.t, l.member, l.backup)

	for _, t := range l.tables {
		t.inBackup = t.decisions
		t.inBackup.keptOut = maps.Clone(t.keptOut)
	}
}

// loseTray removes the cards and the stop list from beside a log that has lost nothing. No request is under way meanwhile.
func (l *life) loseTray() {
	l.tell("the tray is lost")
	l.must(os.RemoveAll(cardfile.InTray(l.member.Tray, towntest.City).Path))
	l.must(os.RemoveAll(stopfile.InTray(l.member.Tray, towntest.City).Path))
	for _, t := range l.tables {
		t.decisions = decisions{keptOut: canaries{}}
		t.hasLostCard = t.kind != poles
	}
}

func (l *life) restore() {
	if l.backup == "" {
		l.backUp()
	}
	for _, t := range l.tables {
		t.inBackup.keptOut = t.inBackup.keptOut.within(t.keptOut) // The others may have had their ticks since.
	}
	l.loseTray()

	l.tell("the tray is restored")
	troubles, err := admin.RestoreTray(l.member, l.backup)
	l.must(err)
	if troubles != nil {
		l.t.Fatal(troubles)
	}
	for _, t := range l.tables {
		t.decisions = t.inBackup
		t.keptOut = maps.Clone(t.keptOut)
	}
}
