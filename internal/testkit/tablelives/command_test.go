package tablelives_test

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
)

// This file brings a table with the command: in a script, in a terminal, and as drafts.

func (l *life) newApp(in io.Reader, out io.Writer) *app.App {
	home := l.folder.settings
	settings := map[string]string{"HOME": home, "XDG_CONFIG_HOME": home, "XDG_CACHE_HOME": home}
	return &app.App{In: in, Out: out, Err: out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
}

// command runs the program in the folder. It has a terminal if somebody is there to answer.
func (l *life) command(answer func(shown string) string, args ...string) (code int, said string) {
	var out bytes.Buffer
	a := l.newApp(strings.NewReader(""), &out)
	if answer != nil {
		a.In, a.Terminal = &typist{screen: &out, answer: answer}, true
	}

	code = cli.Main(l.t.Context(), a, args)
	l.hear("$ " + strings.Join(args, " ") + "\n" + out.String())
	return code, out.String()
}

func (l *life) signing(args ...string) []string {
	return append(args, "--key", l.folder.key, "--trust", l.trust)
}

// typist answers each question from what the terminal has shown since the last one.
type typist struct {
	screen        *bytes.Buffer
	answer        func(shown string) string
	read, answers int
	typed         bytes.Buffer
}

func (p *typist) Read(b []byte) (int, error) {
	const mostAnswers = 30
	if p.typed.Len() == 0 && p.answers < mostAnswers {
		line := p.answer(p.screen.String()[p.read:]) + "\n"
		p.typed.WriteString(line)
		p.screen.WriteString(line)
		p.read = p.screen.Len()
		p.answers++
	}
	return p.typed.Read(b)
}

// fileName returns the name under which the table is brought this time.
func (t *table) fileName() string {
	if t.keepsFileName || !t.oneIn(3) {
		return t.nickname + ".csv"
	}
	return fmt.Sprintf("export-%d.csv", t.nextNumber())
}

// ownImportArgs writes the table's file, and returns the arguments that name it. A list's nickname comes last.
func (t *table) ownImportArgs() []string {
	name := t.fileName()
	t.write(t.folder.dir, name, t.csv())
	args := []string{"import", "table", name}
	if !t.isPlaces {
		return args
	}

	if entries := t.register.of(t.rows[0]); len(entries) > 0 { // The desk makes a nickname of the file's name.
		return append(args, "--as", entries[0].nickname)
	}
	return append(args, "--as", t.nickname)
}

// importArgs is ownImportArgs, but it may give a published list another nickname.
func (t *table) importArgs() (args []string, isRenamed bool) {
	args = t.ownImportArgs()
	isRenamed = t.isPlaces && t.firstMapping != "" && t.oneIn(8)
	if isRenamed {
		args[len(args)-1] = "other"
	}
	return args, isRenamed
}

func (t *table) mappingFlags(text string) []string {
	return []string{"--mapping", t.write(t.folder.settings, "chosen.yaml", text)}
}

var neededVersion = regexp.MustCompile(`version: (\d+)|-(\d+)\.mapping\.yaml`)

// The mappings that a script may give.
const (
	noMapping     = "no mapping"
	oldMapping    = "the first mapping"
	todaysMapping = "today's mapping"
)

func (t *table) byScript() bool {
	args, isRenamed := t.importArgs()
	if t.mayTakeAll() && !t.oneIn(4) {
		args = append(args, "--confirm", "all")
	}
	if t.oneIn(2) {
		args = append(args, "--withdraw-missing")
	}

	kind := pick(t.life, noMapping, noMapping, oldMapping, todaysMapping, todaysMapping)
	isComplete := t.runScript(args, kind)
	if isComplete && !isRenamed {
		t.isTextOpen = t.isTextOpen && (kind != todaysMapping || t.isPlaces) // A list is only offered the words that it lacks.
		t.noteRuled()
	}
	return isComplete
}

// runScript reports whether an update ends with 0. Only today's mapping gets the version that a refusal names.
func (t *table) runScript(args []string, kind string) bool {
	t.tell("a script with %s: %s", kind, strings.Join(args, " "))
	mapping := map[string]string{oldMapping: cmp.Or(t.firstMapping, t.mapping()), todaysMapping: t.mapping()}[kind]
	run := func(mapping string) (int, string) {
		all := t.signing(append(slices.Clone(args), "--update", "--yes", "--reason", "The review.")...)
		if mapping != "" {
			all = append(all, t.mappingFlags(mapping)...)
		}
		return t.command(nil, all...)
	}

	code, said := run(mapping)
	if found := neededVersion.FindStringSubmatch(said); found != nil && code == app.ExitUsage && kind == todaysMapping {
		t.tell("  its author adds the version")
		code, _ = run(mapping + "version: " + found[1] + found[2] + "\n")
	}
	t.tell("  exit code %d", code)
	return code == 0
}

// noteRuled follows a run that has told the town of the rows which its rule keeps private.
func (t *table) noteRuled() {
	for _, r := range t.inFile() {
		r.isDeclined = r.isDeclined || r.isSecret && t.policy == byRule
	}
}

// person brings a table once. She presses "Tick all" unless that would be a yes to a secret row that nobody
// has declined yet. By hand she ticks the public rows, but not a new one that she knows to be published.
type person struct {
	*table
	isRenamed bool // the list has another nickname this time
	withdraws string
	unticked  []*row
}

func (t *table) newPerson() *person {
	return &person{table: t, withdraws: pick(t.life, t.withdrawals...)}
}

// ticks reports whether she ticks a row by hand, and notes it if she does not.
func (p *person) ticks(r *row, isNew bool) bool {
	isPublished := len(p.register.of(r)) > 0
	ticks := !r.isSecret && !p.isRenamed && !p.hasErased(r) && (!isNew || !isPublished)
	if !ticks {
		p.unticked = append(p.unticked, r)
		r.isExcused = true
	}
	return ticks
}

// finish follows a run that has taken her answers.
func (p *person) finish() {
	if p.isRenamed {
		return
	}
	p.noteRuled()
	for _, r := range p.unticked {
		r.isDeclined = r.isDeclined || r.isSecret
	}
}

func (t *table) inTerminal() bool {
	p := t.newPerson()
	args, isRenamed := t.importArgs()
	p.isRenamed = isRenamed
	args = append(args, "--update")
	t.tell("a terminal, where she withdraws %q: %s", p.withdraws, strings.Join(args, " "))
	if t.firstMapping == "" {
		args = append(args, t.mappingFlags(t.mapping())...)
	}

	code, _ := t.command(p.answer, t.signing(args...)...)
	t.tell("  exit code %d", code)
	if code == 0 {
		p.finish()
	}
	return code == 0 && !isRenamed
}

var (
	listedItem = regexp.MustCompile(`(?m)^ {1,2}(\d+)  (.*)`)
	lineNumber = regexp.MustCompile(`(?i)line (\d+)`)
)

// numberOf returns that of the last listed item that has a text, or "".
func numberOf(shown, text string) (number string) {
	for _, item := range listedItem.FindAllStringSubmatch(shown, -1) {
		if strings.Contains(item[2], text) {
			number = item[1]
		}
	}
	return number
}

// rowIn returns the row whose line a text names, or nil.
func (t *table) rowIn(text string) *row {
	found := lineNumber.FindStringSubmatch(text)
	if found == nil {
		return nil
	}
	line, err := strconv.Atoi(found[1])
	t.must(err)
	return t.atLine(line)
}

// answer returns what she types. She goes on with Enter wherever that is offered and she has no wish.
func (p *person) answer(shown string) string {
	lines := strings.Split(shown, "\n")
	prompt, flat := lines[len(lines)-1], strings.Join(strings.Fields(shown), " ")
	asks := func(text string) bool { return strings.Contains(prompt, text) }

	switch {
	case asks(`for those without a "!"`):
		return p.answerTicks(shown)
	case asks("Type y, n") && strings.Contains(flat, "be public?"):
		return p.answerPublic(shown)
	case asks(`"none", or press Enter to decide later`):
		if !p.hasFreshSecret() && !strings.Contains(flat, openMarking) {
			return "all"
		}
		return cmp.Or(numberOf(shown, openMarking), "none")
	case asks("Keep the published records"):
		p.excuseAll()
		return pick(p.life, "y", "n")
	case asks("Withdraw "):
		return p.withdraws
	case asks("Why do the records change?"):
		return "The review."
	case strings.Contains(flat, "be public?") && asks("[y/n]"):
		return map[bool]string{true: "y", false: "n"}[!p.hasFreshSecret()]
	case asks("Type y, n"), asks("[y/N]"), asks("[y/n]"):
		return "y"
	}
	return ""
}

func (p *person) answerPublic(shown string) string {
	switch {
	case p.policy == byRule:
		return numberOf(shown, markingHeader)
	case p.hasFreshSecret():
		return ""
	}
	return "y"
}

func (p *person) answerTicks(shown string) string {
	var typed []string
	if p.mayTakeAll() {
		typed = append(typed, "all")
	}

	for _, item := range listedItem.FindAllStringSubmatch(shown, -1) {
		r := p.rowIn(item[2])
		isChanged := strings.Contains(shown, "] "+lineNumber.FindString(item[2])+":")
		if r == nil && !p.isRenamed || r != nil && p.ticks(r, !isChanged) {
			typed = append(typed, item[1])
		}
	}
	return cmp.Or(strings.Join(typed, " "), "none")
}

// asDrafts imports the table without the node, and publishes the drafts. Only a first import can be complete.
func (t *table) asDrafts() bool {
	p := t.newPerson()
	args, _ := t.importArgs()
	drafts := fmt.Sprint("drafts-", t.nextNumber())
	args = append(args, "--out", drafts)
	hasMapping, hasPerson := t.firstMapping == "" || t.oneIn(2), t.oneIn(2)
	t.tell("drafts, with a mapping: %v, published by a person: %v: %s", hasMapping, hasPerson, strings.Join(args, " "))
	if hasMapping {
		args = append(args, t.mappingFlags(t.mapping())...)
	}

	code, _ := t.command(nil, args...)
	if code == 0 {
		t.oldDrafts = append(t.oldDrafts, filepath.Join(t.folder.dir, drafts))
	}
	switch {
	case code != 0:
	case t.oneIn(4):
		t.tell("  they are left for later")
		return false
	case hasPerson:
		code, _ = t.command(p.answer, t.signing("publish", drafts)...)
	default:
		code, _ = t.command(nil, t.signing("publish", drafts, "--yes")...)
	}
	t.tell("  exit code %d", code)
	return code == 0 && t.firstMapping == ""
}
