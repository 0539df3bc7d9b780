package desk_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/mailed"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestDeskReadsAYearAsItsEnd(t *testing.T) {
	t.Parallel()
	year := strconv.Itoa(time.Now().Year() + 1)
	startDesk(t, false).visit("new/promise").fill("What will your city do", "We publish every camera.", "By when", year).
		choose("The consequence", "None").press("Check what").shows("31 December " + year)
}

func TestDeskAssumesNoLawInSilence(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.cameras().sign()

	b := o.visit("new/camera")
	b.fill("What do people call it?", "Bus lane cameras", "What does it do?", "They film the bus lane.", "On which day", inDays(-400)).
		choose("What is it for?", "Enforcement").press("Continue")
	b.choose("Can you make out", "Yes").choose("What else does it do?", "Nothing").choose("How long", "For a fixed time").fill("For how long?", "7").press("Continue")
	b.choose("Can the police", "ask in writing").fill("Which law lets the police", "Police Act, 12").choose("Who else", "Nobody").press("Continue")
	b.choose("avoid", "No").choose("harm", "requires none").shows(say("desk.q.assessed.law")).
		choose("harm", "Not yet").fill("When will the assessment be public?", inDays(15)).press("Continue")
	// The first cameras have another purpose, so their law is not taken over.
	b.fill("Which law and article?", "Road Act, 3").choose("On which ground?", "Official authority").press("Check what").
		shows(say("desk.q.police.basis"), "Legal obligation", say("desk.from.usual")).press("Sign and publish").shows(say("desk.done.sign"))
	o.ask("show", "use/2").exit(t, 0, "Road Act, 3")
}

func TestDeskPublishesChangesAndWithdrawsWithoutJavaScript(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.cameras().shows(say("desk.check"), "7 days", "Assess the impact").sign()
	o.ask("show", "dep/1").exit(t, 0, "Station Square cameras")

	b := o.tab().shows("Assess the impact").visit("change/dep/1").press("How long").fill("For how long?", "28").press("Continue")
	b.fill("What is your reason?", "Reports reach us late.", "From which day", inDays(20)).press("Check what").
		shows("You weaken 1 promise", "28 days instead of 7", "Is this still true after your change? “They film the square.”", "The city says that it holds from "+inDays(20))
	b.sign()
	o.ask("show", "use/1").exit(t, 0, "28 days")

	b = o.visit("change/dep/1").press("Withdraw").fill("What is your reason?", "The cameras are gone.").press("Check what")
	b.sign()
	o.ask("show", "dep/1").exit(t, 0, "WITHDRAWN")
}

func TestTheCommandPublishesADraftOfTheDesk(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.cameras()
	o.ask("publish", filepath.Join(o.dir, "station-square-cameras.yaml"), "--key", o.key, "--yes").exit(t, 0, "dep/1")
	b.sign()
	o.ask("show", "dep/2").exit(t, 3, "is not in this log")
}

func TestDeskAnswersOnlyItsOwnPages(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.promise()
	token := strings.Split(o.home, "/")[3]
	for name, spoil := range map[string]func(*http.Request){
		"no token": func(r *http.Request) { r.URL.Path = strings.Replace(r.URL.Path, "/"+token, "", 1) },
		"another token": func(r *http.Request) {
			r.URL.Path = strings.Replace(r.URL.Path, token, strings.Repeat("a", len(token)), 1)
		},
		"a rebound name": func(r *http.Request) { r.Host = "evil.example:" + r.URL.Port() },
		"another origin": func(r *http.Request) { r.Header.Set("Origin", "http://127.0.0.1:1") },
		"no origin":      func(r *http.Request) { r.Header.Del("Origin") },
		"another method": func(r *http.Request) { r.Method = http.MethodPut },
	} {
		r := b.pressing("Sign and publish")
		spoil(r)
		if other := (&tab{t: t}).load(r); other.status != http.StatusForbidden || strings.Contains(other.text(), token) {
			t.Errorf("%s: %d %s", name, other.status, other.text())
		}
	}
	o.ask("show", "com/1").exit(t, 3, "is not in this log")
	write(t, filepath.Dir(o.dir), "outside.yaml", []byte("secret"))
	must(t, os.Symlink("../outside.yaml", filepath.Join(o.dir, "link.yaml")))
	for _, name := range []string{"..%2Foutside", "link", "cityproof"} {
		if got := o.visit("drafts/" + name + "/file"); got.status == http.StatusOK {
			t.Errorf("%s: %s", name, got.text())
		}
	}
}

