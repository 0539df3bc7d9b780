package integration_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
)

// events are what befalls an alliance. Each begins and ends with four running witnesses and a running
// registry, and does only what the manual says.
var events = map[string]func(*life){
	"restart":          (*life).restart,
	"wrong clocks":     (*life).wrongClocks,
	"one survivor":     (*life).oneSurvivor,
	"new witness":      (*life).newWitness,
	"new founders":     (*life).newFounders,
	"lost witnesses":   (*life).lostWitnesses,
	"lost disk":        (*life).lostDisk,
	"lost key":         (*life).lostKey,
	"move":             (*life).moveLog,
	"amendment":        (*life).amend,
	"erasure":          func(l *life) { l.erase(l.publish(l.pick(l.running()))) },
	"registry is down": (*life).registryIsDown,
	"handover":         func(l *life) { l.handOver(l.enrol(1, "--registry")[0]) },
	"leaving":          (*life).leave,
}

// without runs f while some nodes are off.
func (l *life) without(off []*member, f func()) {
	for _, m := range off {
		m.kill()
	}
	f()
	l.boot(off...)
}

// boot starts nodes. One that keeps no registry any more, or not yet, is never ready.
func (l *life) boot(nodes ...*member) {
	for _, m := range nodes {
		m.kill()
		m.launch()
	}
	for _, m := range nodes {
		l.awaitRunning(m)
	}
}

func (l *life) awaitRunning(m *member) {
	until(l.t, m.id+" runs", func() bool { _, code, _ := m.get(m, "/log/checkpoint"); return code == http.StatusOK })
}

func (l *life) restart() { l.boot(l.running()...) }

// retire switches nodes off for good.
func (l *life) retire(nodes ...*member) {
	for _, m := range nodes {
		m.kill()
		l.gone = append(l.gone, m.id)
	}
}

// newcomers makes nodes and their requests to join. Only the first gets the flags.
func (l *life) newcomers(n int, flags ...string) (out []*member) {
	for range n {
		name := fmt.Sprintf("town-%02d", len(l.all))
		out, flags = append(out, l.newMember("xx-"+name, name+".example", flags...)), nil
	}
	return out
}

func (l *life) enrol(n int, flags ...string) []*member {
	all := l.newcomers(n, flags...)
	for _, m := range all {
		m.takesRoot()
	}
	l.boot(all...)
	l.admit(all...)
	l.runMonitor(all[n-1].id)
	return all
}

func asWitnesses(all ...*member) (flags []string) {
	for _, m := range all {
		flags = append(flags, "--witness", m.id)
	}
	return flags
}

// Two witnesses each run a year ahead while the other is off. Then a log is anchored that needs both.
func (l *life) wrongClocks() {
	w := l.witnesses()
	noError(l.t, app.SetClock(l.file("wrong"), l.ahead+365*24*time.Hour))
	for _, m := range w[:2] {
		l.without(w[:2], func() {
			right := m.flags
			m.flags = []string{"--clock", l.file("wrong")}
			l.boot(m)
			m.flags = right
			until(l.t, m.id+" is asked to sign", func() bool {
				code, answer := m.cosigns(w[2])
				return code == http.StatusOK || code == http.StatusNotFound || strings.Contains(answer, "clock")
			})
		})
	}
	l.without(w[3:], func() {
		before := w[2].head("/log/checkpoint").Size
		l.publish(w[2])
		l.boot(w[2]) // A start dates what is new.
		until(l.t, "the log has an anchor", func() bool { return w[2].final().Size > before+1 })
		l.denyAbsence(l.publish(w[2]))
	})
}

// All nodes go off, and one comes back alone. Another has its kept heads damaged meanwhile.
func (l *life) oneSurvivor() {
	l.settle()
	all, survivor := l.running(), l.pick(l.running())
	damaged := l.pick(slices.DeleteFunc(l.running(), func(m *member) bool { return m == survivor }))
	l.without(all, func() {
		l.boot(survivor)
		l.proveAllAt(survivor)
		out, code := l.as("reader", "archive", filepath.Join(l.t.TempDir(), "last"), "--lang", "en")
		if contains(l.t, out, fmt.Sprint("logs ", len(l.all)), "the last final head that a node has kept"); code != 3 {
			l.t.Fatalf("an archive without a quorum exits with %d", code)
		}
		files, _ := filepath.Glob(damaged.file("node/state/root/*.final"))
		for _, file := range files {
			noError(l.t, rotByte(file))
		}
		survivor.kill()
		l.boot(damaged)
		if _, code, _ := damaged.get(damaged, "/last-"+client.FinalPath(survivor.origin())); code != http.StatusNotFound {
			l.t.Fatalf("a damaged final head is answered with %d", code)
		}
		damaged.logged("last final head is damaged")
	})
}

// newWitness replaces one. It stays a member as long as that keeps the alliance small.
func (l *life) newWitness() {
	w := l.witnesses()
	l.change(asWitnesses(append(w[1:], l.enrol(1)...)...)...)
	if len(l.running()) > 5 {
		l.retire(w[0])
	}
}

func (l *life) handOver(to *member) {
	former := l.keeper
	l.keeper = to
	l.change("--registry-config", to.config())
	if l.version().Witness(former.id) == nil {
		l.retire(former)
	}
}

