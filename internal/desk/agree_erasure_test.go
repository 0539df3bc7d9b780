package desk_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// erasureTown starts a desk whose city has published some files.
func erasureTown(t *testing.T, files ...string) *workplace {
	t.Helper()
	o := startDesk(t, false)
	for i, text := range files {
		o.ask("publish", write(t, o.dir, fmt.Sprint(i, ".yaml"), []byte(text)), "--key", o.key, "--yes").exit(t, 0)
	}
	return o
}

// erasureByCommand gives the order that workplace.erasing types.
func (o *workplace) erasureByCommand(args ...string) ran {
	o.t.Helper()
	return o.ask(append([]string{"erase", "--ground", "personal_data", "--authority", "Privacy office", "--reason", "It named a <resident>.",
		"--dir", o.dir, "--workspace", filepath.Join(o.dir, "cityproof.yaml"), "--key", o.key, "--yes"}, args...)...)
}

// erasureOutcome tells every revision of the log, without what is random. A notice of erasure goes by what it erases.
func (o *workplace) erasureOutcome() (lines []string) {
	o.t.Helper()
	var all []*client.Record
	must(o.t, o.Client.List(o.t.Context(), "", true, func(newest *client.Record) error {
		history, err := o.Client.History(o.t.Context(), newest.Statement.Subject.String(), "")
		all = append(all, history...)
		return err
	}))
	ids := map[string]string{}
	for _, r := range all {
		ids[string(r.Hash[:])] = fmt.Sprintf("%s@%d", r.Statement.Subject, r.Statement.Revision)
	}
	for _, r := range all {
		id := ids[string(r.Hash[:])]
		if r.Body == nil {
			lines = append(lines, id+" is erased")
			continue
		}
		r.Body.Nonce = nil
		if e := r.Body.GetNotice().GetErasure(); e != nil {
			id = "the erasure of " + ids[string(e.GetLeaf())]
			e.Leaf, e.BodySha256 = nil, nil
		}
		lines = append(lines, fmt.Sprint(id, ": ", r.Statement.Operation, " ", r.Body))
	}
	slices.Sort(lines)
	return lines
}

func erasureCameras(label string) string {
	return strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: [{label: "+label+"}]\nparties:", 1)
}

const (
	erasureRelabel = "amend: dep/1\nreason: Wrong.\nset:\n  sites[1].label: Mill Lane\n"
	erasureRecount = "amend: dep/1\nreason: Counted.\nset:\n  units: 2\n"
	erasureLetter  = "notice: correction\nabout: [dep/1]\ntext: It is not At Thistlewick.\n"
)

// erasureKeeping ticks the versions that have a name, keeps their records, and returns the page that signs it.
func (o *workplace) erasureKeeping(name string) *tab {
	o.t.Helper()
	b := o.erasing("dep/1", "System, version 1").press(say("order.back")).tick("Keep the record")
	b.fill(say("order.erase.words"), name).press(say("desk.search.button"))
	for _, label := range elements(b.doc, "label") {
		if strings.HasSuffix(textOf(label), say("order.erase.holds")) {
			setAttr(elements(label.Parent, "input")[0], "checked", "checked")
		}
	}
	return b.press("Continue")
}

