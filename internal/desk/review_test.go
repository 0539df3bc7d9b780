package desk_test

import (
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// shelved returns a table of some tools, whose last column is never published. notes has its cells by the tools' numbers.
func shelved(from, to int, text string, notes map[int]string) string {
	var b strings.Builder
	b.WriteString("Name;Description;Xq\n")
	for i := from; i <= to; i++ {
		fmt.Fprintf(&b, "Tool %d.;%s %d.;%s\n", i, text, i, notes[i])
	}
	return b.String()
}

// publishTools signs a table of shelved as an import.
func (o *workplace) publishTools(rows string) *workplace {
	o.t.Helper()
	b := o.upload("tools.csv", rows)
	b.answerTheTable()
	b.typePassphrase(passphrase).sign()
	return o
}

// has fails unless the log has some texts, and lacks those that begin with a minus.
func (o *workplace) has(texts ...string) {
	o.t.Helper()
	public, _ := o.publicText()
	for _, want := range texts {
		if text, isLacking := strings.CutPrefix(want, "-"); strings.Contains(public, text) == isLacking {
			o.t.Errorf("the log has %q: %t, want %t", text, isLacking, !isLacking)
		}
	}
}

// sitAt opens another desk on the same folder, with the settings and the cache that lie in a folder.
func (o *workplace) sitAt(settings string) *workplace {
	o.home = openDesk(o.t, settings, o.dir, "--key", o.key, "--trust", o.Trust)
	return o
}

// filesWith lists those below a folder that have a text.
func filesWith(t *testing.T, dir, text string) (all []string) {
	t.Helper()
	must(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && strings.Contains(string(read(t, path)), text) {
			all = append(all, path)
		}
		return err
	}))
	return all
}

func TestOneSignatureCoversNewChangedAndMissingRows(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true).publishTools(shelved(1, 20, "Sorts post", nil))
	next := edited(shelved(2, 24, "Sorts post", map[int]string{3: "Ask legal", 24: "Undercover"}), "post 2.", "mail 2.", "post 3.", "mail 3.", "post 4.", "mail 4.")

	b := o.upload("tools.csv", next)
	b.answerTheTable()
	b.counts("Changed3New4No longer in the file1Unchanged16").shows(say("ticks.warned", "count", "2"), "Xq: Undercover", "Xq: Ask legal")
	if text := b.text(); strings.Index(text, "Tool 24.") > strings.Index(text, "Tool 2.") {
		t.Errorf("the marked rows don't come first:\n%s", text)
	}
	b.isTicked("Tool 2.", "Tool 4.").isUnticked("Tool 3.", "Tool 21.", "Tool 24.", "Tool 1.").untick("Tool 4.").because("The review.")
	b.press("Tick all").isTicked("Tool 21.", "Tool 22.", "Tool 23.").isUnticked("Tool 3.", "Tool 4.", "Tool 24.", "Tool 1.")
	b.untick("Tool 22.").tick("Tool 1.").typePassphrase(passphrase).sign()
	o.has("mail 2.", "-mail 3.", "-mail 4.", "Tool 21.", "-Tool 22.", "Tool 23.", "-Tool 24.", "-Undercover")
	o.ask("show", "dep/1").exit(t, 0, "WITHDRAWN")

	waiting := say("ticks.waiting", "count", "2")
	b.shows(waiting)
	b = o.tab().press(waiting).counts("Changed2Unchanged19").shows(say("ticks.kept_out", "count", "2"), say("update.doubt.held.on", "date", inDays(0)))
	b.lacks("Tick all", say("ticks.restored")).tick("Tool 3.").because("Legal agrees.").typePassphrase(passphrase).sign()
	o.has("mail 3.", "mail 4.", "-Tool 22.", "-Tool 24.")
	o.tab().lacks(say("ticks.brought"))
}

func TestARowOfAFirstTableStaysPrivateWithoutItsTick(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true)
	rows := shelved(1, 30, "Sorts post", map[int]string{7: "Undercover"})
	b := o.upload("tools.csv", rows)
	b.answerTheTable()
	b.shows("Sorts post 30.", "Xq: Undercover").isUnticked("Tool 7.").untick("Tool 2.")
	b.typePassphrase("wrong").press(say("desk.sign.button")).isUnticked("Tool 2.", "Tool 7.").typePassphrase(passphrase).sign()
	o.has("Tool 1.", "-Tool 2.", "-Tool 7.", "Tool 30.")
	if left := filesWith(t, o.dir, "Undercover"); left != nil {
		t.Errorf("the margins are still in %v", left)
	}

	o.moveToNewFolder()
	b = o.upload("tools.csv", rows).typePassphrase(passphrase).press("Continue")
	b.shows(say("update.same"), say("ticks.kept_out", "count", "2"), say("update.doubt.held.on", "date", inDays(0)))
}

