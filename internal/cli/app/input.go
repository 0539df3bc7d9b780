package app

import (
	"io"
	"time"
)

// Input returns the standard input as a reader that fails with ErrInterrupted at Ctrl-C and
// SIGTERM, and ever after.
func (a *App) Input() io.Reader { return input{a.In, a.interrupt} }

type input struct {
	from      io.Reader
	interrupt <-chan struct{}
}

func (in input) Read(p []byte) (int, error) {
	if in.isInterrupted() {
		discardTyped(in.from)
		return 0, ErrInterrupted
	}
	var (
		buffer = make([]byte, len(p))
		n      int
		err    error
		done   = make(chan struct{})
	)
	// No system can cancel every read. One that is interrupted ends with the process, so it must not have p.
	go func() {
		defer close(done)
		n, err = in.from.Read(buffer)
		if err != nil {
			time.Sleep(signalDelay)
		}
	}()
	select {
	case <-done:
	case <-in.interrupt:
	}
	if in.isInterrupted() {
		discardTyped(in.from)
		return 0, ErrInterrupted
	}
	return copy(p, buffer[:n]), err
}

func (in input) isInterrupted() bool {
	select {
	case <-in.interrupt:
		return true
	default:
		return false
	}
}