func TestDeskSignsOnlyWhatItShowed(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.promise()
	file := filepath.Join(o.dir, "promise.yaml")
	write(t, o.dir, "promise.yaml", []byte(strings.Replace(string(read(t, file)), "every camera", "no camera", 1)))
	if b.press("Sign and publish").shows("We publish no camera."); b.status != http.StatusConflict {
		t.Errorf("status %d", b.status)
	}
	o.ask("show", "com/1").exit(t, 3, "is not in this log")
}

const policyDraft = "pledge: adopt_policy\ntarget: open_data\ntext: %s\nstate: planned\ndue_on: 2099-06-01\nconsequence: none\n"

func (o *workplace) bring(content string) *tab {
	o.t.Helper()
	return o.visit("bring").attach("Choose a file", "theirs.yaml", content).press("Continue")
}

func TestDeskShowsAllThatSomebodyElseWrote(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	o := startDesk(t, false)
	o.promise().press("Sign and publish")
	fine, hidden := fmt.Sprintf(policyDraft, "Fine."), fmt.Sprintf(policyDraft, "HIDDEN")
	for i, draft := range []string{
		"withdraw: com/1\nreason: A duplicate.\n---\n" + hidden,
		strings.Repeat(fine+"---\n", 7) + hidden,
		fmt.Sprintf(policyDraft, "{en: Fine., de: HIDDEN}"),
		fine + "---\nwithdraw: com/1\nreason: HIDDEN\n",
	} {
		o.bring(draft)
		o.visit("drafts/" + strings.TrimSuffix(fmt.Sprint("theirs-", i+1), "-1") + "/check").shows("HIDDEN")
	}
	o.bring(fine + "effective: 2019-01-01\n")
	o.visit("drafts/theirs-5/check").shows("holds from 1 January 2019")
	sum := strings.Repeat("a", 64)
	o.bring(fine + "---\nnotice: erasure\nabout: com/1\ntext: x\nerasure: {leaf: " + sum + ", body_sha256: " + sum + ", ground: court_order}\n").shows("can't erase")
	o.bring(fine + "attachments: [{file: promise.yaml, title: Council decision}]\n").shows("must name no file")

	write(t, o.dir, "planted.yaml", []byte(hidden))
	write(t, o.dir, "planted.pending", []byte(`{"version":1}`))
	o.visit("drafts/planted").press("Send it again").shows(say("desk.check"), "HIDDEN")
	o.ask("show", "com/2").exit(t, 3, "is not in this log")
}

func TestNoSecretIsPublishedAsAnAttachment(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	secret := []byte("the salt and the value")
	write(t, o.dir, "withheld-1.secret", secret)
	long := run(t, "validate", "--expand", write(t, o.dir, "p.yaml", fmt.Appendf(nil, policyDraft, "Fine."))).out
	long = strings.Replace(long, "body:", fmt.Sprintf("files:\n  - name: withheld-1.secret\n    sha256: \"%x\"\n    size: %d\nbody:", sha256.Sum256(secret), len(secret)), 1)
	o.bring(long).shows("must name no file")
	o.ask("publish", write(t, o.dir, "long.yaml", []byte(long)), "--key", o.key, "--yes").exit(t, 1, "withheld-1.secret would be published")

	write(t, o.dir, "planted.yaml", fmt.Appendf(nil, policyDraft+"attachments: [{file: decision.txt, title: Council decision}]\n", "Fine."))
	for _, secret := range [][]byte{read(t, o.key), mailed.Forms(read(t, o.key))["powershell"], []byte("amend: dep/1\nset: {units: 3, withheld: {field_path: deployment.units}}\n")} {
		write(t, o.dir, "decision.txt", secret)
		o.visit("drafts/planted/check").press("Sign and publish").shows("decision.txt would be published as an attachment, and holds a key")
	}
}

