package desk_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// mayOpen decides for each route who of a city may open it behind a gate.
var mayOpen = map[string]string{
	"nobody": `/close /try /admit /checks /checks/{city} /scores /late /late/{city} /letters /policies /round /round/remind/{year}/{city} /round/report/{year}`,
	"officers": `/start /complaints /waiting /lost /files /people /erasures /stoplist /reveal/{kind}/{number} /erase/{kind}/{number}
		/erase/column/{id}`,
	"all": `/ /{$} /records /language/{tag} /undeclared /from /report/{year} /bring /filings /filings/{kind} /columns /columns/places /columns/rows /complete
		/update /update/forget /ticks /new/{case} /change/{kind}/{number} /findings /findings/{city}/fin/{number} /drafts/{name} /drafts/{name}/ask/{page}
		/drafts/{name}/table /drafts/{name}/check /drafts/{name}/places /drafts/{name}/done /drafts/{name}/file /drafts/{name}/workbook
		/drafts/{name}/workbook/{id} /drafts/{name}/discard /drafts/{name}/withdraw /drafts/{name}/withhold /drafts/{name}/imported /drafts/{name}/suspend
		/others/assessed /others/unlisted /help /help/{topic...} /progress
		/static/{name} /map.pmtiles /tiles/{z}/{x}/{y} ` + streetmap.Prefix() + "{name}",
}

// servedOffice is nl-dorp, beside another city.
type servedOffice struct {
	*servedPilot
	officer, colleague, neighbour *tab
	own, spare, neighbours        string // the codes of the first sheets
}

const dorp = "/nl-dorp/"

// Each part goes on from the one before.
func TestServedOffice(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	g := &servedOffice{servedPilot: servePilot(t)}
	neighbour, sheets := g.join("nl-zee")
	g.neighbour, g.neighbours = neighbour, sheets[0]
	officer, codes := g.join("nl-dorp")
	g.officer, g.colleague, g.own, g.spare = officer, g.add(officer, "colleague@dorp.example"), codes[0], codes[1]
	_ = t.Run("a table and a colleague's draft are published", g.publishes) &&
		t.Run("every route is guarded", g.guardsRoutes) &&
		t.Run("no path or address of a user is followed", g.staysInside) &&
		t.Run("files are found, deleted and set", g.managesFiles) &&
		t.Run("drafts outlive a desk and a disk", g.survives) &&
		t.Run("a successor takes the keys home", g.handsOver)
}

func (g *servedOffice) isTrue(t *testing.T) {
	t.Helper()
	var last ran
	eventually(t, "a verdict", func() bool { last = run(t, "audit", "--root", pilot.RootFile(g.pilot)); return last.code != 3 })
	last.exit(t, 0)
}

func (g *servedOffice) publishes(t *testing.T) {
	const table = "council-article-30.xlsx"
	b := g.officer.by(t).visit(dorp+"bring").attach(say("desk.upload"), table, string(read(t, "testdata/"+table)))
	b.press("Continue").press("Continue").typePassphrase(passphrase).sign()
	if !bytes.Contains(read(t, g.dir+"/cities/nl-dorp/workspace/council-article-30.receipt"), []byte(`"Town nl-dorp"`)) {
		t.Error("the accountable body lacks the name under which the city joined")
	}
	draft := g.colleague.by(t).draftPromise(dorp, "We count the herons.").shows(say("served.colleague")).lacks(say("desk.sign.button"))
	b.awaits("/", "Finished drafts: 1")
	signing := b.visit(draft.url.Path).typePassphrase(passphrase)
	draft.load(signing.pressing(say("desk.sign.button"))).shows(say("served.colleague"))
	signing.sign().awaits("/", "Finished drafts: 0")
	newTab(t).awaits(g.node+"/en/records/nl-dorp/com/1", say("served.record")).visit("/en/cities/nl-dorp").shows(say("served.city")).
		visit("/en/cities/xx-secretariat").lacks(say("served.city"))
	g.isTrue(t)
	if keys, _ := filepath.Glob(g.dir + "/cities/nl-dorp/homes/*/.config/cityproof/*.key*"); len(keys) != 1 || !signingkey.IsEncrypted(keys[0]) {
		t.Errorf("the server keeps the keys %q, want only the officer's, encrypted", keys)
	}
	run(t, "desks", "link", "xx-secretariat", "a@b.example", "--officer", "--dir", g.dir).exit(t, 1, "never served")
}

