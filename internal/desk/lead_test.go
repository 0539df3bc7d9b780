package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// follow accepts a table as makeDrafts does, and stays on the page to which the desk leads.
func (b *tab) follow() *tab {
	b.t.Helper()
	if b.press("Continue"); strings.Contains(b.text(), "This is what your choices give") {
		b.press("Continue")
	}
	return b
}

func TestATableWithPurposesIsSignedAtOnceAndCompletedLater(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Name,Description\nBridge,Opens it.\n").fill("What kind of system", "algorithm").follow()
	b.shows(say("complete.first"), say("update.uses.complete"), "Opens it.").lacks("Step 1").sign()
	b.press(say("complete.later")).shows(say("complete.title"), "Bridge")
}

func TestOnlyAMissingPurposeIsAskedBeforeSigning(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Name,Description\nBridge,Opens it.\nLock,\n").fill("What kind of system", "algorithm").follow()
	b.shows(say("complete.purpose"), "Lock").lacks("Bridge", "Step 1")
	b.press("Save").shows(say("complete.purpose"))
	enter(elements(b.find(b.doc, "tr", "All rows"), "input")[0], "Closes it.")
	b.press("Save").shows(say("complete.first"), "Opens it.", "Closes it.").sign()
	o.ask("show", "dep/2", "--json").exit(t, 0, "IMPORTED_BY_CITY", "Closes it.")
}

func TestOnlyWhatTheDeskFilledInIsLabelled(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	const rows = "Name,Description,Status,Start date\nBridge,Opens it.,In use,2021-03-10\nLock,Closes it.,,2021-03-10\n"
	b := o.upload("list.csv", rows).fill("What kind of system", "algorithm").makeDrafts().finishTable().press("Check and sign")
	draft := strings.TrimSuffix(b.url.Path, "/check")
	for row, want := range map[string]bool{"0": false, "1": true} {
		page := b.visit(draft + "/ask/facts?row=" + row)
		status := page.find(page.doc, "legend label", say("desk.q.status")).Parent
		if got := strings.Contains(textOf(status), say("complete.from.guess")); got != want {
			t.Errorf("the status of row %s is labelled as a guess: %v, want %v", row, got, want)
		}
	}
	b.visit(draft + "/check").sign()
	o.visit("change/dep/1").lacks(say("desk.from.usual"), say("desk.from.answers"), say("complete.from"), say("complete.from.guess"))
}
