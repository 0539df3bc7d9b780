package config

import (
	"fmt"
	"net/netip"
	"time"
)

// StagedForkVariable is the environment variable in which the demo names to its nodes the member whose
// log it forks. Their pages then say that this fork is staged.
const StagedForkVariable = "CITYPROOF_DEMO_FORK"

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
	if err := c.checkLoopback(); err != nil {
		return fmt.Errorf("a node with its own clock %w", err)
	}
	c.clock = now
	return nil
}

// StageFork has the pages say that a member's fork is staged, unless the id is empty. It refuses as
// SetClock does, because that sentence would excuse a real fork.
func (c *Config) StageFork(member string) error {
	if err := c.checkLoopback(); err != nil && member != "" {
		return fmt.Errorf("a node that calls a fork staged %w", err)
	}
	c.StagedFork = member
	return nil
}

func (c *Config) checkLoopback() error {
	for _, addr := range []string{c.HTTP.Listen, c.GRPC.Listen} { // All other listeners are always private.
		if at, err := netip.ParseAddrPort(addr); err != nil || !at.Addr().IsLoopback() {
			return fmt.Errorf("must listen on loopback only, written as an address such as 127.0.0.1, and this one listens on %s", addr)
		}
	}
	return nil
}

// DaysBehind returns how many days lie between a day of Now and the system's day, in UTC. It is 0 for
// a node on the system's clock.
func (c *Config) DaysBehind(day string) int {
	midnight, err := time.Parse(time.DateOnly, day)
	if c.clock == nil || err != nil {
		return 0
	}
	return max(0, int(time.Since(midnight)/(24*time.Hour)))
}
