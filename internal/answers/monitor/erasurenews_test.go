package monitor

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// meter says a revision of a system, and returns its entry.
func (n *world) meter(number int, op declaration.Operation, name, reason string) int {
	text := fmt.Sprintf(`deployment {name {texts {lang: "en" value: %q}}} reason {texts {lang: "en" value: %q}}`, name, reason)
	entry := len(n.Logs[city].Entries)
	n.state(fmt.Sprint("dep/", number), op, text)
	return entry
}

// eraseFor leaves the text on the node, as a mirror keeps it for 14 days.
func (n *world) eraseFor(entry int, reason string) {
	log := n.Logs[city]
	text := log.FileOf(entry)
	log.EraseFor(fmt.Sprint("not/", len(log.Entries)), entry, reason, alliancetest.FoundedAt)
	log.Files[sha256.Sum256(text)] = text
}

// hear returns what a person and a program get in one run.
func (n *world) hear() (person, program []watch.Event) {
	n.t.Helper()
	n.Beat(time.Minute)
	into := func(got *[]watch.Event) func(context.Context, watch.Event) error {
		return func(_ context.Context, e watch.Event) error { *got = append(*got, e); return nil }
	}
	must(n.t, n.run(n.t.Context(), Channel{Name: "mail", Send: into(&person)}, Channel{Name: "command", IsProgram: true, Send: into(&program)}))

	for _, e := range slices.Concat(person, program) {
		if strings.Contains(e.Text+e.Title, "Quillfeather") {
			n.t.Errorf("an event quotes an erased text: %s", e.Text)
		}
	}
	return person, program
}

func (n *world) wantTexts(events []watch.Event, texts ...string) {
	n.t.Helper()
	if !slices.EqualFunc(events, texts, func(e watch.Event, text string) bool { return strings.Contains(e.Text, text) }) {
		n.t.Errorf("got %+v, want events with %q", events, texts)
	}
}

// threeMeters returns a world whose monitor knows two revisions of three systems, and their entries.
func threeMeters(t *testing.T) (n *world, entries [4][2]int) {
	n = newWorld(t, false)
	for number := 1; number <= 3; number++ {
		entries[number][0] = n.meter(number, declaration.Publish, "For Quillfeather", "New")
		entries[number][1] = n.meter(number, declaration.Amend, "Still for Quillfeather", "Review")
	}
	n.Beat(time.Minute)
	n.want(audit.True)
	return n, entries
}

func TestPeopleGetAnErasureOnceAndProgramsEachEntry(t *testing.T) {
	n, entries := threeMeters(t)
	n.meter(1, declaration.Amend, "Meter", "Asked")
	n.eraseFor(entries[1][1], "Asked")
	n.eraseFor(entries[2][1], "Asked")
	n.meter(2, declaration.Amend, "Meter", "Asked")
	n.meter(1, declaration.Amend, "Noise meter", "Asked")
	person, program := n.hear()
	n.wantTexts(person, "erases 2 versions of 2 records: dep/1, dep/2", "Noise meter")
	n.wantTexts(program, "dep/1 revision 3", "dep/1 revision 2 is erased", "dep/2 revision 2 is erased", "dep/2 revision 3", "Noise meter")

	n.eraseFor(entries[1][0], "Asked")
	n.eraseFor(entries[3][0], "A court said so")
	n.eraseFor(entries[2][0], "Asked")
	person, program = n.hear()
	n.wantTexts(person, "erases 2 versions of 2 records: dep/1, dep/2", "dep/3 revision 1 is erased")
	if len(program) != 3 || program[0].Erases != "dep/1" || program[1].Erases != "dep/3" || program[2].Erases != "dep/2" {
		t.Errorf("a program gets %+v, want each notice with its record", program)
	}

	person, program = n.hear()
	n.wantTexts(slices.Concat(person, program))
}

func TestAFilterOfKindsLosesNoPartOfAnErasure(t *testing.T) {
	n, entries := threeMeters(t)
	n.opts.Kinds = []watch.Kind{watch.Changed}
	for number := 1; number <= 3; number++ {
		n.meter(number, declaration.Amend, "Meter", "Asked")
		n.eraseFor(entries[number][1], "Asked")
	}
	person, _ := n.hear()
	n.wantTexts(person, "erases 3 versions of 3 records")
}

func TestAnErasureOfAPromiseStaysAWeakening(t *testing.T) {
	n, entries := threeMeters(t)
	promise := len(n.Logs[city].Entries)
	n.state("com/1", declaration.Publish, `commitment {text {texts {lang: "en" value: "We audit."}}}`)
	n.hear()

	n.eraseFor(entries[1][0], "Asked")
	n.eraseFor(promise, "Asked")
	person, _ := n.hear()
	n.wantTexts(person, "com/1, dep/1")
	if len(person) == 1 && (person[0].Kind != watch.Weakened || !strings.HasSuffix(person[0].Check, "/com/1")) {
		t.Errorf("got %+v, want a weakening that leads to the promise", person[0])
	}
}
