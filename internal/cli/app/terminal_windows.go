package app

import (
	"io"
	"os"
	"time"

	"golang.org/x/sys/windows"
)

// signalDelay is how long after the end of a read its Ctrl-C may arrive. A console reports Ctrl-C
// to its reader as the end of the input, which would count as an answer.
const signalDelay = 250 * time.Millisecond

// hideTyping turns a console's echo off until show is called.
func hideTyping(in io.Reader) (show func(), err error) {
	f, isFile := in.(*os.File)
	if !isFile {
		return func() {}, nil
	}
	console := windows.Handle(f.Fd())
	var before uint32
	if err := windows.GetConsoleMode(console, &before); err != nil {
		return nil, err
	}
	hidden := before&^windows.ENABLE_ECHO_INPUT | windows.ENABLE_LINE_INPUT | windows.ENABLE_PROCESSED_INPUT
	show = func() { _ = windows.SetConsoleMode(console, before) } // It fails if the console is gone.
	return show, windows.SetConsoleMode(console, hidden)
}

// discardTyped has nothing to do: a console keeps half a line in the read, which ends with the process.
func discardTyped(io.Reader) {}

// processorTime returns how long this process has computed, or 0 if the system does not say.
func processorTime() time.Duration {
	var began, ended, kernel, user windows.Filetime
	if windows.GetProcessTimes(windows.CurrentProcess(), &began, &ended, &kernel, &user) != nil {
		return 0
	}
	ticks := func(t windows.Filetime) int64 { return int64(t.HighDateTime)<<32 | int64(t.LowDateTime) }
	return time.Duration(ticks(kernel)+ticks(user)) * 100 * time.Nanosecond
}