// The last page leaves out the drafts that change nothing, so they must not be signed.
func TestDeskSignsNoDraftThatItLeftOut(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.bring(fmt.Sprintf(policyDraft, "Fine.") + "---\namend: use/1\nreason: HIDDEN\nset:\n  keeps[video]: 7 days\n")
	o.visit("drafts/theirs/check").sign()
	o.ask("show", "use/1").exit(t, 0, "revision 1")
}

func TestSecondOfficerSeesWhatAReinstatementChanges(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := startSecondDesk(t)
	c.ask("withdraw", write(t, c.dir, "gone.yaml", []byte("withdraw: dep/1\nreason: Gone.\n")), "--key", c.key, "--yes").exit(t, 3)
	c.ask("approve", c.firstWaiting(), "--key", c.secondKey, "--yes").exit(t, 0)
	file := write(t, c.dir, "back.yaml", []byte("reinstate: dep/1\nreason: A mistake.\nset:\n  summary: {en: They film the square., nl: HIDDEN}\n"))
	c.ask("publish", file, "--key", c.key, "--yes").exit(t, 3, "waits")
	newTab(t).visit(c.colleague + "waiting").shows("HIDDEN")
}

// A colleague changes the record after the desk has compared its seal.
func TestDeskChangesOnlyTheRevisionThatItShowed(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	b := o.visit("change/dep/1").press("How long").fill("For how long?", "5").press("Continue").fill("What is your reason?", "We keep less.").press("Check what")
	var requests atomic.Int64
	o.asked.Store(new(func() { requests.Add(1) }))
	b.visit(b.url.String()).shows("5 days instead of 7")
	theirs := write(t, o.dir, "theirs.yaml", []byte("amend: use/1\nreason: Shorter.\nset:\n  keeps[video]: 1 day\n"))
	o.asked.Store(new(func() {
		if requests.Add(-1) == -1 {
			o.ask("publish", theirs, "--key", o.key, "--yes")
		}
	}))
	b.press("Sign and publish").shows("use/1 was changed meanwhile")
	o.ask("show", "use/1").exit(t, 0, "revision 2", "1 day")
}

func TestDeskWritesWhileTheNodeIsAway(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.promise()
	o.cut.Store(true)
	if strings.Contains(b.press("Sign and publish").shows("does not answer").text(), "has changed") {
		t.Error("the desk blames a change of the draft")
	}
	if b.url.Fragment != "offline" {
		t.Errorf("the form is answered at %s without a redirect, so a reload would sign", b.url)
	}
	o.tab().press("Cameras").fill("What do people call it?", "Written offline").press("Save and leave").shows("Written offline")
	o.cut.Store(false)
	b.visit(b.url.String()).sign()
}

// The node takes the record, and the desk can't check the answer.
func TestDeskFinishesAPublicationThatWasCutOff(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for name, begin := range map[string]func(*workplace) *tab{
		"promise": (*workplace).promise,
		"theirs": func(o *workplace) *tab { // This draft has no nickname.
			o.bring(fmt.Sprintf(policyDraft, "We list every camera."))
			return o.visit("drafts/theirs/check")
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := startDesk(t, false)
			finishCutOff(t, o, begin(o), name)
		})
	}
}

func finishCutOff(t *testing.T, o *workplace, b *tab, name string) {
	t.Helper()
	trust := read(t, o.Trust)
	var without map[string]any
	must(t, json.Unmarshal(trust, &without))
	without["publishers"] = []any{}
	spoiled, err := json.Marshal(without)
	must(t, err)
	must(t, os.WriteFile(o.Trust, spoiled, 0o600))
	b.press("Sign and publish").shows(say("desk.again"))
	o.tab().shows("Signed, but").visit("drafts/" + name + "/ask/promise").shows(say("desk.again.button")) // It can't be changed any more.
	must(t, os.WriteFile(o.Trust, trust, 0o600))
	b.press("Send it again").shows(say("desk.done"))
	o.ask("show", "com/1").exit(t, 0, "every camera")
	o.ask("show", "com/2").exit(t, 3, "is not in this log")
}

