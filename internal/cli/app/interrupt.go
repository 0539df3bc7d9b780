package app

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// What a command may spend after an interrupt, before its process is ended. One that looks at its
// context needs little processor time to tidy up, even on a busy machine. One that computes, as
// most readers of tables do, never looks.
const (
	tidyingWork = 200 * time.Millisecond // of processor time
	tidyingTime = 900 * time.Millisecond // by the clock
)

// WatchInterrupts returns a context that ends at Ctrl-C or SIGTERM. If the command then does not
// return within a second, the process ends, unless EndInOrder was called. A second Ctrl-C always
// ends it. A program's main function calls this once, and stop when the command has returned.
func (a *App) WatchInterrupts() (ctx context.Context, stop func()) {
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	ctx, cancel := context.WithCancel(context.Background())
	returned := make(chan struct{})
	watched := make(chan struct{})

	go func() {
		defer close(watched)
		if a.mustBeEnded(signals, returned, cancel, processorTime) {
			code, hint := Explain(ErrInterrupted)
			fmt.Fprintf(a.Err, "\nerror: %v\nhint: %s\n", ErrInterrupted, hint)
			os.Exit(code)
		}
	}()
	return ctx, func() {
		close(returned)
		<-watched
		signal.Stop(signals)
		cancel()
	}
}

// EndInOrder lets the rest of the command run to its end after an interrupt, because it writes
// several files that belong together, or serves people. It returns ErrInterrupted if the
// interrupt has come already; the command must then begin no such work.
func (a *App) EndInOrder() error {
	a.endsInOrder.Store(true) // Before the look, so that no interrupt falls between the two.
	select {
	case <-a.interrupt:
		return ErrInterrupted
	default:
		return nil
	}
}

// mustBeEnded calls cancel at the first signal. It then waits until the command has returned, or
// until it has had its time.
func (a *App) mustBeEnded(signals <-chan os.Signal, returned <-chan struct{}, cancel func(), worked func() time.Duration) bool {
	var first os.Signal
	select {
	case first = <-signals:
	case <-returned:
		return false
	}
	cancel()

	began := time.Now()
	workedBefore := worked()
	wasPressed := first == os.Interrupt
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-returned:
			return false
		case next := <-signals:
			// SIGTERM does not count: a child gets it from its parent, after the terminal's Ctrl-C.
			if next == os.Interrupt && wasPressed {
				return true
			}
			wasPressed = wasPressed || next == os.Interrupt
		case <-ticker.C:
			isOverdue := time.Since(began) >= tidyingTime || worked()-workedBefore >= tidyingWork
			if isOverdue && !a.endsInOrder.Load() {
				return true
			}
		}
	}
}
