package integration_test

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"time"
)

// clockWatch ends the process if a test's fake clock stands for good, which no timeout within the test can notice.
type clockWatch struct {
	bubble atomic.Pointer[string] // as a goroutine's header names it
	ticks  atomic.Int64           // fake seconds
}

var (
	bubbleName = regexp.MustCompile(`synctest bubble \d+\]`)
	// stuckState matches the header of a goroutine that waits, and yet keeps the clock from running.
	stuckState = regexp.MustCompile(`^goroutine \d+ \[(sync\.Mutex|sync\.RWMutex|IO wait)`)
)

// feed runs in the bubble until ctx ends.
func (w *clockWatch) feed(ctx context.Context) {
	own := make([]byte, 200)
	w.bubble.Store(new(bubbleName.FindString(string(own[:runtime.Stack(own, false)]))))
	for tick := time.Tick(time.Second); ; w.ticks.Add(1) {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
	}
}

// start watches from outside the bubble, by the real clock.
func (w *clockWatch) start(test string) (stop func()) {
	const every, enough = 10 * time.Second, 3
	ending, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		for seen, looks := int64(-1), 0; ; {
			select {
			case <-ending:
				return
			case <-time.After(every):
			}
			stuck := ""
			if w.ticks.Load() == seen {
				stuck = w.stuck()
			}
			seen = w.ticks.Load()
			if looks++; stuck == "" {
				looks = 0
			}
			if looks == enough {
				fmt.Fprintf(os.Stderr, "The clock of %s stands, because these goroutines wait on a real socket, or for a mutex "+
					"whose holder waits for the network or a timer. Such a mutex must be a longlock.Mutex.\n\n%s", test, stuck)
				os.Exit(2)
			}
		}
	}()
	return func() {
		close(ending)
		<-ended
	}
}

// stuck returns the stacks that hold up the clock, or nothing while any goroutine of the bubble works.
func (w *clockWatch) stuck() string {
	bubble := w.bubble.Load()
	if bubble == nil {
		return ""
	}
	all := make([]byte, 64<<20)
	var stacks strings.Builder
	for stack := range strings.SplitSeq(string(all[:runtime.Stack(all, true)]), "\n\n") {
		header, _, _ := strings.Cut(stack, "\n")
		switch {
		case !strings.Contains(header, *bubble), strings.Contains(header, "(durable)"):
		case stuckState.MatchString(header):
			stacks.WriteString(stack + "\n\n")
		default:
			return ""
		}
	}
	return stacks.String()
}
