//go:build unix

package app

import (
	"io"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// signalDelay is how long after the end of a read its Ctrl-C may arrive. Here Ctrl-C ends no read.
const signalDelay = 0

// hideTyping turns a terminal's echo off until show is called. term.ReadPassword would do that inside
// its read, where it can't be undone at an interrupt.
func hideTyping(in io.Reader) (show func(), err error) {
	f, isFile := in.(*os.File)
	if !isFile {
		return func() {}, nil
	}
	fd := int(f.Fd())
	before, err := unix.IoctlGetTermios(fd, getTermios)
	if err != nil {
		return nil, err
	}
	hidden := *before
	hidden.Lflag = hidden.Lflag&^unix.ECHO | unix.ICANON | unix.ISIG
	hidden.Iflag |= unix.ICRNL
	show = func() { _ = unix.IoctlSetTermios(fd, setTermios, before) } // It fails if the terminal is gone.
	return show, unix.IoctlSetTermios(fd, setTermios, &hidden)
}

// discardTyped keeps half an answer, which may be half a passphrase, from reaching the shell.
func discardTyped(in io.Reader) {
	f, isFile := in.(*os.File)
	if !isFile {
		return
	}
	state, err := unix.IoctlGetTermios(int(f.Fd()), getTermios)
	if err == nil {
		_ = unix.IoctlSetTermios(int(f.Fd()), flushAndSetTermios, state) // It fails if the terminal is gone.
	}
}

// processorTime returns how long this process has computed, or 0 if the system does not say.
func processorTime() time.Duration {
	var usage unix.Rusage
	if unix.Getrusage(unix.RUSAGE_SELF, &usage) != nil {
		return 0
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
