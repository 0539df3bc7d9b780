package tablelives_test

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// This file brings a table with the command: as an update, as saved drafts, and as the places of a typed record.

const (
	reason        = "The yearly review."
	typedNickname = "station-square-cameras" // that of towntest.Cameras
)

func (l *life) newApp(in io.Reader, out io.Writer) *app.App {
	home := l.folder.settings
	settings := map[string]string{"HOME": home, "XDG_CONFIG_HOME": home, "XDG_CACHE_HOME": home}
	return &app.App{In: in, Out: out, Err: out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
}

// command runs the program in the folder. It has a terminal if somebody is there to answer.
func (l *life) command(answer func(shown string) string, args ...string) (exit int, said string) {
	var out bytes.Buffer
	a := l.newApp(strings.NewReader(""), &out)
	if answer != nil {
		a.In, a.Terminal = &typist{screen: &out, answer: answer}, true
	}
	typed := strings.Join(args, " ")
	if !slices.Contains(args, "--out") {
		args = slices.Concat(args, []string{"--key", l.folder.key, "--trust", l.trust})
	}

	exit = cli.Main(l.t.Context(), a, args)
	l.tell("  $ %s (in a terminal: %v) exits with %d", typed, answer != nil, exit)
	l.hear(out.String())
	return exit, out.String()
}

// typist answers each question from what the terminal has shown since the last one.
type typist struct {
	screen        *bytes.Buffer
	answer        func(shown string) string
	read, answers int
	typed         bytes.Buffer
}

func (p *typist) Read(b []byte) (int, error) {
	const mostAnswers = 40
	if p.typed.Len() == 0 && p.answers < mostAnswers {
		line := p.answer(p.screen.String()[p.read:]) + "\n"
		p.typed.WriteString(line)
		p.screen.WriteString(line)
		p.read = p.screen.Len()
		p.answers++
	}
	return p.typed.Read(b)
}

// save writes the file of this step into the folder, and returns its name.
func (t *table) save(stem string) string {
	if t.brought.isWorkbook {
		return t.write(stem+".xlsx", t.brought.workbook(t.must))
	}
	return t.write(stem+".csv", t.brought.csv())
}

// importArgs saves the file under its usual name or another, and returns the command that reads it.
func (t *table) importArgs() []string {
	args := []string{"import", "table", t.save(pick(t.life, string(t.kind), string(t.kind), "export-of-"+string(t.kind)))}
	if t.kind == cameras {
		args = append(args, "--as", string(cameras))
	}
	return args
}

var wantedVersion = regexp.MustCompile(`\n\s*version: (\d+)\n|-(\d+)\.mapping\.yaml`)

// update brings the file with import --update. The keeper gives her mapping if the town may lack it, and adds the version that a refusal names.
func (t *table) update(sign func(r *run, args ...string) (said string)) run {
	r := run{consent: newConsent(), file: t.brought}
	args := append(t.importArgs(), "--update", "--reason", reason)
	if t.oneIn(2) {
		args = append(args, "--withdraw-missing")
	}
	withMapping := func(version string) []string {
		return slices.Concat(args, []string{"--mapping", t.write("chosen.yaml", []byte(t.mapping()+version))})
	}

	said := ""
	if t.hasCard && !t.oneIn(4) {
		said = sign(&r, args...)
	} else {
		said = sign(&r, withMapping("")...)
	}
	if found := wantedVersion.FindStringSubmatch(said); found != nil && !r.isDone && !r.isOffered {
		sign(&r, withMapping("version: "+found[1]+found[2]+"\n")...)
	}
	return r
}

var offeredReview = regexp.MustCompile(`(?s)read\s+(\S+\.review\.txt).*?--confirm\s+([0-9a-f]+)`)

// asScript runs a command with nobody at the terminal. It may give a code of an earlier day. If it is offered a review, somebody
// may read that, and run the command again with its code and the keys of some rows.
func (t *table) asScript(r *run, args ...string) string {
	args = append(slices.Clip(args), "--yes")
	var stale []string
	if t.lastRead != nil && t.oneIn(2) {
		stale = []string{"--confirm", t.lastRead.code}
	} else if t.oneIn(6) {
		stale = []string{"--confirm", "all"}
	}

	exit, said := t.command(nil, slices.Concat(args, stale)...)
	offer := offeredReview.FindStringSubmatch(said)
	r.isDone = exit == 0
	r.isOffered = offer != nil && !r.isSaved
	if offer == nil {
		if t.lastRead != nil && slices.Contains(stale, t.lastRead.code) && !r.wasPublic && !t.isPublic(r.file) {
			r.approve(t.lastRead) // The code still fits if the file is as it was.
		}
		return said
	}

	text, err := os.ReadFile(offer[1])
	t.must(err)
	t.hear(string(text))
	t.lastRead = parseReview(string(text))
	t.lastRead.code = offer[2]
	if t.oneIn(4) {
		return said
	}

	r.approve(t.lastRead)
	args = append(args, "--confirm", t.lastRead.code)
	for _, row := range t.lastRead.rows {
		if row.isWarned && t.oneIn(3) {
			r.tick(row)
			args = append(args, "--confirm", row.tick)
		}
	}
	exit, said = t.command(nil, args...)
	r.isDone = exit == 0
	return said
}

// inTerminal runs a command for a person who reads the review, and now and then signs nothing.
func (t *table) inTerminal(r *run, args ...string) string {
	isUnsure := t.oneIn(8)
	exit, said := t.command(func(shown string) string {
		prompt, read := shown[strings.LastIndex(shown, "\n")+1:], parseReview(shown)
		asks := func(text string) bool { return strings.Contains(prompt, text) }
		if read != nil && asks(`for those without a "!"`) {
			return t.typeTicks(read, r.consent)
		}
		if read != nil {
			r.approve(read)
		}

		switch {
		case asks("Publish?") && isUnsure:
			r.approved, r.ticked = canaries{}, canaries{}
			return "n"
		case asks("Keep the published records"):
			return "n"
		case asks("Withdraw "):
			return "all"
		case asks("[y/n]"), asks("[y/N]"):
			return "y"
		}
		return ""
	}, args...)

	r.isDone = exit == 0
	return said
}

func (t *table) typeTicks(read *review, c *consent) string {
	for i, row := range read.rows {
		if strings.Contains(row.tick, "/") { // A row that takes no tick has its key in place of a number.
			read.rows[i].tick = ""
		}
	}

	ticksAll, ticked := t.choose(read, c)
	line := map[bool]string{true: "all"}[ticksAll]
	for _, row := range ticked {
		line += " " + row.tick
	}
	return cmp.Or(strings.TrimSpace(line), "none")
}

// drafts are what import --out has written of a file.
type drafts struct {
	path     string
	file     *file
	isPublic bool
}

// asDrafts imports the file without the node. It then publishes those drafts, or some that were left earlier.
func (t *table) asDrafts() run {
	name := fmt.Sprint("drafts-of-", t.kind, len(t.oldDrafts))
	exit, _ := t.command(nil, append(t.importArgs(), "--out", name, "--mapping", t.write("chosen.yaml", []byte(t.mapping())))...)
	if exit == 0 {
		t.oldDrafts = append(t.oldDrafts, drafts{filepath.Join(t.folder.dir, name), t.brought, t.isPublic(t.brought)})
	}
	r := run{consent: newConsent(), file: t.brought, isSaved: true}
	t.learn(r) // The folder may remember what the file keeps out.
	if exit != 0 {
		return r
	}

	chosen := pick(t.life, t.oldDrafts[len(t.oldDrafts)-1], pick(t.life, t.oldDrafts...))
	r.file, r.wasPublic = chosen.file, chosen.isPublic
	isFirst := !t.hasRecords()
	pick(t.life, t.asScript, t.inTerminal)(&r, "publish", chosen.path)
	r.isDone = r.isDone && isFirst // Drafts only add records.
	return r
}

// asSites names the file in a typed record, or in an amendment of it.
func (t *table) asSites() run {
	r := run{consent: newConsent(), file: t.brought, isSaved: true}
	name := t.save(string(poles))
	t.write(string(poles)+".mapping.yaml", []byte(t.mapping()))

	verb, typed := "publish", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: "+name+"\nparties:", 1)
	if t.hasRecords() {
		verb, typed = "amend", fmt.Sprintf("amend: %s\nreason: %s\nset: {sites: %s}\n", typedNickname, reason, name)
	}
	pick(t.life, t.asScript, t.inTerminal)(&r, verb, t.write(fmt.Sprint("typed-", len(t.history), ".yaml"), []byte(typed)))
	return r
}

// correct changes or withdraws an imported record by hand.
func (t *table) correct() {
	if !t.hasRecords() || t.kind == poles {
		return
	}
	e, word := pick(t.life, t.entries()...), t.newWord()
	r := run{consent: newConsent(), file: &file{}}
	r.shown = e.values
	t.typed.add(canariesIn(word))

	field := "summary"
	if t.kind == cameras {
		field = "sites[" + e.label + "].address"
	}
	typed := fmt.Sprintf("amend: %s\nreason: It was wrong.\nset:\n  %s: %s\n", e.subject, field, word)
	args := []string{"amend", t.write(fmt.Sprint("correction-", len(t.history), ".yaml"), []byte(typed)), "--yes"}
	if t.kind == systems && t.oneIn(3) && len(t.entries()) > 1 {
		args = []string{"withdraw", e.subject, "--reason", "It was wrong.", "--yes"}
	}

	t.tell("%s: %v is corrected by hand", t.kind, e.values)
	if exit, _ := t.command(nil, args...); exit == 0 {
		t.byHand.add(e.all)
		t.byHand.add(canariesIn(word))
	}
	t.check(r)
}
