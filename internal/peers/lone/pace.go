package lone

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

// pace is a token bucket on disk. The burst and one day's refill add up to the daily rate.
type pace struct {
	file  string
	burst int
	each  time.Duration // in which one request is refilled
	full  time.Time     // when the bucket is full again; this is what the file holds
}

func openPace(file string, perDay int) (*pace, error) {
	p := &pace{file: file, burst: perDay / 4}
	p.each = 24*time.Hour/time.Duration(perDay-p.burst) + 1
	b, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return p, nil
	}
	if err == nil {
		err = p.full.UnmarshalText(b)
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s, which may be deleted: %w", file, err)
	}
	return p, nil
}

// wait returns how long it takes until n requests may be made.
func (p *pace) wait(now time.Time, n int) time.Duration {
	if empty := now.Add(time.Duration(p.burst) * p.each); p.full.After(empty) {
		p.full = empty // The clock went back, or the rate was raised.
	}
	return max(p.full.Add(-time.Duration(p.burst-n)*p.each).Sub(now), 0)
}

// take counts n requests. A negative n gives some back.
func (p *pace) take(now time.Time, n int) error {
	if p.full.Before(now) {
		p.full = now
	}
	p.full = p.full.Add(time.Duration(n) * p.each)
	return durable.WriteFile(p.file, []byte(p.full.UTC().Format(time.RFC3339Nano)), 0o600)
}
