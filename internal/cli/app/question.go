package app

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
)

// ErrInterrupted is the error of a question that Ctrl-C or SIGTERM has ended. It is never a "no":
// the caller returns it, and saves nothing.
var ErrInterrupted = Unknown(errors.New("interrupted"), "it is safe to run the same command again")

// maxAnswer bounds a typed line, in bytes.
const maxAnswer = 16 << 10

// Ask prints a question to w, and returns the answer without the spaces around it. The end of the
// input is an empty answer.
func (a *App) Ask(w io.Writer, question string) (string, error) { return a.Suggest(w, question, "") }

// Suggest is Ask for a question that Enter answers with a suggestion. The end of the input does not.
func (a *App) Suggest(w io.Writer, question, suggestion string) (string, error) {
	fmt.Fprint(w, question)
	line, err := a.readLine()
	if errors.Is(err, ErrInterrupted) || errors.Is(err, io.EOF) && suggestion != "" {
		fmt.Fprintln(w)
	}
	if errors.Is(err, io.EOF) {
		return strings.TrimSpace(line), nil
	}
	if err != nil {
		return "", err
	}
	return cmp.Or(strings.TrimSpace(line), suggestion), nil
}

// Agrees asks a question to which any answer but yes means no.
func (a *App) Agrees(question string) (bool, error) {
	answer, err := a.Ask(a.Out, question+" [y/N] ")
	return strings.EqualFold(answer, "y") || strings.EqualFold(answer, "yes"), err
}

// Confirm asks the user a question unless yes is set, and returns an error unless the answer is yes. The error's
// hint includes why if there is no terminal, and kept if the user declines.
func (a *App) Confirm(yes bool, question, why, kept string) error {
	if yes {
		return nil
	}
	if !a.Terminal {
		return Usage(errors.New("this asks for confirmation and needs a terminal"), "use --yes in scripts; "+why)
	}
	agrees, err := a.Agrees(question)
	if err != nil || agrees {
		return err
	}
	return Refused(errors.New("not confirmed"), kept)
}

// AskSecret prints a question to standard error, and returns the answer with all its spaces. The
// terminal does not show it. The end of the input is the error io.EOF.
func (a *App) AskSecret(question string) (string, error) {
	show, err := hideTyping(a.In)
	if err != nil {
		return "", fmt.Errorf("hiding what is typed: %w", err)
	}
	defer show()
	fmt.Fprint(a.Err, question)
	line, err := a.readLine()
	fmt.Fprintln(a.Err)
	return withoutBackspaces(line), err
}

// withoutBackspaces lets ^H erase a byte where the terminal has another key for that.
func withoutBackspaces(line string) string {
	var kept []byte
	for _, b := range []byte(line) {
		if b == '\b' {
			kept = kept[:max(len(kept)-1, 0)]
		} else {
			kept = append(kept, b)
		}
	}
	return string(kept)
}

// readLine reads one line, and no byte of the next. It returns io.EOF only if nothing was typed.
func (a *App) readLine() (string, error) {
	var line []byte
	for b := make([]byte, 1); len(line) < maxAnswer; {
		_, err := io.ReadFull(a.Input(), b)
		switch {
		case errors.Is(err, io.EOF) && line != nil:
			return string(line), nil
		case err != nil:
			return "", err
		case b[0] == '\n':
			return string(line), nil
		case b[0] != '\r':
			line = append(line, b[0])
		}
	}
	return string(line), nil
}
