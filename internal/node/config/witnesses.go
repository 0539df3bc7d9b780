package config

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
)

// Witnesses configures who cosigns the logs of members that are in no alliance.
type Witnesses struct {
	// Policy is a file in the format of c2sp.org/tlog-policy; empty: nobody is asked.
	Policy string `yaml:"policy"`
	// RequestsPerDay is the most requests to one witness for one log in 24 hours. 0 means the default.
	RequestsPerDay int `yaml:"requests_per_day"`
}

// PerDay returns RequestsPerDay or its default.
func (w Witnesses) PerDay() int { return cmp.Or(w.RequestsPerDay, 100) }

const maxLogLists = 8

func (c *Config) checkWitnesses() error {
	if n := c.Witnesses.PerDay(); n < 12 || n > 86400 {
		return errors.New("witnesses.requests_per_day: want 12 to 86400; 0 means the default")
	}
	if len(c.Witness.LogLists) > maxLogLists {
		return fmt.Errorf("witness.log_lists: at most %d", maxLogLists)
	}
	for i, list := range c.Witness.LogLists {
		// A list is not signed, and what it says once holds for ever.
		u, err := url.Parse(list)
		if err != nil || u.Host == "" || u.User != nil || u.Scheme != "https" && (u.Scheme != "http" || !net.ParseIP(u.Hostname()).IsLoopback()) {
			return fmt.Errorf("witness.log_lists[%d]: %q: want a public address that begins with https://", i, list)
		}
	}
	return nil
}
