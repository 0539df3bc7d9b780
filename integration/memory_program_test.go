package integration_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/testkit/memnet"
)

// routine is one of our programs that runs as a goroutine, on a machine in memory.
type routine struct {
	machine *simulated
	host    *memnet.Host
	folder  string // of a node; empty for other commands
	output  *output
	cancel  context.CancelFunc
	hangups chan os.Signal
	resume  func() // ends a SIGSTOP, or is nil

	done chan struct{}
	code int

	dying  longlock.Mutex // is held throughout a kill, and guards the following
	killed bool
	err    error // of a kill
}

// spawn runs what cmd describes, but for its working folder: a goroutine has none, so name files in full.
func (s *simulated) spawn(cmd *exec.Cmd) (running, error) {
	r := &routine{machine: s, host: s.rest, hangups: make(chan os.Signal, 1), done: make(chan struct{})}
	args := cmd.Args[1:]
	var main func(context.Context, *app.App) int
	switch cmd.Args[0] {
	case cityproof:
		main = func(ctx context.Context, a *app.App) int { return cli.Main(ctx, a, args) }
	case cityproofNode:
		main = func(ctx context.Context, a *app.App) int { return operate.Main(ctx, a, args) }
		if r.folder = nodeFolder(args); r.folder != "" {
			r.host = s.node
		}
	case cityproofVerify, "bash", "cp": // They need no network, and the clock stands until they end.
		return here{}.spawn(cmd)
	default:
		return nil, fmt.Errorf("%s can't run in memory", cmd.Path)
	}
	var err error
	if r.output, err = openOutput(cmd); err != nil {
		return nil, err
	}
	a := &app.App{
		In: strings.NewReader(""), Out: r.output.to(r.output.out), Err: r.output.to(r.output.err),
		Now: time.Now, Rand: rand.Reader, Getenv: lookUpIn(cmd.Environ()), Network: r.host,
		BecomeServer: func() (<-chan os.Signal, func()) { return r.hangups, func() {} },
	}
	if cmd.Stdin != nil {
		a.In = cmd.Stdin
	}
	ctx, cancel := context.WithCancel(context.Background())
	r.cancel = cancel
	go func() {
		defer close(r.done)
		defer r.output.close()
		defer cancel()
		r.code = main(ctx, a)
	}()
	return r, nil
}

// nodeFolder returns the folder of the node that these arguments of cityproof-node run, or "" if they run none.
func nodeFolder(args []string) string {
	if i := slices.Index(args, "--config"); i > 0 && args[0] == "run" {
		return filepath.Dir(args[i+1])
	}
	if i := slices.Index(args, "--dir"); i > 0 && (args[0] == "pilot" || args[0] == "follow") {
		return args[i+1]
	}
	return ""
}

// lookUpIn is os.Getenv for an environment in which the last value of a name counts.
func lookUpIn(env []string) func(string) string {
	values := map[string]string{}
	for _, pair := range env {
		name, value, _ := strings.Cut(pair, "=")
		values[name] = value
	}
	return func(name string) string { return values[name] }
}

func (r *routine) signal(s os.Signal) error {
	switch s {
	case os.Interrupt, syscall.SIGTERM:
		r.cancel()
	case syscall.SIGHUP:
		select {
		case r.hangups <- s:
		default:
		}
	case syscall.SIGSTOP: // The node keeps running, but its network hangs.
		if r.resume == nil {
			r.resume = r.machine.network.Hang(r.host)
		}
	case syscall.SIGCONT:
		if r.resume != nil {
			r.resume()
			r.resume = nil
		}
	case os.Kill:
		r.kill()
	default:
		return fmt.Errorf("a goroutine can't take the signal %v", s)
	}
	return nil
}

// kill leaves a node's files as SIGKILL would while all its goroutines wait. A goroutine can
// only end in order, so all that it says and writes from then on is thrown away. A kill in the middle
// of a write needs a process.
func (r *routine) kill() {
	r.dying.Lock()
	defer r.dying.Unlock()
	r.killed = true
	if r.resume != nil {
		defer r.resume()
	}
	if r.folder == "" {
		r.cancel()
		return
	}
	var atDeath snapshot
	if r.machine.t.Context().Err() == nil { // After the test, nobody looks at the folder again.
		synctest.Wait()
		atDeath, r.err = takeSnapshot(r.folder)
	}
	r.output.close()
	defer r.machine.network.Refuse(r.host)()
	r.cancel()
	<-r.done
	if atDeath != nil && r.err == nil {
		r.err = atDeath.restore(r.folder)
	}
}

func (r *routine) wait() (int, error) {
	<-r.done
	r.dying.Lock()
	defer r.dying.Unlock()
	if r.killed {
		return -1, r.err
	}
	return r.code, nil
}

// snapshot is what a folder held, by the paths of its files and folders. It leaves out sockets.
type snapshot map[string]savedFile

type savedFile struct {
	fs.FileInfo
	content []byte
}

func takeSnapshot(folder string) (snapshot, error) {
	s := snapshot{}
	return s, filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.Type() == fs.ModeSocket {
			return err
		}
		var f savedFile
		if f.FileInfo, err = d.Info(); err == nil && !d.IsDir() {
			f.content, err = os.ReadFile(path)
		}
		s[path] = f
		return err
	})
}

// restore undoes all changes since the snapshot. It does so in place, because a node signs nothing from a copy of its state.
func (s snapshot) restore(folder string) error {
	now, err := takeSnapshot(folder)
	if err != nil {
		return err
	}
	for path := range now {
		if _, existed := s[path]; !existed {
			err = errors.Join(err, os.RemoveAll(path))
		}
	}
	for _, path := range slices.Sorted(maps.Keys(s)) {
		was := s[path]
		is, exists := now[path]
		switch {
		case was.IsDir():
			err = errors.Join(err, os.MkdirAll(path, was.Mode().Perm()))
		case !exists || !bytes.Equal(is.content, was.content):
			err = errors.Join(err, os.WriteFile(path, was.content, was.Mode().Perm()), os.Chtimes(path, was.ModTime(), was.ModTime()))
		}
	}
	return err
}

// output is where a routine prints, until it has ended or was killed.
type output struct {
	mu       sync.Mutex // guards the following
	out, err io.Writer
	log      *os.File // the routine's own handle of a file in Stderr, as a process would inherit one
	isClosed bool
}

func openOutput(cmd *exec.Cmd) (o *output, err error) {
	o = &output{out: cmd.Stdout, err: cmd.Stderr}
	if file, ok := cmd.Stderr.(*os.File); ok {
		o.log, err = os.OpenFile(file.Name(), os.O_WRONLY|os.O_APPEND, 0)
		o.err = o.log
		if cmd.Stdout == cmd.Stderr {
			o.out = o.log
		}
	}
	return o, err
}

// to returns a stream of the output. Without a writer it discards all.
func (o *output) to(w io.Writer) io.Writer {
	return writerFunc(func(p []byte) (int, error) {
		o.mu.Lock()
		defer o.mu.Unlock()
		if o.isClosed || w == nil {
			return len(p), nil
		}
		return w.Write(p)
	})
}

func (o *output) close() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.log != nil && !o.isClosed {
		_ = o.log.Close() // It is only a log.
	}
	o.isClosed = true
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }
