package integration_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// pilotLife is a pilot with its officers and readers, and the plain list that judges them.
type pilotLife struct {
	*pilotServer
	test            *testing.T
	draw            *rand.Rand
	officers        map[string]*place
	saved           []string // the cities that the backup has
	savedRecords    int
	reader, monitor *place
	list            []*published
	losses          int
	grown           *growth // nil while it is a pilot
	told            string
}

var pilotEvents = map[string]func(*pilotLife){
	"new city":       func(l *pilotLife) { l.join(fmt.Sprint("nl-town-", len(l.officers))) },
	"backup":         (*pilotLife).save,
	"erasure":        (*pilotLife).erase,
	"correction":     (*pilotLife).correct,
	"lost disk":      func(l *pilotLife) { l.lose(false) },
	"lost machine":   func(l *pilotLife) { l.lose(true) },
	"lost key":       (*pilotLife).loseKey,
	"crossing":       (*pilotLife).cross,
	"planned moving": (*pilotLife).move,
}

func TestPilotOutlivesItsDiskAndItsAddress(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	livePilot(t, 1, "erasure", "new city", "correction", "lost machine", "planned moving", "backup", "lost disk")
}

func TestPilotGrowsAndItsHostOutlivesItsDisk(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	livePilot(t, 2, "lost key", "erasure", "lost disk", "crossing", "new city", "correction", "lost disk", "lost key")
}

func livePilot(t *testing.T, seed uint64, names ...string) {
	l := &pilotLife{pilotServer: newPilot(t), test: t, draw: rand.New(rand.NewPCG(seed, 3)), officers: map[string]*place{}, reader: laptop(t), monitor: laptop(t)}
	l.start()
	l.announce()
	l.join("nl-dorp")
	l.save()
	l.judge()
	for _, name := range names {
		t.Log(name)
		pilotEvents[name](l)
		l.declare(slices.Sorted(maps.Keys(l.officers))[l.draw.IntN(len(l.officers))])
		if l.judge(); !strings.Contains(l.told, l.list[len(l.list)-1].word) {
			t.Fatalf("the monitor misses the newest record:\n%s", l.told)
		}
	}
}

func (l *pilotLife) join(city string) {
	l.officers[city] = laptop(l.test)
	l.admit(city)
	l.declare(city)
}

func (l *pilotLife) admit(city string) {
	out := l.officers[city].useLink(0, l.invite(0, city))
	if l.grown != nil {
		_, number, _ := strings.Cut(out, "aloud:")
		l.grown.admit(strings.Join(strings.Fields(number)[:6], ""))
		l.await("/"+city+"/log/final", "")
	}
	l.point(city)
}

func (l *pilotLife) point(city string) {
	l.officers[city].write("cityproof.yaml", "language: en\ncity: "+city+"\nnode: "+l.url+"/"+city+"\n")
}

func (l *pilotLife) announce() {
	for _, person := range append(slices.Collect(maps.Values(l.officers)), l.reader, l.monitor) {
		person.must(0, cityproof, "use", l.url, "--yes")
	}
	for city := range l.officers {
		l.point(city)
	}
}

func (l *pilotLife) declare(city string) {
	r, o := &published{city: city, word: wordOf(len(l.list))}, l.officers[city]
	out := o.must(0, cityproof, "publish", o.write(r.word+".yaml", notice("Report on "+r.word+".")), "--yes", "--final")
	r.subject, l.list = regexp.MustCompile(`not/\d+`).FindString(out), append(l.list, r)
}

func (l *pilotLife) erase() {
	if r := l.list[l.draw.IntN(len(l.list))]; !r.erased && r.amended.IsZero() {
		l.eraseFirstText(r)
	}
}

func (l *pilotLife) eraseFirstText(r *published) {
	l.officers[r.city].must(0, cityproof, "erase", r.subject, "--revision", "1", "--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.", "--final", "--yes")
	r.erased = true
}

