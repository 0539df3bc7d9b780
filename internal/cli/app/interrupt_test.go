package app

import (
	"context"
	"errors"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func TestAnInterruptEndsACommandThatDoesNotLook(t *testing.T) {
	const takes = time.Minute
	ctrlC := []os.Signal{os.Interrupt}
	for name, tc := range map[string]struct {
		signals           []os.Signal
		computes, inOrder bool
		want              time.Duration
	}{
		"without a signal it runs on":        {nil, true, false, takes},
		"one that computes ends soon":        {ctrlC, true, false, tidyingWork},
		"one that waits ends in a second":    {ctrlC, false, false, tidyingTime},
		"SIGTERM ends it too":                {[]os.Signal{syscall.SIGTERM}, true, false, tidyingWork},
		"one that writes may finish":         {ctrlC, true, true, takes},
		"a second Ctrl-C ends even that":     {[]os.Signal{os.Interrupt, os.Interrupt}, true, true, 0},
		"a parent's SIGTERM is not a second": {[]os.Signal{os.Interrupt, syscall.SIGTERM}, true, true, takes},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				a := &App{interrupt: ctx.Done()}
				if tc.inOrder && a.EndInOrder() != nil {
					t.Fatal("EndInOrder fails before any interrupt")
				}
				signals := make(chan os.Signal, 2)
				for _, s := range tc.signals {
					signals <- s
				}
				returned := make(chan struct{})
				defer time.AfterFunc(takes, func() { close(returned) }).Stop()

				began := time.Now()
				ended := a.mustBeEnded(signals, returned, cancel, func() time.Duration {
					if tc.computes {
						return time.Since(began)
					}
					return 0
				})
				if took := time.Since(began); took != tc.want || ended != (tc.want != takes) {
					t.Errorf("mustBeEnded = %t after %v, want %v", ended, took, tc.want)
				}
				if err := a.EndInOrder(); errors.Is(err, ErrInterrupted) != (tc.signals != nil) {
					t.Errorf("after the signals %v, EndInOrder = %v", tc.signals, err)
				}
			})
		})
	}
}
