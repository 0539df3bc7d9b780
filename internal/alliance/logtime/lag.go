package logtime

import "time"

// Light rates how recently a log was anchored.
type Light string

// The lights.
const (
	Green Light = "green"
	Amber Light = "amber" // no anchor for a while
	Red   Light = "red"   // no anchor for a long time, or none at all
)

// Thresholds are the periods of silence after which a log turns amber and red. Scale them if logs do not anchor hourly.
type Thresholds struct {
	Amber, Red time.Duration
	// Quiet, if it is longer, replaces Amber for a log whose anchors show that it rests between them.
	Quiet time.Duration
}

// Default are the thresholds of logs that anchor every hour, or twice a day while they are quiet.
var Default = Thresholds{Amber: 2 * time.Hour, Red: 24 * time.Hour, Quiet: MaxQuiet + 2*time.Hour}

// Hourly returns the thresholds for a log that must not rest, as the registry.
func (th Thresholds) Hourly() Thresholds { return Thresholds{Amber: th.Amber, Red: th.Red} }

// Light returns the light for a period of silence.
func (th Thresholds) Light(silence time.Duration) Light {
	switch {
	case silence >= th.Red:
		return Red
	case silence >= th.Amber:
		return Amber
	}
	return Green
}

// Lag is how long a log had been silent at a moment.
type Lag struct {
	Light Light
	// Silence since the last anchor, in whole seconds, not below 0.
	Silence time.Duration
	// Last is the last anchor up to that moment. If there was none, Known is false and the log is red.
	Last  Anchor
	Known bool
}

// Skew is how far the witnesses' clocks may be ahead of the caller's, in seconds.
const Skew = 300

// Lag tells how long the log had been silent at a moment, Unix seconds.
func (c *Clock) Lag(now int64, th Thresholds) Lag {
	last, ok := c.LastAt(now + Skew)
	if !ok {
		return Lag{Light: Red}
	}
	if c.rests(last.Index) {
		th.Amber = max(th.Amber, th.Quiet)
	}
	silence := time.Duration(max(now-last.Time, 0)) * time.Second
	return Lag{Light: th.Light(silence), Silence: silence, Last: last, Known: true}
}