func TestCommandAndDeskAgreeOnAnErasure(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	named, first := erasureCameras("At Thistlewick"), []string{"dep/1", "--revision", "1"}
	for name, tc := range map[string]struct {
		files    []string
		commands [][]string
		desk     func(*workplace) *tab // up to the last signature
		erased   []string
	}{
		"an earlier revision, with the notice that quotes it": {[]string{named, erasureRelabel}, [][]string{first},
			func(o *workplace) *tab { return o.erasing("dep/1", "System, version 1") }, []string{"dep/1@1", "not/1@1"}},
		"a record that stays": {[]string{named}, [][]string{{"dep/1", "--keep-without", "thistlewick"}},
			func(o *workplace) *tab { return o.erasureKeeping("thistlewick") }, []string{"dep/1@1"}},
		"all revisions with a name": {[]string{named, erasureRecount, erasureLetter}, [][]string{{"dep/1", "--keep-without", "Thistlewick", "--all-revisions"}},
			func(o *workplace) *tab { return o.erasureKeeping("Thistlewick") }, []string{"dep/1@1", "dep/1@2", "not/2@1"}},
		"a name that only the past has": {[]string{named, erasureRelabel}, [][]string{{"dep/1", "--keep-without", "Thistlewick", "--all-revisions"}},
			func(o *workplace) *tab { return o.erasureKeeping("Thistlewick") }, []string{"dep/1@1", "not/1@1"}},
		"an order that is repeated": {[]string{named, erasureRelabel}, [][]string{first, append(first, "--again")},
			func(o *workplace) *tab {
				o.erasing("dep/1", "System, version 1").press(say("desk.sign.button"))
				return o.visit("erase/dep/1").tick(say("order.erase.again")+": System").choose(say("order.erase.ground"), "Personal data").
					fill(say("order.erase.authority"), "Privacy office", say("order.erase.reason"), "It named a <resident>.").press("Continue")
			}, []string{"dep/1@1", "not/1@1"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			command, desk := erasureTown(t, tc.files...), erasureTown(t, tc.files...)
			for _, args := range tc.commands {
				command.erasureByCommand(args...).exit(t, 0)
			}
			b := tc.desk(desk)
			twice := b.pressing(say("desk.sign.button"))
			b.press(say("desk.sign.button")).shows(say("order.erase.signed"))
			newTab(t).load(twice)

			got := desk.erasureOutcome()
			if diff := cmp.Diff(command.erasureOutcome(), got); diff != "" {
				t.Errorf("the logs differ (-command +desk):\n%s", diff)
			}
			var erased []string
			for _, line := range got {
				if id, ok := strings.CutSuffix(line, " is erased"); ok {
					erased = append(erased, id)
				}
			}
			if !slices.Equal(erased, tc.erased) {
				t.Errorf("erased %q, want %q", erased, tc.erased)
			}
		})
	}
}

func TestCommandAndDeskAgreeOnWhatAnErasureLeaves(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	t.Run("a notice that a person wrote", func(t *testing.T) {
		o := erasureTown(t, erasureCameras("At Thistlewick"), erasureLetter)
		o.erasing("dep/1", "System, version 1").shows(say("order.erase.missed"), "Notice, version 1")
		o.erasureByCommand("dep/1").exit(t, 0, "not/1, revision 1")
	})
	t.Run("another record with the name", func(t *testing.T) {
		o := erasureTown(t, erasureCameras("At Thistlewick"), fmt.Sprintf(policyDraft, "We thank Mrs Thistlewick."))
		o.erasing("dep/1", "System, version 1").press(say("order.back")).fill(say("order.erase.words"), "Thistlewick").
			press("Continue").shows(say("order.erase.missed"), "We thank Mrs Thistlewick")
		o.erasureByCommand("dep/1", "--keep-without", "Thistlewick").exit(t, 2, "com/1, revision 1: We thank Mrs Thistlewick.")
	})
}

func TestCommandAndDeskAgreeOnThePartsOfAName(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const name, sentence = "Odile Thistlewick", "Mrs Thistlewick has asthma."
	o := erasureTown(t, erasureCameras("At "+name+". "+sentence))
	b := o.erasureKeeping(name).shows(say("order.erase.part"), sentence)
	b.press(say("order.back")).fill(say("order.erase.reason"), "THISTLEWICK asked.").press("Continue").shows("This repeats", "THISTLEWICK")
	o.ask("erase", "dep/1", "--keep-without", name, "--ground", "personal_data", "--authority", "Odile", "--reason", "Private.",
		"--workspace", filepath.Join(o.dir, "cityproof.yaml"), "--key", o.key, "--yes").exit(t, 1, `the authority repeats "Odile"`)
	o.erasureByCommand("dep/1", "--keep-without", name).exit(t, 0, "A part of the name STAYS in dep/1:\n  "+sentence)
}