func TestDeskKeepsAnswersThatItCannotSave(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.visit("new/camera").fill("What do people call it?", "Bridge cameras")
	away := filepath.Join(t.TempDir(), "away") // A folder that is gone fails for root too, unlike one that is read-only.
	must(t, os.Rename(o.dir, away))
	if b.press("Save and leave").shows(say("desk.error.unsaved")); b.status != http.StatusInternalServerError {
		t.Errorf("status %d", b.status)
	}
	must(t, os.Rename(away, o.dir))
	b.press("Save and leave").shows("Bridge cameras")
}

func TestDeskShowsEveryFirstPageInEveryLanguage(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	o := startDesk(t, false)
	o.publishCameras()
	for _, tag := range testenv.Size([]string{"ar"}, testenv.Pick([]string{"ar"}, words.Tags())) {
		b := o.visit("language/" + tag)
		pages := []string{"records", "bring", "complaints", "change/dep/1", "drafts/change-dep-1/ask/details-0", "drafts/change-dep-1/ask/details-1"}
		for _, name := range interview.Cases() {
			pages = append(pages, "new/"+name)
		}
		for _, page := range pages {
			if b.visit(o.home + page); b.status != http.StatusOK || attr(elements(b.doc, "html")[0], "lang") != tag {
				t.Errorf("%s, %s: %d %s", tag, page, b.status, b.text())
			}
		}
	}
}

// The officer gives one answer for all rows in each column, and publishes the rows that are then complete.
func TestDeskCompletes300Rows(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	rows := testenv.Size(6, testenv.Pick(6, 300))
	sheet := "Naam;Doel;Sinds;Xq\n"
	for i := range rows {
		sheet += fmt.Sprintf("Model %d;Plans round %d.;2021;Quillfeather\n", i, i)
	}
	o := startDesk(t, false)
	b := o.visit("bring").attach("Choose a file", "ours.csv", sheet).press("Continue")
	b.fill("What kind of system", "algorithm", "Naam", "name", "Doel", "summary", "Sinds", "start").makeDrafts()
	answers, pages, began := 0, 0, time.Now()
	for ; strings.Contains(b.text(), "All rows") && pages < 10; pages++ {
		for _, field := range elements(b.find(b.doc, "tr", "All rows"), "input select") {
			value := map[bool]string{true: "office@city.example", false: "We plan rounds."}[strings.Contains(attr(field, "aria-label"), "ask")]
			if options := elements(field, "option"); options != nil {
				at := slices.IndexFunc(options, func(o *html.Node) bool { return slices.Contains([]string{"none", "nobody", "low"}, attr(o, "value")) })
				value = attr(options[max(1, at)], "value")
			}
			enter(field, value)
			answers++
		}
		b.press("Save")
	}
	b.shows(fmt.Sprintf("%d of %[1]d drafts are complete", rows)).press("Check and sign").
		shows(fmt.Sprint("Our guess. Rows: ", rows), say("desk.check.tallies"), "Model 0, Model 1").sign()
	t.Logf("%d rows: %d answers on %d pages, and the desk took %v", rows, answers, pages, time.Since(began).Round(time.Second))
	o.ask("show", fmt.Sprint("dep/", rows)).exit(t, 0, fmt.Sprint("Model ", rows-1))
	if strings.Contains(string(read(t, filepath.Join(o.dir, "ours.yaml"))), "Quillfeather") {
		t.Error("a column without a meaning is published")
	}
	b = o.visit("bring").attach("Choose a file", "more.csv", strings.Replace(sheet, "\n", "\nAnother ", 1)).press("Continue")
	b.shows("was Model 0 now Another Model 0") // It remembers the columns.
}

func TestDeskInABrowser(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	o := startDesk(t, true)
	second := startSecondDesk(t)
	second.amend("60").exit(t, 3)
	run(t, "desk.js", map[string]string{
		"pictures": os.Getenv("CITYPROOF_PICTURES"), // a folder for a screenshot of each page
		"desk":     o.home, "node": o.URL, "passphrase": passphrase,
		"colleague": second.colleague, "newcomer": openDesk(t, t.TempDir(), t.TempDir()), "invitation": towntest.StartFounder(t).Invitation,
	})
}

