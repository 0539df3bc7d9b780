package desk_test

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// lateWorld has two cities that are late with a pledge and with a report.
func lateWorld(t *testing.T) *roundWorld {
	w := newRoundWorld(t)
	w.say(asker, "not/1", `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2026 due_on: "2027-01-31"}`)
	for _, city := range []string{"kr-busan", "jp-minato"} {
		w.say(city, "com/1", `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2026-12-20" text {texts {lang: "en" value: "We light the quay."}}}`)
	}
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 30)
	w.endDay()
	return w
}

func TestASentLetterIsKeptOrSheIsTold(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	gap := func(w *roundWorld) { w.gaps = []error{errors.New("a head is not confirmed")} }
	for _, page := range []string{"late/kr-busan", "letters", "round/remind/2026/kr-busan", "letters?year=2026"} {
		for name, c := range map[string]struct {
			meanwhile func(*roundWorld)
			isKept    bool
		}{
			"a log has a gap":     {gap, true},
			"the pilot is away":   {func(w *roundWorld) { w.away = errors.New("no answer") }, true},
			"and a day has ended": {func(w *roundWorld) { w.endDay(); w.away = errors.New("no answer") }, false},
		} {
			t.Run(page+", "+name, func(t *testing.T) {
				w := lateWorld(t)
				b := newTab(t).visit(w.deskOf(asker) + page).shows("I sent")
				c.meanwhile(w)
				b.press("I sent").shows(say(map[bool]string{true: "settle.letter.kept", false: "settle.letter.unkept"}[c.isKept]))
				copies, err := filepath.Glob(filepath.Join(w.dir, "letter-*kr-busan-"+w.Now.Format("2006-01-02")+".txt"))
				if must(t, err); (len(copies) == 1 && strings.Contains(string(read(t, copies[0])), "담당자님께")) != c.isKept {
					t.Errorf("the copies are %v, want the letter kept: %v", copies, c.isKept)
				}
			})
		}
	}
}

func TestALetterThatLacksADutyIsNotKept(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := lateWorld(t)
	home := w.deskOf(asker)
	one, all := newTab(t).visit(home+"late/kr-busan"), newTab(t).visit(home+"letters")
	w.say("kr-busan", "com/2", `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2026-12-21"}`)
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, -1)
	one.press("I sent").shows(say("desk.letter.changed"))
	all.press("I sent").shows(say("desk.letter.changed"))
	newTab(t).visit(home + "late").lacks("You sent a letter")
}

func TestLateMembersShowsThatAFindingIsOut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := lateWorld(t)
	const out = "You published a finding about this"
	newTab(t).visit(w.deskOf(asker) + "late").lacks(out)
	w.say(asker, "fin/1", `finding {type: FINDING_TYPE_OBLIGATION rule_id: "O-10" about {city: "kr-busan" subject: "com/1"} due_on: "2026-12-20" verdict: VERDICT_OVERDUE}`)
	w.endDay()
	b := newTab(t).visit(w.deskOf(asker) + "late")
	for city, want := range map[string]bool{"City of busan": true, "City of minato": false} {
		if row := textOf(b.find(b.doc, "li", city)); strings.Contains(row, out) != want {
			t.Errorf("the row is %q, want a finding in it: %v", row, want)
		}
	}
}