func (g *servedOffice) guardsRoutes(t *testing.T) {
	removed := g.add(g.officer.by(t), "gone@dorp.example").shows("My desk")
	running := len(g.desks())
	if g.officer.by(t).visit(dorp + "people").press("Remove: gone@"); len(g.desks()) != running-1 {
		t.Error("the removed person's desk still runs")
	}
	disguised := browser(t)
	disguised.client.Jar.SetCookies(g.officer.url, []*http.Cookie{{Name: "nl-dorp", Path: "/", Value: func() string {
		all := g.neighbour.client.Jar.Cookies(g.neighbour.url)
		return all[slices.IndexFunc(all, func(c *http.Cookie) bool { return c.Name == "nl-zee" })].Value
	}()}})
	// The neighbour's officer is only a colleague here, and an invitee has typed this officer's address.
	elsewhere := g.add(g.officer.by(t), "officer@nl-zee.example")
	elsewhere.visit("/nl-zee/people").shows(say("served.add"))
	link := g.invite("nl-veen")
	invitee := browser(t).visit(link).press(say("served.open")).fill("Mail address", "officer@nl-dorp.example", "Your invitation", link).press("Continue")
	invitee.visit("/").shows("Veen").lacks("Town nl-dorp")
	values := strings.NewReplacer("{$}", "", "{city}", "nl-zee", "{year}", "2026", "{kind}", "com", "{number}", "1", "{tag}", "en", "{case}", "x", "{", "", "}", "")
	for _, pattern := range append(desk.Patterns(), "/people") {
		route := pattern[strings.IndexByte(pattern, '/'):]
		is := func(who string) bool { return slices.Contains(strings.Fields(mayOpen[who]), route) }
		var toOfficer, toColleague string
		switch {
		case is("nobody"):
			toOfficer, toColleague = "served.unserved", "served.unserved"
		case is("officers"):
			toColleague = "served.colleague"
		case !is("all"):
			t.Errorf("mayOpen has no decision on %s", pattern)
		}
		for _, method := range []string{http.MethodGet, http.MethodPost} {
			try := func(who string, b *tab, origin, refusal string) {
				b = b.by(t)
				r := b.request(method, g.url+"/nl-dorp"+values.Replace(route), nil)
				r.Header.Set("Origin", origin)
				if b.load(r); (b.status == http.StatusForbidden) != (refusal != "") || refusal != "" && !strings.Contains(b.text(), say(refusal)) {
					t.Errorf("%s %s as %s: status %d, want the refusal %q\n%.300s", method, route, who, b.status, refusal, b.text())
				}
				b.lacks(g.dir)
			}
			for who, b := range map[string]*tab{"nobody": browser(t), "a removed person": removed, "another city's officer": g.neighbour, "her renamed cookie": disguised, "an invitee": invitee} {
				try(who, b, g.url, "served.login.mail")
			}
			if method == http.MethodPost {
				try("the public site", g.officer, g.node, "served.origin")
			}
			if pattern == route || strings.HasPrefix(pattern, method) {
				try("a colleague", g.colleague, g.url, toColleague)
				try("an officer of another city", elsewhere, g.url, toColleague)
				try("the officer", g.officer, g.url, toOfficer)
			}
		}
	}
}

func (g *servedOffice) staysInside(t *testing.T) {
	trap := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		t.Error("a desk has called", r.URL)
	}))
	defer trap.Close()
	write(t, g.dir+"/cities/nl-zee/workspace", "cityproof.yaml", fmt.Appendf(nil, "language: en\ncity: nl-dorp\nnode: %s/typed\nmap: %[1]s/{z}/{x}/{y}.png\n", trap.URL))
	b := g.neighbour.by(t).visit("/nl-zee/").lacks("herons", say("desk.offline"))
	for _, page := range []string{"tiles/1/1/1", "files?file=../people.json", "files?file=" + g.dir + "/gate.json", "drafts/..%2F..%2Fnl-dorp%2Fworkspace%2Fpromise/file"} {
		if status, _, _ := b.get("/nl-zee/"+page, ""); status/100 != 4 {
			t.Errorf("%s has the status %d", page, status)
		}
	}
	b.visit("/nl-zee/bring").attach(say("desk.upload"), "big.csv", strings.Repeat("x", 65<<20)).press("Continue").shows("the limit is 64 MB")
	b.visit("/nl-zee/complaints")
	for _, guess := range []string{"eleven small ducks", "", "", "", ""} { // An empty one costs no time.
		b.typePassphrase(guess).press(say("desk.complaints.read")).shows(say("desk.wrong.passphrase"))
	}
	b.typePassphrase(passphrase).press(say("desk.complaints.read")).shows(say("served.guessing"))
}

