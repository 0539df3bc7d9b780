package config

import (
	"fmt"
	"net/netip"
	"time"
)

// Now returns the time that the node signs and shows. Timeouts and rates use the system's clock.
func (c *Config) Now() time.Time {
	if c.clock != nil {
		return c.clock()
	}
	return time.Now()
}

// SetClock replaces the clock behind Now, for the demo and for tests. It refuses unless the node listens on loopback
// only: a witness that has signed a time in the future can't go back (I4).
func (c *Config) SetClock(now func() time.Time) error {
	for _, addr := range []string{c.HTTP.Listen, c.GRPC.Listen} { // All other listeners are always private.
		if at, err := netip.ParseAddrPort(addr); err != nil || !at.Addr().IsLoopback() {
			return fmt.Errorf("a node with its own clock must listen on loopback only, and this one listens on %s", addr)
		}
	}
	c.clock = now
	return nil
}

// DaysBehind returns by how many days, in UTC, Now is behind the system's clock.
func (c *Config) DaysBehind() int {
	const day = 24 * time.Hour
	today := time.Now().Truncate(day) // Read first, so that midnight can't put the system's own clock behind.
	return max(0, int(today.Sub(c.Now().Truncate(day))/day))
}
