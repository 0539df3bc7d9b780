package integration_test

import (
	"bytes"
	crand "crypto/rand"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/traces"
)

var (
	lifeSeeds  = flag.String("lives", "1,2,3", "the seeds of TestLives, or a duration in which to try new ones")
	lifeEvents = flag.String("life-events", "", "the events of each life, in place of drawn ones")
)

// The events that are hardest on proofs, and the ending.
func TestShortLife(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	live(t, 1, "wrong clocks", "one survivor", "new founders")
}

// An alliance of real nodes goes through ten years, and then ends. A pilot loses disks and addresses.
// A seed fixes the events and whom they befall, but not the timing of the processes.
func TestLives(t *testing.T) {
	testenv.Deep(t)
	run := func(seed uint64) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { live(t, seed, drawEvents(t, seed, events)...) })
		t.Run(fmt.Sprint("pilot-", seed), func(t *testing.T) { livePilot(t, seed, drawEvents(t, seed, pilotEvents)...) })
	}
	if span, err := time.ParseDuration(*lifeSeeds); err == nil {
		for begun := time.Now(); time.Since(begun) < span; {
			run(rand.Uint64N(1_000_000))
		}
		return
	}
	for text := range strings.SplitSeq(*lifeSeeds, ",") {
		seed, err := strconv.ParseUint(text, 10, 64)
		noError(t, err)
		run(seed)
	}
}

func drawEvents[Event any](t *testing.T, seed uint64, from map[string]Event) (drawn []string) {
	const eventsInALife = 8
	names, draw := slices.Sorted(maps.Keys(from)), rand.New(rand.NewPCG(seed, 1))
	for range eventsInALife {
		drawn = append(drawn, names[draw.IntN(len(names))])
	}
	if *lifeEvents != "" {
		if drawn = strings.Split(*lifeEvents, ","); !slices.Contains(names, drawn[0]) {
			t.Skipf("the events of this life are %q", names)
		}
	}
	return drawn
}

// life is an alliance with a clock, its readers, and the plain list that judges them.
type life struct {
	*alliance
	draw      *rand.Rand
	ahead     time.Duration
	poll      time.Duration // how often its nodes ask each other
	firstRoot string
	keeper    *member  // whose node has the registry
	gone      []string // the ids of those whose nodes are off for good

	list   []*published
	proofs []*savedProof
	told   string // all that the monitor has printed
}

// published is a final record. Its word stands in no other.
type published struct {
	city, subject, word string
	index               uint64
	from, final         time.Time // before it was sent, and after it was final
	erased              bool
	amended             time.Time // when a second revision was final, or zero
}

// timers say how often nodes ask each other for news.
type timers struct{ poll, gossip time.Duration }

var (
	defaultTimers = timers{10 * time.Second, 10 * time.Second}
	shortTimers   = timers{time.Second, 2 * time.Second} // for real processes, whose waits take real time
)

// newLife founds an alliance of four, and gives its readers the first root.json.
func newLife(t *testing.T, seed uint64) *life { return newTimedLife(t, seed, shortTimers) }

func newTimedLife(t *testing.T, seed uint64, every timers) *life {
	settings := fmt.Sprintf("%s  poll: %v\n  gossip: %v\n", unhurried, every.poll, every.gossip)
	l := &life{alliance: onThisMachine(t, settings), poll: every.poll, draw: rand.New(rand.NewPCG(seed, 2))}
	noError(t, app.SetClock(l.file("clock"), 0))
	l.now = func() time.Time { return time.Now().Add(l.ahead) }
	house := l.house
	l.house = func(m *member) {
		house(m)
		m.flags = []string{"--clock", l.file("clock")}
	}
	l.found(3)
	l.begin()
	l.firstRoot, l.keeper = l.root, l.all[0]
	for _, person := range []string{"reader", "sleeper"} {
		l.retry(person, "use", l.keeper.url, "--yes")
	}
	l.retry("monitor", l.watching()...)
	return l
}

func live(t *testing.T, seed uint64, names ...string) {
	l := newLife(t, seed)
	l.goThrough(events, names)
	l.end()
}

