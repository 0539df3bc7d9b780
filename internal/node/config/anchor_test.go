package config_test

import (
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
)

func TestQuiet(t *testing.T) {
	fresh := config.Opening + strings.TrimPrefix(member, "members:\n")
	for text, want := range map[string]time.Duration{
		member:                               0,
		fresh:                                12 * time.Hour,
		fresh + "anchor:\n  interval: 10m\n": 0,
		fresh + "anchor: {quiet: 6h}\n":      6 * time.Hour,
		member + "anchor: {interval: 2s, quiet: 12h}\n": 0,
	} {
		if c, err := config.Parse([]byte(text), "/srv"); err != nil || c.Anchor.Rest() != want {
			t.Errorf("Parse(%q) = %+v, %v, want a rest of %v", text, c, err, want)
		}
	}
	for _, bad := range []string{"-12h", "30m", "5h", "24h"} {
		if _, err := config.Parse([]byte(member+"anchor:\n  quiet: "+bad), "/srv"); err == nil || !strings.Contains(err.Error(), "anchor.quiet") {
			t.Errorf("with %s: %v, want anchor.quiet refused", bad, err)
		}
	}
}