// An officer's walk published twenty cameras in the Indian Ocean under another record's law, and nearly did so twice.
func TestDeskImportsWhatTheFileSays(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	bring := func(rows string) *tab {
		return o.visit("bring").attach("Choose a file", "list.csv", "Name,East,North\n"+rows).press("Continue").
			fill("Each row is", "systems").press("Show what").fill("What kind of system", "camera", "Name", "name", "East", "longitude", "North", "latitude").makeDrafts()
	}
	const known = "Station Square cameras,4.1,52.1\n"
	bring(known+"North Gate,-2.28,53.45\n").shows(say("update.title"), "The record dep/1 has this name").tick("North Gate").sign()
	saved := string(read(t, filepath.Join(o.dir, "list.yaml")))
	if strings.Contains(saved, "Station Square") || !regexp.MustCompile(`latitude(: "?53.45|_e7: 534500000)`).MatchString(saved) || strings.Contains(saved, "Municipalities Act") || strings.Contains(saved, "Public space office") {
		t.Errorf("the draft is\n%s", saved)
	}
}

func TestDeskNamesAKeyThatIsNotTheCitys(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	if text := o.visit("").text(); strings.Contains(text, "can't be used") {
		t.Fatalf("with the right key the desk says:\n%s", text)
	}
	other := make([]byte, ed25519.SeedSize)
	write(t, filepath.Dir(o.key), filepath.Base(o.key), fmt.Appendf(nil, "cityproof-key 1\nrole publisher\nlabel other\nalgorithm ed25519\nseed %s\n", base64.StdEncoding.EncodeToString(other)))
	o.visit("").shows("is not among the keys that your city's node takes")
}

// A fourth officer's walk lost a report, met an answer without words, and declared systems twice.
func TestDeskKeepsAFileWhileAnotherAnswerIsWrong(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.visit("new/promise").fill("What will your city do", "We publish our contracts.", "By when", "31 April 2030").
		attach("Choose a file", "plan.txt", "the plan").press("Check what").shows("plan.txt")
	b.fill("By when", inDays(90)).press("Save and leave")
	drafts, _ := filepath.Glob(filepath.Join(o.dir, "promise*.yaml"))
	if len(drafts) != 1 || !strings.Contains(string(read(t, drafts[0])), "plan.txt") {
		t.Errorf("the drafts %v do not name the file", drafts)
	}
}

func TestDeskWarnsOfSystemsThatAreDeclaredTwice(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.visit("bring").attach("Choose a file", "list.csv", "Name;Summary\nStation-Square cameras;\nNorth Gate;East.\nNorth Gate;West.\n").press("Continue").
		fill("What kind of system", "camera", "Name", "name").makeDrafts()
	o.visit("drafts/list/check").shows("You have published “Station Square cameras” already", "has the same name")
}

func TestDeskWarnsOfANamesakeAfterTheFirstPage(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.visit("new/camera").fill("What do people call it?", "Station square camera", "What does it do?", "It films.", "On which day", inDays(20)).
		choose("What is it for?", "Safety and security").press("Continue").shows(say("desk.q.faces"), "Station Square cameras")
}

func TestDeskLabelsAPlatformWithoutPersonalData(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.visit("new/platform").fill("What do people call it", "Data hub").press("Save and leave")
	o.visit("drafts/data-hub/ask/uses").shows(say("desk.q.personal.other"))
}

// A fifth officer's walk lost a page to the list of steps, gave plates the video's time, and missed two of three places.
func TestDeskAsksAboutPlatesAndKeepsAPageThatIsLeft(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.draftCameras()
	b := o.visit("drafts/station-square-cameras/ask/sees").choose("What else does it do?", "Licence plate")
	setAttr(b.field(b.doc, "Nothing"), "checked", "")
	b.press("What is it?")
	b.fill("Where", "Station; 52.1; 4.1\nHigh Street").press("Continue")
	b = o.visit("drafts/station-square-cameras").shows(say("desk.q.kept.plates"))
	b.choose("How long", "For a fixed time").fill("For how long?", "90").press("Continue")
	o.visit("drafts/station-square-cameras").choose("Does a computer decide", "Partly").press("Check what")
	o.visit("drafts/station-square-cameras/check").shows("7 days", "90 days", "Also here, without a position: High Street").press("Sign and publish")
	o.ask("show", "use/1").exit(t, 0, "licence plates", "90 days", "7 days")
}

