package integration_test

import (
	"net/http"
	"regexp"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// A thief of the log's keys plants a notice by an unknown key. The city recovers, and later its node can't ask the registry about it.
func TestT36ForgedNoticeIsNotObeyedLater(t *testing.T) {
	t.Parallel()
	for _, how := range []string{"move", "leave"} {
		t.Run(how, func(t *testing.T) {
			inMemory(t, func(t *testing.T) { testForgedNotice(t, how) })
		})
	}
}

func testForgedNotice(t *testing.T, how string) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	_, body := pledgeToErase(t, m)
	e := impersonate(t, m, "")
	leaf, sum := findEntry(t, e.base, "com/1")
	shape, err := declaration.ParseSigned(erasureNotice(t, e, 77, leaf, sum))
	noError(t, err)
	forged, err := declaration.Sign(declaration.PayloadType, shape.Statement.Format(), alliancetest.Key("nobody"))
	noError(t, err)
	e.show(e.show(e.branch(forged.Format()), "mirror", 4, a.all[:4]...), "witness", 4, a.all[:4]...)
	noError(t, e.server.Close())
	m.loses("data", "state", "mirror")
	m.keepsLogKeys()
	m.start()
	m.declare(0, patience)
	status := func() int { _, code, _ := m.get(m, "/log"+body); return code }
	if status() != http.StatusOK {
		t.Fatalf("after the recovery: %d", status())
	}
	if how == "move" {
		_, request := m.askToMove("second")
		a.holders(0, "move", request)
	} else {
		m.own(0, "member", "leave")
		m.stop()
		m.configure(func(text string) string { return regexp.MustCompile(`(?m)^\s*root:.*\n`).ReplaceAllString(text, "") })
		m.launch()
	}
	time.Sleep(6 * time.Second)
	if code := status(); code != http.StatusOK {
		t.Errorf("the city's node answers %d for a final body that only an unknown key asked to erase; a mirror answers %d", code, copyAnswers(a.all[1], m, body))
	}
}
