package integration_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
	"github.com/cityproof/cityproof/internal/testkit/traces"
)

// personalData are the flags of erase for a name.
var personalData = []string{"--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.", "--with-notices", "--final", "--yes"}

// awaitGone waits until no file in some folders has any of the words. An index purges its free space once a minute.
func awaitGone(t testing.TB, words []string, dirs ...string) {
	t.Helper()
	deadline := time.Now().Add(3 * patience)
	for _, dir := range dirs {
		for left := traces.InFolder(t, dir, words...); left != nil; left = traces.InFolder(t, dir, words...) {
			if time.Now().After(deadline) {
				t.Fatalf("one of the erased words %q is still in %q", words, left)
			}
			time.Sleep(time.Second)
		}
	}
}

func erasedWords(list []*published) (words []string) {
	for _, p := range list {
		if p.erased {
			words = append(words, p.word)
		}
	}
	return words
}

// servesAt returns the addresses of a site, and of its copy of a town's log, that give any of the words.
func (p *pilotServer) servesAt(town string, words []string, more ...string) []string {
	copied := client.MirrorURL("", strings.TrimPrefix(town, "http://")+"/log")
	note, _ := p.get(copied + "/checkpoint")
	paths := []string{"/en/", "/register.sqlite", "/sitemap.xml", copied + "/bodies/bundle/000.p/" + strings.Fields(note)[1]}
	for _, path := range more {
		paths = append(paths, copied+path)
	}
	return traces.OnSite(p.t, p.url, paths, words...)
}

// Only the places that docs/security/erasure.md lists may keep a name. Here that is the officer's own folder.
func TestT36ErasedNameIsInNothingThatIsKeptServedOrSent(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, officer, monitor, mail := newPilot(t), laptop(t), laptop(t), inbox.Start(t)
	p.start()
	town := p.url + "/nl-dorp"
	officer.useLink(0, p.invite(0, "nl-dorp"))
	officer.write("cityproof.yaml", "language: en\ncountry: NL\ncity: nl-dorp\nnode: "+town+"\n")
	p.awaitFinal("nl-dorp")
	f := p.follow("nl-library")
	watch := []string{"watch", "--once", "--state", "state", "--root", p.root, "--mail", "news@paper.example", "--mail-server", mail.Address}
	monitor.must(0, cityproof, watch...)

	var words []string
	word := func() string { words = append(words, traces.Word(len(words))); return words[len(words)-1] }
	report := "A report on " + word()
	officer.write("report.txt", report)
	for i, text := range []string{
		strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: [{label: Quay}]\nparties:", 1),
		fmt.Sprintf("amend: dep/1\nreason: Asked by %s.\nset:\n  name: Cameras of %s\n  summary: For %s.\n  sites[1].label: At %s\n  parties[1].name: Firm %s\n", word(), word(), word(), word(), word()),
		"amend: use/1\nreason: A slip.\nset:\n  name: Pictures of " + word() + "\n",
		"pledge: pledge\nnickname: promise\ntext: We visit " + word() + ".\ndue: 2099-01-01\nattachments: [report.txt]\nconsequence: none\n",
		notice("Report on "+word()+".") + "nickname: news\n",
	} {
		officer.must(0, cityproof, "publish", officer.write(fmt.Sprint(i, ".yaml"), text), "--yes", "--final")
	}
	f.await("/en/records?q="+words[len(words)-1], "Report on")
	p.backUp()
	mail.Down.Store(true)
	monitor.must(3, cityproof, watch...)
	kept, file := []string{p.home, f.home, monitor.dir}, fmt.Sprintf("/attachments/%x", sha256.Sum256([]byte(report)))
	for _, w := range words {
		if traces.InFolder(t, f.home, w) == nil {
			t.Fatalf("the search misses %s before it is erased", w)
		}
	}
	for _, site := range []*pilotServer{p, f.pilotServer} { // This also fills their caches.
		if at := site.servesAt(town, words, file); len(at) < 20 {
			t.Fatalf("before the erasure, only these addresses have the words: %q", at)
		}
	}

	f.stop()
	for _, subject := range []string{"dep/1", "use/1", "com/1", "news"} {
		officer.must(0, cityproof, append([]string{"erase", subject}, personalData...)...)
	}
	ask := func(want int) {
		until(t, fmt.Sprint("erasures exits with ", want), func() bool { _, code := officer.run(cityproof, "erasures", "--copy", f.url); return code == want })
	}
	ask(3)
	f.start()
	ask(0)
	p.backUp()
	mail.Down.Store(false)
	told := monitor.must(0, cityproof, watch...)
	for range strings.Count(told, "\n") + len(words)/2 { // Those that have waited come first.
		told += mail.Next(t)
	}
	if contains(t, told, "the words are left out"); traces.In([]byte(told), words...) {
		t.Errorf("the monitor has passed an erased word on:\n%s", told)
	}
	awaitGone(t, words, kept...)
	if at := slices.Concat(p.servesAt(town, words, file), f.servesAt(town, words, file)); at != nil {
		t.Errorf("an erased word is served at %q", at)
	}

	out := officer.must(0, cityproof, "erase", "dep/1", "--revision", "1", "--ground", "legal_duty", "--authority", "The law", "--reason", "It must go.", "--final", "--yes")
	contains(t, out, "serve it until")
	contains(t, officer.must(1, cityproof, "erasures"), "STILL SERVES IT", "copies serve it until")
	contains(t, officer.must(0, cityproof, "audit", "--root", p.root), "still served by a copy")
	officer.must(0, cityproof, append([]string{"erase", "dep/1", "--revision", "1", "--again"}, personalData...)...)
	ask(0)
}

