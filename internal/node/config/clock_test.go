package config_test

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
)

func TestOwnClockAndStagedForkNeedLoopback(t *testing.T) {
	const member = "members:\n  - city: nl-kanaalstad\n    url: https://kanaalstad.example\n"
	then := time.Date(2001, 2, 3, 0, 0, 0, 0, time.UTC)
	for settings, want := range map[string]bool{
		"":                                 true,
		`http: {listen: "[::1]:80"}`:       true,
		`http: {listen: ":80"}`:            false,
		`http: {listen: "0.0.0.0:80"}`:     false,
		`http: {listen: "unix:80"}`:        false,
		`http: {listen: "a.example:80"}`:   false,
		`grpc: {listen: "192.0.2.1:9090"}`: false,
	} {
		c, err := config.Parse([]byte(member+settings), "/etc")
		if err != nil {
			t.Fatal(err)
		}
		err = c.SetClock(func() time.Time { return then })
		if (err == nil) != want || c.Now().Equal(then) != want {
			t.Errorf("with %q: SetClock() = %v and Now() = %v, want the clock taken: %v", settings, err, c.Now(), want)
		}

		if err := c.StageFork(""); err != nil {
			t.Errorf("with %q and no staged fork: StageFork() = %v", settings, err)
		}
		err = c.StageFork("kr-busan")
		if (err == nil) != want || (c.StagedFork != "") != want {
			t.Errorf("with %q: StageFork() = %v and StagedFork = %q, want the mark taken: %v", settings, err, c.StagedFork, want)
		}
	}
}
