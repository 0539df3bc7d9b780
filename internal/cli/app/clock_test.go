package app

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

func TestClockFollowsItsFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		file := filepath.Join(t.TempDir(), "clock")
		if _, err := OpenClock(file); err == nil {
			t.Error("OpenClock of a missing file succeeded")
		}
		if err := SetClock(file, -48*time.Hour); err != nil {
			t.Fatal(err)
		}
		now, err := OpenClock(file)
		if err != nil {
			t.Fatal(err)
		}
		check := func(err error, want time.Duration) {
			t.Helper()
			if got := time.Until(now()); err != nil || got != want {
				t.Errorf("the clock is off by %v (%v), want %v", got, err, want)
			}
		}
		check(nil, -48*time.Hour)
		check(SetClock(file, -time.Hour), -time.Hour)
		check(os.WriteFile(file, []byte("soon"), 0o600), -time.Hour)
		check(os.Remove(file), -time.Hour)
	})
}
