package console

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// Step is a part of a question's text, and the line that answers it.
type Step struct{ Question, Answer string }

// Interrupt runs a command in a folder with files, and ends it at each of its questions in turn,
// by Ctrl-C and by SIGTERM. It must exit with 3, and leave the folder and the terminal as they were.
func Interrupt(t *testing.T, files map[string]string, command string, steps ...Step) {
	t.Helper()
	for i, last := range steps {
		for name, interrupt := range map[string]func(*Program){
			"Ctrl-C":  func(p *Program) { p.Type("\x03") },
			"SIGTERM": func(p *Program) { check(p.t, p.cmd.Process.Signal(syscall.SIGTERM)) },
		} {
			t.Run(fmt.Sprintf("%s at question %d", name, i+1), func(t *testing.T) {
				dir := folderWith(t, files)
				p := Start(t, dir, strings.Fields(command)...)
				for _, step := range steps[:i] {
					p.Await(step.Question)
					p.Type(step.Answer + "\n")
				}
				p.Await(last.Question)
				p.Type(last.Answer) // without Enter
				p.awaitTyped()
				interrupt(p)
				p.checkInterrupted()
				checkUnchanged(t, dir, files)
			})
		}
	}
}

// awaitTyped waits until the terminal has taken the keys, which it does before it answers a poll.
func (p *Program) awaitTyped() {
	_, err := unix.Poll([]unix.PollFd{{Fd: int32(p.screen.Fd()), Events: unix.POLLIN}}, 0) //nolint:gosec // a descriptor
	if !errors.Is(err, unix.EINTR) {
		check(p.t, err)
	}
}

func (p *Program) checkInterrupted() {
	if shown := p.Await("error: interrupted"); strings.Count(shown, "\n") > 2 {
		p.t.Errorf("it went on after the interrupt:\n%s", shown)
	}
	if code := p.ExitCode(); code != 3 {
		p.t.Errorf("the exit code is %d, want 3", code)
	}
	if !p.Echoes() {
		p.t.Error("the terminal does not show what is typed")
	}
	if line := p.NextLine(); line != "" {
		p.t.Errorf("the shell gets %q, want nothing of the answer", line)
	}
}

func folderWith(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return dir
}

func checkUnchanged(t *testing.T, dir string, files map[string]string) {
	entries, err := os.ReadDir(dir)
	check(t, err)
	if len(entries) != len(files) {
		t.Fatalf("the folder holds %v, want only the %d files that it had", entries, len(files))
	}
	for name, want := range files {
		got, err := fs.ReadFile(os.DirFS(dir), name)
		check(t, err)
		if string(got) != want {
			t.Errorf("%s = %q, want %q", name, got, want)
		}
	}
}