// correct amends the word out of the newest record, and erases the revision that had it.
func (l *pilotLife) correct() {
	r := l.list[len(l.list)-1]
	next, o := &published{city: r.city, subject: r.subject, word: wordOf(len(l.list)), amended: time.Now()}, l.officers[r.city]
	o.must(0, cityproof, "publish", o.write(next.word+".yaml", "amend: "+r.subject+"\nreason: A slip.\nset:\n  text: Report on "+next.word+".\n"), "--yes", "--final")
	l.eraseFirstText(r)
	l.list = append(l.list, next)
}

func (l *pilotLife) save() {
	l.backUp()
	awaitGone(l.t, erasedWords(l.list), filepath.Join(l.home, "saved"))
	l.saved, l.savedRecords = slices.Collect(maps.Keys(l.officers)), len(l.list)
}

// loseKey has the root holders replace the only key of a town's officer.
func (l *pilotLife) loseKey() {
	city := l.list[l.draw.IntN(len(l.list))].city
	o := l.officers[city]
	label := regexp.MustCompile(`officer-\d+`).FindString(o.must(0, cityproof, "alliance", "show", city))
	next := fmt.Sprint("officer-", len(l.list)+1, ".key")
	o.must(0, cityproof, "keygen", next, "--plain")
	args := []string{"member", "change", "--new", next, "--drop", label, "--yes"}
	holders := []string{pilot.KeyFile(l.dir, "root-1"), pilot.KeyFile(l.dir, "root-2")}
	if l.grown != nil {
		holders = l.grown.holders()
	}
	for _, key := range holders {
		args = append(args, "--key", key)
	}
	o.must(0, cityproof, args...)
	o.must(0, "bash", "-c", `mv "$0" "$XDG_CONFIG_HOME/cityproof/publisher.key"`, next)
	l.declare(city)
	for _, r := range l.list { // A receipt by the old key says nothing until the registry has that key's end.
		if r.city == city && !r.erased {
			o.must(0, cityproof, "receipt", "renew", r.word+".receipt", "--wait", "1m")
		}
	}
	l.save()
}

// cross makes the pilot an alliance. It is killed and thawed on the way, and a town publishes while it is sealed.
func (l *pilotLife) cross() {
	if l.grown != nil {
		return
	}
	g, o := l.findPartners(), l.officers["nl-dorp"]
	g.draft(0)
	if l.draw.IntN(2) == 0 {
		l.must(0, cityproofNode, "grow", "--dir", l.dir, "--thaw")
		l.declare("nl-dorp")
		g.draft(0)
	}
	contains(l.test, l.invite(1, "nl-latecomer"), "is sealed")
	meanwhile := &published{city: "nl-dorp", word: wordOf(len(l.list))}
	out := o.must(0, cityproof, "publish", o.write(meanwhile.word+".yaml", notice("Report on "+meanwhile.word+".")), "--yes")
	meanwhile.subject, l.list = regexp.MustCompile(`not/\d+`).FindString(out), append(l.list, meanwhile)
	l.kill()
	l.start()
	g.draft(0)
	g.complete()
	l.grown = g
	contains(l.test, unwrap(l.reader.must(3, cityproof, "audit")), "only you can confirm")
	contains(l.test, l.monitor.must(3, cityproof, "watch", "--once", "--state", "state", "--json"), `"crossing":true`)
	l.reader.must(3, cityproof, "use", l.url, "--yes")
	for _, person := range append(slices.Collect(maps.Values(l.officers)), l.reader, l.monitor) {
		person.must(0, cityproof, "use", l.url, "--fingerprint", g.fingerprint())
	}
	l.save()
}

func (l *pilotLife) move() {
	if l.grown != nil { // A host keeps its address.
		return
	}
	l.stop()
	l.newAddress()
	l.must(0, cityproofNode, "move-pilot", "--dir", l.dir, "--url", l.url)
	l.start()
	l.announce()
	l.save()
}

// loseHost loses a complaint too, which must not be held against the town.
func (l *pilotLife) loseHost() {
	last, ticket := l.list[len(l.list)-1], filepath.Join(l.test.TempDir(), "my.ticket")
	l.reader.must(0, cityproof, "complaint", "send", last.city+"/"+last.subject, "--text", "No sign.", "--out", ticket)
	l.loseDisk()
	l.grown.prepareRecovery()
	l.grown.launch()
	l.await("/"+last.city+"/root.json", "")
	contains(l.test, unwrap(l.officers[last.city].must(3, cityproof, "resend", "--yes")), "log back yet")
	l.grown.submitRecovery(l.grown.signRecovery())
	contains(l.test, unwrap(l.reader.must(3, cityproof, "complaint", "check", ticket)), "send your complaint again")
	l.save()
}