// Every witness is replaced, and the secretariat hands over. Of the former nodes only the first city's
// comes back, which was off all that time.
func (l *life) newFounders() {
	former, next := l.running(), l.enrol(4, "--registry")
	l.settle()
	sleepers := slices.DeleteFunc(slices.Clone(former), func(m *member) bool { return m.id != city })
	l.without(sleepers, func() {
		l.change(asWitnesses(next...)...)
		l.handOver(next[0])
		l.retire(slices.DeleteFunc(former, func(m *member) bool { return m.id == city })...)
	})
}

// Two witnesses vanish, so that nobody can be admitted, and newcomers take their places.
func (l *life) lostWitnesses() {
	l.settle()
	w := l.witnesses()
	l.retire(w[:2]...)
	next := l.newcomers(2)
	l.nextRoot(append(asWitnesses(w[2:]...), "--heads", "--witness", next[0].request(), "--witness", next[1].request())...)
	for _, m := range next {
		m.takesRoot()
	}
	l.boot(next...)
	l.as("clerk", "alliance", "submit", l.root) // The registry may have it from the witnesses already.
	l.admit(next...)
}

func (l *life) lostDisk() {
	m := l.witnesses()[0]
	clock := m.flags
	m.killFinal()
	m.flags = append(m.flags, clock...)
	m.loses("data", "state", "mirror")
	m.takesRoot()
	l.boot(m)
	m.flags = clock
	m.awaitFinal()
	l.rekey(m)
}

// rekey gives a witness new keys.
func (l *life) rekey(m *member) {
	m.newWitnessKeys()
	l.nextRoot("--update", m.id)
	l.must(0, "alliance", "submit", l.root)
	l.boot(m)
}

func (m *member) officerLabel() string {
	return regexp.MustCompile(`officer (\S+), key`).FindStringSubmatch(m.standing())[1]
}

func (l *life) lostKey() {
	m, label := l.pick(l.running()), fmt.Sprint("officer-", len(l.list))
	old := m.officerLabel()
	m.must(0, cityproof, "keygen", m.file(label+".key"), "--label", label, "--plain")
	m.own(0, "member", "change", "--new", m.file(label+".key"), "--drop", old)
	noError(l.t, os.Rename(m.file(label+".key"), m.file("officer.key")))
	until(l.t, "the lost key has its end", func() bool { return !strings.Contains(m.standing(), "not yet recorded") })
}

func (l *life) moveLog() {
	m := l.witnesses()[0]
	l.save(l.publish(m), "receipt", "record")
	m.killFinal()
	l.move(m)
}

// move has a log whose node is off go on at a new node, which it returns. end are the flags that name its end, if any.
func (l *life) move(m *member, end ...string) *member {
	next, request := m.askToMove(fmt.Sprint("moved", l.n.Add(1)), end...)
	copyAll(l.t, m.file("recovery.key"), next.file("recovery.key"))
	if list := ".cityproof-stop-list-" + m.id; l.hasErased(m) { // The officer keeps her copy, which refills the new tray.
		copyAll(l.t, m.file(list), next.file(list))
	}
	args := []string{"move", request}
	if len(end) > 0 {
		args = append(args, "--accept-end")
	}
	l.holders(0, args...)
	next.startMoved()
	l.all[slices.Index(l.all, m)] = next
	l.change("--update", next.id)
	return next
}

func (l *life) amend() {
	m := l.pick(l.running())
	p := l.publish(m)
	l.save(p, "last-word")
	l.runMonitor()
	l.send(m, p.word+"-2", "amend: "+p.word+"\nreason: It takes longer.\nset:\n  due_on: "+l.now().AddDate(4, 0, 0).Format(time.DateOnly)+"\n")
	p.amended = l.now()
}

func (l *life) member(id string) *member {
	return l.all[slices.IndexFunc(l.all, func(m *member) bool { return m.id == id })]
}

func (l *life) erasing(p *published) []string {
	m := l.member(p.city)
	return append([]string{"erase", p.subject, "--ground", "court_order", "--authority", "The court", "--reason", "It had to go.", "--final", "--dir", l.dir}, l.office(m)...)
}

// erase calls meanwhile once the notice is final, and lets the days pass for which mirrors keep the text.
func (l *life) erase(p *published, meanwhile ...func()) {
	l.save(p, "record")
	l.settle()
	l.retry("clerk", l.erasing(p)...)
	p.erased = true
	for _, f := range meanwhile {
		f()
	}
	l.outlastCopies()
}

// outlastCopies lets the days pass for which mirrors keep an erased text.
func (l *life) outlastCopies() {
	for _, days := range []time.Duration{2, 15} {
		l.pass(days * 24 * time.Hour)
		time.Sleep(3 * l.poll) // Each mirror must poll at that time, and shows nothing of it.
	}
}

func (l *life) registryIsDown() {
	l.without([]*member{l.keeper}, func() {
		l.restart()
		l.publish(l.pick(l.running()))
		l.judge()
	})
}

// A city leaves, and then must erase a text.
func (l *life) leave() {
	m := l.enrol(1)[0]
	l.save(l.publish(m), "record")
	p := l.publish(m)
	leave := func() {
		contains(l.t, m.own(0, "member", "leave", "--reason", "Merged."), "can't erase")
		m.says("the city has left the alliance")
	}
	leave()
	out, _ := l.as("clerk", l.erasing(p)...)
	contains(l.t, out, "cityproof alliance restore")
	l.holders(0, "restore", m.id)
	m.awaitReady()
	l.erase(p, leave, func() { l.retire(m) })
	contains(l.t, l.retry("clerk", "audit", "--root", l.root), m.id+" (has left)")
}
