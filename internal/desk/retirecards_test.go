package desk_test

import (
	"bytes"
	"crypto/rand"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// retiring is a pilot's secretariat, whose colleagues each sign one card and then lose their key.
type retiring struct {
	t    *testing.T
	dir  string
	town *towntest.Town
}

// command runs one about the secretariat's keys. answers is what a person types, if one is there.
func (r *retiring) command(answers string, args ...string) string {
	r.t.Helper()
	var out bytes.Buffer
	settings := r.t.TempDir()
	a := &app.App{
		In: strings.NewReader(answers), Out: &out, Err: &out, Terminal: answers != "", Now: time.Now, Rand: rand.Reader,
		Getenv: func(name string) string { return map[string]string{"XDG_CONFIG_HOME": settings}[name] },
	}

	args = append(args, "--root", pilot.RootFile(r.dir), "--workspace", filepath.Join(pilot.Workspace(r.dir), "cityproof.yaml"),
		"--key", pilot.KeyFile(r.dir, "officer-1"), "--key", pilot.KeyFile(r.dir, "recovery"))
	if code := cli.Main(r.t.Context(), a, args); code != 0 {
		r.t.Fatalf("%q exits with %d: %s", args, code, &out)
	}
	return strings.Join(strings.Fields(out.String()), " ")
}

func (r *retiring) officeOf(keyFile string) *office.Office {
	key, err := signingkey.ReadFile(keyFile, nil)
	must(r.t, err)

	o := r.town.Office(r.t, towntest.Officer())
	o.Key = key
	o.Home = office.Folder(r.t.TempDir())
	return o
}

// awaitTray waits until the node takes a key, or no longer does.
func (r *retiring) awaitTray(o *office.Office, isTaken bool) {
	r.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		_, err := o.Cards(r.t.Context())
		if (err == nil) == isTaken {
			return
		}
		if time.Now().After(deadline) {
			r.t.Fatalf("Cards() = %v, want the key taken: %v", err, isTaken)
		}
	}
}

// addColleague enters a key, which saves the card of a table with the key's label as its name.
func (r *retiring) addColleague(label string) *office.Office {
	file := filepath.Join(r.t.TempDir(), "colleague.key")
	run(r.t, "keygen", file, "--plain", "--label", label).exit(r.t, 0)
	r.command("", "member", "change", "--new", file)

	o := r.officeOf(file)
	r.awaitTray(o, true)
	must(r.t, o.SaveCard(r.t.Context(), &card.Card{Table: "table of " + label}))
	return o
}

func TestWhoeverRetiresAKeySignsItsCardsAnewUnlessSheSaysNo(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	r := &retiring{t: t, dir: filepath.Join(t.TempDir(), "pilot")}
	startPilot(t, r.dir)("log/final")
	ws, err := app.FindWorkspace("", pilot.Workspace(r.dir))
	must(t, err)
	r.town = &towntest.Town{URL: ws.Node}
	r.town.Client, err = client.Dial(t.Context(), client.Options{Node: ws.Node})
	must(t, err)
	defer r.town.Client.Close()
	home := openDesk(t, t.TempDir(), pilot.Workspace(r.dir), "--root", pilot.RootFile(r.dir), "--key", pilot.KeyFile(r.dir, "officer-1"))

	const told = "until an officer imports it"
	inTerminal := func(answers string, isTold bool, flags ...string) func(string) {
		return func(label string) {
			out := r.command(answers, append([]string{"key", "retire", label}, flags...)...)
			if strings.Contains(out, told) != isTold || strings.Contains(out, "table of "+label) == slices.Contains(flags, "--misused") {
				t.Errorf("with the answers %q, the command says: %s", answers, out)
			}
		}
	}
	atDesk := func(unticked ...string) func(string) {
		return func(label string) {
			b := newTab(t).awaits(home+"start", label).shows(say("start.retire.cards.hint")).tick(label)
			for _, box := range unticked {
				b.untick(box)
			}
			b.press(say("start.retire")).attach(say("start.file"), "recovery.key", string(read(t, pilot.KeyFile(r.dir, "recovery")))).
				press(say("start.approve.button")).shows(say("start.approve.done"))
		}
	}

	for _, way := range []struct {
		label     string
		retire    func(label string)
		isVouched bool
	}{
		{"officer-2", inTerminal("", true, "--misused"), false},
		{"officer-3", inTerminal("y\nn\n", true), false},
		{"officer-4", inTerminal("y\n\n", false), true},
		{"officer-5", atDesk(say("start.retire.cards")), false},
		{"officer-6", atDesk(), true},
		{"officer-7", inTerminal("", false, "--yes"), true},
	} {
		colleague := r.addColleague(way.label)
		way.retire(way.label)
		r.awaitTray(colleague, false)

		cards, err := r.officeOf(pilot.KeyFile(r.dir, "officer-1")).Cards(t.Context())
		must(t, err)
		for i, c := range cards { // Those of earlier keys stay as they were.
			if isLast := i == len(cards)-1; isLast && c.IsVouched != way.isVouched || i == 0 && c.IsVouched {
				t.Errorf("after the end of %s, %s is vouched: %v", way.label, c.Table, c.IsVouched)
			}
		}
	}
}
