package integration_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// diskWrite is a system call that changes a file. It has the same value in each run of a command.
type diskWrite struct {
	call string
	path string // below the traced folder, with * for each part that differs between runs
	nth  int    // among those with this call and path, from 1
}

func (w diskWrite) String() string { return fmt.Sprintf("%s %d of %s", w.call, w.nth, w.path) }

// varyingPart matches a temporary folder's number, hosting.Unique, and an archive's time.
var varyingPart = regexp.MustCompile(`\.\d{3,}|\.\w\w-\w+-\w{8}|\d{4}-\d\d-\d\d-\d{6}`)

// writeTracer lists a command's writes below a folder, and lets one of them find the disk full.
// strace can't do that: it counts calls for each thread, and a goroutine changes threads.
type writeTracer struct {
	dir string
	// fail and its repetitions fail. All other writes succeed, so a step that goes on is seen.
	fail diskWrite

	before, after []diskWrite // those that have succeeded, before and after the failure
	hasFailed     bool

	counts map[diskWrite]int
	begun  map[int]diskWrite // by thread
}

// run is place.run under the tracer.
func (tr *writeTracer) run(p *place, program string, args ...string) (string, int) {
	t := p.t
	runtime.LockOSThread() // Only the thread that has started the command may trace it.
	defer runtime.UnlockOSThread()
	release := keepToOneCore(t)
	defer release()
	ctx, cancel := context.WithTimeout(t.Context(), 3*patience)
	defer cancel()
	out, err := os.Create(filepath.Join(p.dir, "traced.out"))
	noError(t, err)
	defer out.Close()
	cmd := p.command(ctx, program, args...)
	cmd.Stdout = out
	cmd.Stderr = out
	cmd.SysProcAttr = &syscall.SysProcAttr{Ptrace: true, Setpgid: true}
	err = cmd.Start()
	testenv.Require(t, "strace", !errors.Is(err, unix.EPERM), "the permission to trace processes")
	noError(t, err)
	code, err := tr.follow(cmd.Process.Pid)
	noError(t, err)
	_ = cmd.Wait() // It only frees the command: follow has taken the exit code.
	return string(read(t, out.Name())), code
}

// keepToOneCore binds this thread and its children. Their turns then cost less, and a command's writes
// come in one order.
func keepToOneCore(t *testing.T) (release func()) {
	var all, one unix.CPUSet
	noError(t, unix.SchedGetaffinity(0, &all))
	core := 0
	for !all.IsSet(core) {
		core++
	}
	one.Set(core)
	noError(t, unix.SchedSetaffinity(0, &one))
	return func() { noError(t, unix.SchedSetaffinity(0, &all)) }
}

// follow takes a process from call to call, and returns its exit code.
func (tr *writeTracer) follow(pid int) (int, error) {
	const atCall = unix.SIGTRAP | 0x80
	tr.counts = map[diskWrite]int{}
	tr.begun = map[int]diskWrite{}
	for {
		var status unix.WaitStatus
		thread, err := unix.Wait4(-pid, &status, unix.WALL, nil)
		if err != nil {
			return 0, err
		}
		if !status.Stopped() {
			if thread == pid {
				return status.ExitStatus(), nil
			}
			continue
		}
		signal := 0
		switch status.StopSignal() {
		case atCall:
			err = tr.visit(thread)
		case unix.SIGTRAP, unix.SIGSTOP: // The process or a thread begins.
			err = unix.PtraceSetOptions(thread, unix.PTRACE_O_TRACESYSGOOD|unix.PTRACE_O_TRACECLONE|unix.PTRACE_O_EXITKILL)
		default:
			signal = int(status.StopSignal())
		}
		if err == nil {
			err = unix.PtraceSyscall(thread, signal)
		}
		if err != nil && !errors.Is(err, unix.ESRCH) { // Another thread may have ended the process.
			return 0, err
		}
	}
}

// visit looks at a thread that begins or ends a call.
func (tr *writeTracer) visit(thread int) error {
	var regs unix.PtraceRegs
	if err := unix.PtraceGetRegs(thread, &regs); err != nil {
		return err
	}
	if w, ends := tr.begun[thread]; ends {
		delete(tr.begun, thread)
		switch {
		case w.call == "" || int64(regs.Rax) < 0:
		case tr.hasFailed:
			tr.after = append(tr.after, w)
		default:
			tr.before = append(tr.before, w)
		}
		return nil
	}
	tr.begun[thread] = diskWrite{}
	call, path := decodeWrite(thread, &regs)
	path, isBelow := strings.CutPrefix(path+"/", tr.dir+"/")
	if !isBelow {
		return nil
	}
	w := diskWrite{call: call, path: varyingPart.ReplaceAllString(filepath.Clean(path), "*")}
	tr.counts[w]++
	w.nth = tr.counts[w]
	tr.begun[thread] = w
	if w.call != tr.fail.call || w.path != tr.fail.path || w.nth < tr.fail.nth {
		return nil
	}
	tr.hasFailed = true
	full := uint64(unix.ENOSPC)
	regs.Orig_rax = ^uint64(0) // The kernel skips call -1, and leaves the result as it is.
	regs.Rax = -full
	return unix.PtraceSetRegs(thread, &regs)
}

// decodeWrite returns what a call does and to which file, or nothing if it changes none.
func decodeWrite(thread int, regs *unix.PtraceRegs) (call, path string) {
	switch regs.Orig_rax {
	case unix.SYS_OPENAT:
		if regs.Rdx&(unix.O_CREAT|unix.O_WRONLY|unix.O_RDWR) != 0 {
			return "open", tracedPath(thread, regs.Rdi, regs.Rsi)
		}
	case unix.SYS_WRITE, unix.SYS_PWRITE64, unix.SYS_FTRUNCATE:
		return "write", tracedFile(thread, regs.Rdi)
	case unix.SYS_COPY_FILE_RANGE:
		return "write", tracedFile(thread, regs.Rdx)
	case unix.SYS_FSYNC, unix.SYS_FDATASYNC:
		return "sync", tracedFile(thread, regs.Rdi)
	case unix.SYS_MKDIRAT:
		return "mkdir", tracedPath(thread, regs.Rdi, regs.Rsi)
	case unix.SYS_UNLINKAT:
		return "remove", tracedPath(thread, regs.Rdi, regs.Rsi)
	case unix.SYS_UTIMENSAT:
		return "touch", tracedPath(thread, regs.Rdi, regs.Rsi)
	case unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2:
		return "rename", tracedPath(thread, regs.Rdx, regs.R10)
	}
	return "", ""
}

func tracedFile(thread int, descriptor uint64) string {
	link := fmt.Sprintf("/proc/%d/fd/%d", thread, descriptor)
	if int32(descriptor) == unix.AT_FDCWD {
		link = fmt.Sprintf("/proc/%d/cwd", thread)
	}
	path, _ := os.Readlink(link) // The process may have ended.
	return path
}

// tracedPath reads the name at an address, and resolves it in the folder with a descriptor.
func tracedPath(thread int, dir, address uint64) string {
	var name []byte
	for !bytes.Contains(name, []byte{0}) {
		var word [8]byte
		n, _ := unix.PtracePeekData(thread, uintptr(address)+uintptr(len(name)), word[:]) // Its page may end.
		if n == 0 {
			return ""
		}
		name = append(name, word[:n]...)
	}
	path, _, _ := strings.Cut(string(name), "\x00")
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(tracedFile(thread, dir), path)
}