// goThrough spreads some events over ten years, and has the readers judged after each.
func (l *life) goThrough(events map[string]func(*life), names []string) {
	t := l.t
	first := l.publish(l.all[1])
	l.pass(24 * time.Hour)
	l.save(first, l.proofKinds()...)
	copyAll(t, l.proofs[1].file, l.file("sleeper.html"))
	for _, name := range names {
		l.pass(10 * 365 * 24 * time.Hour / time.Duration(len(names)))
		kinds := l.proofKinds()
		l.save(l.publish(l.pick(l.running())), kinds[l.draw.IntN(len(kinds))])
		l.runMonitor()
		begun := time.Now()
		t.Logf("%s: %s", l.now().UTC().Format(time.DateOnly), name)
		events[name](l)
		l.settle()
		l.publish(l.pick(l.running()))
		l.judge()
		for _, m := range l.running() {
			awaitGone(t, erasedWords(l.list), m.file("node"))
		}
		awaitGone(t, erasedWords(l.list), l.file("watched"))
		t.Logf("that took %v", time.Since(begun).Round(time.Second))
	}
}

// as runs cityproof in this process, with a person's own home and the alliance's clock.
func (a *alliance) as(person string, args ...string) (string, int) {
	return a.asOn(a.visitor, person, args...)
}

// asOn runs a person's command on the given machine, if that is one in memory.
func (a *alliance) asOn(h machine, person string, args ...string) (string, int) {
	var out bytes.Buffer
	command := &app.App{
		In: strings.NewReader(""), Out: &out, Err: &out, Rand: crand.Reader, Now: a.now, Network: networkOf(h),
		Getenv: func(name string) string { return map[string]string{"HOME": a.file(person)}[name] },
	}
	defer command.Nodes.Close()
	code := cli.Main(a.t.Context(), command, args)
	return out.String(), code
}

// eventually fails with the last complaint, unless there is none in time.
func (l *life) eventually(complaint func() string) {
	l.t.Helper()
	for begun := time.Now(); ; time.Sleep(300*time.Millisecond + time.Since(begun)/4) {
		what := complaint()
		if what == "" {
			return
		}
		if time.Since(begun) > 2*patience {
			l.t.Fatal(what)
		}
	}
}

// retry runs a command until it can tell, and wants it to succeed.
func (l *life) retry(person string, args ...string) (out string) {
	l.t.Helper()
	l.eventually(func() string {
		if i := slices.Index(args, "--out"); i >= 0 {
			noError(l.t, os.RemoveAll(args[i+1]))
		}
		var code int
		if out, code = l.as(person, args...); code == 0 {
			return ""
		}
		complaint := fmt.Sprintf("%s runs %q: exit code %d\n%s", person, args, code, out)
		if code != 3 {
			l.t.Fatal(complaint)
		}
		return complaint
	})
	return out
}

func (l *life) pick(from []*member) *member { return from[l.draw.IntN(len(from))] }

func (l *life) running() []*member {
	return slices.DeleteFunc(slices.Clone(l.all), func(m *member) bool { return m.run == nil })
}

func (l *life) version() *root.Root {
	v, err := root.Parse(read(l.t, l.root))
	noError(l.t, err)
	return v
}

// witnesses returns them in a random order, but the registry's node last.
func (l *life) witnesses() []*member {
	v := l.version()
	all := slices.DeleteFunc(l.running(), func(m *member) bool { return v.Witness(m.id) == nil || m == l.keeper })
	l.draw.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	if v.Witness(l.keeper.id) != nil {
		all = append(all, l.keeper)
	}
	return all
}

// pass lets time go by. Every log gets an anchor, and the holders renew root.json if that is due.
func (l *life) pass(d time.Duration) {
	l.ahead += d
	if clock := l.now().UTC(); clock.Hour() == 23 { // No midnight may fall between a record and the question about its day.
		l.ahead += time.Hour
	}
	before, registry := l.sizes(), l.keeper.head("/registry/log/checkpoint").Size
	noError(l.t, app.SetClock(l.file("clock"), l.ahead))
	for _, m := range l.running() {
		noError(l.t, m.run.signal(syscall.SIGHUP)) // Timers don't see the clock.
	}
	for i, m := range l.all {
		until(l.t, m.id+" has a new anchor", func() bool { return m.run == nil || m.final().Size > before[i] })
	}
	until(l.t, "the registry has a new anchor", func() bool { return l.keeper.head("/registry/log/final").Size > registry })
	if v := l.version(); v.ExpiredAt(l.now().Add(root.RenewBefore)) {
		l.runMonitor(fmt.Sprintf("version %d of root.json expire", v.Version))
		l.change()
	}
}

// change makes the next root.json, and waits until it is in force.
func (l *life) change(args ...string) {
	l.nextRoot(args...)
	l.must(0, "alliance", "submit", l.root)
	l.settle()
}

// settle waits until each running node keeps a final head of every log by the newest witnesses, with
// all records of the list. Before that, the manual lets nobody switch off.
func (l *life) settle() {
	l.t.Helper()
	v := l.version()
	for _, at := range l.running() {
		for _, of := range l.all {
			l.eventually(func() string {
				b, _, _ := at.get(at, "/last-"+client.FinalPath(of.origin()))
				f, err := client.ParseFinal(b)
				var head *client.VerifiedFinal
				if err == nil {
					head, err = f.Verify(v)
				}
				if err != nil || slices.ContainsFunc(l.list, func(p *published) bool { return p.city == of.id && p.index >= head.Head.Size }) {
					return fmt.Sprintf("%s keeps no final head with all records of %s: %v", at.id, of.id, err)
				}
				return ""
			})
		}
	}
}

func wordOf(n int) string { return traces.Word(n) }

// publish has a member declare a pledge with the next word.
func (l *life) publish(m *member) *published {
	l.t.Helper()
	p := &published{city: m.id, word: wordOf(len(l.list)), from: l.now()}
	file := l.send(m, p.word, l.pledgeText(p.word))
	found, _, _ := l.verdicts("clerk", file, "--root", l.root)
	p.subject, p.index, p.final = found[0].Subject, found[0].Index, l.now()
	l.list = append(l.list, p)
	return p
}

func (l *life) pledgeText(word string) string {
	return "pledge: pledge\nnickname: " + word + "\ntext: The town reviews its " + word + ".\ndue: " + l.now().AddDate(3, 0, 0).Format(time.DateOnly) + "\nconsequence: none\n"
}

// send publishes a text, and returns its final receipt.
func (l *life) send(m *member, name, text string) string {
	l.t.Helper()
	file := l.file(name + ".yaml")
	noError(l.t, os.WriteFile(file, []byte(text), 0o600))
	l.retry("clerk", append([]string{"publish", file}, l.office(m)...)...)
	l.retry("clerk", "receipt", "renew", l.file(name+".receipt"), "--node", m.url, "--root", l.root, "--wait", "20s")
	return l.file(name + ".receipt")
}

// office returns the flags with which a member's officer signs.
func (l *life) office(m *member) []string {
	noError(l.t, os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600))
	return []string{"--workspace", m.file("cityproof.yaml"), "--node", m.url, "--root", l.root, "--key", m.file("officer.key"), "--yes"}
}

// end archives the alliance and switches it off. Years later, the readers have only that folder.
func (l *life) end() {
	archive, last := l.file("archive"), l.version()
	l.settle()
	l.retry("clerk", "audit", "--root", l.root)
	l.must(0, "archive", archive, "--lang", "en", "--root", l.root)
	for _, m := range l.all {
		m.kill()
	}
	l.ahead += 3 * 365 * 24 * time.Hour
	l.runMonitor(last.Expiry(l.now()))
	for _, p := range l.list {
		for _, command := range []string{"show", "history"} {
			out, _ := l.as("reader", command, p.city+"/"+p.subject, "--node", archive)
			contains(l.t, out, map[bool]string{false: p.word, true: "body is erased"}[p.erased])
		}
	}
	for _, s := range l.proofs {
		l.judgeProof(s, "--node", archive)
	}
	out, _ := l.as("sleeper", "receipt", "renew", l.file("sleeper.html"), "--node", archive)
	contains(l.t, out, "Renewed", "sleeper.old-1.html")
	out = l.wants(l.visitor, 0, cityproofVerify, l.file("sleeper.html"), "--root", l.file("sleeper/.config/cityproof/root.json"))
	contains(l.t, out, last.ID.String(), "Proved by", "TRUE: ")
	if first := l.proofs[1]; !l.isFrozen(first.about.city) {
		contains(l.t, out, "Witnesses had seen it by "+first.dated.Format(time.RFC3339))
	}
}

// isFrozen reports whether a city's node is off for good. No later witnesses anchor its log.
func (l *life) isFrozen(city string) bool { return slices.Contains(l.gone, city) }
