package desk_test

import (
	"bytes"
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// pair chooses records in the menus of the first new rows. An empty value leaves a menu as it is.
func (b *tab) pair(values ...string) *tab {
	for _, menu := range elements(b.doc, "select") {
		if attr(menu, "name") == "same" && len(values) > 0 {
			if values[0] != "" {
				enter(menu, values[0])
			}
			values = values[1:]
		}
	}
	return b
}

func TestARenamedRowKeepsItsNumberByEveryWay(t *testing.T) {
	testenv.Variant(t)
	const first = "Name,Description\nPermit check (pilot),Compares applications.\nBin forecast,Predicts full bins.\nHelp chat,Answers questions.\n"
	const next = "Name,Description\nPermit checker,Looks applicants up.\nWaste model,Plans the rounds.\nHelp chat,Answers questions.\n"
	for _, way := range []string{"desk", "terminal", "script"} {
		o := startNamedDesk(t)
		t.Chdir(o.dir)
		args := func(content string, flags ...string) []string {
			return append([]string{"import", "table", write(t, o.dir, "list.csv", []byte(content)), "--update", "--reason", "The review.",
				"--key", o.key, "--trust", o.Trust}, flags...)
		}
		run(t, args(first, "--yes", "--mapping", o.allPublic(""))...).exit(t, 0)
		switch way {
		case "desk":
			b := o.upload("list.csv", next)
			b.answerTheTable()
			b.counts("New2No longer in the file2Unchanged1").shows("Its name is like “Permit check (pilot)”.")
			b.pair("new/permit-checker=dep/1", "new/waste-model=dep/1").press(say("renamed.show")).shows(say("renamed.twice"))
			b.pair("", "new/waste-model=dep/2").because("The review.").press(say("desk.sign.button"))
			if records := strings.Join(o.records(), "\n"); strings.Contains(records, "Waste model") {
				t.Fatalf("a change was signed before she saw it:\n%s", records)
			}
			b.counts("Changed2Unchanged1").shows(say("renamed.unsigned"), "“Waste model” is “Bin forecast” (dep/2) under a new name").because("The review.").sign()
		case "terminal":
			var out bytes.Buffer
			lines := []string{"1=dep/3", "1=dep/1 2 = dep/2"}
			officer := &typist{shown: &out, answer: func(since string) (line string) {
				if strings.HasSuffix(since, `or "none": `) {
					line, lines = lines[0], lines[1:]
					return line
				}
				return "y"
			}}
			settings := map[string]string{"XDG_CONFIG_HOME": t.TempDir()}
			a := &app.App{In: officer, Terminal: true, Out: &out, Err: &out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
			ran{cli.Main(t.Context(), a, args(next)), out.String()}.exit(t, 0, "type 1=dep/1", `"dep/3" is no published record`, "0 new, 2 changed, 0 missing")
		default:
			run(t, args(next, "--dry-run")...).exit(t, 0, `[new/permit-checker] "Permit checker", perhaps dep/1`, "--same KEY=RECORD")
			run(t, args(next, "--yes", "--same", "new/waste-model=dep/3")...).exit(t, 2, "--same")
			run(t, args(next, "--yes", "--same", "new/permit-checker=dep/1", "--same", "new/waste-model=dep/2")...).exit(t, 0)
		}
		records := o.records()
		if len(records) != 4 || !strings.Contains(records[0], "Permit checker") || !strings.Contains(records[1], "Waste model") ||
			!strings.Contains(records[3], "2 changed") { // That is the update's notice.
			t.Errorf("by %s, the records are:\n%s", way, strings.Join(records, "\n"))
		}
	}
}
