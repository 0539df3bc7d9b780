package logtime

import (
	"hash/crc32"
	"time"
)

const (
	// MaxQuiet is the longest time that a healthy log rests between two anchors.
	MaxQuiet = 12 * time.Hour
	// A quiet log's first anchor of a day comes margin after midnight UTC, so that slow clocks show
	// the new day too. The origin adds less than spread, so that not all logs ask at once.
	margin, spread = 10 * time.Minute, 40 * time.Minute
)

// Schedule says when a log writes its anchors.
type Schedule struct {
	Origin string
	// Interval is the time between anchors while something waits for one.
	Interval time.Duration
	// Quiet is the time between them otherwise, and divides MaxQuiet. With 0, Interval always holds.
	Quiet time.Duration
}

// Next returns when an anchor is due, by the node's clock. written is the time of the last one by
// that clock, and witnessed by the witnesses'. awaited says that something waits for an anchor,
// such as an entry without a date.
func (s Schedule) Next(written, witnessed time.Time, awaited bool) time.Time {
	if s.Quiet == 0 {
		return written.Add(s.Interval)
	}
	offset := margin + time.Duration(crc32.ChecksumIEEE([]byte(s.Origin)))*time.Second%spread
	wait := written.Add(-offset).Truncate(s.Quiet).Add(s.Quiet + offset).Sub(written)
	if awaited {
		wait = min(wait, s.Interval)
	}
	// Only an anchor that was witnessed on a later day closes a day for scorecards.
	if midnight := written.Truncate(24 * time.Hour); witnessed.Before(midnight) {
		wait = min(wait, s.Interval, midnight.Add(margin).Sub(witnessed))
	}
	return written.Add(wait)
}

// Recent is how many of a log's last anchors decide its light.
const Recent = 64

// rests reports whether the recent anchors up to an index show the rhythm of a quiet log: a pause
// that ended on schedule. An outage may end then by chance, so three hourly anchors that dated
// nothing cancel it.
func (c *Clock) rests(index uint64) bool {
	n, _ := c.find(index)
	hourly := 0
	for i := n; i > max(0, n+1-Recent) && hourly < 3; i-- {
		a, before := c.anchors[i], c.anchors[i-1]
		pause := time.Duration(a.Time-before.Time) * time.Second
		onSchedule := time.Duration(a.Time)*time.Second%MaxQuiet < margin+spread+margin
		switch {
		case onSchedule && pause >= Default.Amber-margin && pause < Default.Quiet:
			return true
		case pause.Round(margin) == time.Hour && a.Size == before.Size+1:
			hourly++
		}
	}
	return false
}