func TestDeskNamesUnreadCellsAndSavesTheGoodOnes(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.visit("bring").attach("Choose a file", "list.csv", "Name,Since\nBridge,soon\nLock,later\n").press("Continue").
		fill("What kind of system", "algorithm", "Name", "name", "Since", "start").makeDrafts().shows("not understood, and are published as written (2)", ": soon", ": later")
	start := func(row, value string) {
		fields := elements(b.find(b.find(b.doc, "table", "All rows"), "tr", row), "input")
		enter(fields[slices.IndexFunc(fields, func(f *html.Node) bool { return strings.HasPrefix(attr(f, "aria-label"), "On which day") })], value)
	}
	saved := func() string { return string(read(t, filepath.Join(o.dir, "list.yaml"))) }
	start("Bridge", "2019")
	start("Lock", "31 April 2020")
	if b.press("Save"); !strings.Contains(saved(), "2019") || strings.Contains(saved(), "2020") {
		t.Fatalf("the draft is\n%s", saved())
	}
	b.shows("Your file says: later")
	start("Lock", "2020")
	if b.press("Save"); !strings.Contains(saved(), "2020") {
		t.Errorf("the desk says %s", b.text())
	}
}

// An officer signed two wrong answers that the last page of an import did not show, and could correct them only row by row.
func TestDeskShowsAndChangesAnAnswerOfAllRows(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.promise().press("Sign and publish")
	b := o.visit("bring").attach("Choose a file", "list.csv", "Name\nNorth Gate\nSouth Gate\n").press("Continue").
		fill("What kind of system", "camera").makeDrafts()
	forAll := func() []*html.Node { return elements(b.find(b.doc, "tr", "All rows"), "input select") }
	for pages := 0; strings.Contains(b.text(), "All rows") && pages < 10; pages++ {
		b.answerAllRows("GB")
		b.press("Save")
	}
	check := func() *tab { return b.visit("check") }
	b.shows("2 of 2 drafts", "South Gate").press("Check and sign").shows(say("desk.q.special"), say("desk.q.impact"), "Our own words.", "31 days", "Assess the impact (2 times)").
		shows(say("desk.check.promises"), "We publish every camera.")

	file := filepath.Join(o.dir, "list.yaml")
	before := string(read(t, file))
	for _, link := range elements(b.doc, "a") {
		if _, query, ok := strings.Cut(attr(link, "href"), "/table?"); ok {
			b.visit("table?" + query).shows("These rows now say").press("Save")
		}
	}
	if after := string(read(t, file)); after != before || !strings.Contains(after, "start_unknown") {
		t.Errorf("empty cells turned\n%s\ninto\n%s", before, after)
	}

	check().press("Change: How long")
	enter(forAll()[1], "many")
	b.press("Save").shows("These rows now say")
	enter(forAll()[1], "14")
	b.press("Save")
	check().press("Change: How much does it weigh")
	enter(forAll()[0], "high")
	b.press("Save").press("Check and sign").sign()
	o.ask("show", "use/2").exit(t, 0, "14 days")
	o.tab().shows("at least three kinds of people were heard").press("Start: Hear the people affected")
}

func TestDeskAsksWhyDataGoAbroad(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.visit("change/use/1").press("Where are the data stored?").fill("In which country?", "ireland").press("Continue").
		fill("What is your reason?", "A new host.").press("Check what").sign()
	o.visit("change/use/1").shows("By what right do data go abroad (Ireland)?")
}

func TestDeskOpensALockedKeyOnlyWithItsPassphrase(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true)
	for _, c := range []struct {
		page           *tab
		button, opened string
	}{
		{o.promise(), "desk.sign.button", "desk.done"},
		{o.visit("waiting"), "desk.action.continue", "desk.waiting.none"},
	} {
		for _, wrong := range []string{"", "thirteen small ducks"} {
			c.page.fill(say("desk.passphrase"), wrong).press(say(c.button)).shows(say("desk.wrong.passphrase"))
		}
		c.page.fill(say("desk.passphrase"), passphrase).press(say(c.button)).shows(say(c.opened))
	}
}