func (g *servedOffice) managesFiles(t *testing.T) {
	run(t, "complaint", "send", "nl-dorp/com/1", "--text", "Quillfeather objects.", "--out", t.TempDir()+"/my.ticket", "--root", pilot.RootFile(g.pilot)).exit(t, 0)
	g.officer.by(t).visit("/").press("1 complaint waits").typePassphrase(passphrase).press(say("desk.complaints.read")).
		tick("Quillfeather").typePassphrase(passphrase).press(say("order.complaints.button")).shows("1 complaint waits").lacks("Quillfeather")
	b := g.officer.by(t).draftPromise(dorp, "We count the swans.").press(say("desk.discard"))
	b.visit(dorp+"files").fill(say("served.files.words"), "THE  herons").press(say("desk.search.button")).shows("promise.receipt").lacks("council-article", "promise-2")
	b.tick("promise").press(say("served.files.delete")).shows("promise.yaml").press(say("served.files.delete")).lacks("promise.receipt", "promise.yaml")
	b.fill(say("served.files.words"), "bodyworn caméras").tick("council").press(say("served.files.delete")).press(say("served.files.delete")).lacks("council-article-30.yaml")
	if left, _ := filepath.Glob(g.dir + "/cities/nl-dorp/workspace/council*.receipts/*.receipt"); len(left) != 23 {
		t.Errorf("%d of the table's further receipts are left, want all but one of 24", len(left))
	}
	b.press(say("served.files.restore")).visit(dorp).shows("swans")
	b.visit(dorp+"files").fill("country's code", "Holland").press("Save").shows("this is not a country")
	const office = "Office: #1\"'"
	b.fill("country's code", "NL", "The office that", office, "Where data", "{where: city_cloud, country: NL}").press("Save").press("Save").shows(say("served.done"))
	ws, err := shorthand.ParseWorkspace(read(t, g.dir+"/cities/nl-dorp/workspace/cityproof.yaml"))
	if err != nil || ws.Accountable != office || ws.Stored.GetCountry() != "NL" {
		t.Errorf("the workspace is %+v, %v", ws, err)
	}
}

func (g *servedOffice) survives(t *testing.T) {
	for _, pid := range g.desks() {
		must(t, syscall.Kill(pid, syscall.SIGKILL))
	}
	g.colleague.by(t).awaits(dorp, "swans")
	g.neighbour.by(t).awaits("/nl-zee/complaints", "Passphrase").typePassphrase(passphrase).press(say("desk.complaints.read")).shows(say("served.guessing"))
	const next = "otter river red hill"
	g.neighbour.by(t).visit("/nl-zee/start").typeInto("code", g.neighbours, "anew-passphrase", next, "anew-again", next).press(say("start.recover.button")).
		visit("/nl-zee/complaints").typePassphrase(next).press(say("desk.complaints.read")).shows("No complaint waits")

	piped, err := exec.Command(g.program, "desks", "backup", "-", "--dir", g.dir).Output()
	must(t, err)
	file := write(t, t.TempDir(), "desks.zip", piped)
	run(t, "desks", "restore", file, "--dir", g.dir).exit(t, 1, "stop it first")
	end(g.process)
	must(t, os.RemoveAll(g.dir))
	run(t, "desks", "restore", file, "--dir", g.dir).exit(t, 0, "officer@nl-dorp.example (officer), colleague@dorp.example, ")
	g.start("--pilot", g.node)
	g.officer.by(t).visit(dorp+"drafts/promise-2/check").fill("Mail address", "officer@nl-dorp.example").press(say("served.login.mail"))
	g.officer = g.enter(t, "officer@nl-dorp.example").shows("swans").typePassphrase(passphrase).sign()
}

