package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/version"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

const usage = `Checks receipts, saved proofs and dossiers of Cityproof, offline.

Usage:
  cityproof-verify --root root.json FILE…     for an alliance or a pilot
  cityproof-verify --trust trust.json FILE…   for a city in no alliance

Get root.json or trust.json yourself, and not from whoever sent the files.
Compare the fingerprint in the last lines with two other members, a pilot's with
its secretariat, and a lone city's keys with its operator: by telephone, in
person or on signed paper, and never through the site that served the file.

The last lines also say what each file proves, and the limits of that.
The exit code is 0 for true, 1 for false, 2 for wrong usage and 3 for could not
tell. The manual explains a verdict: open /help/dossiers on the register's site.

Flags:
`

// The exit codes are those of cityproof.
const (
	exitTrue = iota
	exitFalse
	exitUsage
	exitUnknown
)

func main() { os.Exit(run(os.Args[1:], time.Now(), os.Stdout, os.Stderr)) }

func run(args []string, now time.Time, out, errOut io.Writer) int {
	flags := flag.NewFlagSet("cityproof-verify", flag.ContinueOnError)
	rootFile := flags.String("root", "", "the alliance's newest root.json `file`")
	trustFile := flags.String("trust", "", "the trust `file` of a city in no alliance")
	asJSON := flags.Bool("json", false, "print JSON, as cityproof verify does")
	showVersion := flags.Bool("version", false, "print the version")
	flags.SetOutput(errOut)
	flags.Usage = func() {
		fmt.Fprint(errOut, usage)
		flags.PrintDefaults()
	}
	var files []string
	err := flags.Parse(args)
	for ; err == nil && flags.NArg() > 0; err = flags.Parse(flags.Args()[1:]) { // Flags may follow the files.
		files = append(files, flags.Arg(0))
	}
	switch {
	case errors.Is(err, flag.ErrHelp):
		return exitTrue
	case err != nil:
		return exitUsage
	case *showVersion && len(args) > 1:
		say(errOut, "error: --version checks no file, so give it alone")
		return exitUsage
	case *showVersion:
		say(out, "cityproof-verify %s", version.Number())
		return exitTrue
	case len(files) == 0 || (*rootFile == "") == (*trustFile == ""):
		fmt.Fprint(errOut, "error: give either --root or --trust, and at least one file\n\n")
		flags.Usage()
		return exitUsage
	}
	if st, err := os.Stat(*rootFile); err == nil && st.IsDir() { // an archive
		*rootFile = filepath.Join(*rootFile, "root.json")
	}
	keys, err := readKeys(*rootFile, *trustFile)
	if err != nil {
		say(errOut, "error: %v", err)
		hint := "get " + *rootFile + *trustFile + " again through a channel that you trust; a register's site serves /root.json or /trust.json"
		if swapped, ok := errors.AsType[*prooffile.SwappedError](err); ok {
			hint = swapped.Hint
		}
		say(errOut, "hint: %s", hint)
		return exitUsage
	}
	if keys.Root.IsPilot() {
		say(errOut, root.PilotNotice)
	}
	keys.Now = now
	all, err := check(keys, files)
	if err != nil {
		say(errOut, "error: %v", err)
		return exitUsage
	}
	if *asJSON {
		printJSON(out, all)
		out = errOut
	} else {
		for _, line := range prooffile.Openings(files, all) {
			say(out, "%s", line)
		}
		printResults(out, all)
	}
	return conclude(out, files, all)
}

func readKeys(rootFile, trustFile string) (keys prooffile.Keys, err error) {
	b, err := userfile.ReadText(rootFile+trustFile, receipt.MaxTrust)
	if err != nil {
		return keys, err
	}
	if trustFile != "" {
		keys.Trust, err = receipt.ParseTrust(textfile.Lines(b))
	} else if keys.Root, err = root.Parse(textfile.Trim(b)); err == nil {
		err = keys.Root.Verify()
	}
	if err != nil {
		return keys, cmp.Or(prooffile.Swapped(rootFile+trustFile, b, rootFile != ""), err)
	}
	if keys.Root != nil {
		keys.Others = prooffile.Beside(keys.Root, func(name string) ([]byte, error) {
			return userfile.ReadText(filepath.Join(filepath.Dir(rootFile), name), root.MaxFile)
		})
	}
	return keys, err
}

