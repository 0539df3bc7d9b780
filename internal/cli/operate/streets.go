package operate

import (
	"context"
	"errors"
	"fmt"

	"github.com/schollz/progressbar/v3"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/serve/pmtiles"
)

// streetsEnd is the zoom level at which the Protomaps basemap has all streets, with their names.
const streetsEnd = 15

// checkStreets reads the members' street maps to their ends, and says what each covers.
func checkStreets(ctx context.Context, a *app.App, cfg *config.Config) error {
	var errs []error
	for _, m := range cfg.Members {
		if m.MapFile() == "" {
			continue
		}
		report, end := a.Progress("reading the street map", progressbar.OptionShowBytes(true))
		summary, err := pmtiles.Verify(ctx, m.MapFile(), m.MapAttribution, report)
		end()
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", m.City, err))
			continue
		}
		a.Note("The street map of %s covers %s up to zoom %d, and credits %q.", m.City, summary.Bounds, summary.MaxZoom, summary.Attribution)
		if summary.MaxZoom < streetsEnd {
			a.Note("warning: below zoom %d it lacks small streets or houses. Extract it without --maxzoom to have them.", streetsEnd)
		}
	}
	if len(errs) == 0 {
		return nil
	}
	return app.Refused(errors.Join(errs...), "all else is good: the node would start, and show places without streets")
}