func TestAFirstTableWithoutAnyTickIsNotSigned(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	b := startDesk(t, false).upload("tools.csv", shelved(1, 2, "Sorts post", nil))
	b.answerTheTable()
	b.untick("Tool 1.").untick("Tool 2.").press(say("desk.sign.button")).shows(say("update.nothing"))
}

func TestThePageOfAPublicFileFollowsIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("tools.csv", shelved(1, 4, "Sorts post", map[int]string{1: "A"})).choose(say("rows.public"), say("rows.public.file"))
	b.answerTheTable()
	b.sign()

	b = o.upload("tools.csv", shelved(3, 5, "Sorts post", map[int]string{5: "B"})).isTicked("Tool 1.", "Tool 2.", "Tool 5.")
	b.untick("Tool 2.").because("The review.").sign()
	o.has("Tool 5.")
	o.ask("show", "dep/1").exit(t, 0, "WITHDRAWN")
	o.ask("show", "dep/2", "--json").exit(t, 0, `"revision": 1`)
}

func TestANewRowIsCompletedAfterSigning(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	b := o.upload("register.csv", ownRegister+"4;Zoo cameras;;;7 days;In use\n").lacks(say("desk.q.reason")).tick("Zoo cameras").sign()
	b.press(say("complete.later")).shows("Zoo cameras").press("Continue").finishTable().press("Check and sign").sign()
	o.ask("show", "dep/4", "--json").exit(t, 0, "Zoo cameras", "CITY_OWN")
}

func TestARowOfAnUnfinishedDraftIsNotSignedTwice(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("tools.csv", shelved(1, 2, "Sorts post", nil))
	b.answerTheTable()
	first, _, _ := strings.Cut(o.saved("tools.yaml"), "\n---\n")
	write(t, o.dir, "part.yaml", []byte(first))
	o.visit("drafts/part/check").sign()

	o.upload("tools.csv", shelved(1, 3, "Sorts post", nil)).once(say("update.new.drafted")).tick("Tool 3.").sign()
	o.has("Tool 1.", "-Tool 2.", "Tool 3.")
}

func TestAnUpdateWithNewRowsComesBackFromTheTray(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false, towntest.TwoSignatures(t)).publishRegister(ownRegister)
	next := edited(ownRegister, "28 days", "30 days") + "4;Zoo cameras;They film the gate.;;7 days;In use\n"
	b := o.upload("register.csv", next).because("Longer.").tick("Zoo cameras").press(say("desk.sign.button")).shows(say("desk.held"))
	b.press("Take it back").shows("30 days").isTicked("Zoo cameras").press(say("desk.sign.button")).shows(say("desk.held"))

	dir := t.TempDir()
	write(t, dir, "cityproof.yaml", []byte(o.saved("cityproof.yaml")))
	key := write(t, t.TempDir(), "second.key", towntest.KeyFile(towntest.Colleague()))
	newTab(t).visit(openDesk(t, t.TempDir(), dir, "--key", key, "--trust", o.Trust) + "waiting").shows("Zoo cameras").press(say("desk.sign.button"))
	b.press("See whether").shows(say("desk.done"))
	o.upload("register.csv", next).shows(say("update.same"))
}

func TestHerFileAndHerTicksOutlastTheDeskAndTheNode(t *testing.T) {
	t.Parallel()
	settings := t.TempDir()
	o := startDesk(t, true).publishRegister(ownRegister).sitAt(settings)
	next := edited(ownRegister, "Status\n", "Status;Xq\n", "use\n", "use;Qshelf\n", "28 days", "30 days", parkRow, "") +
		"4;Zoo cameras;They film the gate.;;7 days;In use;Qshelf\n5;Door cameras;They film a door.;;7 days;In use;Qshelf\n"

	b := o.upload("register.csv", next).fill("Xq", "text").makeDrafts().tick("Zoo cameras").untick("Harbour cameras").because("The review.")
	o.cut.Store(true)
	b.typePassphrase(passphrase).press(say("desk.sign.button")).shows(say("ticks.offline"))
	o.sitAt(settings).visit("update").shows(say("ticks.restored"), say("ticks.offline"))
	if found := filesWith(t, settings, passphrase); found != nil {
		t.Errorf("her passphrase is in %v", found)
	}
	if found := filesWith(t, o.dir, "Door cameras"); found != nil {
		t.Errorf("the folder that colleagues may share has her private row in %v", found)
	}
	for _, path := range filesWith(t, settings, "Door cameras") {
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s is not hers alone: %v", path, err)
		}
	}

	o.cut.Store(false)
	b = o.sitAt(settings).tab().shows(say("ticks.unsigned")).press("register.csv").shows(say("ticks.restored"), "The review.")
	b.isTicked("Zoo cameras", "Market cameras").isUnticked("Door cameras", "Harbour cameras").tick("Harbour cameras").typePassphrase(passphrase).sign()
	o.has("Zoo cameras", "Qshelf", "P30D", "-Door cameras")
	if found := filesWith(t, settings, "Door cameras"); found != nil {
		t.Errorf("all is signed, and %v are left", found)
	}
}

