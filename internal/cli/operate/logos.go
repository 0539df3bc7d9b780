package operate

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/serve/look"
)

// checkLogos reads the members' logos. It is no part of admin.Check, because a bad picture must not
// keep a standby from taking over.
func checkLogos(cfg *config.Config) error {
	for _, m := range cfg.Members {
		if _, err := look.Open(m.City, m.Look); err != nil {
			return app.Refused(fmt.Errorf("%s: %w", m.City, err), "the node would start, and show its pages without the logo")
		}
	}
	return nil
}