func TestT36PilotObeysATownThatHasLeftIt(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p, reader, words := newPilot(t), laptop(t), []string{traces.Word("left")}
	p.start()
	c := p.addCity("nl-dorp")
	monitor, mail := laptop(t), inbox.Start(t)
	watch := []string{"watch", "--once", "--state", "state", "--root", p.root, "--mail", "news@paper.example", "--mail-server", mail.Address}
	monitor.must(0, cityproof, watch...)
	p.publish(0, c, words[0])
	mail.Down.Store(true)
	contains(t, monitor.must(3, cityproof, watch...), words[0])
	early := p.follow("nl-library")
	early.await("/en/records/nl-dorp/not/1", words[0])

	a, ports := newAlliance(t, 3), freePorts(t, 2)
	out := p.must(0, cityproofNode, "leave-pilot", c.id, "--dir", p.dir, "--join", a.all[0].url, "--yes",
		"--http-port", strings.Split(ports[0], ":")[1], "--grpc-port", strings.Split(ports[1], ":")[1])
	noError(t, os.RemoveAll(filepath.Join(p.dir, "archives"))) // It keeps the text.
	m := &member{machine: here{}, a: a, id: c.id, dir: c.dir, url: c.url, client: http.DefaultClient}
	noError(t, os.Symlink(filepath.Join(p.dir, "cities", c.id), m.file("node")))
	t.Cleanup(m.end)
	m.start()
	p.must(0, cityproof, "join-request", regexp.MustCompile(`http\S+/#\w+`).FindString(out), "--name", "Dorp", "--key", c.key, "--key", m.file("recovery.key"), "--out", m.request())
	a.admit(m)
	p.backUp()
	contains(t, reader.must(0, cityproof, "search", "--root", p.root), words[0])
	monitor.must(3, cityproof, watch...) // It reads the town's log to its end.

	office := []string{"--workspace", m.file("cityproof.yaml"), "--root", a.root}
	p.must(0, cityproof, slices.Concat([]string{"erase", "not/1", "--key", c.key}, office, personalData)...)
	isObeyed := func(site *pilotServer) {
		t.Helper()
		site.await("/en/erased", "It names a person.")
		site.await("/en/records/nl-dorp/not/1", c.url+"/en/records/nl-dorp/not/2")
		contains(t, unwrap(reader.must(0, cityproof, "audit", "--root", p.root, "--from", site.url)), "after it left the pilot, at "+c.url)
		awaitGone(t, words, site.dir)
	}
	isObeyed(p)
	isObeyed(early.pilotServer)
	mail.Down.Store(false)
	monitor.must(0, cityproof, watch...)
	for told := ""; !strings.Contains(told, "the words are left out"); {
		told = mail.Next(t)
		if traces.In([]byte(told), words...) {
			t.Fatalf("the monitor has passed an erased word on:\n%s", told)
		}
	}
	awaitGone(t, words, monitor.dir)
	until(t, "no node serves it", func() bool {
		out, code := reader.run(cityproof, append([]string{"erasures", "--json"}, office...)...)
		return code == 0 && strings.Contains(out, `"`+p.url+`"`)
	})
	if at := p.servesAt(c.url, words); at != nil {
		t.Errorf("the pilot serves the word at %q", at)
	}

	// The reason outlasts the town's node, and reaches whatever is made of the pilot.
	m.kill()
	isObeyed(p.follow("nl-paper").pilotServer)
	reader.must(0, cityproof, "archive", "archive", "--lang", "en", "--root", p.root)
	reader.must(0, cityproof, "audit", "--root", p.root, "--from", "archive")
	p.backUp()
	awaitGone(t, words, reader.dir, filepath.Join(p.home, "saved"))
	p.loseDisk()
	p.must(0, cityproofNode, p.restoring("saved")...)
	p.start()
	isObeyed(p)
}
