package console

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const (
	isProgram = "CITYPROOF_TEST_IS_PROGRAM"
	patience  = time.Minute
)

// Main runs the tests, or else the program's main if Start has started this process.
func Main(m *testing.M, main func()) {
	if os.Getenv(isProgram) != "" {
		main()
		return
	}
	m.Run()
}

// Open returns a new pseudo-terminal. The program gets screen, and the test reads and writes keyboard.
func Open(t *testing.T) (keyboard, screen *os.File) {
	t.Helper()
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	check(t, err)
	raw, err := keyboard.SyscallConn() // Fd would end the file's deadlines.
	check(t, err)
	var n int
	check(t, raw.Control(func(fd uintptr) {
		check(t, unix.IoctlSetPointerInt(int(fd), unix.TIOCSPTLCK, 0))
		n, err = unix.IoctlGetInt(int(fd), unix.TIOCGPTN)
		check(t, err)
	}))
	screen, err = os.OpenFile("/dev/pts/"+strconv.Itoa(n), os.O_RDWR|unix.O_NOCTTY, 0)
	check(t, err)
	return keyboard, screen
}

// Program is a running program and its terminal.
type Program struct {
	t                *testing.T
	cmd              *exec.Cmd
	keyboard, screen *os.File
	unseen           string // what the terminal has shown since the last Await
}

// Start starts the program of Main in dir, with settings of its own.
func Start(t *testing.T, dir string, args ...string) *Program {
	t.Helper()
	self, err := os.Executable()
	check(t, err)
	p := &Program{t: t, cmd: exec.CommandContext(t.Context(), self, args...)} //nolint:gosec // this test's own binary
	p.keyboard, p.screen = Open(t)
	p.cmd.Dir = dir
	p.cmd.Env = []string{isProgram + "=1", "HOME=" + t.TempDir()}
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = p.screen, p.screen, p.screen
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	check(t, p.cmd.Start())
	t.Cleanup(func() {
		_ = p.cmd.Wait() // The test may have waited already.
		check(t, p.keyboard.Close())
		check(t, p.screen.Close())
	})
	return p
}

// Await waits until the terminal shows text, and returns what it has shown before that.
func (p *Program) Await(text string) string {
	p.t.Helper()
	check(p.t, p.keyboard.SetReadDeadline(time.Now().Add(patience)))
	buffer := make([]byte, 4<<10)
	for !strings.Contains(p.unseen, text) {
		n, err := p.keyboard.Read(buffer)
		if err != nil {
			p.t.Fatalf("waiting for %q: %v; the terminal shows:\n%s", text, err, p.unseen)
		}
		p.unseen += string(buffer[:n])
	}
	before, after, _ := strings.Cut(p.unseen, text)
	p.unseen = after
	return before
}

// Type presses keys.
func (p *Program) Type(keys string) {
	p.t.Helper()
	_, err := p.keyboard.WriteString(keys)
	check(p.t, err)
}

// ExitCode waits for the program's end. It returns -1 if a signal has killed it.
func (p *Program) ExitCode() int {
	timer := time.AfterFunc(patience, func() { _ = p.cmd.Process.Kill() })
	defer timer.Stop()
	_ = p.cmd.Wait() // Its state says how it ended.
	return p.cmd.ProcessState.ExitCode()
}

// Echoes reports whether the terminal shows what is typed.
func (p *Program) Echoes() bool {
	p.t.Helper()
	state, err := unix.IoctlGetTermios(int(p.screen.Fd()), unix.TCGETS)
	check(p.t, err)
	return state.Lflag&unix.ECHO != 0
}

// NextLine presses Enter, and returns the line that a shell would then read.
func (p *Program) NextLine() string {
	p.t.Helper()
	p.Type("\n")
	line := make([]byte, 4<<10)
	n, err := p.screen.Read(line)
	check(p.t, err)
	return strings.TrimSuffix(string(line[:n]), "\n")
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