func TestMyDeskListsOnlyFilesWithSomethingToSign(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	settings := t.TempDir()
	o := startDesk(t, false).publishRegister(ownRegister).sitAt(settings)
	o.upload("register.csv", ownRegister).shows(say("update.same"))
	o.tab().lacks(say("ticks.brought"))

	o.upload("register.csv", edited(ownRegister, "the pond", "the lake"))
	o.tab().press(say("ticks.forget")).lacks(say("ticks.brought"))
	if found := filesWith(t, settings, "the lake"); found != nil {
		t.Errorf("the desk has kept %v", found)
	}
}

func TestAKeptAnswerDoesNotUndoAColleaguesDecision(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	settings := t.TempDir()
	o := startDesk(t, false).publishRegister(ownRegister).sitAt(settings)
	hers, next := o.dir, edited(ownRegister, "Owl Ltd", "Secret Ltd", "28 days", "30 days")
	o.upload("register.csv", next).press(say("update.columns")).makeDrafts().shows("now Secret Ltd")

	o.moveToNewFolder()
	o.upload("register.csv", ownRegister).press(say("update.columns")).means(3, "").makeDrafts().shows(say("update.same"))

	o.dir = hers
	o.sitAt(settings).visit("update").because("Longer.").sign()
	o.has("P30D", "-Secret Ltd")
}

func TestTicksAreKeptWithoutAButton(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	settings := t.TempDir()
	o := startDesk(t, false).sitAt(settings)
	b := o.upload("tools.csv", shelved(1, 3, "Sorts post", nil))
	b.answerTheTable()

	sent := b.untick("Tool 2.").pressing(say("desk.sign.button")) // As ticks.js does.
	to, err := url.Parse(o.home + "ticks?of=tools")
	must(t, err)
	sent.URL = to
	if b.load(sent); b.status != http.StatusNoContent {
		t.Fatalf("status %d", b.status)
	}
	o.has("-Tool 1.")
	o.sitAt(settings).visit("drafts/tools/check").isTicked("Tool 1.", "Tool 3.").isUnticked("Tool 2.")
}

func TestAnErasureReachesTheDesksCopyOfHerFile(t *testing.T) {
	t.Parallel()
	settings := t.TempDir()
	rows := edited(ownRegister, "the market.", "the stall of Berta Quill.")
	o := startDesk(t, false).publishRegister(rows).sitAt(settings)
	next := edited(rows, "the quay", "the dock")
	b := o.upload("register.csv", next).because("The review.")
	if filesWith(t, settings, "Berta Quill") == nil {
		t.Fatal("the desk has kept no copy")
	}

	o.erasureByCommand("dep/1", "--keep-without", "Berta Quill").exit(t, 0) // A colleague does that.
	b.press(say("desk.sign.button")).shows(say("ticks.dropped"))
	if found := filesWith(t, settings, "Berta Quill"); found != nil {
		t.Errorf("the name is still in %v", found)
	}

	o.upload("register.csv", next).shows("the dock")
	if found := filesWith(t, settings, "Berta Quill"); found != nil {
		t.Errorf("she has brought the name again, and it is in %v", found)
	}
}

func TestAReviewOfMoreThan20000RowsIsRefused(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	o := startDesk(t, false)
	o.upload("list.csv", cameraRows(3)).makeDrafts().press("No time?").sign()
	o.upload("list.csv", cameraRows(20_010)).shows(say("ticks.long"))

	b := o.visit("columns").choose(say("rows.public"), say("rows.public.file")).makeDrafts()
	b.shows(say("ticks.counted")).lacks("Street 20009").because("All of them.").sign()
	o.has("Street 20009")
}

// The script prints how long the page takes to load, to scroll and to sign.
func TestALongReviewInABrowser(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	const rows = 3000
	long := strings.Repeat("It compares each application with the address register, and lists those that a clerk should read. ", 6)
	notes := map[int]string{}
	for i := range rows {
		notes[i+1] = fmt.Sprint("Shelf ", i)
	}
	run(t, "deskreview.js", map[string]any{
		"desk": startDesk(t, true).home, "passphrase": passphrase, "rows": rows,
		"first": shelved(1, rows, long+"Sorts post", notes), "next": shelved(1, rows, long+"Sorts mail", notes),
	})
}

func TestTicksInABrowser(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	run(t, "deskticks.js", map[string]string{"pictures": os.Getenv("CITYPROOF_PICTURES"), "desk": startDesk(t, true).home, "passphrase": passphrase})
}
