package app

import (
	"errors"
	"io"
	"strings"
	"testing"
)

func TestEachQuestionReadsOneLine(t *testing.T) {
	a := &App{In: strings.NewReader("YES\r\n a secret \r\n  a line \nlast"), Out: io.Discard, Err: io.Discard, Terminal: true}
	if err := a.Confirm(false, "", "", ""); err != nil {
		t.Errorf("Confirm() = %v, want nil", err)
	}
	if got, err := a.AskSecret(""); got != " a secret " || err != nil {
		t.Errorf("AskSecret() = %q, %v, want it with its spaces", got, err)
	}
	for _, want := range []string{"a line", "last", ""} {
		if got, err := a.Ask(a.Out, ""); got != want || err != nil {
			t.Errorf("Ask() = %q, %v, want %q", got, err, want)
		}
	}
	if code, _ := Explain(a.Confirm(false, "", "", "")); code != ExitFalse {
		t.Errorf("Confirm() at the end of the input gives the exit code %d, want %d", code, ExitFalse)
	}
	if _, err := a.AskSecret(""); !errors.Is(err, io.EOF) {
		t.Errorf("AskSecret() at the end of the input = %v, want %v", err, io.EOF)
	}
}

func TestNoAnswerCountsAfterAnInterrupt(t *testing.T) {
	interrupt := make(chan struct{})
	close(interrupt)
	a := &App{In: strings.NewReader("y\n"), Out: io.Discard, Err: io.Discard, Terminal: true, interrupt: interrupt}
	if err := a.ToStderr().Confirm(false, "", "", ""); !errors.Is(err, ErrInterrupted) {
		t.Errorf("Confirm() = %v, want %v", err, ErrInterrupted)
	}
}
