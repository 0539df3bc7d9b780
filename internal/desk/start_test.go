package desk_test

import (
	"crypto/ed25519"
	"encoding/base64"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

var sheetCode = regexp.MustCompile(`([0-9A-Z]{4} ){13}[0-9A-Z]{4}`)

// operator runs a lone node, and can add keys to it.
type operator struct {
	t *testing.T
	*towntest.Town
	member config.Member
	reload chan os.Signal
}

func startOperator(t *testing.T) *operator {
	o := &operator{t: t, reload: make(chan os.Signal)}
	o.Town = towntest.Start(t, func(cfg *config.Config, opts *node.Options) {
		o.member, opts.Reload = cfg.Members[0], o.reload
	})
	return o
}

// add lets a key publish, and waits until the node says so.
func (o *operator) add(key ed25519.PublicKey) {
	o.t.Helper()
	_, err := admin.AddPublisher(o.member, key)
	must(o.t, err)
	o.reload <- syscall.SIGHUP
	for info := (&client.Info{}); len(info.Publishers) == 0 || !info.Publishers[len(info.Publishers)-1].Equal(key); time.Sleep(5 * time.Millisecond) {
		info, err = o.Client.Log(o.t.Context())
		must(o.t, err)
	}
}

// fingerprint returns what the operator reads aloud.
func (o *operator) fingerprint() string {
	o.t.Helper()
	trust, err := folder.ReadTrust(o.Trust)
	must(o.t, err)
	sum, err := trust.Fingerprint()
	must(o.t, err)
	return strings.Join(regexp.MustCompile("....").FindAllString(sum, -1), " ")
}

// firstStart answers the first two pages as a double-click shows them.
func (o *operator) firstStart(home, dir string) *tab {
	o.t.Helper()
	return newTab(o.t).visit(home).fill(say("start.address"), o.URL, say("start.folder"), dir).press("Continue").
		shows(o.fingerprint()).press(say("start.compare.same"))
}

func promiseAt(t *testing.T, home string) *tab {
	t.Helper()
	return (&workplace{t: t, home: home}).promise()
}

// closeDesk presses the button above the page.
func (b *tab) closeDesk() {
	b.t.Helper()
	r := b.request("POST", attr(b.find(b.doc, "form", say("start.close")), "action"), nil)
	r.Header.Set("Origin", "http://"+b.url.Host)
	b.load(r).shows(say("start.closed"))
}

func filesIn(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, _ := os.ReadDir(dir) // A folder that is missing has none.
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestFirstStartTrustsNothingBeforeTheYes(t *testing.T) {
	t.Parallel()
	o, settings, dir := startOperator(t), t.TempDir(), t.TempDir()
	home := openDesk(t, settings, dir)
	b := newTab(t).visit(home+"records").shows(say("start.title"), dir)
	newTab(t).visit(home).shows(say("pages.help")).visit(home + "help/reference/sql").shows("cityproof help reference/sql")
	address := func(text string) *tab { return b.fill(say("start.address"), text).press("Continue") }
	address("").shows(say("start.address.missing"))
	address("ftp://town.example").shows(say("start.address.wrong"))
	address(strings.TrimPrefix(o.URL, "http://") + "/en/records?q=1").shows(o.fingerprint()).press(say("start.compare.other")).shows(say("start.compare.stopped"))

	// A yes is about the fingerprint that its page showed, and not about what another tab has fetched since.
	address(o.URL)
	o.add(towntest.Colleague().Public().(ed25519.PublicKey))
	other := newTab(t).visit(home).press(say("start.compare.other"))
	other.fill(say("start.address"), o.URL).press("Continue")
	b.press(say("start.compare.same")).shows(say("start.compare.stopped"))
	if left := append(filesIn(t, dir), filesIn(t, filepath.Join(settings, "cityproof"))...); left != nil {
		t.Fatalf("before the yes, the desk has written %v", left)
	}

	address(o.URL + "/en/").shows(o.fingerprint()).press(say("start.compare.same")).shows(say("start.make"))
	want := "city: nl-kanaalstad\nnode: \"" + o.URL + "\"\nlanguage: \"en\"\ncountry: \"NL\"\n"
	if got := string(read(t, filepath.Join(dir, "cityproof.yaml"))); got != want {
		t.Errorf("the workspace is\n%swant\n%s", got, want)
	}
	promiseAt(t, home).shows(say("start.nokey")).lacks(say("desk.sign.button"), say("start.stale")).press(say("start.make")).
		press(say("start.later")).shows("We publish every camera.")
}

func TestOnlyHerOwnKeyNeedsNoNewComparison(t *testing.T) {
	t.Parallel()
	o, settings := startOperator(t), t.TempDir()
	home := openDesk(t, settings, "--last")
	own := towntest.Colleague()
	must(t, os.Mkdir(filepath.Join(settings, "cityproof"), 0o700))
	write(t, filepath.Join(settings, "cityproof"), "publisher.key", towntest.KeyFile(own))
	public := own.Public().(ed25519.PublicKey)
	b := o.firstStart(home, filepath.Join(t.TempDir(), "new", "folder")).shows(say("start.unaccepted"), base64.StdEncoding.EncodeToString(public))
	b.lacks(say("start.sheet.show")) // No passphrase would guard it.
	draft := promiseAt(t, home).shows(say("start.unaccepted"))

	o.add(public)
	draft.visit(draft.url.String()).lacks(say("start.stale")).sign()

	stranger := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	o.add(stranger.Public().(ed25519.PublicKey))
	dir := t.TempDir()
	write(t, dir, "cityproof.yaml", []byte("language: en\ncountry: NL\n"))
	run(t, "publish", write(t, dir, "cameras.yaml", []byte(towntest.Cameras())), "--yes", "--node", o.URL, "--trust", o.Trust,
		"--key", write(t, dir, "stranger.key", towntest.KeyFile(stranger))).exit(t, 0)
	b.visit(home).shows(say("start.stale"), say("start.unchecked")).lacks("Station Square", "--trust").press(say("start.compare")).
		shows(say("start.compare.changed"), o.fingerprint()).press(say("start.compare.other")).shows(say("start.compare.stopped"))
	b.visit(home).lacks("Station Square").press(say("start.compare")).press(say("start.compare.same")).shows(say("start.accepted"))
	b.visit(home + "records").shows("Station Square").lacks(say("start.stale"))
}

func TestRecoverySheetSignsOnAnotherComputer(t *testing.T) {
	t.Parallel()
	testenv.Long(t) // Each use of a passphrase takes a second.
	o, settings := startOperator(t), t.TempDir()
	b := o.firstStart(openDesk(t, settings, "--last"), t.TempDir()).fill("Passphrase", passphrase, "Once more", passphrase)
	again := b.pressing(say("start.make"))
	code := sheetCode.FindString(b.press(say("start.make")).shows(say("start.sheet")).text())
	b.load(again).shows(code) // A reload makes no second key.
	public, err := base64.StdEncoding.DecodeString(regexp.MustCompile(`\S{43}=`).FindString(b.press(say("start.sheet.done")).lacks(code).text()))
	must(t, err)
	o.add(public)
	b.press(say("start.check")).shows(say("start.accepted"))

	const newer = "seven other words now"
	home := openDesk(t, t.TempDir(), "--last")
	b = o.firstStart(home, t.TempDir())
	takeIn := func(code string) *tab {
		form := b.find(b.doc, "form", say("start.code"))
		enter(b.field(form, say("start.code")), code)
		enter(b.field(form, "Passphrase"), newer)
		enter(b.field(form, "Once more"), newer)
		return b.press(say("start.recover.button"))
	}
	takeIn(code[5:] + code[:4]).shows(say("start.code.wrong"))
	takeIn(strings.ToLower(code)).shows(say("start.accepted"))
	promiseAt(t, home).fill("Passphrase", newer).sign()

	// A key file is taken in by the same form.
	b.attach(say("start.file"), "officer.key", string(lock(t, towntest.KeyFile(towntest.Officer()))))
	takeIn("").shows(say("desk.wrong.passphrase"))
	b.attach(say("start.file"), "officer.key", string(towntest.KeyFile(towntest.Officer())))
	takeIn("").shows(say("start.accepted"))
}

func TestLaterStartsFindTheFolderAndTheDesk(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, settings, dir := startOperator(t), t.TempDir(), filepath.Join(t.TempDir(), "drafts")
	// session opens the desk as a double-click does, and closes it from its page.
	session := func(name string, work func(t *testing.T, home string)) {
		t.Run(name, func(t *testing.T) {
			home := runDeskCommand(t, settings, "--last")
			work(t, home)
			newTab(t).visit(home).closeDesk()
		})
	}
	session("the first start", func(t *testing.T, home string) {
		newTab(t).visit(home).fill(say("start.folder"), "drafts").press("Continue").shows(say("start.folder.wrong"))
		o.firstStart(home, `"`+dir+`"`)
		promiseAt(t, home)
		if second := runDeskCommand(t, settings, "--last"); second != home {
			t.Errorf("a second start leads to %s, want %s", second, home)
		}
	})
	session("the next day", func(t *testing.T, home string) { newTab(t).visit(home).shows("We publish every camera.") })
	must(t, os.Rename(dir, dir+"-moved"))
	session("the drive comes back", func(t *testing.T, home string) {
		b := newTab(t).visit(home).shows(say("start.folder.gone"))
		must(t, os.Rename(dir+"-moved", dir))
		b.visit(home).shows("We publish every camera.")
	})
	must(t, os.Rename(dir, dir+"-moved"))
	session("the folder has moved", func(t *testing.T, home string) {
		newTab(t).visit(home).fill(say("start.folder"), dir+"-moved").press("Continue").shows(say("start.make"))
	})
	session("the day after", func(t *testing.T, home string) { newTab(t).visit(home).shows("We publish every camera.") })
}
