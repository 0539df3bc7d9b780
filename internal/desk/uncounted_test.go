package desk_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// Each row is published by the command, after those above it.
func TestNoNoticeIsSignedThatWouldNotCountAsWritten(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	day := func(n int) string { return time.Now().UTC().AddDate(0, 0, n).Format(time.DateOnly) }
	ask := func(days int) string {
		return "notice: decision\nabout: not/1\ntext: Please.\ndue_on: " + day(days) + "\n"
	}
	move := func(verb string, days int) string {
		return verb + ": not/2\nreason: The board.\nset: {due_on: " + day(days) + "}\n"
	}
	reply := func(kind, leaf, text string) string {
		return fmt.Sprintf("notice: %s\ntext: %s\nabout_ref: {origin: office.example/log, leaf: %s}\n", kind, text, strings.Repeat(leaf, 64))
	}
	const early = "at least 30 days"
	for i, c := range []struct{ draft, refusal string }{
		{"notice: template\ntext: Dig once.\ntemplate: {name: Dig once, commitment: {kind: adopt_policy, target: dig_once}}\n", ""},
		{ask(28), early},
		{ask(60), ""},
		{ask(70), "not/2 asks for that policy already"},
		{move("amend", 5), early},
		{move("amend", 31), ""},
		{"withdraw: not/2\nreason: Not now.\n", ""},
		{move("reinstate", 5), early},
		{reply("dispute", "a", "One.") + "---\n" + reply("dispute", "a", "Two."), "only the first dispute"},
		{reply("dispute", "a", "One."), ""},
		{reply("dispute", "a", "Two."), "only the first dispute"},
		{reply("dispute", "b", "Another finding."), ""},
		{reply("decision", "c", "It stands."), ""},
		{reply("decision", "c", "It falls."), "only the first answer"},
	} {
		got := o.ask("publish", write(t, o.dir, fmt.Sprint("row-", i, ".yaml"), []byte(c.draft)), "--key", o.key, "--yes")
		if (got.code != 0) != (c.refusal != "") || !strings.Contains(spacedOut(got.out), c.refusal) {
			t.Errorf("%s\nexits %d, want the refusal %q:\n%s", c.draft, got.code, c.refusal, got.out)
		}
	}
}

func spacedOut(text string) string { return strings.Join(strings.Fields(text), " ") }