func check(keys prooffile.Keys, files []string) (all []*prooffile.Result, err error) {
	for _, file := range files {
		b, err := userfile.ReadWithin(file, prooffile.Limit)
		if err != nil {
			return nil, err
		}
		dates, _ := userfile.ReadText(file+prooffile.DatesSuffix, prooffile.MaxDates) // Most receipts have none.
		proofs, err := prooffile.Read(file, b, dates)
		if err != nil {
			return nil, err
		}
		all = append(all, keys.CheckFile(proofs)...)
	}
	return all, nil
}

// printResults says each claim once, because a dossier's receipts share their head and their keys.
func printResults(out io.Writer, all []*prooffile.Result) {
	said := map[receipt.Claim]bool{}
	for _, r := range all {
		for _, c := range r.Claims {
			if !said[c] {
				printClaim(out, c)
			}
			said[c] = true
		}
		if r.Body != nil {
			say(out, "The signed record says:")
			printFields(out, "  ", r.Body, 2)
		}
		if len(all) > 1 {
			say(out, "%s", r.Sentence())
		}
		if r.Verdict == prooffile.True && !r.Dated.IsZero() {
			say(out, "Witnesses had seen it by %s.", r.Dated.Format(time.RFC3339))
		}
		say(out, "")
		if r.Summary != nil { // The next file begins.
			clear(said)
		}
	}
}

func printClaim(out io.Writer, c receipt.Claim) {
	say(out, "%-4s%-12s%s", map[bool]string{true: "yes", false: "?"}[c.Told], c.Name, c.Text)
	if c.RestsOn != "" {
		say(out, "%16srests on %s", "", c.RestsOn)
	}
}

// printFields gives each member of some levels of objects one line, with its value as it was signed.
func printFields(out io.Writer, path string, value []byte, levels int) {
	var members map[string]json.RawMessage
	_ = json.Unmarshal(value, &members) // Any other value has no members.
	if levels == 0 || len(members) == 0 {
		say(out, "%s: %s", strings.TrimSuffix(path, "."), value)
		return
	}
	for _, name := range slices.Sorted(maps.Keys(members)) {
		printFields(out, path+name+".", members[name], levels-1)
	}
}

func printJSON(out io.Writer, all []*prooffile.Result) {
	type shown struct {
		Pilot string `json:"pilot,omitempty"`
		*prooffile.Result
	}
	list := make([]shown, len(all))
	for i, r := range all {
		if list[i].Result = r; r.By.IsPilot() {
			list[i].Pilot = root.PilotNotice
		}
	}
	printIndented(out, list)
}

func printIndented(out io.Writer, value any) {
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	_ = e.Encode(value) // Results can be encoded.
	for line := range strings.Lines(text.String()) {
		say(out, "%s", strings.TrimSuffix(line, "\n"))
	}
}

// conclude prints the verdict on all files, and returns its exit code.
func conclude(out io.Writer, files []string, all []*prooffile.Result) int {
	said := map[root.Hash]bool{}
	for _, r := range all {
		if v := r.By; v != nil && !said[v.ID] {
			said[v.ID] = true
			say(out, "Checked by version %d of the root.json of %s, with the fingerprint", v.Version, v.Terms.Name)
			say(out, "  %s", v.ID)
		}
	}
	for _, r := range all {
		if r.Summary != nil {
			r.Summary.Print(files[0], func(bullet, text string) { say(out, "%s%s", bullet, text) })
			files = files[1:]
		}
	}
	if prooffile.MayLackNews(all) {
		say(out, prooffile.RenewalNotice)
	}
	err := prooffile.Worst(all)
	if known, ok := errors.AsType[*prooffile.Error](err); ok {
		say(out, "hint: %s", known.Hint)
	}
	say(out, "%s", prooffile.Conclusion(all))
	switch {
	case err == nil:
		return exitTrue
	case prooffile.IsFalse(err):
		return exitFalse
	}
	return exitUnknown
}

// say prints one line. It writes what can't be seen as JSON does, so that no file controls the terminal.
func say(out io.Writer, format string, args ...any) {
	var line []byte
	for _, r := range fmt.Sprintf(format, args...) {
		if unicode.IsGraphic(r) {
			line = utf8.AppendRune(line, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			line = fmt.Appendf(line, `\u%04x`, unit)
		}
	}
	fmt.Fprintf(out, "%s\n", line)
}