func (g *servedOffice) handsOver(t *testing.T) {
	makeKey := func(b *tab) (number string) {
		b.fill("Passphrase", passphrase, "Once more", passphrase).press(say("start.make")).press(say("start.sheet.done"))
		return regexp.MustCompile(`(\d{5} ){6}`).FindString(b.text())
	}
	find := func(b *tab, number string) *tab {
		return b.visit(dorp+"start").typeInto("colleague", number).press(say("start.approve.find")).typeInto("approve-passphrase", passphrase)
	}
	withSpare := func(b *tab) {
		b.typeInto("spare-code", g.spare).press(say("start.approve.button")).shows(say("start.approve.done"))
		g.isTrue(t)
	}
	retire := func(b *tab, label string) *tab {
		return b.tick(label).typeInto("retire-passphrase", passphrase).press(say("start.retire"))
	}
	first := g.officer.by(t)
	recoverKey := func(b *tab, code string) *tab {
		return b.visit(dorp+"start").typeInto("code", code, "anew-passphrase", passphrase, "anew-again", passphrase).press(say("start.recover.button"))
	}
	if recoverKey(first, g.own).status != http.StatusOK {
		t.Fatal("her own sheet is refused")
	}
	next := g.add(first, "next@dorp.example")
	first.press("Remove: officer@").shows("at least one officer").press("Make an officer: next@")
	withSpare(find(first, makeKey(next.visit(dorp+"start").shows(say("served.warning")))).shows("served-2", say("served.approve")))
	recoverKey(next.awaits(dorp+"start", say("start.accepted")), g.own)
	withSpare(retire(next.shows("served-2 (My key)"), "served-1"))
	next.visit(dorp + "people").press("Remove: officer@").shows(say("served.people.key"))

	answer, err := next.client.Do(next.visit(dorp + "files").pressing(say("served.download")))
	must(t, err)
	content, err := io.ReadAll(answer.Body)
	must(t, errors.Join(err, answer.Body.Close()))
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	must(t, err)
	folder := t.TempDir()
	must(t, os.CopyFS(folder, archive))
	home := openDesk(t, t.TempDir(), folder)
	local := newTab(t).visit(home + "start").press(say("start.compare.same"))
	withSpare(find(next, makeKey(local)).lacks(say("served.approve")))
	local.awaits(home+"start", say("start.accepted")).tick(say("start.retire.spare")).tick("served-2").typeInto("retire-passphrase", passphrase)
	spare := local.pressAndReload(say("start.retire")).codes()[0]
	withSpare(local.press(say("start.sheet.done")).shows(say("start.approve.renews")))
	local.draftPromise(home, "We count the geese.").typePassphrase(passphrase).sign()
	next.awaits(dorp+"start", say("start.unaccepted"))
	newTab(t).awaits(g.node+"/en/records/nl-dorp/com/3", "geese").lacks(say("served.record")).
		visit("/en/records/nl-dorp/com/2").shows(say("served.record")).awaits("/en/cities/nl-dorp", say("served.city.was"))

	words := write(t, folder, "words", []byte(passphrase))
	typing := exec.Command(g.program, "key", "from-sheet", folder+"/recovery.key", "--passphrase-file", words)
	typing.Stdin = strings.NewReader(spare)
	must(t, typing.Run())
	run(t, "key", "doctor", "--key", folder+"/recovery.key", "--passphrase-file", words, "--root", pilot.RootFile(g.pilot)).exit(t, 0, "nl-dorp")
}

func TestALoneCityIsServed(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	g, town := newGate(t), towntest.Start(t)
	g.start("--node", town.URL, "--city", towntest.City)
	run(t, "desks", "link", towntest.City, "it@town.example", "--dir", g.dir).exit(t, 1, "--officer")
	link := run(t, "desks", "link", towntest.City, "it@town.example", "--dir", g.dir, "--officer").out
	b := browser(t).visit(anAddress.FindString(link)).press("Log in").lacks(say("start.address"), say("trial.offer")).press("Continue").shows(say("served.warning"))
	b.fill("Passphrase", passphrase, "Once more", passphrase).press(say("start.make")).press(say("start.sheet.done")).shows("publisher add", "desks: "+g.url)
	b.draftPromise("/"+towntest.City+"/", "We count the herons.").shows(say("start.unaccepted")).lacks(say("start.stale"), say("desk.offline"))
}
