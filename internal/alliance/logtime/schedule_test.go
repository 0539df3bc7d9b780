package logtime_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
)

var firstMidnight = time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC)

// Each seed plays 20 days by the minute. Its low bits choose which troubles the log has.
func TestScheduleKeepsItsPromises(t *testing.T) {
	const day, days = 24 * time.Hour, 20
	for seed := range uint64(64) {
		random := rand.New(rand.NewPCG(seed, 1))
		happens := func(bit uint64, oneIn int) bool { return seed&bit != 0 && random.IntN(oneIn) == 0 }
		s := logtime.Schedule{Origin: fmt.Sprint(seed, ".example/log"), Interval: time.Hour, Quiet: logtime.MaxQuiet}
		var behind time.Duration // the witnesses' clocks
		if happens(8, 1) {
			behind = time.Duration(random.IntN(45)) * time.Minute
		}
		var written, witnessed, undated, back time.Time
		var clock logtime.Clock
		var size uint64
		start := firstMidnight.Add(time.Duration(random.IntN(1440)) * time.Minute).In(time.FixedZone("", 9*3600))
		for now := start; now.Sub(start) < days*day; now = now.Add(time.Minute) {
			if happens(1, 400) { // An officer publishes.
				if size++; undated.IsZero() {
					undated = now
				}
			}
			if happens(2, 3000) { // The node restarts.
				written, witnessed = time.Unix(0, 0), time.Unix(0, 0)
			}
			if happens(4, 3000) { // The witnesses fail.
				back = now.Add(time.Duration(random.IntN(1800)) * time.Minute)
			}
			if now.Before(back) {
				continue
			}
			theirs := now.Add(-behind)
			if !now.Before(s.Next(written, witnessed, !undated.IsZero())) {
				written, witnessed, undated = now, theirs, time.Time{}
				if err := clock.Add(logtime.Anchor{Index: size, Size: size, Time: theirs.Unix()}); err != nil {
					t.Fatal(err)
				}
				size++
			}
			check := func(ok bool, fault string) {
				if !ok {
					t.Fatalf("seed %d at %v: %s; the last anchor is of %v", seed, now.UTC(), fault, written.UTC())
				}
			}
			check(s.Next(written, witnessed, false).After(now), "the next anchor is due at once")
			check(undated.IsZero() || now.Sub(undated) < time.Hour, "an entry has waited for an hour")
			check(now.Sub(written) < 12*time.Hour, "the log has rested for 12 hours")
			midnight := theirs.Truncate(day)
			check(theirs.Sub(midnight) < 50*time.Minute || !witnessed.Before(midnight), "yesterday is not closed")
			if seed&(4|8) == 0 && now.Sub(start) > 3*day {
				check(clock.Lag(now.Unix(), logtime.Default).Light == logtime.Green, "a healthy log is not green")
			}
			if seed%16 == 0 && clock.Len() > 1 {
				late := written.Sub(written.Truncate(day / 2))
				check(late >= 10*time.Minute && late <= 50*time.Minute && clock.Len() <= 2*days+1, "a needless anchor")
			}
		}
	}
}

func TestScheduleWithoutQuietIsTheInterval(t *testing.T) {
	s := logtime.Schedule{Interval: time.Hour}
	if got := s.Next(firstMidnight, firstMidnight.Add(-time.Minute), false).Sub(firstMidnight); got != time.Hour {
		t.Errorf("the next anchor comes after %v, want an hour", got)
	}
}

func TestOnlyAQuietLogMayRest(t *testing.T) {
	for name, tc := range map[string]struct {
		hours      []int64 // An anchor comes at half past each.
		th         logtime.Thresholds
		amberAfter int64
	}{
		"quiet":                            {[]int64{0, 12}, logtime.Default, 14},
		"quiet, and restarted":             {[]int64{0, 12, 15, 16}, logtime.Default, 14},
		"the registry":                     {[]int64{0, 12}, logtime.Default.Hourly(), 2},
		"hourly":                           {[]int64{10, 11, 12}, logtime.Default, 2},
		"an outage":                        {[]int64{1, 2, 9}, logtime.Default, 2},
		"an outage that ended on schedule": {[]int64{2, 12, 13, 14, 15}, logtime.Default, 2},
		"away for a day":                   {[]int64{0, 24}, logtime.Default, 2},
	} {
		var clock logtime.Clock
		var last int64
		for i, h := range tc.hours {
			last = firstMidnight.Unix() + h*3600 + 1800
			if err := clock.Add(logtime.Anchor{Index: uint64(i), Size: uint64(i), Time: last}); err != nil {
				t.Fatal(err)
			}
		}
		for silence, want := range map[int64]logtime.Light{tc.amberAfter*3600 - 1: logtime.Green, tc.amberAfter * 3600: logtime.Amber, 86400: logtime.Red} {
			if got := clock.Lag(last+silence, tc.th).Light; got != want {
				t.Errorf("%s: %s after %d s, want %s", name, got, silence, want)
			}
		}
	}
}