// lose kills the first restores at random, and gives them the receipts of only some officers.
func (l *pilotLife) lose(address bool) {
	if l.grown != nil {
		l.loseHost()
		return
	}
	l.loseDisk()
	var flags []string
	if address {
		l.newAddress()
		flags = []string{"--url", l.url}
	}
	for _, city := range slices.Sorted(slices.Values(l.saved)) {
		if l.draw.IntN(2) == 0 {
			flags = append(flags, "--erasures-from", l.officers[city].dir)
		}
	}
	for wait := 40 * time.Millisecond; ; wait += time.Duration(l.draw.Int64N(int64(wait / 2))) {
		cmd := exec.CommandContext(l.t.Context(), cityproofNode, l.restoring("saved", flags...)...)
		var out strings.Builder
		cmd.Dir, cmd.Env, cmd.Stderr = l.home, append(os.Environ(), "HOME="+l.home), &out
		noError(l.t, cmd.Start())
		kill := time.AfterFunc(wait, func() { _ = cmd.Process.Kill() })
		err := cmd.Wait()
		if kill.Stop(); err == nil || strings.Contains(unwrap(out.String()), "If the restore has finished") {
			break
		} else if cmd.ProcessState.Exited() {
			l.t.Fatalf("a restore after a killed one: %v\n%s", err, &out)
		}
	}
	l.losses++
	l.start()
	if address {
		l.announce()
	}
	l.await("/en/", "restored from a backup")
	if out, _ := l.reader.run(cityproof, "audit"); !strings.Contains(unwrap(out), "restored from a backup") {
		l.t.Fatalf("the reader is not told:\n%s", out)
	}
	for city, o := range l.officers {
		if !slices.Contains(l.saved, city) {
			l.admit(city)
		}
		l.await("/"+city+"/log/final", "")
		o.must(0, cityproof, "resend", "--yes", "--final")
		contains(l.test, o.must(0, cityproof, "resend"), "Nothing to send")
	}
	contains(l.test, unwrap(l.reader.must(0, cityproof, "audit", l.url+"/nl-dorp")), "restored from a backup")
	for _, r := range l.list[l.savedRecords:] {
		if r.erased {
			contains(l.test, l.officers[r.city].must(2, cityproof, "publish", r.word+".yaml", "--yes"), "was erased")
		}
	}
	l.save()
}

func (l *pilotLife) judge() {
	for _, r := range l.list {
		if o := l.officers[r.city]; !r.erased {
			l.await("/en/records/"+r.city+"/"+r.subject, r.word)
			o.must(0, cityproof, "receipt", "renew", r.word+".receipt")
			o.must(0, cityproof, "verify", r.word+".receipt")
		} else if out, _ := o.run(cityproof, "show", r.subject, "--revision", "1"); strings.Contains(out, r.word) {
			l.t.Fatalf("the erased %s of %s shows a text:\n%s", r.subject, r.city, out)
		}
	}
	out := unwrap(l.reader.must(0, cityproof, "audit"))
	if strings.Contains(out, "restored from a backup") != (l.losses > 0) {
		l.t.Fatalf("after %d losses, the audit says:\n%s", l.losses, out)
	}
	l.told += l.monitor.must(0, cityproof, "watch", "--once", "--state", "state", "--json")
	if n := strings.Count(l.told, `"loss":`); n != l.losses {
		l.t.Fatalf("the monitor has told %d of %d losses:\n%s", n, l.losses, l.told)
	}
	kept := []string{l.dir, l.monitor.dir}
	if l.grown != nil {
		for _, partner := range l.grown.partners {
			kept = append(kept, partner.dir)
		}
	}
	awaitGone(l.t, erasedWords(l.list), kept...)
	if proofs, _ := filepath.Glob(filepath.Join(l.reader.dir, "*.evidence")); proofs != nil {
		l.t.Fatalf("a second history: %s", proofs)
	}
}
