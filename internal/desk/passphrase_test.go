package desk_test

import (
	"bytes"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// lockedOut is an officer with an encrypted key, whose desk and commands share their settings.
type lockedOut struct {
	*workplace
	settings string
}

func newLockedOut(t *testing.T) lockedOut {
	o := lockedOut{startDesk(t, true), t.TempDir()}
	o.home = openDesk(t, o.settings, o.dir, "--key", o.key, "--trust", o.Trust)
	return o
}

func (o lockedOut) run(input string, args ...string) ran {
	var out bytes.Buffer
	settings := map[string]string{"XDG_CONFIG_HOME": o.settings}
	a := &app.App{In: strings.NewReader(input), Out: &out, Err: &out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
	code := cli.Main(o.t.Context(), a, args)
	return ran{code, out.String()}
}

func (o lockedOut) passphraseFile(text string) string {
	return write(o.t, o.t.TempDir(), "passphrase", []byte(text))
}

// checkCommands gives a wrong passphrase to each kind of command that opens a key.
func (o lockedOut) checkCommands(key string, wantSheet bool) {
	o.t.Helper()
	draft, workspace := o.draftCameras(), filepath.Join(o.dir, "cityproof.yaml")
	signing := func(args ...string) []string {
		return append(args, "--key", key, "--workspace", workspace, "--trust", o.Trust)
	}
	for _, args := range [][]string{
		signing("publish", draft),
		signing("withdraw", "dep/1", "--reason", "It is gone."),
		signing("approve"),
		signing("complaint", "tray"),
		signing("resend", o.dir),
		signing("desk", o.dir),
		{"keygen", key, "--public"},
		{"key", "protect", key},
	} {
		got := o.run("", append(args, "--passphrase-file", o.passphraseFile("thirteen small ducks"))...)
		got.exit(o.t, 2, "the passphrase does not open")
		_, hint, _ := strings.Cut(got.out, "hint: ")
		if strings.Contains(hint, "recovery sheet") != wantSheet || strings.Contains(hint, "retired") == wantSheet {
			o.t.Errorf("%s gives the hint %q, want the sheet in it: %v", args[0], hint, wantSheet)
		}
	}
}

// checkPages types a wrong passphrase into each kind of form that opens the key.
func (o lockedOut) checkPages(wantSheet bool) {
	o.t.Helper()
	const wrong = "thirteen small ducks"
	for name, b := range map[string]*tab{
		"signing":    o.promise().typePassphrase(wrong).press(say("desk.sign.button")),
		"waiting":    o.visit("waiting").typePassphrase(wrong).press(say("desk.action.continue")),
		"complaints": o.visit("complaints").typePassphrase(wrong).press(say("desk.complaints.read")),
		"her key":    o.askForSheet(wrong),
	} {
		if text := b.shows(say("desk.wrong.passphrase")).text(); strings.Contains(text, say("remedy.sheet")) != wantSheet {
			o.t.Errorf("%s: want the sheet named: %v\n%s", name, wantSheet, text)
		}
	}
}

func (o lockedOut) askForSheet(typed string) *tab {
	b := o.visit("start")
	enter(b.field(b.find(b.doc, "form", say("start.sheet.show")), say("desk.passphrase")), typed)
	return b.press(say("start.sheet.show"))
}

func TestAWrongPassphraseLeadsToTheSheetOnlyOnceThereIsOne(t *testing.T) {
	t.Parallel()
	o := newLockedOut(t)
	o.checkCommands(o.key, false)
	o.checkPages(false)

	o.askForSheet(passphrase).shows(say("start.sheet.text"))
	o.checkCommands(o.key, true)
	o.checkPages(true)
	o.checkCommands(write(t, t.TempDir(), "copy.key", read(t, o.key)), true)
	o.checkCommands(write(t, t.TempDir(), "other.key", lock(t, towntest.KeyFile(towntest.Colleague()))), false)

	must(t, os.Remove(filepath.Join(o.settings, "cityproof", "sheets.txt"))) // as the desk of 0.6.0 has left the settings
	o.checkCommands(o.key, true)
}

func TestAKeyFromASheetKeepsItThroughANewPassphrase(t *testing.T) {
	t.Parallel()
	testenv.Long(t) // Each use of a passphrase takes a second.
	o := newLockedOut(t)
	code := sheetCode.FindString(o.askForSheet(passphrase).text())
	key, right := filepath.Join(t.TempDir(), "officer.key"), o.passphraseFile(passphrase)
	o.run(code, "key", "from-sheet", key, "--passphrase-file", right).exit(t, 0)
	o.run("", "key", "protect", key, "--passphrase-file", right, "--new-passphrase-file", o.passphraseFile("seven other words now")).exit(t, 0)
	o.run("", "keygen", key, "--public", "--passphrase-file", right).exit(t, 2, "recovery sheet")
}
