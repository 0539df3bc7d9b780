package app

import (
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// guesses has the words that newcomers take for commands, each with its way on. They hold for both programs.
var guesses = []struct{ words, hint string }{
	{"check", "cityproof verify FILE checks a receipt or a dossier, cityproof validate FILE a draft, cityproof audit a whole log, and cityproof-node check a node's settings"},
	{"delete remove rm unpublish", "cityproof withdraw ends a record, which stays readable. cityproof erase removes its text, for example a person's name"},
	{"edit update change correct", "cityproof amend changes a published record, cityproof import table FILE --update brings a table again, and cityproof desk does both in your browser"},
	{"add create upload submit sign", "cityproof new writes a draft, cityproof import table FILE makes drafts of a table, and cityproof publish signs and sends them"},
	{"list ls find get", "cityproof search lists records, and cityproof show prints one"},
	{"init setup start serve login", "an officer begins with cityproof desk, and a reader with cityproof use HOST. A server is set up with cityproof-node pilot, or with cityproof-node init and then cityproof-node run"},
	{"join", "an officer runs cityproof join-request with her invitation, and an operator cityproof-node init --join"},
	{"status", "cityproof alliance status lists the members, and cityproof-node status says how your own node is"},
	{"keys", "cityproof key manages officers' keys, cityproof keygen makes one, and cityproof-node keys lists a node's"},
	{"backup", "cityproof-node set-backup lets a node back itself up, and cityproof desks backup saves desks that are served separately. An officer copies her folder, and keeps her key's recovery sheet"},
}

// misuseHint says how to go on after a command line that was not understood. cmd is as far as it was.
func misuseHint(cmd *cobra.Command, line []string) string {
	if !cmd.HasParent() && len(line) > 0 {
		return unknownHint(cmd.Name(), line[0])
	}
	hint := cmd.CommandPath() + " --help shows how it is used"
	if !cmd.Runnable() {
		return hint
	}
	hint += ":\n  " + cmd.UseLine()
	if example, _, _ := strings.Cut(cmd.Example, "\n"); strings.Contains(example, cmd.CommandPath()) && !strings.HasSuffix(example, `\`) {
		hint += "\nFor example:\n" + example
	}
	return hint
}

// unknownHint says what to type in place of a word that is no command of a program.
func unknownHint(program, word string) string {
	for _, guess := range guesses {
		if slices.Contains(strings.Fields(guess.words), word) {
			return guess.hint
		}
	}
	if other := catalogueOf(program).other; catalogueOf(other).has(word) {
		return "that is a command of the other program: " + other + " " + word
	}
	return program + " --help lists the usual commands, and " + program + " commands lists all"
}

// flagHint says how to go on after a flag that a command does not take.
func flagHint(cmd *cobra.Command, err error) string {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if ok && unknown.GetSpecifiedName() == "trust" && cmd.Flags().Lookup("root") != nil {
		return "this command works only in an alliance or a pilot: give its root.json with --root"
	}
	return cmd.CommandPath() + " --help shows the options"
}

// blameSwappedKeys replaces wrong usage with its cause, if that is the wrong one of --root and --trust.
// The flag chooses how a command reads its arguments, so it may have failed before it opened the file.
func (a *App) blameSwappedKeys(err error) error {
	if code, _ := Explain(err); code != ExitUsage || a.call == nil {
		return err
	}
	for _, flag := range []string{"root", "trust"} {
		file := a.call.Value(flag)
		if info, missing := os.Stat(file); missing != nil || !info.Mode().IsRegular() { // A pipe could block.
			continue
		}
		content, _ := userfile.ReadText(file, receipt.MaxTrust) // An unreadable file is of neither kind.
		if swapped := prooffile.Swapped(file, content, flag == "root"); swapped != nil {
			return swapped
		}
	}
	return err
}