func TestAllRevisionsErasesNothingForAPartOfAWord(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := erasureTown(t, erasureCameras("January Quay"), strings.Replace(erasureRelabel, "Mill Lane", "At Jan", 1))
	o.erasureByCommand("dep/1", "--all-revisions").exit(t, 2, "--keep-without")
	o.erasureByCommand("dep/1", "--all-revisions", "--keep-without", "Janu").exit(t, 1, "nothing was erased")
	o.erasureByCommand("dep/1", "--all-revisions", "--keep-without", "Jan").exit(t, 0, "erase each:\n  dep/1, revision 1")
	o.ask("show", "dep/1", "--revision", "1").exit(t, 0, "January Quay")
	o.ask("show", "dep/1").exit(t, 0, "At […]")
}

// loseHistory opens a new desk at a line over which the node seems to have lost a record's list of
// revisions, and the text of the first. Commands use that line too.
func (o *workplace) loseHistory(subject string) {
	t := o.t
	first, err := o.Client.Link(t.Context(), subject, 1)
	must(t, err)
	node, err := url.Parse(o.URL)
	must(t, err)

	proxy := httputil.NewSingleHostReverseProxy(node)
	line := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		has := func(part string) bool { return strings.Contains(r.URL.String(), part) }
		switch {
		case has("/bodies/bundle/"):
			http.NotFound(w, r)
		case has("history") && has(url.QueryEscape(subject)), has("/api/") && has(fmt.Sprintf("%x", first.Statement.BodySHA256)):
			_, _ = w.Write([]byte("{}"))
		default:
			proxy.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(line.Close)

	o.URL = line.URL
	dir := filepath.Dir(write(t, t.TempDir(), "cityproof.yaml", []byte("language: en\nnode: "+line.URL+"\n")))
	o.home = openDesk(t, t.TempDir(), dir, "--key", o.key, "--trust", o.Trust)
}

func TestCommandAndDeskAgreeThatAFailedSearchStopsNoOrder(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := erasureTown(t, erasureCameras("At Thistlewick"), erasureRelabel, "amend: use/1\nreason: Shorter.\nset:\n  keeps[video]: 1 day\n")
	o.loseHistory("use/1")

	o.erasing("dep/1", "System, version 1").shows(say("order.erase.unsearched")).press(say("desk.sign.button")).shows(say("order.erase.signed"))
	o.erasureByCommand("dep/1", "--keep-without", "Mill Lane").exit(t, 3, "The erasure is in the log", "not all records could be searched")
	o.erasureByCommand("dep/1").exit(t, 0, "warning: could not read all")
}

func TestAnUnreadHistoryCostsNeitherTheRecordNorTheOrder(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := erasureTown(t, erasureCameras("At Thistlewick"), erasureRelabel)
	older := o.erasing("dep/1", "System, version 1").pressing(say("desk.sign.button"))

	o.loseHistory("dep/1")
	b := newTab(t)
	again := b.request(http.MethodPost, o.home+"erase/dep/1", older.Body)
	again.Header.Set("Content-Type", older.Header.Get("Content-Type"))
	again.Header.Set("Origin", "http://"+again.Host)
	b.load(again).shows(say("order.erase.unsearched"), say("desk.error.changed")).lacks(say("order.erase.signed"))

	b = o.erasing("dep/1", "System, version 2").shows(say("order.erase.stands"))
	b.press(say("order.back")).tick("Keep the record").fill(say("order.erase.words"), "the square").press("Continue").shows("They film […].")
}

func TestAnErasureWarnsOfTheDutiesThatItsRecordMeets(t *testing.T) {
	t.Parallel()
	o := erasureTown(t, towntest.Cameras(), "pledge: adopt_policy\ntarget: dig_once\nconsequence: fine\ndue: 2099-01-01\n")
	const warning = "no longer count as met"
	o.erasureByCommand("com/1").exit(t, 0, warning, "O-11")
	if r := o.erasureByCommand("dep/1"); r.code != 0 || strings.Contains(r.out, "O-11") {
		t.Errorf("erasing a system exits %d:\n%s", r.code, r.out)
	}
}
