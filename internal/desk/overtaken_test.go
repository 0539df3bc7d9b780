package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestNobodysChangeIsOverwrittenUnnoticed(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	const question, check = "What does it do?", "drafts/station-square-cameras/check"
	write(t, o.dir, "station-square-cameras.yaml", []byte(strings.Replace(towntest.Cameras(), "\nsummary:", "\nunits: 7\nsummary:", 1)))
	other := openDesk(t, t.TempDir(), o.dir, "--trust", o.Trust)
	open := func(home string) *tab { return newTab(t).visit(home + check).press(say("desk.page.what")) }

	mine, discarding := open(o.home), o.visit(check)
	open(other).fill(question, "Theirs.", "How many", "9").press("Continue")
	mine.fill(question, "Mine.").press("Continue").shows("meanwhile, to: Theirs.").press("Continue").shows("Mine.", "9 devices").press(say("desk.page.what"))
	discarding.press(say("desk.discard")).shows(say("desk.overtaken")).press(say("desk.overtaken.look")).shows("Mine.")

	withholding := func(home, law string) *tab {
		b := newTab(t).visit(home + check).press(say("order.withhold"))
		return b.choose(say("order.withhold.which"), "Number of devices").choose(say("order.withhold.reason"), "Security").fill(say("order.law"), law)
	}
	back := withholding(o.home, "After Back")
	withholding(o.home, "First").press("Continue").shows(say("desk.check"))
	back.press("Continue").shows(say("desk.check"))
	late := withholding(o.home, `Act "<b>" $1`)
	withholding(other, "Their act").press("Continue")
	if late.press("Continue").shows(say("desk.overtaken")); !strings.Contains(o.saved("station-square-cameras.yaml"), "Their act") {
		t.Error("the colleague's change is gone")
	}
	late.press(say("desk.overtaken.send")).sign()
	o.ask("show", "dep/1").exit(t, 0, `Act "<b>" $1`, "Mine.")
	mine.fill(question, "Too late.").press("Continue").shows(say("desk.overtaken.signed"), "Too late.")
}
