package config

import (
	"bytes"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
)

// Anchor is how often a log writes down its newest final head: that is its clock and its heartbeat.
type Anchor struct {
	Interval Duration `yaml:"interval"`
	// Quiet is the time between a city's anchors while nothing waits for one; 0: Interval.
	Quiet Duration `yaml:"quiet"`
}

// Rest returns Quiet, or 0 for an interval of seconds: whoever rehearses wants to see anchors.
func (a Anchor) Rest() time.Duration {
	if a.Interval < Duration(time.Minute) {
		return 0
	}
	return time.Duration(a.Quiet)
}

func (a Anchor) check() error {
	if a.Quiet != 0 && (a.Quiet < a.Interval || Duration(logtime.MaxQuiet)%a.Quiet != 0) {
		return fmt.Errorf("anchor.quiet is %v: want 12h or a time that divides it, such as 6h, and no less than anchor.interval; or leave it out", time.Duration(a.Quiet))
	}
	return nil
}

// Opening is how the settings of a new node begin.
const Opening = "anchor:\n  quiet: 12h\nmembers:\n"

// withOneAnchor blanks the anchor section of Opening if another follows. Scripts append theirs to a
// new node's file, and YAML allows no key twice.
func withOneAnchor(b []byte) []byte {
	if _, rest, _ := bytes.Cut(b, []byte(Opening)); bytes.Contains(rest, []byte("\nanchor:")) {
		return bytes.Replace(b, []byte(Opening), []byte("\n\nmembers:\n"), 1)
	}
	return b
}
