package commitment

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// A plain account of what the city did is the judge.
func TestOnlyAPromiseThatWasSimplyKeptReadsSo(t *testing.T) {
	testenv.Variant(t)
	type promise struct {
		text, due, actual     string
		done, withdrawn, flaw bool
		entries               []int
	}
	w, random, all := newWorld(t), rand.New(rand.NewPCG(3, 4)), make([]promise, 80)
	w.pass(3)
	say := func(n int, op declaration.Operation) {
		p := &all[n]
		text := strings.TrimSuffix(pledge(fmt.Sprint(p.text, n), map[bool]string{false: "PLANNED", true: "DONE"}[p.done], p.due), "}")
		p.entries = append(p.entries, len(w.Logs[town].Entries))
		w.say(n+1, op, text+fmt.Sprintf(` measure {baseline: "0" target: "100" actual: %q}}`, p.actual)+document)
	}
	for n := range all {
		all[n] = promise{text: "Signs", due: w.in(random.IntN(60)), actual: "0"}
		say(n, declaration.Publish)
	}
	seen := map[string]bool{}
	for range 5 {
		w.pass(10)
		for n := range all {
			p, op := &all[n], declaration.Amend
			p.flaw = p.flaw || (!p.done || p.actual == "3") && p.due < w.in(0)
			switch deed := random.IntN(12); {
			case p.withdrawn:
				p.withdrawn, op = false, declaration.Reinstate
			case deed == 0:
				p.withdrawn, p.flaw, op = true, true, declaration.Withdraw
			case deed == 1:
				p.text, p.flaw = p.text+"?", true
			case deed == 2:
				p.due, p.flaw = w.in(100), true
			case deed < 5 && p.flaw && len(p.entries) > 0:
				i := random.IntN(len(p.entries))
				w.erase(p.entries[i])
				p.entries = slices.Delete(p.entries, i, i+1)
			case deed == 11:
				p.actual = ""
			case deed < 9:
				p.done, p.actual = true, []string{"100", "100", "3"}[random.IntN(3)]
			}
			say(n, op)
		}
		w.pass(0)
		for n, r := range w.rows(w.report(""), Query{}) {
			p := all[n-1]
			if simply := slices.Equal(r.States, []string{Kept}) && len(r.Notes) == 1; simply != (p.done && !p.flaw && p.actual == "100") {
				t.Fatalf("%s is %v with the notes %v, after %+v", r.Key, r.States, r.Notes, p)
			}
			seen[strings.Join(r.States, " ")] = true
		}
	}
	for _, states := range []string{"kept", "kept late", "kept erased", "kept weakened", "short"} {
		if !seen[states] {
			t.Errorf("no promise was %q", states)
		}
	}
}

func TestWhatContradictsADenial(t *testing.T) {
	testenv.Variant(t)
	// Each step takes ten days, and the denial is made on day 0. A system has its status and its start.
	for steps, want := range map[string]string{
		"IN_USE:5":                    "[contradicted] 5",
		"IN_USE:-100":                 "[contradicted] 0",
		"PLANNED:50":                  "[open] 50",
		"PLANNED:15":                  "[contradicted] 15",
		"PLANNED:25 withdraw":         "[withdrawn]",
		"PLANNED:25 RETIRED:25":       "[open]",
		"SUSPENDED:5":                 "[contradicted] 5",
		"SUSPENDED:-5":                "[open]",
		"IN_USE:5 withdraw":           "[withdrawn contradicted] 5",
		"IN_USE:5 RETIRED:5":          "[contradicted] 5",
		"withdraw IN_USE:10":          "[withdrawn]",
		"withdraw IN_USE:5":           "[withdrawn contradicted] 5",
		"mention":                     "[open]",
		"mention IN_USE:-100":         "[contradicted] 20",
		"mention withdraw IN_USE:-99": "[withdrawn]",
		"IN_USE:5 erase":              "[open] unseen",
	} {
		w := newWorld(t)
		w.pass(3)
		began, op, entry := w.in(0), declaration.Publish, 0
		w.say(1, declaration.Publish, denial)
		for step := range strings.FieldsSeq(steps) {
			w.pass(10)
			status, start, _ := strings.Cut(step, ":")
			days, _ := strconv.Atoi(start)
			system := fmt.Sprintf(`status: STATUS_%s starts_on: %q capabilities {scheme: SCHEME_DPV_AI code: "FaceRecognition"}`, status, rulebook.AddDays(began, days))
			switch step {
			case "withdraw":
				w.say(1, declaration.Withdraw, denial)
				continue
			case "erase":
				w.erase(entry)
				continue
			case "mention":
				system = `name {texts {lang: "en" value: "Face recognition"}}`
			}
			entry = len(w.Logs[town].Entries)
			w.state("dep/1", op, "deployment {"+system+"}")
			op = declaration.Amend
		}
		w.pass(10)
		r := w.rows(w.report(""), Query{})[1]
		got := fmt.Sprint(r.States)
		for _, c := range r.Conflicts {
			got += fmt.Sprint(" ", rulebook.DaysBetween(began, c.From))
		}
		if r.Unseen != 0 {
			got += " unseen"
		}
		if got != want || strings.Contains(fmt.Sprint(r.Notes), "dep/1") == strings.HasSuffix(want, "]") {
			t.Errorf("after %s, the denial is %s with %v, want %s", steps, got, r.Notes, want)
		}
	}
}
